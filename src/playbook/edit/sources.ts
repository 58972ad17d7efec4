// Finds the place in a file that a part of a step's input comes from.
import type { EditObstacle } from '../../core/documents/playbook-edit.ts';
import type { Step } from '../../core/steps/step.ts';
import { Positions, type WrittenScope } from '../render/positions.ts';
import { isTemplate } from '../template/compiler.ts';
import { child, filled, type TreeNode } from '../yaml/tree.ts';
import { type InputEdit, type Keys, unspelt } from './input-edits.ts';
import type { NodeEdit } from './splices.ts';

/** The files that may be edited, by the path that positions have. */
export type EditableTexts = ReadonlyMap<string, TemplateReads>;

export function traceEdit(step: Step, edit: InputEdit, texts: EditableTexts): NodeEdit | EditObstacle {
  if (!(step.positions instanceof Positions)) return 'not_written';
  const { tool, context } = step.positions.rendered;
  const keys = ['input', ...(edit.kind === 'replace' ? edit.keys : edit.keys.slice(0, -1))];
  const node = follow(tool, keys, context, texts);
  if (typeof node === 'string') return node;
  if (!texts.has(node.origin.file)) return 'not_in_your_files';
  if (edit.kind === 'replace') return hasTemplate(node) ? 'template' : { kind: 'replace', node, value: edit.value };
  return { ...edit, node, key: edit.keys.at(-1) ?? '' };
}

/** Goes down the keys, and through each template that is exactly one variable. */
function follow(node: TreeNode, keys: Keys, scope: WrittenScope, texts: EditableTexts): TreeNode | EditObstacle {
  const [key, ...rest] = keys;
  if (node.kind === 'scalar' && hasTemplate(node)) {
    const variable = soleVariable(String(node.value));
    if (variable === null) return 'template';
    if ((texts.get(node.origin.file)?.readersOf([...variable, ...keys]) ?? 0) > 1) return 'shared';
    const variables = variablesWith(variable[0], scope);
    return follow(variables.node, [...variable, ...keys], variables.scope, texts);
  }
  if (key === undefined) return node;
  const next = entryOf(node, key)?.value;
  if (next === undefined) return hasTemplate(node) ? 'template' : 'not_written';
  return follow(next, rest, scope, texts);
}

/** A node on the way to a value, and the key under which the way goes on. */
export interface NodeRead {
  readonly node: TreeNode;
  readonly key: string | null;
}

/** The nodes that a part of a step's input is made of. It misses those that a template finds by a computed key. */
export function nodesRead({ positions }: Step, inputKeys: Keys): readonly NodeRead[] {
  if (!(positions instanceof Positions)) return [];
  const { tool, context, dataReads } = positions.rendered;
  const readsAt = (node: TreeNode, keys: Keys, scope: WrittenScope): readonly NodeRead[] => {
    const [key, ...rest] = keys;
    const member = key === undefined ? undefined : entryOf(node, key);
    if (member !== undefined) return [{ node, key: member.key }, ...readsAt(member.value, rest, scope)];
    const template = node.kind === 'scalar' && hasTemplate(node) ? String(node.value) : '';
    const inside = soleVariable(template) === null ? [] : keys;
    const fromVariables = variablesIn(template).flatMap((variable) => {
      const variables = variablesWith(variable[0], scope);
      // The values of a workload are not rendered in its own scope, so only a caller's `with` is followed further.
      const isOwn = variables.scope === scope;
      const path = [...variable, ...inside];
      return isOwn ? plainReads(variables.node, path) : readsAt(variables.node, path, variables.scope);
    });
    const fromData = (dataReads.get(node) ?? []).flatMap((read) => plainReads(read, keys));
    return [{ node, key: null }, ...fromVariables, ...fromData];
  };
  return readsAt(tool, ['input', ...inputKeys], context);
}

function plainReads(node: TreeNode, [key, ...rest]: Keys): readonly NodeRead[] {
  const member = key === undefined ? undefined : entryOf(node, key);
  return [{ node, key: member?.key ?? null }, ...(member === undefined ? [] : plainReads(member.value, rest))];
}

/** The mapping that has a variable. In a module, the caller's `with` comes before the module's own value. */
function variablesWith(name: Keys[number] | undefined, written: WrittenScope) {
  const user = written.scope?.user;
  const given = filled(user?.written.node ?? null, 'with');
  const isGiven = given !== null && (given.kind === 'scalar' || child(given, String(name)) !== null);
  if (user !== undefined && isGiven) return { node: given, scope: user.context };
  return { node: written.variables.workload, scope: written };
}

function entryOf(node: TreeNode, key: Keys[number]): { readonly key: string; readonly value: TreeNode } | undefined {
  if (node.kind === 'scalar') return undefined;
  const name = String(key);
  if (node.kind === 'map')
    return node.entries.get(name) ?? [...node.entries.values()].find((entry) => unspelt(entry.key) === unspelt(name));
  const value = node.items[Number(key)];
  return value && { key: name, value };
}

function hasTemplate(node: TreeNode): boolean {
  if (node.kind === 'scalar') return isTemplate(String(node.value));
  return (node.kind === 'list' ? node.items : [...node.entries.values()].map(({ value }) => value)).some(hasTemplate);
}

const VARIABLE = /(?<![\w.])workload((?:\.\w+|\[(?:\d+|'[^']*'|\\?"[^"\\]*\\?")\])*)/g;
const SOLE_VARIABLE = new RegExp(`^\\{\\{\\s*${VARIABLE.source}\\s*\\}\\}$`);

function soleVariable(template: string): Keys | null {
  const path = SOLE_VARIABLE.exec(template)?.[1];
  return path ? keysOf(path) : null;
}

function keysOf(path: string): readonly string[] {
  return [...path.matchAll(/\.(\w+)|\[['"\\]*(.*?)['"\\]*\]/g)].map(([, name, quoted]) => name ?? quoted ?? '');
}

function variablesIn(text: string): readonly Keys[] {
  const reads = [...text.matchAll(/\{\{.*?\}\}/gs)].flatMap(([template]) => [...template.matchAll(VARIABLE)]);
  return reads.map(([, path = '']) => keysOf(path));
}

/** The variables that the templates of one file read. */
export class TemplateReads {
  /** By path, the reads of exactly that value, and those of it or of a part of it. */
  readonly #exact = new Map<string, number>();
  readonly #within = new Map<string, number>();

  constructor(text: string) {
    const count = (counts: Map<string, number>, path: string) => counts.set(path, (counts.get(path) ?? 0) + 1);
    for (const keys of variablesIn(text.replace(/^[ \t]*#.*$/gm, ''))) {
      count(this.#exact, pathOf(keys));
      for (const path of [...pathsAround(keys), pathOf(keys)]) count(this.#within, path);
    }
  }

  /** Counts the templates that read a value, a part of it, or a collection around it. */
  readersOf(keys: Keys): number {
    const around = pathsAround(keys).map((path) => this.#exact.get(path) ?? 0);
    return around.reduce((sum, count) => sum + count, this.#within.get(pathOf(keys)) ?? 0);
  }
}

function pathOf(keys: Keys): string {
  return JSON.stringify(keys.map(String));
}

function pathsAround(keys: Keys): readonly string[] {
  return keys.map((_, length) => pathOf(keys.slice(0, length)));
}
