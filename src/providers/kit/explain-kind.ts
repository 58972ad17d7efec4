// The parts of `infra explain KIND` that both clouds share. Only that command loads this file.

import { parse } from 'yaml';
import * as z from 'zod/mini';
import { failure } from '../../core/diagnostics.ts';
import type { ExampleStep, Explanation } from '../../core/documents/reports.ts';
import type { ResourceTraits } from '../../core/steps/action-spec.ts';
import { didYouMean } from '../../core/text/did-you-mean.ts';
import { lastKey } from '../../core/text/last-part.ts';
import { itemsAt } from '../../core/value-paths.ts';
import { CONVERSION } from '../../core/values/json-schema.ts';
import { type JsonObject, lazily, objectOf } from '../../core/values/value.ts';
import type { InputField } from './inputs.ts';

type Example = Pick<Explanation, 'example' | 'example_steps'>;
type Rows = Explanation['fields'];

export const NO_EXAMPLE: Example = { example: null, example_steps: [] };

/** Reads a YAML map from kinds to inputs when it is first asked. */
export function examplesIn(text: string): () => Readonly<Record<string, JsonObject>> {
  return lazily(() => parse(text));
}

/** The step is named after its kind, so that the examples of several kinds fit into one playbook. */
export function exampleStep(action: string, input: JsonObject): ExampleStep {
  return { step: action.split('.').slice(1, -1).join('_'), action, input };
}

export function exampleOf(step: ExampleStep, needed: readonly ExampleStep[] = []): Example {
  return { example: step.input, example_steps: [...needed, step] };
}

/**
 * Required fields first, then those of the example in its order, then the rest. `rows` are the members of the object
 * at `path`.
 */
export function inOrderOfUse(rows: Rows, example: JsonObject | null, path: readonly string[] = []): Rows {
  const used = itemsAt(example, path).flatMap(({ value }) => Object.keys(objectOf(value)));
  const isRequired = ({ traits }: Rows[number]) => traits.some((trait) => trait.startsWith('required'));
  const place = ({ name }: Rows[number]) => {
    const index = used.indexOf(lastKey(name));
    return index === -1 ? used.length : index;
  };
  return rows.toSorted((a, b) => Number(isRequired(b)) - Number(isRequired(a)) || place(a) - place(b));
}

/** The input of `kind` at a path through objects and lists. Throws DiagnosticError. */
export function inputAt(kind: string, inputs: readonly InputField[], path: readonly string[]): InputField {
  const siblings = path.length > 1 ? (membersOf(inputAt(kind, inputs, path.slice(0, -1))) ?? []) : inputs;
  const found = siblings.find(({ key }) => key === path.at(-1));
  if (found !== undefined) return found;
  const known = siblings.map(({ key }) => key);
  throw failure('USAGE', `${kind} has no input ${path.join('.')}.`, didYouMean(path.at(-1) ?? '', known));
}

export function membersOf(input: InputField): readonly InputField[] | undefined {
  return (input.item ?? input).members;
}

export function rowOf(input: InputField, traits: readonly string[] = []): Explanation['fields'][number] {
  return { name: input.key, type: typeOf(input), traits: [...(input.required ? ['required'] : []), ...traits] };
}

function typeOf(input: InputField): string {
  if (input.item !== undefined) return `list of ${typeOf(input.item)}`;
  if (input.members !== undefined) return 'object';
  const schema = z.toJSONSchema(input.schema(), CONVERSION);
  if (schema.enum !== undefined) return schema.enum.join(' | ');
  return schema.type === 'object' ? 'map' : String(schema.type ?? 'any');
}

export function protectionTrait({ protectedByDefault, takesOthersAlong }: Partial<ResourceTraits> = {}): string {
  if (protectedByDefault) return 'protected by default';
  if (takesOthersAlong) return 'protected by default if a delete takes a disk along';
  return 'not protected by default';
}
