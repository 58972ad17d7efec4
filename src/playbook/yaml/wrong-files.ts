// Refuses a file of another format or purpose, such as a .env file, a key or a token. Any part of it may be a secret, so
// these errors have a position and none of the file's text.
import type { Code } from '../../core/diagnostics.ts';
import { didYouMean } from '../../core/text/did-you-mean.ts';
import type { Findings } from './diagnostic-collector.ts';
import { type MapNode, positionWithoutText, type SourceLocation, type TreeNode } from './tree.ts';

const FIRST_LINE = /^(?![ \t]*(?:#|\r?$)|---(?!-)|%YAML|%TAG|```).+/m;
/** A key, an item, or the start of JSON. `[default]` is a section of an INI file. */
const YAML_START = /^\s*(?:[^=]*:(?:\s|$)|[-?](?:\s|$)|\{|\[(?![\w ."-]+\]\s*$))/;
const ASSIGNMENT = /\w ?=/;

/** Tells a YAML file with a mistake from a file of another format. */
export function startsLikeYaml(text: string): boolean {
  const [line] = FIRST_LINE.exec(text) ?? [];
  return line === undefined || YAML_START.test(line) || /^apiVersion\b/m.test(text);
}

/** YAML reads the lines of a .env or .tfvars file as one string. */
export function isAssignments(tree: TreeNode): boolean {
  return tree.kind === 'scalar' && ASSIGNMENT.test(String(tree.value));
}

export function refuseFile(
  detail: string,
  place: SourceLocation,
  findings: Findings,
  code: Code = 'YAML_INVALID',
): null {
  const hint = 'the file must be YAML, with lines such as `name: value`';
  return findings.add(code, detail, null, { source: positionWithoutText(place), hint });
}

interface FileShape {
  /** Starts a sentence: "A playbook". */
  readonly what: string;
  readonly code?: Code;
  /** The keys that such a file may have. By default any. */
  readonly keys?: readonly string[];
}

/** A file's top-level mapping. Null if the tree is missing, or an error was reported. */
export function rootMap(tree: TreeNode | null, shape: FileShape, findings: Findings): MapNode | null {
  if (tree === null) return null;
  const { what, code = 'INVALID_VALUE', keys } = shape;
  const written = tree.kind === 'map' ? [...tree.entries.keys()] : [];
  // YAML finds a key in `HEADER=Authorization: Bearer x`.
  if (tree.kind !== 'map' || written.some((key) => ASSIGNMENT.test(key)))
    return refuseFile(
      `${what} must be a mapping, not ${tree.kind === 'list' ? 'a list' : 'text'}.`,
      tree,
      findings,
      code,
    );
  if (keys === undefined || !hasOtherPurpose(written, keys)) return tree;
  const hint = `the file must be YAML, with some of these keys: ${keys.join(', ')}`;
  const detail = `${what} has other keys than this file.`;
  return findings.add(code, detail, null, { source: positionWithoutText(tree), hint });
}

/** A single unknown key, or some typos, are mistakes in the right file. */
function hasOtherPurpose(written: readonly string[], keys: readonly string[]): boolean {
  const isStrange = (key: string) => !didYouMean(key, keys);
  return written.length > 1 && !written.some((key) => keys.includes(key)) && written.some(isStrange);
}
