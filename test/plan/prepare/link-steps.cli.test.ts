import { expect, it } from 'vitest';
import { expectExit, ORG, openCloudInside, stepAt } from '../../support/cloud/google.ts';
import { folder, google } from '../../support/cloud/playbooks.ts';
import { SEED } from '../../support/scenes/renamed-project.ts';

it.concurrent('reconcile governs ensure steps only: reads and explicit deletes are null and unaffected', async () => {
  const cloud = await openCloudInside({ seed: SEED });
  cloud.write({
    defaults: { reconcile: 'report' },
    steps: [
      google('list', 'cloudresourcemanager.projects.describe', { project_id: 'acme-web' }),
      google('gone', 'cloudresourcemanager.folders.delete', { parent: ORG, display_name: '10-platform' }),
    ],
  });
  const { plan } = await cloud.plan('--reconcile', 'report');
  expect(plan.steps.map((step) => [step.address, step.reconcile, step.change, step.held]).sort()).toEqual([
    ['gone', null, 'delete', null],
    ['list', null, 'read', null],
  ]);
});

it.concurrent('--reconcile applies when neither step nor defaults set it; report always wins', async () => {
  const cloud = await openCloudInside();
  const steps = (tool: object) => [
    folder('shared', { parent: ORG, display_name: '00-shared' }, tool as Record<string, unknown>),
  ];
  const bare = { endpoint: cloud.emulator.url, auth: cloud.defaults['auth'] };
  const reconcileOf = async (tool: object, defaults: object, ...flags: string[]) => {
    cloud.write({ steps: steps(tool), defaults: { ...bare, reconcile: undefined, ...defaults } });
    const { plan } = await cloud.plan('--no-save', ...flags);
    return [stepAt(plan, 'shared').reconcile, stepAt(plan, 'shared').held];
  };
  expect(await reconcileOf({}, {})).toEqual(['report', 'reconcile is report']);
  expect(await reconcileOf({}, {}, '--reconcile', 'enforce')).toEqual(['enforce', null]);
  expect(await reconcileOf({}, { reconcile: 'report' }, '--reconcile', 'enforce')).toEqual([
    'report',
    'reconcile is report',
  ]);
  expect(await reconcileOf({ reconcile: 'enforce' }, { reconcile: 'report' })).toEqual(['enforce', null]);
  expect(await reconcileOf({ reconcile: 'enforce' }, {}, '--reconcile', 'report')).toEqual([
    'report',
    'reconcile is report',
  ]);
});

it.concurrent('dry_run: true holds; empty or null means true; missing follows the verb; false never makes plan write', async () => {
  const cloud = await openCloudInside();
  const steps = [true, null, '', undefined, false].map((dry_run, index) =>
    folder(`f${index}`, { parent: ORG, display_name: `folder ${index}` }, dry_run === undefined ? {} : { dry_run }),
  );
  cloud.write({ steps });
  const { plan } = await cloud.plan();
  expect(plan.steps.map((step) => step.held)).toEqual(['dry_run', 'dry_run', 'dry_run', null, null]);
  expect(cloud.writes).toEqual([]);
  expectExit(await cloud.apply(plan.digest), 2);
  expect(cloud.writes).toHaveLength(2);
});

it.concurrent('stack: step before defaults before flag before infra.yaml before <unscoped>', async () => {
  const cloud = await openCloudInside();
  const stackOf = async (tool: object, defaults: object, ...flags: string[]) => {
    cloud.write({
      steps: [folder('shared', { parent: ORG, display_name: '00-shared' }, tool as Record<string, unknown>)],
      defaults: defaults as Record<string, unknown>,
    });
    const { plan } = await cloud.plan('--no-save', ...flags);
    expect(plan.stack).toBe(stepAt(plan, 'shared').stack);
    return stepAt(plan, 'shared').stack;
  };
  expect(await stackOf({}, {})).toBeNull();
  cloud.writeText('infra.yaml', 'stack: from-config\n');
  expect(await stackOf({}, {})).toBe('from-config');
  expect(await stackOf({}, {}, '--stack', 'from-flag')).toBe('from-flag');
  expect(await stackOf({}, { stack: 'from-defaults' }, '--stack', 'from-flag')).toBe('from-defaults');
  expect(await stackOf({ stack: 'from-step' }, { stack: 'from-defaults' }, '--stack', 'from-flag')).toBe('from-step');
});
