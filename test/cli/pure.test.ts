import { describe, expect, it } from 'vitest';
import { styleOf } from '../../src/cli/host/host.ts';
import { listenForInterrupts } from '../../src/cli/host/signals.ts';
import { parseDuration } from '../../src/library/flag-values.ts';
import { flagsFrom } from '../../src/library/flags.ts';
import { applyCommandFor } from '../../src/library/hints/next-command.ts';
import { eventlogSource } from '../../src/library/workspace/workspace.ts';
import type { PlanSource } from '../../src/playbook/files/playbook-files.ts';
import { fakeHost } from '../support/program/cli-host.ts';

describe('durations', () => {
  it.each([
    ['250ms', 250],
    ['30s', 30_000],
    ['5m', 300_000],
    ['1h', 3_600_000],
    ['1.5h', 5_400_000],
    ['7d', 604_800_000],
    ['45', 45_000],
    ['0s', 0],
  ])('%s', (text, expected) => {
    expect(parseDuration(text)).toBe(expected);
  });

  it.each(['', 's', '-1s', '1 s', '1w', '1h30m', '1e3s', '9999d', 'Infinity'])('%j is refused', (text) => {
    expect(() => parseDuration(text)).toThrow('Write a duration');
  });
});

describe('an event log', () => {
  it.each([
    ['log.jsonl', '/base/log.jsonl'],
    ['/abs/log.jsonl', '/abs/log.jsonl'],
    ['file:log.jsonl', '/base/log.jsonl'],
    ['file:///abs/a%20b.jsonl', '/abs/a b.jsonl'],
  ])('%s is a file', (url, expected) => {
    expect(eventlogSource(url, '/base', true)).toEqual({ kind: 'file', path: expected });
  });

  it.each([
    ['-', true, 'LOG_READ_ONLY'],
    ['https://noetl.example', true, 'LOG_READ_ONLY'],
    ['postgres://user:secret@db', true, 'USAGE'],
    ['ftp://bucket/log', true, 'USAGE'],
    ['', true, 'USAGE'],
    ['file://elsewhere/log', true, 'USAGE'],
  ])('%s (to write: %s) is refused', (url, mustWrite, code) => {
    expect(() => eventlogSource(url, '/base', mustWrite)).toThrow(new RegExp(`^${code}: (?!.*secret)`));
  });
});

describe('a read-only event log', () => {
  it.each([
    ['-', { kind: 'stdin' }],
    ['https://noetl.example/x?tenant=a', { kind: 'server', url: 'https://noetl.example/x?tenant=a' }],
  ])('%s is taken by verbs that only read', (url, expected) => {
    expect(eventlogSource(url, '/base', false)).toEqual(expected);
  });
});

describe('interrupts', () => {
  function listen(settles: boolean, waiting: readonly string[] = []) {
    const host = fakeHost();
    return { host, interrupts: listenForInterrupts(host, settles, () => waiting) };
  }

  it('first stop new work and list the pending steps, then abandon them, then quit', () => {
    const { host, interrupts } = listen(true, ['a', 'b']);
    expect(interrupts.received()).toBeNull();
    host.send('SIGTERM');
    expect([interrupts.stop.aborted, interrupts.abort.aborted]).toEqual([true, false]);
    expect(host.written.stderr).toContain('waiting for a, b.');
    host.send('SIGINT');
    expect(interrupts.abort.aborted).toBe(true);
    expect(host.written.stderr).toContain('uncertain');
    expect(host.quits).toEqual([]);
    host.send('SIGINT');
    expect(host.quits).toEqual([143]);
    expect(interrupts.received()).toBe('SIGTERM');
    interrupts.dispose();
  });

  it('show a count when many steps are pending', () => {
    const { host, interrupts } = listen(true, ['a', 'b', 'c', 'd', 'e', 'f', 'g']);
    host.send('SIGINT');
    expect(host.written.stderr).toContain('a, b, c, d, e and 2 more');
    interrupts.dispose();
  });

  it('end a read-only run at once', () => {
    const { host } = listen(false);
    host.send('SIGINT');
    expect(host.quits).toEqual([130]);
  });

  it('are no longer handled after the run', () => {
    const { host, interrupts } = listen(true);
    interrupts.dispose();
    host.send('SIGINT');
    expect(interrupts.received()).toBeNull();
  });
});

describe('the command that applies a plan', () => {
  const flags = { ...flagsFrom(() => undefined), stack: 'prod', targets: ['x[1]'], emulator: true };
  const source = { files: [{ path: '-p.yaml', fullPath: '/x/-p.yaml', text: 'text' }], sets: ['a=b c'], workloads: [] };

  const context = (change: Partial<PlanSource> = {}, file: string | null = null) => ({
    flags,
    host: { cwd: '/repo/deep' },
    loaded: { source: { ...source, ...change }, config: { file } },
  });

  it('is short when the stored plan can be found', () => {
    expect(applyCommandFor('apply', context(), true)).toBe('infra apply --emulator');
    expect(applyCommandFor('apply', context({}, '/repo/infra.yaml'), true)).toBe('infra apply --emulator');
  });

  it('is complete when it cannot', () => {
    const whole = "infra apply ./-p.yaml --set 'a=b c' --stack prod --target 'x[1]' --emulator";
    expect(applyCommandFor('apply', context(), false)).toBe(whole);
    expect(applyCommandFor('apply', context({}, '/repo/deeper/infra.yaml'), true)).toBe(whole);
  });

  it.each([
    ['plan', 'cloud', 'org.yaml', 'infra apply org.yaml'],
    ['adopt', 'cloud', 'org.yaml', 'infra adopt org.yaml'],
    ['destroy', 'cloud', 'my org.yaml', "infra destroy 'my org.yaml'"],
    ['plan', 'emulator', '-x.yaml', 'infra apply ./-x.yaml --emulator'],
  ] as const)('%s on %s of %s is confirmed by %s', (command, target, path, line) => {
    const run = context({ sets: [], files: [{ path, fullPath: `/x/${path}`, text: 'text' }] });
    const given = { ...flagsFrom(() => undefined), emulator: target === 'emulator' };
    expect(applyCommandFor(command, { ...run, flags: given }, false)).toBe(line);
  });

  it('repeats the flags that turn something off', () => {
    const run = { ...context(), flags: { ...flags, prune: false, rollback: false } };
    expect(applyCommandFor('apply', run, false)).toContain(' --no-prune --no-rollback ');
  });

  it('leaves values out where a token is among them', () => {
    expect(
      applyCommandFor(
        'apply',
        context({ sets: ['a=...'], files: [{ path: '-p.yaml', fullPath: '/x/-p.yaml', text: null }] }),
        true,
      ),
    ).toContain('--set a=...');
  });
});

it('narrow terminals still get lines', () => {
  const style = (columns: number) => styleOf({ isTTY: true, columns }, {}, { color: true });
  expect(style(10)).toEqual({ color: true, width: 40, hasWindow: true });
  expect(style(200)).toEqual({ color: true, width: 200, hasWindow: true });
});
