// Finds the place in a file that a part of a step's input comes from.
import type { EditObstacle } from '../../core/documents/playbook-edit.ts';
import type { Step } from '../../core/steps/step.ts';
import { Positions, type WrittenScope } from '../render/positions.ts';
import { isTemplate } from '../template/compiler.ts';
import { child, filled, type TreeNode } from '../yaml/tree.ts';
import { type InputEdit, type Keys, unspelt } from './input-edits.ts';
import type { NodeEdit } from './splices.ts';

/** The texts of the files that may be edited, by the path that positions have. */
export type EditableTexts = ReadonlyMap<string, string>;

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
    if (readersOf([...variable, ...keys], texts.get(node.origin.file) ?? '') > 1) return 'shared';
    return followVariable([...variable, ...keys], scope, texts);
  }
  if (key === undefined) return node;
  const next = node.kind === 'list' ? node.items[Number(key)] : memberNamed(node, String(key));
  if (next === undefined) return hasTemplate(node) ? 'template' : 'not_written';
  return follow(next, rest, scope, texts);
}

/** In a module, the caller's `with` comes before the module's own value. */
function followVariable(keys: Keys, written: WrittenScope, texts: EditableTexts): TreeNode | EditObstacle {
  const user = written.scope?.user;
  const given = filled(user?.written.node ?? null, 'with');
  const isGiven = given !== null && (given.kind === 'scalar' || child(given, String(keys[0])) !== null);
  if (user !== undefined && isGiven) return follow(given, keys, user.context, texts);
  return follow(written.variables.workload, keys, written, texts);
}

function memberNamed(node: TreeNode, key: string): TreeNode | undefined {
  if (node.kind !== 'map') return undefined;
  const entries = [...node.entries.values()];
  return (node.entries.get(key) ?? entries.find((entry) => unspelt(entry.key) === unspelt(key)))?.value;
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

/** Counts the templates of a file that read a value, a part of it, or a collection around it. */
function readersOf(keys: Keys, text: string): number {
  const code = text.replace(/^\s*#.*$/gm, '');
  const reads = [...code.matchAll(/\{\{.*?\}\}/gs)].flatMap(([template]) => [...template.matchAll(VARIABLE)]);
  const overlaps = (other: Keys) => other.every((key, at) => at >= keys.length || key === String(keys[at]));
  return reads.filter(([, path = '']) => overlaps(keysOf(path))).length;
}
