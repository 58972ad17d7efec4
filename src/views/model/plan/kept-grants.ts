// The parts of policies that a plan's authoritative steps leave alone.
import type { Plan } from '../../../core/documents/plan.ts';
import { escapeText } from '../../text.ts';
import { type EntrySection, entry, list } from '../view.ts';

export function keptSections({ kept = [] }: Pick<Plan, 'kept'>, verbose: boolean): readonly EntrySection[] {
  return (verbose ? kept : []).map(({ why, what }) =>
    list(
      `Kept: ${why}`,
      'dim',
      what.map((text) => entry(escapeText(text))),
    ),
  );
}

export function keptLines({ kept = [] }: Pick<Plan, 'kept'>, verbose: boolean): readonly string[] {
  const counts = kept.map(({ why, what }) => `${why} (${what.length})`).join('; ');
  const total = kept.reduce((sum, { what }) => sum + what.length, 0);
  return total === 0 ? [] : [`${total} kept by authoritative steps: ${counts}.${verbose ? '' : ' -v lists them.'}`];
}
