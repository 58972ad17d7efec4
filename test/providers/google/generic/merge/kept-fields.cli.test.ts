// Without any key, a removed field is cleared, or it is an open edit that each of its hints ends.
import { describe, expect, test } from 'vitest';
import { omit } from '../../../../../src/core/values/value.ts';
import { type Cloud, ORG, stepAt } from '../../../../support/cloud/google.ts';
import { google, project } from '../../../../support/cloud/playbooks.ts';
import { openProject, openProjectWith } from '../../../../support/cloud/resources.ts';
import { adopt } from '../../../../support/scenes/watching.ts';
import { codesIn, KINDS } from './support/clearing.ts';

type Kind = keyof typeof KINDS;

function declareKind(cloud: Cloud, kind: Kind, fields: object, keys = {}, defaults = {}): void {
  const { action, input, needs } = KINDS[kind];
  cloud.declare([...needs, google('it', `${action}.ensure`, { ...input, ...fields }, keys)], defaults);
}

/** The exit code of a plain apply, its step, and the bodies of its writes. */
async function apply(cloud: Cloud, ...flags: readonly string[]) {
  const { plan } = await cloud.plan(...flags);
  cloud.resetRequests();
  const { code } = await cloud.run(['apply', 'playbook.yaml', ...flags, '--confirm', String(plan.digest)]);
  const sent = cloud.emulator.requests.filter(({ method }) => method !== 'GET').map(({ body }) => body);
  return { code, step: stepAt(plan, 'it'), sent };
}

async function openWithKind(kind: Kind, fields: object): Promise<Cloud> {
  const cloud = await openProject();
  declareKind(cloud, kind, fields);
  expect((await apply(cloud)).code).toBe(0);
  return cloud;
}

async function exitsOf(cloud: Cloud) {
  const plan = await cloud.run(['plan', 'playbook.yaml', '--detailed-exitcode']);
  return { plan: plan.code, drift: (await cloud.run(['drift', 'playbook.yaml', '--strict'])).code };
}

const SETTLED = { plan: 0, drift: 0 };
const OPEN = { plan: 2, drift: 2 };

test('a field that has left its step is cleared', async () => {
  const cloud = await openWithKind('firewall', { priority: 5 });
  declareKind(cloud, 'firewall', {});
  expect(await apply(cloud)).toMatchObject({ code: 0, sent: [{ priority: 1000 }] });
  expect(await exitsOf(cloud)).toEqual(SETTLED);
});

test.each([
  ['dropped_fields: keep', { dropped_fields: 'keep' }, []],
  ['prune: false', { prune: false }, []],
  ['--no-prune', {}, ['--no-prune']],
])('%s keeps it, with exit 0', async (_, defaults, flags) => {
  const cloud = await openWithKind('firewall', { priority: 5 });
  declareKind(cloud, 'firewall', {}, {}, defaults);
  const { code, sent, step } = await apply(cloud, ...flags);
  expect([code, sent, codesIn(step)]).toEqual([0, [], ['FIELD_DROPPED']]);
});

test('a field that left its step before an adoption stays, and the hint names that cause', async () => {
  const cloud = await openWithKind('firewall', { priority: 5 });
  declareKind(cloud, 'firewall', {});
  await adopt(cloud, '--target it');
  const { code, sent, step } = await apply(cloud);
  expect([code, sent]).toEqual([2, []]);
  expect(step.diagnostics).toMatchObject([{ code: 'EDIT_OPEN', hint: expect.stringContaining('apply or adopt') }]);
});

test('a dry run that is off guards nothing', async () => {
  const cloud = await openWithKind('repository', { cleanupPolicyDryRun: false });
  declareKind(cloud, 'repository', {});
  expect(await apply(cloud)).toMatchObject({ code: 0, sent: [] });
});

describe.each([
  {
    title: 'a safeguard',
    kind: 'bucket',
    fields: { versioning: { enabled: true } },
    path: 'versioning',
    before: {},
    clearing: [],
  },
  {
    title: "the dry run of a repository's clean-up",
    kind: 'repository',
    fields: { cleanupPolicyDryRun: true },
    path: 'cleanupPolicyDryRun',
    before: {},
    clearing: [],
  },
  {
    title: 'a field that an earlier apply has kept',
    kind: 'firewall',
    fields: { priority: 5 },
    path: 'priority',
    before: { dropped_fields: 'keep' },
    clearing: [{ dropped_fields: 'clear' }, { prune: true }],
  },
] as const)('$title', ({ kind, fields, path, before, clearing }) => {
  async function open(): Promise<Cloud> {
    const cloud = await openWithKind(kind, fields);
    declareKind(cloud, kind, {}, {}, before);
    await apply(cloud);
    declareKind(cloud, kind, {});
    expect(await apply(cloud)).toMatchObject({ code: 2, sent: [] });
    return cloud;
  }

  test('is an open edit, with one warning in the plan and in drift', async () => {
    const cloud = await open();
    expect(await exitsOf(cloud)).toEqual(OPEN);
    const { diagnostics } = stepAt((await cloud.plan()).plan, 'it');
    const hint = expect.stringMatching(new RegExp(`as null.*create_only: \\[${path}\\]`));
    expect(diagnostics).toMatchObject([{ code: 'EDIT_OPEN', detail: expect.stringContaining(path), hint }]);
    for (const line of ['drift playbook.yaml', 'drift']) {
      const drift = JSON.parse((await cloud.run(`${line} --format json`.split(' '))).stdout);
      expect(drift.diagnostics, line).toMatchObject([{ code: 'EDIT_OPEN', hint }]);
    }
  });

  test('is not sent along with another edit', async () => {
    const cloud = await open();
    const other = kind === 'bucket' ? { labels: { team: 'shop' } } : { description: 'new' };
    declareKind(cloud, kind, other);
    expect(await apply(cloud)).toMatchObject({ code: 2, sent: [other] });
  });

  test.each([
    { way: 'null', input: { [path]: null }, keys: {}, defaults: {}, writes: 1 },
    { way: 'its value', input: fields, keys: {}, defaults: {}, writes: 0 },
    { way: 'create_only', input: {}, keys: { create_only: [path] }, defaults: {}, writes: 0 },
    { way: 'dropped_fields: keep', input: {}, keys: { dropped_fields: 'keep' }, defaults: {}, writes: 0 },
    ...clearing.map((defaults) => ({ way: JSON.stringify(defaults), input: {}, keys: {}, defaults, writes: 1 })),
  ])('$way ends it', async ({ input, keys, defaults, writes }) => {
    const cloud = await open();
    declareKind(cloud, kind, input, keys, defaults);
    const { code, sent } = await apply(cloud);
    expect([code, sent.length]).toEqual([0, writes]);
    expect(await exitsOf(cloud)).toEqual(SETTLED);
  });

  test('an adoption ends it only if it names the step', async () => {
    const cloud = await open();
    await adopt(cloud);
    expect(await exitsOf(cloud)).toEqual(OPEN);
    await adopt(cloud, '--target it');
    expect(await exitsOf(cloud)).toEqual(SETTLED);
    expect(await apply(cloud)).toMatchObject({ code: 0, sent: [] });
  });
});

test.each([
  [{}, false],
  [{ dropped_fields: 'keep' }, false],
  [{ dropped_fields: 'clear' }, true],
  [{ prune: true }, true],
])('with %j, drift says truly whether an apply clears a kept field', async (defaults, clears) => {
  const cloud = await openWithKind('firewall', { priority: 5 });
  declareKind(cloud, 'firewall', {}, {}, { dropped_fields: 'keep' });
  await apply(cloud);
  declareKind(cloud, 'firewall', {}, {}, defaults);
  const { stdout } = await cloud.run(['drift', 'playbook.yaml', '--format', 'json']);
  expect(stdout.includes('The next apply clears it.')).toBe(clears);
  expect((await apply(cloud)).sent.length).toBe(Number(clears));
});

describe("a project's removed display name", () => {
  const named = (fields: object) => [project('it', { project_id: 'acme-new', parent: ORG, ...fields })];
  async function afterRemoval(defaults: object) {
    const cloud = await openProjectWith(named({ display_name: 'The shop' }));
    cloud.declare(named({}), defaults);
    const { code, step } = await apply(cloud);
    expect(await exitsOf(cloud)).toEqual(SETTLED);
    return [code, codesIn(step), cloud.projectOf('acme-new').displayName];
  }

  test('becomes its id, as in a new project', async () => {
    expect(await afterRemoval({})).toEqual([0, [], 'acme-new']);
  });

  test('stays under dropped_fields: keep', async () => {
    expect(await afterRemoval({ dropped_fields: 'keep' })).toEqual([0, ['EDIT_NOT_SENT'], 'The shop']);
  });
});

test('a kept list that is declared again has no edit of the members that Google has added', async () => {
  const cloud = await openWithKind('machine', {});
  const { action, input } = KINDS.machine;
  cloud.declare([google('it', `${action}.ensure`, omit(input, ['networkInterfaces']))]);
  expect(await apply(cloud)).toMatchObject({ code: 2, sent: [] });
  declareKind(cloud, 'machine', {});
  expect(await apply(cloud)).toMatchObject({ code: 0, sent: [] });
});
