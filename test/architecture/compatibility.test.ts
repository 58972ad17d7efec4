import { expect, test } from 'vitest';
import { read } from './source-files.ts';

/** Each statement's text, and the items under it. */
const STATEMENTS = read('test/whole-product/compatibility/README.md')
  .split(/^- /m)
  .slice(1)
  .map((block) => ({ text: block.split('\n')[0], items: captures(block, /^ {2}- (.*)/gm) }));
const ITEMS = STATEMENTS.flatMap(({ items }) => items);

const TEST = /^`(test\/.+\.test\.ts)`: (.+)/;
const DIFFERENCE = /^Differs: (.+)/;

function captures(text: string, pattern: RegExp): string[] {
  return [...text.matchAll(pattern)].map((match) => match.at(-1) ?? '');
}

/** The strings that open a call or a row of a table. None if the file skips a test. */
function titlesIn(file: string): string[] {
  const code = read(file).replace(/^\s*\/\/.*/gm, '');
  return /\b(it|test|describe)[.\w]*\.(skip|todo|fails)\b/.test(code) ? [] : captures(code, /[([]\s*(['"])(.+?)\1,/g);
}

/** The first cells of the table under a heading. */
function rowsUnder(page: string, heading: string): string[] {
  const section = read(page).split(`\n## ${heading}\n`)[1]?.split('\n## ')[0] ?? '';
  return captures(section, /^\| (.+?) \|/gm).slice(1);
}

test('each statement of NoETL and F-Layer names a test or a difference, and nothing else', () => {
  const isNamed = (item: string) => TEST.test(item) || DIFFERENCE.test(item);
  expect(STATEMENTS.filter(({ items }) => items.length === 0 || !items.every(isNamed))).toEqual([]);
});

test('each test that test/whole-product/compatibility/README.md names exists', () => {
  const gone = ITEMS.filter((item) => {
    const [, file, title = ''] = TEST.exec(item) ?? [];
    return file !== undefined && !titlesIn(file).includes(title);
  });
  expect(gone).toEqual([]);
});

test('test/whole-product/compatibility/README.md and the manual name the same differences', () => {
  const listed = [
    ...rowsUnder('docs/guides/noetl.md', 'What differs'),
    ...rowsUnder('docs/reference/yandex.md', 'Coming from F-Layer'),
  ];
  expect(listed).not.toEqual([]);
  expect(new Set(ITEMS.flatMap((item) => DIFFERENCE.exec(item)?.[1] ?? []))).toEqual(new Set(listed));
});
