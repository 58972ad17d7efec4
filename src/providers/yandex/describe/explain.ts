import { finished } from '../../../core/command-hints.ts';
import { failure } from '../../../core/diagnostics.ts';
import { distinctBy } from '../../../core/distinct.ts';
import type { ExampleStep, Explanation } from '../../../core/documents/reports.ts';
import { didYouMean } from '../../../core/text/did-you-mean.ts';
import { isJsonObject } from '../../../core/values/value.ts';
import { effectTraits } from '../../kit/edit-effects.ts';
import {
  exampleOf,
  exampleStep,
  examplesIn,
  inOrderOfUse,
  inputAt,
  membersOf,
  NO_EXAMPLE,
  protectionTrait,
  rowOf,
} from '../../kit/explain-kind.ts';
import { ACTIONS, ALL_KINDS, kindName } from '../actions.ts';
import { changeText, fieldKey, ifRemoved, inputsOf, withArticle } from '../define-kind.ts';
import { CHANGES } from '../inputs/change-modes.ts';
import { OBSTACLES } from '../inputs/if-removed.ts';
import type { Field, KindDefinition } from '../kind-types.ts';
import EXAMPLES_TEXT from './examples.yaml?raw';
import { NOTES } from './notes.ts';

const examples = examplesIn(EXAMPLES_TEXT);

/** Explains `yandex`, a service, a kind, one of its actions, or one of its inputs. Throws DiagnosticError. */
export function explainYandex(name: string): Explanation {
  const definition = ALL_KINDS.find((kind) => `${name}.`.startsWith(`${kindName(kind)}.`));
  if (definition === undefined) {
    const names = ALL_KINDS.map(kindName).sort();
    const kinds = names.filter((kind) => kind.startsWith(`${name}.`));
    if (kinds.length > 0) return { name, facts: { kinds }, fields: [], ...NO_EXAMPLE };
    throw failure('USAGE', `There is no kind ${name}.`, didYouMean(name, names) ?? finished('infra explain yandex'));
  }
  const key = name.slice(kindName(definition).length + 1);
  if (key === '' || ACTIONS.has(name)) return explainKind(definition);
  const path = key.split('.');
  const input = inputAt(kindName(definition), inputsOf(definition), path);
  const members = membersOf(input)?.map((member) => rowOf(member));
  const { fields, example } = explainKind(definition);
  const own = path.length > 1 ? [rowOf(input)] : fields.filter((row) => row.name === key);
  return { name, facts: {}, fields: inOrderOfUse(members ?? own, example, path), ...NO_EXAMPLE };
}

function explainKind(definition: KindDefinition): Explanation {
  const { data, fields } = definition;
  const { isSlow } = definition.requests;
  const { outputs = [] } = definition.results;
  const notes = NOTES[kindName(definition)];
  const facts = {
    actions: [...ACTIONS.values()].filter((action) => action.definition === definition).map(({ spec }) => spec.name),
    traits: [
      protectionTrait({ ...definition.traits, protectedByDefault: data === 'protected' }),
      ...(isSlow ? ['waits for long operations'] : []),
    ],
    own_results: [...outputs, ...(definition.isAccount ? ['member'] : [])],
    immutable_fields: fields.filter(isImmutable).flatMap(inputKeysOf),
    ...(notes && { notes }),
  };
  const name = kindName(definition);
  const rows = fields.flatMap((field) => rowsOf(field, definition));
  const example = exampleFor(name);
  return { name, facts, fields: inOrderOfUse(rows, example.example), ...example };
}

function rowsOf(field: Field, definition: KindDefinition): Explanation['fields'] {
  const { input, needs, secret } = field;
  const effects = effectTraits(definition.effects ?? [], fieldKey(field));
  const pair = definition.input.together?.find((keys) => keys.includes(input.key)) ?? [];
  const partner = pair.filter((key) => key !== input.key).map((key) => `needs ${key}`);
  const traits = [
    ...partner,
    ...(secret === undefined ? [] : ['secret']),
    changeText(field, definition),
    ...effects,
    ...removalTraits(field),
  ];
  if (needs === undefined) return [rowOf(input, traits)];
  const step = `names the step of ${withArticle(needs.kind)}`;
  if (needs.byId === undefined) return [rowOf(input, [step, ...traits])];
  const lists = definition.fields.filter(({ isListOf }) => isListOf === needs.field).map(fieldKey);
  const either = needs.isRequired ? [`required unless ${[needs.field, ...lists].join(' or ')} is set`] : [];
  return [
    rowOf(input, [...either, step, ...traits]),
    rowOf(needs.byId, [`the id of ${withArticle(needs.kind)}, instead of ${input.key}`]),
  ];
}

function removalTraits(field: Field): readonly string[] {
  const { way, fresh, why } = ifRemoved(field);
  if (field.ifRemoved === undefined || way === 'warns') return [];
  if (way === 'open') return [`if removed, the edit stays open: ${OBSTACLES[why ?? 'unsendable']}`];
  const isPlain = typeof fresh !== 'function' && typeof fresh !== 'object' && fresh !== '';
  const unless = why === undefined ? '' : `, unless ${OBSTACLES[why]}`;
  return [`if removed, it ${isPlain ? `becomes ${fresh}` : 'goes back to its default'}${unless}`];
}

/** A change that needs only `allow_restart` is made in place. */
function isImmutable({ change }: Field): boolean {
  return (
    change !== null &&
    change !== 'restart' &&
    change !== 'in files' &&
    ['fixed', 'identity'].includes(CHANGES[change].rule)
  );
}

function inputKeysOf({ input, needs }: Field): string[] {
  return needs?.byId === undefined ? [input.key] : [input.key, needs.byId.key];
}

function exampleFor(kind: string) {
  const steps = kind in examples() ? stepsFor(kind) : [];
  const own = steps.pop();
  return own === undefined
    ? NO_EXAMPLE
    : exampleOf(
        own,
        distinctBy(steps, ({ step }) => step),
      );
}

/** The kind's example, after the examples that it names and after its grant. A step may come twice. */
function stepsFor(kind: string): ExampleStep[] {
  const { $grant, ...input } = examples()[kind] ?? {};
  const own = exampleStep(`${kind}.ensure`, input);
  const names = [...JSON.stringify(input).matchAll(/(?:_dependency":"|steps\.)(\w+)/g)].map(([, name]) => name);
  const named = Object.keys(examples()).filter((other) => names.includes(exampleStep(`${other}.ensure`, {}).step));
  const grant = { step: `${own.step}_grant`, action: 'yandex.iam.grant.ensure' };
  return [...named.flatMap(stepsFor), ...(isJsonObject($grant) ? [{ ...grant, input: $grant }] : []), own];
}
