// What the live plan of a late apply job would publish and remove, for the comparisons with the branch's tip.

import { type Hint, sentence } from '../../../core/command-hints.ts';
import type { Diagnostic } from '../../../core/diagnostics.ts';
import { hasPendingWrite } from '../../../core/documents/plan.ts';
import type { TipConflict } from '../../../core/documents/stack-selection.ts';
import { UNSCOPED } from '../../../core/log/facts.ts';
import type { Owned } from '../../../core/log/fold.ts';
import { publishedBy, type StackRow } from '../../../core/log/stack-rows.ts';
import { isUrn } from '../../../core/steps/address.ts';
import { asGrant } from '../../../core/steps/member-access.ts';
import { displayObject } from '../../../core/values/value.ts';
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
import type { OfflineCheckout } from './offline-steps.ts';

export interface LateJob {
  readonly run: PlaybookRun;
  readonly planning: Planning;
  readonly planned: PlanRun;
  readonly own: OfflineCheckout;
  readonly tip: OfflineCheckout;
  /** The steps that write or record. */
  readonly pending: readonly StepRun[];
  /** The stacks of those steps and of the changed outputs. */
  readonly written: readonly string[];
}

/** A reason why the job is out of date. */
export interface Objection {
  /** Unset if the job's selection tells of it. */
  readonly conflict?: TipConflict;
  readonly why: Hint;
  /** Goes before the remedy. */
  readonly lead?: string;
  /** Replaces the usual one, a newer merge's job or a new pull request. */
  readonly remedy?: string;
}

export function ofStack(stack: string): string {
  return stack === UNSCOPED ? 'the playbook' : `the stack ${stack}`;
}

export function stackOfRun({ soleStack }: OfflineCheckout, { item, stack }: StepRun): string {
  return soleStack ?? item.step.selectedStack ?? stack;
}

export function unloaded(stack: string, error: Diagnostic): Objection {
  const why = sentence`At the branch's newest commit, ${ofStack(stack)} does not load, so a later merge may have reverted this one. The first error: ${error.detail}`;
  const lead = "The checkout of --latest needs the job's builds and submodules. ";
  return { conflict: { kind: 'unloaded', stack }, why, lead };
}

/** The log's rows, as if the plan had published the outputs that it knows. */
export function withComingOutputs({ stackRows }: Planning, { outputs = [] }: PlanRun): readonly StackRow[] {
  const coming = outputs.filter((one) => !one.unknown && !one.secret && one.change !== 'withdraw');
  const added = [...Map.groupBy(coming, ({ stack }) => stack)].map(([stack, changes]): StackRow => {
    const row = publishedBy(stackRows, stack);
    const unpublished = { type: 'stack.outputs', stack, resources: {}, secrets: [], digest: null } as const;
    const values = Object.fromEntries(changes.map(({ name, after }) => [name, after]));
    return { ...(row ?? unpublished), outputs: { ...row?.outputs, ...values } };
  });
  return [...stackRows, ...added];
}

/** The steps that delete a resource or revoke a grant. */
export function removalsOf({ steps }: PlanRun): readonly StepRun[] {
  const runs = [...steps.values()];
  const replaced = new Set(runs.map(({ deletion }) => deletion));
  return runs.filter((run) => !replaced.has(run) && (isDelete(run) || revokedBy(run).length > 0));
}

/** A refusal has no report, which would name a resource that the log lacks. An authoritative step names its removals. */
export function nameUnlogged(
  { run: { listener }, planned }: LateJob,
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
export function accessAmong({ planning, planned }: LateJob, stacks: readonly ListedStack[]) {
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
