import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import type { Cloud } from '../support/cloud/google.ts';
import { closeAfterwards } from '../support/opened.ts';
import { undisturbed } from '../support/safety/converging.ts';
import { foundationPlaybook, isDone, shapeOf } from '../support/safety/foundation.ts';
import { openFoundation, storePlan } from '../support/safety/foundation-cloud.ts';
import { type HostileServer, hostileServer } from '../support/safety/hostile.ts';
import { heldClock, interrupt, startChildLimitWhen, until } from '../support/time-limits.ts';

const FIRST_FOLDER = { method: 'POST', path: '/v3/folders', nth: 1 } as const;

const foldersAsked = (cloud: Cloud): number =>
  cloud.emulator.requests.filter(({ method, path }) => method === 'POST' && path === '/v3/folders').length;
const stackLocks = (cloud: Cloud): readonly string[] => cloud.locks.filter((name) => name.startsWith('stack-'));

async function expectConverged(cloud: Cloud, digest: string): Promise<void> {
  cloud.emulator.clearFaults();
  const again = await cloud.run(['apply', '--confirm', digest]);
  expect(again.code, again.stderr).toBe(0);
  expect(shapeOf(cloud.emulator.snapshot())).toEqual((await undisturbed()).shape);
  await cloud.log.verify();
  expect((await cloud.log.read(cloud.emulator.url)).openIntents).toEqual([]);
}

describe('an interrupted apply', () => {
  it.each([
    ['SIGINT', 130],
    ['SIGTERM', 143],
    ['SIGHUP', 143],
  ] as const)('%s: requests in flight finish, nothing new starts, exit %i', async (signal, code) => {
    const clock = heldClock();
    const cloud = await openFoundation({ clock });
    const digest = await storePlan(cloud);
    cloud.emulator.addFault({ ...FIRST_FOLDER, action: { kind: 'delay', delayMs: 1 } });
    const running = cloud.start(['apply', '--confirm', digest, '--parallelism', '1']);
    await until(() => foldersAsked(cloud) === 1, 'a folder is asked for');
    await interrupt(running, signal);
    clock.release();
    const { code: got, stdout, stderr } = await running.ended;
    expect(got, stderr).toBe(code);
    expect(stderr).toContain('waiting for folders[00-shared]');
    expect(foldersAsked(cloud)).toBe(1);
    expect(isDone('folders[00-shared]', cloud.emulator.snapshot())).toBe(true);
    expect(isDone('folders[10-platform]', cloud.emulator.snapshot())).toBe(false);
    expect(
      cloud.rows.some((row) => row['type'] === 'provider.fact' && JSON.stringify(row).includes('folders[00-shared]')),
    ).toBe(true);
    expect(stackLocks(cloud)).toEqual([]);
    expect(stdout).toContain('not started');
    await expectConverged(cloud, digest);
  });

  it('a second SIGINT records requests in flight as uncertain, releases the lock and exits 7', async () => {
    const cloud = await openFoundation();
    const digest = await storePlan(cloud);
    cloud.emulator.addFault({ ...FIRST_FOLDER, action: { kind: 'hangAfter' } });
    const running = cloud.start(['apply', '--confirm', digest, '--parallelism', '1']);
    await until(() => foldersAsked(cloud) === 1, 'a folder is asked for');
    running.child.kill('SIGINT');
    await until(() => running.output.stderr.includes('Interrupt again'), 'it says what it waits for');
    running.child.kill('SIGINT');
    const { code, stderr } = await running.ended;
    expect(code, stderr).toBe(7);
    expect(cloud.rows.filter((row) => row['type'] === 'provider.outcome').at(-1)).toMatchObject({
      status: 'uncertain',
    });
    expect(stackLocks(cloud)).toEqual([]);
    await expectConverged(cloud, digest);
  });

  it('a closed terminal does not give up on requests in flight, however often it signals', async () => {
    const clock = heldClock();
    const cloud = await openFoundation({ clock });
    const digest = await storePlan(cloud);
    cloud.emulator.addFault({ ...FIRST_FOLDER, action: { kind: 'delay', delayMs: 1 } });
    const running = cloud.start(['apply', '--confirm', digest, '--parallelism', '1']);
    await until(() => foldersAsked(cloud) === 1, 'a folder is asked for');
    await interrupt(running, 'SIGINT');
    running.child.kill('SIGHUP');
    clock.release();
    const { code, stderr } = await running.ended;
    expect(code, stderr).toBe(130);
    expect(stderr).not.toContain('Interrupted again');
    expect(stackLocks(cloud)).toEqual([]);
  });

  it('before anything was written: nothing is written', async () => {
    const clock = heldClock();
    const cloud = await openFoundation({ clock });
    const digest = await storePlan(cloud);
    cloud.emulator.addFault({ method: 'GET', path: '/v3/folders', nth: 1, action: { kind: 'delay', delayMs: 1 } });
    const running = cloud.start(['apply', '--confirm', digest]);
    await until(() => cloud.emulator.requests.some(({ path }) => path === '/v3/folders'), 'it plans again');
    await interrupt(running, 'SIGINT');
    clock.release();
    const { code, stderr } = await running.ended;
    expect(code, stderr).toBe(130);
    expect(cloud.rows).toEqual([]);
    expect(stackLocks(cloud)).toEqual([]);
    await expectConverged(cloud, digest);
  });
});

describe('a server that never answers', () => {
  async function silent(): Promise<{ readonly cloud: Cloud; readonly server: HostileServer }> {
    const server = await hostileServer(() => undefined);
    const cloud = await openFoundation();
    closeAfterwards(server);
    writeFileSync(join(cloud.folder, 'silent.yaml'), foundationPlaybook(server.url));
    return { cloud, server };
  }

  it('a plan ends with the first SIGINT', async () => {
    const { cloud, server } = await silent();
    const { child, ended } = cloud.start(['plan', 'silent.yaml', '--allow-endpoint', server.url]);
    await until(() => server.requests.length > 0, 'it reads');
    const sent = performance.now();
    child.kill('SIGINT');
    expect((await ended).code).toBe(130);
    expect(performance.now() - sent).toBeLessThan(4000);
  });

  it.each([
    ['plan', []],
    ['exec', ['--set', 'action=apply']],
    ['apply', ['--confirm', 'a'.repeat(64)]],
  ])('%s ends with --timeout', async (verb, flags) => {
    const { cloud, server } = await silent();
    const env = startChildLimitWhen(123, () => server.requests.length > 0);
    const running = cloud.start(
      [verb, 'silent.yaml', '--timeout', '123ms', '--allow-endpoint', server.url, ...flags],
      env,
    );
    await until(() => server.requests.length > 0, 'it reads');
    const started = performance.now();
    const { code, stdout, stderr } = await running.ended;
    expect(performance.now() - started).toBeLessThan(8000);
    expect(code, stderr).toBe(6);
    expect(stdout + stderr).toContain('--timeout');
    expect(cloud.locks.filter((name) => name.startsWith('stack-'))).toEqual([]);
  });
});

describe('a reader that goes away', () => {
  it.each(['human', 'ndjson'])('stdout closed early (%s): the apply still completes', async (format) => {
    const cloud = await openFoundation();
    const digest = await storePlan(cloud);
    const { child, ended } = cloud.start(['apply', '--confirm', digest, '--format', format]);
    child.stdout?.destroy();
    const { code, stderr } = await ended;
    expect(code, stderr).toBe(0);
    expect(stderr).not.toMatch(/EPIPE|at .*\.cjs/);
    expect(shapeOf(cloud.emulator.snapshot())).toEqual((await undisturbed()).shape);
  });

  it('stderr closed early: the apply still completes', async () => {
    const cloud = await openFoundation();
    const digest = await storePlan(cloud);
    const { child, ended } = cloud.start(['apply', '--confirm', digest, '-v']);
    child.stderr?.destroy();
    expect((await ended).code).toBe(0);
  });
});
