import { readFileSync } from 'node:fs';
import { runInNewContext } from 'node:vm';
import { expect, test } from 'vitest';

/** How each row begins, with its file in src/playbook and its constant. */
const LIMITS = [
  ['Steps in a playbook', 'steps/loops.ts', 'MAX_STEPS'],
  ['Size of one file', 'files/read-bytes.ts', 'MAX_BYTES'],
  ['Uses of modules', 'modules/instance.ts', 'MAX_USES'],
  ['Levels of modules', 'modules/read.ts', 'MAX_DEPTH'],
  ['Levels of YAML', 'yaml/reader-rules.ts', 'MAX_DEPTH'],
  ['Folders', 'files/globs.ts', 'MOST_FOLDERS'],
  ['Files in a fileset', 'files/fileset-walk.ts', 'MOST_FILES'],
  ['Size of a fileset', 'files/fileset-walk.ts', 'MOST_BYTES'],
  ['Files in an archive', 'files/input-reader.ts', 'MOST_PACKED_FILES'],
  ['Size of an archive', 'files/input-reader.ts', 'MOST_PACKED_BYTES'],
  ['Values in a JSON', 'yaml/large-json.ts', 'MAX_VALUES'],
  ['Dependencies', 'steps/order.ts', 'MAX_EDGES'],
  ['Characters in a loop', 'steps/loops.ts', 'MAX_KEY'],
  ['Characters in an expression', 'template/compiler.ts', 'MAX_EXPRESSION'],
  ['Characters in a regular', 'template/regex-filters.ts', 'MAX_PATTERN'],
  ['Operations of an expression', 'template/cost-budget.ts', 'MAX_STEPS'],
  ['Text that an expression produces', 'template/cost-budget.ts', 'MAX_OUTPUT'],
] as const;
const UNITS: Readonly<Record<string, number>> = { MiB: 2 ** 20, GiB: 2 ** 30 };

const read = (path: string) => readFileSync(new URL(`../../${path}`, import.meta.url), 'utf8');

/** From the source's text, since most of the constants are private to their files. */
function constantOf(file: string, name: string): unknown {
  const [, arithmetic = ''] = new RegExp(`const ${name} = ([\\d_ *<]+);`).exec(read(`src/playbook/${file}`)) ?? [];
  return runInNewContext(arithmetic);
}

test('each number of docs/reference/limits.md is that of its constant', () => {
  const rows = [...read('docs/reference/limits.md').matchAll(/^\| (.+) \| ([\d,]+) ?(\w*) \|$/gm)].map(
    ([, limit, digits = '', unit = '']) => [limit, Number(digits.replaceAll(',', '')) * (UNITS[unit] ?? 1)],
  );
  expect(rows).toEqual(LIMITS.map(([start, file, name]) => [expect.stringContaining(start), constantOf(file, name)]));
});
