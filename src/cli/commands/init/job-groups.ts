// The pipeline's jobs: which stacks share one, and which of them are applied first.
import { failure } from '../../../core/diagnostics.ts';
import { closureOf, topologicalOrder } from '../../../core/graph.ts';
import { orderOfStacks, type StackSettings } from '../../../playbook/config/stacks.ts';

type Stacks = ReadonlyMap<string, StackSettings>;

/** Some stacks with one comment, one digest and one issue. It is one line of the matrix. */
export interface JobGroup {
  readonly name: string;
  readonly stacks: readonly string[];
  /** Set if the stacks are those of an environment. */
  readonly environment: string | null;
  /** The names of the groups whose apply must have succeeded first. */
  readonly after: readonly string[];
}

type Unordered = Omit<JobGroup, 'after'>;

/**
 * Each environment is a group. Other stacks share a group if `needs` joins them and no environment lies between them.
 * Throws DiagnosticError if the groups have no order.
 */
export function jobGroups(names: readonly string[], settings: Stacks): readonly JobGroup[] {
  const members = [...new Set(joinedStacks(names, settings).values())];
  const order = orderOfStacks(settings);
  const taken = new Set(names.filter((name) => !settings.get(name)?.environment));
  const environments = new Set(names.map((name) => settings.get(name)?.environment));
  const unordered = members.map((group): Unordered => {
    const stacks = group.toSorted((a, b) => order.indexOf(a) - order.indexOf(b));
    const [first = ''] = stacks;
    const environment = settings.get(first)?.environment ?? null;
    if (environment === null && stacks.length === 1) return { name: first, stacks, environment };
    let name = environment ?? first;
    while (taken.has(name) || (name !== environment && environments.has(name))) name += environment ? '-env' : '-group';
    taken.add(name);
    return { name, stacks, environment };
  });
  const groups = unordered.map((group) => {
    const awaited = group.stacks.flatMap((stack) => awaitedStacks(settings, stack));
    const earlier = unordered.filter((other) => other !== group && other.stacks.some((one) => awaited.includes(one)));
    return { ...group, after: earlier.map(({ name }) => name) };
  });
  const ordering = topologicalOrder(new Map(groups.map(({ name, after }) => [name, after])));
  if (ordering.kind === 'ordered') return groups;
  const detail = `An environment is one job, and the jobs would wait for each other: ${ordering.cycles[0]?.join(' -> ')}.`;
  throw failure('CONFIG_INVALID', detail, 'move a stack of that cycle into the environment, or out of it');
}

/** The stacks that must be applied before this one: those that it needs, and those of earlier environments. */
export function awaitedStacks(settings: Stacks, stack: string): readonly string[] {
  const { needs, earlier = [] } = settings.get(stack) ?? {};
  return [...(needs?.values() ?? []), ...earlier];
}

/** Maps each stack to the stacks of its group. The stacks of a group share the array. */
function joinedStacks(names: readonly string[], settings: Stacks): ReadonlyMap<string, readonly string[]> {
  const environmentOf = (stack: string) => settings.get(stack)?.environment ?? null;
  const siblingsOf = (stack: string) =>
    environmentOf(stack) === null ? [] : names.filter((one) => environmentOf(one) === environmentOf(stack));
  const predecessorsOf = (stack: string) => [...awaitedStacks(settings, stack), ...siblingsOf(stack)];
  // Stacks share a job only if they wait for the same environments.
  const environmentsBefore = (stack: string) =>
    [...closureOf([stack], { get: predecessorsOf })].filter(environmentOf).sort().join();
  const groups = new Map(names.map((name) => [name, [name]]));
  for (const name of names) {
    const waitsForSame = (needed: string) =>
      environmentOf(needed) === null && environmentsBefore(needed) === environmentsBefore(name);
    const others = environmentOf(name) === null ? awaitedStacks(settings, name).filter(waitsForSame) : siblingsOf(name);
    const joined = [...new Set([name, ...others].flatMap((one) => groups.get(one) ?? []))];
    for (const member of joined) groups.set(member, joined);
  }
  return groups;
}

/** The flag that selects the group's stacks. */
export function selectionOf({ stacks, environment }: JobGroup): string {
  if (environment !== null) return `--env ${environment}`;
  return `${stacks.length > 1 ? '--stacks' : '--stack'} ${stacks.join(',')}`;
}

/** A job names its stack, and infra.yaml has the rest. Without `stacks` there, the job names the playbooks. */
export function matrixValues(matrix: readonly JobGroup[], playbooks: readonly string[] | null) {
  const hasGroups = matrix.some(({ stacks, environment }) => stacks.length > 1 || environment !== null);
  const lines = (indent: number, spell: (key: string) => string) =>
    matrix
      .map((group) => [
        `${spell('stack')}: "${group.name}"`,
        ...(playbooks ? [`${spell('playbooks')}: ${playbooks.join(' ')}`] : []),
        ...(hasGroups ? [`${spell('select')}: "${selectionOf(group)}"`] : []),
      ])
      .map((entries) => `- { ${entries.join(', ')} }`)
      .join(`\n${' '.repeat(indent)}`);
  const [githubStack, gitlabStack] = hasGroups
    ? [githubValue('select'), '$SELECT']
    : [`--stack ${githubValue('stack')}`, '--stack "$STACK"'];
  return {
    githubMatrix: lines(10, (key) => key),
    gitlabMatrix: lines(6, (key) => key.toUpperCase()),
    githubToPlan: playbooks ? githubValue('playbooks') : githubStack,
    gitlabToPlan: playbooks ? '$PLAYBOOKS' : gitlabStack,
    githubToCheck: playbooks ? `${githubValue('playbooks')} ${githubStack}` : githubStack,
    gitlabToCheck: playbooks ? `$PLAYBOOKS ${gitlabStack}` : gitlabStack,
    toSearch: playbooks ? [...playbooks, ...matrix.map(selectionOf)].join(' ') : '--all',
    matrixNote: playbooks ? "A further stack's playbooks must name it in defaults.stack." : newStackNote(matrix),
  };
}

function newStackNote(matrix: readonly JobGroup[]): string {
  if (matrix.some(({ environment }) => environment !== null))
    return "An environment's stacks share a line. A new environment needs its line, its apply job and its service account.";
  return matrix.some(({ stacks }) => stacks.length > 1)
    ? 'Stacks that need each other share a line. A new stack of infra.yaml goes into their --stacks, or gets a line of its own.'
    : 'A new stack of infra.yaml needs its line too.';
}

export function githubValue(key: string): string {
  return `\${{ matrix.${key} }}`;
}
