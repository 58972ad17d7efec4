import { rmSync } from 'node:fs';
import { expect, it } from 'vitest';
import { eventSchema } from '../../support/cloud/contract.ts';
import { ACCOUNT, codesOf, expectExit, linesOf, ORG, openCloudInside } from '../../support/cloud/google.ts';
import { driftDocument, founded, verdicts } from '../../support/cloud/ownership.ts';
import { folder } from '../../support/cloud/playbooks.ts';
import { rewinding } from '../../support/cloud/shared-set-up.ts';

const FOLDER = `google:cloudresourcemanager:folder:${ORG}/00-shared`;
const PROJECT = 'google:cloudresourcemanager:project:acme-dns';
const TEAM = `google:iam:binding:${ORG}/roles/browser/group:team@example.com`;

const FORBIDDEN = {
  kind: 'respond',
  status: 403,
  body: { error: { code: 403, status: 'PERMISSION_DENIED', message: 'The caller does not have permission' } },
} as const;

const converged = rewinding(async () => founded(await openCloudInside()));

it('tells missing, modified and in sync apart, with the fields', async () => {
  const cloud = await converged();
  await cloud.outOfBand('PATCH', '/v3/projects/acme-dns?updateMask=labels', { labels: { team: 'other' } });
  await cloud.outOfBand('POST', `/v3/${ORG}:setIamPolicy`, { policy: { bindings: [], version: 3 } });
  const found = await driftDocument(cloud, 'playbook.yaml');
  expectExit(found, 2);
  expect(verdicts(found)).toMatchObject({ [FOLDER]: 'in_sync', [PROJECT]: 'modified', [TEAM]: 'missing' });
  const modified = found.document.resources.find(({ urn }) => urn === PROJECT);
  expect(modified).toMatchObject({
    fields: ['labels'],
    diff: { labels: { desired: { team: 'dns' }, actual: { team: 'other' } } },
  });
  const human = await cloud.run(['drift', 'playbook.yaml']);
  expectExit(human, 2);
  expect(human.stdout).toContain('Missing: owned, but gone (1)');
  expect(human.stdout).toContain('labels.team: dns → other');
  expect(human.stdout).toContain('Drift: 1 modified, 1 missing, 3 in sync.');
});

it('a deleted resource is missing, with its restore deadline', async () => {
  const cloud = await converged();
  await cloud.outOfBand('DELETE', '/v3/projects/acme-dns');
  const found = await driftDocument(cloud, 'playbook.yaml', '--target', PROJECT);
  expectExit(found, 2);
  expect(found.document.resources).toEqual([
    expect.objectContaining({ urn: PROJECT, drift: 'missing', purge_time: expect.stringMatching(/^\d{4}-/) }),
  ]);
});

it('a resource that answers 403 is reported as unchecked, and the others are still checked', async () => {
  const cloud = await converged();
  for (const path of ['/v1/projects/acme-dns/billingInfo', `/v1/${ACCOUNT}/projects`])
    cloud.emulator.addFault({ path, action: FORBIDDEN });
  const found = await driftDocument(cloud, 'playbook.yaml');
  expectExit(found, 2);
  expect(found.document.summary).toMatchObject({ in_sync: 4, unchecked: 1, missing: 0 });
  expect(found.document.resources.find(({ drift: verdict }) => verdict === 'unchecked')?.why).toMatch(/./);
  expect((await cloud.run(['drift', 'playbook.yaml'])).stdout).toMatch(
    /^warning: billing could not be read: .*Incomplete: 4 in sync, 1 not read/ms,
  );
});

it('without any auth everything is unchecked, and nothing is missing', async () => {
  const cloud = await converged();
  // Without its stored plan, the log leads to no playbook.
  rmSync(`${cloud.folder}/.infra/plans`, { recursive: true });
  const found = await driftDocument(cloud, '--endpoint', cloud.emulator.url);
  expectExit(found, 2);
  expect(found.document.summary).toMatchObject({ unchecked: 5, missing: 0, in_sync: 0 });
  for (const { why } of found.document.resources) expect(why).toContain('has no playbook to take an auth from');
  expect(cloud.requests).toEqual([]);
});

it("without a playbook the caller's own credential is used, by name or by stack", async () => {
  const cloud = await converged();
  cloud.writeText(
    '.config/infra/config.yaml',
    'credentials: { reader: { type: bearer, token_env: INFRA_TEST_TOKEN } }\nstacks: { prod: { credential: reader } }\n',
  );
  for (const flags of [
    ['--credential', 'reader'],
    ['--stack', 'prod'],
  ]) {
    const found = await driftDocument(cloud, '--endpoint', cloud.emulator.url, ...flags);
    expectExit(found, 0);
    expect(found.document.summary.in_sync).toBe(5);
  }
  const unknown = await cloud.fail(['drift', '--endpoint', cloud.emulator.url, '--credential', 'readr']);
  expectExit(unknown, 3);
  expect(codesOf(unknown.failure.diagnostics)).toEqual(['UNKNOWN_CREDENTIAL']);
});

it("a caller's token does not go to an endpoint that only the playbook names", async () => {
  const cloud = await converged();
  cloud.writeText(
    '.config/infra/config.yaml',
    'credentials: { reader: { type: bearer, token_env: INFRA_TEST_TOKEN } }\n',
  );
  const found = await driftDocument(cloud, 'playbook.yaml', '--credential', 'reader');
  expectExit(found, 2);
  expect(found.document.summary.unchecked).toBe(5);
  expect(cloud.requests).toEqual([]);
});

it('folds further logs beside its own', async () => {
  const cloud = await converged();
  const log = cloud.readText('.infra/eventlog.jsonl');
  cloud.writeText('elsewhere/old.jsonl', log);
  cloud.writeText('none.jsonl', '');
  const found = await driftDocument(
    cloud,
    'playbook.yaml',
    '--eventlog',
    'none.jsonl',
    '--read-eventlog',
    'elsewhere/old.jsonl',
  );
  expectExit(found, 0);
  expect(found.document.summary.in_sync).toBe(5);
});

it('a declared, unowned resource is untracked if live, and not managed if absent', async () => {
  const cloud = await openCloudInside({ seed: { folders: [{ id: '10', displayName: '00-shared', parent: ORG }] } });
  cloud.write({
    defaults: { stack: 'prod' },
    steps: [
      folder('shared', { parent: ORG, display_name: '00-shared' }),
      folder('new', { parent: ORG, display_name: 'new' }),
    ],
  });
  const found = await driftDocument(cloud, 'playbook.yaml');
  expectExit(found, 2);
  expect(Object.values(verdicts(found)).sort()).toEqual(['not_managed', 'untracked']);
});

it('applies the ignores of infra.yaml until they expire', async () => {
  const cloud = await converged();
  await cloud.outOfBand('PATCH', '/v3/projects/acme-dns?updateMask=labels', { labels: { team: 'other' } });
  const ignore = (until: string) =>
    cloud.writeText(
      'infra.yaml',
      `ignore: [{ urn: "*:project:acme-*", field: labels, reason: cost centre, until: ${until} }]\n`,
    );
  ignore('2999-01-01');
  const ignored = await driftDocument(cloud, 'playbook.yaml');
  expectExit(ignored, 0);
  expect(ignored.document.summary).toMatchObject({ ignored: 1, modified: 0, in_sync: 4 });
  expect(ignored.document.resources.find(({ urn }) => urn === PROJECT)).toMatchObject({
    drift: 'modified',
    ignored: 'cost centre',
  });
  await cloud.outOfBand('POST', '/v3/projects/acme-dns:move', { destinationParent: ORG });
  const partly = await driftDocument(cloud, 'playbook.yaml');
  expectExit(partly, 2);
  expect(partly.document.resources.find(({ urn }) => urn === PROJECT)).toMatchObject({
    fields: ['parent', 'labels'],
    ignored: null,
    ignored_fields: { labels: 'cost centre' },
  });
  const people = await cloud.run(['drift', 'playbook.yaml']);
  expect(people.stdout).toContain('labels is ignored: cost centre');
  ignore('2020-01-01');
  expectExit(await driftDocument(cloud, 'playbook.yaml'), 2);
});

it('is narrowed by target and stack; an unknown target is an error', async () => {
  const cloud = await converged();
  expect((await driftDocument(cloud, 'playbook.yaml', '--target', 'dns')).document.resources).toHaveLength(1);
  expect(
    (await driftDocument(cloud, 'playbook.yaml', '--target', PROJECT, '--target', FOLDER)).document.resources,
  ).toHaveLength(2);
  expect((await driftDocument(cloud, 'playbook.yaml', '--stack', 'other')).document.resources).toEqual([]);
  const unknown = await cloud.fail(['drift', 'playbook.yaml', '--target', 'dsn']);
  expectExit(unknown, 3);
  expect(codesOf(unknown.failure.diagnostics)).toEqual(['UNKNOWN_STEP']);
});

it('streams one line per resource, and also writes Markdown', async () => {
  const cloud = await converged();
  await cloud.outOfBand('PATCH', '/v3/projects/acme-dns?updateMask=labels', { labels: { team: 'a_b' } });
  const ended = await cloud.run(['drift', 'playbook.yaml', '--format', 'ndjson', '--out', 'markdown=drift.md']);
  expectExit(ended, 2);
  const events = linesOf(ended.stdout).map((line) => eventSchema.parse(JSON.parse(line)));
  expect(events.map(({ type }) => type)).toEqual(['version', ...Array(5).fill('drift_result'), 'summary']);
  expect(events.at(-1)).toMatchObject({ summary: { in_sync: 4, modified: 1 } });
  const streamed = linesOf(ended.stdout).flatMap((line) => JSON.parse(line).resource ?? []);
  const { resources } = await cloud.report('drift playbook.yaml');
  expect(new Set(streamed)).toEqual(new Set(resources));
  const markdown = cloud.readText('drift.md');
  expect(markdown).toContain('### Drift');
  expect(markdown).toContain('acme-dns');
  expect(markdown).not.toContain('a_b');
  expect((await cloud.run(['drift', 'playbook.yaml', '--format', 'markdown'])).stdout).toBe(markdown);
});

it('a partly unreadable log is not treated as empty', async () => {
  const cloud = await converged();
  cloud.writeText('broken.jsonl', `${linesOf(cloud.readText('.infra/eventlog.jsonl'))[0]}\n{"half":\n{}\n`);
  const failed = await cloud.fail(['drift', 'playbook.yaml', '--eventlog', 'broken.jsonl']);
  expectExit(failed, 6);
  expect(codesOf(failed.failure.diagnostics)).toEqual(['LOG_INVALID']);
  expect(
    (await driftDocument(cloud, 'playbook.yaml', '--eventlog', 'broken.jsonl', '--skip-invalid')).document.diagnostics,
  ).toEqual([expect.objectContaining({ severity: 'warning', code: 'LOG_INVALID' })]);
});
