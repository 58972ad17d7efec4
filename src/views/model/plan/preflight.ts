import { hintText } from '../../../core/command-hints.ts';
import type { PlanStep } from '../../../core/documents/plan.ts';
import { escapeText } from '../../text.ts';
import { type EntryDetail, fieldDetail } from '../details.ts';
import { type PlaceNames, titledProse, valuesOf } from '../place-names.ts';
import type { Line } from '../view.ts';

const ANSWERS = { yes: 'yes', no: 'no', unknown: "can't tell" } as const;

/** The reasons for "no" and "can't tell" are the step's diagnostics. */
export function preflightDetails(step: PlanStep, places?: PlaceNames): readonly EntryDetail[] {
  const { preflight } = step;
  if (preflight === null) return [];
  const { answer, missing, role, roles = [role], validated = false, notes = [] } = preflight;
  const parts = [
    ANSWERS[answer],
    ...(validated ? ['the cloud validated the request'] : []),
    ...(missing.length > 0 ? [`missing ${missing.join(', ')}${role === null ? '' : ` (${roles.join(', ')})`}`] : []),
  ];
  const titledNotes = notes.map((note) => hintText(titledProse(escapeText(note), places, valuesOf(step))));
  return [fieldDetail('preflight', escapeText(parts.join(', '))), ...titledNotes];
}

/** Nothing unless a preflight ran. */
export function preflightSummary(steps: readonly PlanStep[]): readonly Line[] {
  const answers = steps.flatMap(({ preflight }) => preflight?.answer ?? []);
  if (answers.length === 0) return [];
  const counts = Object.entries(ANSWERS).map(([key, word]) => `${answers.filter((one) => one === key).length} ${word}`);
  const text = `Preflight: ${counts.join(', ')}.`;
  return [answers.includes('no') ? { warning: `${text} An apply would fail until each "no" is fixed.` } : text];
}
