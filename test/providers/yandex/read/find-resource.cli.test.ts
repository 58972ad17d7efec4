import { expect, it } from 'vitest';
import { expectExit, stepAt } from '../../../support/cloud/google.ts';
import { copying } from '../../../support/cloud/shared-set-up.ts';
import { FOLDER, openYcCloudInside, outcomes, type YcCloud } from '../../../support/cloud/yandex.ts';
import { ZONE } from '../support/steps.ts';

/** A network step; `tool` adds keys to its tool block. */
function network(step: string, name: string, tool = ''): string {
  return `  - step: ${step}
    tool: { kind: provider, action: yandex.vpc.network.ensure, input: { name: ${name} }${tool} }
`;
}

function deletion(step: string, logicalId: string): string {
  return `  - step: ${step}
    tool: { kind: provider, action: yandex.vpc.network.delete, logical_id: ${logicalId} }
`;
}

function declareLines(cloud: YcCloud, ...steps: readonly string[]): void {
  cloud.gateway((text) => `${text.slice(0, text.indexOf('workflow:'))}workflow:\n${steps.join('')}`);
}

async function made(...steps: readonly string[]): Promise<YcCloud> {
  const cloud = await openYcCloudInside();
  declareLines(cloud, ...steps);
  await cloud.applied();
  cloud.fake.clearCommands();
  return cloud;
}

const withMain = copying(() => made(network('main', 'net-a')));

const foreign = (cloud: YcCloud, name: string) =>
  cloud.yc('vpc', 'network', 'create', '--name', name, '--labels', 'managed-by=terraform');

const namesOf = (cloud: YcCloud) =>
  Object.values(cloud.fake.state().resources.network)
    .map(({ name }) => name)
    .sort();

it.each([
  ['of someone else', (cloud: YcCloud) => foreign(cloud, 'taken'), 'whose labels say that someone else manages it'],
  [
    'without labels',
    (cloud: YcCloud) => cloud.yc('vpc', 'network', 'create', '--name', 'taken'),
    'The name taken belongs to',
  ],
])('a rename to the name of a network %s is blocked in the plan by that network', async (_whose, take, words) => {
  const cloud = await withMain();
  await take(cloud);
  const [holder] = Object.values(cloud.fake.state().resources.network).filter(({ name }) => name === 'taken');
  declareLines(cloud, network('main', 'taken'));
  const { plan } = await cloud.plan();
  const step = stepAt(plan, 'main');
  expect(step).toMatchObject({ change: 'blocked', would_call: [] });
  expect(step.diagnostics).toEqual([
    expect.objectContaining({ code: 'CONFLICT', detail: expect.stringContaining(words) }),
  ]);
  expect(step.diagnostics[0]?.detail).toContain(`The name taken belongs to ${holder?.id}`);
  cloud.fake.clearCommands();
  expectExit(await cloud.apply(plan.digest), 5);
  expect(cloud.writes).toEqual([]);
});

it('the rename is also blocked for a network selected by id', async () => {
  const cloud = await openYcCloudInside();
  const other = (await cloud.yc('vpc', 'network', 'create', '--name', 'legacy')) as { id: string };
  await foreign(cloud, 'taken');
  declareLines(cloud, network('main', 'taken', `, resource_id: ${other.id}`));
  expect(stepAt((await cloud.plan()).plan, 'main')).toMatchObject({
    change: 'blocked',
    diagnostics: [{ code: 'CONFLICT' }],
  });
});

it("takes a name once, after another step's rename frees it", async () => {
  const cloud = await made(network('a', 'net-a'), network('b', 'net-b'), network('c', 'net-c'));
  declareLines(cloud, network('a', 'net-b'), network('b', 'net-c'), network('c', 'net-d'), network('d', 'net-a'));
  const { plan } = await cloud.plan();
  expect(plan.steps.map(({ address, change, depends_on: needs }) => [address, change, needs])).toEqual([
    ['c', 'update', []],
    ['b', 'update', ['c']],
    ['a', 'update', ['b']],
    ['d', 'create', ['a']],
  ]);
  cloud.fake.addFaults({ match: 'vpc network update', nth: 3, action: { kind: 'exit', when: 'before' } });
  cloud.fake.clearCommands();
  expect(outcomes(await cloud.apply(plan.digest))).toEqual({
    c: 'changed',
    b: 'changed',
    a: 'uncertain',
    d: 'blocked',
  });
  cloud.fake.clearFaults();
  expectExit(await cloud.apply(plan.digest), 0);
  expect(namesOf(cloud)).toEqual(['net-a', 'net-b', 'net-c', 'net-d']);
  expect((await cloud.plan()).plan.summary).toMatchObject({ none: 4 });
}, 60_000);

it('takes a name after a deletion in the same plan frees it', async () => {
  const cloud = await made(network('old', 'net-a'));
  declareLines(cloud, network('new', 'net-a'), deletion('drop', 'old'));
  const { plan } = await cloud.plan();
  expect(stepAt(plan, 'new')).toMatchObject({ change: 'create', depends_on: ['drop'] });
  expectExit(await cloud.apply(plan.digest), 0);
  expect(cloud.writes).toEqual(['vpc network delete', 'vpc network create']);
}, 60_000);

it('does not take a name when the step that frees it fails or is held', async () => {
  const cloud = await made(network('a', 'net-a'), network('b', 'net-b'));
  declareLines(cloud, network('a', 'net-b'), network('b', 'net-c'));
  const { plan } = await cloud.plan();
  cloud.fake.addFaults({ match: 'vpc network update', nth: 1, action: { kind: 'exit', when: 'before' } });
  const ended = await cloud.apply(plan.digest);
  expectExit(ended, 7);
  expect(outcomes(ended)).toEqual({ b: 'uncertain', a: 'blocked' });
  cloud.fake.clearFaults();
  declareLines(cloud, network('a', 'net-b'), network('b', 'net-c', ', dry_run: true'));
  expect(stepAt((await cloud.plan()).plan, 'a')).toMatchObject({
    change: 'blocked',
    diagnostics: [{ code: 'CONFLICT' }],
  });
}, 60_000);

it('two networks cannot swap names, and both steps say so', async () => {
  const cloud = await made(network('a', 'net-a'), network('b', 'net-b'));
  declareLines(cloud, network('a', 'net-b'), network('b', 'net-a'));
  const { plan } = await cloud.plan();
  for (const address of ['a', 'b'])
    expect(stepAt(plan, address)).toMatchObject({
      change: 'blocked',
      diagnostics: [{ code: 'CONFLICT', detail: expect.stringContaining('of this stack') }],
    });
}, 60_000);

it("a namesake is left alone although it has a copy of all the owned network's labels", async () => {
  const cloud = await withMain();
  let labels = '';
  cloud.fake.change(({ resources }) => {
    for (const [id, old] of Object.entries(resources.network)) {
      labels = Object.entries(old.labels)
        .map((pair) => pair.join('='))
        .join(',');
      delete resources.network[id];
    }
  });
  await cloud.yc('vpc', 'network', 'create', '--name', 'net-a', '--labels', labels);
  const destroy = async () => await cloud.json('destroy', 'playbook.yaml');
  expect((await destroy()).steps).toMatchObject([{ change: 'none', record: 'tombstone' }]);
  await cloud.applied();
  expect((await destroy()).steps).toMatchObject([{ held: 'found as declared, not made by this stack' }]);
});

it('the namesake of a deleted owned network is recorded as found, so destroy keeps it', async () => {
  const cloud = await withMain();
  cloud.fake.change(({ resources }) => {
    for (const id of Object.keys(resources.network)) delete resources.network[id];
  });
  await cloud.yc('vpc', 'network', 'create', '--name', 'net-a');
  const seen = await cloud.json('drift', 'playbook.yaml');
  expect(seen.resources).toMatchObject([{ drift: 'missing' }]);
  const early = await cloud.json('destroy', 'playbook.yaml');
  expect(early.steps).toMatchObject([{ change: 'none', present: false, record: 'tombstone' }]);
  await cloud.applied();
  const late = await cloud.json('destroy', 'playbook.yaml');
  expect(late.steps).toMatchObject([{ change: 'delete', held: 'found as declared, not made by this stack' }]);
}, 60_000);

it('a deleted owned network is missing even if another has its name', async () => {
  const cloud = await withMain();
  cloud.fake.change(({ resources }) => {
    for (const id of Object.keys(resources.network)) delete resources.network[id];
  });
  await foreign(cloud, 'net-a');
  const seen = await cloud.json('drift', 'playbook.yaml');
  expect(seen.resources).toMatchObject([{ drift: 'missing' }]);
}, 60_000);

it("looks resources up by name when a folder's lists are truncated", async () => {
  const cloud = await openYcCloudInside();
  cloud.gateway((text) => text.replace('command_timeout: 60', 'inventory_limit: 1'));
  for (const [kind, flag, value] of [
    ['network', '--description', 'x'],
    ['address', '--external-ipv4', `zone=${ZONE}`],
  ] as const) {
    const other = await cloud.yc('vpc', kind, 'create', '--name', 'other', flag, value);
    cloud.fake.addFaults({
      match: `vpc ${kind} list`,
      action: { kind: 'exit', code: 0, stdout: JSON.stringify([other]) },
    });
  }
  cloud.fake.addFaults({ match: 'vpc network create', nth: 1, action: { kind: 'exit', when: 'after' } });
  expectExit(await cloud.converge(), 7);
  declareLimit(cloud);
  expect((await cloud.recover()).document.resolved).toMatchObject([{ verdict: 'found' }]);
  await cloud.applied();
  expectExit(await cloud.plan('--detailed-exitcode'), 0);
  expect(cloud.counts).toMatchObject({ network: 2, address: 2, instance: 1 });
});

function declareLimit(cloud: YcCloud): void {
  const file = '.config/infra/config.yaml';
  cloud.writeText(
    file,
    cloud.readText(file).replace('credential: sandbox', `$&, settings: { folder_id: ${FOLDER}, inventory_limit: 1 }`),
  );
}
