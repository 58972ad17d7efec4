import { holdsHidden, REDACTED } from '../../../core/values/redaction-marks.ts';
import { isMap, type Json, type JsonObject, listAt, mapMembers, omit, textAt } from '../../../core/values/value.ts';
import { type InputField, type LinkProblem, readInput } from '../../kit/inputs.ts';
import { kindOf } from '../actions.ts';
import { checkValues, fieldKey, isUsual } from '../define-kind.ts';
import type { KindDefinition } from '../kind-types.ts';
import { type Live, SPEC_LABEL } from '../live-resource.ts';
import { withoutCredentials } from '../read/credentials.ts';
import { specDigest } from '../read/spec.ts';

/** The input that declares a live resource, without its dependencies. */
export interface ImportedInput {
  readonly input: JsonObject;
  readonly notes: readonly string[];
}

/** The input, or the reason why there is none. An optional value that infra would refuse is left out, with a note. */
export function inputOf(definition: KindDefinition, { fields, undeclarable }: Live): ImportedInput | string {
  if (undeclarable !== undefined) return `it is a ${undeclarable.noun}.`;
  const obstacle = definition.import.obstacle?.(fields) ?? null;
  if (obstacle !== null) return obstacle;
  const inputs = visibleInputs(definition);
  const required = inputs.filter((field) => field.required).map(({ key }) => key);
  // A single id becomes a dependency, which can name its step.
  const single = definition.fields.filter(({ isListOf, input }) => isListOf && listAt(fields, input.key).length < 2);
  const usual = definition.fields.filter((field) => isUsual(field, fields));
  const chosen = omit(fields, [...single, ...usual].map(fieldKey));
  const shown = inputs.map(({ key }) => [key, chosen[key] ?? ''] as const);
  let input: JsonObject = Object.fromEntries(shown.filter(([, value]) => !isUnset(value)));
  // A step without one of these would reset it.
  const defaulted = Object.keys(definition.input.defaults?.({}) ?? {});
  const lacking = required.find((key) => !(key in input));
  if (lacking !== undefined) return `it has no ${lacking}.`;
  const hidden = Object.keys(input).filter((key) => holdsHidden(input[key]));
  const needed = hidden.find((key) => required.includes(key) || defaulted.includes(key));
  if (needed !== undefined) return `its ${needed} can't be declared, and may hold a secret.`;
  const notes = hidden.map((key) => `Left as it is: its ${key} may hold a secret.`);
  input = omit(input, hidden);
  for (const problem of readInput(inputs, input).problems) {
    const key = String(problem.path[0] ?? '');
    if (mayHoldSecrets(definition, key)) return `its ${key} can't be declared, and may hold a secret.`;
    if (required.includes(key) || defaulted.includes(key)) return detailOf(problem, input);
    notes.push(`Left as it is: ${problem.detail}`);
    input = omit(input, togetherWith(definition, key));
  }
  const ids = definition.dependencies.map(({ field }) => [field, textAt(fields, field)]).filter(([, id]) => id !== '');
  const problemsOf = (values: JsonObject) => checkValues(definition, { ...Object.fromEntries(ids), ...values });
  const [misfit] = problemsOf(input);
  if (misfit === undefined) return { input, notes };
  const optional = misfit.path
    .slice(0, 1)
    .map(String)
    .filter((key) => !required.includes(key));
  input = omit(input, [...optional, ...(definition.input.together?.flat() ?? [])]);
  const [left] = problemsOf(input);
  if (left !== undefined) return left.detail;
  return { input, notes: [...notes, `Left as it is: ${misfit.detail}`] };
}

/** The resource without the live strings that no playbook should get. */
export function withoutSecretStrings(live: Live): Live {
  const isMessage = (key: string) => mayHoldSecrets(kindOf(live.kind), key) && textAt(live.fields, key) !== '';
  const fields = mapMembers(withoutCredentials(live.fields), (value, key) => (isMessage(key) ? REDACTED : value));
  return { ...live, fields };
}

function isUnset(value: Json): boolean {
  return value === '' || value === false || (typeof value === 'object' && Object.keys(value ?? {}).length === 0);
}

function mayHoldSecrets({ fields }: KindDefinition, key: string): boolean {
  return fields.some((field) => field.input.key === key && field.mayHoldSecrets);
}

/** The inputs whose live values `yc` shows. */
function visibleInputs({ fields }: KindDefinition): readonly InputField[] {
  return fields
    .filter(({ needs, change }) => needs === undefined && change !== null && change !== 'create only')
    .map(({ input }) => input);
}

function togetherWith({ input }: KindDefinition, key: string): readonly string[] {
  return [key, ...(input.together ?? []).filter((pair) => pair.includes(key)).flat()];
}

/** Names an item of a list by its content, because a live list has no order. */
function detailOf({ path: [key = '', index], detail }: LinkProblem, input: JsonObject): string {
  const item = listAt(input, key)[Number(index)];
  return isMap(item) ? `in ${key} (${Object.values(item).join(' ')}): ${detail}` : detail;
}

/** Finds the choice of optional inputs that gives the live `infra-spec`, so that a plan leaves the label alone. */
export function asSpecified(live: Live, input: JsonObject, logicalIds: JsonObject): JsonObject | undefined {
  const definition = kindOf(live.kind);
  return candidates(definition, live, input).find((candidate) => {
    const { values } = readInput(visibleInputs(definition), candidate);
    return specDigest(definition, values, logicalIds) === live.labels[SPEC_LABEL];
  });
}

/** Every combination of writing and omitting the optional inputs. */
function candidates(definition: KindDefinition, { fields }: Live, input: JsonObject): readonly JsonObject[] {
  const optional = visibleInputs(definition).filter(
    ({ key, required }) => !required && fields[key] !== undefined && !definition.unspecified.includes(key),
  );
  const groups = new Set(optional.map(({ key }) => [...new Set(togetherWith(definition, key))].sort().join(' ')));
  let all: readonly JsonObject[] = [input];
  for (const group of groups) {
    const keys = group.split(' ');
    const off = keys.filter((key) => fields[key] === false).map((key) => [key, false] as const);
    all = all.flatMap((one) => [one, off.length > 0 ? { ...one, ...Object.fromEntries(off) } : omit(one, keys)]);
  }
  return all;
}
