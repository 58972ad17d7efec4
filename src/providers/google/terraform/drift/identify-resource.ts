// Finds a resource whose values can't be converted, so that `drift` can still tell whether it exists.

import type { Identity, RecordedResource } from '../../../../core/documents/terraform-records.ts';
import type { Identified } from '../../../../core/steps/action-spec.ts';
import { snakeCase } from '../../../../core/text/characters.ts';
import { lastId } from '../../../../core/text/last-part.ts';
import { textsIn } from '../../../../core/value-paths.ts';
import { type JsonObject, objectOf, textAt } from '../../../../core/values/value.ts';
import type { Instance } from '../../../kit/terraform/document.ts';
import { memberOrNull } from '../../../kit/terraform/json.ts';
import { markedIn } from '../../../kit/terraform/sensitive.ts';
import {
  Attributes,
  parsed,
  type TranslatedStep,
  unlessUntranslatable,
} from '../../definition/terraform-attributes.ts';
import { joiningOf } from '../convert/merge-into-holder.ts';
import { withPartsOfId } from '../convert/read-attributes.ts';
import { draftsOf, isGeneric, withSecretsHidden } from '../convert/resource-to-steps.ts';
import { typeOf } from '../convert/translate-state.ts';
import { PARTS, WRITTEN_TYPES } from '../service-rules.ts';
import { claimOf } from './owned-by-state.ts';
import { collectionOf } from './stored-fields.ts';

export function recordedResource(instance: Instance): RecordedResource {
  return { type: instance.type, identify: () => identify(instance) };
}

export function identify(instance: Instance): Identity | null {
  const [type, attributes] = [typeOf(instance), clearAttributesOf(instance)];
  const [part, bareStep] = [PARTS.get(type), WRITTEN_TYPES.get(type)?.bareStep];
  return unlessUntranslatable(() => {
    if (part?.holderId)
      return identifyParent(instance, parentOf(instance, part.holder, attributes.fill(part.holderId)));
    if (isGeneric(type)) return joiningOf(instance) === undefined ? byName(instance, instance) : null;
    return identityOf(instance, bareStep ? [bareStep(attributes)] : draftsOf(type, attributes).map(withSecretsHidden));
  });
}

/** With the sensitive values. Whoever shows a result must hide the `secrets` of its identity. */
export function clearAttributesOf({ type, values }: Instance): Attributes {
  return new Attributes(withPartsOfId(type, values));
}

/** A parent of which only the id is known. */
export function parentOf(part: Instance, type: string, id: string): Instance {
  return { ...part, type: `google_${type}`, values: { id } };
}

export function identifyParent(part: Instance, parent: Instance): Identity | null {
  const identity = byName(parent, part);
  return identity && { ...identity, isOfParent: true };
}

/** The name comes from the values of the `source`. */
function byName(instance: Instance, source: Instance): Identity | null {
  const [named] = claimOf(instance, [instance]).owned;
  return named ? { ...identityOf(source, [stepOf(named, instance.values)]), named } : null;
}

function stepOf({ resourceType, lastDesired }: Identified, values: JsonObject): TranslatedStep {
  const { name = '', '@version': version } = objectOf(lastDesired);
  const step = { action: `${resourceType}.ensure`, input: { name }, tool: { ...(version && { version }) } };
  const { get, create } = collectionOf(step) ?? {};
  const required = Object.entries({ ...create?.options, ...get?.options }).filter(([, type]) => type.endsWith('*'));
  const options = required.flatMap(([key]) => {
    const value = values[key === 'projectId' ? 'project' : snakeCase(key)];
    return value ? [[key, value]] : [];
  });
  return options.length === 0 ? step : { ...step, tool: { ...step.tool, options: Object.fromEntries(options) } };
}

function identityOf(instance: Instance, drafts: readonly TranslatedStep[]): Identity {
  const { address } = instance;
  const common = { address, overrides: overridesOf(instance), resourceId: cloudIdOf(instance) };
  const steps = drafts.map(({ action, input, tool = {} }) => ({
    ...common,
    action: `google.${action}`,
    input,
    modifiers: tool,
  }));
  const used = steps.flatMap(({ input, modifiers }) => [
    ...textsIn([input, modifiers]),
    ...Object.values(input).flatMap((map) => Object.keys(objectOf(map))),
  ]);
  return { address, steps, named: null, isOfParent: false, secrets: secretsAmong(used, instance) };
}

/** A step may have only the end of a sensitive link, a key of a sensitive map, or a text of sensitive JSON. */
function secretsAmong(used: readonly string[], { values, sensitive }: Instance): readonly string[] {
  const isUsed = (secret: string) => secret !== '' && used.some((text) => text.includes(secret));
  const keys = Object.entries(values).flatMap(([key, map]) =>
    memberOrNull(sensitive, key) === true ? Object.keys(objectOf(map)) : [],
  );
  const texts = markedIn(values, sensitive).flatMap(({ text }) =>
    isUsed(text) ? text : [lastId(text), ...textsIn(parsed(text))],
  );
  // A URN has a member's address in small letters.
  return [...keys, ...texts]
    .filter(isUsed)
    .flatMap((secret) => [secret, secret.replace(/[^:]*$/, (end) => end.toLowerCase())]);
}

export function overridesOf(instance: Instance): JsonObject {
  return WRITTEN_TYPES.get(typeOf(instance))?.alsoCompared?.(instance.values) ?? {};
}

/** The cloud id of a project, a folder or a secret's version. */
export function cloudIdOf(instance: Instance): string | null {
  const { values } = instance;
  const { container, needsSecret } = WRITTEN_TYPES.get(typeOf(instance)) ?? {};
  const id = container === 'project' ? `projects/${values['number']}` : textAt(values, 'name') || textAt(values, 'id');
  return (container ?? needsSecret) && /^(projects|folders)\/(.*\/)?\d+$/.test(id) ? id : null;
}
