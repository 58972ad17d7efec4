import { listOf, objectOf, textAt } from '../../core/values/value.ts';
import { Findings } from '../yaml/diagnostic-collector.ts';
import { literalValue } from '../yaml/parse-with-schema.ts';
import { readYaml } from '../yaml/read.ts';
import { child, filled, scalarOf } from '../yaml/tree.ts';

/** The top-level key `metadata`, with the indented, blank and comment lines after it. */
const METADATA = /^metadata:.*(?:\r?\n(?:[ \t#].*|(?=\r?\n)))*/m;

/** A playbook's `metadata.name`, or null. It parses the whole text only if that key does not stand by itself. */
export function playbookNameIn(text: string): string | null {
  return nameIn(METADATA.exec(text)?.[0] ?? '') ?? nameIn(text);
}

function nameIn(text: string): string | null {
  const tree = readYaml(text, '', new Findings());
  const metadata = tree?.kind === 'map' ? child(tree, 'metadata') : null;
  const name = metadata && objectOf(literalValue(metadata))['name'];
  return typeof name === 'string' ? name : null;
}

/** A playbook's name and those of its outputs, without rendering it. Null if the text does not tell them. */
export function outputNamesIn(text: string) {
  const tree = readYaml(text, '', new Findings());
  const name = scalarOf(child(child(tree, 'metadata'), 'name'));
  const outputs = filled(tree, 'outputs');
  if (tree?.kind !== 'map' || (outputs !== null && outputs.kind !== 'map')) return null;
  return { name: String(name), outputs: [...(outputs?.entries.keys() ?? [])].map((key) => ({ name: key })) };
}

/** The names of a playbook's steps, without rendering it. */
export function stepNamesIn(text: string): readonly string[] {
  const workflow = filled(readYaml(text, '', new Findings()), 'workflow');
  return listOf(workflow && literalValue(workflow)).map((step) => textAt(objectOf(step), 'step'));
}
