// What the live plan of a late apply job would publish and remove, for the comparisons with the branch's tip.
import { type Hint, sentence } from '../../../core/command-hints.ts';
import { type Diagnostic, diagnostic } from '../../../core/diagnostics.ts';
import { hasPendingWrite } from '../../../core/documents/plan.ts';
import type { TipConflict } from '../../../core/documents/stack-selection.ts';
import type { Owned } from '../../../core/log/fold.ts';
import { publishedBy, type StackRow } from '../../../core/log/stack-rows.ts';
import { isUrn } from '../../../core/steps/address.ts';
import { asGrant } from '../../../core/steps/member-access.ts';
import { displayObject, type JsonObject } from '../../../core/values/value.ts';
import type { Described } from '../../../ownership/identity/grants-with-unknowns.ts';
import { revokedBy } from '../../../plan/access/step-access.ts';
import { leavesIdentity } from '../../../plan/checks/replaced-identity.ts';
import type { Planning } from '../../../plan/context.ts';
import { declaredAccess } from '../../../plan/declared/access.ts';
import { asClaimed } from '../../../plan/deletion/held-deletes.ts';
import type { ListedStack } from '../../../plan/engine-ports.ts';
import type { PlanRun } from '../../../plan/plan-run.ts';
import type { StepRun } from '../../../plan/step-run.ts';
import type { PlaybookRun } from '../../run/playbook-run.ts';

export interface LatePlan {
  readonly run: PlaybookRun;
  readonly planning: Planning;
  readonly planned: PlanRun;
}

export function lateRefusal(tipConflict: TipConflict, why: Hint, hint: string): Diagnostic {
  return diagnostic('DIGEST_STALE', sentence`${why} Nothing was applied.`, { hint, tipConflict });
}

/** The log's rows, as if these stacks had published these values too. */
export function withOutputs(rows: readonly StackRow[], stacks: readonly { name: string; outputs: JsonObject }[]) {
  const added = stacks.map(({ name: stack, outputs }): StackRow => {
    const row = publishedBy(rows, stack);
    const unpublished = { type: 'stack.outputs', stack, resources: {}, secrets: [], digest: null } as const;
    return { ...(row ?? unpublished), outputs: { ...row?.outputs, ...outputs } };
  });
  return [...rows, ...added];
}

/** The same with the outputs that the plan knows, and will publish. */
export function withComingOutputs({ stackRows }: Planning, { outputs = [] }: PlanRun): readonly StackRow[] {
  const coming = outputs.filter((one) => !one.unknown && !one.secret && one.change !== 'withdraw');
  return withOutputs(
    stackRows,
    [...Map.groupBy(coming, ({ stack }) => stack)].map(([name, changes]) => ({
      name,
      outputs: Object.fromEntries(changes.map((change) => [change.name, change.after])),
    })),
  );
}

/** The steps that delete a resource or revoke a grant. */
export function removalsOf({ steps }: PlanRun): readonly StepRun[] {
  const runs = [...steps.values()];
  const replaced = new Set(runs.map(({ deletion }) => deletion));
  return runs.filter((run) => !replaced.has(run) && (isDelete(run) || revokedBy(run).length > 0));
}

/** A refusal has no report, which would name a resource that the log lacks. An authoritative step names its removals. */
export function nameUnlogged(
  { run: { listener }, planned }: LatePlan,
  { ownership, urn, address, item }: StepRun,
): void {
  const shown = planned.plan.steps.find((step) => step.address === address);
  if (shown === undefined || ownership.entryOf(urn ?? '') !== null) return;
  listener.names?.addSteps([isUrn(address) ? { ...shown, address: item.step.name } : shown]);
}

/** A replacement counts only if its resource comes back as another. */
export function isDelete(run: StepRun): boolean {
  const replaced = run.change === 'replace' ? run.ownership.entryOf(run.urn ?? '', run.stack) : null;
  if (replaced !== null) return hasPendingWrite(run) && leavesIdentity(run, replaced);
  return run.change === 'delete' ? hasPendingWrite(run) : run.item.verdict?.kind === 'within';
}

/** The grants of a policy that the step revokes, or the member that it takes out of a group. The log need not have them. */
export function grantsEndedBy(run: StepRun): readonly Described[] {
  const { ownership, item, urn, desired } = run;
  if (urn === null || !isDelete(run) || !ownership.hasTrait(item.spec, 'membership'))
    return revokedBy(run).flatMap((one) => asGrant(one) ?? []);
  const membership = { resourceType: item.spec.resourceType, fields: displayObject(desired), group: null };
  return [{ urn, aliases: item.declaration.sameAs ?? [], desired: {}, membership }];
}

/** A delete step needs no claim. Its resource is then judged as if the stack had one. */
export function claimsEndedBy(run: StepRun): readonly Owned[] {
  const owned = run.ownership.entryOf(run.urn ?? '');
  if (!isDelete(run) || (owned === null && grantsEndedBy(run).length > 0)) return [];
  return [owned ?? { ...asClaimed(run), lastDesired: displayObject(run.desired) }, ...run.otherContents];
}

/** Who declares which access, if `stacks` stand beside those of the plan. */
export function accessAmong({ planning, planned }: LatePlan, stacks: readonly ListedStack[]) {
  return declaredAccess(
    {
      ...planning,
      ports: { ...planning.ports, listedStacks: async () => stacks },
      resolve: async ({ step, declaration }) => ({
        desired: planned.steps.get(step.address)?.desired ?? declaration.desired,
        isComing: false,
      }),
    },
    'listed stacks',
  );
}
