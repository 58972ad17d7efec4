import { describe, expect, it } from 'vitest';
import { listenForInterrupts } from '../../../src/cli/host/signals.ts';
import { fakeHost } from '../../support/program/cli-host.ts';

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
