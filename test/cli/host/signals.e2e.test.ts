import { once } from 'node:events';
import { existsSync, readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeAll, beforeEach, describe, expect, it, vi } from 'vitest';
import { type GoogleEmulator, startGoogleEmulator } from '../../../src/emulator/google/server.ts';
import { infraInside } from '../../support/program/cli-host.ts';
import { chainPlaybook } from '../../support/program/cli-playbooks.ts';
import { ensureBuilt, startInfra } from '../../support/program/cli-process.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { heldClock, interrupt } from '../../support/time-limits.ts';

beforeAll(ensureBuilt);

const LENGTH = 4;
let cwd = '';
let emulator: GoogleEmulator;
let clock = heldClock();

beforeEach(async () => {
  cwd = temporaryFolder();
  clock = heldClock();
  emulator = await startGoogleEmulator({
    clock,
    seed: { organizations: [{ id: '123456789012', displayName: 'acme.example' }] },
    operationPolls: 0,
  });
  writeFileSync(join(cwd, 'p.yaml'), chainPlaybook(emulator.url, LENGTH));
});
afterEach(() => emulator.close());

const settings = () => ({ cwd, env: { INFRA_TEST_TOKEN: 'a-token', INFRA_ALLOW_ENDPOINT: emulator.url } });

async function plannedDigest(): Promise<string> {
  const { code, stdout, stderr } = await infraInside(['plan', 'p.yaml', '--format', 'json'], settings());
  expect({ code, stderr }).toMatchObject({ code: 0 });
  return JSON.parse(stdout).digest;
}

function creations(): number {
  return emulator.requests.filter(({ method, path }) => method === 'POST' && path === '/v3/folders').length;
}

/** Starts an apply whose second folder create stalls, and returns once that request is in flight. */
async function applyUntilHeld(digest: string, action: 'hang' | 'delay') {
  const fault = action === 'hang' ? { kind: 'hang' as const } : { kind: 'delay' as const, delayMs: 1 };
  emulator.addFault({ method: 'POST', path: '/v3/folders', nth: 2, times: 1, action: fault });
  const run = startInfra(['apply', '--confirm', digest], settings());
  let told = '';
  run.child.stderr?.on('data', (text: string) => {
    told += text;
  });
  while (!told.includes('f0: created')) {
    const ended = await Promise.race([once(run.child.stderr ?? run.child, 'data'), run.ended]);
    if ('code' in ended) throw new Error(`the apply ended before it was held: ${ended.code}\n${ended.stderr}`);
  }
  // Wait for the request, so that the fault hits no later one.
  await vi.waitFor(() => expect(creations()).toBeGreaterThanOrEqual(2), { timeout: 45_000 });
  return run;
}

describe('an interrupted apply', () => {
  it.each([
    ['SIGINT', 130],
    ['SIGTERM', 143],
  ] as const)('lets requests in flight finish (%s)', async (signal, expected) => {
    const digest = await plannedDigest();
    const running = await applyUntilHeld(digest, 'delay');
    await interrupt(running, signal);
    clock.release();
    const { code, stderr, stdout } = await running.ended;
    expect(stderr).toContain('Interrupted: nothing new starts; waiting for f1.');
    expect(code).toBe(expected);
    expect(stdout).toMatch(/f1 +created[\s\S]*f2 +not started[\s\S]*f3 +not started/);
    expect(stdout).toContain(`infra apply --confirm ${digest}`);
    expect(locks()).toEqual([]);
    const again = await infraInside(['apply', '--confirm', digest], settings());
    expect(again.code).toBe(0);
    expect(creations()).toBe(LENGTH);
  });

  it('gives up at the second signal, and the next run settles it', async () => {
    const digest = await plannedDigest();
    const { child, ended } = await applyUntilHeld(digest, 'hang');
    child.kill('SIGINT');
    await once(child.stderr ?? child, 'data');
    child.kill('SIGINT');
    const { code, stdout } = await ended;
    expect(code).toBe(7);
    expect(stdout).toMatch(/\? f1 +(uncertain|still running)/);
    expect(locks()).toEqual([]);
    const again = await infraInside(['apply', '--confirm', digest], settings());
    expect(again.code).toBe(0);
  });

  it('runs to the end when nobody reads its output', async () => {
    const digest = await plannedDigest();
    const { child, ended } = startInfra(['apply', '--confirm', digest, '-v'], settings());
    child.stdout?.destroy();
    child.stderr?.destroy();
    expect(await ended).toMatchObject({ code: 0, signal: null });
    expect(await infraInside(['plan', 'p.yaml', '--detailed-exitcode'], settings())).toMatchObject({ code: 0 });
  });

  function locks(): readonly string[] {
    const folder = join(cwd, '.infra/locks');
    return existsSync(folder) ? readdirSync(folder) : [];
  }
});

it('a killed apply leaves a lock that the next one names, and unlock removes', async () => {
  const digest = await plannedDigest();
  const { child, ended } = await applyUntilHeld(digest, 'hang');
  child.kill('SIGKILL');
  expect(await ended).toMatchObject({ signal: 'SIGKILL' });
  const refused = await infraInside(['apply', '--confirm', digest], settings());
  expect(refused.code).toBe(5);
  const id = /infra unlock ([0-9a-f]{12})/.exec(refused.stderr.replace(/\s+/g, ' '))?.[1] ?? '';
  const unlocked = await infraInside(['unlock', id, '--format', 'json'], settings());
  expect(unlocked.code).toBe(0);
  expect(JSON.parse(unlocked.stdout)).toMatchObject({ command: 'unlock', unlocked: { id, locks: 'stack chain' } });
  expect(await infraInside(['apply', '--confirm', digest], settings())).toMatchObject({ code: 0 });
});

it('an endpoint that was not allowed gets nothing', async () => {
  const { code, stdout } = await infraInside(['plan', 'p.yaml', '--format', 'json'], {
    cwd,
    env: { INFRA_TEST_TOKEN: 'a-token' },
  });
  expect({ code, digest: JSON.parse(stdout).digest }).toEqual({ code: 0, digest: null });
  expect(emulator.requests).toEqual([]);
});
