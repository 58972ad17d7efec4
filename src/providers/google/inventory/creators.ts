// The one judge of whose resource it is: a person's, a default of Google's, or managed by another resource.
import { valueAt } from '../../../core/value-paths.ts';
import type { JsonObject } from '../../../core/values/value.ts';
import type { Asset } from '../definition/audit-names.ts';
import type { Mark, Origin, Surroundings } from '../definition/creator-marks.ts';
import { OPENED_BY_HAND, ORIGINS, SENSITIVE_POLICIES } from '../services/creator-marks.ts';
import { resourceNamed } from './neighbouring-resources.ts';

const MARKS = ORIGINS.flatMap((origin) => origin.marks.map((mark) => ({ origin, mark })));
const BUILT_IN_MARKS = MARKS.filter(({ mark }) => mark.isBuiltIn);

export interface Judgement extends Pick<Origin, 'group' | 'isSafeguard' | 'managerKind' | 'usesNothing'> {
  /** The manager's id, or '' if the mark has none. */
  readonly managerId: string;
  /** `the GKE cluster apps`, or `a GKE cluster` if the mark has no name. Null for a default. */
  readonly managedBy: string | null;
}

/** Null for a person's resource, which is any resource without a known mark. */
export async function originOf(asset: Asset, around: Surroundings): Promise<Judgement | null> {
  for (const { origin, mark } of MARKS) {
    const isOwnLabel = mark.label !== undefined && origin.service === asset.service;
    const id = isOwnLabel ? null : matchPatterns(mark, asset);
    if (id === null || !(await isConfirmed(mark, asset, around))) continue;
    if (await hasMarkAmong(OPENED_BY_HAND, asset, around)) return null;
    return { ...origin, managerId: id, managedBy: managerWords(origin, id) };
  }
  return null;
}

function managerWords({ manager }: Origin, id: string): string | null {
  if (manager === undefined) return null;
  if (id !== '') return `the ${manager} ${id}`;
  return /^[aeiou]/i.test(manager) ? `an ${manager}` : `a ${manager}`;
}

/** The origin of a listed resource that comes and goes with its parent, or null. It needs no request. */
export function builtInOrigin(asset: Asset): Origin | null {
  const hasMark = (mark: Mark) =>
    matchPatterns(mark, asset) !== null && mark.parent?.(asset.parent ?? {}, asset) !== false;
  return BUILT_IN_MARKS.find(({ mark }) => hasMark(mark))?.origin ?? null;
}

export function hasSensitivePolicy(asset: Asset, around: Surroundings): Promise<boolean> {
  return hasMarkAmong(SENSITIVE_POLICIES, asset, around);
}

export function isOriginGroup(why: string): boolean {
  return ORIGINS.some(({ group }) => group === why);
}

/** Null unless all patterns match. Else the manager's name, or '' if none of them captures it. */
function matchPatterns({ name, type, label, description, field, fields }: Mark, asset: Asset): string | null {
  const byName = name?.exec(`${asset.service}/${asset.name}`);
  if (byName === null || fields?.(asset.attributes) === false) return null;
  const matches = [
    byName,
    type?.exec(asset.type),
    description?.exec(asset.description),
    label && matchLabel(label, asset.labels),
    field && matchField(field, asset.attributes),
  ];
  if (matches.includes(null)) return null;
  return matches.map((match) => match?.groups?.['id']).find((id) => id !== undefined) ?? '';
}

function matchLabel(pattern: RegExp, labels: JsonObject): RegExpExecArray | null {
  const matches = Object.entries(labels).map(([key, value]) => pattern.exec(`${key}=${value}`));
  return matches.find((match) => match !== null) ?? null;
}

export function matchField([path, pattern]: NonNullable<Mark['field']>, fields: JsonObject): RegExpExecArray | null {
  const value = valueAt(fields, path) ?? '';
  return pattern.exec(typeof value === 'string' ? value : JSON.stringify(value));
}

async function isConfirmed({ parent, confirm }: Mark, asset: Asset, around: Surroundings): Promise<boolean> {
  if (parent !== undefined && !parent(await parentOf(asset, around), asset)) return false;
  return confirm === undefined || (await confirm(asset, around));
}

async function parentOf(asset: Asset, around: Surroundings): Promise<JsonObject> {
  return asset.parent ?? (await around.fieldsOf(asset, resourceNamed(asset.service, asset.name)?.parent ?? ''));
}

async function hasMarkAmong(marks: readonly Mark[], asset: Asset, around: Surroundings): Promise<boolean> {
  const mark = marks.find((one) => matchPatterns(one, asset) !== null);
  return mark !== undefined && (await isConfirmed(mark, asset, around));
}
