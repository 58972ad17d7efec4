import { expect, test } from 'vitest';
import type { EditedPassage, EditedValue, PlaybookEdit } from '../../../../src/core/documents/playbook-edit.ts';
import { playbookEditDocument, withPlaybookEdit } from '../../../../src/views/model/plan/playbook-edit.ts';
import { view } from '../../../../src/views/model/view.ts';

const SIZE: EditedValue = {
  address: 'disk',
  path: 'size',
  source: { file: 'a.yaml', line: 3, column: 7 },
  declared: 1,
  accepted: 2,
  leftAlone: null,
  sharedWith: [],
  dangers: [],
};

const editOf = (passages: readonly EditedPassage[] | null, parts: Partial<PlaybookEdit> = {}): PlaybookEdit => ({
  values: [SIZE],
  files: [{ path: 'a.yaml', passages }],
  isWritten: false,
  ...parts,
});
const EDIT = editOf([{ line: 3, before: ['size: 1'], after: ['size: 2'] }]);

const shown = (edit: PlaybookEdit, confirmation: string | null = null) =>
  withPlaybookEdit(view({ closing: ["the plan's closing"] }), edit, confirmation);
const shownValue = (parts: Partial<EditedValue>) =>
  shown({ values: [{ ...SIZE, ...parts }], files: [], isWritten: false });

test('a review lists the values and the diff, and a confirmed edit says that it is made', () => {
  expect(shown(EDIT)).toMatchObject({
    sections: [
      { title: 'To edit', entries: [{ name: 'a.yaml:3:7', text: 'disk: size is 2 live, and 1 here' }] },
      { title: 'Diff' },
    ],
    closing: ['The confirmation edits a.yaml.', "the plan's closing"],
  });
  expect(shown({ ...EDIT, isWritten: true })).toMatchObject({
    sections: [{ title: 'Edited' }, {}],
    closing: ['Edited a.yaml.', "the plan's closing"],
  });
});

test('an edit that adopts nothing closes with a command of its own', () => {
  expect(shown(EDIT, 'infra adopt').closing.at(-1)).toEqual({ command: 'infra adopt' });
});

test('neither a secret nor the lines that may hold one are shown', () => {
  expect(shownValue({ leftAlone: 'secret' }).sections).toMatchObject([{ entries: [{ text: 'disk: size differs' }] }]);
  const { sections, closing } = shown(editOf(null));
  expect(sections.map(({ title }) => title)).toEqual(['To edit']);
  expect(closing).toContainEqual(expect.stringMatching(/lines of \S+ are not shown, because they may hold a secret/));
});

test.each<[Partial<EditedValue>, string, boolean]>([
  [{ leftAlone: 'template' }, 'A template computes it', true],
  [{ leftAlone: 'shared', sharedWith: ['prod'] }, 'Stack prod uses this line too, so infra does not edit it.', true],
  [{ leftAlone: 'shared', sharedWith: ['a', 'b'], lacksOwnFile: true }, 'Give it a file of its own', true],
  [{ leftAlone: 'shared', sharedWith: ['prod'], accepted: null }, 'would remove it for prod too', true],
  [{ leftAlone: 'pending' }, 'never applied', false],
  [{ leftAlone: 'not_written', isUndeclared: true }, 'Declare it by hand', false],
])('a value with %j is left alone: "%s"; a warning of the next apply: %s', (parts, why, warns) => {
  const { sections, closing } = shownValue(parts);
  expect(sections).toMatchObject([
    { title: 'Left alone', entries: [{ status: 'deviates', remarks: [expect.stringContaining(why)] }] },
  ]);
  expect(JSON.stringify(closing).includes('the next apply reverts')).toBe(warns);
});

test('a danger that several values of a step cause is told once', () => {
  const value: EditedValue = { ...SIZE, dangers: [{ kind: 'public-access', path: 'acl', text: 'it is public' }] };
  expect(shown({ ...EDIT, values: [value, { ...value, path: 'acl' }] }).dangers).toMatchObject([
    { kind: 'public-access', name: 'disk', text: 'accepts: it is public' },
  ]);
});

test('the diff is unified and without context, and its new lines count the hunks before them', () => {
  const edit = editOf([
    { line: 2, before: ['same', 'old'], after: ['same', 'new', 'newer'] },
    { line: 9, before: ['gone'], after: [] },
  ]);
  expect(playbookEditDocument(edit)).toMatchObject({
    values: [{ address: 'disk', declared: 1, accepted: 2, left_alone: null, shared_with: [], dangers: [] }],
    files: ['a.yaml'],
    diff: '--- a.yaml\n+++ a.yaml\n@@ -3,1 +3,2 @@\n-old\n+new\n+newer\n@@ -9,1 +9,0 @@\n-gone\n',
    written: false,
  });
});
