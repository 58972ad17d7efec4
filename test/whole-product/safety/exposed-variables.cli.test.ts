// Random values under random names go from `expose_env` through filters, modules, loops and outputs into each sort of
// field. A use is refused, or its value is nowhere but in the cloud.
import { createHash } from 'node:crypto';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { FakeForge, FORGE_TOKEN } from '../../support/ci/forge.ts';
import type { AnyCloud } from '../../support/cloud/any-cloud.ts';
import { yamlText } from '../../support/cloud/playbooks.ts';
import { openProject } from '../../support/cloud/resources.ts';
import { copying, rewinding } from '../../support/cloud/shared-set-up.ts';
import { FOLDER } from '../../support/cloud/yandex.ts';
import { filesBelow, leaksOf } from '../../support/safety/canary.ts';
import { casesOf } from '../../support/soak.ts';
import { openYcWithKnobs } from '../../support/yandex-services/steps.ts';

type Field = (value: string) => readonly object[];

const step = (action: string, input: object, keys = {}) => ({ step: action.split('.').at(-2), action, input, ...keys });
const service = (container: object, keys = {}) =>
  step(
    'google.run.services.ensure',
    { name: 'web', template: { containers: [{ image: 'app:1', ...container }] } },
    keys,
  );
const job = (httpTarget: object) =>
  step('google.cloudscheduler.jobs.ensure', {
    name: 'report',
    schedule: '0 3 * * *',
    httpTarget: { uri: 'https://shop.example/report', httpMethod: 'POST', ...httpTarget },
  });
const topic = (input: object, keys = {}) => step('google.pubsub.topics.ensure', { name: 'orders', ...input }, keys);
const machine = (script: string) => [
  step('google.compute.networks.ensure', { name: 'web', autoCreateSubnetworks: true }),
  step(
    'google.compute.instances.ensure',
    {
      name: 'web',
      machineType: 'e2-small',
      disks: [
        { boot: true, initializeParams: { sourceImage: 'projects/debian-cloud/global/images/family/debian-12' } },
      ],
      networkInterfaces: [{ network: 'web' }],
      metadata: { items: [{ key: 'startup-script', value: script }] },
    },
    { zone: 'europe-west1-b' },
  ),
];

const ON_GOOGLE: Readonly<Record<string, Field>> = {
  variable: (value) => [service({ env: [{ name: 'UPSTREAM', value: `{{ ${value} }}` }] })],
  argument: (value) => [service({ args: ['run', `--as {{ ${value} }} --safe`] })],
  header: (value) => [job({ headers: { 'X-Upstream': `{{ ${value} }}` } })],
  body: (value) => [job({ body: `{{ {'as': ${value}} | tojson | b64encode }}` })],
  url: (value) => [job({ uri: `https://shop.example/{{ ${value} | slug }}` })],
  script: (value) => machine(`#!/bin/sh\nstart {{ ${value} }}\n`),
  payload: (value) => [
    step('google.secretmanager.secrets.ensure', { name: 'key', replication: { automatic: {} } }),
    step('google.secretmanager.secrets.versions.ensure', { secret: 'key', data: `{{ ${value} }}` }),
  ],
  'beside a result': (value) => [
    step('google.iam.serviceAccounts.ensure', { name: 'runner' }),
    service({ args: [`{{ ${value} }} {{ steps.serviceAccounts.resource.uniqueId | upper }}`] }),
  ],
  desc: (value) => [topic({}, { desc: `for {{ ${value} }}` })],
  image: (value) => [service({ image: `app:{{ ${value} }}` })],
  label: (value) => [topic({ labels: { team: `{{ ${value} }}` } })],
  name: (value) => [topic({ name: `t{{ ${value} }}` })],
  condition: (value) => [topic({}, { when: `{{ ${value} != 'x' }}` })],
  key: (value) => [topic({ labels: `{{ {(${value}): 'a'} }}` })],
};

const container = (input: object) =>
  step('yandex.serverless.container.ensure', { name: 'app', image: 'app:1', ...input });
const network = (input: object, keys = {}) => step('yandex.vpc.network.ensure', { name: 'net', ...input }, keys);

const ON_YANDEX: Readonly<Record<string, Field>> = {
  payload: (value) => [
    step('yandex.lockbox.secret.ensure', { name: 'app' }),
    step('yandex.lockbox.version.ensure', { lockbox_dependency: 'secret', key: 'key', data: `{{ ${value} }}` }),
  ],
  desc: (value) => [network({}, { desc: `for {{ ${value} }}` })],
  variable: (value) => [container({ environment: { UPSTREAM: `{{ ${value} }}` } })],
  argument: (value) => [container({ args: [`--as={{ ${value} }}`] })],
  label: (value) => [network({ labels: { team: `{{ ${value} }}` } })],
  name: (value) => [network({ name: `n{{ ${value} }}` })],
};

const FILTERS = [
  '',
  ' | trim',
  ' | b64encode',
  " | replace('-', '_')",
  ' | upper',
  ' | tojson',
  ' | hash',
  ' | secret',
];
const ROUTES = ['direct', 'workload', 'module', "module's output", 'loop over names', 'loop over values', 'default'];

/** The playbook's keys, and those of its module, that lead the variable along the route into the field. */
function routed(route: string, field: Field, name: string, filter: string) {
  const [read, inputs] = [`env.${name}`, { given: { type: 'string' } }];
  const use = { step: 'part', use: './part.yaml', with: { given: `{{ ${read} }}` } };
  const through = (value: string) => field(`(${value}${filter})`);
  const looped = (loop: unknown, value: string) => {
    const steps = through(value);
    return { workflow: [...steps.slice(0, -1), { ...steps.at(-1), loop }] };
  };
  switch (route) {
    case 'workload':
      return { main: { workload: { given: `{{ ${read} }}` }, workflow: through('workload.given') } };
    case 'module':
      return { main: { workflow: [use] }, part: { inputs, workflow: through('workload.given') } };
    case "module's output": {
      const part = { inputs, workflow: [], outputs: { back: '{{ workload.given }}' } };
      return { main: { workflow: [use, ...through('steps.part.outputs.back')] }, part };
    }
    case 'loop over names':
      return { main: looped([name], 'env[item]') };
    case 'loop over values':
      return { main: looped([`{{ ${read} }}`], 'item') };
    default:
      return { main: { workflow: through(route === 'default' ? `${read} | default('none')` : read) } };
  }
}

const uses = (fields: object) =>
  fc.record({
    name: fc.stringMatching(/^[A-Z]{3,8}(_[A-Z]{2,6})?$/, { size: 'max' }),
    value: fc
      .tuple(fc.uuid(), fc.constantFrom('', 'https://hooks.example/', 'a b&c=', '"Ü+/'))
      .map(([id, start]) => start + createHash('sha256').update(id).digest('hex').slice(0, 20)),
    field: fc.constantFrom(...Object.keys(fields)),
    route: fc.constantFrom(...ROUTES),
    filter: fc.constantFrom(...FILTERS),
  });
type Use = ReturnType<typeof uses> extends fc.Arbitrary<infer One> ? One : never;

const REPORTS = ['json', 'markdown', 'html', 'sarif'].flatMap((format) => ['--out', `${format}=report.${format}`]);

/** Plans, comments, applies, changes the value and looks again. Returns whether the use was refused. */
async function play(cloud: AnyCloud, defaults: object, field: Field, use: Use, more: () => object): Promise<boolean> {
  const { name, value, route, filter } = use;
  const { main, part } = routed(route, field, name, filter);
  const head = (title: string) => ({ apiVersion: 'infra/v1', metadata: { name: title } });
  const outputs = { given: `{{ env.${name}${filter} }}` };
  cloud.writeText('playbook.yaml', yamlText({ ...head('shop'), defaults, ...main, outputs }));
  if (part) cloud.writeText('part.yaml', yamlText({ ...head('part'), ...part }));
  const config = '.config/infra/config.yaml';
  const before = filesBelow(`${cloud.folder}/${config}`)[`${cloud.folder}/${config}`] ? cloud.readText(config) : '';
  cloud.writeText(config, `${before}expose_env: ["${name}"]\n`);

  const texts: Record<string, string> = {};
  const other = `${value.slice(0, -20)}${[...value.slice(-20)].reverse().join('')}`;
  const run = async (line: readonly string[], env = {}) => {
    const ended = await cloud.run(line, { [name]: value, ...env });
    texts[`${Object.keys(texts).length} ${line.join(' ')}`] = ended.stdout + ended.stderr;
    return ended;
  };
  const planned = await run(['plan', 'playbook.yaml', '-v', ...REPORTS]);
  const isRefused = planned.code !== 0;
  // No condition can read a loop's element, public or not.
  const readsElement = use.field === 'condition' && route.startsWith('loop');
  if (isRefused) expect(planned.stderr).toMatch(readsElement ? /public_env|can't read `item`/ : /public_env/);
  expect((await run(['validate', 'playbook.yaml'])).code === 0).toBe(!isRefused);
  const forge = await new FakeForge('github').start();
  const pull = forge.open();
  const job = { ...forge.variables({ name: 'pull_request', pull }), GITHUB_TOKEN: FORGE_TOKEN };
  await run(['ci', 'plan', '--', 'playbook.yaml'], job);
  expect(pull.comments).toHaveLength(1);
  if (!isRefused) {
    const { digest } = JSON.parse(cloud.readText('report.json'));
    const applied = await run(['apply', '--confirm', digest, '-v']);
    expect(applied.code, applied.stdout + applied.stderr).toBe(0);
    for (const line of [['output', 'playbook.yaml'], ['show'], ['log', 'show'], ['history']]) await run(line);
    for (const verb of ['plan', 'drift', 'destroy'])
      await run([verb, 'playbook.yaml', '--format', 'json'], { [name]: other });
    await run(['drift', '--stack', 'prod', '--format', 'json'], { [name]: '' });
  }
  const derived = (text: string) => [text, text.toUpperCase(), createHash('sha1').update(text).digest('hex')];
  const everything = { ...texts, ...filesBelow(cloud.folder), rest: JSON.stringify([pull.comments, more()]) };
  expect(
    leaksOf(
      [value, other].flatMap(derived).map((one) => one.replace(/^https:.*\//i, '')),
      everything,
    ),
  ).toEqual([]);
  return isRefused;
}

async function holds(fields: object, cases: number, playOne: (use: Use) => Promise<boolean>) {
  const outcomes = new Set<boolean>();
  const property = fc.property(uses(fields), async (use) => void outcomes.add(await playOne(use)));
  await fc.assert(property, { numRuns: casesOf(cases), endOnFailure: true });
  expect(outcomes).toEqual(new Set([true, false]));
}

test('on Google, each use of an exposed variable is refused or hidden', { timeout: 600_000 }, async () => {
  const open = rewinding(() => openProject());
  await holds(ON_GOOGLE, 400, async (use) => {
    const cloud = await open();
    const places = { project: 'acme-logs', region: 'europe-west1' };
    const defaults = { ...cloud.defaults, ...places, stack: 'prod', poll: { interval_ms: 1 } };
    return play(cloud, defaults, ON_GOOGLE[use.field] as Field, use, () => ({}));
  });
});

test('on Yandex, each use of an exposed variable is refused or hidden', { timeout: 600_000 }, async () => {
  const open = copying(() => openYcWithKnobs());
  await holds(ON_YANDEX, 200, async (use) => {
    const cloud = await open();
    const defaults = {
      stack: 'prod',
      reconcile: 'enforce',
      auth: { type: 'yc_profile' },
      settings: { folder_id: FOLDER },
      identity: { project: 'acme', owner: 'platform' },
    };
    return play(cloud, defaults, ON_YANDEX[use.field] as Field, use, () =>
      cloud.fake.commands().map(({ argv }) => argv),
    );
  });
});
