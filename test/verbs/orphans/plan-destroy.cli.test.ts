import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { ACCOUNT, expectExit, linesOf, ORG, openCloudInside } from '../../support/cloud/google.ts';
import { orphans, owned } from '../../support/cloud/ownership.ts';
import { enable, folder, grant, link, project } from '../../support/cloud/playbooks.ts';

const OLD = [
  folder('outer', { parent: ORG, display_name: 'old' }, { protect: false }),
  folder('inner', { parent: '{{ steps.outer.resource.name }}', display_name: 'inner' }, { protect: false }),
  project('web', { project_id: 'acme-web', parent: '{{ steps.inner.resource.name }}' }, { protect: false }),
  link('billing', { project_id: 'acme-web', billing_account: ACCOUNT }),
  enable('apis', { project_id: 'acme-web', services: ['dns.googleapis.com', 'iam.googleapis.com'] }),
  grant('team', { project_id: 'acme-web', role: 'roles/browser', member: 'group:team@example.com' }),
];
const KEPT = [
  project('kept', { project_id: 'acme-kept', parent: '{{ steps.outer.resource.name }}' }),
  enable('kept_apis', { project_id: 'acme-kept', services: ['iam.googleapis.com'] }),
];

it('--plan-destroy writes a playbook that deletes them, dependants first, and planning and applying it works', async () => {
  const cloud = await openCloudInside();
  cloud.write({
    defaults: { stack: 'prod' },
    steps: [...OLD, folder('stays', { parent: ORG, display_name: 'stays' })],
  });
  await cloud.applied();
  cloud.write({ defaults: { stack: 'prod' }, steps: [folder('stays', { parent: ORG, display_name: 'stays' })] });
  const found = await cloud.run(['orphans', 'playbook.yaml', '--plan-destroy', 'clean-up.yaml']);
  expectExit(found, 2);
  expect(found.stdout).toContain('infra plan clean-up.yaml');
  const { plan, ...planned } = await cloud.planOf('clean-up.yaml');
  expectExit(planned, 0);
  expect(plan.summary).toMatchObject({ delete: 7, blocked: 0 });
  expect(plan.stacks).toEqual(['prod']);
  const applied = await cloud.run(['apply', 'clean-up.yaml', '--confirm', plan.digest ?? '']);
  expectExit(applied, 0);
  expect(cloud.projectOf('acme-web').state).toBe('DELETE_REQUESTED');
  expectExit(await orphans(cloud, 'playbook.yaml'), 0);
  expect((await owned(cloud)).document.owned.map(({ urn }) => urn)).toEqual([
    `google:cloudresourcemanager:folder:${ORG}/stays`,
  ]);
});

it('--plan-destroy omits protected resources with their contents and dependencies, and says so', async () => {
  const cloud = await openCloudInside();
  cloud.write({
    defaults: { stack: 'prod' },
    steps: [...OLD, ...KEPT, folder('stays', { parent: ORG, display_name: 'stays' })],
  });
  await cloud.applied();
  cloud.write({ defaults: { stack: 'prod' }, steps: [folder('stays', { parent: ORG, display_name: 'stays' })] });
  expectExit(await cloud.run(['orphans', 'playbook.yaml', '--plan-destroy', 'clean-up.yaml']), 2);
  const comment = linesOf(cloud.readText('clean-up.yaml'))
    .filter((line) => line.startsWith('#'))
    .join('\n');
  expect(comment).toContain('project:acme-kept: protected');
  expect(comment).toContain('acme-kept/iam.googleapis.com: kept with');
  expect(comment).toMatch(/folder:organizations\/123456789012\/old: needed by/);
  const { plan } = await cloud.planOf('clean-up.yaml');
  expect(plan.summary).toMatchObject({ delete: 6, blocked: 0 });
  expectExit(await cloud.run(['apply', 'clean-up.yaml', '--confirm', plan.digest ?? '']), 0);
  expect(cloud.projectOf('acme-kept').state).toBe('ACTIVE');
  expect(cloud.enabledServices('acme-kept')).toContain('iam.googleapis.com');
});

it('--plan-destroy writes nothing where there is nothing to delete', async () => {
  const cloud = await openCloudInside();
  cloud.write({ defaults: { stack: 'prod' }, steps: [project('web', { project_id: 'acme-web', parent: ORG })] });
  await cloud.applied();
  cloud.write({ defaults: { stack: 'prod' }, steps: [folder('stays', { parent: ORG, display_name: 'stays' })] });
  const found = await cloud.run(['orphans', 'playbook.yaml', '--plan-destroy', 'clean-up.yaml']);
  expectExit(found, 2);
  expect(found.stdout).toContain('project acme-web: protected');
  expect(existsSync(join(cloud.folder, 'clean-up.yaml'))).toBe(false);
});
