// `environments` of infra.yaml: groups of lasting stacks that share values and rules, and are applied in an order.
import * as z from 'zod/mini';
import { shortList } from '../../core/diagnostics.ts';
import { closureOf, topologicalOrder } from '../../core/graph.ts';
import { didYouMean } from '../../core/text/did-you-mean.ts';
import { matchesName } from '../../core/text/pattern.ts';
import { GUARD, type GuardLevel, readGuard } from '../syntax/guard.ts';
import { mappingOf, optional, required, valueType } from '../yaml/key-table.ts';
import { checkKeys } from '../yaml/parse-with-schema.ts';
import { child, childrenOf, filled, type MapNode, mapNode } from '../yaml/tree.ts';
import { type ConfigFile, someText } from './config-file.ts';
import { checkNeeds, cyclesOfStacks, entryOfStack, GLOBS, isPattern, type StackSettings } from './stacks.ts';

/** One entry of `environments`. Paths are patterns, relative to the folder of infra.yaml. */
export interface Environment {
  readonly name: string;
  /** As written under its `stacks`. */
  readonly patterns: readonly string[];
  /** The keys of infra.yaml's `stacks` that belong to it. */
  readonly stacks: readonly string[];
  readonly workloads: readonly string[];
  readonly policies: readonly string[];
  readonly guard: GuardLevel | null;
  readonly after: readonly string[];
}

/** The stacks of an infra.yaml, each with the settings that its environment gives it. */
export interface StackLayout {
  /** By name or pattern. */
  readonly stacks: ReadonlyMap<string, StackSettings>;
  readonly environments: ReadonlyMap<string, Environment>;
}

const NAME = /^\w[\w.-]{0,99}$/;
const STACK_LIST = valueType('a list of stacks or patterns', () => z.array(someText()).check(z.minLength(1)));
const NAME_LIST = valueType('a list of environments', () => z.array(someText()));

export const ENVIRONMENT_KEYS = {
  stacks: required(
    STACK_LIST,
    'Names or patterns of stacks that are not ephemeral: `["prod-*"]`. A stack is in at most one environment.',
  ),
  workload: optional(GLOBS, "Files of variables for all its stacks. A stack's own come on top."),
  policies: optional(GLOBS, 'Its policies, beside those of the top level and of each stack.'),
  guard: optional(GUARD, 'Pins its target, beside the guards of the top level and of each stack.'),
  after: optional(NAME_LIST, 'The environments that go first: `[staging]`.'),
};

export const ENVIRONMENTS = valueType('a mapping', () =>
  z.record(z.string().check(z.regex(NAME)), mappingOf(ENVIRONMENT_KEYS)),
);

/** A stack that has left infra.yaml stays under the rules of the environment whose pattern matches it. */
export function environmentOf({ stacks, environments }: StackLayout, stack: string): Environment | null {
  const entry = entryOfStack(stacks, stack);
  const named = [...environments.values()].find(
    (one) => one.stacks.includes(stack) || (!entry && isListed(one, stack)),
  );
  return named ?? environments.get(entry?.environment ?? '') ?? null;
}

/** The environments that go before this one, directly or through others. */
function earlierEnvironments(environments: StackLayout['environments'], name: string): ReadonlySet<string> {
  const get = (one: string) => environments.get(one)?.after ?? [];
  return closureOf(get(name), { get });
}

function isListed({ patterns }: Pick<Environment, 'patterns'>, key: string): boolean {
  return patterns.some((pattern) => matchesName(pattern, key));
}

/** Gives each stack its environment's name, workload files and order. `stacks` must have none of them yet. */
function layoutOf(stacks: StackLayout['stacks'], environments: StackLayout['environments']): StackLayout {
  const placed = new Map(stacks);
  for (const { name, stacks: keys, workloads } of environments.values()) {
    const earlier = [...earlierEnvironments(environments, name)].flatMap((one) => environments.get(one)?.stacks ?? []);
    for (const key of keys) {
      const own = stacks.get(key);
      if (own) placed.set(key, { ...own, environment: name, earlier, workloads: [...workloads, ...own.workloads] });
    }
  }
  return { stacks: placed, environments };
}

/**
 * The layout of a pull request under `--rules-from`. A stack stays in the environment that `rules` gives it, with that
 * environment's guard. The pull request places only new stacks, and the stacks of new environments.
 */
export function layoutUnder(rules: StackLayout, proposed: StackLayout): StackLayout {
  const placeOf = (key: string, { environment, isEphemeral }: StackSettings) => {
    if (isEphemeral) return null;
    const ruled = [...rules.environments.values()].find((one) => isListed(one, key));
    return ruled?.name ?? (rules.stacks.has(key) && rules.environments.has(environment ?? '') ? null : environment);
  };
  const places = new Map([...proposed.stacks].map(([key, settings]) => [key, placeOf(key, settings)]));
  const environments = new Map<string, Environment>();
  for (const [name, environment] of new Map([...rules.environments, ...proposed.environments])) {
    const before = rules.environments.get(name);
    // A stack that loses its entry can still run, by a pattern or from the log.
    const dropped = before?.stacks.filter((key) => !places.has(key)) ?? [];
    environments.set(name, {
      ...environment,
      patterns: (before ?? environment).patterns,
      // `rules` may name an environment that neither file has.
      after: environment.after.filter((one) => rules.environments.has(one) || proposed.environments.has(one)),
      stacks: [...[...places].flatMap(([key, place]) => (place === name ? key : [])), ...dropped],
      // These paths start at the pull request's folder. The policies that hold are read from `rules` itself.
      policies: proposed.environments.get(name)?.policies ?? [],
      guard: before?.guard ?? environment.guard,
    });
  }
  const unplaced = [...proposed.stacks].map(([key, settings]): [string, StackSettings] => {
    const shared = proposed.environments.get(settings.environment ?? '')?.workloads.length ?? 0;
    return [key, { ...settings, environment: null, earlier: [], workloads: settings.workloads.slice(shared) }];
  });
  return layoutOf(new Map(unplaced), environments);
}

export function readLayout(file: ConfigFile<unknown>, stacks: StackLayout['stacks']): StackLayout {
  const environments = new Map<string, Environment>();
  for (const [name, entry] of file.map(child(file.root, 'environments'), 'environments')?.entries ?? []) {
    if (!NAME.test(name)) {
      const detail = `environments: ${JSON.stringify(name.slice(0, 60))} is not a name of letters, digits, "_", "." and "-".`;
      file.findings.add('CONFIG_INVALID', detail, entry);
    }
    const map = file.map(filled(entry.value) ?? mapNode([], entry), `environments.${name}`);
    if (map !== null) environments.set(name, readEnvironment(file, name, map, stacks));
  }
  const layout = layoutOf(stacks, environments);
  for (const environment of environments.values()) checkOverlaps(file, layout, environment);
  return layout;
}

/** The checks between entries. Two merges that each pass them may fail them together. */
export function checkLinks(file: ConfigFile<unknown>, layout: StackLayout, own: StackLayout['stacks']): void {
  checkNeeds(file, own);
  for (const environment of layout.environments.values()) {
    checkPatterns(file, layout, environment);
    checkAfter(file, layout, environment);
  }
  if (!file.findings.failed) checkOrder(file, layout);
}

function readEnvironment(file: ConfigFile<unknown>, name: string, map: MapNode, stacks: StackLayout['stacks']) {
  const what = `environments.${name}`;
  checkKeys(map, Object.keys(ENVIRONMENT_KEYS), what, file.findings, 'CONFIG_INVALID');
  const list = (key: Exclude<keyof typeof ENVIRONMENT_KEYS, 'guard'>): readonly string[] => {
    const node = child(map, key);
    return (node && file.check(ENVIRONMENT_KEYS[key].schema(), `${what}.${key}`, node)) ?? [];
  };
  if (child(map, 'stacks') === null)
    file.findings.add('CONFIG_INVALID', `${what} lists no stacks.`, map, { hint: `add stacks: ["${name}-*"]` });
  const patterns = list('stacks');
  return {
    name,
    patterns,
    stacks: [...stacks].flatMap(([key, { isEphemeral }]) => (!isEphemeral && isListed({ patterns }, key) ? key : [])),
    workloads: list('workload'),
    policies: list('policies'),
    guard: readGuard(map, `${what} of infra.yaml`, file.findings),
    after: list('after'),
  };
}

/** The node of one entry in a list of an environment. */
function placeIn({ root }: ConfigFile<unknown>, name: string, key: string, index: number) {
  const list = filled(root, 'environments', name, key);
  return (list && childrenOf(list)[index]?.[1]) ?? list;
}

function checkPatterns(file: ConfigFile<unknown>, { stacks }: StackLayout, { name, patterns }: Environment): void {
  const lasting = [...stacks].flatMap(([key, { isEphemeral }]) => (isPattern(key) || isEphemeral ? [] : key));
  for (const [index, pattern] of patterns.entries()) {
    const place = placeIn(file, name, 'stacks', index);
    if (!lasting.some((stack) => matchesName(pattern, stack))) {
      const detail = `Environment ${name} lists ${JSON.stringify(pattern.slice(0, 100))}, which matches no non-ephemeral stack.`;
      const known = lasting.length > 0 ? `you can list ${shortList(lasting)}` : 'list it under stacks: too';
      file.findings.add('CONFIG_INVALID', detail, place, { hint: didYouMean(pattern, lasting) ?? known });
    }
  }
}

function checkOverlaps(
  file: ConfigFile<unknown>,
  { stacks, environments }: StackLayout,
  environment: Environment,
): void {
  const { name, patterns } = environment;
  for (const [index, pattern] of patterns.entries()) {
    const place = placeIn(file, name, 'stacks', index);
    for (const stack of environment.stacks.filter((key) => matchesName(pattern, key))) {
      const first = environmentOf({ stacks, environments }, stack)?.name;
      const hint = 'a stack is in at most one environment, so narrow one of the two lists';
      if (first !== name)
        file.findings.add('CONFIG_INVALID', `Stack ${stack} is in both ${first} and ${name}.`, place, { hint });
    }
  }
}

function checkAfter(file: ConfigFile<unknown>, { environments }: StackLayout, { name, after }: Environment): void {
  const names = [...environments.keys()];
  for (const [index, other] of after.entries()) {
    if (environments.has(other)) continue;
    const detail = `Environment ${name} comes after the unknown environment ${JSON.stringify(other.slice(0, 100))}.`;
    const hint = didYouMean(other, names) ?? `the environments are ${shortList(names)}`;
    file.findings.add('CONFIG_INVALID', detail, placeIn(file, name, 'after', index), { hint });
  }
}

function checkOrder(file: ConfigFile<unknown>, layout: StackLayout): void {
  const cycle = cycleIn(layout);
  if (cycle === null) return;
  const place = placeIn(file, cycle.environment, 'after', 0);
  file.findings.add('CONFIG_INVALID', cycle.detail, place, { hint: cycle.hint });
}

/** A cycle through `after`, alone or together with `needs`. `environment` is one whose `after` is part of it. */
export function cycleIn({ stacks, environments }: StackLayout) {
  const ordering = topologicalOrder(new Map([...environments].map(([name, { after }]) => [name, after])));
  const [own] = ordering.kind === 'cycles' ? ordering.cycles : [];
  if (own !== undefined) {
    const detail = `Environments come after each other in a cycle: ${own.join(' -> ')}.`;
    return { environment: own[0] ?? '', detail, hint: 'remove one of them from an after list' };
  }
  const [cycle] = cyclesOfStacks(stacks);
  if (cycle === undefined) return null;
  const later = cycle.find((stack, at) => stacks.get(stack)?.earlier.includes(cycle[at + 1] ?? ''));
  return {
    environment: stacks.get(later ?? '')?.environment ?? '',
    detail: `Stacks wait for each other in a cycle, through needs and after: ${cycle.join(' -> ')}.`,
    hint: 'move the resources that the earlier environment needs to a stack that is in no environment',
  };
}
