// Several held resources share one table. The report's ending has the edits that let them go.

import { hintText } from '../../core/command-hints.ts';
import { compareText } from '../../core/graph.ts';
import { addressList } from '../model/plan/stopped-steps.ts';
import { WIDEST_STEP } from '../model/resource-names.ts';
import { type Entry, type EntrySection, entry, type StepEntry } from '../model/view.ts';
import { alignColumns, displayWidth } from '../text.ts';
import type { Room } from './wrap-lines.ts';

export function protectedAmong(steps: readonly (Entry | StepEntry)[]): readonly StepEntry[] {
  const rows = steps.filter((item) => 'step' in item).filter(({ protectedFor }) => protectedFor !== undefined);
  return rows.length > 1 ? rows.toSorted((a, b) => compareText(a.name, b.name)) : [];
}

export function protectedTable(
  rows: readonly StepEntry[],
  labelOf: (name: string) => string,
  room: Room,
): EntrySection {
  const starts = alignColumns(
    rows.map(({ name, protectedFor = '' }) => [name, protectedFor]),
    WIDEST_STEP,
  );
  const withSubjects = (subjectOf: (row: StepEntry) => string) =>
    rows.map((row, at) => entry(starts[at]?.join('  ') ?? '', { text: subjectOf(row), sequel: row.sequel }));
  const whole = withSubjects(({ subject }) => subject);
  const fits = !room.hasWindow || whole.every(({ name, text }) => displayWidth(`  ${name}  ${text}`) <= room.width);
  const entries = fits ? whole : withSubjects(({ subject }) => subject.replace(/"[^" ]*\/([^" ]+)"/, '$1'));
  const waiting = rows.filter(({ alsoKeptBy }) => alsoKeptBy !== undefined);
  // A secret's version stays with the secret, so a chain of keepers may lead back to a waiting row.
  const keepers = [...new Set(waiting.map(({ alsoKeptBy = '' }) => labelOf(alsoKeptBy)))].filter(
    (keeper) => !waiting.some(({ name }) => name === keeper),
  );
  const names = hintText(addressList(waiting.map(({ name }) => name)));
  const later = `${names} can't go before ${keepers.join(', ') || 'the others'}, so plan again after the edits below.`;
  const undeclared = rows.filter(({ diagnostics }) => diagnostics.some(({ code }) => code === 'NOT_PRUNED'));
  const which = undeclared.length === rows.length ? 'them' : hintText(addressList(undeclared.map(({ name }) => name)));
  const notes = [
    ...(waiting.length === 0 ? [] : [later]),
    ...(undeclared.length === 0 ? [] : [`No step declares ${which} any more [NOT_PRUNED].`]),
  ];
  const title = 'Held, because they are protected';
  return { layout: 'names', ink: 'warning', title, entries, note: notes.join(' ') || undefined };
}
