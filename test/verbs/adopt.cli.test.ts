import { expect, it } from 'vitest';
import { type Cloud, codesOf, expectExit, ORG, openCloudInside, stepAt } from '../support/cloud/google.ts';
import { confirmed, documentOf, driftDocument, orphans, owned, verbPlanSchema } from '../support/cloud/ownership.ts';
import { folder, google, project } from '../support/cloud/playbooks.ts';
import { openStacks, topic } from '../support/cloud/stacks.ts';
import { changesBetween, treeOf } from '../support/safety/tree.ts';

const WEB = project('web', { project_id: 'acme-web', parent: ORG, displayName: 'Declared' });

async function withProject(steps: readonly ReturnType<typeof project>[] = [WEB]): Promise<Cloud> {
  const cloud = await openCloudInside({
    seed: { projects: [{ projectId: 'acme-web', number: '555', displayName: 'Live', parent: ORG }] },
  });
  cloud.write({ defaults: { stack: 'prod' }, steps });
  return cloud;
}

/** Facts in the log. */
function facts(cloud: Cloud) {
  return cloud.rows.flatMap((row) => (row['type'] === 'provider.fact' ? [row['provider_fact']] : []));
}

it('sends GET and getIamPolicy only, writes one fact, and the next drift is in sync', async () => {
  const cloud = await withProject();
  const before = treeOf(cloud.folder);
  const planned = await documentOf(cloud, verbPlanSchema, 'adopt', 'playbook.yaml');
  expectExit(planned, 0);
  expect(planned.document).toMatchObject({ command: 'adopt', summary: { adopt: 1 } });
  expect(stepAt(planned.document, 'web')).toMatchObject({
    change: 'adopt',
    diff: { display_name: { desired: 'Declared', actual: 'Live' } },
  });
  // Only the plan store was written.
  expect(
    changesBetween(before, treeOf(cloud.folder)).filter((path) => !/^\.infra(\/plans.*|\/\.gitignore)?$/.test(path)),
  ).toEqual([]);
  const done = await cloud.run(['adopt', 'playbook.yaml', '--confirm', planned.document.digest ?? '']);
  expectExit(done, 0);
  expect(done.stdout).toContain('1 adopted.');
  expect(cloud.requests.filter((request) => !/^GET |:getIamPolicy$/.test(request))).toEqual([]);
  expect(facts(cloud)).toEqual([
    expect.objectContaining({
      verb: 'adopt',
      outcome: 'adopted',
      origin: 'adopted',
      resource_id: 'projects/555',
      desired: expect.objectContaining({ display_name: 'Live' }),
    }),
  ]);
  const next = await driftDocument(cloud, 'playbook.yaml');
  expectExit(next, 0);
  expect(next.document.summary.in_sync).toBe(1);
  expectExit(await orphans(cloud, 'playbook.yaml'), 0);
});

it('lists the playbook lines that differ from the adopted values', async () => {
  const cloud = await withProject();
  const line =
    cloud
      .readText('playbook.yaml')
      .split('\n')
      .findIndex((text) => text.includes('displayName')) + 1;
  const { planned, done } = await confirmed(cloud, 'adopt', 'playbook.yaml');
  for (const { document } of [planned, done]) {
    expect(document['differs']).toEqual([
      {
        address: 'web',
        field: 'display_name',
        source: { file: 'playbook.yaml', line, column: expect.any(Number) },
        declared: 'Declared',
        accepted: 'Live',
      },
    ]);
  }
  cloud.write({ defaults: { stack: 'dev' }, steps: [WEB] });
  const human = await cloud.run(['adopt', 'playbook.yaml', '--take-over', 'prod']);
  expect(human.stdout).toMatch(/playbook\.yaml:\d+:\d+ {2}web: display_name is Live live, and Declared here/);
});

it("yesterday's digest is refused after another change, and nothing is written", async () => {
  const cloud = await withProject();
  const { document } = await documentOf(cloud, verbPlanSchema, 'adopt', 'playbook.yaml');
  await cloud.outOfBand('PATCH', '/v3/projects/acme-web?updateMask=displayName', { displayName: 'Moved on' });
  const failed = await cloud.fail(['adopt', 'playbook.yaml', '--confirm', document.digest ?? '']);
  expectExit(failed, 5);
  expect(codesOf(failed.failure.diagnostics)).toEqual(['DIGEST_STALE']);
  expect(failed.failure.differences).toContainEqual(
    expect.objectContaining({ address: 'web', field: 'actual.display_name', then: 'Live', now: 'Moved on' }),
  );
  expect((await owned(cloud)).document.owned).toEqual([]);
});

it('a digest is bound to its verb', async () => {
  const cloud = await withProject();
  const { document } = await documentOf(cloud, verbPlanSchema, 'adopt', 'playbook.yaml');
  for (const verb of ['apply', 'destroy'])
    expectExit(await cloud.fail([verb, 'playbook.yaml', '--confirm', document.digest ?? '']), 5);
  expectExit(await cloud.fail(['apply', '--confirm', document.digest ?? '']), 5);
  expect(cloud.writes).toEqual([]);
});

it('--detailed-exitcode shows whether there is anything to adopt', async () => {
  const cloud = await withProject();
  expectExit(await cloud.run(['adopt', 'playbook.yaml', '--detailed-exitcode']), 2);
  await confirmed(cloud, 'adopt', 'playbook.yaml');
  const again = await cloud.run(['adopt', 'playbook.yaml', '--detailed-exitcode']);
  expectExit(again, 0);
  expect(again.stdout).not.toContain('acme-web');
  expect(again.stdout).toContain('Nothing to adopt');
});

it('an absent resource is listed and not adopted (exit 2); adopting only that one is refused', async () => {
  const cloud = await withProject([WEB, folder('new', { parent: ORG, display_name: 'new' })]);
  const { planned, done } = await confirmed(cloud, 'adopt', 'playbook.yaml');
  expectExit(planned, 0);
  expect(codesOf(stepAt(planned.document, 'new').diagnostics)).toEqual(['ADOPT_ABSENT']);
  expectExit(done, 2);
  expect(done.document.summary).toMatchObject({ adopted: 1, absent: 1, noop: 0 });
  expectExit(await cloud.run(['adopt', 'playbook.yaml', '--target', 'new']), 5);
  const { document } = await documentOf(cloud, verbPlanSchema, 'adopt', 'playbook.yaml', '--target', 'new');
  expectExit(await cloud.run(['adopt', 'playbook.yaml', '--target', 'new', '--confirm', document.digest ?? '']), 5);
});

it("another stack's resource is refused unless that stack is named; the log then has one owner", async () => {
  const cloud = await withProject();
  await confirmed(cloud, 'adopt', 'playbook.yaml');
  cloud.write({ defaults: { stack: 'dev' }, steps: [WEB] });
  const refused = await confirmed(cloud, 'adopt', 'playbook.yaml');
  expectExit(refused.done, 5);
  expect(codesOf(stepAt(refused.planned.document, 'web').diagnostics)).toEqual(['NOT_OURS']);
  const taken = await confirmed(cloud, 'adopt', 'playbook.yaml', '--take-over', 'prod');
  expectExit(taken.done, 0);
  expect((await owned(cloud)).document.owned.map(({ stack }) => stack)).toEqual(['dev']);
  expect((await orphans(cloud, 'playbook.yaml')).document.conflicts).toEqual([]);
});

it('needs to read: no auth is exit 4, --offline is exit 3, before anything is sent', async () => {
  const cloud = await withProject();
  for (const verb of ['adopt', 'destroy']) expectExit(await cloud.fail([verb, 'playbook.yaml', '--offline']), 3);
  expectExit(await cloud.fail(['adopt', 'playbook.yaml'], { INFRA_TEST_TOKEN: '' }), 4);
  expect(cloud.requests).toEqual([]);
});

it('plans from a read-only log, but refuses to write to it before any request', async () => {
  const cloud = await withProject();
  const review = await cloud.run(['adopt', 'playbook.yaml', '--eventlog', '-']);
  expectExit(review, 0);
  cloud.resetRequests();
  const failed = await cloud.fail(['adopt', 'playbook.yaml', '--eventlog', '-', '--confirm', 'ab'.repeat(32)]);
  expectExit(failed, 3);
  expect(codesOf(failed.failure.diagnostics)).toEqual(['LOG_READ_ONLY']);
  expect(cloud.requests).toEqual([]);
});

it.each(['apply', 'adopt', 'destroy', 'recover', 'exec'])(
  '%s refuses a log that is one document before any request',
  async (verb) => {
    const tool = { dry_run: false, reconcile: 'enforce' };
    const cloud = await withProject([
      project('web', { project_id: 'acme-web', parent: ORG, display_name: 'Declared' }, tool),
    ]);
    cloud.writeText('reply.json', '{"records": []}');
    const confirm = ['apply', 'adopt', 'destroy'].includes(verb) ? ['--confirm', 'ab'.repeat(32)] : [];
    const playbook = verb === 'recover' ? [] : ['playbook.yaml'];
    const ended = await cloud.run([verb, ...playbook, '--eventlog', 'reply.json', '--stack', 'prod', ...confirm]);
    expectExit(ended, 3);
    expect(ended.stderr + ended.stdout).toContain('LOG_READ_ONLY');
    expect(cloud.requests).toEqual([]);
    expect(cloud.readText('reply.json')).toBe('{"records": []}');
  },
);

it('leaves reads and explicit deletes out', async () => {
  const cloud = await withProject([
    WEB,
    google('gone', 'cloudresourcemanager.folders.delete', { parent: ORG, display_name: 'x' }),
    google('list', 'cloudresourcemanager.folders.list', { parent: ORG }),
  ]);
  const { document } = await documentOf(cloud, verbPlanSchema, 'adopt', 'playbook.yaml');
  expect(document.summary).toMatchObject({ adopt: 1, skipped: 2 });
});

it('marks an import in JSON, and reports an absent resource as not there', async () => {
  const cloud = await openCloudInside();
  await cloud.outOfBand('POST', '/v3/folders', { parent: ORG, displayName: 'live' });
  cloud.write({ steps: ['live', 'absent'].map((name) => folder(name, { parent: ORG, display_name: name })) });
  const { document } = await documentOf(cloud, verbPlanSchema, 'adopt', 'playbook.yaml');
  expect(document.steps).toMatchObject([
    { address: 'absent', import: false },
    { address: 'live', import: true },
  ]);
  const { stdout } = await cloud.run(['adopt', 'playbook.yaml', '--confirm', document.digest ?? '']);
  expect(stdout).toContain('1 adopted, 1 not there');
  expect(stdout).not.toContain('as declared');
});

it('an adoption does not record a declared value that the resource lacks, so drift stays quiet', async () => {
  const stacks = await openStacks();
  const plain = topic('news');
  stacks.writeWorkflow([plain]);
  await stacks.confirmFlat('apply --stack dev');
  stacks.writeWorkflow([{ ...plain, input: { ...plain.input, messageRetentionDuration: '86400s' } }]);
  await stacks.confirmFlat('adopt --stack dev');
  expect(await stacks.runFlat('drift --stack dev --strict')).toMatchObject({ code: 0 });
  expect((await stacks.cloud.json('plan --stack dev')).steps).toMatchObject([{ change: 'update' }]);
});
