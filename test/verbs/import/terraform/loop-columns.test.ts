import { expect, test } from 'vitest';
import { type ColumnStyle, PLAIN_COLUMNS, SHORT_COLUMNS } from '../../../../src/verbs/import/terraform/loop-columns.ts';

/** The first text, with `<column>` in place of each piece that differs. */
function cut(style: ColumnStyle, texts: readonly string[]): string {
  const pieces = style.piecesOf(texts, ['name']);
  expect(texts.map((_, index) => pieces.map((piece) => piece.texts[index]).join(''))).toEqual(texts);
  return pieces.map((piece) => (new Set(piece.texts).size > 1 ? `<${piece.path.join()}>` : piece.texts[0])).join('');
}

test.each([
  [['projects/p/topics/a', 'projects/p/topics/b'], 'projects/p/topics/<name>'],
  [['regions/eu/subnetworks/a', 'regions/us/subnetworks/b'], 'regions/<region>/subnetworks/<name>'],
  [['b/one/o/a', 'b/two/o/b'], 'b/<bucket>/o/<name>'],
  [['projects/p/topics/a', 'projects/q'], 'projects/<name>'],
  [['roles/viewer', 'roles/editor'], '<name>'],
  [['pool[web/app]', 'pool[api/app]'], 'pool[<name>/app]'],
  [['topics/a b', 'topics/c d'], '<name>'],
])('the short form cuts %j as %s', (texts, form) => {
  expect(cut(SHORT_COLUMNS, texts)).toBe(form);
});

test('the plain form keeps only a shared path out of the column', () => {
  expect(cut(PLAIN_COLUMNS, ['projects/p/topics/a', 'projects/p/topics/b'])).toBe('projects/p/topics/<name>');
  expect(cut(PLAIN_COLUMNS, ['projects/p/topics/a', 'projects/q/topics/b'])).toBe('<name>');
});

test.each([
  [['input', 'name'], ['name']],
  [['input', 'logConfig', 'enable'], ['logConfigEnabled']],
  [
    ['input', 'disk', 'sizeGb'],
    ['sizeGb', 'diskSizeGb'],
  ],
])('a short column for %j may be named %j', (path, names) => {
  expect(SHORT_COLUMNS.namesOf(path)).toEqual(names);
});

test('the short form splits only a list of one map', () => {
  expect([[[{}]], [[{}, {}]]].map(SHORT_COLUMNS.splitsList)).toEqual([true, false]);
});
