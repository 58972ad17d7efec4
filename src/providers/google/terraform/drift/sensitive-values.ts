// Compares the values that a state hides. A second conversion has them in clear, and each takes one of two ways:
// - A password or a variable's value stays hidden in the step. The read compares it in memory, as a playbook's secret.
// - Any other value goes into the step, so that it is compared and judged as usual. The report hides it by its path.

import { isInArguments, isInNamedValue, isPlainWord } from '../../../../core/secrets/env-and-header-values.ts';
import { Secret, STORED } from '../../../../core/secrets/secret.ts';
import { redactedPlaces } from '../../../../core/secrets/secret-keys.ts';
import {
  fieldKeysIn,
  isAtOrBelow,
  isRelated,
  type Keys,
  mapLeaves,
  memberAt,
  placeText,
} from '../../../../core/value-paths.ts';
import { holdsHidden, isHidden, REDACTED } from '../../../../core/values/redaction-marks.ts';
import {
  isJsonObject,
  type Json,
  type JsonObject,
  jsonEquals,
  keysOfBoth,
  listOf,
  objectOf,
  omit,
  textAt,
} from '../../../../core/values/value.ts';
import type { Instance, TerraformDocument } from '../../../kit/terraform/document.ts';
import { type TranslatedStep, WHY } from '../../definition/terraform-attributes.ts';
import { keyOf } from '../../generic/merge/pair-list-elements.ts';
import { Field } from '../../generic/model/field.ts';
import { isGrantAction } from '../../services/iam/terraform-grants.ts';
import { restrictingFields } from '../convert/attributes-to-fields.ts';
import type { Compared, Translated } from '../convert/references.ts';
import { isGeneric, withOnlyWebhooksOpen } from '../convert/resource-to-steps.ts';
import { draftAll, isGoogleResource, typeOf } from '../convert/translate-state.ts';
import { WRITTEN_TYPES } from '../service-rules.ts';
import { collectionOf } from './stored-fields.ts';

/** `openedIn` gives the marked texts that the first conversion has got in clear. */
export function withSensitiveValues(
  converted: readonly Translated[],
  document: TerraformDocument,
  openedIn: (instance: Instance) => readonly string[],
): readonly Compared[] {
  const all = converted.map((one) => withMarksRestored(one, openedIn(one.instance)));
  const marked = new Set(all.filter(hasHiddenValue));
  if (marked.size === 0) return all;
  const twins = new Map<Instance, Instance>(document.instances.map((one) => [one, { ...one, sensitive: null }]));
  const secrets = { ...document.secrets, areIn: () => false, redactNames: (text: string) => text };
  // A part without a step changes the step of its holder.
  const needed = all.filter((one) => marked.has(one) || (one.steps.length === 0 && isGoogleResource(one.instance)));
  const drafted = draftAll(
    { ...document, instances: [...twins.values()], secrets },
    { fill: (step) => step },
    { isForComparison: true, isInClear: true, only: needed.flatMap(({ instance }) => twins.get(instance) ?? []) },
  );
  const byTwin = new Map<Instance | undefined, Translated>(drafted.all.map((one) => [one.instance, one]));
  return all.map((one) => {
    const clear = marked.has(one) ? byTwin.get(twins.get(one.instance)) : undefined;
    return clear === undefined ? one : withValuesOf(clear, one);
  });
}

/**
 * An opened text has lost its mark, so the live value in its place would be shown. Where it gives access, as a
 * firewall's range does, it stays open to be judged, and `withoutLiveAccess` hides the live values.
 */
function withMarksRestored(resource: Translated, opened: readonly string[]): Translated {
  if (opened.length === 0) return resource;
  const steps = resource.steps.map((step) => {
    const { root, dangerous } = schemaOf(step, resource.instance);
    const input = mapLeaves(step.input, (leaf, keys) => {
      if (typeof leaf !== 'string' || !opened.includes(leaf)) return leaf;
      const fields = fieldKeysIn(step.input, keys);
      const isSetting = root?.has(keys[0] ?? '') && !dangerous.some((path) => isRelated(path, fields.join('.')));
      return isSetting || isInNamedValue(fields) || isInArguments(fields) ? REDACTED : leaf;
    });
    return { ...step, input: objectOf(input) };
  });
  return { ...resource, steps };
}

function hasHiddenValue({ instance, attributes, steps }: Translated): boolean {
  const isMarked = (value: Json | undefined, mask: Json): boolean => {
    if (mask === true) return value != null;
    return Object.entries(mask ?? {}).some(([key, inner]) => isMarked(memberAt(value, [key]), inner));
  };
  if (steps.length === 0 || steps.some(({ action }) => isGrantAction(action))) return false;
  const isLeftOut = attributes.omissions.some(({ why }) => why === WHY.sensitive);
  return isLeftOut || isMarked(instance.values, instance.sensitive) || steps.some(({ input }) => holdsHidden(input));
}

function withValuesOf(clear: Translated, hidden: Translated): Compared {
  const type = typeOf(hidden.instance);
  const twinOf = ({ suffix }: TranslatedStep) => clear.steps.find((one) => one.suffix === suffix);
  // The other types' inputs are not the paths that a report has.
  const { container, itemsIn } = WRITTEN_TYPES.get(type) ?? {};
  const hasPaths = isGeneric(type) || container !== undefined || itemsIn !== undefined;
  const parts = hidden.steps.map((step) => {
    const whole = twinOf(step);
    if (whole === undefined) return { step, sensitive: [], secrets: new Map() };
    const schema = schemaOf(whole, hidden.instance);
    const opened = hasPaths ? { ...whole, input: withTextsHidden(whole, step.input, schema) } : step;
    // A step has either the name that Google gave, or the inputs that find it.
    const ofName = ['name', ...(whole.givenName?.replaces ?? [])];
    return {
      step: opened,
      sensitive: differingPaths(omit(step.input, ofName), omit(opened.input, ofName), schema),
      secrets: secretsIn(opened.input, whole.input, schema),
    };
  });
  const isWhole = hasPaths && clear.steps.length === hidden.steps.length;
  // An empty value or a zero is in no step, and the live one would give it away.
  const doubts = hidden.attributes.partial.filter((path) => isWhole && !clear.attributes.partial.includes(path));
  return {
    ...hidden,
    attributes: isWhole ? clear.attributes : hidden.attributes,
    steps: parts.map(({ step }) => step),
    sensitive: new Map(parts.map(({ step, sensitive }) => [step.suffix, [...new Set([...sensitive, ...doubts])]])),
    secrets: new Map(parts.map(({ step, secrets }) => [step.suffix, secrets])),
  };
}

interface Schema {
  /** Null for a kind with inputs of its own. */
  readonly root: Field | null;
  /** The paths of the fields that may be dangerous. They can only be judged in clear. */
  readonly dangerous: readonly string[];
}

function schemaOf(step: TranslatedStep, instance: Instance): Schema {
  const collection = collectionOf(step);
  if (collection === undefined) return { root: null, dangerous: isSwitchItem(step, instance) ? ['value'] : [] };
  const root = Field.of(collection);
  const { dangers = {}, deletion } = root.rules;
  const restricting = restrictingFields(typeOf(instance), root, Object.keys(instance.values));
  return { root, dangerous: [...Object.keys(dangers), ...(deletion.guard ? [deletion.guard] : []), ...restricting] };
}

/** Such as `enable-oslogin: TRUE`. */
function isSwitchItem({ input }: TranslatedStep, instance: Instance): boolean {
  return (
    WRITTEN_TYPES.get(typeOf(instance))?.itemsIn !== undefined && isPlainWord(textAt(input, 'value').toLowerCase())
  );
}

/** The clear input without its secrets, and without the marked texts that Google keeps letter by letter. */
function withTextsHidden(clear: TranslatedStep, hidden: JsonObject, { root, dangerous }: Schema): JsonObject {
  const input = mapLeaves(withOnlyWebhooksOpen(clear).input, (leaf, keys) => {
    const [stored, fields, field] = [memberAt(hidden, keys), fieldKeysIn(clear.input, keys), root?.atKeys(keys)];
    if (field?.isSecret) return REDACTED;
    const isMarked = isHidden(stored) || (leaf === '' && stored === undefined);
    if (!isMarked || dangerous.some((path) => isRelated(path, fields.join('.')))) return leaf;
    const isOfSchema = root?.has(keys[0] ?? '') === true;
    return !isOfSchema || field?.isWriteOnly || isInNamedValue(fields) || isInArguments(fields) ? REDACTED : leaf;
  });
  return objectOf(input);
}

/** The paths, without list positions, at which `opened` shows something else than `hidden` does. */
function differingPaths(hidden: JsonObject, opened: JsonObject, { root, dangerous }: Schema): readonly string[] {
  const differing = (keys: Keys): readonly string[] => {
    const [before = null, after = null] = [memberAt(hidden, keys), memberAt(opened, keys)];
    if (isHidden(after) || jsonEquals(before, after)) return [];
    if (isJsonObject(before) && isJsonObject(after))
      return keysOfBoth(before, after).flatMap((key) => differing([...keys, key]));
    const path = fieldKeysIn(opened, keys).join('.');
    if (root === null || !Array.isArray(before) || !Array.isArray(after) || before.length !== after.length)
      return [path];
    const inner = after.flatMap((_, at) => differing([...keys, String(at)]));
    // A report names an element by its key, and judges a dangerous list as a whole.
    const isKeyHidden = inner.includes(`${path}.${keyOf(root.atKeys(keys), after, [])}`);
    return isKeyHidden || (inner.length > 0 && dangerous.some((outer) => isAtOrBelow(path, outer))) ? [path] : inner;
  };
  return differing([]);
}

/** By its place, each hidden value of `input`. Elements that only their secrets tell apart could be paired wrongly. */
function secretsIn(input: JsonObject, clear: JsonObject, { root }: Schema): ReadonlyMap<string, Secret> {
  const hasDouble = (keys: Keys) => {
    const [outer, element] = [keys.slice(0, -1), memberAt(input, keys)];
    const alike = listOf(memberAt(input, outer)).filter((one) => jsonEquals(one, element));
    return alike.length > 1 && !root?.atKeys(outer).isOrdered;
  };
  const secrets = redactedPlaces(input).flatMap((keys) => {
    const value = memberAt(clear, keys);
    const isUnsure = value === undefined || isHidden(value) || keys.some((_, at) => hasDouble(keys.slice(0, at + 1)));
    return isUnsure ? [] : [[placeText(input, keys), Secret.of(value, STORED)] as const];
  });
  return new Map(secrets);
}
