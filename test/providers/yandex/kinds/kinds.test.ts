import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { ALL_KINDS } from '../../../../src/providers/yandex/actions.ts';
import { hooksOf } from '../../../../src/providers/yandex/hooks.ts';

const SOURCE = new URL('../../../../src/providers/yandex/', import.meta.url);
const TABLES = [
  ...['uses/unmanaged-usage', 'prices/formulas', 'import/auto-created'],
  ...['deletion/undeclarable-users', 'inputs/serverless', 'inputs/version-days', 'describe/action-tables'],
  // These relate Terraform's types to the kinds.
  ...['terraform/reads', 'terraform/records', 'terraform/translator', 'terraform/types', 'terraform/bucket-grants'],
  ...['terraform/staying', 'terraform/left-out-secrets'],
];

const filesIn = (folder: string) => readdirSync(new URL(folder, SOURCE)).filter((name) => name.endsWith('.ts'));

test('each file in kinds/ exports the kind of its name, and nothing else', () => {
  const files = ALL_KINDS.map(({ kind }) => `${kind.replaceAll('_', '-')}.ts`);
  expect(files.sort()).toEqual(filesIn('kinds').sort());
});

test('each file in kinds/hooks/ exports the hooks of the kind of its name', () => {
  const hooked = ALL_KINDS.filter(({ kind }) => Object.keys(hooksOf(kind)).length > 0);
  expect(hooked.map(({ kind }) => `${kind.replaceAll('_', '-')}.ts`).sort()).toEqual(filesIn('kinds/hooks').sort());
});

/** The checks of a machine's address and files, which no hook covers. May only shrink. */
const STILL_KNOW_THE_MACHINE = ['checks/assess-write.ts', 'checks/exclusive-uses.ts', 'link/inputs-from-results.ts'];

test('no file outside kinds/, terraform/ and prices/ imports from machine/', () => {
  const importers = readdirSync(SOURCE, { recursive: true, encoding: 'utf8' })
    .filter((file) => file.endsWith('.ts') && !/^(kinds|terraform|prices|machine)\//.test(file))
    .filter((file) => /'[./]+\/machine\//.test(readFileSync(new URL(file, SOURCE), 'utf8')));
  expect(importers.sort()).toEqual(STILL_KNOW_THE_MACHINE);
});

test('no file outside kinds/ imports or names a kind, except the tables that relate several kinds', () => {
  const mention = new RegExp(`kinds/(?!hooks/\\*)[a-z]|'(${ALL_KINDS.map(({ kind }) => kind).join('|')})'`);
  const others = readdirSync(SOURCE, { recursive: true, encoding: 'utf8' }).filter(
    (file) =>
      file.endsWith('.ts') && !/^(terraform\/)?kinds\//.test(file) && !TABLES.includes(file.replace(/\.ts$/, '')),
  );
  // These name an input, doctor's trial list, a sort of finding, and the commands of services that have no kind.
  const codeOf = (file: string) =>
    readFileSync(new URL(file, SOURCE), 'utf8').replace(
      /(reference\(|listResources\(|itemNaming\('\w+', )'\w+'|about === '\w+'|command: \[.*?\]/g,
      '',
    );
  expect(others.filter((file) => mention.test(codeOf(file)))).toEqual([]);
});

test.each(ALL_KINDS)('$kind is imported after its dependencies, and deleted before them', ({ order, dependencies }) => {
  for (const { kind } of dependencies) {
    expect(order.import).toBeGreaterThan(kind.order.import);
    expect(order.delete).toBeLessThan(kind.order.delete);
  }
});

test('the kinds that hold data, and so are protected by default', () => {
  expect(ALL_KINDS.flatMap(({ kind, data }) => (data === 'protected' ? kind : [])).sort()).toEqual([
    'disk',
    'kms_key',
    'kubernetes_cluster',
    'lockbox_secret',
    'logging_group',
    'postgresql_cluster',
    'postgresql_database',
    'registry',
    'resourcemanager_folder',
    'storage_bucket',
    'ydb_database',
  ]);
});
