import { expect, it } from 'vitest';
import { runCli } from '../../../../src/cli/program.ts';
import { fakeHost } from '../../../support/program/cli-host.ts';
import { temporaryFolder } from '../../../support/temporary-folder.ts';

it('serves the realistic mode with --realistic, until its knob is turned off', async () => {
  const host = fakeHost({ cwd: temporaryFolder() });
  const serving = runCli(['emulator', 'google', '--realistic'], host);
  await expect.poll(() => host.written.stdout, { timeout: 30_000 }).toContain('http://');
  const turn = async (knobs: object) =>
    (
      await fetch(`${host.written.stdout.trim()}/_emulator/knobs`, { method: 'POST', body: JSON.stringify(knobs) })
    ).json();
  try {
    expect(await turn({ grantSeconds: 420 })).toMatchObject({
      realistic: true,
      billingProjectCap: 5,
      grantSeconds: 420,
    });
    expect(await turn({ realistic: false })).toEqual({ realistic: false, grantSeconds: 420 });
  } finally {
    host.send('SIGINT');
  }
  expect(await serving).toBe(0);
});
