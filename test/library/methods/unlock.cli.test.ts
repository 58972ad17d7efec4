import { join } from 'node:path';
import { beforeEach, describe, expect, it } from 'vitest';
import { lockStacks } from '../../../src/eventlog/leases/lock.ts';
import { runInfra } from '../../support/program/cli-host.ts';
import { folderWithPlaybook } from '../../support/program/playbook-folder.ts';

let cwd = '';
beforeEach(() => {
  cwd = folderWithPlaybook();
});

describe('unlock', () => {
  const locked = () => lockStacks(join(cwd, '.infra'), ['prod'], { user: 'someone', host: 'test-host' }, 0);
  const idOf = (text: string) => /([0-9a-f]{12}) \(stack prod\)/.exec(text)?.[1] ?? '';

  it("lists the locks, and leaves a live process's lock alone", async () => {
    const held = await locked();
    const unknown = await runInfra(['unlock', 'ffffffffffff'], { cwd });
    expect(unknown.code).toBe(3);
    const refused = await runInfra(['unlock', idOf(unknown.stderr.replace(/\s+/g, ' '))], { cwd });
    expect(refused.code).toBe(5);
    expect(refused.stderr).toContain('LOCK_HELD');
    await held.release();
  });

  it('needs --force for a lock whose holder cannot be checked', async () => {
    await lockStacks(join(cwd, '.infra'), ['prod'], { user: 'someone', host: 'elsewhere' }, 0);
    const { stderr } = await runInfra(['unlock', 'ffffffffffff'], { cwd });
    const id = idOf(stderr.replace(/\s+/g, ' '));
    expect(await runInfra(['unlock', id], { cwd })).toMatchObject({ code: 5 });
    const { code, stdout } = await runInfra(['unlock', id, '--force'], { cwd });
    expect(code).toBe(0);
    expect(stdout).toContain('Unlocked stack prod, which was held by someone@elsewhere');
  });
});
