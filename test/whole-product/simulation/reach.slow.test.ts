import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { infraInside } from '../../support/program/cli-host.ts';
import { ROOT } from '../../support/program/cli-process.ts';
import GUARDS from './guards.json' with { type: 'json' };
import { KINDS } from './kinds/catalogue.ts';
import { LOOPS } from './kinds/kind.ts';
import { UNDRAWN } from './kinds/undrawn.ts';
import { EXCEPTIONS } from './oracle/exceptions.ts';

test('simulated runs draw on each kind that is known in depth, each Yandex kind and each write loop', async () => {
  const { stdout } = await infraInside(['schema', 'playbook']);
  const known = new Set(stdout.match(/(?<=")(google|yandex)\.[\w.]+\.(ensure|link|enable|ensure_binding)(?=")/g));
  expect(known.size).toBeGreaterThan(120);
  expect([...known].filter((action) => !KINDS.some((kind) => kind.action === action)).sort()).toEqual(
    UNDRAWN.map(({ action }) => action).sort(),
  );
  expect(new Set(KINDS.map(({ loop }) => loop))).toEqual(new Set(LOOPS));
  expect(new Set(KINDS.map(({ id }) => id)).size).toBe(KINDS.length);
});

test('of the source, the simulation imports only the emulators and the entry of the command line', () => {
  const folder = join(ROOT, 'test/whole-product/simulation');
  const imports = readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((file) => file.endsWith('.ts'))
    .flatMap((file) =>
      (readFileSync(join(folder, file), 'utf8').match(/(?<=from '[./]+)src\/[^']+/g) ?? []).map(
        (path) => `${file}: ${path}`,
      ),
    );
  expect(imports.filter((line) => !/^world\/[\w-]+\.ts: src\/emulator\//.test(line))).toEqual([
    'world/machine.ts: src/cli/host/host.ts',
    'world/machine.ts: src/cli/program.ts',
    'world/machine.ts: src/providers/command-runner.ts',
  ]);
});

test.each(Object.entries(GUARDS))('the text of the guard %s stands once in its file', (_name, { file, text }) => {
  expect(readFileSync(join(ROOT, file), 'utf8').split(text)).toHaveLength(2);
});

test('the safety page names each exception of the oracle in bold', () => {
  const page = readFileSync(join(ROOT, 'docs/safety.md'), 'utf8').toLowerCase();
  expect(Object.keys(EXCEPTIONS).filter((name) => !page.includes(`**${name}**`))).toEqual([]);
});
