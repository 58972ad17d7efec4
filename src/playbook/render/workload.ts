import { hintText } from '../../core/command-hints.ts';
import type { Diagnostic } from '../../core/diagnostics.ts';
import { hasSecretForm } from '../../core/secrets/secret-forms.ts';
import { isNamedLikeSecret } from '../../core/secrets/secret-words.ts';
import { didYouMean } from '../../core/text/did-you-mean.ts';
import { onceWeakly } from '../../core/values/value.ts';
import { type PlanSource, type PlaybookFile, parseFile } from '../files/playbook-files.ts';
import { hasSecret } from '../modules/inputs.ts';
import { readPlaybook, type WrittenPlaybook } from '../syntax/workflow.ts';
import type { Path } from '../template/path-lookup.ts';
import { Findings } from '../yaml/diagnostic-collector.ts';
import { readYaml, readYamlValue } from '../yaml/read.ts';
import {
  child,
  childrenOf,
  filled,
  type MapNode,
  mapNode,
  mergeMaps,
  Origin,
  type SourceLocation,
  scalarNode,
  type TreeNode,
} from '../yaml/tree.ts';
import { rootMap } from '../yaml/wrong-files.ts';

interface WorkloadOverrides extends PlanSource {
  /** Only `infra exec` keeps the playbook's `workload.action`. */
  readonly isExec: boolean;
}

const COMMAND_LINE = { origin: new Origin('--set', ''), offset: 0 };

export function isFromSet({ origin }: SourceLocation): boolean {
  return origin.file === COMMAND_LINE.origin.file;
}

/** Whether the diagnostic says that no playbook takes a `--set`. */
export function isOfUnusedSet({ code, source }: Diagnostic): boolean {
  return source?.file === COMMAND_LINE.origin.file && (code === 'UNUSED_VARIABLE' || code === 'UNKNOWN_KEY');
}

/** The playbook's `workload`, over the defaults of its inputs. */
export function ownWorkload({ inputs, workload }: WrittenPlaybook): MapNode {
  const defaults = [...(inputs?.values() ?? [])].flatMap(({ entry }) => {
    const value = child(entry.value, 'default');
    return value === null ? [] : [{ ...entry, value }];
  });
  return mapNode([...defaults, ...(workload?.entries.values() ?? [])], workload ?? COMMAND_LINE);
}

/** `workload | tojson` and `workload[iter.name]` may read any key. */
const READS_ANY_KEY = /\{\{.{0,1024}\bworkload\b(?!\.|\[['"])/s;

/** The strings of a playbook that name `workload`. */
interface Mentions {
  readonly texts: readonly string[];
  readonly words: ReadonlySet<string>;
  readonly readsAnyKey: boolean;
}

/** A workload file may have thousands of keys, so a playbook is searched only once. */
const mentionsIn = onceWeakly((root: TreeNode): Mentions => {
  const scalarsOfTree = (node: TreeNode): readonly string[] =>
    node.kind === 'scalar' ? [String(node.value)] : childrenOf(node).flatMap(([, item]) => scalarsOfTree(item));
  const texts = scalarsOfTree(root).filter((text) => text.includes('workload'));
  const words = new Set(texts.flatMap((text) => text.split(/\W/)));
  return { texts, words, readsAnyKey: texts.some((text) => READS_ANY_KEY.test(text)) };
});

/** Whether a playbook's `workload` has a key, or one of its expressions may read it. */
export function mentionsKey(root: TreeNode, key: string): boolean {
  if (child(child(root, 'workload'), key) !== null) return true;
  const { texts, words, readsAnyKey } = mentionsIn(root);
  return readsAnyKey || (/\W/.test(key) ? texts.some((text) => text.includes(key)) : words.has(key));
}

export type PlaybooksReading = (workloadFile: string) => Promise<readonly PlaybookFile[]>;

interface WorkloadReaders {
  readonly playbooks: readonly WrittenPlaybook[];
  /** Those of infra.yaml. */
  readonly defaults: MapNode | null;
  /** Asked only about a key that the run itself does not take. */
  readonly others: PlaybooksReading | undefined;
  readonly typedSets: readonly string[];
}

/** Reports the keys of `--set` and `--workload` that no playbook takes. */
export async function checkOverrides(
  workload: TreeNode,
  { playbooks, defaults, others, typedSets }: WorkloadReaders,
  findings: Findings,
): Promise<void> {
  const rootsByFile = new Map<string, readonly TreeNode[]>();
  const isTakenByOthers = async (key: string, file: string) => {
    const roots = rootsByFile.get(file) ?? (await others?.(file))?.flatMap((one) => parseFile(one).tree ?? []) ?? [];
    rootsByFile.set(file, roots);
    return roots.some((root) => child(child(root, 'inputs'), key) !== null || mentionsKey(root, key));
  };
  const known = playbooks.flatMap(({ inputs, workload: own }) => [
    ...(inputs?.keys() ?? []),
    ...(own?.entries.keys() ?? []),
  ]);
  const taken = new Set([...known, 'action']);
  const typed = new Set(typedSets.map((set) => variablePath(set)?.[0]));
  const unchecked = playbooks.filter(({ inputs }) => inputs === null).map(({ root }) => root);
  for (const [key, entry] of workload.kind === 'map' ? workload.entries : []) {
    if (taken.has(key) || [...unchecked, defaults].some((tree) => tree && mentionsKey(tree, key))) continue;
    if (await isTakenByOthers(key, entry.value.origin.file)) continue;
    const hint = didYouMean(key, known);
    if (unchecked.length > 0) {
      const asError = { severity: 'error', hint: hint ?? `leave --set ${key} out` } as const;
      const detail = `The playbook never mentions workload.${key}.`;
      findings.add('UNUSED_VARIABLE', detail, entry, typed.has(key) ? asError : { hint });
    } else {
      findings.add('UNKNOWN_KEY', `The playbook has no input "${key}".`, entry, {
        hint: hint ?? `inputs: ${known.join(', ')}`,
      });
    }
  }
}

/** The same check of `--set` alone, for playbooks that have loaded without it. */
export async function unusedSets(
  sets: readonly string[],
  files: readonly PlaybookFile[],
  defaults: MapNode | null,
): Promise<readonly Diagnostic[]> {
  const playbooks = files.flatMap((file) => readPlaybook(parseFile(file).tree, new Findings()) ?? []);
  const keys = sets.map((set) => String(variablePath(set)?.[0]));
  const given = mapNode(
    keys.map((key) => ({ key, value: scalarNode(null, COMMAND_LINE), ...COMMAND_LINE })),
    COMMAND_LINE,
  );
  const findings = new Findings();
  await checkOverrides(given, { playbooks, defaults, others: undefined, typedSets: sets }, findings);
  return findings.list();
}

/** Overrides the playbook's workload with the command's action, then each `--workload`, then each `--set`. */
export function readWorkload(written: WrittenPlaybook, overrides: WorkloadOverrides, findings: Findings): TreeNode {
  const { isExec, workloads, sets } = overrides;
  let workload = ownWorkload(written);
  if (!isExec && !written.inputs?.has('action'))
    workload = withEntry(workload, 'action', scalarNode('apply', COMMAND_LINE));
  for (const { path, text } of workloads) {
    const tree = readYaml(text, path, findings);
    const map = rootMap(tree, { what: 'A file of variables' }, findings);
    if (map !== null) workload = mergeMaps(workload, map);
  }
  return sets.reduce<TreeNode>(
    (before, set) => applySet(before, set, shownSet(set, written), findings) ?? before,
    workload,
  );
}

function applySet(workload: TreeNode, set: string, shown: string, findings: Findings): TreeNode | null {
  const refuse = (why: string) => findings.add('USAGE', `--set ${shown} ${why}.`, null);
  const inside = variablePath(set);
  if (inside === null) return refuse('is not path=value, such as projects[0].id=acme');
  if (inside.length === 0) return refuse('names no variable');
  const value = parseSetValue(set.slice(set.indexOf('=') + 1), shown, findings);
  if (value === null) return null;
  return put(workload, inside, value) ?? refuse('leads through a value that is not a map, or past the end of a list');
}

/** The path in the workload that a `--set` names. Null if it is not path=value. */
function variablePath(set: string): Path | null {
  const equals = set.indexOf('=');
  const path = equals === -1 ? null : parseSetPath(set.slice(0, equals).trim());
  return path?.[0] === 'workload' ? path.slice(1) : path;
}

function shownSet(set: string, { inputs }: WrittenPlaybook): string {
  const [key = ''] = set.split('=', 1);
  const isSecretInput = [...(inputs ?? [])].some(([name, { spec }]) => hasSecret(spec) && key.includes(name));
  return key !== set && (isSecretInput || isNamedLikeSecret(key) || hasSecretForm(set, false)) ? `${key}=...` : set;
}

function parseSetValue(text: string, shown: string, findings: Findings): TreeNode | null {
  if (text.trim() === '') return scalarNode(null, COMMAND_LINE);
  // A command line has no comments, anchors, aliases or tags: YAML would drop that part of the text.
  if (!/^\s*["'[{]/.test(text) && /(^|\s)#|^\s*[&*!]/.test(text)) return scalarNode(text, COMMAND_LINE);
  const isPublic = shown.endsWith(`=${text}`);
  const own = new Findings();
  const tree = readYamlValue(text, '--set', own);
  for (const item of own.list()) if (item.severity === 'warning' && isPublic) findings.push(item);
  if (tree !== null && !own.failed) return tree;
  const first = own.list().find((item) => item.severity === 'error');
  const why = isPublic ? first?.detail : '';
  const detail = `--set ${shown}: the value is not valid YAML. ${hintText(why ?? '')}`.trim();
  return findings.add('USAGE', detail, null, { hint: 'quote it as YAML wants it: --set \'a="x: y"\'' });
}

/** A key at the start or after a dot, or a position in brackets. */
const SEGMENT = /(?:^|\.)([^.[\]]+)|\.?\[(\d{1,6})\]/g;

/** Parses `a.b` or `list[0].c`. */
function parseSetPath(text: string): Path | null {
  if (text === '' || text.startsWith('.') || text.replace(SEGMENT, '') !== '') return null;
  const path = [...text.matchAll(SEGMENT)].map(([, key, position]) => key ?? Number(position));
  return path.includes('__proto__') ? null : path;
}

/** A copy of `target` with `value` at `path`, creating missing maps. Null if the path can't be followed. */
function put(target: TreeNode | null, [head, ...rest]: Path, value: TreeNode): TreeNode | null {
  if (head === undefined) return value;
  if (typeof head === 'number') {
    if (target?.kind !== 'list' || head >= target.items.length) return null;
    const item = put(target.items[head] ?? null, rest, value);
    return item === null ? null : { ...target, items: target.items.with(head, item) };
  }
  const map = filled(target) ?? mapNode([], COMMAND_LINE);
  if (map.kind !== 'map') return null;
  const item = put(child(map, head), rest, value);
  return item === null ? null : withEntry(map, head, item);
}

function withEntry(map: MapNode, key: string, value: TreeNode): MapNode {
  return { ...map, entries: new Map(map.entries).set(key, { key, value, ...COMMAND_LINE }) };
}
