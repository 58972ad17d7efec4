// What a playbook declares, as far as its steps and the log tell. Nothing here sends a request.

import { diagnosticsOf, isError, throwErrors } from '../../core/diagnostics.ts';
import { claimsOn, type Owned, stackName } from '../../core/log/fold.ts';
import { isWithin } from '../../core/steps/address.ts';
import { isPartOf, localAddress, type Playbook, playbooksIn, type Step } from '../../core/steps/step.ts';
import { withLoggedKeys } from '../../ownership/identity/issued-keys.ts';
import type { Ownership } from '../../ownership/identity/resource-index.ts';
import { type Basis, type Match, type Resolved, StepMatcher } from '../../ownership/identity/step-matcher.ts';
import type { LinkedStep, StepResources } from '../../ownership/identity/step-resources.ts';
import type { EnginePorts, VerbOptions } from '../engine-ports.ts';
import { orderOf } from '../graph/edges.ts';
import { linkSteps } from '../prepare/link-steps.ts';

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
  /** Why the step matches the resource that was asked for. Missing if `item` is null. */
  readonly basis?: Basis;
}

export interface LinkedDeclarer extends Declarer {
  readonly item: LinkedStep;
  /** See the catalogue's `uniqueUrnOf`. */
  readonly uniqueUrn: string | null;
}

/** The facts that a run has about its own steps. */
interface OwnSteps {
  /** The addresses of the steps that it plans. */
  readonly planned: ReadonlySet<string>;
  /** The resource that each step's read found, by address. */
  readonly resolved?: ReadonlyMap<string, Resolved> | undefined;
}

/**
 * The steps of some playbooks of a run's stacks. `StepMatcher` says what each declares; this adds its playbook, and the
 * skipped steps that can't be linked.
 */
export class Declarations {
  /** The ensure and delete steps. */
  readonly declarers: LinkedDeclarer[] = [];
  readonly #ownership: Ownership;
  readonly #hasListedStacks: boolean;
  readonly #matchers: StepMatcher[] = [];
  readonly #byItem = new Map<LinkedStep, LinkedDeclarer>();
  readonly #skipped: Declarer[] = [];

  constructor(ownership: Ownership, { listedStacks }: Pick<EnginePorts, 'listedStacks'>) {
    this.#ownership = ownership;
    this.#hasListedStacks = listedStacks !== undefined;
  }

  /** Adds the steps of `playbooks`. `linked` has them by address, and may have further steps that they refer to. */
  add(playbooks: readonly Playbook[], linked: ReadonlyMap<string, LinkedStep>, run?: OwnSteps): this {
    const placeOf = (item: LinkedStep) => {
      if (!this.#byItem.has(item)) return null;
      return run?.planned.has(item.step.address) ? 'planned' : 'unplanned';
    };
    const matcher = new StepMatcher(this.#ownership, linked, placeOf, run?.resolved);
    this.#matchers.push(matcher);
    for (const declarer of declarersIn(playbooks, linked, matcher.resources)) {
      this.declarers.push(declarer);
      this.#byItem.set(declarer.item, declarer);
    }
    for (const playbook of playbooks)
      for (const step of playbook.steps.filter(isSkipped))
        this.#skipped.push({ playbook, step, item: null, urn: null });
    return this;
  }

  /** Every URN that the ensure steps, the delete steps and their `was:` inputs name. */
  get urns(): readonly string[] {
    return [...new Set(this.#matchers.flatMap((matcher) => matcher.urns()))];
  }

  /** Whether a step names the claim's resource, or may do so. */
  has(claim: Owned): boolean {
    return this.#naming(claim.urn).some((one) => this.#answersFor(one, claim)) || this.#byLog(claim).length > 0;
  }

  /** Whether the step keeps the claim, although it may be of another stack. */
  #answersFor({ step: { selectedStack }, item, basis }: Declarer, claim: Owned): boolean {
    // Such a step gets the resource only once a prune has offered it: see `declaredByListedStacks`.
    const needsOffer = (basis === 'name' || basis === 'resource_id') && (item?.stack ?? claim.stack) !== claim.stack;
    if (needsOffer && this.#hasListedStacks) return false;
    // Another selected stack's step keeps a claim only until that stack has one of its own.
    if (selectedStack === undefined || selectedStack === claim.stack) return true;
    return !this.#ownership
      .ownedAs(claim.urn)
      .flatMap(claimsOn)
      .some(({ stack }) => stack === selectedStack);
  }

  /** The steps that name the resource under any of its URNs, or may do so. The certain ones come first. */
  declarersOf(urn: string): readonly Declarer[] {
    const claims = this.#ownership.ownedAs(urn).flatMap(claimsOn);
    return [...this.#naming(urn), ...claims.flatMap((claim) => this.#byLog(claim))];
  }

  /** The skipped steps that applied the claim last. */
  skippedAuthorsOf(claim: Owned): readonly Declarer[] {
    return this.#skipped.filter((one) => isAuthor(one, claim));
  }

  #naming(urn: string): readonly Declarer[] {
    return this.#ask((matcher) => matcher.naming(urn));
  }

  /** The steps without a URN that match the claim: a skipped step that applied it last, or one that may mean it. */
  #byLog(claim: Owned): readonly Declarer[] {
    const fitting = this.#ask((matcher) => matcher.fitting(claim));
    return [...this.skippedAuthorsOf(claim), ...fitting.filter(({ playbook }) => mayBeOf(playbook, claim.stack))];
  }

  #ask(question: (matcher: StepMatcher) => readonly Match[]): readonly Declarer[] {
    return this.#matchers.flatMap(question).flatMap(({ item, basis }) => {
      const declarer = this.#byItem.get(item);
      return declarer === undefined ? [] : { ...declarer, basis };
    });
  }
}

/** The ensure and delete steps among `linked` that belong to `playbooks`. */
export function declarersIn(
  playbooks: readonly Playbook[],
  linked: ReadonlyMap<string, LinkedStep>,
  resources: StepResources,
): readonly LinkedDeclarer[] {
  return [...linked.values()].flatMap((item) => {
    const { step, spec } = item;
    const playbook = playbooks.find((part) => isPartOf(part, step));
    if (spec.kind === 'read' || playbook === undefined) return [];
    return { playbook, step, item, urn: resources.urnOf(item), uniqueUrn: resources.uniqueUrnOf(item) };
  });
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
