// Finds the steps that `--target`, `--exclude` and `--replace` name.
import { type Diagnostic, diagnostic } from '../../core/diagnostics.ts';
import { closureOf, reversed } from '../../core/graph.ts';
import type { Declaration } from '../../core/steps/action-spec.ts';
import { isMeantBy, stackPrefix, withinStack, withoutKeys } from '../../core/steps/address.ts';
import { isAliasOf } from '../../ownership/identity/step-resources.ts';
import { localWords } from '../../ownership/identity/target-selection.ts';
import type { StepNode } from '../graph/edges.ts';
import type { LinkRequest } from './link-steps.ts';

/** A step as `--target` and `--exclude` see it. `declaration` is missing if the step's input is invalid. */
type Selectable = StepNode & { readonly playbook: string; readonly declaration?: Declaration };

/**
 * The addresses of the steps that `--target` and `--exclude` select. Without `--target`, it starts from all steps, and
 * `--exclude` wins. Say that a machine depends on a network:
 * - Under `destroy`, targeting the network selects the machine too, and excluding the machine excludes the network.
 * - Under every other command, targeting the machine selects the network too, and excluding the network excludes the
 *   machine.
 * - Under `adopt`, a target stays although a dependency is excluded. `intendAdopt` holds that dependency. With
 *   `--include-found` and no target, every step stays so: a grant may be yours although its bucket is older.
 * The grants on a resource that `--replace` names count as targets too, if there is any `--target`.
 */
export function selectSteps({ verb, options }: LinkRequest, steps: readonly Selectable[]): ReadonlySet<string> {
  const { targets, excludes } = options;
  if (targets.length + excludes.length === 0) return new Set(steps.map(({ step }) => step.address));
  const dependencies = new Map(steps.map(({ step, dependsOn }) => [step.address, dependsOn]));
  // `destroy` reverses the edges: a resource's dependants must be deleted first, so targeting the resource selects them
  // too.
  const edges = verb === 'destroy' ? reversed(dependencies) : dependencies;
  const named = (words: readonly string[]) =>
    steps.filter((item) => words.some((word) => isNamed(item, word))).map(({ step }) => step.address);
  // Replacing a resource deletes the grants on it. So their steps are selected too, and the same plan creates them
  // again.
  const replaced = named(options.replaces ?? []);
  const grants = steps
    .filter(({ declaration }) => declaration?.action.isGrant && declaration.needs.some((one) => replaced.includes(one)))
    .map(({ step }) => step.address);
  const wanted = targets.length === 0 ? new Set(edges.keys()) : closureOf([...named(targets), ...grants], edges);
  if (excludes.length === 0) return wanted;
  const unwanted = new Set(named(excludes));
  const excluded = closureOf([...unwanted], reversed(edges));
  const meant = targets.length === 0 && adoptsFound({ verb, options }) ? [...wanted] : named(targets);
  const kept = closureOf(verb === 'adopt' ? meant.filter((address) => !unwanted.has(address)) : [], edges);
  return new Set([...wanted].filter((address) => kept.has(address) || !excluded.has(address)));
}

/**
 * The steps that `--exclude` leaves out without naming them, because they depend on an excluded one. Each is a word for
 * that flag, which covers the step's whole loop.
 */
export function excludedDependants(request: LinkRequest, steps: readonly Selectable[]): readonly string[] {
  const { excludes } = request.options;
  const wanted = selectSteps({ ...request, options: { ...request.options, excludes: [] } }, steps);
  const selected = selectSteps(request, steps);
  const leftOut = steps.filter(({ step: { address } }) => wanted.has(address) && !selected.has(address));
  const unnamed = leftOut.filter((item) => !excludes.some((word) => isNamed(item, word)));
  return [...new Set(unnamed.map(({ step }) => withoutKeys(step.address)))];
}

/** Whether the run is `adopt --include-found`, without `--baseline`. Elsewhere that flag allows deletes. */
export function adoptsFound({ verb, options }: Pick<LinkRequest, 'verb' | 'options'>): boolean {
  return verb === 'adopt' && options.includeFound && options.baseline !== true;
}

/** Whether `--target` names the step itself, and not only a step that depends on it. True without `--target`. */
export function isTargeted(item: Selectable, { targets }: LinkRequest['options']): boolean {
  return targets.length === 0 || targets.some((word) => isNamed(item, word));
}

export function unknownTargets(steps: readonly Selectable[], words: readonly string[]): readonly Diagnostic[] {
  const unknown = [...new Set(words)].filter((word) => !steps.some((item) => isNamed(item, word)));
  return unknown.map((word) => {
    const names = [...new Set(steps.map(({ step }) => stackPrefix(step.selectedStack) + step.name))]
      .slice(0, 20)
      .join(', ');
    const quoted = JSON.stringify(word);
    const hint = names === '' ? `There are no steps. Leave out ${quoted}.` : `The steps are: ${names}`;
    return diagnostic('UNKNOWN_STEP', `no step has the address, name or URN ${quoted}.`, { hint });
  });
}

/**
 * Whether a value of `--target`, `--exclude` or `--replace` names this step: by its address, by its URN, or by its
 * name, which covers all the elements of its loop.
 */
export function isNamed({ step, playbook, declaration }: Selectable, word: string): boolean {
  const inStack = withinStack(word, step.selectedStack);
  if (word === declaration?.urn || (inStack !== null && (word === step.address || inStack === step.name))) return true;
  if (declaration !== undefined && isAliasOf(declaration, word)) return true;
  return localWords(inStack, playbook).some((local) => isMeantBy(step.segments, local));
}
