import { expect, it } from 'vitest';
import { eventSchema } from '../../support/cloud/contract.ts';
import { codesOf, expectExit, linesOf, ORG, openCloudInside } from '../../support/cloud/google.ts';
import { orphans } from '../../support/cloud/ownership.ts';
import { enable, folder, google, grant, project } from '../../support/cloud/playbooks.ts';
import { rewinding } from '../../support/cloud/shared-set-up.ts';
import { changesBetween, treeOf } from '../../support/safety/tree.ts';

const PROJECT = 'google:cloudresourcemanager:project';

function projects(stack: string, ids: readonly string[]) {
  return {
    defaults: { stack },
    workload: { ids },
    steps: [
      project(
        'projects',
        { project_id: '{{ iter.id }}', parent: ORG },
        { protect: false },
        { loop: { in: '{{ workload.ids }}', iterator: 'id' } },
      ),
    ],
  };
}

/** Two stacks, three playbooks, loops. */
const threePlaybooks = rewinding(async () => {
  const cloud = await openCloudInside();
  cloud.write(projects('prod', ['prod-a1', 'prod-a2', 'prod-a3']), 'a.yaml');
  cloud.write(projects('prod', ['prod-b1', 'prod-b2']), 'b.yaml');
  cloud.write(projects('dev', ['dev-c1', 'dev-c2']), 'c.yaml');
  for (const file of ['a.yaml', 'b.yaml', 'c.yaml']) await cloud.confirm('apply --no-prune', file);
  cloud.resetRequests();
  return cloud;
});

it("orphans of one stack never name another's", async () => {
  const cloud = await threePlaybooks();
  const before = treeOf(cloud.folder);
  const none = await orphans(cloud, 'a.yaml', 'b.yaml', 'c.yaml', '--stack', 'prod');
  expectExit(none, 0);
  expect(none.document).toMatchObject({ stack: 'prod', orphans: [], conflicts: [], aliases: [], grants: [] });
  // Without b.yaml, its resources are orphans of prod. No resource of dev is, declared or not.
  const found = await orphans(cloud, 'a.yaml', '--stack', 'prod');
  expectExit(found, 2);
  expect(found.document.orphans.map(({ urn }) => urn)).toEqual([`${PROJECT}:prod-b1`, `${PROJECT}:prod-b2`]);
  expect(found.document.orphans[0]).toMatchObject({
    stack: 'prod',
    resource_type: 'project',
    protected: false,
    since: expect.stringMatching(/^\d{4}-\d\d-\d\dT/),
  });
  const dev = await orphans(cloud, 'a.yaml', 'b.yaml', '--stack', 'dev');
  expect(dev.document.orphans.map(({ urn }) => urn)).toEqual([`${PROJECT}:dev-c1`, `${PROJECT}:dev-c2`]);
  expect(cloud.writes).toEqual([]);
  expect(changesBetween(before, treeOf(cloud.folder))).toEqual([]);
});

it('an instance that left the loop is an orphan', async () => {
  const cloud = await threePlaybooks();
  cloud.write(projects('dev', ['dev-c2']), 'c.yaml');
  const found = await orphans(cloud, 'c.yaml');
  // The only stack of the playbooks.
  expect(found.document.stack).toBe('dev');
  expect(found.document.orphans.map(({ urn }) => urn)).toEqual([`${PROJECT}:dev-c1`]);
});

it('fails when a playbook does not load, instead of treating it as empty', async () => {
  const cloud = await threePlaybooks();
  cloud.writeText('b.yaml', 'workflow: [{ step: x }\n');
  const failed = await cloud.fail(['orphans', 'a.yaml', 'b.yaml', '--stack', 'prod']);
  expectExit(failed, 3);
  expect(codesOf(failed.failure.diagnostics)).toEqual(['YAML_INVALID']);
});

it('requires --stack when the playbooks have several stacks', async () => {
  const cloud = await threePlaybooks();
  const failed = await cloud.fail(['orphans', 'a.yaml', 'b.yaml', 'c.yaml']);
  expectExit(failed, 3);
  expect(failed.failure.diagnostics).toMatchObject([
    { code: 'USAGE', detail: expect.stringContaining('dev, prod'), hint: expect.stringContaining('--stack dev') },
  ]);
  const agreed = await orphans(cloud, 'a.yaml', 'b.yaml');
  expectExit(agreed, 0);
  expect(agreed.document).toMatchObject({ stack: 'prod', orphans: [] });
});

it('takes the playbooks and the stack of infra.yaml; none found is an error', async () => {
  const cloud = await threePlaybooks();
  const none = await cloud.fail(['orphans']);
  expectExit(none, 3);
  cloud.writeText('infra.yaml', 'stack: prod\nplaybooks: ["*.yml"]\n');
  expectExit(await cloud.fail(['orphans']), 3);
  cloud.writeText('infra.yaml', 'stack: prod\nplaybooks: ["[ab].yaml", "teams/**/?.yaml"]\n');
  expectExit(await cloud.fail(['orphans']), 3);
  cloud.write(projects('prod', ['prod-a1', 'prod-a2', 'prod-a3']), 'teams/one/a.yaml');
  const found = await orphans(cloud);
  expectExit(found, 2);
  expect(found.document).toMatchObject({ stack: 'prod' });
  expect(found.document.orphans.map(({ urn }) => urn)).toEqual([`${PROJECT}:prod-b1`, `${PROJECT}:prod-b2`]);
  cloud.writeText('infra.yaml', 'playbooks: ["../*.yaml"]\n');
  expectExit(await cloud.fail(['orphans']), 3);
});

it('a resource that two stacks claim is a conflict, not an orphan of the declaring stack', async () => {
  const cloud = await threePlaybooks();
  cloud.letStacksShare();
  cloud.write(projects('dev', ['prod-a1', 'dev-c1', 'dev-c2']), 'c.yaml');
  await cloud.confirm('apply', 'c.yaml');
  const found = await orphans(cloud, 'c.yaml', '--stack', 'dev');
  expectExit(found, 0);
  expect(found.document.conflicts).toEqual([{ urn: `${PROJECT}:prod-a1`, stacks: ['prod', 'dev'] }]);
});

it('renaming a parent folder with was: leaves no orphan among its children', async () => {
  const cloud = await openCloudInside();
  const steps = (name: object) => [
    folder('outer', { parent: ORG, ...name }),
    folder('inner', { parent: '{{ steps.outer.resource.name }}', display_name: 'inner' }),
    project('web', { project_id: 'acme-web', parent: '{{ steps.inner.resource.name }}' }),
    grant('team', { folder: '{{ steps.outer.resource.name }}', role: 'roles/browser', member: 'group:t@example.com' }),
  ];
  cloud.write({ defaults: { stack: 'prod' }, steps: steps({ display_name: 'before' }) });
  await cloud.applied();
  cloud.write({
    defaults: { stack: 'prod' },
    steps: steps({ display_name: 'after', was: { display_name: 'before' } }),
  });
  await cloud.applied();
  const found = await orphans(cloud, 'playbook.yaml');
  expect(found.document).toMatchObject({ orphans: [], aliases: [], conflicts: [] });
  expectExit(found, 0);
});

it('streams one line per orphan, and reports in Markdown and in text', async () => {
  const cloud = await threePlaybooks();
  const ended = await cloud.run([
    'orphans',
    'a.yaml',
    '--format',
    'ndjson',
    '--out',
    'markdown=orphans.md',
    '--out',
    'human=orphans.txt',
  ]);
  expectExit(ended, 2);
  const events = linesOf(ended.stdout).map((line) => eventSchema.parse(JSON.parse(line)));
  expect(events.map(({ type }) => type)).toEqual(['version', 'orphan_result', 'orphan_result', 'summary']);
  expect(cloud.readText('orphans.md')).toContain('### Orphans (2) in stack <code>prod</code>');
  expect(cloud.readText('orphans.txt')).toContain('2 orphaned.');
});

it("--grants lists grants without a fact, except those of Google's service agents", async () => {
  const cloud = await openCloudInside();
  cloud.write({
    defaults: { stack: 'prod' },
    steps: [
      project('web', { project_id: 'acme-web', parent: ORG }),
      grant('team', { project_id: 'acme-web', role: 'roles/browser', member: 'group:Team@example.com' }),
      grant('org', { organization: ORG, role: 'roles/browser', member: 'group:team@example.com' }),
    ],
  });
  await cloud.applied();
  const number = cloud.projectOf('acme-web').name.replace('projects/', '');
  await cloud.outOfBand('POST', '/v3/projects/acme-web:setIamPolicy', {
    policy: {
      version: 3,
      bindings: [
        { role: 'roles/browser', members: ['group:team@example.com', 'user:Eve@example.com'] },
        {
          role: 'roles/compute.serviceAgent',
          members: [`serviceAccount:service-${number}@compute-system.iam.gserviceaccount.com`],
        },
        {
          role: 'roles/logging.viewer',
          members: ['user:eve@example.com'],
          condition: { title: 'now', expression: 'true' },
        },
      ],
    },
  });
  const found = await orphans(cloud, 'playbook.yaml', '--grants');
  expectExit(found, 2);
  expect(found.document.grants).toEqual([
    { resource: 'projects/acme-web', role: 'roles/browser', member: 'user:eve@example.com', condition: null },
    {
      resource: 'projects/acme-web',
      role: 'roles/logging.viewer',
      member: 'user:eve@example.com',
      condition: { title: 'now', expression: 'true' },
    },
  ]);
  const other = await orphans(cloud, 'playbook.yaml', '--grants', '--leave-out', 'user:*@example.com');
  expect(other.document.grants.map(({ member }) => member)).toEqual([
    `serviceAccount:service-${number}@compute-system.iam.gserviceaccount.com`,
  ]);
  expect((await orphans(cloud, 'playbook.yaml')).document.grants).toEqual([]);
  expect(cloud.writes).toEqual([]);
});

it('reports an unreadable policy', async () => {
  const cloud = await openCloudInside();
  cloud.write({ defaults: { stack: 'prod' }, steps: [project('web', { project_id: 'acme-web', parent: ORG })] });
  await cloud.applied();
  const body = { error: { code: 403, status: 'PERMISSION_DENIED', message: 'denied' } };
  cloud.emulator.addFault({ path: 'acme-web:getIamPolicy', action: { kind: 'respond', status: 403, body } });
  const found = await orphans(cloud, 'playbook.yaml', '--grants');
  expectExit(found, 4);
  expect(codesOf(found.document.diagnostics)).toEqual(['PERMISSION_DENIED']);
});

it('fails when a step needs an unknown id, instead of ignoring that step', async () => {
  const cloud = await openCloudInside();
  cloud.write({
    defaults: { stack: 'prod' },
    steps: [
      folder('outer', { parent: ORG, display_name: 'outer' }),
      google('team', 'cloudresourcemanager.folders.iam.ensure_binding', {
        folder: '{{ steps.outer.resource.name }}',
        role: 'roles/browser',
        member: 'group:t@example.com',
      }),
    ],
  });
  const failed = await cloud.fail(['orphans', 'playbook.yaml']);
  expectExit(failed, 5);
  expect(codesOf(failed.failure.diagnostics)).toEqual(['BLOCKED']);
});

it('an API that two stacks of infra.yaml enable is no conflict', async () => {
  const cloud = await threePlaybooks();
  for (const stack of ['dev', 'test']) {
    const api = enable('api', { project_id: 'prod-a1', service_name: 'pubsub.googleapis.com' });
    cloud.write({ defaults: { stack }, steps: [api] }, 'api.yaml');
    await cloud.confirm('apply --no-prune', 'api.yaml');
  }
  expect((await orphans(cloud, 'api.yaml')).document.conflicts).toHaveLength(1);
  cloud.writeText('infra.yaml', 'stacks: { dev: {}, test: {} }\n');
  expect((await orphans(cloud, 'api.yaml')).document).toMatchObject({ orphans: [], conflicts: [] });
});
