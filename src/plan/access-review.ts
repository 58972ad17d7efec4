// Has the providers judge all the writes that change access together, such as the removals of two administrators, or
// the removal of one and the deletion of the other's account.

import { type Diagnostic, isError } from '../core/diagnostics.ts';
import { hasPendingWrite } from '../core/documents/plan.ts';
import { append } from '../core/graph.ts';
import type { AccessWrite } from '../core/steps/access-review.ts';
import { lazily, objectOf } from '../core/values/value.ts';
import type { PlanContext } from './context.ts';
import { withDependants } from './decide/blocked-dependants.ts';
import type { Revision } from './decide/set-decision.ts';
import type { StepGraph } from './graph/step-graph.ts';
import { withSuccessors } from './prepare/link-steps.ts';
import type { StepRun } from './step-run.ts';

function bearsOnAccess({ item: { catalogue, spec } }: StepRun): boolean {
  return catalogue.access.affectsAccess(spec.resourceType);
}

function changeOf({ change }: StepRun): AccessWrite['change'] {
  if (change === 'delete' || change === 'replace') return 'delete';
  return change === 'create' ? 'create' : 'update';
}

/** Whether the step would revoke a grant, but is held. The review then says what releasing it would do. */
function isHeldRemoval({ item, change, held, live }: StepRun): boolean {
  return item.spec.isGrant === true && change === 'delete' && held !== null && live !== null;
}

/** Whether the review may block the step for its own write. */
export function mayEndAccess(run: StepRun): boolean {
  return bearsOnAccess(run) && (hasPendingWrite(run) ? changeOf(run) !== 'create' : isHeldRemoval(run));
}

interface AccessReview {
  readonly revisions: readonly Revision[];
  /** Some step now waits for another, such as the grant that takes the place of the access that it ends. */
  readonly isReordered: boolean;
}

/**
 * Asks the providers whether the plan's writes together would lock somebody out. Adds warnings and waits to the steps,
 * and returns the blocks, which the caller passes to `revise`.
 */
export async function reviewAccess(context: PlanContext, graph: StepGraph): Promise<AccessReview> {
  const { runs } = graph;
  const writes = runs.filter((run) => hasPendingWrite(run) && bearsOnAccess(run));
  const held = runs.filter(isHeldRemoval);
  const findings = [
    ...(await findingsOn(context, writes, writes)),
    ...(await findingsOn(context, held, [...writes, ...held])),
  ];
  const blocks = new Map<StepRun, Diagnostic[]>();
  const gains = lazily(() => new Set(writes.flatMap(({ kind, address }) => (kind === 'ensure' ? address : []))));
  let isReordered = false;
  for (const { run, why, unlessAfter = [] } of findings) {
    // A pruned grant may share one request with the administrator who takes its place.
    const takesSuccessors = (run.item.isPruned && run.item.spec.isGrant) || !isError(why);
    if (takesSuccessors && unlessAfter.some((address) => gains().has(address)))
      run.item = withSuccessors(run.item, unlessAfter);
    else if (unlessAfter.length > 0 && awaitSteps(run, unlessAfter, graph)) isReordered = true;
    else if (isRefused(context, run, why)) append(blocks, run, why);
    else run.note({ ...why, severity: 'warning' });
  }
  return { revisions: withDependants(runs, blocks), isReordered };
}

/** The findings on the `judged` steps, if `all` are carried out. Each step is judged with its own credential. */
async function findingsOn(context: PlanContext, judged: readonly StepRun[], all: readonly StepRun[]) {
  const { ownership } = context;
  const granted = lazily(() =>
    [...ownership.model.owned.values()]
      .filter((owned) => ownership.hasTrait(owned, 'isGrant'))
      .map(({ lastDesired }) => objectOf(lastDesired)),
  );
  const reviews = [...Map.groupBy(judged, ({ provider }) => provider)].map(async ([provider, runs]) => {
    if (provider === null) return [];
    const own = new Map(runs.map((run) => [run.address, run]));
    const writes = all.map((run): AccessWrite => {
      const { address, item, desired, live } = run;
      return { address, declaration: item.declaration, desired, change: changeOf(run), live, isOwn: own.has(address) };
    });
    const findings = await context.sessionOf(provider).reviewAccess({ writes, granted });
    return findings.flatMap((finding) => {
      const run = own.get(finding.address);
      return run === undefined ? [] : { ...finding, run };
    });
  });
  return (await Promise.all(reviews)).flat();
}

/**
 * Whether the finding blocks the step. An error does, unless `--allow-self-lockout` covers it or the step is held. A
 * dry run of a delete step is refused all the same, as the real run would be.
 */
function isRefused({ prepared }: PlanContext, { held, item }: StepRun, why: Diagnostic): boolean {
  const isAllowed = why.code === 'SELF_LOCKOUT' && prepared.options.allowSelfLockout;
  const isDryRun = item.step.dryRun === true && !item.isPruned;
  return isError(why) && !isAllowed && (held === null || isDryRun);
}

/**
 * Makes the step wait for the success of the steps at `addresses`. Returns false if one of those has to wait for it. A
 * delete among them is no such obstacle: it is that of the grant's own resource, and takes the grant along.
 */
function awaitSteps(run: StepRun, addresses: readonly string[], graph: StepGraph): boolean {
  const deletes = graph.runs.filter(({ address, change }) => change === 'delete' && addresses.includes(address));
  return graph.addReversing(run, { sort: 'user', to: addresses }, deletes);
}
