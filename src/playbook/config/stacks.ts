// `stacks` of infra.yaml, and the names and patterns that config.yaml shares with it.
import * as z from 'zod/mini';
import { matches } from '../files/globs.ts';
import { GUARD, type GuardLevel, readGuard } from '../syntax/guard.ts';
import { mappingOf, optional, valueType } from '../yaml/key-table.ts';
import { checkKeys } from '../yaml/shape.ts';
import { child, filled, type MapNode, mapNode } from '../yaml/tree.ts';
import { type ConfigFile, someText } from './config-file.ts';

/** One entry of `stacks`. Paths are patterns, relative to the folder of infra.yaml. */
export interface StackSettings {
  /** Null: those of the top level. */
  readonly playbooks: readonly string[] | null;
  readonly workloads: readonly string[];
  /** Hold beside the top level's. */
  readonly policies: readonly string[];
  /** Holds beside the top level's. */
  readonly guard: GuardLevel | null;
  readonly isEphemeral: boolean;
}

export const STACK_PATTERN = /^[\w*][\w.*-]{0,99}$/;
export const STACK_PATTERN_WORDS = 'a name of letters, digits, "_", "." and "-", or a pattern with "*"';

export const GLOBS = valueType('a list of patterns', () => z.array(someText()));
const SWITCH = valueType('true or false', () => z.boolean());

export const STACK_KEYS = {
  playbooks: optional(GLOBS, "The stack's playbooks, in place of the top level's."),
  workload: optional(GLOBS, 'Its workload files, in order: `[envs/prod.yaml]`.'),
  policies: optional(GLOBS, "Its policies, beside the top level's."),
  guard: optional(GUARD, "Pins its target, beside the top level's guard."),
  ephemeral: optional(SWITCH, '`true`: the resources that it creates are not protected by default.'),
};

export const STACKS = valueType('a mapping', () =>
  z.record(z.string().check(z.regex(STACK_PATTERN)), z.nullable(mappingOf(STACK_KEYS))),
);

export function isPattern(key: string): boolean {
  return key.includes('*');
}

/** The stacks that a pipeline plans and applies. It never applies its own bootstrap. */
export function pipelineStacks(stacks: ReadonlyMap<string, StackSettings>): readonly string[] {
  return [...stacks].flatMap(([key, { isEphemeral }]) =>
    isPattern(key) || isEphemeral || key === 'bootstrap' ? [] : key,
  );
}

/** An exact name wins. Among patterns the one with the most other characters does, and then the first. */
export function entryOfStack<Entry>(entries: ReadonlyMap<string, Entry>, stack: string): Entry | null {
  if (isPattern(stack) || !STACK_PATTERN.test(stack)) return null;
  const fixedLength = (key: string) => (key === stack ? Number.MAX_SAFE_INTEGER : key.replaceAll('*', '').length);
  const [best] = [...entries]
    .filter(([key]) => matches(key, stack))
    .sort(([a], [b]) => fixedLength(b) - fixedLength(a));
  return best?.[1] ?? null;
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
  };
}
