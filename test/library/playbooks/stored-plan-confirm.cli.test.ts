import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, describe, expect, it } from 'vitest';
import { infraInside } from '../../support/program/cli-host.ts';
import { FOLDER_PLAYBOOK } from '../../support/program/cli-playbooks.ts';
import { folderWithPlaybook } from '../../support/program/playbook-folder.ts';
import { planned } from '../../support/scenes/emulated-plan.ts';

let cwd = '';
beforeEach(() => {
  cwd = folderWithPlaybook();
});

describe('apply --emulator', () => {
  it("applies the plan's playbook with the stored --set", async () => {
    const digest = await planned(cwd, '--set', 'name=other');
    const { code, stdout } = await infraInside(['apply', '--emulator', '--confirm', digest], { cwd });
    expect(code).toBe(0);
    expect(stdout).toContain('other');
  });

  it('refuses a digest of another plan and says what differs', async () => {
    const digest = await planned(cwd);
    const { code, stderr } = await infraInside(
      ['apply', 'p.yaml', '--emulator', '--confirm', digest, '--set', 'name=other'],
      { cwd },
    );
    expect(code).toBe(5);
    expect(stderr).toContain('DIGEST_STALE');
    expect(stderr).toContain('What differs from the reviewed plan:');
  });

  it('refuses an unknown digest, and one of another target', async () => {
    expect(await infraInside(['apply', '--emulator', '--confirm', 'ab'.repeat(32)], { cwd })).toMatchObject({
      code: 5,
    });
    const digest = await planned(cwd);
    const { code, stderr } = await infraInside(['apply', '--confirm', digest], { cwd });
    expect(code).toBe(5);
    expect(stderr).toContain('add --emulator');
  });

  it('does not trust a tampered stored plan', async () => {
    const digest = await planned(cwd);
    const path = join(cwd, `.infra/emulator/plans/${digest}.json`);
    writeFileSync(path, readFileSync(path, 'utf8').replace('"change":"create"', '"change":"delete"'));
    const { code, stderr } = await infraInside(['apply', '--emulator', '--confirm', digest], { cwd });
    // The apply plans again, and does what the digest covers.
    expect(code).toBe(0);
    expect(stderr).toContain('shared: created');
    writeFileSync(path, 'nonsense');
    const broken = await infraInside(['apply', '--emulator', '--confirm', digest], { cwd });
    expect(broken.code).toBe(5);
    expect(broken.stderr).toContain('DIGEST_STALE');
    expect(stderr).not.toContain('    at ');
  });

  it("keeps a playbook's token out of the plan store", async () => {
    writeFileSync(
      join(cwd, 'p.yaml'),
      FOLDER_PLAYBOOK.replace('type: gcp_adc', 'type: bearer, token: s3cret-token-s3cret'),
    );
    const { code, stdout, stderr } = await infraInside(['plan', 'p.yaml', '--emulator'], { cwd });
    expect(code).toBe(0);
    const [name = ''] = readdirSync(join(cwd, '.infra/emulator/plans'));
    expect(readFileSync(join(cwd, '.infra/emulator/plans', name), 'utf8')).not.toContain('s3cret');
    expect(stdout + stderr).not.toContain('s3cret');
    expect(stdout).toContain('infra apply --emulator --confirm');
    const digest = name.replace('.json', '');
    expect(await infraInside(['apply', '--emulator', '--confirm', digest], { cwd })).toMatchObject({ code: 0 });
  });
});
