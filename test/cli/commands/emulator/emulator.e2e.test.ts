import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { infraInside } from '../../../support/program/cli-host.ts';
import { ensureBuilt, startInfra } from '../../../support/program/cli-process.ts';
import { folderWithPlaybook } from '../../../support/program/playbook-folder.ts';
import { planned, tree } from '../../../support/scenes/emulated-plan.ts';

beforeAll(ensureBuilt);

let cwd = '';
beforeEach(() => {
  cwd = folderWithPlaybook();
});

describe('infra emulator', () => {
  it('reset removes the resources that --emulator created', async () => {
    await infraInside(['apply', '--emulator', '--confirm', await planned(cwd)], { cwd });
    expect(tree(cwd)).toContain('.infra/emulator/google.json');
    expect(await infraInside(['emulator', 'reset'], { cwd })).toMatchObject({ code: 0, stdout: '' });
    expect(tree(cwd)).toEqual(['.infra/.gitignore', 'p.yaml']);
  });

  it('serves until it is stopped', async () => {
    writeFileSync(join(cwd, 'seed.yaml'), 'organizations: [{ id: "123456789012", displayName: acme.example }]\n');
    const { child, ended } = startInfra(['emulator', 'google', '--seed', 'seed.yaml'], { cwd });
    const url = await new Promise<string>((resolve) =>
      child.stdout?.once('data', (text: string) => resolve(text.trim())),
    );
    const answer = await fetch(`${url}/v3/organizations/123456789012`, { headers: { authorization: 'Bearer any' } });
    expect(await answer.json()).toMatchObject({ displayName: 'acme.example' });
    child.kill('SIGTERM');
    expect(await ended).toMatchObject({ code: 0, stdout: `${url}\n` });
  });

  it.each([
    ['no seed at all', 'x', '--seed seed.yaml'],
    ['a key of its own', 'organisations: []', '--seed seed.yaml'],
    ['a malformed id', 'organizations: [{ id: acme, displayName: acme }]', 'organizations.0.id'],
  ])('refuses a seed: %s', async (_name, text, expected) => {
    writeFileSync(join(cwd, 'seed.yaml'), text);
    const { code, stderr } = await infraInside(['emulator', 'google', '--seed', 'seed.yaml'], { cwd });
    expect(code).toBe(3);
    expect(stderr).toContain(expected);
  });
});
