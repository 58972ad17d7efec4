import { expect, it } from 'vitest';
import { expectExit, ORG, openCloudInside, stepAt } from '../../support/cloud/google.ts';
import { folder, google, project } from '../../support/cloud/playbooks.ts';
import { SEED } from '../../support/scenes/renamed-project.ts';

it.concurrent('a read without usable auth is held and the plan keeps its digest', async () => {
  const cloud = await openCloudInside();
  cloud.write({
    steps: [
      google(
        'list',
        'cloudresourcemanager.folders.list',
        { parent: ORG },
        { auth: { type: 'bearer', token_env: 'INFRA_NO_SUCH' } },
      ),
      folder('shared', { parent: ORG, display_name: '00-shared' }),
    ],
  });
  const { plan } = await cloud.plan();
  expect(stepAt(plan, 'list')).toMatchObject({ change: 'read', held: 'no auth' });
  expect(plan.digest).not.toBeNull();
  expectExit(await cloud.apply(plan.digest), 0);
});

it.concurrent('an unheld ensure without usable auth is planned offline: no digest, apply exit 4, nothing sent', async () => {
  const cloud = await openCloudInside();
  cloud.write({
    steps: [
      folder(
        'blind',
        { parent: ORG, display_name: '01-blind' },
        { auth: { type: 'bearer', token_env: 'INFRA_NO_SUCH' } },
      ),
      folder('shared', { parent: ORG, display_name: '00-shared' }),
    ],
  });
  const { plan } = await cloud.plan();
  expect(plan).toMatchObject({ mode: 'mixed', digest: null, summary: { unknown: 1, create: 1 } });
  expect(stepAt(plan, 'blind')).toMatchObject({ change: 'unknown', present: 'unknown' });
  const refused = await cloud.fail(['apply', 'playbook.yaml', '--confirm', 'a'.repeat(64)]);
  expect(refused.code).toBe(4);
  expect(cloud.writes).toEqual([]);
});

it.concurrent('a destroy or adopt step without usable auth, or under --offline, is blocked', async () => {
  const cloud = await openCloudInside({ seed: SEED });
  const steps = (auth: object) => [
    google(
      'gone',
      'cloudresourcemanager.folders.delete',
      { parent: ORG, display_name: '10-platform' },
      auth as Record<string, unknown>,
    ),
    project('mine', { project_id: 'acme-web', parent: ORG }, { reconcile: 'adopt', ...auth }),
  ];
  cloud.write({ steps: steps({ auth: { type: 'bearer', token_env: 'INFRA_NO_SUCH' } }) });
  const blind = await cloud.plan();
  expect(blind.plan.steps.map((step) => [step.address, step.change]).sort()).toEqual([
    ['gone', 'blocked'],
    ['mine', 'blocked'],
  ]);
  cloud.write({ steps: steps({}) });
  const offline = await cloud.plan('--offline');
  expect(offline.plan.steps.map((step) => step.change)).toEqual(['blocked', 'blocked']);
  expect(cloud.requests).toEqual([]);
});
