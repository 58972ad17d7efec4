import type { FieldMemory, ProviderFact, UnsentEdit } from '../../core/log/facts.ts';
import { isAtOrBelow } from '../../core/value-paths.ts';
import { jsonEquals } from '../../core/values/value.ts';
import type { DecidedStep } from '../step-run.ts';
import { ownEntry } from './log-entries.ts';

/** Gives the fact the step's open edits, in the place of any that it has copied from an earlier fact. */
export function withOpenEdits(run: DecidedStep, fact: ProviderFact): ProviderFact {
  if (fact.verb === 'delete' || (run.openEdits.length === 0 && fact.memory === undefined)) return fact;
  const { unsent: _earlier, ...memory } = withoutAccepted(run, fact.memory ?? {});
  return { ...fact, memory: run.openEdits.length === 0 ? memory : { ...memory, unsent: unsentOf(run) } };
}

/** An adoption that ends the open edit of a dropped field lets go of that field. A secret stays known as one. */
function withoutAccepted(run: DecidedStep, memory: FieldMemory): FieldMemory {
  if (run.history?.converges || memory.dropped === undefined) return memory;
  const ended = ownEntry(run)?.memory?.unsent?.filter(({ path }) => run.openEdits.every((open) => open.path !== path));
  const dropped = memory.dropped.flatMap((field) => {
    if (!ended?.some(({ path }) => isAtOrBelow(field.path, path))) return field;
    return field.secret ? { ...field, is_left: true as const } : [];
  });
  const { dropped: _all, ...others } = memory;
  return dropped.length === 0 ? others : { ...others, dropped };
}

/** Whether an edit has opened or ended since the last fact. */
export function changesOpenEdits(run: DecidedStep): boolean {
  const logged = ownEntry(run)?.memory?.unsent;
  return logged === undefined ? run.openEdits.length > 0 : !jsonEquals(unsentOf(run), logged);
}

function unsentOf({ openEdits }: DecidedStep): readonly UnsentEdit[] {
  return openEdits.map(({ path, keys, former }) => ({ path, keys, former }));
}
