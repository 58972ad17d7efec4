// Decides by the plan which typed text may be repeated. Text that the plan shows tells nobody anything new.
import { isPlainWord } from '../../core/secrets/env-and-header-values.ts';
import { printedText } from '../../core/secrets/public-text.ts';
import { redact } from '../../core/secrets/redaction.ts';
import { Secret } from '../../core/secrets/secret.ts';
import type { Playbook } from '../../core/steps/step.ts';
import { isRelated, memberAt } from '../../core/value-paths.ts';
import { NO_SECRET } from '../../core/values/readable-unknowns.ts';
import { display, jsonEquals, piecesIn, unknownsIn, type Value } from '../../core/values/value.ts';
import type { Variables } from '../render/variables.ts';
import { unlessFailing } from '../template/expression.ts';
import { Missing } from '../template/path-lookup.ts';
import { childrenOf, nodeAt, type TreeNode } from '../yaml/tree.ts';
import { hiddenSet, setKey } from './operands.ts';

/** A word of up to this length is a part of many secrets by chance. */
const SHORT = 3;

/** All that a plan shows of its playbooks, and all that it hides. They are only for searching. */
interface PlanTexts {
  readonly shown: string;
  /** In lower case. */
  readonly hidden: string;
}

interface UsedWorkload {
  /** Of each playbook. */
  readonly variables: readonly Variables[];
  /** The dotted paths that steps and outputs have read. */
  readonly reads: readonly string[];
}

/**
 * Each `--set`, without its value unless a template has read it and the plan shows each of its words. A plain word that
 * no secret contains counts as shown.
 */
export function storableSets(
  given: readonly string[],
  playbook: Playbook,
  { variables, reads }: UsedWorkload,
  tokens: ReadonlySet<string>,
): readonly string[] {
  const sets = given.filter((set, index) => !given.slice(index + 1).some((later) => setKey(later) === setKey(set)));
  if (sets.length === 0) return sets;
  const { shown, hidden } = planTexts(playbook, tokens);
  return sets.map((set) => {
    const leaves = variables.flatMap((one) => leavesOf(set, one));
    const isRead = (keys: readonly string[]) => reads.some((path) => path === '' || isRelated(path, keys.join('.')));
    // No step has judged an unread member, so it counts as a secret.
    const unread = leaves.flatMap(({ keys, text }) => (isRead(keys) ? [] : text.toLowerCase()));
    if (unread.length === leaves.length || leaves.some(({ isSecret }) => isSecret)) return hiddenSet(set);
    const texts = { shown, hidden: [hidden, ...unread].join('\n') };
    const isKept = (word: string) => !isHiddenWord(word, texts) && (isPlainWord(word) || shown.includes(word));
    return wordsOf(set.slice(set.indexOf('=') + 1)).every(isKept) ? set : hiddenSet(set);
  });
}

/** Whether a line of a file has a word of a secret that the plan does not show. */
export function hasHiddenWord(line: string, texts: PlanTexts): boolean {
  return wordsOf(line).some((word) => word.length > SHORT && isHiddenWord(word, texts));
}

export function planTexts({ steps, defaults = [], outputs = [] }: Playbook, tokens: Iterable<string>): PlanTexts {
  const shown: unknown[] = [];
  const hidden: unknown[] = [...tokens];
  for (const step of [...steps, ...defaults]) {
    const input = display(step.input);
    const redacted = redact(input);
    const { address, stack, commonKeys, endpoint, guard, modifiers = {} } = step;
    shown.push(address, stack, commonKeys, endpoint, guard, redacted, display(modifiers), knownPieces(step.input));
    // A plan has these in its URNs, or its facts record them.
    shown.push(step.settings, step.identity, step.logicalId, step.resourceId, step.auth?.credential);
    for (const secret of step.secrets?.values() ?? []) if (secret.isShown) shown.push(printedText(secret.publicText()));
    if (!jsonEquals(input, redacted)) hidden.push(input);
    for (const { auth, secrets } of [step, ...(step.declares ?? [])])
      hidden.push(auth?.token, outlines(secrets?.values()));
  }
  for (const { value, secrets } of outputs) {
    shown.push(display(value), knownPieces(value));
    hidden.push(outlines(secrets));
  }
  const text = searchable(hidden);
  const decoded = (text.match(/[\w+/]{4,}/g) ?? []).map((word) => Buffer.from(word, 'base64').toString());
  return {
    shown: searchable(shown),
    hidden: [text, ...decoded.filter((one) => /^[\s -~]+$/.test(one))].join('\n').toLowerCase(),
  };
}

/** A plan shows the text around a result that is still unknown. */
function knownPieces(value: Value): readonly string[] {
  return unknownsIn(value).flatMap(({ unknown }) => piecesIn(unknown).filter((piece) => typeof piece === 'string'));
}

function outlines(secrets: Iterable<Secret> = []): readonly unknown[] {
  return [...secrets].map((secret) => secret.outline(NO_SECRET));
}

/** The keys and leaves of a value, a line each. JSON would escape them. */
function searchable(value: unknown): string {
  if (typeof value !== 'object' || value === null) return String(value ?? '');
  return (Array.isArray(value) ? value : Object.entries(value)).map(searchable).join('\n');
}

/** Splits YAML at its punctuation. */
function wordsOf(text: string): readonly string[] {
  return text.split(/["']:|:(?:\s|$)|[\s,[\]{}"']/).filter((word) => word !== '');
}

function isHiddenWord(word: string, { shown, hidden }: PlanTexts): boolean {
  if (/^(true|false|null)$/.test(word) || standsIn(shown, word)) return false;
  return word.length > SHORT ? hidden.includes(word.toLowerCase()) : standsIn(hidden, word.toLowerCase());
}

/** `v2` stands in `shop:v2`, but not in `ipv2`. */
function standsIn(text: string, word: string): boolean {
  for (let at = text.indexOf(word); at !== -1; at = text.indexOf(word, at + 1))
    if (!/[a-z\d]/i.test(text.charAt(at - 1) + text.charAt(at + word.length))) return true;
  return false;
}

/** The scalars and empty collections of the workload at the path of a `--set`. */
function leavesOf(set: string, variables: Variables) {
  const path =
    setKey(set)
      .trim()
      .match(/[^.[\]]+/g) ?? [];
  const below = (node: TreeNode, keys: readonly string[]): readonly { keys: readonly string[]; text: string }[] =>
    node.kind === 'scalar' || childrenOf(node).length === 0
      ? [{ keys, text: node.kind === 'scalar' ? String(node.value) : '' }]
      : childrenOf(node).flatMap(([key, item]) => below(item, [...keys, String(key)]));
  const [name = '', ...inner] = path[0] === 'workload' ? path.slice(1) : path;
  const value = unlessFailing(() => variables.checkInput(name));
  const isSecretAt = (keys: readonly string[]) =>
    !(value instanceof Missing) && unlessFailing(() => memberAt(value, keys.slice(1))) instanceof Secret;
  const leaves = below(nodeAt(variables.trees.workload, [name, ...inner]), [name, ...inner]);
  return leaves.map((leaf) => ({ ...leaf, isSecret: isSecretAt(leaf.keys) }));
}
