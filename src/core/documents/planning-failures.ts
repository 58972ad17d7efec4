import { type Diagnostic, faultOf } from '../diagnostics.ts';
import { isPolicyError } from '../policies/findings.ts';
import type { PlanStep } from './plan.ts';

/**
 * Whether the diagnostic means that planning failed. Obstacles that a read found (a lien, a folder's contents, an open
 * request) do not. A refusal before any read (a `yc` in an unsafe folder) does, and so does a policy's.
 */
export function isPlanningFailure(step: PlanStep, item: Diagnostic): boolean {
  const fault = faultOf(item);
  if (fault === 'refused') return step.change === 'unknown' || isPolicyError(item);
  if (item.code === 'OUTCOME_UNKNOWN') return false;
  // A missing, ambiguous or foreign resource blocks the step. Only `apply` fails on it.
  if (['NOT_FOUND', 'CONFLICT', 'NAMESAKE'].includes(item.code)) return step.change !== 'blocked';
  return !(fault === 'provider' && step.change === 'blocked' && step.present !== 'unknown');
}
