// Describes a module for `infra explain infra/<name>` and docs/reference/shipped-modules.md.
import { parse } from 'yaml';
import { failure } from '../../core/diagnostics.ts';
import { didYouMean } from '../../core/text/nearest.ts';
import { type Json, listOf, objectOf, scalarText, textAt } from '../../core/values/value.ts';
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
  const { metadata, inputs, outputs, workflow } = objectOf(parse(source));
  const steps = listOf(workflow).map(objectOf);
  return {
    name,
    description: textAt(objectOf(metadata), 'description'),
    inputs: inputRows(inputs, ''),
    outputs: Object.keys(objectOf(outputs)),
    steps: steps.map((step) => ({ step: textAt(step, 'step'), action: textAt(step, 'action') })),
    source,
  };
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
