// The arguments of a Terraform type, as scripts/tables/terraform/arguments.mjs writes them: `name size# nat? ids* labels= block(name)`.
import type { Json, JsonObject } from '../../../core/values/value.ts';

const SIGNS = { '#': 'number', '?': 'boolean', '*': 'list', '=': 'map', '(': 'block' } as const;

export interface Argument {
  readonly name: string;
  readonly type: (typeof SIGNS)[keyof typeof SIGNS] | 'text';
  readonly members: readonly Argument[];
}

export function parseArguments(notation: string): readonly Argument[] {
  const top: Argument[] = [];
  const open = [top];
  for (const [, name, sign] of notation.matchAll(/(\w+)([#?*=(]?)|\)/g)) {
    const members: Argument[] = [];
    if (name === undefined) open.pop();
    else open.at(-1)?.push({ name, type: SIGNS[sign as keyof typeof SIGNS] ?? 'text', members });
    if (sign === '(') open.push(members);
  }
  return top;
}

export function argumentAt(all: readonly Argument[], [name, ...rest]: readonly string[]): Argument | undefined {
  const found = all.find((one) => one.name === name);
  return rest.length === 0 ? found : found && argumentAt(found.members, rest);
}

/** The path of each argument at any depth. A block comes before its members. */
export function pathsOf(all: readonly Argument[]): readonly (readonly string[])[] {
  return all.flatMap(({ name, members }) => [[name], ...pathsOf(members).map((path) => [name, ...path])]);
}

/** A resource that sets all these arguments, as a state has it. `textOf` takes an argument's name. */
export function sampleOf(all: readonly Argument[], textOf = markOf): JsonObject {
  return Object.fromEntries(all.map((one) => [one.name, sampleValue(one, textOf)]));
}

function sampleValue({ name, type, members }: Argument, textOf: typeof markOf): Json {
  const text = textOf(name);
  if (type === 'block') return [sampleOf(members, textOf)];
  return { text, number: 2, boolean: true, list: [text], map: { key: text } }[type];
}

/** A marker string that passes for an id, and that can be found again in a step. */
export function markOf(name: string): string {
  return `__${name}__`;
}

/** Turns each marker into `{argument}`. */
export function asTemplate(text: string): string {
  return text.replace(/__(\w+?)__/g, '{$1}');
}
