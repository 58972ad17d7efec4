import { existsSync, writeFileSync } from 'node:fs';
import { chmod, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { inspect } from 'node:util';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { type ChildProcessOptions, childProcesses } from '../../../src/library/system/child-process.ts';
import type { Program } from '../../../src/providers/command-runner.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { startLimitWhen, until } from '../../support/time-limits.ts';

const ENVIRONMENT = { PATH: process.env['PATH'] ?? '' };

/** Writes a short executable and returns a runner for it. */
async function programOf(lines: string, more: Partial<Program> = {}, options: ChildProcessOptions = {}) {
  const folder = await mkdtemp(join(tmpdir(), 'infra-runner-'));
  onTestFinished(() => rm(folder, { recursive: true, force: true }));
  const executable = join(folder, 'yc');
  const note = join(folder, 'note');
  await writeFile(
    executable,
    `#!${process.execPath}\nconst note = ${JSON.stringify(note)};\nconst fs = require('node:fs');\n${lines}\n`,
  );
  await chmod(executable, 0o700);
  const runner = childProcesses({ executable, environment: ENVIRONMENT, ...more }, { graceMs: 200, ...options });
  return { runner, note: () => readFile(note, 'utf8'), hasNote: () => existsSync(note) };
}

const STAY = 'setInterval(() => {}, 1000);';

describe('a command', () => {
  it('gets its arguments verbatim, without shell splitting', async () => {
    const { runner } = await programOf('process.stdout.write(JSON.stringify(process.argv.slice(2)))');
    const words = ['a b', '$(touch x)', '`x`', "'", '"', '; exit', '*', ''];
    expect(JSON.parse((await runner.run(words, 10)).stdout)).toEqual(words);
  });

  it('shares its signal with more than ten others, and Node does not warn', async () => {
    const warnings: Error[] = [];
    const note = (warning: Error) => warnings.push(warning);
    process.on('warning', note);
    onTestFinished(() => void process.off('warning', note));
    const { runner } = await programOf('', { signal: new AbortController().signal });
    await Promise.all(Array.from({ length: 11 }, () => runner.run([], 30)));
    expect(warnings).toEqual([]);
  });

  it('has no stdin, and no environment but the one that is given', async () => {
    const environment = { ...ENVIRONMENT, HOME: '/home/me' };
    const { runner } = await programOf(
      "process.stdout.write(JSON.stringify({ env: process.env, stdin: fs.readFileSync(0, 'utf8'), cwd: process.cwd() }))",
      { environment },
    );
    expect(JSON.parse((await runner.run([], 10)).stdout)).toEqual({ env: environment, stdin: '', cwd: '/' });
  });

  it('that ends by itself gives its exit code and both streams', async () => {
    const { runner } = await programOf(
      "process.stdout.write('out'); process.stderr.write('err'); process.exitCode = 3;",
    );
    const result = await runner.run([], 10);
    expect([result.end, result.exitCode, result.stdout, result.stderr]).toEqual(['exited', 3, 'out', 'err']);
    expect(result.isSuccess).toBe(false);
  });

  it('that does not exist is reported as not started', async () => {
    const runner = childProcesses({ executable: '/nonexistent/yc', environment: {} });
    expect((await runner.run([], 10)).end).toBe('not_started');
  });

  it.each([
    ['too long', 'x'.repeat(3_000_000)],
    ['no text', 'a\0b'],
  ])('with an argument that is %s is reported as not started', async (_what, word) => {
    const { runner } = await programOf('');
    expect((await runner.run([word], 10)).end).toBe('not_started');
  });

  it('that is killed by someone else says so', async () => {
    const { runner } = await programOf("process.kill(process.pid, 'SIGKILL'); " + STAY);
    expect((await runner.run([], 10)).end).toBe('signal');
  });

  it('is stopped at its deadline', async () => {
    const { runner } = await programOf(STAY);
    const result = await runner.run([], 0.3);
    expect([result.end, result.exitCode]).toEqual(['timeout', null]);
  });

  it('that ignores SIGTERM is killed with its children', async () => {
    const { runner, note, hasNote } = await programOf(`
      process.on('SIGTERM', () => {});
      const child = require('node:child_process').spawn(process.execPath, ['-e', "process.on('SIGTERM', () => {}); setInterval(() => {}, 1000)"], { stdio: 'inherit' });
      child.on('spawn', () => { process.stdout.write('started'); fs.writeFileSync(note, String(child.pid)); });
      ${STAY}`);
    startLimitWhen(750, hasNote);
    const result = await runner.run([], 0.75);
    expect([result.end, result.stdout]).toEqual(['timeout', 'started']);
    const pid = Number(await note());
    await expect.poll(() => isZombieOrGone(pid), { timeout: 45_000 }).toBe(true);
  });

  it('that exits while another process holds its output open returns at once', async () => {
    const { runner } = await programOf(`
      require('node:child_process').spawn(process.execPath, ['-e', 'setTimeout(() => {}, 20000)'], { stdio: 'inherit', detached: true }).unref();
      process.stdout.write('{}', () => process.exit(0));`);
    const result = await runner.run([], 15);
    expect([result.end, result.stdout]).toEqual(['exited', '{}']);
    expect(result.elapsedMs).toBeLessThan(10_000);
  });

  it('is read whole if a process that it started passes the answer on late', async () => {
    const released = join(temporaryFolder(), 'released');
    const { runner } = await programOf(`
      const rest = 'for round in $(seq 3000); do [ -e "$0" ] && break; sleep 0.01; done; printf "1}"';
      require('node:child_process').spawn('/bin/sh', ['-c', rest, process.argv[2]], { stdio: 'inherit' }).unref();
      process.stdout.write('{"a":', () => process.exit(0));`);
    vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
    onTestFinished(() => void vi.useRealTimers());
    const running = runner.run([released], 60);
    // The first timer is the deadline. The command's exit adds one for a period of silence.
    await until(() => vi.getTimerCount() === 2, 'the command exits');
    for (let period = 0; period < 3; period += 1) {
      vi.advanceTimersToNextTimer();
      await new Promise((resolve) => setImmediate(resolve));
    }
    writeFileSync(released, '');
    expect((await running).stdout).toBe('{"a":1}');
  });

  it('that has answered is not late, although this process was paused beyond the deadline', async () => {
    const runner = childProcesses({ executable: '/bin/sh', environment: ENVIRONMENT });
    await runner.run(['-c', ''], 10);
    const [paused, answered] = [join(temporaryFolder(), 'paused'), join(temporaryFolder(), 'answered')];
    const script = 'until [ -e "$0" ]; do sleep 0.01; done; echo {}; : >"$1"';
    const running = runner.run(['-c', script, paused, answered], 0.5);
    const block = (ms: number) => Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, ms);
    const pauseUntilAnswered = () => {
      writeFileSync(paused, '');
      for (let round = 0; round < 400 && !existsSync(answered); round += 1) block(100);
      block(1000);
    };
    setTimeout(() => setImmediate(pauseUntilAnswered), 50);
    const result = await running;
    expect([result.end, result.stdout]).toEqual(['exited', '{}\n']);
  });

  it.each(['stdout', 'stderr'])('that floods %s is stopped, and its output is truncated', async (stream) => {
    const { runner } = await programOf(`
      const block = Buffer.alloc(1 << 20, 0x61);
      const pump = (left) => { if (left > 0) process.${stream}.write(block, () => pump(left - 1)); };
      pump(200);`);
    const result = await runner.run([], 25);
    expect(result.end).toBe('overflow');
    expect(result.stdout.length + result.stderr.length).toBeLessThanOrEqual(64 * 1024 * 1024);
  });

  it('is stopped when the run is interrupted, and none starts after that', async () => {
    const abort = new AbortController();
    const { runner, note } = await programOf(`fs.writeFileSync(note, 'runs'); ${STAY}`, { signal: abort.signal });
    const running = runner.run([], 20);
    while ((await note().catch(() => '')) !== 'runs') await new Promise((resolve) => setImmediate(resolve));
    abort.abort();
    expect((await running).end).toBe('aborted');
    expect((await runner.run([], 20)).end).toBe('prevented');
  });

  it('is stopped when the interruption comes while it is being started', async () => {
    const abort = new AbortController();
    const { runner } = await programOf(STAY, { signal: abort.signal });
    const running = runner.run([], 20);
    abort.abort();
    expect((await running).end).toBe('prevented');
  });

  it('never shows its output when the result is printed', async () => {
    const { runner } = await programOf("process.stdout.write('hunter2'); process.stderr.write('hunter2');");
    const result = await runner.run([], 10);
    expect(result.stdout).toBe('hunter2');
    for (const shown of [
      inspect(result),
      inspect({ result }, { depth: 9, showHidden: true }),
      JSON.stringify(result),
      String(result),
      `${Object.entries(result)}`,
    ])
      expect(shown).not.toContain('hunter2');
  });
});

/** An orphaned process may remain a zombie until it is reaped. */
async function isZombieOrGone(pid: number): Promise<boolean> {
  const stat = await readFile(`/proc/${pid}/stat`, 'utf8').catch(() => ') Z');
  return /\) [ZX]/.test(stat);
}
