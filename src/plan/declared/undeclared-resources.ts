import type { Diagnostic } from '../../core/diagnostics.ts';
import type { UndeclaredEntry } from '../../core/documents/plan.ts';
import { compareText } from '../../core/graph.ts';
import { type Owned, wasTakenOver } from '../../core/log/fold.ts';
import { isOfNoetl, type Playbook, playbooksIn } from '../../core/steps/step.ts';
import { coOwnersOf } from '../../ownership/claims.ts';
import type { Ownership } from '../../ownership/identity/resource-index.ts';
import { isNameOf, isSelected, stepNameOf } from '../../ownership/identity/target-selection.ts';
import { managersOf } from '../../ownership/managed-by-other-resource.ts';
import { byUrn } from '../../ownership/orphans.ts';
import { isProtected, onlyCopiesAmong, protectionOf } from '../../ownership/protection/protection.ts';
import type { VerbOptions } from '../engine-ports.ts';
import { isConverging, type Prepared } from '../prepare/prepare.ts';
import { declaredByListedStacks, type PruningRun } from './in-other-stacks.ts';
import { type GivenPlaybooks, invalidPlaybook, StackDeclarations, type StackPorts } from './in-own-stack.ts';
import { type Declarations, mayBeOf, stacksOfPlaybooks } from './in-playbook.ts';

export interface Undeclared {
  /** All the undeclared resources: grants first, then sorted by URN. */
  readonly all: readonly Owned[];
  /**
   * The undeclared resources that `--target` and `--exclude` select. `entries` has the same resources in the form that
   * reports show.
   */
  readonly selected: readonly Owned[];
  readonly entries: readonly UndeclaredEntry[];
  /**
   * The selected resources that a loop has uploaded from a fileset whose folder the run does without. `entries` leaves
   * them out, because the loop may well declare them. Only `drift` and `destroy` have any.
   */
  readonly unlisted: ReadonlySet<Owned>;
  /** The playbooks' owned resources that are still declared, even if only by a held or skipped step. */
  readonly declared: readonly Owned[];
  readonly declaredUrns: readonly string[];
  readonly declarations: () => Declarations;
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
export async function findUndeclared(
  ports: StackPorts,
  ownership: Ownership,
  query: GivenPlaybooks,
): Promise<Undeclared> {
  const { playbooks, options } = query;
  const isOurs = recordedBy(playbooks, options);
  // A resource that another stack owns under a different URN still counts as undeclared here, so that this stack can
  // give up its claim.
  const isShared = (owned: Owned) => coOwnersOf(ownership, owned).length > 0;
  const recorded = [...ownership.resources.values()].flatMap((entries) =>
    entries.every(isOurs) ? entries : entries.filter((owned) => isOurs(owned) && isShared(owned)),
  );
  const stack = new StackDeclarations(ports, ownership, query);
  const { declared, undeclared: left, urns: declaredUrns, errors } = await stack.partition(recorded);
  const rank = (owned: Owned) => (ownership.hasTrait(owned, 'isGrant') ? 0 : 1);
  const all = left.toSorted((a, b) => rank(a) - rank(b) || byUrn(a, b));
  const selected = all.filter((owned) => isSelected(options, (word) => isNameOf(ownership, owned, word, options)));
  const unlisted = new Set(selected.filter(isUnlistedUpload(playbooks, ownership)));
  const managers = await managersOf(
    ownership,
    selected.map((owned) => ({ owned })),
  );
  const isOnlyCopy = onlyCopiesAmong(ownership, all);
  const entries = selected
    .filter((owned) => !unlisted.has(owned))
    .map((owned): UndeclaredEntry => {
      const { urn, stack, resourceType: resource_type, step, playbook, lastDesired: last_desired } = owned;
      const known = { passesLoose: isOfNoetl(playbooks, owned), needsConsent: isOnlyCopy(owned) };
      const entry = {
        urn,
        stack,
        resource_type,
        step,
        playbook,
        last_desired,
        protected: isProtected(protectionOf(ownership, owned, known)),
        ...(wasTakenOver(owned) && { adopted: true as const }),
      };
      const managed_by = managers.get(owned);
      return managed_by === undefined ? entry : { ...entry, managed_by };
    });
  const diagnostics = errors.slice(0, 1).map(invalidPlaybook);
  return { all, selected, entries, unlisted, declared, declaredUrns, declarations: stack.given, errors, diagnostics };
}

/** Adds to the entries of the `unpruned` resources the stack that their step has moved to. */
export async function withNewStacks(
  run: PruningRun,
  undeclared: Undeclared,
  unpruned: readonly Owned[],
): Promise<Undeclared> {
  const { kept } = await declaredByListedStacks(run, unpruned);
  const entries = undeclared.entries.map((entry) => {
    const why = kept.get(entry.urn);
    return why?.key === 'declared_by_stack' ? { ...entry, declared_by: String(why.parts[0]) } : entry;
  });
  return { ...undeclared, entries };
}

function isUnlistedUpload(playbooks: readonly Playbook[], ownership: Ownership): (owned: Owned) => boolean {
  const parts = playbooks.flatMap(playbooksIn);
  const loops = parts.flatMap((part) => (part.listedFiles?.unlistedLoops ?? []).map((name) => ({ part, name })));
  return (owned) =>
    loops.some(
      ({ part, name }) =>
        part.name === owned.playbook && mayBeOf(part, owned.stack) && `${stepNameOf(owned)}/`.startsWith(`${name}/`),
    ) && ownership.declarationOf(owned)?.action.fileInputs !== undefined;
}

/**
 * Returns a test for whether an owned resource was recorded by one of these playbooks, in one of their stacks. An older
 * fact that names no playbook passes for every playbook of its stack.
 */
export function recordedBy(playbooks: readonly Playbook[], options: VerbOptions): (owned: Owned) => boolean {
  const byName = Map.groupBy(playbooks.flatMap(playbooksIn), ({ name }) => name);
  const stacks = stacksOfPlaybooks(playbooks, options);
  return ({ stack, playbook }) =>
    stacks.has(stack) && (playbook === null || byName.get(playbook)?.some((part) => mayBeOf(part, stack)) === true);
}

/**
 * The playbook of this run that `owned` belongs to. If the run has one playbook, it is that one. Among several, it is
 * the playbook that the resource's fact names, else the alphabetically first that uses the resource's stack, else the
 * merged playbook of them all.
 */
export function playbookOf(
  { playbook, options }: Pick<Prepared, 'playbook' | 'options'>,
  owned: Pick<Owned, 'stack' | 'playbook'>,
): Playbook {
  const parts = (playbook.parts ?? [])
    .filter((part) => mayBeOf(part, owned.stack))
    .sort((a, b) => compareText(a.name, b.name));
  const named = parts.find(({ name }) => name === owned.playbook);
  return named ?? parts.find((part) => stacksOfPlaybooks([part], options).has(owned.stack)) ?? playbook;
}

/**
 * Whether this run may prune the resource. `--prune` or `--no-prune` decides; without either, the resource's playbook
 * does.
 */
export function isPruning(prepared: Prepared, owned: Owned): boolean {
  return prepared.options.prune ?? playbookOf(prepared, owned).prune === true;
}

/** What a plan or apply does with the resource once no step declares it. Undefined if a flag or a key decides that. */
export function defaultFor(prepared: Prepared, owned: Owned): Playbook['byDefault'] {
  return isConverging(prepared) && prepared.options.prune === undefined
    ? playbookOf(prepared, owned).byDefault
    : undefined;
}
