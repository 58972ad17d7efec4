// Compares live IAM policies with the authoritative steps that cover them. Both `plan` and `drift` use this comparison.
import type { Diagnostic } from '../../core/diagnostics.ts';
import type { LeftOut } from '../../core/documents/inventory.ts';
import { type LiveGrant, namesNobody, type PolicySurvey } from '../../core/steps/authoritative-grants.ts';
import { display, type JsonObject } from '../../core/values/value.ts';
import type { ReadSession } from '../../providers/lifecycle-provider.ts';
import type { Target } from '../../providers/read-records.ts';
import { holderOf, type Reach } from '../declared/access.ts';
import { type DeclaredGrants, declaredGrants, type GrantsRequest } from '../declared/allowed-grants.ts';
import { fullStepName, type PreparedStep } from '../prepare/link-steps.ts';

/**
 * One instance of an authoritative step, such as one element of its loop, with the session and target to read its IAM
 * policy.
 */
export interface Covering {
  readonly item: PreparedStep;
  readonly session: ReadSession;
  readonly target: Target;
}

/** The comparison of one live IAM policy with all the instances of one authoritative step that cover that policy. */
export interface PolicyReview<Instance extends Covering = Covering> {
  /** The first of `instances`. They share their resource, stack and auth, so this instance stands for all of them. */
  readonly lead: Instance;
  readonly instances: readonly Instance[];
  readonly survey: PolicySurvey;
  covers(grant: JsonObject): boolean;
  /**
   * The live grants of the covered roles that nobody declares. This includes the grants that the provider keeps anyway,
   * such as a service agent's.
   */
  readonly undeclared: readonly LiveGrant[];
  /** A warning for each instance that allows nobody a role which does not seem to exist. */
  readonly unknownRoles: readonly { readonly instance: Instance; readonly why: Diagnostic }[];
}

/** Reads each covered IAM policy, and finds the grants in it that `declared` does not allow. */
function reviewBy<Instance extends Covering>(
  all: readonly Instance[],
  declared: DeclaredGrants,
): Promise<readonly PolicyReview<Instance>[]> {
  // The elements of a step's loop may differ in each of these values. Only elements that agree in all of them share a
  // review.
  const groups = Map.groupBy(all, ({ item, target }) => {
    const { stack, reconcile, held, step } = item;
    return JSON.stringify([
      fullStepName(item),
      // A group's own step has no holder, and each element of its loop is another group.
      display(holderOf(item, target.desired) ?? step.address),
      stack,
      reconcile,
      held,
      step.auth,
    ]);
  });
  const reviews = [...groups.values()].flatMap((instances) =>
    instances.slice(0, 1).map(async (lead) => {
      const survey = await lead.session.surveyPolicy(lead.target, declared.query);
      const roles = new Set(instances.map(({ item }) => item.declaration.authority?.role));
      const covers = ({ role }: JsonObject) => roles.has(null) || roles.has(String(role));
      const covered = survey.kind === 'read' ? survey.grants.filter(({ desired }) => covers(desired)) : [];
      const undeclared = covered.filter((grant) => !declared.isAllowed(grant, lead.item));
      return { lead, instances, survey, covers, undeclared, unknownRoles: await unknownRolesOf(instances, survey) };
    }),
  );
  return Promise.all(reviews);
}

/** Reviews the policies, and asks the other listed stacks only if the run's own leave a grant undeclared. */
export async function reviewPolicies<Instance extends Covering>(all: readonly Instance[], request: GrantsRequest) {
  const within = async (reach: Reach) => {
    const declared = await declaredGrants(request, reach);
    return { declared, reviews: await reviewBy(all, declared) };
  };
  const own = await within('own stacks');
  const wouldRevoke = own.reviews.some(({ undeclared }) => undeclared.some(({ kept }) => kept === null));
  return wouldRevoke && request.ports.listedStacks !== undefined ? await within('listed stacks') : own;
}

/** Checks that each role without members exists. A mistyped role with members needs no check: the cloud refuses it. */
async function unknownRolesOf<Instance extends Covering>(instances: readonly Instance[], survey: PolicySurvey) {
  if (survey.kind !== 'read') return [];
  const checks = instances.map(async (instance) => {
    const { declaration } = instance.item;
    const role = namesNobody(declaration) ? declaration.authority?.role : null;
    const why = role == null ? null : await survey.checkRole?.(role);
    return why == null ? [] : [{ instance, why }];
  });
  return (await Promise.all(checks)).flat();
}

/**
 * Lists what authoritative steps never remove from their IAM policies, grouped by the reason: the undeclared grants
 * that the provider keeps, such as a service agent's, and the policy's other settings if the step covers all roles.
 * `nameOf` gives a grant's text for the list, or null to leave the grant out.
 */
export function keptIn(
  reviews: readonly PolicyReview[],
  nameOf: (grant: LiveGrant) => string | null,
): readonly LeftOut[] {
  const entries = reviews.flatMap(({ survey, undeclared, covers }) => [
    ...undeclared.flatMap((grant) => {
      const text = nameOf(grant);
      return grant.kept === null || text === null ? [] : { kept: grant.kept, text };
    }),
    ...(survey.kind === 'read' && covers({}) ? survey.settings : []),
  ]);
  return [...Map.groupBy(entries, ({ kept }) => kept)].map(([why, own]) => ({
    why,
    what: [...new Set(own.map(({ text }) => text))],
  }));
}
