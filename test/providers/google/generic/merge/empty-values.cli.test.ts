import { describe, expect, it } from 'vitest';
import { type Cloud, stepAt } from '../../../../support/cloud/google.ts';
import { planSteps } from '../../../../support/cloud/outcomes.ts';
import { google, type Step } from '../../../../support/cloud/playbooks.ts';
import { applySteps, openProject, PROJECT } from '../../../../support/cloud/resources.ts';

const FIELD = `${PROJECT}/databases/main/collectionGroups/carts/fields/expires`;
const database = google('db', 'firestore.databases.ensure', {
  name: `${PROJECT}/databases/main`,
  locationId: 'eur3',
  type: 'FIRESTORE_NATIVE',
});
const field = (fields: object) => [
  database,
  google('it', 'firestore.databases.collectionGroups.fields.ensure', { name: FIELD, ...fields }),
];
const ttlIn = async (cloud: Cloud) =>
  Object(await cloud.outOfBand('GET', `/v1/${FIELD}`, undefined, 'firestore')).ttlConfig;

async function planned(cloud: Cloud, steps: readonly Step[]) {
  const { change, diagnostics } = stepAt(await planSteps(cloud, steps), 'it');
  return [change, ...diagnostics.map(({ code }) => code)];
}

describe('an empty object', () => {
  it.each([
    ['comes with its parent', []],
    ['existed already', [database]],
  ])('is sent to a resource that %s', async (_, before) => {
    const cloud = await openProject();
    if (before.length > 0) await applySteps(cloud, before);
    await applySteps(cloud, field({ ttlConfig: {} }));
    expect(await ttlIn(cloud)).toEqual({ state: 'ACTIVE' });
    expect(await planned(cloud, field({ ttlConfig: {} }))).toEqual(['none']);
  });

  it('that Google returned is drift once somebody removes it', async () => {
    const cloud = await openProject();
    await applySteps(cloud, field({ ttlConfig: {} }));
    await cloud.outOfBand('PATCH', `/v1/${FIELD}?updateMask=ttlConfig`, {}, 'firestore');
    expect((await cloud.run(['drift', 'playbook.yaml'])).code).toBe(2);
    expect((await cloud.run(['plan', 'playbook.yaml'])).stdout).toContain('Outside changes undone');
    await applySteps(cloud, field({ ttlConfig: {} }));
    expect(await ttlIn(cloud)).toBeDefined();
  });

  it('that Google leaves out of its responses is sent once', async () => {
    const cloud = await openProject();
    await applySteps(cloud, [database]);
    const plan = await planSteps(cloud, field({ ttlConfig: {} }));
    const body = { name: 'operations/1', done: true, response: { name: FIELD } };
    cloud.emulator.addFault({ method: 'PATCH', action: { kind: 'respond', status: 200, body } });
    expect(stepAt((await cloud.apply(plan.digest)).report, 'it').outcome).toBe('changed');
    expect(await planned(cloud, field({ ttlConfig: {} }))).toEqual(['none']);
    expect((await cloud.run(['drift', 'playbook.yaml'])).code).toBe(0);
  });

  it.each([
    ['--prune', {}, ['--prune']],
    ['null', { ttlConfig: null }, []],
  ])('is cleared by %s', async (_, fields, flags) => {
    const cloud = await openProject();
    await applySteps(cloud, field({ ttlConfig: {} }));
    await planSteps(cloud, field(fields));
    await cloud.converge(...flags);
    expect(await ttlIn(cloud)).toBeUndefined();
    expect(await planned(cloud, field(fields))).toEqual(['none']);
  });

  it('that no update can set is named, and replaces nothing', async () => {
    const cloud = await openProject();
    const template = (fields: object) => [
      google(
        'it',
        'compute.instanceTemplates.ensure',
        { name: `${PROJECT}/global/instanceTemplates/web`, ...fields },
        { replace: true },
      ),
    ];
    await applySteps(cloud, template({ description: 'web' }));
    const steps = template({ description: 'web', sourceInstanceParams: {} });
    expect(await planned(cloud, steps)).toEqual(['none', 'EMPTY_NOT_SENT']);
    expect((await cloud.run(['plan', 'playbook.yaml'])).stdout).toMatch(/^Plan: |^Left alone: /m);
  });

  it('that no update can set costs a clean plan no request for its hint', async () => {
    const cloud = await openProject();
    const input = { name: `${PROJECT}/global/instanceTemplates/web`, description: 'web' };
    const template = (fields = {}) => [google('it', 'compute.instanceTemplates.ensure', { ...input, ...fields })];
    await applySteps(cloud, template());
    cloud.emulator.resetRequests();
    expect(await planned(cloud, template({ sourceInstanceParams: {} }))).toEqual(['none', 'EMPTY_NOT_SENT']);
    expect(cloud.emulator.requests.map(({ path }) => path)).toEqual([expect.stringContaining(input.name)]);
  });
});

it('an apply clears an optional object whose members are required', async () => {
  const cloud = await openProject();
  const name = `${PROJECT}/instances/main`;
  const instance = (size: object) => [
    google('it', 'spanner.instances.ensure', {
      name,
      config: `${PROJECT}/instanceConfigs/eu`,
      displayName: 'Main db',
      ...size,
    }),
  ];
  const autoscalingConfig = {
    autoscalingLimits: { minNodes: 1, maxNodes: 5 },
    autoscalingTargets: { storageUtilizationPercent: 90 },
  };
  await applySteps(cloud, instance({ autoscalingConfig }));
  expect(await planned(cloud, instance({ nodeCount: 2 }))).toEqual(['update']);
  await cloud.converge();
  const live = await cloud.outOfBand('GET', `/v1/${name}`, undefined, 'spanner');
  expect(live).toMatchObject({ nodeCount: 2 });
  expect(live).not.toHaveProperty('autoscalingConfig');
});
