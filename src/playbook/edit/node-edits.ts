// From an edit of a step's input to the edit of the node where that value is written.
import type { EditObstacle } from '../../core/documents/playbook-edit.ts';
import type { Step } from '../../core/steps/step.ts';
import type { Json } from '../../core/values/value.ts';
import { isFromSet } from '../render/workload.ts';
import { isTemplate } from '../template/compiler.ts';
import { type Known, withoutDecimals } from '../template/known-values.ts';
import { childrenOf, type SourceLocation, scalarOf, type TreeNode } from '../yaml/tree.ts';
import { type InputEdit, type Keys, typedLike } from './input-edits.ts';
import type { NodeEdit } from './splice-yaml.ts';
import { type Source, Trace } from './trace-to-source.ts';

export interface TracedEdit {
  /** A new value has the type that the old one is written in. */
  readonly edit: InputEdit;
  readonly trace: Trace;
  readonly nodeEdit: NodeEdit | EditObstacle;
  /** Where the value is written. Null if it is in no file. */
  readonly place: SourceLocation | null;
}

/** `editable` has the paths that positions have. */
export function traceEdit(step: Step, given: InputEdit, editable: ReadonlySet<string>): TracedEdit {
  const trace = new Trace(step, given);
  const { source } = trace;
  const written = withoutDecimals(source?.literal ?? scalarOf(source?.node ?? null) ?? null);
  const edit = given.kind === 'replace' ? { ...given, value: typedLike(written, given.value) } : given;
  const nodeEdit = edit.kind === 'replace' ? replacement(source, edit.value) : reshaping(trace, edit);
  const place = (edit.kind === 'replace' ? undefined : trace.member?.place) ?? source?.node;
  const isForeign = typeof nodeEdit !== 'string' && !editable.has(nodeEdit.node.origin.file);
  return { edit, trace, nodeEdit: isForeign ? 'not_in_your_files' : nodeEdit, place: inFile(place) };
}

/** Where a part of the input is written. Null if it is in no file. */
export function placeOfValue(step: Step, keys: Keys): SourceLocation | null {
  return inFile(new Trace(step, { kind: 'replace', keys, value: null }).source?.node);
}

function inFile(place: SourceLocation | undefined): SourceLocation | null {
  return place === undefined || isFromSet(place) ? null : place;
}

function reshaping({ member, source }: Trace, edit: Exclude<InputEdit, { kind: 'replace' }>): NodeEdit | EditObstacle {
  if (member === null) return source === null ? 'not_written' : 'template';
  const { node, key } = member;
  return edit.kind === 'insert' ? { kind: 'insert', node, key, value: edit.value } : { kind: 'remove', node, key };
}

function replacement(source: Source | null, value: Json): NodeEdit | EditObstacle {
  if (source === null) return 'not_written';
  const { node, literal, isComputed, refitted } = source;
  if (refitted !== undefined) return { kind: 'replace', node, value: refitted };
  if (literal !== undefined) return replacedLiteral(node, literal, value);
  return isComputed || hasTemplate(node) ? 'template' : { kind: 'replace', node, value };
}

/** A template's strings, and its other words. */
const TOKEN = /'(?:[^'\\]|\\.)*'|"(?:[^"\\]|\\.)*"|[\w.]+/gs;

/** Parsed templates have no positions, so the literal must be the only one of its spelling. */
function replacedLiteral(node: TreeNode, literal: Known, value: Json): NodeEdit | EditObstacle {
  const isSpelling = (token: string) =>
    typeof literal === 'string'
      ? token === `'${literal}'` || token === `"${literal}"`
      : token.toLowerCase() === String(literal);
  const [token, ...others] = [...String(scalarOf(node)).matchAll(TOKEN)].filter(([text]) => isSpelling(text));
  if (token === undefined || others.length > 0 || typeof value === 'object') return 'template';
  const quote = token[0].startsWith('"') ? '"' : "'";
  const text = typeof value === 'string' ? quote + value.replace(/[\\'"]/g, '\\$&') + quote : String(value);
  return { kind: 'splice', node, splice: { start: token.index, end: token.index + token[0].length, text } };
}

function hasTemplate(node: TreeNode): boolean {
  if (node.kind === 'scalar') return isTemplate(String(node.value));
  return childrenOf(node).some(([, member]) => hasTemplate(member));
}
