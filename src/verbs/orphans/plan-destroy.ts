import { type Diagnostic, DiagnosticError } from '../../core/diagnostics.ts';
import { closureOf, type Edges, topologicalOrder } from '../../core/graph.ts';
import { isMade, type Owned } from '../../core/log/fold.ts';
import { textsIn } from '../../core/paths.ts';
import type { Catalogues } from '../../core/steps/catalogue.ts';
import { phraseText } from '../../core/steps/phrases.ts';
import type { EndpointSpec } from '../../core/steps/step.ts';
import type { JsonObject } from '../../core/values/value.ts';
import { Containment, usesAmong } from '../../ownership/containment.ts';
import { type ReadOwned, retainedUnlessGone } from '../../ownership/gone.ts';
import type { Ownership, Placed } from '../../ownership/identity.ts';
import type { LiveResources } from '../../ownership/live-guards.ts';
import { keptNeedsAmong, needsAmong } from '../../ownership/needs.ts';
import { refusedByLogGap } from '../../plan/deletion/deletion-guards.ts';
import type { OutdatedUser } from '../../plan/deletion/former-users.ts';
import { DEFAULT_OPTIONS } from '../../plan/ports.ts';
import { linkRemovals, type Removal } from '../../plan/prepare/delete-steps.ts';
import { graphOf, type LinkRequest } from '../../plan/prepare/link.ts';
import { nameSteps } from '../import/names.ts';

export interface CleanUpRequest {
  readonly catalogues: Catalogues;
  readonly ownership: Ownership;
  readonly orphans: readonly Owned[];
  /** These stay, and so do their containers. */
  readonly declared: readonly Placed[];
  readonly excluded: readonly Placed[];
  readonly outdated: readonly OutdatedUser[];
  readonly live: LiveResources;
  readonly read: ReadOwned;
  /** Set if part of the log could not be read. */
  readonly logGap: Diagnostic | null;
  readonly includeFound: boolean;
  /** Names are checked strictly only where there is no endpoint. */
  endpointOf(provider: string): EndpointSpec | null;
}

export interface CleanUpStep {
  readonly name: string;
  readonly owned: Owned;
  readonly tool: JsonObject;
  /** Only the steps that the provider would not put first by itself. */
  readonly dependsOn: readonly string[];
}

export interface CleanUp {
  readonly steps: readonly CleanUpStep[];
  readonly kept: readonly { readonly urn: string; readonly why: string }[];
}

const RIDER = 'it goes with its container, and the next clean-up records that';

/** `infra orphans --plan-destroy`: the steps of a playbook that deletes the orphans, dependants first. */
export async function planCleanUp(request: CleanUpRequest): Promise<CleanUp> {
  const { catalogues, ownership, orphans, endpointOf, logGap } = request;
  if (logGap !== null && orphans.length > 0) throw new DiagnosticError([refusedByLogGap(logGap)]);
  const linking: LinkRequest = { catalogues, options: DEFAULT_OPTIONS, verb: 'plan' };
  const { removals, undeletable } = linkRemovals(linking, orphans, (one) => ({ endpoint: endpointOf(one.provider) }));
  const containment = new Containment(ownership);
  const candidates = orphans.map((owned) => ({ owned, name: owned.urn, whyUndeletable: undeletable.get(owned.urn) }));
  const needs = needsAmong(ownership, orphans);
  const rules = {
    uses: usesAmong(ownership, orphans),
    needs: keptNeedsAmong(ownership, orphans),
    users: request.outdated.map(({ user, name }) => ({ name, needs: needs(user) })),
    shieldsByDefault: () => false,
  };
  const deletion = { ...request, containment, candidates, ...rules };
  const { retained, riders } = await retainedUnlessGone(deletion, request.read);
  const withoutStep = new Map([...retained].map(([key, { why }]) => [key, phraseText(why)]));
  for (const owned of orphans.filter(({ urn }) => riders.has(ownership.keyOf(urn))))
    withoutStep.set(ownership.keyOf(owned.urn), isMade(owned) ? RIDER : `found as declared; ${RIDER}`);
  const going = removals.filter(({ owned }) => !withoutStep.has(ownership.keyOf(owned.urn)));
  return {
    steps: namedInOrder(going, containment),
    kept: [...withoutStep].flatMap(([key, why]) => ownership.urnsOf(key).map((urn) => ({ urn, why }))),
  };
}

function namedInOrder(removals: readonly Removal[], containment: Containment): readonly CleanUpStep[] {
  const providerOrder = graphOf(removals.map(({ item }) => item));
  const earlier = deletedEarlier(removals, containment, providerOrder);
  const names = nameSteps(
    removals.map(({ owned, tool }) => ({
      key: owned.urn,
      names: [`delete ${owned.resourceType} ${textsIn(tool['input'] ?? null).join(' ')}`, `delete ${owned.urn}`],
    })),
  );
  const nameOf = (urn: string) => names.get(urn) ?? urn;
  const steps = new Map<string, CleanUpStep>();
  const edges = new Map<string, readonly string[]>();
  for (const { owned, tool } of removals) {
    const name = nameOf(owned.urn);
    const implied = new Set(providerOrder.get(owned.urn)?.map(nameOf));
    const dependsOn = (earlier.get(owned.urn) ?? []).map(nameOf).filter((inner) => !implied.has(inner));
    steps.set(name, { name, owned, tool, dependsOn });
    edges.set(name, [...implied, ...dependsOn]);
  }
  const ordering = topologicalOrder(edges);
  // Facts that contain each other give a cycle, which the plan of the written playbook reports.
  return ordering.kind === 'ordered' ? ordering.order.flatMap((name) => steps.get(name) ?? []) : [...steps.values()];
}

/** By URN. Facts of different ages can depend on each other in a circle, so such a dependant is left out. */
function deletedEarlier(removals: readonly Removal[], containment: Containment, providerOrder: Edges): Edges {
  const resources = removals.map(({ owned }) => owned);
  const contents = containment.contentsAmong(resources);
  const edges = new Map(
    [...providerOrder].map(([urn, first]) => [urn, [...new Set([...first, ...(contents.get(urn) ?? [])])]]),
  );
  const dependants = containment.dependantsAmong(resources);
  for (const [urn, first] of edges)
    for (const dependant of dependants.get(urn) ?? [])
      if (!first.includes(dependant) && !closureOf([dependant], edges).has(urn)) first.push(dependant);
  return edges;
}
