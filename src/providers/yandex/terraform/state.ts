// The resources of a Terraform state, each as the live resource that the state describes.

import { isJsonObject, type JsonObject, jsonEquals, textAt } from '../../../core/values/value.ts';
import type { Instance } from '../../kit/terraform/document.ts';
import { memberOrNull, objectsIn } from '../../kit/terraform/json.ts';
import { kindOf } from '../actions.ts';
import { isChild } from '../children/child.ts';
import { parentsOf } from '../children/identity.ts';
import { asLive } from '../import/survey-folder.ts';
import type { Parent } from '../kind-types.ts';
import type { Live } from '../live-resource.ts';
import { ACL_ATTRIBUTES, BUCKET_TYPE, hasBindings, isAclDeclarable, withSeparateGrants } from './bucket-grants.ts';
import { CHILD_TYPES, type ChildType } from './child-types.ts';
import { BASIC_TYPES, blockOf, DISK_TYPE, type ImportTraits, RULE_TYPE, rowOf, USUAL, withoutUnset } from './rows.ts';
import { SECRET_TYPES, SERVICE_TYPES } from './service-types.ts';

export const BOOT_DISK = 'boot disk';
const TYPES = new Map(Object.entries({ ...BASIC_TYPES, ...SERVICE_TYPES }));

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

export function kindOfType(type: string): string | undefined {
  return (TYPES.get(type) ?? CHILD_TYPES.get(type))?.kind ?? SECRET_TYPES.get(type);
}

/** Of several types, the first. */
export function typeOfKind(kind: string): readonly [type: string, rules: ImportTraits] | undefined {
  return [...TYPES, ...CHILD_TYPES].find(([, type]) => type.kind === kind);
}

export function hasCounterpart({ type }: Instance): boolean {
  return TYPES.has(type) || CHILD_TYPES.has(type);
}

/** `presumed` has the attributes that stand in for those of a folder or parent that `all` lacks. */
export function storedIn(instance: Instance, all: readonly Instance[], presumed: JsonObject = {}): readonly Stored[] {
  const { type, values } = instance;
  const childType = CHILD_TYPES.get(type);
  if (childType !== undefined) return childrenIn(instance, childType, all, presumed);
  const folder_id = folderOf(values, all) || textAt(presumed, 'folder_id');
  if (type === BUCKET_TYPE) return bucketIn(instance, { ...withSeparateGrants(values, all), folder_id }, all);
  const own = withLabels(instance, type, { ...withSeparateRules(values, all), folder_id });
  const boot = blockOf(values['boot_disk']);
  const id = textAt(boot, 'disk_id');
  if (id === '' || all.some((other) => other.values['id'] === id)) return own;
  const disk = { ...blockOf(boot['initialize_params']), id, zone: textAt(values, 'zone'), folder_id };
  return [...withLabels(instance, DISK_TYPE, disk).map((one) => ({ ...one, suffix: BOOT_DISK })), ...own];
}

function bucketIn(instance: Instance, values: JsonObject, all: readonly Instance[]): readonly Stored[] {
  const isBound = hasBindings(values, all);
  const carried = isAclDeclarable(values, isBound) ? ACL_ATTRIBUTES : [];
  return withLabels(instance, BUCKET_TYPE, values).map((one) => ({
    ...one,
    undeclared: one.undeclared.filter((path) => !carried.includes(path)),
    notImported: isBound ? ['grants'] : [],
  }));
}

/** A node group is in its cluster's folder. A resource whose folder the state does not tell counts as in its first. */
function folderOf(values: JsonObject, all: readonly Instance[]): string {
  const cluster = all.filter((other) => other.values['id'] === values['cluster_id']);
  const candidates = [values, ...[...cluster, ...all].map((other) => other.values)];
  return textAt(candidates.find((one) => textAt(one, 'folder_id') !== '') ?? {}, 'folder_id');
}

function withLabels(instance: Instance, type: string, values: JsonObject): readonly Stored[] {
  const rule = TYPES.get(type);
  if (rule === undefined) return [];
  const { kind, fromState = [] } = rule;
  const { parse, details } = kindOf(kind);
  const plain = parse(rowOf(rule, values));
  const rows = rule.details?.(values) ?? [];
  // An empty string in a document is a value.
  const more = details ? details.read(details.isSingle ? rows : withoutUnset(rows), textAt(values, 'folder_id')) : {};
  const live = plain && more && { ...plain, fields: { ...plain.fields, ...more.fields } };
  const undeclared = undeclaredIn(values, rule.undeclarable);
  return [{ instance, kind, id: textAt(values, 'id'), values, live, fromState, undeclared }];
}

function childrenIn(
  instance: Instance,
  type: ChildType,
  all: readonly Instance[],
  presumed: JsonObject,
): readonly Stored[] {
  const { values } = instance;
  const [definition, [field, attribute]] = [kindOf(type.kind), type.parent];
  const place = isChild(definition) ? parentsOf(definition).find((one) => one.field === field) : undefined;
  if (!isChild(definition) || place === undefined) throw new TypeError(`${type.kind} has no parent ${field}`);
  const parent = { ...place, id: textAt(values, attribute) };
  const holder = all.find((other) => TYPES.has(other.type) && other.values['id'] === parent.id)?.values ?? presumed;
  const folderId = place.kind.scope === 'cloud' ? parent.id : folderOf(holder, all);
  const undeclared = undeclaredIn(values, type.undeclarable);
  const rows = type.rows(values, holder);
  return rows.map((row, index) => {
    const [item] = definition.child.items(withoutUnset(row), parent) ?? [];
    const live = item ? asLive(definition, item, { parent, name: textAt(holder, 'name') || 'here', folderId }) : null;
    const id = textAt(values, 'id') && parent.id && (live?.id ?? `${instance.address} ${index}`);
    const suffix = rows.length > 1 ? { suffix: String(index + 1) } : {};
    return { instance, ...suffix, kind: type.kind, id, values, live, parent, fromState: [], undeclared };
  });
}

/** A group's own lists lack the rules that were added after Terraform last read it. */
function withSeparateRules(group: JsonObject, all: readonly Instance[]): JsonObject {
  const rules = all
    .filter(({ type, values }) => type === RULE_TYPE && values['security_group_binding'] === group['id'])
    .map(({ values }) => values);
  const merged = (direction: string) => [
    ...objectsIn(group[direction]).filter(({ id }) => !rules.some((rule) => rule['id'] === id)),
    ...rules.filter((rule) => textAt(rule, 'direction').toLowerCase() === direction),
  ];
  return rules.length === 0 ? group : { ...group, ingress: merged('ingress'), egress: merged('egress') };
}

function undeclaredIn(values: JsonObject, paths: readonly string[] = []): readonly string[] {
  return paths.filter((path) => {
    const value = memberOrNull(values, ...path.split('.'));
    const isEmptyMap = isJsonObject(value) && Object.keys(value).length === 0;
    return Boolean(value) && !isEmptyMap && !jsonEquals(value, USUAL[path] ?? []);
  });
}
