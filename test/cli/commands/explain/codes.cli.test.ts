import { describe, expect, it } from 'vitest';
import { runInfra } from '../../../support/program/cli-host.ts';

describe('explain', () => {
  it('does not deny the exit code that a warning explains', async () => {
    expect((await runInfra(['explain', 'EDIT_OPEN'])).stdout).toMatch(/exit\s+with\s+2\..*\n\nA warning\.\n$/s);
  });

  it("shows a code's meaning and exit code", async () => {
    const told = await runInfra(['explain', 'digest_stale']);
    expect(told.code).toBe(0);
    expect(told.stdout).toContain('Exit code 5.');
    expect((await runInfra(['explain', 'NOT_VISIBLE'])).stdout).toContain('NOT_VISIBLE: Not visible');
    const document = JSON.parse((await runInfra(['explain', 'BILLING_LINKED', '--format', 'json'])).stdout);
    expect(document).toMatchObject({
      command: 'explain',
      severity: 'note',
      exit_code: null,
      remedy: expect.stringContaining('link'),
    });
    const unknown = await runInfra(['explain', 'DIGEST_STAL']);
    expect([unknown.code, unknown.stderr]).toEqual([3, expect.stringContaining('did you mean "DIGEST_STALE"')]);
  });
});
