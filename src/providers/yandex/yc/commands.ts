import type { Declaration, Interrupted } from '../../../core/steps/resource.ts';
import { displayObject, type JsonObject, jsonEquals, objectOf, type ValueObject } from '../../../core/values/value.ts';
import { kindOf } from '../actions.ts';
import { isId } from '../inputs/formats.ts';
import {
  type CreateExtras,
  type Field,
  fieldKey,
  type KindDefinition,
  type Labels,
  type LiveRule,
  type Words,
} from '../kind.ts';
import { hasLabels, NONCE_LABEL, ownerOf, ownershipLabels, RESOURCE_LABEL } from '../ownership.ts';
import { specLabel } from '../spec.ts';
import { OPERATION_ID } from './answers.ts';
import { listLimit, type YandexSettings } from './settings.ts';

/** Every cloud command ends with these flags. */
export function suffix(profile: string, folderId: string): Words {
  return ['--profile', profile, '--folder-id', folderId, '--format', 'json', '--no-browser', '--retry', '0'];
}

function command({ service, kind }: KindDefinition, verb: string, ...rest: Words): Words {
  return [service, kind.replaceAll('_', '-'), verb, ...rest];
}

export function listWords(definition: KindDefinition, settings: YandexSettings): Words {
  return command(definition, 'list', '--limit', String(listLimit(settings)));
}

export function getWords(definition: KindDefinition, value: string, by: 'id' | 'name' = 'id'): Words {
  return command(definition, 'get', `--${by}`, value);
}

export function operationsWords(definition: KindDefinition, id: string): Words {
  return command(definition, 'list-operations', id);
}

export function deleteWords(definition: KindDefinition, id: string): Words {
  return command(definition, 'delete', '--id', id);
}

function labelText(labels: JsonObject): string {
  return Object.keys(labels)
    .sort()
    .map((key) => `${key}=${labels[key] ?? ''}`)
    .join(',');
}

export function createWords(definition: KindDefinition, desired: JsonObject, extras: CreateExtras): Words {
  const own = definition.fields.flatMap((field) => flagWords(field.flag, fieldKey(field), desired));
  const combined = definition.createFlags?.(desired, extras) ?? [];
  return command(definition, 'create', ...own, ...combined, '--labels', labelText(extras.labels));
}

/** The live resource before an update. */
interface UpdateBase {
  readonly id: string;
  /** Including those of other tools. */
  readonly labels: JsonObject;
  /** The live fields; `labels` has only infra's. */
  readonly actual: JsonObject;
  /** Null in a plan, which does not know the rules' ids. */
  readonly rules: readonly LiveRule[] | null;
}

/** Ownership labels come first, then the fields. `infra-spec` is last, so that it never claims an unfinished change. */
export function updateWords(declaration: Declaration, desired: ValueObject, base: UpdateBase): readonly Words[] {
  const definition = kindOf(declaration.action.resourceType);
  const ownership = ownershipLabels(ownerOf(declaration));
  const spec = specLabel(desired);
  const live = { ...base.labels, ...objectOf(base.actual['labels']) };
  const addLabels = (added: Labels): readonly Words[] => {
    if (hasLabels(live, added)) return [];
    const [verb, sent] = definition.replacesLabels
      ? ['update', { ...live, ...ownership, ...added }]
      : ['add-labels', added];
    return [command(definition, verb, '--id', base.id, '--labels', labelText(sent))];
  };
  const changes = changeWords(definition, displayObject(desired), base);
  if (changes.length === 0) return addLabels({ ...ownership, ...spec });
  return [...addLabels(ownership), ...changes, ...addLabels(spec)];
}

function changeWords(definition: KindDefinition, desired: JsonObject, { id, actual, rules }: UpdateBase): Words[] {
  const { fields, fieldRules, updateVerb } = definition;
  const canChange = (key: string) => ['mutable', 'growing'].includes(fieldRules[key] ?? '');
  const changed = Object.fromEntries(
    Object.entries(desired).filter(([key, wanted]) => canChange(key) && !jsonEquals(wanted, actual[key])),
  );
  const flags = fields.flatMap((field) => flagWords(field.updateFlag ?? field.flag, fieldKey(field), changed));
  const updates = flags.length === 0 ? [] : [command(definition, 'update', '--id', id, ...flags)];
  const [verb, ...rest] = updateVerb?.(changed, actual, rules) ?? [];
  return verb === undefined ? updates : [...updates, command(definition, verb, '--id', id, ...rest)];
}

function flagWords(flag: Field['flag'], key: string, values: JsonObject): Words {
  const value = values[key] ?? null;
  if (flag === undefined || value === null) return [];
  return typeof flag === 'string' ? [flag, String(value)] : flag(String(value), values);
}

/** Commands that a person can run to see what became of an interrupted write. */
export function lookupCommands(declaration: Declaration, interrupted: Interrupted): string {
  const [definition, owner] = [kindOf(declaration.action.resourceType), ownerOf(declaration)];
  const { change, nonce, resourceId, operation } = interrupted;
  const place = `--folder-id ${owner.folderId} --format json`;
  const labels = `${RESOURCE_LABEL}: ${owner.logicalId}${change === 'create' ? `, ${NONCE_LABEL}: ${nonce}` : ''}`;
  // Both ids come from a log, so they are checked before they enter a command.
  const look =
    resourceId !== null && isId(resourceId)
      ? `yc ${getWords(definition, resourceId).join(' ')} ${place}`
      : `yc ${command(definition, 'list').join(' ')} ${place} (by the labels ${labels})`;
  return operation !== null && OPERATION_ID.test(operation) ? `${look}; yc operation get ${operation}` : look;
}
