import type { Interrupted } from '../../../core/resource.ts';
import { type JsonObject, jsonEquals } from '../../../core/value.ts';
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
import { NONCE_LABEL, type Owner, RESOURCE_LABEL } from '../ownership.ts';
import { isOperationId } from './answers.ts';

/** Every cloud command ends with these flags. */
export function suffix(profile: string, folderId: string): Words {
  return ['--profile', profile, '--folder-id', folderId, '--format', 'json', '--no-browser', '--retry', '0'];
}

function command(definition: KindDefinition, verb: string, ...rest: Words): Words {
  return [...definition.command, verb, ...rest];
}

export function listWords(definition: KindDefinition, limit: number): Words {
  return command(definition, 'list', '--limit', String(limit));
}

export function getWords(definition: KindDefinition, value: string, by: 'id' | 'name' = 'id'): Words {
  return command(definition, 'get', `--${by}`, value);
}

export function deleteWords(definition: KindDefinition, id: string): Words {
  return command(definition, 'delete', '--id', id);
}

export function folderWords(folderId: string): Words {
  return ['resource-manager', 'folder', 'get', '--id', folderId];
}

function labelText(labels: Labels): string {
  return Object.keys(labels)
    .sort()
    .map((key) => `${key}=${labels[key] ?? ''}`)
    .join(',');
}

export function createWords(
  definition: KindDefinition,
  desired: JsonObject,
  labels: Labels,
  extras: CreateExtras,
): Words {
  const own = definition.fields.flatMap((field) => flagWords(field.flag, fieldKey(field), desired));
  const combined = definition.createFlags?.(desired, extras) ?? [];
  return command(definition, 'create', ...own, ...combined, '--labels', labelText(labels));
}

/** The live resource before an update. */
export interface UpdateBase {
  readonly id: string;
  /** Including those of other tools. */
  readonly labels: Labels;
  /** The live fields; `labels` has only infra's. */
  readonly actual: JsonObject;
  /** Null in a plan, which does not know the rules' ids. */
  readonly rules: readonly LiveRule[] | null;
}

/** Ownership labels come first, then the fields. `infra-spec` is last, so that it never claims an unfinished change. */
export function updateWords(
  definition: KindDefinition,
  desired: JsonObject,
  ownership: Labels,
  spec: Labels,
  base: UpdateBase,
): readonly Words[] {
  const missing = Object.entries(ownership).some(([key, value]) => base.labels[key] !== value);
  const lacksSpec = Object.entries(spec).some(([key, value]) => base.labels[key] !== value);
  const middle = changeWords(definition, desired, base);
  if (middle.length === 0) return missing || lacksSpec ? [labelWords(definition, base, { ...ownership, ...spec })] : [];
  const owned = { ...base, labels: { ...base.labels, ...ownership } };
  return [
    ...(missing ? [labelWords(definition, base, ownership)] : []),
    ...middle,
    ...(lacksSpec ? [labelWords(definition, owned, spec)] : []),
  ];
}

/** Without `add-labels`, the existing labels are sent back with the new ones. */
function labelWords(definition: KindDefinition, { id, labels }: UpdateBase, added: Labels): Words {
  if (!definition.replacesLabels) return command(definition, 'add-labels', '--id', id, '--labels', labelText(added));
  return command(definition, 'update', '--id', id, '--labels', labelText({ ...labels, ...added }));
}

function changeWords(
  definition: KindDefinition,
  desired: JsonObject,
  { id, actual, rules }: UpdateBase,
): readonly Words[] {
  const canChange = (key: string) => ['mutable', 'growing'].includes(definition.fieldRules[key] ?? '');
  const changed = Object.fromEntries(
    Object.entries(desired).filter(([key, wanted]) => canChange(key) && !jsonEquals(wanted, actual[key] ?? null)),
  );
  const flags = definition.fields.flatMap((field) =>
    flagWords(field.updateFlag ?? field.flag, fieldKey(field), changed),
  );
  const [verb, ...rest] = definition.updateVerb?.(changed, actual, rules) ?? [];
  return [
    ...(flags.length === 0 ? [] : [command(definition, 'update', '--id', id, ...flags)]),
    ...(verb === undefined ? [] : [command(definition, verb, '--id', id, ...rest)]),
  ];
}

function flagWords(flag: Field['flag'], key: string, values: JsonObject): Words {
  const value = values[key] ?? null;
  if (flag === undefined || value === null) return [];
  return typeof flag === 'string' ? [flag, String(value)] : flag(String(value), values);
}

/** Commands that a person can run to see what became of an interrupted write. */
export function lookupCommands(definition: KindDefinition, owner: Owner, interrupted: Interrupted): string {
  const { change, nonce, resourceId, operation } = interrupted;
  const start = `yc ${definition.command.join(' ')}`;
  const place = `--folder-id ${owner.folderId} --format json`;
  const labels = `${RESOURCE_LABEL}: ${owner.logicalId}${change === 'create' ? `, ${NONCE_LABEL}: ${nonce}` : ''}`;
  // Both ids come from a log, so they are checked before they enter a command.
  const look =
    resourceId !== null && isId(resourceId)
      ? `${start} get --id ${resourceId} ${place}`
      : `${start} list ${place} (by the labels ${labels})`;
  return operation !== null && isOperationId(operation) ? `${look}; yc operation get ${operation}` : look;
}
