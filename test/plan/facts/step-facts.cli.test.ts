import { expect, it } from 'vitest';
import { codesOf, expectExit, ORG, openCloudInside, stepAt } from '../../support/cloud/google.ts';
import { google, project } from '../../support/cloud/playbooks.ts';

const SEED = {
  folders: [{ id: '1', displayName: 'one', parent: ORG }],
  projects: [{ projectId: 'acme-web', number: '555', displayName: 'Acme Web', parent: 'folders/1' }],
};

it.concurrent('a change of protection alone is shown, confirmed and recorded', async () => {
  const cloud = await openCloudInside({ seed: SEED });
  const input = { project_id: 'acme-web', parent: 'folders/1' };
  cloud.write({ steps: [project('web', input)] });
  await cloud.applied();
  cloud.write({ steps: [project('web', input, { protect: true })] });
  const { plan, code } = await cloud.plan('--detailed-exitcode');
  expect(code).toBe(2);
  expect(stepAt(plan, 'web')).toMatchObject({ change: 'none', record: 'protect' });
  cloud.resetRequests();
  expectExit(await cloud.apply(plan.digest), 0);
  expect(cloud.writes).toEqual([]);
  expect(cloud.rows.at(-1)).toMatchObject({ provider_fact: { protect: true } });
  expect((await cloud.plan('--detailed-exitcode')).code).toBe(0);
  // Protection also holds an explicit delete step.
  cloud.write({ steps: [google('gone', 'cloudresourcemanager.projects.delete', { project_id: 'acme-web' })] });
  const gone = await cloud.plan();
  expect(stepAt(gone.plan, 'gone')).toMatchObject({ change: 'delete', held: 'protected' });
  expect(codesOf(stepAt(gone.plan, 'gone').diagnostics)).toContain('PROTECTED');
});
