import { expect, it } from 'vitest';
import { codesOf, expectExit, stepAt } from '../../../support/cloud/google.ts';
import { EVENTS, POLICIES } from '../../../support/yandex-services/events.ts';
import { SETTINGS } from '../../../support/yandex-services/settings.ts';
import {
  changes,
  declareServices,
  EVERYTHING,
  openServices,
  openYcWithKnobs,
  type Steps,
  settled,
  writesOf,
} from '../../../support/yandex-services/steps.ts';

const seed = (labels: object = { team: 'web' }): Steps => ({ seed: ['vpc.network', { name: 'seed', labels }] });
const late = (expression: string) => `{{ ${expression} if steps.seed.resource.id else none }}`;
/** These inputs identify a resource, or decide what its step does. */
const STATIC = /^(name|key|generate|revision|type)$|_dependency$/;

type Choice = (value: unknown, isInput: boolean) => boolean;
const wholeInputs: Choice = (value, isInput) => isInput && !/\{\{|_dependency/.test(JSON.stringify(value));
const switches: Choice = (value) => typeof value === 'boolean';

/** The steps with each chosen value moved to the workload, from where it comes only once `seed` exists. */
function delayed(steps: Steps, isChosen: Choice) {
  const values: unknown[] = [];
  const delay = (value: unknown, isInput = false): unknown => {
    if (value !== undefined && isChosen(value, isInput)) return late(`workload.list[${values.push(value) - 1}]`);
    if (Array.isArray(value)) return value.map((item) => delay(item));
    if (typeof value !== 'object' || value === null) return value;
    return Object.fromEntries(Object.entries(value).map(([key, item]) => [key, delay(item)]));
  };
  const inputOf = (input: object) =>
    Object.fromEntries(
      Object.entries(input).map(([key, value]) => [key, STATIC.test(key) ? value : delay(value, true)]),
    );
  const entries = Object.entries(steps).map(([name, [kind, input, keys = {}]]) => [name, [kind, inputOf(input), keys]]);
  return { steps: { ...seed(), ...Object.fromEntries(entries) }, top: { workload: { list: values } } };
}

// A database names its owner, and a user its databases. The order of those steps needs these inputs.
const { db: _db, analyst: _analyst, ...MOST } = EVERYTHING;

it.each([
  ['each input of each kind', MOST, wholeInputs],
  ['each nested setting', SETTINGS, wholeInputs],
  ['each input of the events', EVENTS, wholeInputs],
  ['each policy of a cluster', POLICIES, wholeInputs],
  ['each switch in a policy', POLICIES, switches],
  ['each switch in a setting', SETTINGS, switches],
])(
  '%s may come late, and gives the resource that a literal gives',
  { timeout: 120_000 },
  async (_, literal, choice) => {
    const cloud = await openYcWithKnobs();
    const { steps, top } = delayed(literal, choice);
    declareServices(cloud, steps, top);
    const offline = await cloud.run(['plan', 'playbook.yaml', '--offline', '--format', 'json']);
    expectExit(offline, 0);
    const calls = JSON.stringify(
      JSON.parse(offline.stdout).steps.map((step: { would_call: unknown }) => step.would_call),
    );
    expect(calls.match(/.{0,200}(undefined|null|NaN|\[object)/g)).toBeNull();
    await cloud.applied();
    expect(cloud.writes.join()).not.toMatch(/known after|<flags/);
    expect(await changes(cloud)).toEqual({});
    declareServices(cloud, { ...seed(), ...literal });
    expect(await changes(cloud)).toEqual({});
  },
);

const APP = { name: 'app', image: 'cr.yandex/x/app:1' };
const OTHERS: Steps = {
  guarded: ['lockbox.secret', { name: 'guarded', deletion_protection: true }],
  app: ['serverless.container', { ...APP, log_options: { disabled: true }, environment: { MODE: 'fast' } }],
};
const wholeMaps: Choice = (value, isInput) =>
  wholeInputs(value, isInput) && typeof value === 'object' && !Array.isArray(value);

it.each([
  ['switch in a policy', POLICIES, switches],
  ['other switch', OTHERS, switches],
  ['map', OTHERS, wholeMaps],
])("a plan's calls guess no flag of a late %s", async (_, literal, choice) => {
  const cloud = await openYcWithKnobs();
  const callsOf = async (steps: Steps, top = {}): Promise<string[][]> => {
    declareServices(cloud, steps, top);
    const { stdout } = await cloud.run(['plan', 'playbook.yaml', '--offline', '--format', 'json']);
    const planned: { would_call: { argv: string[] }[] }[] = JSON.parse(stdout).steps;
    return planned.flatMap((step) => step.would_call.map(({ argv }) => argv.filter((word) => !/infra-/.test(word))));
  };
  const { steps, top } = delayed(literal, choice);
  const [shown, sent] = [await callsOf(steps, top), await callsOf({ ...seed(), ...literal })];
  const isMarker = (word: string) => word.startsWith('<flags of ');
  expect(shown.flat().some(isMarker)).toBe(true);
  for (const words of shown) {
    const real = sent.find((other) => other.slice(0, 5).join() === words.slice(0, 5).join());
    if (words.some(isMarker)) expect(real).toEqual(expect.arrayContaining(words.filter((word) => !isMarker(word))));
    else expect(sent).toContainEqual(words);
  }
});

const copying = (labels?: object): Steps => ({
  ...seed(labels),
  copy: ['vpc.network', { name: 'copy', labels: '{{ steps.seed.resource.labels }}' }],
});

it("labels that are another resource's keep their own marks, and follow their source", async () => {
  const cloud = await openServices(copying({ team: 'web', tier: 'gold' }));
  expect(await changes(cloud)).toEqual({});
  declareServices(cloud, copying({ team: 'data' }));
  await settled(cloud);
  expect(writesOf(cloud).filter((words) => words.includes('remove-labels'))).toHaveLength(2);
  expect(stepAt((await cloud.plan()).plan, 'copy').actual).toMatchObject({
    labels: { team: 'data', 'infra-resource': 'copy' },
  });
});

const container = (input: object): Steps => ({
  ...seed(),
  app: ['serverless.container', { name: 'app', image: 'cr.yandex/x/app:1', ...input }],
});

it.each([
  { labels: '{{ steps.seed.resource.labels }}' },
  { log_options: late("dict(min_level='warn')") },
  { log_options: { disabled: late('true') } },
  { memory_mib: late('256'), args: late("['-v']") },
])('an apply that stopped before %j resumes from the digest alone', async (input) => {
  const cloud = await openYcWithKnobs();
  declareServices(cloud, container(input));
  const { digest } = (await cloud.plan('--no-rollback')).plan;
  cloud.fake.addFaults({ match: 'serverless container create', action: { kind: 'fail', failure: 'unknown_flag' } });
  expect(stepAt((await cloud.apply(digest, '--no-rollback')).report, 'app').outcome).toBe('failed');
  cloud.fake.clearFaults();
  expectExit(await cloud.run(['apply', '--confirm', digest ?? '']), 0);
  expect(await changes(cloud)).toEqual({});
});

it.each([
  ['INVALID_VALUE', { labels: late("'web'") }],
  ['INVALID_VALUE', { log_options: late('[1]') }],
  ['INVALID_VALUE', { log_options: { disabled: late("'maybe'") } }],
  ['UNKNOWN_KEY', { log_options: late('dict(level=1)') }],
  ['INPUT_CONFLICT', { log_options: { disabled: late('true'), min_level: 'warn' } }],
  ['MISSING_KEY', { image: late("''") }],
])('%s fails the step with %j before its write', async (code, input) => {
  const cloud = await openYcWithKnobs();
  declareServices(cloud, container(input));
  expect(codesOf(stepAt((await cloud.converge('--no-rollback')).report, 'app').diagnostics)).toEqual([code]);
  expect(cloud.writes).toHaveLength(1);
});

it.each(["''", 'none', 'omit'])('a late %s leaves an input out, so that it has its default', async (nothing) => {
  const value = late(nothing);
  const cloud = await openServices(container({ memory_mib: value, labels: value, log_options: value }));
  declareServices(cloud, container({}));
  expect(await changes(cloud)).toEqual({});
});

it("a late list can't name a step", async () => {
  const cloud = await openYcWithKnobs();
  const targets = late("[dict(subnet_dependency='sub', address='10.0.0.5')]");
  declareServices(cloud, { ...seed(), web: ['loadbalancer.target_group', { name: 'web', targets }] });
  expect(codesOf(stepAt((await cloud.converge()).report, 'web').diagnostics)).toEqual(['STATIC_REQUIRED']);
});
