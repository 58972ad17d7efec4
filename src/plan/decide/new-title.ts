// What a step that title-renames.ts has planned as a rename tells other steps and reports.

import type { Words } from '../../core/steps/action-spec.ts';
import { titleOf } from '../../ownership/identity/step-resources.ts';
import type { DecidedStep } from '../step-run.ts';

/** The live and the declared title, if the step's update renames its resource. */
export function newTitle({ item, change, diff, desired, live }: DecidedStep) {
  const field = change === 'update' && item.formerUrn !== undefined ? titleOf(item)?.field : undefined;
  if (field === undefined || !(field in diff)) return undefined;
  const [from, to] = [live?.actual?.[field], desired[field]];
  return typeof from === 'string' && typeof to === 'string' ? { field, from, to } : undefined;
}

export function wordsOf(run: DecidedStep): Words | undefined {
  const [{ words }, { verdict }, title] = [run.item.spec, run.item, newTitle(run)];
  if (words && verdict?.kind === 'kept' && verdict.onlyEndsClaim) return { ...words, verbs: ['enable', 'release'] };
  return words && title ? { ...words, rename: { from: title.from, to: title.to } } : words;
}
