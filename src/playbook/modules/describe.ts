// Describes a module for `infra explain` and docs/reference/shipped-modules.md.

import { parse } from 'yaml';
import { failure, throwErrors } from '../../core/diagnostics.ts';
import { didYouMean } from '../../core/text/did-you-mean.ts';
import { type Json, type JsonObject, listOf, objectOf, scalarText, textAt } from '../../core/values/value.ts';
import { readTextFile } from '../files/playbook-files.ts';
import { Findings } from '../yaml/diagnostic-collector.ts';
import { literalValue } from '../yaml/parse-with-schema.ts';
import { readYaml } from '../yaml/read.ts';
import { child } from '../yaml/tree.ts';
import { shippedNames, shippedText } from './shipped-modules.ts';

interface InputRow {
  /** `pools[].name` for a property of a list's elements. */
  readonly name: string;
  readonly type: string;
  readonly required: boolean;
  readonly default: Json;
  readonly description: string;
}

export function shippedModules(): readonly string[] {
  return shippedNames().map((name) => `infra/${name}`);
}

/** Throws DiagnosticError if no such module ships. */
export function describeShipped(name: string) {
  const source = shippedText(name.slice('infra/'.length));
  if (source === null) {
    const hint = didYouMean(name, shippedModules()) ?? `modules: ${shippedModules().join(', ')}`;
    throw failure('USAGE', `There is no module ${name}.`, hint);
  }
  return { ...describeModule(name, parse(source)), source };
}

/** Null if the file has neither `workflow` nor `outputs`, as a policy. Throws DiagnosticError if it is unreadable or no YAML. */
export async function describeFile(fullPath: string, path: string) {
  const findings = new Findings();
  const { text } = await readTextFile(fullPath, path);
  if (!/^ *["']?(workflow|outputs)["']? *:|"(workflow|outputs)" *:/m.test(text)) return null;
  const tree = readYaml(text, path, findings);
  throwErrors(findings.list());
  if (tree === null || (child(tree, 'workflow') ?? child(tree, 'outputs')) === null) return null;
  const module = describeModule(path, literalValue(tree));
  // Only a load could tell which defaults end up in a secret field.
  return {
    ...module,
    inputs: module.inputs.map((input) => ({ ...input, default: mayBeSecret(input.default) ? null : input.default })),
  };
}

function mayBeSecret(value: Json): boolean {
  return typeof value !== 'boolean' && typeof value !== 'number';
}

export type ModuleDescription = ReturnType<typeof describeModule>;

function describeModule(name: string, document: Json) {
  const { metadata, inputs, outputs, workflow } = objectOf(document);
  const steps = listOf(workflow).map(objectOf);
  return {
    name,
    description: textAt(objectOf(metadata), 'description'),
    inputs: inputRows(inputs, ''),
    outputs: Object.keys(objectOf(outputs)),
    steps: steps.map((step) => ({ step: textAt(step, 'step'), action: actionOf(step) })),
  };
}

function actionOf(step: JsonObject): string {
  return textAt(step, 'action') || textAt(step, 'use') || textAt(objectOf(step['tool']), 'action');
}

function inputRows(inputs: Json | undefined, prefix: string): readonly InputRow[] {
  return Object.entries(objectOf(inputs)).flatMap(([key, written]) => {
    const [name, input] = [prefix + key, objectOf(written)];
    const { enum: choices, default: fallback, items, properties, minimum, maximum } = input;
    const notes = [
      textAt(input, 'description'),
      choices && `One of ${listOf(choices).map(scalarText).join(', ')}.`,
      minimum && `At least ${minimum}.`,
      maximum && `At most ${maximum}.`,
    ];
    const description = notes.filter(Boolean).join(' ');
    return [
      { name, type: textAt(input, 'type'), required: fallback === undefined, default: fallback ?? null, description },
      ...inputRows(properties, `${name}.`),
      ...inputRows(objectOf(items)['properties'], `${name}[].`),
    ];
  });
}
