// `stacks` of infra.yaml, and the names and patterns that config.yaml shares with it.
import * as z from 'zod/mini';
import { shortList } from '../../core/diagnostics.ts';
import { closureOf, compareText, topologicalOrder } from '../../core/graph.ts';
import { didYouMean } from '../../core/text/did-you-mean.ts';
import { matchesName } from '../../core/text/pattern.ts';
import { GUARD, type GuardLevel, readGuard } from '../syntax/guard.ts';
import { mappingOf, optional, valueType } from '../yaml/key-table.ts';
import { checkKeys } from '../yaml/parse-with-schema.ts';
import { child, childrenOf, filled, type MapNode, mapNode, scalarOf, type TreeNode } from '../yaml/tree.ts';
import { type ConfigFile, someText } from './config-file.ts';

/** One entry of `stacks`. Paths are patterns, relative to the folder of infra.yaml. */
export interface StackSettings {
  /** Null: those of the top level. */
  readonly playbooks: readonly string[] | null;
  /** Those of its environment, and then its own. */
  readonly workloads: readonly string[];
  /** Hold beside the top level's. */
  readonly policies: readonly string[];
  /** Holds beside the top level's. */
  readonly guard: GuardLevel | null;
  readonly isEphemeral: boolean;
  /** The stacks whose outputs it reads, by the names that its templates use. */
  readonly needs: ReadonlyMap<string, string>;
  readonly environment: string | null;
  /** The stacks of the environments that go before its own, directly or through others. */
  readonly earlier: readonly string[];
}

export const STACK_PATTERN = /^[\w*][\w.*-]{0,99}$/;
export const STACK_PATTERN_WORDS = 'a name of letters, digits, "_", "." and "-", or a pattern with "*"';

export const GLOBS = valueType('a list of patterns', () => z.array(someText()));
export const SWITCH = valueType('true or false', () => z.boolean());
const NEEDS = valueType('a list of stacks, or a mapping from a name to a stack', () =>
  z.union([z.array(someText()), z.record(z.string(), someText())]),
);

export const STACK_KEYS = {
  playbooks: optional(GLOBS, "The stack's playbooks, in place of the top level's."),
  workload: optional(GLOBS, 'Its files of variables, in order: `[envs/prod.yaml]`.'),
  policies: optional(GLOBS, "Its policies, beside the top level's."),
  guard: optional(GUARD, "Pins its target, beside the top level's guard."),
  ephemeral: optional(SWITCH, '`true`: the resources that it creates are not protected by default.'),
  needs: optional(NEEDS, 'The stacks whose outputs it reads: `[org]`, or `{ net: net-prod }` to name them.'),
};

export const STACKS = valueType('a mapping', () =>
  z.record(z.string().check(z.regex(STACK_PATTERN)), z.nullable(mappingOf(STACK_KEYS))),
);

export function isPattern(key: string): boolean {
  return key.includes('*');
}

/** The stacks that a pipeline plans and applies. It never applies its own stack, `bootstrap`. */
export function pipelineStacks(stacks: ReadonlyMap<string, StackSettings>, bootstrap: string): readonly string[] {
  return [...stacks].flatMap(([key, { isEphemeral }]) =>
    isPattern(key) || isEphemeral || key === bootstrap ? [] : key,
  );
}

/** An exact name wins. Among patterns the one with the most other characters does, and then the first. */
export function entryOfStack<Entry>(entries: ReadonlyMap<string, Entry>, stack: string): Entry | null {
  if (isPattern(stack) || !STACK_PATTERN.test(stack)) return null;
  if (entries.has(stack)) return entries.get(stack) ?? null;
  const fixedLength = (key: string) => key.replaceAll('*', '').length;
  const [best] = [...entries]
    .filter(([key]) => matchesName(key, stack))
    .sort(([a], [b]) => fixedLength(b) - fixedLength(a));
  return best?.[1] ?? null;
}

/** The named, lasting stacks, each after those that it needs and those of earlier environments, and otherwise sorted by name. */
export function orderOfStacks(stacks: ReadonlyMap<string, StackSettings>): readonly string[] {
  const ordering = orderingOf(stacks);
  return ordering.kind === 'ordered' ? ordering.order : [];
}

export function cyclesOfStacks(stacks: ReadonlyMap<string, StackSettings>): readonly (readonly string[])[] {
  const ordering = orderingOf(stacks);
  return ordering.kind === 'cycles' ? ordering.cycles : [];
}

function orderingOf(stacks: ReadonlyMap<string, StackSettings>) {
  const lasting = new Map([...stacks].filter(([key, { isEphemeral }]) => !isPattern(key) && !isEphemeral));
  const edgesOf = ({ needs, earlier }: StackSettings) =>
    [...needs.values(), ...earlier].filter((stack) => lasting.has(stack));
  return topologicalOrder(new Map([...lasting].map(([name, settings]) => [name, edgesOf(settings)])));
}

/** The names and patterns of the stacks that need this one themselves, sorted. */
export function stacksNeeding(stacks: ReadonlyMap<string, StackSettings>, stack: string): readonly string[] {
  const found = new Set<string>();
  // Each stack of a run asks this, so the loop copies nothing.
  for (const [key, { needs }] of stacks) for (const need of needs.values()) if (need === stack) found.add(key);
  return [...found].sort(compareText);
}

/** The stacks that this one needs, directly or through others. */
export function allNeedsOf(stacks: ReadonlyMap<string, StackSettings>, stack: string): ReadonlySet<string> {
  const get = (name: string) => [...(entryOfStack(stacks, name)?.needs.values() ?? [])];
  return closureOf(get(stack), { get });
}

export function readStacks(file: ConfigFile<unknown>): ReadonlyMap<string, StackSettings> {
  const stacks = new Map<string, StackSettings>();
  for (const [name, entry] of file.map(child(file.root, 'stacks'), 'stacks')?.entries ?? []) {
    if (!STACK_PATTERN.test(name)) {
      const detail = `stacks: ${JSON.stringify(name.slice(0, 60))} is not ${STACK_PATTERN_WORDS}.`;
      file.findings.add('CONFIG_INVALID', detail, entry);
    }
    const map = file.map(filled(entry.value) ?? mapNode([], entry), `stacks.${name}`);
    if (map !== null) stacks.set(name, readStack(file, `stacks.${name}`, map));
  }
  return stacks;
}

/** The entries of `needs`, each with the node that names its stack. */
function writtenNeeds(needs: TreeNode | null) {
  return (needs === null ? [] : childrenOf(needs)).map(([key, node]) => {
    const stack = String(scalarOf(node) ?? '');
    return { name: typeof key === 'number' ? stack : key, stack, node };
  });
}

function readNeeds({ findings }: ConfigFile<unknown>, what: string, node: TreeNode | null): StackSettings['needs'] {
  const needs = new Map<string, string>();
  if (node?.kind === 'scalar') findings.add('CONFIG_INVALID', `${what}.needs must be ${NEEDS.expected}.`, node);
  for (const { name, stack, node: place } of writtenNeeds(node)) {
    if (stack !== '') needs.set(name, stack);
    else findings.add('CONFIG_INVALID', `Each entry of ${what}.needs must be the name of a stack.`, place);
  }
  return needs;
}

export function checkNeeds({ root, findings }: ConfigFile<unknown>, stacks: ReadonlyMap<string, StackSettings>): void {
  const needsOf = (name: string) => writtenNeeds(filled(root, 'stacks', name, 'needs'));
  for (const name of stacks.keys())
    for (const { stack, node } of needsOf(name)) {
      const problem = stack === '' ? null : whyNotNeedable(stacks, stack);
      if (problem !== null)
        findings.add('CONFIG_INVALID', `Stack ${name} needs ${problem.what}.`, node, { hint: problem.hint });
    }
  for (const cycle of cyclesOfStacks(stacks)) {
    const place = needsOf(cycle[0] ?? '').find(({ stack }) => stack === cycle[1])?.node ?? null;
    const hint = 'move the resources that both need to a stack of their own';
    findings.add('CONFIG_INVALID', `Stacks need each other in a cycle: ${cycle.join(' -> ')}.`, place, { hint });
  }
}

function whyNotNeedable(stacks: ReadonlyMap<string, StackSettings>, stack: string) {
  const quoted = JSON.stringify(stack.slice(0, 100));
  const settings = stacks.get(stack) ?? entryOfStack(stacks, stack);
  if (isPattern(stack)) return { what: `${quoted}, which is a pattern`, hint: 'name one stack that is not ephemeral' };
  if (settings?.isEphemeral)
    return {
      what: `${quoted}, which is ephemeral`,
      hint: 'move the resources that it uses to a stack that is not ephemeral',
    };
  if (stacks.has(stack)) return null;
  if (settings !== null)
    return { what: `${quoted}, which only a pattern matches`, hint: 'give that stack an entry of its own' };
  const names = [...stacks.keys()].filter((key) => !isPattern(key));
  const hint = didYouMean(stack, names) ?? `the stacks are ${shortList(names)}`;
  return { what: `the unknown stack ${quoted}`, hint };
}

function readStack(file: ConfigFile<unknown>, what: string, map: MapNode): StackSettings {
  checkKeys(map, Object.keys(STACK_KEYS), what, file.findings, 'CONFIG_INVALID');
  const read = <T>(key: keyof typeof STACK_KEYS, schema: z.ZodMiniType<T>): T | null => {
    const node = child(map, key);
    return node && file.check(schema, `${what}.${key}`, node);
  };
  return {
    playbooks: read('playbooks', GLOBS.schema()),
    workloads: read('workload', GLOBS.schema()) ?? [],
    policies: read('policies', GLOBS.schema()) ?? [],
    guard: readGuard(map, `${what} of infra.yaml`, file.findings),
    isEphemeral: read('ephemeral', SWITCH.schema()) ?? false,
    needs: readNeeds(file, what, filled(map, 'needs')),
    environment: null,
    earlier: [],
  };
}
