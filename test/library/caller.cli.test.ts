import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, describe, expect, it } from 'vitest';
import { runInfra } from '../support/program/cli-host.ts';
import { FOLDER_PLAYBOOK } from '../support/program/cli-playbooks.ts';
import { folderWithPlaybook } from '../support/program/playbook-folder.ts';

let cwd = '';
beforeEach(() => {
  cwd = folderWithPlaybook();
});

describe("the caller's configuration", () => {
  const configure = (text: string) => {
    mkdirSync(join(cwd, 'config/infra'), { recursive: true });
    writeFileSync(join(cwd, 'config/infra/config.yaml'), text, { mode: 0o600 });
    return { XDG_CONFIG_HOME: join(cwd, 'config') };
  };

  it('exposes variables to playbooks, except untrusted ones', async () => {
    const env = { ...configure('public_env: [FOLDER, UNSET]\n'), FOLDER: 'from-env' };
    writeFileSync(join(cwd, 'p.yaml'), FOLDER_PLAYBOOK.replace('{{ workload.name }}', '{{ env.FOLDER }}'));
    const { code, stdout } = await runInfra(['plan', 'p.yaml', '--offline'], { cwd, env });
    expect(code).toBe(0);
    expect(stdout).toContain('from-env');
    const untrusted = await runInfra(['plan', 'p.yaml', '--untrusted'], { cwd, env });
    expect(untrusted.code).toBe(3);
    expect(untrusted.stdout + untrusted.stderr).not.toContain('from-env');
  });

  it.each([
    ['UNLISTED', [], /list UNLISTED under expose_env in \S+config\/infra\/config\.yaml, or under public_env/],
    ['UNSET', [], /env\.UNSET is not set(?!.*expose_env)/],
    ['API_TOKEN', [], /env\.API_TOKEN is not set(?!.*(expose_env|default))/],
    ['FOLDER', ['--untrusted'], /--untrusted hides(?!.*expose_env)/],
  ])('says why a template can not read %s %j', async (name, flags, reason) => {
    const env = { ...configure('expose_env: [FOLDER, UNSET, API_TOKEN]\n'), FOLDER: 'a', UNLISTED: 'b' };
    writeFileSync(join(cwd, 'p.yaml'), FOLDER_PLAYBOOK.replace('{{ workload.name }}', `{{ env.${name} }}`));
    const { code, stderr } = await runInfra(['plan', 'p.yaml', '--offline', ...flags], { cwd, env });
    expect([code, stderr.replace(/\s+/g, ' ')]).toEqual([3, expect.stringMatching(reason)]);
  });

  it('pins a guard, which --guard-org can not contradict', async () => {
    const env = configure('guard: { require_org: "123456789012" }\n');
    expect(await runInfra(['plan', 'p.yaml', '--offline'], { cwd, env })).toMatchObject({ code: 0 });
    expect(await runInfra(['plan', 'p.yaml', '--offline', '--guard-org', '5'], { cwd, env })).toMatchObject({
      code: 3,
    });
  });

  it('chooses the log, overriding infra.yaml', async () => {
    writeFileSync(join(cwd, 'infra.yaml'), 'eventlog: project.jsonl\n');
    const env = configure('eventlog: postgres://db\n');
    const { code, stderr } = await runInfra(['plan', 'p.yaml', '--offline'], { cwd, env });
    expect(code).toBe(3);
    expect(stderr).toContain('PostgreSQL');
    expect(await runInfra(['plan', 'p.yaml', '--offline'], { cwd })).toMatchObject({ code: 0 });
    expect(await runInfra(['plan', 'p.yaml', '--offline', '--eventlog', 'own.jsonl'], { cwd, env })).toMatchObject({
      code: 0,
    });
    const named = { ...env, INFRA_EVENTLOG: 'file:own.jsonl' };
    expect(await runInfra(['plan', 'p.yaml', '--offline'], { cwd, env: named })).toMatchObject({ code: 0 });
  });

  it('is refused when invalid', async () => {
    const { code, stderr } = await runInfra(['plan', 'p.yaml', '--offline'], {
      cwd,
      env: configure('passwords: {}\n'),
    });
    expect(code).toBe(3);
    expect(stderr).toContain('CONFIG_INVALID');
  });
});
