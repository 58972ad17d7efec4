import * as z from 'zod/mini';
import { finished } from '../../core/advice.ts';
import { failure } from '../../core/diagnostics.ts';
import type { Explanation } from '../../core/documents/reports.ts';
import { didYouMean } from '../../core/text/nearest.ts';
import { CONVERSION } from '../../core/values/json-schema.ts';
import type { InputField } from '../kit/inputs.ts';
import { ACTIONS, ALL_KINDS, kindName } from './actions.ts';
import { changeText, inputsOf, withArticle } from './kind.ts';
import type { Field, KindDefinition } from './model.ts';

/** Explains `yandex`, a service, a kind, one of its actions, or one of its inputs. Throws DiagnosticError. */
export function explainYandex(name: string): Explanation {
  const definition = ALL_KINDS.find((kind) => `${name}.`.startsWith(`${kindName(kind)}.`));
  if (definition === undefined) {
    const names = ALL_KINDS.map(kindName).sort();
    const kinds = names.filter((kind) => kind.startsWith(`${name}.`));
    if (kinds.length > 0) return { name, facts: { kinds }, fields: [], example: null };
    throw failure('USAGE', `There is no kind ${name}.`, didYouMean(name, names) ?? finished('infra explain yandex'));
  }
  const key = name.slice(kindName(definition).length + 1);
  if (key === '' || ACTIONS.has(name)) return explainKind(definition);
  const path = key.split('.');
  const input = inputAt(definition, path);
  const members = (input.item ?? input).members?.map((member) => rowOf(member, []));
  const own = path.length > 1 ? [rowOf(input, [])] : explainKind(definition).fields.filter((row) => row.name === key);
  return { name, facts: {}, fields: members ?? own, example: null };
}

/** Throws DiagnosticError. */
function inputAt(definition: KindDefinition, path: readonly string[]): InputField {
  const above = path.length > 1 ? inputAt(definition, path.slice(0, -1)) : null;
  const inputs = above === null ? inputsOf(definition) : ((above.item ?? above).members ?? []);
  const found = inputs.find(({ key }) => key === path.at(-1));
  if (found !== undefined) return found;
  const known = inputs.map(({ key }) => key);
  throw failure(
    'USAGE',
    `${kindName(definition)} has no input ${path.join('.')}.`,
    didYouMean(path.at(-1) ?? '', known),
  );
}

function explainKind(definition: KindDefinition): Explanation {
  const { holdsData, isSlow, outputs = [], fields } = definition;
  const facts = {
    actions: [...ACTIONS.values()].filter((action) => action.definition === definition).map(({ spec }) => spec.name),
    traits: [...(holdsData ? ['protected by default'] : []), ...(isSlow ? ['waits for long operations'] : [])],
    own_results: outputs,
  };
  return {
    name: kindName(definition),
    facts,
    fields: fields.flatMap((field) => rowsOf(field, definition)),
    example: null,
  };
}

function rowsOf(field: Field, definition: KindDefinition): Explanation['fields'] {
  const { input, needs, secret } = field;
  const traits = [...(secret === undefined ? [] : ['secret']), changeText(field, definition)];
  if (needs === undefined) return [rowOf(input, traits)];
  const step = `names the step of ${withArticle(needs.kind)}`;
  if (needs.byId === undefined) return [rowOf(input, [step, ...traits])];
  const either = needs.isRequired ? [`required unless ${needs.field} is set`] : [];
  return [
    rowOf(input, [...either, step, ...traits]),
    rowOf(needs.byId, [`the id of ${withArticle(needs.kind)}, instead of ${input.key}`]),
  ];
}

function rowOf(input: InputField, traits: readonly string[]): Explanation['fields'][number] {
  return { name: input.key, type: typeOf(input), traits: [...(input.required ? ['required'] : []), ...traits] };
}

function typeOf(input: InputField): string {
  if (input.item !== undefined) return `list of ${typeOf(input.item)}`;
  if (input.members !== undefined) return 'object';
  const schema = z.toJSONSchema(input.schema(), CONVERSION);
  if (schema.enum !== undefined) return schema.enum.join(' | ');
  return schema.type === 'object' ? 'map' : String(schema.type);
}
