import { describe, expect, it } from 'vitest';
import { reportFailure } from '../../../src/cli/output/failure.ts';
import { DiagnosticError, diagnostic } from '../../../src/core/diagnostics.ts';
import { fakeHost } from '../../support/program/cli-host.ts';

async function report(argv: readonly string[], error: unknown) {
  const host = fakeHost();
  const code = await reportFailure(host, argv, 'plan', error);
  return { code, ...host.written };
}

describe('an unexpected exception', () => {
  const bug = new TypeError('boom\nand more');

  it('is one line, with its stack and the versions', async () => {
    const { code, stdout, stderr } = await report(['plan'], bug);
    expect({ code, stdout }).toEqual({ code: 1, stdout: '' });
    expect(stderr).toMatch(/^infra: a bug in infra: TypeError: boom\\nand more\.\n {4}at .*failure\.test\.ts/);
    expect(stderr).toContain(`Node ${process.version}`);
  });

  it('is a JSON document when JSON is requested', async () => {
    const { code, stdout } = await report(['plan', '--format', 'json'], bug);
    expect(code).toBe(1);
    expect(JSON.parse(stdout)).toMatchObject({
      command: 'plan',
      error: true,
      diagnostics: [{ code: 'BUG', severity: 'error' }],
    });
  });

  it('may be anything that can be thrown', async () => {
    expect((await report([], 'a text')).stderr).toContain('a text');
    expect((await report([], undefined)).code).toBe(1);
  });
});

describe('a failure that was expected', () => {
  const error = new DiagnosticError([diagnostic('USAGE', 'x'), diagnostic('LOCK_HELD', 'y')]);

  it('is printed on stderr and exits with the most severe code', async () => {
    const { code, stdout, stderr } = await report(['plan'], error);
    expect({ code, stdout }).toEqual({ code: 5, stdout: '' });
    expect(stderr).toContain('LOCK_HELD');
  });

  it('is NDJSON when NDJSON is requested', async () => {
    const { stdout } = await report(['plan', '--format=ndjson'], error);
    expect(
      stdout
        .trimEnd()
        .split('\n')
        .map((line) => JSON.parse(line).diagnostic.code),
    ).toEqual(['USAGE', 'LOCK_HELD']);
  });
});
