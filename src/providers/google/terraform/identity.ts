// Finds a resource whose values can't be converted, so that `drift` can still tell whether it exists.
import type { RecordedResource } from '../../../core/documents/terraform-records.ts';
import { textsIn } from '../../../core/paths.ts';
import { objectOf, textAt } from '../../../core/values/value.ts';
import type { Instance } from '../../kit/terraform/document.ts';
import { markedIn } from '../../kit/terraform/sensitive.ts';
import { Attributes, type TranslatedStep, unlessUntranslatable } from '../definition/terraform-attributes.ts';
import { claimOf } from './claims.ts';
import { joiningOf } from './joining.ts';
import { snakeCase } from './locate.ts';
import { collectionOf } from './stored-fields.ts';
import { typeOf } from './translate.ts';
import { WRITTEN_TYPES } from './types.ts';

/** A report can't hide a shorter text. */
const SHORTEST_SECRET = 4;

export function recordedResource(instance: Instance): RecordedResource {
  return { type: instance.type, identify: () => identify(instance) };
}

function identify(instance: Instance): ReturnType<RecordedResource['identify']> {
  const step = bareStepOf(instance);
  if (step === null) return null;
  const { action, input, tool: modifiers = {} } = step;
  const marked = markedIn(instance.values, instance.sensitive).map(({ text }) => text);
  const isUsed = (secret: string) =>
    textsIn([input, modifiers]).some((text) =>
      (secret.length < SHORTEST_SECRET ? text.split(/[/@:.]/) : text).includes(secret),
    );
  const secrets = marked.filter(isUsed);
  if (secrets.some(({ length }) => length < SHORTEST_SECRET)) return null;
  return {
    address: instance.address,
    action: `google.${action}`,
    input,
    modifiers,
    resourceId: cloudIdOf(instance),
    secrets,
  };
}

function bareStepOf(instance: Instance): TranslatedStep | null {
  const written = WRITTEN_TYPES.get(typeOf(instance));
  if (written !== undefined)
    return unlessUntranslatable(() => written.bareStep?.(new Attributes(instance.values)) ?? null);
  const [own] = joiningOf(instance) === undefined ? claimOf(instance, [instance]).owned : [];
  if (own === undefined) return null;
  const { name = '', '@version': version } = objectOf(own.lastDesired);
  const step = { action: `${own.resourceType}.ensure`, input: { name }, tool: { ...(version && { version }) } };
  const { get, create } = collectionOf(step) ?? {};
  const required = Object.entries({ ...create?.options, ...get?.options }).filter(([, type]) => type.endsWith('*'));
  const options = required.flatMap(([key]) => {
    const value = instance.values[key === 'projectId' ? 'project' : snakeCase(key)];
    return value ? [[key, value]] : [];
  });
  return options.length === 0 ? step : { ...step, tool: { ...step.tool, options: Object.fromEntries(options) } };
}

/** The cloud id of a project, a folder or a secret's version. */
export function cloudIdOf(instance: Instance): string | null {
  const { values } = instance;
  const { container, needsSecret } = WRITTEN_TYPES.get(typeOf(instance)) ?? {};
  const id = container === 'project' ? `projects/${values['number']}` : textAt(values, 'name') || textAt(values, 'id');
  return (container ?? needsSecret) && /^(projects|folders)\/(.*\/)?\d+$/.test(id) ? id : null;
}
