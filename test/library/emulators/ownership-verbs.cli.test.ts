import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, describe, expect, it } from 'vitest';
import { runInfra } from '../../support/program/cli-host.ts';
import { folderWithPlaybook } from '../../support/program/playbook-folder.ts';

const FOLDER = 'google:cloudresourcemanager:folder:organizations/123456789012/shared';

let cwd = '';
beforeEach(() => {
  cwd = folderWithPlaybook();
});

const run = (argv: readonly string[], input = '') => runInfra([...argv, '--emulator'], { cwd, input });
const jsonOnEmulator = async (argv: readonly string[]) => {
  const { code, stdout } = await run([...argv, '--format', 'json']);
  return { code, document: JSON.parse(stdout) };
};

async function applyOnEmulator(): Promise<void> {
  const { document } = await jsonOnEmulator(['plan', 'p.yaml']);
  expect((await run(['apply', '--confirm', document.digest])).code).toBe(0);
}

describe('against the embedded emulator', () => {
  it('inspects applied resources, with and without their playbook', async () => {
    await applyOnEmulator();
    expect(await jsonOnEmulator(['drift', 'p.yaml'])).toMatchObject({
      code: 0,
      document: { target: 'emulator', summary: { in_sync: 1 } },
    });
    expect(await jsonOnEmulator(['drift'])).toMatchObject({ code: 0, document: { summary: { in_sync: 1 } } });
    expect(await jsonOnEmulator(['orphans', 'p.yaml', '--grants'])).toMatchObject({
      code: 0,
      document: { orphans: [], stack: '<unscoped>' },
    });
    expect(await jsonOnEmulator(['log', 'owned'])).toMatchObject({
      document: { owned: [{ urn: FOLDER, stack: '<unscoped>' }] },
    });
    expect(await jsonOnEmulator(['log', 'verify'])).toMatchObject({ document: { ok: true, rows: 4 } });
    expect((await jsonOnEmulator(['why', FOLDER])).document.history).toHaveLength(3);
    expect(
      (await jsonOnEmulator(['inventory', '--from', 'organizations/123456789012'])).document.resources,
    ).toHaveLength(1);
    const imported = await run(['import', '--no-short', '--from', 'organizations/123456789012']);
    writeFileSync(join(cwd, 'imported.yaml'), imported.stdout);
    expect((await jsonOnEmulator(['plan', 'imported.yaml'])).document.summary).toMatchObject({ none: 1, create: 0 });
  });

  it('adopts, forgets and destroys', async () => {
    await applyOnEmulator();
    expect((await run(['adopt', 'p.yaml'])).stdout).toContain('Nothing to adopt');
    const { document } = await jsonOnEmulator(['forget', FOLDER]);
    const given = await run(['forget', FOLDER, '--confirm', document.digest]);
    expect(given.stdout).toContain('the resource was not touched');
    const rows = (await jsonOnEmulator(['log', 'verify'])).document.rows;
    const again = await run(['forget', FOLDER, '--confirm', document.digest]);
    expect(again).toMatchObject({ code: 0, stdout: expect.stringContaining('already forgotten under this digest') });
    expect((await jsonOnEmulator(['log', 'verify'])).document.rows).toBe(rows);
    expect((await run(['forget', FOLDER, '--confirm', '0'.repeat(64)])).code).toBe(5);
    expect(await jsonOnEmulator(['orphans', 'p.yaml'])).toMatchObject({ code: 0 });
    expect((await run(['forget', FOLDER])).code).toBe(5);
    const adoption = await jsonOnEmulator(['adopt', 'p.yaml']);
    expect((await run(['adopt', 'p.yaml', '--confirm', adoption.document.digest])).code).toBe(0);
    const { code, stdout } = await run(['destroy', 'p.yaml']);
    expect(code).toBe(0);
    expect(stdout).toContain('protected');
  });

  it("apply refuses an adoption's digest and says why", async () => {
    await applyOnEmulator();
    const { document } = await jsonOnEmulator(['forget', FOLDER]);
    await run(['forget', FOLDER, '--confirm', document.digest]);
    const adoption = await jsonOnEmulator(['adopt', 'p.yaml']);
    const refused = await run(['apply', '--confirm', adoption.document.digest]);
    expect(refused.code).toBe(5);
    expect(refused.stderr.replaceAll(/\s+/g, ' ')).toContain('infra adopt p.yaml --emulator --confirm');
  });
});

it('fails in Markdown where Markdown was asked for', async () => {
  const { code, stdout } = await run(['drift', 'none.yaml', '--format', 'markdown']);
  expect(code).toBe(3);
  expect(stdout).toContain('### <code>infra drift</code> failed');
  expect((await run(['exec', 'p.yaml', '--format', 'markdown'])).code).toBe(3);
});

it('writes nothing but what was asked for', async () => {
  await applyOnEmulator();
  const log = readFileSync(join(cwd, '.infra/emulator/eventlog.jsonl'), 'utf8');
  for (const argv of [
    ['drift', 'p.yaml'],
    ['orphans', 'p.yaml'],
    ['log', 'show'],
    ['adopt', 'p.yaml'],
    ['destroy', 'p.yaml'],
  ])
    await run(argv);
  expect(readFileSync(join(cwd, '.infra/emulator/eventlog.jsonl'), 'utf8')).toBe(log);
});
