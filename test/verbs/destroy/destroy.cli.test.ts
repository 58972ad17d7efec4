import { expect, it } from 'vitest';
import { codesOf, expectExit, ORG, openCloudInside, stepAt } from '../../support/cloud/google.ts';
import { confirmed, documentOf, orphans, owned, verbPlanSchema } from '../../support/cloud/ownership.ts';
import { folder, grant } from '../../support/cloud/playbooks.ts';
import { rewinding } from '../../support/cloud/shared-set-up.ts';
import { openProd, steps } from '../../support/scenes/nested-project.ts';

const unprotected = rewinding(() => openProd(false));

it("deletes unprotected resources in reverse order, records facts for a project's contents, then has nothing to do", async () => {
  const cloud = await unprotected();
  const { planned, done } = await confirmed(cloud, 'destroy', 'playbook.yaml');
  expectExit(planned, 0);
  expectExit(done, 0);
  const writes = cloud.writes.filter((request) => request.startsWith('DELETE '));
  expect(writes).toEqual([
    expect.stringMatching(/^DELETE \/v3\/projects\//),
    expect.stringMatching(/^DELETE \/v3\/folders\//),
    expect.stringMatching(/^DELETE \/v3\/folders\//),
  ]);
  expect(cloud.writes.filter((request) => /services|billingInfo|acme-web:setIamPolicy/.test(request))).toEqual([]);
  for (const address of ['billing', 'apis[dns.googleapis.com]', 'team'])
    expect(stepAt(done.document, address)).toMatchObject({
      outcome: 'absent',
      provider_fact: { verb: 'delete', outcome: 'absent' },
    });
  expect((await owned(cloud)).document).toMatchObject({ owned: [], tombstoned: 8 });
  const again = await confirmed(cloud, 'destroy', 'playbook.yaml', '--detailed-exitcode');
  expectExit(again.planned, 0);
  expectExit(again.done, 0);
  const told = [again.planned, again.done].map(({ document }) => JSON.stringify(document)).join();
  expect(told).not.toContain('FORMAT_WARNING');
  expectExit(await orphans(cloud, 'playbook.yaml'), 0);
});

it('keeps found resources unless the caller includes them, and blocks unowned ones', async () => {
  const cloud = await openCloudInside({
    seed: {
      folders: [
        { id: '10', displayName: 'found', parent: ORG },
        { id: '11', displayName: 'theirs', parent: ORG },
      ],
    },
  });
  const found = folder('found', { parent: ORG, display_name: 'found' }, { protect: false });
  cloud.write({ defaults: { stack: 'prod' }, steps: [found] });
  await cloud.applied();
  const { done } = await confirmed(cloud, 'destroy', 'playbook.yaml');
  expectExit(done, 2);
  expect(stepAt(done.document, 'found')).toMatchObject({ outcome: 'held' });
  expect(cloud.writes).toEqual([]);
  cloud.write({
    defaults: { stack: 'prod' },
    steps: [found, folder('theirs', { parent: ORG, display_name: 'theirs' })],
  });
  const included = await confirmed(cloud, 'destroy', 'playbook.yaml', '--include-found');
  expectExit(included.done, 5);
  expect(codesOf(stepAt(included.planned.document, 'theirs').diagnostics)).toEqual(['NOT_OURS']);
  expect(cloud.state.folders['folders/10']?.state).toBe('DELETE_REQUESTED');
  expect(cloud.state.folders['folders/11']?.state).toBe('ACTIVE');
});

it('blocks a folder with other contents, and names them', async () => {
  const cloud = await openCloudInside();
  cloud.write({
    defaults: { stack: 'prod' },
    steps: [folder('outer', { parent: ORG, display_name: 'outer' }, { protect: false })],
  });
  await cloud.applied();
  const outer = cloud.folderNamed('outer').name;
  await cloud.outOfBand('POST', '/v3/folders', { parent: outer, displayName: 'theirs' });
  const { document } = await documentOf(cloud, verbPlanSchema, 'destroy', 'playbook.yaml');
  expect(codesOf(stepAt(document, 'outer').diagnostics)).toEqual(['FOLDER_NOT_EMPTY']);
  expectExit(await cloud.run(['destroy', 'playbook.yaml', '--confirm', document.digest ?? '']), 5);
});

it('without auth nothing is planned: exit 4', async () => {
  const cloud = await unprotected();
  expectExit(await cloud.fail(['destroy', 'playbook.yaml'], { INFRA_TEST_TOKEN: '' }), 4);
  expect(cloud.requests).toEqual([]);
});

it('a stale digest deletes nothing', async () => {
  const cloud = await unprotected();
  const { document } = await documentOf(cloud, verbPlanSchema, 'destroy', 'playbook.yaml');
  await cloud.outOfBand('PATCH', '/v3/projects/acme-web?updateMask=labels', { labels: { x: 'y' } });
  const failed = await cloud.fail(['destroy', 'playbook.yaml', '--confirm', document.digest ?? '']);
  expectExit(failed, 5);
  expect(cloud.writes).toEqual([]);
});

it('says that report steps are held, not that nothing is owned', async () => {
  const cloud = await unprotected();
  cloud.write({ defaults: { stack: 'prod', reconcile: 'report' }, steps: steps(false) });
  const ended = await cloud.run(['destroy', 'playbook.yaml']);
  expect(ended.stdout.replaceAll(/\s+/g, ' ')).toContain(
    'Nothing to destroy: 8 steps are held (reconcile is report); pass --reconcile enforce',
  );
  expect(ended.stdout).not.toContain('the stack owns none');
});

it('a grant on a referenced folder can be destroyed alone, and counts as gone once the folder is', async () => {
  const cloud = await openCloudInside();
  const playbook = [
    folder('outer', { parent: ORG, display_name: 'outer' }, { protect: false }),
    grant('team', {
      folder: '{{ steps.outer.resource.name }}',
      role: 'roles/browser',
      member: 'group:team@example.com',
    }),
  ];
  cloud.write({ defaults: { stack: 'prod' }, steps: playbook });
  const before = await documentOf(cloud, verbPlanSchema, 'destroy', 'playbook.yaml');
  expect(stepAt(before.document, 'team')).toMatchObject({ change: 'none', present: false });
  await cloud.applied();
  const alone = await documentOf(cloud, verbPlanSchema, 'destroy', 'playbook.yaml', '--target', 'team');
  expect(stepAt(alone.document, 'team')).toMatchObject({ change: 'delete', held: null });
});

it('a folder owned by number, as NoETL records it, is found and released under both URNs', async () => {
  const cloud = await openCloudInside();
  const playbook = [
    folder('outer', { parent: ORG, display_name: 'outer' }, { protect: false }),
    folder('inner', { parent: '{{ steps.outer.resource.name }}', display_name: 'inner' }, { protect: false }),
  ];
  cloud.write({ defaults: { stack: 'prod' }, steps: playbook.slice(0, 1) });
  await cloud.applied();
  const outer = String((await owned(cloud)).document.owned[0]?.resource_id);
  cloud.write({
    defaults: { stack: 'prod' },
    steps: [folder('inner', { parent: outer, display_name: 'inner' }, { protect: false })],
  });
  await cloud.applied('--no-prune');
  cloud.write({ defaults: { stack: 'prod' }, steps: playbook });
  const { done } = await confirmed(cloud, 'destroy', 'playbook.yaml');
  expectExit(done, 0);
  expect(done.document.summary).toMatchObject({ deleted: 2 });
  expect((await owned(cloud)).document.owned).toEqual([]);
});

it('a stale digest shows the differences from the reviewed plan, in JSON and in text, and deletes nothing', async () => {
  const cloud = await unprotected();
  const { document } = await documentOf(cloud, verbPlanSchema, 'destroy', 'playbook.yaml');
  await cloud.outOfBand('POST', '/v3/projects/acme-web:move', { destinationParent: ORG });
  const argv = ['destroy', 'playbook.yaml', '--confirm', document.digest ?? ''];
  const failed = await cloud.fail(argv);
  expectExit(failed, 5);
  expect(codesOf(failed.failure.diagnostics)).toEqual(['DIGEST_STALE']);
  expect(failed.failure.differences).toMatchObject([{ address: 'web', field: 'etag' }]);
  const people = await cloud.run(argv);
  for (const word of ['web', 'etag']) expect(people.stderr).toContain(word);
  expect(cloud.writes).toEqual([]);
});
