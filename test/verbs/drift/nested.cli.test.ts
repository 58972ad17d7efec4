import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { openNested, outerWith } from '../../support/scenes/nested-folders.ts';

describe('drift', () => {
  it('finds nested resources with and without their playbook, but not from another log', async () => {
    const { cwd, jsonOnEmulator, applyForHead } = openNested();
    await applyForHead();
    expect(await jsonOnEmulator(['drift', 'p.yaml', '--stack', 'prod'])).toMatchObject({
      code: 0,
      document: { summary: { in_sync: 3 } },
    });
    const blind = await jsonOnEmulator(['drift', 'p.yaml', '--eventlog', 'none.jsonl']);
    expect(blind.code).toBe(3);
    writeFileSync(join(cwd, 'empty.jsonl'), '');
    const unowned = await jsonOnEmulator(['drift', 'p.yaml', '--eventlog', 'empty.jsonl']);
    expect(unowned).toMatchObject({ code: 2, document: { summary: { untracked: 3, in_sync: 0 } } });
  });

  it('applies an ignore of infra.yaml, with its reason, until it expires', async () => {
    const { cwd, run, jsonOnEmulator, applyForHead } = openNested();
    await applyForHead();
    writeFileSync(
      join(cwd, 'q.yaml'),
      outerWith('').replace('display_name: outer', 'display_name: other, was: { display_name: outer }'),
    );
    const { document } = await jsonOnEmulator(['plan', 'q.yaml', '--eventlog', 'other.jsonl']);
    expect((await run(['apply', 'q.yaml', '--confirm', document.digest, '--eventlog', 'other.jsonl'])).code).toBe(0);
    const target = ['--target', 'outer'];
    expect(await jsonOnEmulator(['drift', 'p.yaml', ...target])).toMatchObject({
      code: 2,
      document: { resources: [{ drift: 'modified', fields: ['display_name'], ignored: null }] },
    });
    const ignoring = (until: string) =>
      writeFileSync(
        join(cwd, 'infra.yaml'),
        `ignore: [{ urn: "google:*outer", field: display_name, reason: by hand, until: ${until} }]\n`,
      );
    ignoring('2999-01-01');
    expect(await jsonOnEmulator(['drift', 'p.yaml', ...target])).toMatchObject({
      code: 0,
      document: { resources: [{ ignored: 'by hand' }], summary: { ignored: 1 } },
    });
    ignoring('2000-01-01');
    expect((await jsonOnEmulator(['drift', 'p.yaml', ...target])).code).toBe(2);
  });
});
