import { readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, describe, expect, it } from 'vitest';
import { infraInside } from '../../support/program/cli-host.ts';
import { folderWithPlaybook } from '../../support/program/playbook-folder.ts';
import { planned, tree } from '../../support/scenes/emulated-plan.ts';

let cwd = '';
beforeEach(() => {
  cwd = folderWithPlaybook();
});

describe('plan --emulator', () => {
  it('writes only the plan, readable only by its owner', async () => {
    const digest = await planned(cwd);
    expect(tree(cwd)).toEqual(['.infra/.gitignore', `.infra/emulator/plans/${digest}.json`, 'p.yaml']);
    expect(statSync(join(cwd, `.infra/emulator/plans/${digest}.json`)).mode & 0o777).toBe(0o600);
  });

  it('leaves nothing at all with --no-save', async () => {
    await planned(cwd, '--no-save');
    expect(tree(cwd)).toEqual(['p.yaml']);
  });

  it('writes results to files beside stdout', async () => {
    const { code, stdout, stderr } = await infraInside(
      ['plan', 'p.yaml', '--emulator', '--out', 'json=plan.json', '--out', 'ndjson=plan.ndjson', '--out', 'plan.txt'],
      { cwd },
    );
    expect(code).toBe(0);
    expect(JSON.parse(readFileSync(join(cwd, 'plan.json'), 'utf8'))).toMatchObject({
      command: 'plan',
      summary: { create: 1 },
    });
    expect(readFileSync(join(cwd, 'plan.txt'), 'utf8')).toBe(stdout);
    const types = readFileSync(join(cwd, 'plan.ndjson'), 'utf8')
      .trimEnd()
      .split('\n')
      .map((line) => JSON.parse(line).type);
    expect(types).toEqual(['version', 'plan_start', 'step_planned', 'plan_summary']);
    expect(stderr).toBe('');
    expect((await infraInside(['plan', 'p.yaml', '--emulator', '-v'], { cwd })).stderr).toContain('planning p.yaml');
    expect((await infraInside(['plan', 'p.yaml', '--emulator', '-q'], { cwd })).stderr).toBe('');
  });

  it('says with --detailed-exitcode that something is pending', async () => {
    expect((await infraInside(['plan', 'p.yaml', '--emulator', '--detailed-exitcode'], { cwd })).code).toBe(2);
  });

  it('writes stderr as JSON lines', async () => {
    const { stderr } = await infraInside(['plan', 'p.yaml', '--emulator', '--log-format', 'json'], { cwd });
    expect(
      stderr
        .trimEnd()
        .split('\n')
        .map((line) => JSON.parse(line)),
    ).toMatchObject([{ type: 'plan_start', msg: 'planning p.yaml: 1 step' }]);
  });
});

describe('exec --emulator', () => {
  it('writes one JSON line per step, and nothing to disk in a dry run', async () => {
    const { code, stdout } = await infraInside(['exec', 'p.yaml', '--emulator'], { cwd });
    expect(code).toBe(0);
    expect(
      stdout
        .trimEnd()
        .split('\n')
        .map((line) => JSON.parse(line)),
    ).toMatchObject([{ step: 'shared', status: 'success', data: { dry_run: true } }]);
    expect(tree(cwd)).toEqual(['p.yaml']);
  });
});
