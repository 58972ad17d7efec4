// `drift --from-terraform`: the claims of Terraform's states take the place of the log's.
import type { Advice } from '../../core/advice.ts';
import type { Code, Diagnostic } from '../../core/diagnostics.ts';
import { VERDICTS } from '../../core/documents/enums.ts';
import { type Gap, type GapReason, gapsOf } from '../../core/documents/gaps.ts';
import { countEach } from '../../core/documents/plan.ts';
import type {
  DriftEntry,
  DriftReport,
  InTerraform,
  TerraformPlace,
  UncoveredGrant,
} from '../../core/documents/reports.ts';
import { compareText, groupBy } from '../../core/graph.ts';
import { UNSCOPED } from '../../core/log/facts.ts';
import type { Owned, OwnershipModel } from '../../core/log/fold.ts';
import { canonicalJson, type Json, jsonEquals, objectOf, textAt } from '../../core/values/value.ts';
import { Ownership } from '../../ownership/identity.ts';
import { isNameOf, isSelected, isTargeted } from '../../ownership/selection.ts';
import { findDrift } from '../drift.ts';
import { withFoundGrants } from '../watching/unmanaged.ts';
import type { DriftRequest } from './request.ts';
import type { Claim, Exclusive, StateClaims } from './terraform/claims.ts';

/** These remarks advise an edit of a step, or speak of the next apply. */
const ABOUT_PLAYBOOKS: readonly string[] = [
  'DEPLOYED_ELSEWHERE',
  'OLDER_SOURCE',
  'EMPTY_NOT_SENT',
  'FIELD_MOVED',
  'NEWER_VERSION',
] satisfies Code[];

/** The claims of all states, by resource. */
export class TerraformClaims {
  readonly states: readonly StateClaims[];
  /** Has each resource once, also a tainted or deposed one. */
  readonly model: OwnershipModel;
  /** The claims of further states that have other values. Each has a stack of its own, so that it is compared too. */
  readonly rivals: readonly Owned[];
  readonly #ownership: Ownership;
  readonly #byKey: ReadonlyMap<string, readonly Claim[]>;
  readonly #byStack = new Map<string, Claim>();
  readonly #locked: ReadonlySet<string>;

  constructor(states: readonly StateClaims[], catalogues: DriftRequest['catalogues']) {
    const all = states.flatMap(({ claims }) => claims).sort((a, b) => Number(b.isCompared) - Number(a.isCompared));
    this.states = states;
    this.#locked = new Set(states.filter(({ isLocked }) => isLocked).map(({ name }) => name));
    this.#ownership = new Ownership(catalogues, modelOf(all.map(({ owned }) => owned)));
    this.#byKey = groupBy(all, ({ owned }) => this.#ownership.keyOf(owned.urn));
    const distinct = [...this.#byKey.values()].flatMap((claims) =>
      claims
        .filter(
          (claim, at) =>
            at === 0 || (claim.isCompared && !jsonEquals(valuesOf(claim), claims[0] && valuesOf(claims[0]))),
        )
        .map((claim, at) => {
          const owned = at === 0 ? claim.owned : { ...claim.owned, stack: String(at) };
          this.#byStack.set(`${owned.stack} ${owned.urn}`, claim);
          return owned;
        }),
    );
    this.model = modelOf(distinct.filter(({ stack }) => stack === UNSCOPED));
    this.rivals = distinct.filter(({ stack }) => stack !== UNSCOPED);
  }

  claimOf({ stack, urn }: Pick<Owned, 'stack' | 'urn'>): Claim | undefined {
    return this.#byStack.get(`${stack} ${urn}`);
  }

  keyOf(urn: string): string {
    return this.#ownership.keyOf(urn);
  }

  /** `--grants` names a state's project by its id, also where a binding has its number. */
  withProjectId(resource: string): string {
    const id = textAt(objectOf(this.#ownership.withId(resource)[0]?.lastDesired), 'project_id');
    return id === '' ? resource : `projects/${id}`;
  }

  /** Where Terraform has the resource. `first` is the claim that it was compared with. */
  placeOf(urn: string, first?: Claim): InTerraform | undefined {
    const claims = (this.#byKey.get(this.keyOf(urn)) ?? []).filter(({ isCompared }) => isCompared);
    const [main, ...others] = [...new Set([first ?? [], claims].flat())].map(({ place }) => place);
    return main && { ...main, ...(others.length > 0 && { also_in: others }), ...this.lockOf([main, ...others]) };
  }

  lockOf(places: readonly { readonly state: string }[]): Pick<InTerraform, 'locked'> {
    return places.some(({ state }) => this.#locked.has(state)) ? { locked: true } : {};
  }
}

/** The versions of a secret differ only in their ids. */
function valuesOf({ owned }: Claim): Json {
  return [owned.lastDesired, owned.resourceId];
}

/** No command of infra's mends a resource of Terraform's. */
function withoutOwnAdvice(item: Diagnostic): Diagnostic {
  const isOwn = (part: Advice[number]) => typeof part === 'object' && 'verb' in part && part.verb !== 'doctor';
  return item.advice?.some(isOwn) ? { ...item, hint: null } : item;
}

function modelOf(owned: readonly Owned[]): OwnershipModel {
  return { owned: new Map(owned.map((one) => [one.urn, one])), tombstones: new Map(), protection: new Map() };
}

/** Compares the cloud with the states. `request.state` has the model of the `claims`. */
export async function findTerraformDrift(request: DriftRequest, claims: TerraformClaims): Promise<DriftReport> {
  const storedOf = (owned: Owned) => {
    const claim = claims.claimOf(owned);
    return claim?.isCompared ? claim.stored : null;
  };
  const governed = groupBy(
    claims.states.flatMap((state) => state.governed),
    ({ name }) => name,
  );
  const governedIn = ({ lastDesired }: Owned) =>
    governed.get(textAt(objectOf(lastDesired), 'name'))?.map(({ path }) => path) ?? [];
  const [found, extra] = await Promise.all([
    findDrift({ ...request, overtaken: claims.rivals, storedOf, governedIn }),
    findExtraMembers(request, claims),
  ]);
  const resources = [...groupBy(found.resources, ({ urn }) => claims.keyOf(urn)).values()].flatMap((entries) => {
    const entry = entries.toSorted((a, b) => weightOf(b) - weightOf(a))[0];
    return entry ? { ...entry, stack: UNSCOPED, terraform: claims.placeOf(entry.urn, claims.claimOf(entry)) } : [];
  });
  const verdicts = resources.map(({ ignored, drift }) => (ignored === null ? drift : 'ignored'));
  const report = {
    ...found,
    states: claims.states.map(({ name }) => name),
    resources,
    summary: { ...found.summary, ...countEach([...VERDICTS, 'ignored'], verdicts) },
    gaps: [
      ...gapsOf({
        empty_states: Number(resources.length === 0 && !isTargeted(request)),
        deploys: resources.filter(isUncountedDeploy).length,
      }),
      ...(found.gaps ?? []).map(
        (gap): Gap => (gap.reason === 'secrets' ? { ...gap, reason: 'sensitive_values' } : gap),
      ),
      ...gapsOfStates(claims.states, isTargeted(request) ? isPlaceOf(resources) : () => true),
    ],
    diagnostics: found.diagnostics.filter(({ code }) => !ABOUT_PLAYBOOKS.includes(code)).map(withoutOwnAdvice),
  };
  return extra === null ? report : withFoundGrants(request, report, [extra]);
}

/** Of a resource that states have with different values, the gravest verdict is reported. */
function weightOf({ drift, ignored, dangers = [], unmanaged_fields }: DriftEntry): number {
  const isFinding = drift !== 'in_sync' && ignored === null;
  return 4 * Number(isFinding) + 2 * Number(dangers.length > 0) + Number(unmanaged_fields.length > 0);
}

function isUncountedDeploy({ deployedBy, drift }: DriftEntry): boolean {
  return deployedBy !== undefined && drift === 'in_sync';
}

function isPlaceOf(resources: readonly DriftEntry[]): (place: TerraformPlace) => boolean {
  const keyOf = ({ state, address }: TerraformPlace) => `${state} ${address}`;
  const places = resources.flatMap(({ terraform }) => (terraform ? [terraform, ...(terraform.also_in ?? [])] : []));
  const keys = new Set(places.map(keyOf));
  return (place) => keys.has(keyOf(place));
}

function gapsOfStates(states: readonly StateClaims[], isChecked: (place: TerraformPlace) => boolean): readonly Gap[] {
  const gap = (reason: GapReason, of: (state: StateClaims) => readonly string[]) => {
    const all = states.flatMap(of);
    return all.length === 0 ? [] : { reason, count: all.length, names: [...new Set(all)].sort(compareText) };
  };
  return [
    gap('unconverted_resources', ({ unconverted }) => unconverted),
    gap('unconverted_fields', ({ unconvertedFields }) =>
      unconvertedFields.flatMap(({ place, name }) => (isChecked(place) ? name : [])),
    ),
    gap('other_providers', ({ foreign }) => foreign),
    gap('leaving_instances', ({ leaving }) => leaving),
  ].flat();
}

/** The members that no state has, in the roles and policies that Terraform manages whole. Null if there are none such. */
async function findExtraMembers(request: DriftRequest, claims: TerraformClaims) {
  const ownership = new Ownership(request.catalogues, modelOf([]));
  const exclusives = claims.states
    .flatMap((state) => state.exclusives)
    .filter(({ place }) =>
      isSelected(request, (word) => isNameOf(ownership, { urn: '', step: place.address }, word, request)),
    );
  const provider = exclusives[0]?.provider;
  if (provider === undefined) return null;
  const opened = await request.readers.open({ provider, ...request.authOf(UNSCOPED, provider) });
  const byResource = groupBy(exclusives, ({ desired }) => claims.withProjectId(textAt(desired, 'resource')));
  const query = {
    mine: [],
    leftOutPolicies: [...byResource.keys()],
    all: claims.model,
    leaveOut: null,
    now: request.now,
  };
  const found = opened.kind === 'open' ? await opened.provider.watcher?.findGrants(query) : undefined;
  const grants = (found?.grants ?? []).flatMap((grant) => {
    const place = byResource.get(grant.resource)?.find((one) => covers(one, grant))?.place;
    if (place === undefined) return [];
    return { ...grant, stack: UNSCOPED, isExtraMember: true, terraform: { ...place, ...claims.lockOf([place]) } };
  });
  return { grants, diagnostics: found?.diagnostics ?? (opened.kind === 'unusable' ? [opened.why] : []) };
}

/** Terraform has a binding for each condition of a role. */
function covers({ role, desired }: Exclusive, grant: UncoveredGrant): boolean {
  const conditionOf = (condition: Json | undefined) =>
    canonicalJson(['title', 'expression'].map((key) => textAt(objectOf(condition), key)));
  return role === null || (role === grant.role && conditionOf(desired['condition']) === conditionOf(grant.condition));
}

/** `--grants` finds the extra members again, and grants on the states' resources. Each gets its place in Terraform. */
export function withGrantPlaces(report: DriftReport, before: DriftReport, claims: TerraformClaims): DriftReport {
  const extra = new Map(before.grants?.map((grant) => [grant.urn, grant]));
  const grants = report.grants?.map(
    (grant) =>
      extra.get(grant.urn) ?? { ...grant, terraform: grant.holder === null ? undefined : claims.placeOf(grant.holder) },
  );
  return { ...report, grants };
}
