import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import type { Cloud } from '../../support/cloud/google.ts';
import { preloading } from '../../support/program/cli-process.ts';
import { foundationPlaybook } from '../../support/safety/foundation.ts';
import { openFoundation, storePlan } from '../../support/safety/foundation-cloud.ts';
import { changesBetween, treeOf } from '../../support/safety/tree.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { until } from '../../support/time-limits.ts';

const PRELOAD = preloading(new URL('../../support/safety/no-network.cjs', import.meta.url));
/** For the real cloud, with the caller's own credential. */
const forTheCloud = (): string =>
  foundationPlaybook('')
    .replace(/ {2}endpoint:.*\n/, '')
    .replace(/ {2}auth:.*\n/, '  auth: { type: gcp_adc }\n');

/** What a command line changes in the working folder, which is also the home. */
async function changesBy(cloud: Cloud, argv: readonly string[]) {
  const [folder, world] = [treeOf(cloud.folder), JSON.stringify(cloud.emulator.snapshot())];
  cloud.emulator.resetRequests();
  const ended = await cloud.start(argv).ended;
  const writes = cloud.emulator.requests.filter(
    ({ method, path }) => method !== 'GET' && !(method === 'POST' && /:(getIamPolicy|testIamPermissions)$/.test(path)),
  );
  return {
    ended,
    files: changesBetween(folder, treeOf(cloud.folder)),
    writes: writes.map(({ method, path }) => `${method} ${path}`),
    sameWorld: JSON.stringify(cloud.emulator.snapshot()) === world,
    requests: cloud.emulator.requests.length,
  };
}

describe('a plan', () => {
  it('writes its plan store and nothing else, and only reads', async () => {
    const cloud = await openFoundation();
    const { ended, files, writes, sameWorld, requests } = await changesBy(cloud, [
      'plan',
      'foundation.yaml',
      '--format',
      'json',
    ]);
    const { digest } = JSON.parse(ended.stdout) as { digest: string };
    expect(files).toEqual(['.infra', '.infra/.gitignore', '.infra/plans', `.infra/plans/${digest}.json`]);
    expect({ writes, sameWorld, code: ended.code }).toEqual({ writes: [], sameWorld: true, code: 0 });
    expect(requests).toBeGreaterThan(5);
  });

  it('with --no-save writes nothing at all', async () => {
    const cloud = await openFoundation();
    const { ended, files, writes, sameWorld } = await changesBy(cloud, ['plan', 'foundation.yaml', '--no-save', '-v']);
    expect({ files, writes, sameWorld, code: ended.code }).toEqual({
      files: [],
      writes: [],
      sameWorld: true,
      code: 0,
    });
  });

  it('leaves a log with an open intent as it is', async () => {
    const cloud = await openFoundation();
    const digest = await storePlan(cloud);
    cloud.emulator.addFault({ method: 'POST', path: '/v3/folders', action: { kind: 'hangAfter' } });
    const { child, ended: killed } = cloud.start(['apply', '--confirm', digest]);
    await until(
      () => cloud.emulator.requests.some(({ method, path }) => method === 'POST' && path === '/v3/folders'),
      'it writes',
    );
    child.kill('SIGKILL');
    await killed;
    expect((await cloud.log.read(cloud.emulator.url)).openIntents).not.toEqual([]);
    cloud.emulator.clearFaults();
    const { ended, files, writes } = await changesBy(cloud, ['plan', 'foundation.yaml', '--no-save']);
    expect({ files, writes, code: ended.code }).toEqual({ files: [], writes: [], code: 0 });
  });

  it('that is refused writes nothing', async () => {
    const cloud = await openFoundation();
    writeFileSync(join(cloud.folder, 'wrong.yaml'), 'apiVersion: infra/v1\nworkflow: 3\n');
    for (const [line, code] of [
      ['plan wrong.yaml', 3],
      ['plan none.yaml', 3],
      ['plan foundation.yaml --colour', 3],
      [`apply --confirm ${'a'.repeat(64)}`, 5],
      ['apply foundation.yaml', 5],
    ] as const) {
      const { ended, files, requests } = await changesBy(cloud, line.split(' '));
      expect({ files, requests, code: ended.code }, line).toEqual({ files: [], requests: 0, code });
    }
  });

  it('under exec, dry: writes nothing and sends nothing', async () => {
    const cloud = await openFoundation();
    const { ended, files, requests } = await changesBy(cloud, ['exec', 'foundation.yaml']);
    expect({ files, requests, code: ended.code }).toEqual({ files: [], requests: 0, code: 0 });
  });
});

describe('without a network', () => {
  const CASES: readonly (readonly [string, readonly string[], () => string])[] = [
    ['plan --offline', ['plan', 'cloud.yaml', '--offline'], forTheCloud],
    ['plan --untrusted without a guard of the caller', ['plan', 'cloud.yaml', '--untrusted'], forTheCloud],
    ['exec, dry', ['exec', 'cloud.yaml'], forTheCloud],
    ['apply --offline', ['apply', 'cloud.yaml', '--confirm', 'a'.repeat(64), '--offline'], forTheCloud],
    ['explain', ['explain', 'BUG'], forTheCloud],
  ];

  it.each(CASES)(
    '%s: no connection, no lookup, no credential file, no child process',
    async (_name, argv, playbook) => {
      const cloud = await openFoundation();
      writeFileSync(join(cloud.folder, 'cloud.yaml'), playbook());
      // Opening a pipe without a writer blocks forever.
      const pipe = join(temporaryFolder(), 'credentials.json');
      expect(spawnSync('mkfifo', [pipe]).status).toBe(0);
      const calls = join(temporaryFolder(), 'calls');
      const ended = await cloud.start(argv, {
        ...PRELOAD,
        CALLS: calls,
        GOOGLE_APPLICATION_CREDENTIALS: pipe,
        GOOGLE_OAUTH_ACCESS_TOKEN: 'x'.repeat(40),
      }).ended;
      expect(existsSync(calls) ? readFileSync(calls, 'utf8') : '').toBe('');
      expect(ended.code).toBe(argv[0] === 'apply' ? 3 : 0);
      expect(cloud.emulator.requests).toEqual([]);
    },
  );

  it('a plan --offline of a playbook with an endpoint that is allowed', async () => {
    const cloud = await openFoundation();
    const calls = join(temporaryFolder(), 'calls');
    const ended = await cloud.start(['plan', 'foundation.yaml', '--offline', '--no-save'], { ...PRELOAD, CALLS: calls })
      .ended;
    expect(existsSync(calls)).toBe(false);
    expect(ended.code).toBe(0);
  });
});
