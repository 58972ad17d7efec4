// The open edits in a drift report. Only those of its listed resources are told, so a known one is not told again.

import { type Hint, hintText, sentence } from '../../../core/command-hints.ts';
import { distinctBy } from '../../../core/distinct.ts';
import type { DriftEntry, DriftReport } from '../../../core/documents/reports.ts';
import { escapeHint } from '../../text.ts';
import { hintSteps, type NextStep } from '../ending.ts';
import { type Entry, list, type ResourceNames, type Section } from '../view.ts';
import { briefName } from './drift-steps.ts';

/** More hints would push the summary off the screen. They stay beside their resources. */
const MOST_HINTS = 3;

export interface OpenEditWords {
  /** Escaped. */
  remarksOf(item: DriftEntry): readonly Hint[];
  readonly next: readonly NextStep[];
}

export function openEditWords(
  { resources, undeclared, editWarnings = [], prunesByDefault }: DriftReport,
  names: ResourceNames | undefined,
): OpenEditWords {
  const byUrn = Map.groupBy(editWarnings, ({ urn }) => urn);
  const warningsOf = ({ urn, open_edits }: DriftEntry) => (open_edits && byUrn.get(urn)) ?? [];
  const stepless = new Set(undeclared.map(({ urn }) => urn));
  const hintsOf = (item: DriftEntry): readonly Hint[] =>
    warningsOf(item).length > 0 && stepless.has(item.urn)
      ? [
          `No step declares it any more. Put its step back, or delete it with ${prunesByDefault ? 'an apply' : '--prune'}.`,
        ]
      : distinctBy(
          warningsOf(item).flatMap(({ hint }) => (hint === null ? [] : [hint])),
          hintText,
        );
  const hints = resources.flatMap((item) => hintsOf(item).map((hint) => sentence`${briefName(item, names)}: ${hint}`));
  const isAtEnd = hints.length <= MOST_HINTS;
  return {
    remarksOf: (item) =>
      [...warningsOf(item).map(({ detail }) => detail), ...(isAtEnd ? [] : hintsOf(item))].map(escapeHint),
    next: isAtEnd ? hints.flatMap(hintSteps) : [],
  };
}

export function endedEditsSection(entries: readonly Entry[]): Section {
  return list('Open edits that have ended', 'info', entries);
}
