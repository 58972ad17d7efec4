// Reviews the authoritative steps of a plan, which remove the grants that no playbook declares. The review may block
// such a step or add a warning to it. grant-removals.ts then makes the delete steps for the grants.

import { type Diagnostic, diagnostic, shortList } from '../../core/diagnostics.ts';
import { distinctBy } from '../../core/distinct.ts';
import type { LeftOut } from '../../core/documents/inventory.ts';
import { CHANGE_TRAITS, hasPendingWrite } from '../../core/documents/plan.ts';
import { isMade } from '../../core/log/fold.ts';
import { grantText, type LiveGrant, namesNobody } from '../../core/steps/authoritative-grants.ts';
import { displayObject, objectOf } from '../../core/values/value.ts';
import { namesakeOf } from '../../ownership/identity/resource-index.ts';
import type { PlanContext } from '../context.ts';
import { withDependants } from '../decide/blocked-dependants.ts';
import { readAsDeclared } from '../decide/read-without-planning.ts';
import type { Revision } from '../decide/set-decision.ts';
import type { DeclaredGrants } from '../declared/allowed-grants.ts';
import { invalidPlaybook } from '../declared/in-own-stack.ts';
import { isInEphemeralStack, placedOf } from '../facts/creation-keys.ts';
import { fullStepName, type PreparedStep } from '../prepare/link-steps.ts';
import type { StepRun } from '../step-run.ts';
import { type Covering, keptIn, type PolicyReview, reviewPolicies } from './compare-policies.ts';

export type PlannedReview = PolicyReview<Covering & { readonly run: StepRun }>;

export interface Authorities {
  readonly declared: DeclaredGrants;
  /** The reviews of the policies whose authoritative steps are not blocked, and so may remove grants. */
  readonly reviews: readonly PlannedReview[];
  /** The steps that the review blocks, or finds to be unknown. The caller passes them to `revise`. */
  readonly revisions: readonly Revision[];
  readonly kept: readonly LeftOut[];
  readonly diagnostics: readonly Diagnostic[];
}

/**
 * Reads the IAM policy of each step with `authoritative`, and finds the grants in it that no playbook declares and no
 * other stack or playbook owns. It removes nothing, and reads no policy for a step that is blocked or `unknown`. `own`
 * has the playbook's steps, which must be planned but not yet printed, because the returned `revisions` may block some
 * of them.
 */
export async function reviewAuthorities(context: PlanContext, own: readonly StepRun[]): Promise<Authorities> {
  const runs = new Map(own.map((run) => [run.address, run]));
  const resolve = async ({ step: { address } }: PreparedStep) => {
    const run = runs.get(address);
    if (run !== undefined) return { desired: run.desired, isComing: hasPendingWrite(run) };
    return { desired: (await readAsDeclared(context, address)).desired, isComing: false };
  };
  const now = context.ports.clock.now();
  const openIntents = [...context.openIntents.values(), ...(context.runningIntents ?? [])];
  const authoritative = own.filter(({ item }) => item.declaration.authority !== undefined);
  const unread = await noteUnread(context, authoritative.filter(isUnread));
  const readable = authoritative.flatMap((run) => {
    if (run.provider === null || run.change === 'blocked' || run.change === 'unknown') return [];
    const pending = run.dependencies.filter(({ change }) => CHANGE_TRAITS[change].makesResource);
    const target = { ...run.target, pending: new Set(pending.map(({ address }) => address)) };
    return { run, item: run.item, session: context.sessionOf(run.provider), target };
  });
  const { declared, reviews: all } = await reviewPolicies(readable, { ...context, openIntents, now, resolve });
  const blocks = new Map<StepRun, readonly Diagnostic[]>();
  for (const review of all) {
    const why = obstacleTo(review, declared);
    if (why !== null) for (const { run } of review.instances) blocks.set(run, [why]);
    else for (const remark of remarksOn(review, declared)) shownInstance(review).note(remark);
    for (const { instance, why: unknown } of review.unknownRoles) instance.run.note(unknown);
  }
  const blocked = withDependants(own, blocks);
  const reviews = all.filter(({ lead }) => !blocked.some(({ run }) => run === lead.run));
  const diagnostics = declared.unloaded === null ? declared.warnings : [invalidPlaybook(declared.unloaded)];
  return {
    declared,
    reviews,
    revisions: [...unread, ...blocked],
    diagnostics,
    kept: keptIn(all, (grant) => (declared.isToBeRemoved(grant) ? null : grantText(grant.desired))),
  };
}

/**
 * Among the steps that share a review, such as the elements of one loop, the step that gets the review's warnings. That
 * is the first step that writes, because a plan lists an unchanged step only under `-v`, or else `lead`.
 */
function shownInstance({ instances, lead }: PlannedReview): StepRun {
  return (instances.find(({ run }) => hasPendingWrite(run)) ?? lead).run;
}

function isUnread({ provider, change }: StepRun): boolean {
  return change !== 'blocked' && (provider === null || change === 'unknown');
}

/**
 * Notes that the removals are not known for the `unread` steps, which are authoritative steps whose IAM policy was not
 * read. Of a loop, only the first element gets the note. A step without members has nothing else to plan, so the result
 * has a revision to `unknown` for it, which leaves the plan without a digest.
 */
async function noteUnread(context: PlanContext, unread: readonly StepRun[]): Promise<readonly Revision[]> {
  const detail = 'The step is authoritative, and its policy was not read. So its removals are not known.';
  const hint = 'A plan that reads the cloud lists each grant that it removes.';
  const firsts = new Set(distinctBy(unread, ({ item }) => fullStepName(item), 'first'));
  const revisions: Revision[] = [];
  for (const run of unread) {
    const notes = firsts.has(run) ? [diagnostic('REMOVALS_UNKNOWN', detail, { hint })] : [];
    if (namesNobody(run.item.declaration)) {
      const opened = await context.open(run.item);
      const why = opened.kind === 'unusable' ? [{ ...opened.why, severity: 'note' as const }] : [];
      revisions.push({ run, change: 'unknown', diagnostics: [...why, ...notes] });
    } else for (const note of notes) run.note(note);
  }
  return revisions;
}

/** The error that blocks an authoritative step, such as an unreadable policy. Null if there is none. */
function obstacleTo(review: PlannedReview, declared: DeclaredGrants): Diagnostic | null {
  const { survey, lead } = review;
  if (survey.kind === 'unreadable') return survey.why;
  if (survey.kind === 'read' && isInEphemeralStack(lead.run) && !isOnOwnCreation(lead.run, survey.group)) {
    const detail = `The stack did not create ${survey.group ?? lead.target.desired['resource']}, and an ephemeral stack is authoritative only on what it created.`;
    const hint = 'Leave the input out of previews: authoritative: "{{ omit if infra.ephemeral else \'roles\' }}".';
    return diagnostic('NOT_OURS', detail, { hint });
  }
  return lead.item.reconcile === 'enforce' && lead.item.held === null ? unlistedAgents(review, declared) : null;
}

/** The resource whose policy has the step's grants. That is the first container that the provider names for a grant. */
function policyHolder({ ownership, item: { catalogue, spec, declaration }, desired }: StepRun): string | undefined {
  const sample = { role: 'roles/viewer', member: 'allUsers', ...displayObject(desired) };
  const urn = catalogue.urnOf({ ...declaration, action: { ...spec, kind: 'ensure' } }, sample) ?? '';
  return catalogue.containersOf(spec.resourceType, ownership.canonicalUrn(urn), sample)[0];
}

/** Whether the step's stack alone has created the resource whose policy the step covers. */
function isOnOwnCreation(run: StepRun, holder = policyHolder(run)): boolean {
  const { ownership, stack, dependencies } = run;
  const grant = placedOf(run);
  const entry = [...ownership.model.owned.values()].find(
    (one) =>
      holder !== undefined &&
      [one.urn, one.resourceId, objectOf(one.lastDesired)['name']].includes(holder) &&
      ownership.mayContain(one, grant),
  );
  if (entry?.stack !== stack || ownership.whyNotOwnCreation(entry.urn, stack) !== null) return false;
  return [run, ...dependencies].every((other) => other.urn !== entry.urn || namesakeOf(entry, other.live) === null);
}

/**
 * Whether the grant's member is named like a service agent, but is not on the cloud's list of agents. A grant that a
 * stack made or adopted does not count: dropping that member from the step clearly asks for its removal.
 */
export function isOfUnknownAgent({ isLikeAgent, urn }: LiveGrant, { ownership }: StepRun): boolean {
  return isLikeAgent && !ownership.ownedAs(urn).some(isMade);
}

/** The error for undeclared members that are named like service agents, but that the cloud does not list. Else null. */
function unlistedAgents({ undeclared, lead }: PlannedReview, declared: DeclaredGrants): Diagnostic | null {
  const unlisted = undeclared.filter(
    (grant) =>
      isOfUnknownAgent(grant, lead.run) &&
      !declared.isToBeRemoved(grant) &&
      declared.whoDeclares(grant).possible().length === 0,
  );
  if (unlisted.length === 0) return null;
  const names = shortList(unlisted.map(({ desired }) => `${desired['member']} (${desired['role']})`));
  const detail = `The policy of ${lead.target.desired['resource']} has ${names}. Such an account is named like a service agent, but is not on the cloud's list. It may be a stranger's, or a new agent.`;
  const hint =
    'To keep the grant, declare it. To remove it, name it in a step of iam.remove_binding or iam.bindings.delete.';
  return diagnostic('UNKNOWN_AGENT', detail, { hint });
}

function remarksOn(review: PlannedReview, declared: DeclaredGrants): readonly Diagnostic[] {
  const { survey } = review;
  if (survey.kind === 'absent' && survey.grantsCreator) {
    const detail =
      'The resource does not exist yet. The cloud will give its creator a role, which only the next plan can remove.';
    return [diagnostic('REMOVALS_UNKNOWN', detail, { severity: 'note', hint: 'Plan again after the apply.' })];
  }
  const unlisted = unlistedAgents(review, declared);
  return unlisted === null ? [] : [{ ...unlisted, severity: 'warning' }];
}
