// The resources of Terraform's states as subjects of a drift check, each with the expectation of its own state.
import type { FoundFields } from '../../../core/changes/baseline.ts';
import type { Omission } from '../../../core/changes/ignored-by-drift.ts';
import type { StoredFields } from '../../../core/documents/terraform-records.ts';
import { isBelow } from '../../../core/value-paths.ts';
import { type Json, type JsonObject, objectOf } from '../../../core/values/value.ts';
import { readSessions } from '../../../ownership/cloud-readers.ts';
import { Ownership } from '../../../ownership/identity/resource-index.ts';
import { byUrn } from '../../../ownership/orphans.ts';
import { type Expectation, NO_UNDECLARED_DRIFT } from '../expectation.ts';
import { remarksForTerraform } from '../remarks.ts';
import type { CheckRequest } from '../request.ts';
import { type DriftSubject, ownedResource, select, withAliases } from '../resources-to-check.ts';
import { changesSinceState } from './baseline.ts';
import type { StateClaim, StateClaims } from './claims.ts';
import { againstState } from './differences.ts';
import { asDeploy } from './pipeline-deploys.ts';
import { ignoresOfParts, lostPartsIn, nameOf, strangersIn } from './shared-lists.ts';

interface StateSubject extends DriftSubject {
  readonly claim: StateClaim;
}

interface Compared {
  readonly states: readonly StateClaims[];
  readonly compared: readonly StateClaim[];
}

/** The resources of the states that the run selects. Throws DiagnosticError for an unknown target. */
export async function findStateSubjects(request: CheckRequest, { states, compared }: Compared) {
  const [claimed, sessions] = [new Ownership(request.catalogues, request.state.model), readSessions()];
  const governed = Map.groupBy(
    states.flatMap((state) => state.governed),
    ({ name }) => name,
  );
  const all = compared.map((claim): StateSubject => {
    const resource = ownedResource(request, claimed, claim.owned, sessions, undefined, claim.stored?.secrets);
    const paths = governed.get(nameOf(claim))?.map(({ path }) => path) ?? [];
    const expected = claim.stored
      ? expectationOfState({ ...claim, stored: claim.stored }, resource.desired, paths, request)
      : expectationOfExistence(objectOf(resource.desired));
    return { ...resource, claim, expected };
  });
  const ownership = await withAliases(request, claimed, all);
  const selected = select(request, ownership, all.sort(byUrn), {
    hint: "terraform state list prints the addresses; --exclude also takes a state's path",
    isAlsoNamed: ({ claim }, word) =>
      (request.addressesOf?.(claim.owned.urn) ?? []).some((one) => isInModule(one, word)),
  });
  return { selected, total: all.length, ownership };
}

/** Whether `word` is the address of a module call around the resource, or of one instance of that call. */
export function isInModule(address: string, word: string): boolean {
  return word.startsWith('module.') && isBelow(address, word);
}

/** The values that a state expects of its resource. Other resources of the states decide the `governed` paths. */
function expectationOfState(
  claim: StateClaim & { readonly stored: StoredFields },
  desired: Json,
  governed: readonly string[],
  { catalogues, strict = false }: CheckRequest,
): Expectation {
  const { stored, written, owned } = claim;
  const catalogue = catalogues.get(owned.provider);
  if (catalogue === undefined) throw new TypeError(`no catalogue of ${owned.provider}`);
  return {
    sensitive: stored.sensitive,
    withoutNoise: (read) =>
      againstState(read, desired, claim, governed, { catalogue, resourceType: owned.resourceType }),
    ignoresIn: (read) => written.flatMap((list) => ignoresOfParts(list, read, desired)),
    undeclaredDrift: (now, judge) => {
      const lost = written.flatMap((list) => lostPartsIn(now.live, list));
      if (claim.isOfParent) return { ...NO_UNDECLARED_DRIFT, changes: lost };
      const { changes, omitted } = changesSinceState(stored, { ...now, ...withoutInherited(now) }, judge);
      return {
        ...NO_UNDECLARED_DRIFT,
        changes: [...changes, ...lost, ...written.flatMap((list) => strangersIn(now.live, list, judge))],
        omitted: omitted.filter(
          ({ reason, path }) => reason !== 'shared_elements' || !written.some((list) => list.path === path),
        ),
      };
    },
    asDeploy: (entry, live) => asDeploy(entry, stored, live, strict),
    remarksOn: remarksForTerraform,
  };
}

/** Expects only that the resource exists. The report gets no live value: the state does not say which are sensitive. */
function expectationOfExistence(desired: JsonObject): Expectation {
  const same = { normalized: desired, leaves: [], diff: {} };
  return {
    sensitive: [],
    withoutNoise: (read) => ({
      seen: read.kind === 'present' ? { ...read, actual: desired, change: { ...read.change, ...same } } : read,
      unsure: [],
    }),
    undeclaredDrift: () => NO_UNDECLARED_DRIFT,
    asDeploy: (entry) => entry,
    remarksOn: () => [],
  };
}

/**
 * Moves the settings that a machine inherits, such as its project's SSH keys, to the omitted ones. Its state has no
 * record of them.
 */
function withoutInherited({ settings, omitted }: FoundFields): Pick<FoundFields, 'settings' | 'omitted'> {
  const inherited = settings.filter(({ of, value }) => of !== undefined && value !== 0);
  return {
    settings: settings.filter(({ of }) => of === undefined),
    omitted: [...omitted, ...inherited.map(({ path, of }): Omission => ({ reason: 'project_metadata', path, of }))],
  };
}
