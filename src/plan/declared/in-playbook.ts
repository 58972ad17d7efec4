// What a playbook declares, as far as its steps and the log tell. Nothing here sends a request.

import { diagnosticsOf, isError, throwErrors } from '../../core/diagnostics.ts';
import { append, groupBy } from '../../core/graph.ts';
import { claimsOn, type Owned, stackName } from '../../core/log/fold.ts';
import type { Declaration } from '../../core/steps/action-spec.ts';
import { isWithin } from '../../core/steps/address.ts';
import { isPartOf, localAddress, type Playbook, playbooksIn, type Step } from '../../core/steps/step.ts';
import {
  isJsonObject,
  isKnown,
  isUnknown,
  type Json,
  jsonEquals,
  objectOf,
  textAt,
  type Value,
} from '../../core/values/value.ts';
import { grantOfClaim, lateGrantOf, mayDeclareGrant, meansApplied } from '../../ownership/grants-with-unknowns.ts';
import { withLoggedKeys } from '../../ownership/issued-keys.ts';
import { isRenamable, type Ownership, type ResourceKey } from '../../ownership/resource-index.ts';
import { type LinkedStep, StepResources } from '../../ownership/step-resources.ts';
import type { EnginePorts, VerbOptions } from '../engine-ports.ts';
import { orderOf } from '../graph/edges.ts';
import { linkSteps } from '../prepare/link-steps.ts';

/** The URN and cloud id of the resource that a step turned out to mean when the cloud was read. */
export interface Resolved {
  readonly urn: string | null;
  readonly id: string | null;
}

export interface Linking {
  readonly playbooks: readonly Playbook[];
  /**
   * The linked steps of `playbooks` by address, including those that `--target` leaves out. If missing, they are linked
   * here.
   */
  readonly declared?: ReadonlyMap<string, LinkedStep>;
  readonly options: VerbOptions;
}

/** A step that names a resource: it ensures it, deletes it, or did so before a condition skipped it. */
export interface Declarer {
  readonly playbook: Playbook;
  readonly step: Step;
  /** Null for a skipped step, if only the log ties it to the resource. */
  readonly item: LinkedStep | null;
  /** The step's URN. Null if only the cloud can tell it. */
  readonly urn: string | null;
  /** The log has another resource for the step. Only a read could rule out that the step now means this one. */
  readonly isDoubtful?: boolean;
}

export interface LinkedDeclarer extends Declarer {
  readonly item: LinkedStep;
  /** See the catalogue's `uniqueUrnOf`. */
  readonly uniqueUrn: string | null;
}

/** The set of resources that some playbooks declare. A held or skipped step still declares its resource. */
export class Declarations {
  /** Every URN that the ensure steps, the delete steps and their `was:` inputs name. */
  readonly urns = new Set<string>();
  /** The ensure and delete steps. */
  readonly declarers: LinkedDeclarer[] = [];
  readonly #ownership: Ownership;
  readonly #byKey = new Map<ResourceKey, Declarer[]>();
  readonly #skipped: Declarer[] = [];
  /** By resource type: the steps whose resource only the cloud could identify. */
  readonly #unresolved = new Map<string, LinkedDeclarer[]>();
  #byAuthor: ReadonlyMap<string, readonly Owned[]> | undefined;

  constructor(ownership: Ownership) {
    this.#ownership = ownership;
  }

  /**
   * Adds the steps of `playbooks`. `linked` has them by address, and may have further steps that they refer to.
   * `resolved` has the resource that each step's read found.
   */
  add(
    playbooks: readonly Playbook[],
    linked: ReadonlyMap<string, LinkedStep>,
    resolved?: ReadonlyMap<string, Resolved>,
  ): this {
    const ownership = this.#ownership;
    const resources = new StepResources(ownership, linked);
    for (const [address, item] of linked) {
      const { step, spec, declaration } = item;
      const playbook = playbooks.find((part) => isPartOf(part, step));
      if (spec.kind === 'read' || playbook === undefined) continue;
      const [urn, live] = [resources.urnOf(item), resolved?.get(address)];
      // A read has shown whether a step with a new title still means its old resource.
      const owned = live === undefined ? resources.ownedOf(item) : resources.namedBy(item);
      const declarer = { playbook, step, item, urn, uniqueUrn: resources.uniqueUrnOf(item) };
      const named = [{ urn }, owned, live, ...ownership.withId(live?.id)].flatMap((one) => one?.urn ?? []);
      const former = resources.formerOf(item);
      this.declarers.push(declarer);
      this.#index(named, declarer);
      // A `was:` may stay in a step long after its rename, while another resource has got the former name.
      if (former !== null && former !== owned) this.#index([former.urn], { ...declarer, isDoubtful: true });
      if (owned === null && live === undefined && (urn === null || isRenamable(declaration)))
        append(this.#unresolved, spec.resourceType, declarer);
    }
    for (const playbook of playbooks)
      for (const step of playbook.steps.filter(isSkipped))
        this.#skipped.push({ playbook, step, item: null, urn: null });
    return this;
  }

  #index(urns: readonly string[], declarer: Declarer): void {
    for (const urn of urns) this.urns.add(urn);
    for (const key of new Set(urns.map((urn) => this.#ownership.keyOf(urn)))) append(this.#byKey, key, declarer);
  }

  /** Whether a step names the claim's resource, or may do so. */
  has(claim: Owned): boolean {
    const declarers = this.#byKey.get(this.#ownership.keyOf(claim.urn)) ?? [];
    return declarers.some(({ step }) => this.#answersFor(step, claim)) || this.#byLog(claim).length > 0;
  }

  /** Another selected stack's step keeps a claim only until that stack has one of its own. */
  #answersFor({ selectedStack }: Step, claim: Owned): boolean {
    if (selectedStack === undefined || selectedStack === claim.stack) return true;
    return !this.#ownership
      .ownedAs(claim.urn)
      .flatMap(claimsOn)
      .some(({ stack }) => stack === selectedStack);
  }

  /** The steps that name the resource under any of its URNs, or may do so. The certain ones come first. */
  declarersOf(urn: string): readonly Declarer[] {
    const claims = this.#ownership.ownedAs(urn).flatMap(claimsOn);
    return [...(this.#byKey.get(this.#ownership.keyOf(urn)) ?? []), ...claims.flatMap((claim) => this.#byLog(claim))];
  }

  /** The skipped steps that applied the claim last. */
  skippedAuthorsOf(claim: Owned): readonly Declarer[] {
    return this.#skipped.filter((one) => isAuthor(one, claim));
  }

  /** The steps without a URN that match the claim: a skipped step that applied it last, or one that may mean it. */
  #byLog(claim: Owned): readonly Declarer[] {
    const isApart = (urn: string | null) =>
      urn !== null && this.#ownership.catalogueOf(urn)?.labels?.areApart(urn, claim.urn);
    const possible = (this.#unresolved.get(claim.resourceType) ?? [])
      .filter((one) => mayBeOf(one.playbook, claim.stack) && this.#mayMean(one, claim) && !isApart(one.urn))
      .filter((one) => !this.#hasOtherParent(one, claim));
    return [
      ...this.skippedAuthorsOf(claim),
      ...possible.map((one) => ({
        ...one,
        isDoubtful: !isAuthor(one, claim) && this.#claimsOf(one, claim.stack).length > 0,
      })),
    ];
  }

  #mayMean(declarer: LinkedDeclarer, claim: Owned): boolean {
    const { item, playbook } = declarer;
    const grant = isAuthor(declarer, claim) ? null : grantOfClaim(this.#ownership, claim);
    const { desired } = item.declaration;
    if (grant === null) return mayDeclare(item, claim);
    if (meansApplied(this.#ownership, item, desired, this.#claimsOf(declarer, claim.stack))) return false;
    const isResource = (address: string) => this.#declarerAt(playbook, address) !== undefined;
    return mayDeclareGrant(lateGrantOf(item, desired, isResource), grant);
  }

  #declarerAt(playbook: Playbook, address: string | undefined): LinkedDeclarer | undefined {
    return this.declarers.find((one) => one.playbook === playbook && one.step.address === address);
  }

  /** Whether the step takes its parent, such as a membership's group, from a step that does not declare the claim's. */
  #hasOtherParent({ item: { declaration }, playbook }: LinkedDeclarer, claim: Owned): boolean {
    const { parent } = declaration.desired;
    if (!isUnknown(parent) || declaration.fields['parent'] !== 'identity' || parent.refs.length !== 1) return false;
    const [{ address, path } = {}] = parent.refs;
    const source = this.#declarerAt(playbook, address);
    if (source === undefined || path !== 'resource.name') return false;
    const recorded = this.#ownership
      .withId(textAt(objectOf(claim.lastDesired), 'parent'))
      .find(({ resourceType }) => resourceType === source.item.spec.resourceType);
    return recorded !== undefined && !this.declarersOf(recorded.urn).some(({ step }) => step === source.step);
  }

  #claimsOf({ playbook, step }: Declarer, stack: string): readonly Owned[] {
    this.#byAuthor ??= groupBy(
      [...this.#ownership.model.owned.values()].flatMap(claimsOn),
      (one) => `${one.stack} ${one.playbook}/${one.step}`,
    );
    return this.#byAuthor.get(`${stack} ${playbook.name}/${localAddress(step)}`) ?? [];
  }
}

function isAuthor({ playbook, step }: Declarer, claim: Owned): boolean {
  const isOfPlaybook = playbook.name === (claim.playbook ?? playbook.name) && mayBeOf(playbook, claim.stack);
  return isOfPlaybook && isWithin(claim.step, localAddress(step));
}

/** In a run of several stacks, a playbook covers only the stack that it was loaded for. */
export function mayBeOf({ selectedStack }: Pick<Playbook, 'selectedStack'>, stack: string): boolean {
  return (selectedStack ?? stack) === stack;
}

/**
 * The names of the stacks that the playbooks' steps use. A step that `--target` leaves out counts, and a step that the
 * playbook itself skips, as with `when`, does not. The stack in a playbook's `defaults` counts even if no step uses it
 * any more. A step without a stack counts for `--stack`, or else for `<unscoped>`.
 */
export function stacksOfPlaybooks(playbooks: readonly Playbook[], options: VerbOptions): ReadonlySet<string> {
  const stacks = playbooks.flatMap(playbooksIn).flatMap(({ steps, defaults, selectedStack }) => {
    if (selectedStack !== undefined) return selectedStack;
    const named = [...new Set(steps.filter(({ skip }) => skip === null).map(({ stack }) => stack))];
    const fallback = defaults?.[0]?.stack ?? null;
    return fallback === null && named.length > 0 ? named : [...named, fallback];
  });
  return new Set(stacks.map((stack) => stackName(stack ?? options.stack)));
}

/**
 * The playbooks' steps by address, each checked by its provider and with its URN and dependencies worked out. It reuses
 * `query.declared` if that is set. Steps that a condition skips are included if their input is valid, because they
 * still declare their resources. Throws DiagnosticError.
 */
export function linkedSteps(
  { catalogues }: Pick<EnginePorts, 'catalogues'>,
  ownership: Ownership,
  query: Linking,
): ReadonlyMap<string, LinkedStep> {
  // Only the steps of a merged playbook carry the name by which the log knows them.
  const name = query.playbooks.length === 1 ? query.playbooks[0]?.name : undefined;
  const link = (all: readonly Step[]) => {
    const runnable = all.filter(({ skip }) => skip === null);
    const { items, diagnostics } = linkSteps({ catalogues, options: query.options, verb: 'plan' }, runnable, name);
    throwErrors(diagnostics);
    // Called only for its check: it throws if steps refer to each other in a cycle.
    orderOf([...items.values()].map(({ step, dependsOn }) => ({ step, dependsOn, after: [] })));
    return withLoggedKeys(items, ownership);
  };
  const steps = query.playbooks.flatMap((playbook) => playbook.steps);
  const linked = query.declared ?? link(steps);
  const withSkipped = (skipped: readonly Step[]): ReadonlyMap<string, LinkedStep> => {
    try {
      return skipped.length === 0 ? linked : new Map([...link([...steps, ...skipped]), ...linked]);
    } catch (error) {
      const invalid = new Set(
        diagnosticsOf(error)
          .filter(isError)
          .map(({ address }) => address),
      );
      const others = skipped.filter(({ address }) => !invalid.has(address));
      return others.length < skipped.length ? withSkipped(others) : linked;
    }
  };
  return withSkipped(steps.flatMap(({ declares }) => declares ?? []));
}

/**
 * Whether a condition or `enabled` skips the step. It may now render differently or not at all, so every resource that
 * it last applied counts as still declared.
 */
function isSkipped({ skip }: Step): boolean {
  return skip !== null && skip.kind !== 'routing' && skip.kind !== 'not_provider';
}

/**
 * Whether `item`, a step whose resource only the cloud could identify, may mean the given owned resource. For example,
 * the step names its parent by a path of display names, where the log has an id. So it matches any resource of its type
 * that agrees with the rest of its identity. Unknown values are assumed to match.
 */
function mayDeclare(item: LinkedStep, { resourceType, lastDesired, step }: Owned): boolean {
  const { spec, declaration } = item;
  if (spec.resourceType !== resourceType || !isJsonObject(lastDesired)) return false;
  // A step that still waits for a read step has only its raw input, which may differ in form from its fact. So it
  // matches the resource that it applied last.
  if (item.awaitedReads !== undefined && step === localAddress(item.step)) return true;
  const { desired, fields } = declaration;
  const differing = Object.entries(desired).filter(([field, value]) =>
    isKnown(value) ? !jsonEquals(value, lastDesired[field]) : endsOtherwise(declaration, value, lastDesired[field]),
  );
  if (isRenamable(declaration)) return differing.every(([field]) => fields[field] === 'movable');
  // If all inputs are known and there is still no URN, one field is a path of display names where the log has an id. So
  // one identity field may differ.
  return differing.filter(([field]) => fields[field] === 'identity').length <= (isKnown(desired) ? 1 : 0);
}

/** Whether a value that only lacks a lookup, such as `<a folder's path>/sinks/audit`, can't be the recorded one. */
function endsOtherwise({ lookups = [] }: Declaration, value: Value, recorded: Json | undefined): boolean {
  if (!isUnknown(value) || !value.refs.every(({ address }) => lookups.includes(address))) return false;
  const parts = value.parts ?? [];
  const end = parts.slice(parts.findLastIndex((part) => typeof part !== 'string') + 1).join('');
  return typeof recorded === 'string' && !recorded.endsWith(end);
}
