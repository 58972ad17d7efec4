import { type Diagnostic, diagnostic } from '../core/diagnostics.ts';
import { foldFacts, type Owned } from '../core/log/fold.ts';
import type { LogState } from '../eventlog/event-log.ts';
import { type HasHistory, historyOf } from '../eventlog/history.ts';

/** The stacks that applied a resource and never gave it up. The last one to write is its owner. */
export function claimantsOf({ marks }: LogState, urn: string): readonly string[] {
  return marks?.get(urn)?.claims ?? [];
}

/** The resources that a stack still claims although another one wrote last, with the values that this stack applied. */
export async function overtakenClaims(
  logs: readonly HasHistory[],
  { state, target, stack }: { readonly state: LogState; readonly target: string; readonly stack: string },
): Promise<readonly Owned[]> {
  const overtaken = [...state.model.owned.values()].filter(
    (owned) => owned.stack !== stack && claimantsOf(state, owned.urn).includes(stack),
  );
  if (overtaken.length === 0) return [];
  const rows = await historyOf(
    logs,
    overtaken.map(({ urn }) => urn),
  );
  const facts = rows
    .filter(({ entry }) => (entry.target ?? target) === target)
    .flatMap(({ entry: { item } }) => (item.kind === 'fact' && item.fact.stack === stack ? [item.fact] : []));
  const applied = foldFacts(facts).owned;
  return overtaken.map((owned) => applied.get(owned.urn) ?? { ...owned, stack });
}

export function contestedWarning(state: LogState, urn: string): readonly Diagnostic[] {
  const stacks = claimantsOf(state, urn);
  if (stacks.length < 2) return [];
  const detail = `The stacks ${stacks.join(' and ')} claim ${urn}. They will undo each other's changes.`;
  const hint = `Remove it from one stack's playbook, then give it up there: infra forget ${urn} --stack <stack>`;
  return [diagnostic('OTHER_STACK', detail, { urn, hint })];
}
