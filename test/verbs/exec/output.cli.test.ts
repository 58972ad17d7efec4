import { readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, describe, expect, it } from 'vitest';
import { runInfra } from '../../support/program/cli-host.ts';
import { FOLDER_PLAYBOOK } from '../../support/program/cli-playbooks.ts';
import { folderWithPlaybook } from '../../support/program/playbook-folder.ts';

let cwd = '';
beforeEach(() => {
  cwd = folderWithPlaybook();
});

describe('exec', () => {
  it('writes JSON lines to stdout and diagnostics to stderr', async () => {
    writeFileSync(join(cwd, 'p.yaml'), `${FOLDER_PLAYBOOK}  - step: shell\n    tool: { kind: shell, cmd: rm }\n`);
    const { code, stdout, stderr } = await runInfra(['exec', 'p.yaml', '--emulator', '--format', 'ndjson'], { cwd });
    expect(code).toBe(0);
    expect(JSON.parse(stdout)).toMatchObject({ step: 'shared', status: 'success' });
    expect(stderr).toContain('STEP_SKIPPED');
  });

  it('applies steps that are not dry, on its own state', async () => {
    writeFileSync(
      join(cwd, 'p.yaml'),
      FOLDER_PLAYBOOK.replace('reconcile: enforce', 'reconcile: enforce\n  dry_run: false'),
    );
    const { code, stdout } = await runInfra(['exec', 'p.yaml', '--emulator'], { cwd });
    expect(code).toBe(0);
    expect(JSON.parse(stdout)).toMatchObject({ data: { dry_run: false, changed: true } });
    expect(readdirSync(join(cwd, '.infra/emulator'))).toEqual(
      expect.arrayContaining(['google.json', 'eventlog.jsonl']),
    );
  });

  it('reports a failure as JSON when JSON is requested', async () => {
    const { code, stdout } = await runInfra(['exec', 'none.yaml', '--format', 'json'], { cwd });
    expect(code).toBe(3);
    expect(JSON.parse(stdout)).toMatchObject({
      command: 'exec',
      error: true,
      diagnostics: [{ code: 'FILE_UNREADABLE' }],
    });
  });
});
