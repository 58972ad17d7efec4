// The edit of `adopt --write`, for people and as JSON.

import { diffArrays } from 'diff/lib/diff/array.js';
import { stacksText, yamlValue } from '../../../core/advised-edits.ts';
import { dangerNames, ranked } from '../../../core/changes/dangers.ts';
import { distinctBy } from '../../../core/distinct.ts';
import type { EditedPassage, EditedValue, EditObstacle, PlaybookEdit } from '../../../core/documents/playbook-edit.ts';
import { isLongText } from '../../../core/text/inline-value.ts';
import { withValue } from '../../../core/value-paths.ts';
import { isJsonObject, type Json, type JsonObject } from '../../../core/values/value.ts';
import { count, escapeText, position } from '../../text.ts';
import { valueText } from '../values.ts';
import { type Entry, entry, type Line, type Section, type View } from '../view.ts';

const WHY_LEFT_ALONE: Readonly<Record<EditObstacle, string>> = {
  secret: 'It may be a secret.',
  template: 'A template computes it, or the live value would be read as one.',
  shared: 'Its source is used elsewhere too, or does not take the live value.',
  not_in_your_files: 'It comes from the command line, a package or a shipped module.',
  not_written: 'The playbook does not write it in this form.',
  pending: 'The declared value was never applied. It stays, and the next apply replaces the live value with it.',
};

/** `confirmation` is the command that makes the edit, where the plan's view has none because nothing is adopted. */
export function withPlaybookEdit(shown: View, edit: PlaybookEdit, confirmation: string | null): View {
  const listed = (title: string, values: readonly EditedValue[]): readonly Section[] =>
    values.length === 0 ? [] : [{ layout: 'list', title, entries: values.map(valueEntry) }];
  const details = diffLines(edit).map(escapeText);
  const diff: Section = { layout: 'verbatim', title: 'Diff', entries: [entry('diff', { details })] };
  const edited = edit.values.filter(({ leftAlone }) => leftAlone === null);
  const leftAlone = edit.values.filter((value) => value.leftAlone !== null);
  const ofSteps = edit.values.filter(({ isUndeclared }) => !isUndeclared);
  // The plan itself names the dangers of the values that it adopts, but not those of an earlier adoption.
  const named = new Set(shown.dangers.map(({ kind, name }) => `${kind} ${name}`));
  const further = distinctDangerLines(ofSteps).filter(({ kind, name }) => !named.has(`${kind} ${name}`));
  const isOnlyEdit = confirmation !== null && edit.files.length > 0;
  return {
    ...shown,
    sections: [
      ...shown.sections,
      ...listed(edit.isWritten ? 'Edited' : 'To edit', edited),
      ...(details.length > 0 ? [diff] : []),
      ...listed('Left alone', leftAlone),
    ],
    dangers: ranked([...shown.dangers, ...further]),
    closing: [
      ...linesToAdd(edit.values),
      ...closingLines(
        edit,
        ofSteps.filter((value) => value.leftAlone !== null && value.leftAlone !== 'pending').length,
      ),
      ...(isOnlyEdit ? ['To make exactly this edit:', { command: confirmation }] : shown.closing),
    ],
  };
}

function valueEntry(value: EditedValue): Entry {
  const { address, path, source, declared, accepted, leftAlone, dangers, isUndeclared } = value;
  const here = isUndeclared ? 'not declared' : valueText(declared);
  // The step's own entry has the changed lines of a long text.
  const omitsValues = leftAlone === 'secret' || [accepted, declared].some(isLongText);
  const values = omitsValues ? 'differs' : `is ${valueText(accepted)} live, and ${here} here`;
  return entry(position(source), {
    text: `${escapeText(address)}: ${escapeText(path)} ${values}`,
    sign: leftAlone === null ? '~' : '!',
    ink: 'change',
    status: leftAlone === null ? 'changes' : 'deviates',
    rule: leftAlone === null ? 'edit' : 'left-alone',
    remarks: [
      ...(leftAlone === null ? [] : [whyLeftAlone(value, leftAlone)]),
      ...(isUndeclared ? [] : dangers.map(({ text }) => `Dangerous: ${escapeText(text)}.`)),
    ],
    source,
  });
}

function whyLeftAlone(value: EditedValue, obstacle: EditObstacle): string {
  if (value.isUndeclared)
    return `Once it is adopted, neither the playbook nor drift shows it.${value.addition ? '' : ' Declare it by hand to keep it in view.'}`;
  if (value.addition) return 'The step does not declare it, and so has its default.';
  if (value.isOfFile && obstacle === 'not_written')
    return "It describes a file, which infra does not edit. Copy the live change into the file, then update the step's digest if it has one.";
  return value.sharedWith.length > 0 ? sharedWords(value) : WHY_LEFT_ALONE[obstacle];
}

function sharedWords({ sharedWith: stacks, accepted, lacksOwnFile }: EditedValue): string {
  const names = escapeText(stacks.join(', '));
  if (accepted === null) return `Removing it would remove it for ${names} too.`;
  const readers = stacks.length === 1 ? `Stack ${names} uses` : `Stacks ${names} use`;
  if (lacksOwnFile)
    return `${readers} this line too, and this stack shares its files of variables. Give it a file of its own, which then takes the override.`;
  return `${readers} this line too, so infra does not edit it. Make the value a variable, and set it in this stack's file of variables.`;
}

/** One block for each map of a step, so that no key is added twice. */
function linesToAdd(values: readonly EditedValue[]): readonly Line[] {
  const additions = values.flatMap(({ address, accepted, addition }) =>
    addition ? { address, accepted, ...addition } : [],
  );
  return [...Map.groupBy(additions, ({ address, under }) => `${address} ${under}`).values()].flatMap((alike) => {
    const { address = '', under = '', otherStacks = [] } = alike[0] ?? {};
    const members = alike.reduce<JsonObject>((all, { keys, accepted }) => withValue(all, keys, accepted), {});
    const lines = Object.entries(members).map(([key, member]) => `  ${flowYaml(key)}: ${flowYaml(member)}`);
    const place = `under ${under === '' ? 'input' : `input.${under}`} in the step ${address}`;
    const reach = otherStacks.length === 0 ? '' : ` (it reaches ${stacksText(otherStacks)} too)`;
    const subject = alike.length === 1 ? 'value' : 'values';
    return [
      escapeText(`To declare the ${subject}, add this ${place}${reach}:`),
      { snippet: lines.map(escapeText).join('\n') },
    ];
  });
}

function flowYaml(value: Json): string {
  if (Array.isArray(value)) return `[${value.map(flowYaml).join(', ')}]`;
  if (!isJsonObject(value)) return typeof value === 'string' ? yamlValue(value) : JSON.stringify(value);
  const members = Object.entries(value).map(([key, member]) => `${flowYaml(key)}: ${flowYaml(member)}`);
  return members.length === 0 ? '{}' : `{ ${members.join(', ')} }`;
}

/** Several values of a step may cause one danger. */
function distinctDangerLines(values: readonly EditedValue[]): View['dangers'] {
  return distinctBy(values.flatMap(dangerLines), (line) => `${line.name} ${line.text}`);
}

function dangerLines({ address, source, dangers }: EditedValue): View['dangers'] {
  const name = escapeText(address);
  return dangers.map(({ kind, text }) => ({ kind, name, text: `accepts: ${escapeText(text)}`, parts: [name], source }));
}

function closingLines({ files, isWritten }: PlaybookEdit, leftAlone: number): readonly Line[] {
  const paths = files.map(({ path }) => escapeText(path)).join(', ');
  const hidden = files.flatMap(({ path, passages }) => (passages === null ? escapeText(path) : [])).join(', ');
  return [
    ...(files.length === 0 ? [] : [isWritten ? `Edited ${paths}.` : `The confirmation edits ${paths}.`]),
    ...(hidden === '' ? [] : [`The edited lines of ${hidden} are not shown, because they may hold a secret.`]),
    ...(leftAlone === 0
      ? []
      : [
          {
            warning: `${count(leftAlone, 'value')} left alone: edit by hand too, or the next apply reverts the cloud.`,
          },
        ]),
  ];
}

/** A unified diff without context. */
function diffLines({ files }: PlaybookEdit): readonly string[] {
  return files.flatMap(({ path, passages }) =>
    passages === null ? [] : [`--- ${path}`, `+++ ${path}`, ...hunkLines(passages)],
  );
}

interface Hunk {
  readonly oldLine: number;
  readonly newLine: number;
  readonly removed: string[];
  readonly added: string[];
}

/** Only the passages are compared, since a comparison takes quadratic time in the number of changed lines. */
function changesIn({ line, before, after }: EditedPassage): readonly Omit<Hunk, 'newLine'>[] {
  let next = line;
  return diffArrays([...before], [...after]).flatMap(({ value: lines, removed, added }) => {
    const oldLine = next;
    if (!added) next += lines.length;
    if (removed) return { oldLine, removed: lines, added: [] };
    return added ? { oldLine, removed: [], added: lines } : [];
  });
}

/** Changes that touch each other form one hunk. */
function hunksOf(passages: readonly EditedPassage[]): readonly Hunk[] {
  const hunks: Hunk[] = [];
  let growth = 0;
  for (const { oldLine, removed, added } of passages.flatMap(changesIn)) {
    const last = hunks.at(-1);
    const isAdjacent = last !== undefined && last.oldLine + last.removed.length === oldLine;
    const hunk: Hunk = isAdjacent ? last : { oldLine, newLine: oldLine + growth, removed: [], added: [] };
    if (!isAdjacent) hunks.push(hunk);
    for (const line of removed) hunk.removed.push(line);
    for (const line of added) hunk.added.push(line);
    growth += added.length - removed.length;
  }
  return hunks;
}

function hunkLines(passages: readonly EditedPassage[]): readonly string[] {
  const range = (first: number, { length }: readonly string[]) => `${length === 0 ? first - 1 : first},${length}`;
  return hunksOf(passages).flatMap(({ oldLine, newLine, removed, added }) => [
    `@@ -${range(oldLine, removed)} +${range(newLine, added)} @@`,
    ...removed.map((line) => `-${line}`),
    ...added.map((line) => `+${line}`),
  ]);
}

export function playbookEditDocument(edit: PlaybookEdit) {
  return {
    values: edit.values.map(({ address, path, declared, accepted, source, leftAlone, sharedWith, dangers }) => ({
      address,
      path,
      declared,
      accepted,
      source: { file: source.file, line: source.line, column: source.column },
      left_alone: leftAlone,
      shared_with: sharedWith,
      dangers: dangerNames(dangers),
    })),
    files: edit.files.map(({ path }) => path),
    diff: diffLines(edit)
      .map((line) => `${line}\n`)
      .join(''),
    written: edit.isWritten,
  };
}
