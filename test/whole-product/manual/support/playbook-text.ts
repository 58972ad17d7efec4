// Edits a playbook as a person does: what is pasted, and what is left alone, keeps its spelling for a later diff.
import { expect } from 'vitest';
import { isCollection, isPair, isSeq, type Pair, type ParsedNode, parseDocument, stringify } from 'yaml';
import { UNFOLDED } from '../../../support/cloud/playbooks.ts';

/** A step without its dash, or a key with its value. */
interface Entry {
  readonly name: unknown;
  /** As if it began in the first column. */
  readonly text: string;
  readonly from: number;
  readonly to: number;
  readonly column: number;
}

/** Puts steps or top-level keys into a playbook. A step, a key or a default takes the place of the one with its name. */
export function withPart(playbook: string, part: string): string {
  const parsed = parseDocument(part);
  expect(parsed.errors).toEqual([]);
  if (isFlow(parsed.contents)) return withPart(playbook, stringify(parsed.toJS(), UNFOLDED));
  if (isSeq(parsed.contents)) return withEntries(playbook, entriesOf(part), 'workflow');
  return entriesOf(part).reduce(
    (text, entry) =>
      entry.name === 'workflow' || entry.name === 'defaults'
        ? withEntries(text, entriesOf(part, entry.name), entry.name)
        : withEntry(text, entry),
    playbook,
  );
}

export function withoutStep(playbook: string, name: string): string {
  const text = asBlock(playbook, 'workflow');
  const steps = entriesOf(text, 'workflow');
  const { from, to } = steps.find((step) => step.name === name) ?? expect.unreachable(`there is no step ${name}`);
  if (steps.length === 1) return withEntry(text, { name: 'workflow', text: 'workflow: []' });
  return text.slice(0, text.lastIndexOf('\n', from)) + text.slice(to);
}

/** The entries of the top level, or below one of its keys. */
function entriesOf(yaml: string, key?: string): Entry[] {
  const document = parseDocument(yaml);
  const collection = key === undefined ? document.contents : document.get(key);
  if (!isCollection(collection)) return [];
  return (collection.items as (ParsedNode | Pair<ParsedNode, ParsedNode>)[]).map((item) => {
    const [first, last] = isPair(item) ? [item.key, item.value ?? item.key] : [item, item];
    const from = first.range[0];
    const source = yaml.slice(from, last.range[2]).trimEnd();
    const column = from - yaml.lastIndexOf('\n', from) - 1;
    const name = isCollection(item) ? item.get('step') : String(first);
    return { name, text: source.replaceAll(`\n${' '.repeat(column)}`, '\n'), from, to: from + source.length, column };
  });
}

function withEntries(yaml: string, entries: readonly Entry[], key: string): string {
  if (entriesOf(yaml, key).length === 0) return withBlock(yaml, entries, key);
  return entries.reduce((text, entry) => withEntry(text, entry, key), asBlock(yaml, key));
}

function withEntry(yaml: string, { name, text }: Pick<Entry, 'name' | 'text'>, key?: string): string {
  const entries = entriesOf(yaml, key);
  const old = entries.find((entry) => entry.name === name);
  if (old !== undefined) return yaml.slice(0, old.from) + indented(text, old.column) + yaml.slice(old.to);
  const { from, to, column } = entries.at(-1) ?? expect.unreachable();
  return `${yaml.slice(0, to)}\n${yaml.slice(from - column, from)}${indented(text, column)}${yaml.slice(to)}`;
}

function asBlock(yaml: string, key: string): string {
  return isFlow(parseDocument(yaml).get(key)) ? withBlock(yaml, entriesOf(yaml, key), key) : yaml;
}

function withBlock(yaml: string, entries: readonly Entry[], key: string): string {
  const margin = key === 'workflow' ? '  - ' : '  ';
  const lines = entries.map(({ text }) => `\n${margin}${indented(text, margin.length)}`);
  return entries.length === 0 ? yaml : withEntry(yaml, { name: key, text: `${key}:${lines.join('')}` });
}

const isFlow = (node: unknown) => isCollection(node) && node.flow === true;
const indented = (text: string, column: number) => text.replace(/\n(?=.)/g, `\n${' '.repeat(column)}`);
