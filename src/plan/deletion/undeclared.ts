import { type Diagnostic, diagnostic, diagnosticsOf, isError, throwErrors } from '../../core/diagnostics.ts';
import type { UndeclaredEntry } from '../../core/documents/plan.ts';
import { compareText } from '../../core/graph.ts';
import { type Owned, stackName } from '../../core/log/fold.ts';
import { isWithin } from '../../core/steps/address.ts';
import { localAddress, type Playbook, playbooksIn, type Step } from '../../core/steps/step.ts';
import { isJsonObject, isKnown, jsonEquals } from '../../core/values/value.ts';
import { rivalsOf } from '../../ownership/claims.ts';
import { isRenamable, type Ownership } from '../../ownership/identity.ts';
import { withLoggedKeys } from '../../ownership/keys.ts';
import { byUrn } from '../../ownership/orphans.ts';
import { isNameOf, isSelected } from '../../ownership/selection.ts';
import { type LinkedStep, StepResources } from '../../ownership/step-resources.ts';
import type { EnginePorts, VerbOptions } from '../ports.ts';
import { linkSteps, orderOf } from '../prepare/link.ts';
import type { Prepared } from '../prepare/prepare.ts';

type Ports = Pick<EnginePorts, 'catalogues' | 'otherPlaybooks'>;

/** The URN and cloud id of the resource that a step turned out to mean when the cloud was read. */
export interface Resolved {
  readonly urn: string | null;
  readonly id: string | null;
}

export interface UndeclaredQuery {
  readonly playbooks: readonly Playbook[];
  /**
   * The linked steps of `playbooks` by address, including those that `--target` leaves out. If missing, they are linked
   * here.
   */
  readonly declared?: ReadonlyMap<string, LinkedStep>;
  /** The resource that each step's read found, by step address. A step that was not read has no entry. */
  readonly resolved: ReadonlyMap<string, Resolved>;
  readonly options: VerbOptions;
}

export interface Undeclared {
  /** All the undeclared resources: grants first, then sorted by URN. */
  readonly all: readonly Owned[];
  /**
   * The undeclared resources that `--target` and `--exclude` select. `entries` has the same resources in the form that
   * reports show.
   */
  readonly selected: readonly Owned[];
  readonly entries: readonly UndeclaredEntry[];
  /** The playbooks' owned resources that are still declared, even if only by a held or skipped step. */
  readonly declared: readonly Owned[];
  readonly declaredUrns: readonly string[];
  /**
   * The errors of another playbook in infra.yaml that does not load. `diagnostics` has a warning about the first of
   * them.
   */
  readonly errors: readonly Diagnostic[];
  readonly diagnostics: readonly Diagnostic[];
}

/**
 * Finds the undeclared resources: those that `query.playbooks` recorded in their stacks, and that neither they nor the
 * other playbooks in infra.yaml declare any more. A resource that another playbook recorded is not listed, even in the
 * same stack. A held or skipped step still declares its resource. It sends no request to the cloud.
 */
export async function findUndeclared(ports: Ports, ownership: Ownership, query: UndeclaredQuery): Promise<Undeclared> {
  const { playbooks, options } = query;
  const isOurs = recordedBy(playbooks, options);
  // A resource that another stack owns under a different URN still counts as undeclared here, so that this stack can
  // give up its claim.
  const isShared = (owned: Owned) => rivalsOf(ownership, owned).length > 0;
  let left = [...ownership.resources.values()].flatMap((entries) =>
    entries.every(isOurs) ? entries : entries.filter((owned) => isOurs(owned) && isShared(owned)),
  );
  const declaredUrns: string[] = [];
  const subtract = (from: UndeclaredQuery) => {
    const { urns, covers } = declaredBy(ports, ownership, from);
    for (const urn of urns) declaredUrns.push(urn);
    const covered = new Set(left.filter(covers));
    left = left.filter((owned) => !covered.has(owned));
    return [...covered];
  };
  const declared = left.length > 0 ? subtract(query) : [];
  let errors: readonly Diagnostic[] = [];
  try {
    const others = left.length === 0 ? [] : ((await ports.otherPlaybooks?.()) ?? []);
    for (const other of others) subtract({ playbooks: [other], resolved: new Map(), options });
  } catch (error) {
    errors = diagnosticsOf(error).filter(isError);
  }
  const rank = (owned: Owned) => (ownership.hasTrait(owned, 'isGrant') ? 0 : 1);
  const all = left.sort((a, b) => rank(a) - rank(b) || byUrn(a, b));
  const selected = all.filter((owned) => isSelected(options, (word) => isNameOf(ownership, owned, word)));
  const entries = selected.map((owned): UndeclaredEntry => {
    const { urn, stack, resourceType: resource_type, step, playbook, lastDesired: last_desired } = owned;
    return { urn, stack, resource_type, step, playbook, last_desired, protected: ownership.isProtected(owned) };
  });
  const diagnostics = errors.slice(0, 1).map(invalidPlaybook);
  return { all, selected, entries, declared, declaredUrns, errors, diagnostics };
}

/**
 * Returns a test for whether an owned resource was recorded by one of these playbooks, in one of their stacks. An older
 * fact that names no playbook passes for every playbook of its stack.
 */
export function recordedBy(playbooks: readonly Playbook[], options: VerbOptions): (owned: Owned) => boolean {
  const names = new Set(playbooks.flatMap(playbooksIn).map(({ name }) => name));
  const stacks = stacksOfPlaybooks(playbooks, options);
  return ({ stack, playbook }) => stacks.has(stack) && (playbook === null || names.has(playbook));
}

export function invalidPlaybook(error: Diagnostic): Diagnostic {
  const detail = `It may declare resources that are listed as no longer declared. Its first error: ${error.detail}`;
  const hint = 'Fix that playbook, or remove it from playbooks: in infra.yaml.';
  return diagnostic('OTHER_PLAYBOOK_INVALID', detail, { source: error.source, hint });
}

/**
 * The playbook of this run that `owned` belongs to. If the run has one playbook, that is the answer. Among several, it
 * is the playbook that the resource's fact names, else the alphabetically first that uses the resource's stack, else
 * the merged playbook of them all.
 */
export function playbookOf({ playbook, options }: Prepared, owned: Owned): Playbook {
  const parts = (playbook.parts ?? []).toSorted((a, b) => compareText(a.name, b.name));
  const named = parts.find(({ name }) => name === owned.playbook);
  return named ?? parts.find((part) => stacksOfPlaybooks([part], options).has(owned.stack)) ?? playbook;
}

/**
 * Whether this run may prune the resource. `--prune` or `--no-prune` decides; without either, `defaults.prune` of the
 * resource's playbook does.
 */
export function isPruning(prepared: Prepared, owned: Owned): boolean {
  return prepared.options.prune ?? playbookOf(prepared, owned).prune === true;
}

/**
 * The names of the stacks that the playbooks' steps use. A step that `--target` leaves out counts, and a step that the
 * playbook itself skips, as with `when`, does not. The stack in a playbook's `defaults` counts even if no step uses it
 * any more. A step without a stack counts for `--stack`, or else for `<unscoped>`.
 */
export function stacksOfPlaybooks(playbooks: readonly Playbook[], options: VerbOptions): ReadonlySet<string> {
  const stacks = playbooks.flatMap(playbooksIn).flatMap(({ steps, defaults }) => {
    const named = steps.filter(({ skip }) => skip === null).map(({ stack }) => stack);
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
  { catalogues }: Ports,
  ownership: Ownership,
  query: Omit<UndeclaredQuery, 'resolved'>,
): ReadonlyMap<string, LinkedStep> {
  const link = (all: readonly Step[]) => {
    const runnable = all.filter(({ skip }) => skip === null);
    const { items, diagnostics } = linkSteps({ catalogues, options: query.options, verb: 'plan' }, runnable);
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
 * Collects the `urns` that the playbooks' ensure steps, delete steps and `was:` inputs name. `covers` is true for an
 * owned resource that has one of these URNs, that a step which is now skipped applied last, or that a step whose URN is
 * not known may mean.
 */
function declaredBy(ports: Ports, ownership: Ownership, query: UndeclaredQuery) {
  const linked = linkedSteps(ports, ownership, query);
  const resources = new StepResources(ownership, linked);
  const urns = new Set<string>();
  const unresolved: LinkedStep[] = [];
  for (const [address, item] of [...linked].filter(([, { spec }]) => spec.kind !== 'read')) {
    const [urn, owned, live] = [resources.urnOf(item), resources.ownedOf(item), query.resolved.get(address)];
    for (const named of [{ urn }, owned, live, resources.formerOf(item), ...ownership.withId(live?.id)])
      if (named?.urn != null) urns.add(named.urn);
    if (owned === null && live === undefined && (urn === null || isRenamable(item.declaration))) unresolved.push(item);
  }
  const keys = new Set([...urns].map((urn) => ownership.keyOf(urn)));
  const skipped = skippedSteps(query.playbooks);
  const covers = (owned: Owned) =>
    keys.has(ownership.keyOf(owned.urn)) ||
    skipped.some(
      ({ playbook, address }) => isWithin(owned.step, address) && playbook === (owned.playbook ?? playbook),
    ) ||
    unresolved.some((item) => mayDeclare(item, owned));
  return { urns, covers };
}

/**
 * The steps that a condition or `enabled` skips, by playbook and address. A skipped step may now render differently or
 * not at all, so callers treat every resource that it last applied as still declared.
 */
export function skippedSteps(playbooks: readonly Playbook[]) {
  const isSkipped = ({ skip }: Step) => skip !== null && skip.kind !== 'routing' && skip.kind !== 'not_provider';
  return playbooks
    .flatMap(playbooksIn)
    .flatMap(({ name: playbook, steps }) =>
      steps.filter(isSkipped).map((step) => ({ playbook, address: localAddress(step) })),
    );
}

/**
 * Whether `item`, a step whose resource only the cloud could identify, may mean the given owned resource. For example,
 * the step names its parent by a path of display names, where the log has an id. So it matches any resource of its type
 * that agrees with the rest of its identity. Values that are not known yet are assumed to match.
 */
function mayDeclare(item: LinkedStep, { resourceType, lastDesired, step }: Owned): boolean {
  const { spec, declaration } = item;
  if (spec.resourceType !== resourceType || !isJsonObject(lastDesired)) return false;
  // A step that still waits for a read step has only its raw input, which may be spelled differently from its fact. So
  // it matches the resource that it applied last.
  if (item.awaitedReads !== undefined && step === localAddress(item.step)) return true;
  const { desired, fields } = declaration;
  const differing = Object.entries(desired).filter(
    ([field, value]) => isKnown(value) && !jsonEquals(value, lastDesired[field]),
  );
  if (isRenamable(declaration)) return differing.every(([field]) => fields[field] === 'movable');
  // If all inputs are known and there is still no URN, one field is a path of display names where the log has an id. So
  // one identity field may differ.
  return differing.filter(([field]) => fields[field] === 'identity').length <= (isKnown(desired) ? 1 : 0);
}
