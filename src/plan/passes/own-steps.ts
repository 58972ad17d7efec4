// The passes that plan the playbook's own steps, and judge them against each other.

import { type Diagnostic, diagnostic, shortList, throwErrors } from '../../core/diagnostics.ts';
import { hasPendingWrite } from '../../core/documents/plan.ts';
import { playbooksIn } from '../../core/steps/step.ts';
import type { Ownership } from '../../ownership/identity/resource-index.ts';
import { checkReplaceFlags } from '../decide/replacement.ts';
import { revise } from '../decide/set-decision.ts';
import { inPossibleOrder, mayShare } from '../declared/shared-between-stacks.ts';
import { neededDeletes } from '../deletion/remaining-users.ts';
import { hasEdge } from '../graph/edges.ts';
import type { PlanDraft } from '../plan-draft.ts';
import { duplicateUrns, futureGrantUrn } from '../prepare/checks.ts';
import { isConverging } from '../prepare/prepare.ts';
import type { StepRun } from '../step-run.ts';

export function refuseIdleReplaceFlags({ context }: PlanDraft): void {
  checkReplaceFlags(context.prepared);
}

/** Reads and decides every selected step, in parallel where the dependencies allow. */
export async function planOwnSteps(draft: PlanDraft): Promise<void> {
  const { ports, prepared } = draft.context;
  const items = prepared.order.flatMap((address) => prepared.steps.get(address) ?? []);
  const playbook = shortList([...new Set(playbooksIn(prepared.playbook).map(({ path }) => path))]);
  ports.emit({ type: 'plan_start', playbook, steps: items.length });
  await draft.planOwn(items);
}

/**
 * Throws DiagnosticError if two steps manage the same resource. Held steps, such as those with `dry_run`, don't count.
 * `prepare` checks this too, but some names are resolved only by the log or the cloud.
 */
export function refuseDuplicates({ own, context: { ownership } }: PlanDraft): void {
  const managed = own.filter(({ item }) => !hasEdge(item, 'sharedResource')).map((run) => asManaged(run, ownership));
  throwErrors(duplicateUrns(managed.sort((a, b) => a.step.index - b.step.index)));
}

function asManaged({ item, urn, desired }: StepRun, ownership: Ownership) {
  const futureUrn = urn === null ? futureGrantUrn(item, desired) : null;
  return { step: item.step, held: item.held, urn: urn && ownership.canonicalUrn(urn), futureUrn };
}

/** Lets several steps for one resource run one after the other, if they may share it. */
export function orderSharedSteps({ own, graph, context }: PlanDraft): void {
  const { ownership, prepared, ports } = context;
  const stacks = [...(prepared.playbook.selectedStacks ?? [])];
  const runs = own.filter(({ item }) => item.held === null);
  const hasEnvironments = stacks.some((stack) => ports.earlierStacks?.(stack).length);
  // The step of an earlier environment does the work, because the later one's waits for it.
  if (hasEnvironments) runs.sort((a, b) => stacks.indexOf(a.stack) - stacks.indexOf(b.stack));
  const sharing = new Map<string, readonly StepRun[]>();
  for (const run of runs) {
    const { urn, futureUrn } = asManaged(run, ownership);
    const name = urn ?? futureUrn;
    if (name === null) continue;
    const earlier = sharing.get(name) ?? [];
    if (earlier.every((other) => mayShare(context, run, other))) sharing.set(name, [...earlier, run]);
  }
  for (const sharers of [...sharing.values()].filter(({ length }) => length > 1)) {
    let previous: StepRun | undefined;
    for (const run of hasEnvironments ? inPossibleOrder(graph, sharers) : sharers) {
      if (previous !== undefined) graph.add([run], [{ sort: 'sharedResource', to: previous.address }]);
      previous = run;
    }
  }
}

/**
 * Throws DiagnosticError if two steps would rename or move the same resource. That happens in a loop, where one `was:`
 * applies to every new element.
 */
export function refuseDoubleRenames({ own }: PlanDraft): void {
  const renames = own.filter((run) => 'was' in run.item.step.input && run.live?.id != null && hasPendingWrite(run));
  const hint = 'Remove was: and plan again. The plan prints a line that tells the elements of a loop apart.';
  const errors = [...Map.groupBy(renames, ({ liveId }) => liveId)].flatMap(([id, [first, ...others]]) =>
    others.map((run) => {
      const detail = `${first?.address} and ${run.address} would both rename or move ${id}.`;
      return run.locate(diagnostic('DUPLICATE_URN', detail, { hint }));
    }),
  );
  throwErrors(errors);
}

/**
 * Throws DiagnosticError if a step of `adopt` or `destroy` has no usable auth, because those commands can't decide
 * anything without reading the live resources.
 */
export async function requireProviders({ context, own }: PlanDraft): Promise<void> {
  if (isConverging(context.prepared)) return;
  const missing: Diagnostic[] = [];
  for (const run of own.filter(({ item }) => item.verdict === null || item.verdict.kind === 'unowned')) {
    const opened = await context.open(run.item);
    if (opened.kind === 'unusable') missing.push(run.locate({ ...opened.why, severity: 'error' }));
  }
  throwErrors(missing);
}

/** Compares the live policies with the authoritative steps, and revises the steps that this blocks. */
export async function reviewAuthoritativeSteps(draft: PlanDraft): Promise<void> {
  if (draft.underAuthority.size === 0) return;
  const { reviewAuthorities } = await import('../authority/authoritative-steps.ts');
  draft.authorities = await reviewAuthorities(draft.context, draft.own);
  revise(draft.authorities?.revisions ?? []);
}

/** Runs a step that wants a domain, a queue or a disk after the step that gives it up, or blocks it. */
export async function orderHandovers(draft: PlanDraft): Promise<void> {
  if (draft.own.every(({ wanted }) => wanted.length === 0)) return;
  const { planHandovers } = await import('../decide/exclusive-handovers.ts');
  revise(planHandovers(draft.context, draft.graph));
  draft.isReordered ||= draft.own.some(({ wanted }) => wanted.some(({ holder }) => holder !== null));
}

/** Runs a replacement after the steps that make room for its new resource, or else blocks it. */
export async function orderReplacements(draft: PlanDraft): Promise<void> {
  const { context, own } = draft;
  const replacing = own.filter(({ deletion }) => deletion !== null);
  if (replacing.length === 0) return;
  const { makeRoomForReplacements } = await import('../deletion/clashing-replacements.ts');
  const before = replacing.map(({ item }) => item);
  revise(await makeRoomForReplacements(context, draft.graph));
  draft.isReordered ||= replacing.some(({ item }, index) => item !== before[index]);
}

/** Blocks the playbook's delete steps whose resources are needed by a resource that this plan does not update. */
export async function blockNeededDeletes(draft: PlanDraft): Promise<void> {
  if (!isConverging(draft.context.prepared)) return;
  const deletes = draft.own.filter(({ kind }) => kind === 'delete');
  revise(await neededDeletes(draft.context, deletes, draft.own));
}
