import { expect, it } from 'vitest';
import { type Cloud, expectExit, stepAt } from '../../support/cloud/google.ts';
import { planSteps } from '../../support/cloud/outcomes.ts';
import { google } from '../../support/cloud/playbooks.ts';
import { applySteps, openProjectWith, PROJECT } from '../../support/cloud/resources.ts';

const CONFIG = google('config', 'identitytoolkit.config.ensure', {
  name: `${PROJECT}/config`,
  multiTenant: { allowTenants: true },
});

const tenant = (displayName: string, step = 'tenant', beside = {}) =>
  google(
    step,
    'identitytoolkit.tenants.ensure',
    { parent: PROJECT, displayName },
    {},
    { ...beside, depends_on: ['config'] },
  );

const over = (list: unknown) => ({ loop: { in: list, iterator: 'one' } });
const titleAt = (titles: readonly string[]) => `{{ ${JSON.stringify(titles)}[iter.index] }}`;
const counted = (list: unknown, ...titles: readonly string[]) => [
  CONFIG,
  tenant(titleAt(titles), 'tenant', over(list)),
];

const idAt = async (cloud: Cloud, address: string) => stepAt((await cloud.plan()).plan, address).resource_id;

it.each([
  ['{{ range(2) }}', 1],
  ['{{ range(1, 3) }}', 2],
  [[0, 1], 1],
])('blocks a new title of a tenant in a loop over %j, and takes either key of the hint', async (list, key) => {
  const cloud = await openProjectWith(counted(list, 'acme', 'beta'));
  const id = await idAt(cloud, `tenant[${key}]`);
  const hint = expect.stringMatching(`"key: ${key}".*"key: gamma"`);
  expect(stepAt(await planSteps(cloud, counted(list, 'acme', 'gamma')), `tenant[${key}]`)).toMatchObject({
    change: 'blocked',
    diagnostics: [{ reason: 'loop_without_keys', hint }],
  });
  const keyed = async (last: unknown) =>
    stepAt(await planSteps(cloud, counted([{ key: key - 1 }, { key: last }], 'acme', 'gamma')), `tenant[${last}]`);
  expect(await keyed(key)).toMatchObject({ change: 'update', resource_id: id });
  expect(await keyed('gamma')).toMatchObject({ change: 'create' });
});

it('renames a tenant whose key is a number of its own', async () => {
  const cloud = await openProjectWith(counted([1001, 1002], 'acme', 'beta'));
  expect(stepAt(await planSteps(cloud, counted([1001, 1002], 'acme', 'gamma')), 'tenant[1002]').change).toBe('update');
});

it('gives a title that is inserted into a range its own tenant, without a warning', async () => {
  const cloud = await openProjectWith(counted('{{ range(1) }}', 'acme'));
  const { steps } = await planSteps(cloud, counted('{{ range(2) }}', 'gamma', 'acme'));
  expect(steps.map(({ change }) => change)).toEqual(['none', 'create', 'none']);
  expect(steps.flatMap(({ diagnostics }) => diagnostics).filter(({ severity }) => severity !== 'note')).toEqual([]);
});

it('renames a kind without data in a range, without a warning', async () => {
  const alerts = (title: string) => [
    google(
      'alert',
      'monitoring.alertPolicies.ensure',
      { parent: PROJECT, displayName: title, combiner: 'OR' },
      {},
      over('{{ range(1) }}'),
    ),
  ];
  const cloud = await openProjectWith(alerts('Old'));
  expect((await planSteps(cloud, alerts('New'))).steps).toMatchObject([{ change: 'update', diagnostics: [] }]);
});

it.each([
  ['prunes', {}, 2],
  ['keeps what it removes', { prune: false }, 0],
])("blocks a new step with a removed one's name in a playbook that %s", async (_, defaults, exit) => {
  const cloud = await openProjectWith([CONFIG, tenant('acme')], defaults);
  const id = await idAt(cloud, 'tenant');
  cloud.declare([CONFIG], defaults);
  expectExit(await cloud.converge(), exit);

  cloud.declare([CONFIG, tenant('gamma')], defaults);
  cloud.resetRequests();
  for (const _run of ['first', 'second']) {
    const { plan } = await cloud.plan();
    expect(stepAt(plan, 'tenant')).toMatchObject({ change: 'blocked', diagnostics: [{ reason: 'reused_step' }] });
    expectExit(await cloud.apply(plan.digest), 5);
  }
  expect(cloud.writes).toEqual([]);

  expect(stepAt(await planSteps(cloud, [CONFIG, tenant('gamma', 'other')]), 'other').change).toBe('create');
  await applySteps(cloud, [CONFIG, tenant('acme')], defaults);
  const { plan } = await applySteps(cloud, [CONFIG, tenant('gamma')], defaults);
  expect(stepAt(plan, 'tenant')).toMatchObject({ change: 'update', resource_id: id });
});
