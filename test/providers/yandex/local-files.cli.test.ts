import { randomBytes } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { unzipSync } from 'fflate';
import { describe, expect, test } from 'vitest';
import { sha256Hex } from '../../../src/core/values/value.ts';
import { expectExit } from '../../support/cloud/google.ts';
import { everythingIn, type YcCloud } from '../../support/cloud/yandex.ts';
import { issue } from '../../support/yandex-services/certificates.ts';
import {
  changes,
  declareServices,
  destroy,
  intercepted,
  openYcWithKnobs,
  settled,
  stored,
  theOne,
  writesOf,
} from '../../support/yandex-services/steps.ts';

async function refusal(cloud: YcCloud): Promise<string> {
  const ended = await cloud.run(['plan', 'playbook.yaml']);
  expectExit(ended, 3);
  expect(cloud.commands).toEqual([]);
  return ended.stderr.replace(/\s+/g, ' ');
}

describe("a function's local archive", () => {
  const declareJob = (cloud: YcCloud, code: string, more: object = {}) => {
    cloud.writeText('job.zip', code, 0o644);
    const source = { source_path: 'job.zip', package_sha256: sha256Hex(code), ...more };
    declareServices(cloud, {
      job: ['serverless.function', { name: 'job', runtime: 'bash', entrypoint: 'a.sh', ...source }],
    });
  };

  test('is sent when its digest is new, and can give way to a bucket', async () => {
    const cloud = await openYcWithKnobs({ operationPolls: 0 });
    const bucket = { source_path: undefined, package_bucket_name: 'files', package_object_name: 'job.zip' };
    for (const [code, more] of [['one'], ['three'], ['three', bucket], ['three']] as const) {
      declareJob(cloud, code, more);
      await settled(cloud);
    }
    const versions = theOne(cloud, 'serverless function').parts['deployments'];
    expect(versions?.map((one) => one['image_size'])).toEqual(['3', '5', undefined, '5']);
  });

  test.each([
    ['has another digest', { package_sha256: 'a'.repeat(64) }],
    ['does not exist', { source_path: 'other.zip' }],
    ['is outside the folder', { source_path: '/elsewhere/job.zip' }],
    ['names a ZIP archive', { source_path: 'src' }],
    ['needs either', { package_bucket_name: 'files' }],
    ['needs either', { source_path: undefined }],
  ])('is refused: %s', async (text, more) => {
    const cloud = await openYcWithKnobs();
    declareJob(cloud, 'one', more);
    expect(await refusal(cloud)).toContain(text);
  });

  test('is not sent if it changes during the apply', async () => {
    const cloud = await openYcWithKnobs({ operationPolls: 0 });
    declareJob(cloud, 'one');
    const rebuilding = intercepted(cloud, (run) => (command, ...rest) => {
      if (command.includes('create')) cloud.writeText('job.zip', 'unreviewed');
      return run(command, ...rest);
    });
    expect((await rebuilding.converge()).stdout).toContain('has another digest');
    expect(writesOf(cloud)).toEqual(['serverless function create']);
  });
});

describe("a function's fileset", () => {
  const declareJob = (cloud: YcCloud, more: object = {}) => {
    const input = { name: 'job', runtime: 'bash', entrypoint: 'a.sh', archive: '{{ filesets.code }}', ...more };
    declareServices(cloud, { job: ['serverless.function', input] }, { filesets: { code: { folder: 'job' } } });
  };

  test('is deployed without a checksum, again when a file changes, and is not needed to drift or destroy', async () => {
    const cloud = await openYcWithKnobs({ operationPolls: 0 });
    const sent: { path: string; names: string[]; sha256: string }[] = [];
    const watched = intercepted(cloud, (run) => (command, ...rest) => {
      const path = command[command.indexOf('--source-path') + 1] ?? '';
      if (command.includes('--source-path')) {
        const bytes = readFileSync(path);
        sent.push({ path, names: Object.keys(unzipSync(bytes)), sha256: sha256Hex(bytes) });
      }
      return run(command, ...rest);
    });
    declareJob(cloud);
    mkdirSync(join(cloud.folder, 'job'));
    for (const code of ['one', 'one', 'two']) {
      cloud.writeText('job/a.sh', code, 0o755);
      await settled(watched);
    }
    const archive = { path: expect.stringMatching(/\.zip$/), names: ['a.sh'] };
    expect(sent).toMatchObject([archive, archive]);
    expect(sent.filter(({ path }) => existsSync(path))).toEqual([]);
    const versions = theOne(cloud, 'serverless function').parts['deployments'];
    expect(versions?.map((one) => one['description'])).toEqual(sent.map(({ sha256 }) => `infra sha256=${sha256}`));

    rmSync(join(cloud.folder, 'job'), { recursive: true });
    expectExit(await cloud.run(['drift', 'playbook.yaml']), 0);
    expectExit(await destroy(cloud), 0);
    expect(stored(cloud, 'serverless function')).toEqual([]);
  });

  test.each([
    ['has another digest', { package_sha256: 'a'.repeat(64) }, 1],
    ['needs either', { source_path: 'job.zip' }, 1],
    ['needs either', { package_bucket_name: 'files' }, 1],
    ['"package_sha256" is missing', { archive: undefined, source_path: 'job.zip' }, 1],
    ['at most 3.5 MiB', {}, 3_700_000],
  ])('is refused: %s', async (text, more, size) => {
    const cloud = await openYcWithKnobs();
    declareJob(cloud, more);
    mkdirSync(join(cloud.folder, 'job'));
    writeFileSync(join(cloud.folder, 'job/a.sh'), randomBytes(size));
    expect(await refusal(cloud)).toContain(text);
  });
});

describe('an imported certificate', () => {
  const declareTls = (cloud: YcCloud, serial: string, { chain, key }: ReturnType<typeof issue>, mode = 0o600) => {
    cloud.writeText('chain.pem', chain, 0o644);
    cloud.writeText('key.pem', key, mode);
    const input = { name: 'tls', serial, chain_file: 'chain.pem', key_file: 'key.pem' };
    declareServices(cloud, { tls: ['certificatemanager.certificate', input] });
  };

  test('is renewed by a new serial, and its key is kept nowhere', async () => {
    const cloud = await openYcWithKnobs();
    const renewed = issue('1b02');
    declareTls(cloud, '0A:01', issue('0a01'));
    await settled(cloud);
    declareTls(cloud, '1B02', renewed);
    const { stdout } = await cloud.plan();
    await settled(cloud);
    expect(writesOf(cloud)).toEqual([
      'certificate-manager certificate create',
      'certificate-manager certificate update',
    ]);
    expect(theOne(cloud, 'certificate-manager certificate').row).toMatchObject({ type: 'IMPORTED', serial: '1b02' });
    const kept = stdout + everythingIn(cloud.tools) + everythingIn(`${cloud.folder}/.infra`);
    expect(kept).not.toContain(renewed.key.split('\n')[1]);
  });

  test('does not take the place of a managed one', async () => {
    const cloud = await openYcWithKnobs();
    declareServices(cloud, { tls: ['certificatemanager.certificate', { name: 'tls', domains: ['example.com'] }] });
    await settled(cloud);
    declareTls(cloud, 'a01', issue('0a01'));
    expect(await changes(cloud)).toEqual({ tls: 'blocked' });
    await settled(cloud, '--replace', 'tls');
  });

  test.each([
    ['set serial: "b02"', issue('0b02'), 0o600],
    ['is not that of the certificate', { ...issue('0a01'), key: issue('0a01').key }, 0o600],
    ['does not start with a certificate', { ...issue('0a01'), chain: 'none' }, 0o600],
    ['may be read or written by others', issue('0a01'), 0o644],
  ])('is refused: %s', async (text, pair, mode) => {
    const cloud = await openYcWithKnobs();
    declareTls(cloud, 'a01', pair, mode);
    expect(await refusal(cloud)).toContain(text);
  });
});
