// A dangerous field is compared even if the state marks it as sensitive. The report then hides it by its path.
import { isAtOrBelow, isRelated } from '../../../../core/changes/baseline.ts';
import { type Keys, memberAt, withValue } from '../../../../core/value-paths.ts';
import { isJsonObject, type Json, jsonEquals, keysOfBoth } from '../../../../core/values/value.ts';
import type { Instance, TerraformDocument } from '../../../kit/terraform/document.ts';
import { WHY } from '../../definition/terraform-attributes.ts';
import { Field } from '../../generic/model/field.ts';
import { restrictingFields } from '../convert/attributes-to-fields.ts';
import type { Compared, Translated } from '../convert/references.ts';
import { isGeneric } from '../convert/resource-to-steps.ts';
import { draftAll, typeOf, valuesAt } from '../convert/translate-state.ts';
import { collectionOf } from './stored-fields.ts';

/** Converts the resources with sensitive values once more without their marks, and takes the dangerous fields. */
export function withSensitiveDangers(
  all: readonly Translated[],
  document: TerraformDocument,
  variables: Parameters<typeof draftAll>[1],
): readonly Compared[] {
  const marked = all.filter(hasSensitiveValue);
  if (marked.length === 0) return all;
  const twins = new Map<Instance, Instance>(marked.map(({ instance }) => [instance, { ...instance, sensitive: null }]));
  const unmarked = {
    ...document,
    instances: document.instances.map((one) => twins.get(one) ?? one),
    secrets: { ...document.secrets, areIn: () => false },
  };
  const drafted = draftAll(unmarked, variables, { isForComparison: true, only: [...twins.values()] }).all;
  const byTwin = new Map<Instance | undefined, Translated>(drafted.map((one) => [one.instance, one]));
  return all.map((one) => withDangersOf(byTwin.get(twins.get(one.instance)), one));
}

function hasSensitiveValue({ instance, attributes, steps }: Translated): boolean {
  const isMarked = (value: Json | undefined, mask: Json): boolean => {
    if (mask === true) return value != null && value !== '';
    return Object.entries(mask ?? {}).some(([key, inner]) => isMarked(memberAt(value, [key]), inner));
  };
  if (steps.length === 0 || !isGeneric(typeOf(instance))) return false;
  return isMarked(instance.values, instance.sensitive) || attributes.omissions.some(({ why }) => why === WHY.sensitive);
}

function withDangersOf(clear: Translated | undefined, hidden: Translated): Compared {
  const [[step, ...others], whole] = [hidden.steps, clear?.steps[0]];
  const collection = step && collectionOf(step);
  if (!clear || !step || !whole || !collection) return hidden;
  const { attributes, instance } = hidden;
  const root = Field.of(collection);
  const doubts = attributes.partial.filter((path) => !clear.attributes.partial.includes(path));
  const differs = (path: string) =>
    !jsonEquals(valuesAt(step.input, path.split('.')), valuesAt(whole.input, path.split('.')));
  const lacking = dangerousPaths(instance, root).filter(
    (path) => differs(path) || doubts.some((doubt) => isRelated(doubt, path)),
  );
  // A switch, such as a firewall's `disabled`, may decide whether another field is dangerous.
  const counts = (path: string) => root.atPath(path).type === 'boolean' || lacking.some((one) => isRelated(one, path));
  const taken = differingKeys(step.input, whole.input).filter((keys) => counts(keys.join('.')));
  const sensitive = [...new Set([...taken.map((keys) => keys.join('.')), ...doubts.filter(counts)])];
  if (sensitive.length === 0) return hidden;
  const isTaken = (path: string) => sensitive.some((outer) => isAtOrBelow(path, outer));
  const merged = attributes.with(attributes.values);
  for (const [path, as] of attributes.fields) if (!isTaken(path)) merged.note(path, as);
  for (const [path, as] of clear.attributes.fields) if (isTaken(path)) merged.note(path, as);
  for (const path of attributes.unreturned) merged.unreturned.add(path);
  const isAllCompared = merged.partial.length === 0;
  const isLeft = (path: string) => clear.attributes.omissions.some((one) => isAtOrBelow(one.path, path));
  for (const { why, path, detail } of attributes.omissions)
    if (why !== WHY.sensitive || !isAllCompared || isLeft(path)) merged.omit(why, path, detail);
  const input = taken.reduce((outer, keys) => withValue(outer, keys, memberAt(whole.input, keys) ?? null), step.input);
  const createOnly = [...(step.createOnly ?? []), ...(whole.createOnly ?? []).filter(isTaken)];
  return { ...hidden, attributes: merged, steps: [{ ...step, input, createOnly }, ...others], sensitive };
}

function dangerousPaths(instance: Instance, root: Field): readonly string[] {
  const { dangers = {}, deletion } = root.rules;
  const restricting = restrictingFields(typeOf(instance), root, Object.keys(instance.values));
  return [...Object.keys(dangers), ...(deletion.guard ? [deletion.guard] : []), ...restricting];
}

/** The outermost places at which `clear` has another value. A list differs as a whole. */
function differingKeys(hidden: Json | undefined, clear: Json | undefined, keys: Keys = []): readonly Keys[] {
  if (!isJsonObject(hidden) || !isJsonObject(clear))
    return clear === undefined || jsonEquals(hidden ?? null, clear) ? [] : [keys];
  return keysOfBoth(hidden, clear).flatMap((key) => differingKeys(hidden[key], clear[key], [...keys, key]));
}
