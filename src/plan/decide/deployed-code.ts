// A step that leaves its image or source to a pipeline has only a placeholder for it. If the step gets a new name, its new
// resource would run that placeholder, and the prune would delete the deployed one.

import type { Reset } from '../../core/changes/change.ts';
import { blockedBy, type Diagnostic } from '../../core/diagnostics.ts';
import type { Owned } from '../../core/log/fold.ts';
import { lastKey } from '../../core/text/last-part.ts';
import { isAtOrBelow, valuesAt, withoutPositions } from '../../core/value-paths.ts';
import { displayObject, type Json, jsonEquals, listAt, objectOf } from '../../core/values/value.ts';
import { readOwned } from '../../ownership/protection/live-protection.ts';
import type { PlanContext } from '../context.ts';
import { listedInUnprotect } from '../deletion/unprotect-entries.ts';
import type { StepRun } from '../step-run.ts';
import { revise } from './set-decision.ts';

/** Blocks the create of a step whose former resource runs other code than the step declares. */
export async function refusePlaceholder(context: PlanContext, run: StepRun): Promise<void> {
  const { former, item } = run;
  if (former?.resourceType !== item.spec.resourceType || run.change !== 'create' || run.held !== null) return;
  const { code = [] } = item.catalogue.traitsOf(former.resourceType).deploys ?? {};
  const isLeftToPipeline = code.length > 0 && listAt(objectOf(former.lastDesired), '@create_only').length > 0;
  if (!isLeftToPipeline || listedInUnprotect(context)(former)) return;
  const seen = await readOwned(run.ownership, { owned: former, open: () => context.open(item) }, context.sessionOf);
  if (seen?.kind === 'unreadable') return revise([{ run, change: 'blocked', diagnostics: [seen.why] }]);
  const resets = seen?.kind === 'present' ? (seen.furtherResets?.() ?? []) : [];
  const lost = resets.filter(
    ({ cause, path }) =>
      cause === 'create_only' &&
      code.some((one) => isAtOrBelow(withoutPositions(path), one)) &&
      isUnedited(run, former, path),
  );
  if (lost.length > 0) revise([{ run, change: 'blocked', diagnostics: [refusal(run, lost, former.urn)] }]);
}

function isUnedited({ desired }: StepRun, { lastDesired }: Owned, path: string): boolean {
  const valuesIn = (fields: Json) => valuesAt(fields, withoutPositions(path).split('.')).map(({ value }) => value);
  return jsonEquals(valuesIn(displayObject(desired)), valuesIn(lastDesired));
}

/** The `entry` of `unprotect` is plain text, because a report would shorten a mention to kind and name. */
function refusal({ item }: StepRun, lost: readonly Reset[], entry: string): Diagnostic {
  // A shipped module's input has the name of the field that it fills.
  const isInput = item.step.module?.isShipped === true;
  const keyOf = (path: string) => (isInput ? lastKey(path) : path);
  const lines = lost.map(({ path, actual }) => `${keyOf(path)}: ${JSON.stringify(actual)}`).join(', ');
  const detail =
    "The old resource runs deployed code. The new one would start with the playbook's value under create_only.";
  const hint = `Declare the deployed value${isInput ? ' under with' : ''}: ${lines}. To start without it, list ${entry} under unprotect.`;
  return blockedBy('deployed_code', detail, { hint });
}
