// Finds the keys of a loop's written-out entries that no template reads. Such a key looks like a field of the resource,
// and changes nothing.

import { didYouMean } from '../../core/text/did-you-mean.ts';
import { eachLeaf, type Keys } from '../../core/value-paths.ts';
import { isForm } from '../render/list-element-loops.ts';
import type { WrittenStep } from '../syntax/workflow.ts';
import { writtenLoops } from '../syntax/written-loops.ts';
import { isTemplate, withItemSpeltOut } from '../template/compiler.ts';
import type { Findings } from '../yaml/diagnostic-collector.ts';
import { literalValue } from '../yaml/parse-with-schema.ts';
import { child, childrenOf, type Entry, entryOf, type MapNode, scalarOf, type TreeNode } from '../yaml/tree.ts';
import { KEY_FIELDS } from './loops.ts';

/** The keys that a template follows. It may use all that lies below the last one. */
type Path = readonly string[];

const READ = /\biter\b((?:\s*\.\s*\w+|\[(?:'[^'\\]*'|"[^"\\]*")\])*)/g;
/** The keys whose expression needs no braces. */
const CONDITIONS: Keys = ['when', '$when', 'until'];
const KEY = /\.\s*(\w+)|\[.(.*?).\]/g;

export function warnOfUnusedKeys(steps: readonly WrittenStep[], defaults: MapNode | null, findings: Findings): void {
  // Steps may share entries through a YAML alias, so a key is known by its place in the file.
  const used = new Set<number>();
  const unused = new Map<number, { step: string; entry: Entry; read: readonly string[] }>();
  for (const writtenStep of steps) {
    const { name: step, node } = writtenStep;
    const loop = entryOf(node, 'loop');
    if (loop === undefined) continue;
    const visit = (element: TreeNode, paths: readonly Path[]): void => {
      if (element.kind !== 'map' || isForm(element)) return;
      const isWhole = paths.some(({ length }) => length === 0);
      for (const entry of element.entries.values()) {
        const inner = isWhole ? [[]] : below(paths, entry.key);
        if (inner.length > 0) {
          used.add(entry.offset);
          visit(entry.value, inner);
        } else if (entry.offset > loop.offset) {
          // An entry from further up is an alias, perhaps of a workload's value that others read.
          unused.set(entry.offset, { step, entry, read: paths.flatMap(([key = '']) => key) });
        }
      }
    };
    for (const one of writtenLoops(writtenStep)) {
      const list = child(one, 'in');
      if (list === null || list.kind === 'scalar' || isForm(list)) continue;
      const paths = below([node, defaults].flatMap(pathsIn), String(scalarOf(child(one, 'iterator'))));
      // A loop over a map has the elements `{ key, value }`.
      const ofValue = list.kind === 'map' ? below(paths, 'value') : null;
      for (const [, written] of childrenOf(list)) {
        const element = child(written, '$value') ?? written;
        visit(element, ofValue ?? [...paths, ...namingKey(element)]);
      }
    }
  }
  for (const [offset, { step, entry, read }] of unused) {
    if (used.has(offset)) continue;
    const detail = `No template of the step "${step}" reads the key ${JSON.stringify(entry.key)} of this entry, so it has no effect.`;
    const hint = didYouMean(entry.key, new Set(read)) ?? "read it in the step's input, or remove it";
    findings.add('UNUSED_KEY', detail, entry, { hint });
  }
}

function pathsIn(node: TreeNode | null): readonly Path[] {
  const paths: Path[] = [];
  eachLeaf(node && literalValue(node), (text, place) => {
    if (typeof text !== 'string' || !(isTemplate(text) || place.some((key) => CONDITIONS.includes(key)))) return;
    for (const [, keys = ''] of withItemSpeltOut(isTemplate(text) ? text : `{{ ${text} }}`).matchAll(READ))
      paths.push([...keys.matchAll(KEY)].map(([, plain, quoted = '']) => plain ?? quoted));
  });
  return paths;
}

function below(paths: readonly Path[], key: string): readonly Path[] {
  return paths.filter(([first = key]) => first === key).map((path) => path.slice(1));
}

function namingKey(element: TreeNode): readonly Path[] {
  const key = KEY_FIELDS.find((name) => scalarOf(child(element, name)) != null);
  return key === undefined ? [] : [[key]];
}
