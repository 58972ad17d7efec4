import { createHash } from 'node:crypto';
import { rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { expect, it } from 'vitest';
import { type Cloud, codesOf, expectExit, stepAt, TOKEN } from '../../../../support/cloud/google.ts';
import {
  confirmedWrites,
  deviations,
  expectGuarded,
  planSteps,
  refusalOf,
} from '../../../../support/cloud/outcomes.ts';
import { google } from '../../../../support/cloud/playbooks.ts';
import { applySteps, openProject, PROJECT } from '../../../../support/cloud/resources.ts';
import { temporaryFolder } from '../../../../support/temporary-folder.ts';

const PATH = '/storage/v1/b/acme-site/o/app%2Findex.html';
const UPLOAD = 'POST /upload/storage/v1/b/acme-site/o';
const BYTES = Buffer.from([0, 255, 13, 10, 45, 45, 200]);
const bucket = google(
  'bucket',
  'storage.buckets.ensure',
  { name: 'acme-site', project: 'acme-logs', location: 'US' },
  { protect: false },
);
const object = (input: object) =>
  google('object', 'storage.buckets.objects.ensure', { bucket: 'acme-site', name: 'app/index.html', ...input });

async function download(cloud: Cloud): Promise<Buffer> {
  const answer = await fetch(`${cloud.emulator.url}${PATH}?alt=media`, { headers: { authorization: 'Bearer any' } });
  return Buffer.from(await answer.arrayBuffer());
}

const overwrite = (cloud: Cloud) =>
  cloud.outOfBand('POST', '/upload/storage/v1/b/acme-site/o?uploadType=media&name=app/index.html', 7);

it('uploads text only when its checksum differs, and keeps undeclared fields', async () => {
  const cloud = await openProject();
  const apply = async (input: object) =>
    (await applySteps(cloud, [object(input), bucket])).writes.map(({ method }) => method);
  await apply({ content: '' });
  await cloud.outOfBand('PATCH', PATH, { metadata: { by: 'hand' } });
  expect(await apply({ content: 'Grüße' })).toEqual(['POST']);
  expect(await apply({ content: 'Grüße', cacheControl: 'no-store' })).toEqual(['PATCH']);
  expect(await apply({ content: 'Tschüss', cacheControl: 'no-cache' })).toEqual(['PATCH', 'POST']);
  expect(await cloud.outOfBand('GET', PATH)).toMatchObject({
    contentType: 'text/html',
    cacheControl: 'no-cache',
    metadata: { by: 'hand' },
  });
  const { resources } = await cloud.report('drift playbook.yaml');
  expect(resources.filter(({ drift }: { drift: string }) => drift !== 'in_sync')).toMatchObject([
    { fields: [], unmanaged_fields: [{ path: 'metadata.by' }] },
  ]);
  expect(await apply({ cacheControl: 'no-cache' })).toEqual([]);
  expect(String(await download(cloud))).toBe('Tschüss');
});

it('uploads the file that was planned, and needs none for drift and destroy', async () => {
  const cloud = await openProject();
  const file = join(cloud.folder, 'site.bin');
  writeFileSync(file, BYTES);
  const { digest } = await planSteps(cloud, [
    object({ file: 'site.bin', bucket: '{{ steps.bucket.resource.name }}' }),
    bucket,
  ]);
  writeFileSync(file, 'edited');
  expect(codesOf((await cloud.fail(['apply', '--confirm', digest ?? ''])).failure.diagnostics)).toContain(
    'DIGEST_STALE',
  );
  writeFileSync(file, BYTES);
  expectExit(await cloud.run(['apply', '--confirm', digest ?? '']), 0);
  expect(await download(cloud)).toEqual(BYTES);
  rmSync(file);
  await overwrite(cloud);
  expect(await deviations(cloud)).toEqual(['modified content']);
  expect(await confirmedWrites(cloud, 'destroy')).toEqual([`DELETE ${PATH}`, 'DELETE /storage/v1/b/acme-site']);
});

it("takes another step's result, survives a lost answer, and is pruned", async () => {
  const cloud = await openProject();
  cloud.emulator.addFault({ path: '^/upload', action: { kind: 'resetAfter' } });
  await applySteps(cloud, [bucket, object({ content: 'in {{ steps.bucket.resource.location }}' })]);
  expect(cloud.writes.slice(1)).toEqual([UPLOAD]);
  expect(String(await download(cloud))).toBe('in US');
  await cloud.apply((await planSteps(cloud, [bucket], '--prune')).digest, '--prune');
  expect(cloud.writes.at(-1)).toBe(`DELETE ${PATH}`);
});

it('overwrites no object that the plan did not see, and adopts one', async () => {
  const cloud = await openProject();
  await applySteps(cloud, [bucket]);
  const { digest } = await planSteps(cloud, [bucket, object({ content: 'ours' })]);
  await overwrite(cloud);
  const body = { error: { code: 404, message: 'No such object' } };
  cloud.emulator.addFault({ path: PATH, nth: 1, action: { kind: 'respond', status: 404, body } });
  expect(stepAt((await cloud.apply(digest)).report, 'object').outcome).toBe('refused');
  expect(await confirmedWrites(cloud, 'adopt')).toEqual([]);
  expect(await deviations(cloud)).toEqual([]);
});

it.each(['{{ steps.v.value }}', '{{ ("hunter" ~ "-REVISION") | secret }}'])(
  'follows the secret %s, and shows neither it nor its checksum',
  async (content) => {
    const cloud = await openProject();
    const name = `${PROJECT}/secrets/db`;
    const seen = new Set<string>();
    for (const revision of ['1', '2']) {
      const plan = await planSteps(cloud, [
        bucket,
        google('secret', 'secretmanager.secrets.ensure', { name, replication: { automatic: {} } }),
        google('v', 'secretmanager.secrets.versions.ensure', { secret: name, generate: {}, revision }),
        object({ content: content.replace('REVISION', revision) }),
      ]);
      const applied = await cloud.apply(plan.digest);
      expectExit(applied, 0);
      const text = String(await download(cloud));
      seen.add(text).add(createHash('md5').update(text).digest('base64'));
      for (const hidden of seen) expect(JSON.stringify([plan, applied, cloud.rows])).not.toContain(hidden);
      expectExit(await cloud.plan('--detailed-exitcode'), 0);
      expect(await deviations(cloud)).toEqual([]);
    }
    expect(seen.size).toBe(4);
  },
);

it("reads outside the playbook's folder only where allowed, and nothing for an untrusted playbook", async () => {
  const cloud = await openProject();
  const outside = temporaryFolder();
  writeFileSync(join(outside, 'site.bin'), BYTES);
  symlinkSync(join(outside, 'site.bin'), join(cloud.folder, 'link'));
  expect(await refusalOf(cloud, [object({ file: 'link' })])).toMatchObject([
    { detail: expect.stringContaining('outside') },
  ]);
  expectExit(await cloud.plan('--allow-path', outside), 0);
  const { stdout } = await cloud.plan('--untrusted');
  expect(stdout).toContain('FILE_NOT_READ');
  expect(stdout).not.toContain('md5Hash');
});

it.each([
  [{ file: 'missing' }, 'FILE_UNREADABLE'],
  [{ file: 'token' }, 'UNSAFE_FILE'],
  [{ file: '' }, 'INVALID_VALUE'],
  [{ file: 'playbook.yaml', content: 'a' }, 'INPUT_CONFLICT'],
  [{ content: { a: 1 } }, 'INVALID_VALUE'],
])('refuses %j', async (input, code) => {
  const cloud = await openProject();
  cloud.writeText('token', TOKEN);
  expect(codesOf(await refusalOf(cloud, [object(input)]))).toEqual([code]);
});

it('obeys the guard', async () => {
  const cloud = await openProject();
  await cloud.outOfBand('POST', '/storage/v1/b?project=their-project', { name: 'theirs' });
  await expectGuarded(cloud, object({ bucket: 'theirs', content: 'a' }));
});

it('is replaced only if the step has its content', async () => {
  const cloud = await openProject();
  await applySteps(cloud, [bucket, object({ content: 'a' })]);
  expect(stepAt(await planSteps(cloud, [bucket, object({})], '--replace', 'object'), 'object').change).toBe('blocked');
  await planSteps(cloud, [bucket, object({ content: 'b' })]);
  await cloud.applied('--replace', 'object');
  expect(cloud.writes.slice(-2)).toEqual([`DELETE ${PATH}`, UPLOAD]);
});

it.each([
  ['gzip', Buffer.from('plain'), undefined],
  ['br', Buffer.from('plain'), undefined],
  ['gzip', gzipSync('packed'), 'gzip'],
])('keeps the undeclared encoding %s only for bytes that have it: %#', async (contentEncoding, bytes, kept) => {
  const cloud = await openProject();
  await applySteps(cloud, [object({ content: 'old' }), bucket]);
  await cloud.outOfBand('PATCH', PATH, { contentEncoding });
  writeFileSync(join(cloud.folder, 'page'), bytes);
  await applySteps(cloud, [object({ file: 'page' }), bucket]);
  expect(Object(await cloud.outOfBand('GET', PATH)).contentEncoding).toBe(kept);
});

it('deletes only the generation that it has read, also in a resent request', async () => {
  const cloud = await openProject();
  await applySteps(cloud, [bucket, object({ content: 'first' })]);
  const live = Object(await cloud.outOfBand('GET', PATH));
  cloud.declare([bucket]);
  const { plan } = await cloud.plan('--prune');
  // The apply reads the former object, and its first delete gets no response.
  await overwrite(cloud);
  const path = '/o/app';
  cloud.emulator.addFault({ method: 'GET', path, times: 2, action: { kind: 'respond', status: 200, body: live } });
  cloud.emulator.addFault({ method: 'DELETE', path, times: 1, action: { kind: 'reset' } });
  cloud.resetRequests();
  const ended = await cloud.run(['apply', 'playbook.yaml', '--prune', '--confirm', String(plan.digest)]);
  expect(cloud.writes, ended.stdout).toHaveLength(2);
  expect(String(await download(cloud))).toBe('7');
  expectExit(ended, 0);
});

it.each([{ file: 'site.bin' }, { content: 'text' }])('adopt --write writes no checksum into %j', async (input) => {
  const cloud = await openProject();
  writeFileSync(join(cloud.folder, 'site.bin'), BYTES);
  await applySteps(cloud, [object(input), bucket]);
  await overwrite(cloud);
  const { stdout } = await cloud.run(['adopt', 'playbook.yaml', '--write']);
  expect(stdout).toContain('Left alone');
  expect(stdout).not.toContain('To edit');
  expect(stdout.includes('Copy the live change into the file')).toBe('file' in input);
});
