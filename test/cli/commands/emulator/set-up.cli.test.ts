import { readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, describe, expect, it } from 'vitest';
import { runCli } from '../../../../src/cli/program.ts';
import { fakeHost, runInfra } from '../../../support/program/cli-host.ts';
import { folderWithPlaybook } from '../../../support/program/playbook-folder.ts';

let cwd = '';
beforeEach(() => {
  cwd = folderWithPlaybook();
});

describe('emulator', () => {
  it('runs until a signal comes', async () => {
    const host = fakeHost({ cwd });
    let url = '';
    const stdout = {
      ...host.stdout,
      write: (text: string) => {
        url = JSON.parse(text).url;
        host.send('SIGINT');
      },
    };
    const argv = ['emulator', 'google', '--latency', '1', '--state', 'state.json', '--format', 'json'];
    expect(await runCli(argv, { ...host, stdout })).toBe(0);
    expect(url).toMatch(/^http:\/\/127\.0\.0\.1:\d+$/);
    await expect(fetch(url)).rejects.toThrow();
  });

  it('needs a port that is free and a seed that can be read', async () => {
    expect(await runInfra(['emulator', 'google', '--seed', 'none.yaml'], { cwd })).toMatchObject({ code: 3 });
    writeFileSync(join(cwd, 'state.json'), '{}');
    expect(await runInfra(['emulator', 'google', '--state', 'state.json'], { cwd })).toMatchObject({ code: 3 });
  });

  it('can be reset even without a state', async () => {
    expect(await runInfra(['emulator', 'reset', '--format', 'json'], { cwd })).toMatchObject({ code: 0 });
    await runInfra(['plan', 'p.yaml', '--emulator'], { cwd });
    const { code, stderr } = await runInfra(['emulator', 'reset'], { cwd });
    expect(code).toBe(0);
    expect(stderr).toContain('afresh');
    expect(readdirSync(join(cwd, '.infra'))).toEqual(['.gitignore']);
  });
});
