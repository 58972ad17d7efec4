// A playbook's own `stack` wins over `--stack`. Somebody who typed the flag does not mean to change the playbook's stack.

import { sentence } from '../../core/command-hints.ts';
import { failure, resourceList } from '../../core/diagnostics.ts';
import { hasPendingWrite } from '../../core/documents/plan.ts';
import { isOfNoetl } from '../../core/steps/step.ts';
import { stacksOfPlaybooks } from '../declared/in-playbook.ts';
import type { PlanDraft } from '../plan-draft.ts';

/** Throws DiagnosticError if no step is in the typed stack, and the plan would change or delete a resource. */
export function refuseOverruledStack({ context: { prepared, ports }, runs }: PlanDraft): void {
  const { playbook, options } = prepared;
  const { stack } = options;
  if (stack === null || options.stacks !== undefined || !ports.invocation?.namesStack(stack)) return;
  const stacks = stacksOfPlaybooks([playbook], options);
  if (stacks.has(stack) || isOfNoetl([playbook], { playbook: null })) return;
  const changed = runs.flatMap((run) => (hasPendingWrite(run) && run.change !== 'create' ? (run.urn ?? []) : []));
  if (changed.length === 0) return;
  const own = [...stacks].join(', ');
  const detail = sentence`--stack ${stack} has no effect, because the playbook names its own. The plan would change ${resourceList(changed)} in ${own}, so none of it is applied.`;
  const hint = `For another copy, remove "stack" from the playbook. To change ${own}, leave the flag out.`;
  throw failure('STEP_IN_OTHER_STACK', detail, hint);
}
