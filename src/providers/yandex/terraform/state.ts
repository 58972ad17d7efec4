// The resources of a Terraform state, each as the live resource that the state describes.

import { isJsonObject, type JsonObject, jsonEquals, textAt } from '../../../core/values/value.ts';
import type { Instance } from '../../kit/terraform/document.ts';
import { memberOrNull } from '../../kit/terraform/json.ts';
import { kindOf } from '../actions.ts';
import { isChild } from '../children/child.ts';
import { parentsOf } from '../children/identity.ts';
import { asLive } from '../import/survey-folder.ts';
import type { Parent } from '../kind-types.ts';
import type { Live } from '../live-resource.ts';
import { blockOf, withoutUnset } from './attributes.ts';
import { ACL_ATTRIBUTES, BUCKET_TYPE, hasBindings, isAclDeclarable } from './bucket-grants.ts';
import { type TerraformType, TYPES } from './types.ts';

export const BOOT_DISK = 'boot disk';

/** A resource of the state, one grant of a binding, or the boot disk that a machine's block made. */
export interface Stored {
  readonly instance: Instance;
  readonly suffix?: string;
  readonly kind: string;
  /** Empty before Terraform has made it. */
  readonly id: string;
  readonly values: JsonObject;
  /** Null where its attributes have another shape. */
  readonly live: Live | null;
  readonly parent?: Parent;
  /** The fields that no read shows. */
  readonly fromState: readonly string[];
  /** The paths of its settings that no input declares. */
  readonly undeclared: readonly string[];
  /** The fields that its step must leave alone, such as an ACL that may show IAM bindings. */
  readonly notImported?: readonly string[];
}

export function hasCounterpart({ type }: Instance): boolean {
  return TYPES.has(type) && !TYPES.get(type)?.isLeftOut;
}

/** `presumed` has the attributes that stand in for those of a folder or parent that `all` lacks. */
export function storedIn(instance: Instance, all: readonly Instance[], presumed: JsonObject = {}): readonly Stored[] {
  const [{ values }, type] = [instance, TYPES.get(instance.type)];
  if (type?.parent !== undefined) return childrenIn(instance, type, all, presumed);
  const folder_id = folderOf(values, all) || textAt(presumed, 'folder_id');
  const own = withLabels(instance, type, { ...(type?.withParts?.(values, all) ?? values), folder_id });
  if (instance.type === BUCKET_TYPE) return own.map((bucket) => withAcl(bucket, all));
  const boot = blockOf(values['boot_disk']);
  const id = textAt(boot, 'disk_id');
  if (id === '' || all.some((other) => other.values['id'] === id)) return own;
  const disk = { ...blockOf(boot['initialize_params']), id, zone: textAt(values, 'zone'), folder_id };
  const disks = withLabels(instance, TYPES.get('yandex_compute_disk'), disk);
  return [...disks.map((one) => ({ ...one, suffix: BOOT_DISK })), ...own];
}

function withAcl(bucket: Stored, all: readonly Instance[]): Stored {
  const isBound = hasBindings(bucket.values, all);
  const carried = isAclDeclarable(bucket.values, isBound) ? ACL_ATTRIBUTES : [];
  const undeclared = bucket.undeclared.filter((path) => !carried.includes(path));
  return { ...bucket, undeclared, notImported: isBound ? ['grants'] : [] };
}

/** A node group is in its cluster's folder. A resource whose folder the state does not tell counts as in its first. */
function folderOf(values: JsonObject, all: readonly Instance[]): string {
  const cluster = all.filter((other) => other.values['id'] === values['cluster_id']);
  const candidates = [values, ...[...cluster, ...all].map((other) => other.values)];
  return textAt(candidates.find((one) => textAt(one, 'folder_id') !== '') ?? {}, 'folder_id');
}

function withLabels(instance: Instance, type: TerraformType | undefined, values: JsonObject): readonly Stored[] {
  if (type === undefined || type.isLeftOut) return [];
  const { kind, fromState = [] } = type;
  const { parse, details } = kindOf(kind);
  const common = { zone_id: values['zone'] ?? null, status: textAt(values, 'status').toUpperCase() };
  const plain = parse(withoutUnset({ ...values, ...common, ...type.row?.(values) }));
  const rows = type.details?.(values) ?? [];
  // An empty string in a document is a value.
  const more = details ? details.read(details.isSingle ? rows : withoutUnset(rows), textAt(values, 'folder_id')) : {};
  const live = plain && more && { ...plain, fields: { ...plain.fields, ...more.fields } };
  return [
    { instance, kind, id: textAt(values, 'id'), values, live, fromState, undeclared: undeclaredIn(values, type) },
  ];
}

function childrenIn(instance: Instance, type: TerraformType, all: readonly Instance[], presumed: JsonObject): Stored[] {
  const { values } = instance;
  const [definition, [field, attribute = '']] = [kindOf(type.kind), type.parent ?? []];
  const place = isChild(definition) ? parentsOf(definition).find((one) => one.field === field) : undefined;
  if (!isChild(definition) || place === undefined) throw new TypeError(`${type.kind} has no parent ${field}`);
  const parent = { ...place, id: textAt(values, attribute) };
  const isLabelled = (other: Instance) => hasCounterpart(other) && TYPES.get(other.type)?.parent === undefined;
  const holder = all.find((other) => other.values['id'] === parent.id && isLabelled(other))?.values ?? presumed;
  const folderId = place.kind.scope === 'cloud' ? parent.id : folderOf(holder, all);
  const undeclared = undeclaredIn(values, type);
  const rows = type.rows?.(values, holder) ?? [values];
  return rows.map((row, index) => {
    const [item] = definition.child.items(withoutUnset(row), parent) ?? [];
    const live = item ? asLive(definition, item, { parent, name: textAt(holder, 'name') || 'here', folderId }) : null;
    const id = textAt(values, 'id') && parent.id && (live?.id ?? `${instance.address} ${index}`);
    const suffix = rows.length > 1 ? { suffix: String(index + 1) } : {};
    return { instance, ...suffix, kind: type.kind, id, values, live, parent, fromState: [], undeclared };
  });
}

function undeclaredIn(values: JsonObject, { undeclarable = [], usual }: TerraformType): readonly string[] {
  return undeclarable.filter((path) => {
    const value = memberOrNull(values, ...path.split('.'));
    const isEmptyMap = isJsonObject(value) && Object.keys(value).length === 0;
    return Boolean(value) && !isEmptyMap && !jsonEquals(value, usual?.[path] ?? []);
  });
}
