import { spawnSync } from 'node:child_process';
import { cpSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { beforeAll, describe, expect, it } from 'vitest';
import { VERBS } from '../../../src/cli/program.ts';
import { builtCli } from '../../support/program/built-cli.ts';
import { infraInside } from '../../support/program/cli-host.ts';
import { ensureBuilt, infra, ROOT } from '../../support/program/cli-process.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

beforeAll(ensureBuilt);

describe('infra', () => {
  it('prints its version', async () => {
    const { version } = JSON.parse(readFileSync(join(ROOT, 'package.json'), 'utf8'));
    expect(await infra(['--version'])).toEqual({ code: 0, signal: null, stdout: `${version}\n`, stderr: '' });
  });

  it('lists its commands', async () => {
    const { code, stdout, stderr } = await infra(['--help']);
    expect({ code, stderr }).toEqual({ code: 0, stderr: '' });
    for (const [name, summary] of VERBS) expect(stdout).toMatch(new RegExp(`^  ${name} +${summary.slice(0, 20)}`, 'm'));
  });

  it('without a command says where to look', async () => {
    const { code, stdout, stderr } = await infra([]);
    expect({ code, stdout }).toEqual({ code: 3, stdout: '' });
    expect(stderr).toContain('infra --help');
  });

  it('ends with the cause if its installation lacks the code that reports a bug', async () => {
    const [built, dist] = [dirname(await builtCli()), temporaryFolder()];
    for (const name of ['entry', 'entry-code-cache', 'main', 'rolldown-runtime'])
      cpSync(join(built, `${name}.cjs`), join(dist, `${name}.cjs`));
    const options = { encoding: 'utf8', timeout: 20_000, killSignal: 'SIGKILL' } as const;
    const { status, stderr } = spawnSync(process.execPath, [join(dist, 'entry.cjs'), 'validate'], options);
    expect(status).toBe(1);
    expect(stderr).toMatch(/^infra: .*Cannot find module '\.\/[\w-]+\.cjs'/);
  });

  it.each(VERBS.map(([name]) => name))('%s --help has an example', async (name) => {
    const { code, stdout, stderr } = await infra([name, '--help']);
    expect({ code, stderr }).toEqual({ code: 0, stderr: '' });
    expect(stdout).toMatch(new RegExp(`Examples?:\n  \\$ infra ${name}`));
    expect((await infraInside(['help', name])).stdout).toBe(stdout);
  });
});
