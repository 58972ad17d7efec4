import { isJsonObject, type Json, mapMembers } from '../../../core/values/value.ts';
import { memberOrNull } from './json.ts';

/** Whether the provider's schema marks an attribute. Older states don't repeat those marks. */
export type IsSensitive = (type: string, path: readonly string[]) => boolean;

/** The secrets of providers whose schemas infra does not have, as `type.attribute`. */
export const WELL_KNOWN_SECRET =
  /^random_password\.(result|bcrypt_hash)$|\.(password|secret_key|private_key(_pem|_openssh)?)$/;

/** The attributes that have variables as a map. */
const VARIABLES = /(^|_)(env|env_vars|environment|variables)$/;

/** One mask in the shape of `value`, from Terraform's masks and the schema's marks. */
export function maskOf(
  value: Json,
  masks: readonly Json[],
  isMarked: (path: readonly string[]) => boolean,
  path: readonly string[] = [],
): Json {
  // One sensitive variable marks a container's whole set of them. Their names are no secret.
  if (masks.includes(true) && isPairList(value)) return value.map(() => ({ value: true }));
  if (masks.includes(true) && isJsonObject(value) && VARIABLES.test(path.at(-1) ?? ''))
    return mapMembers(value, () => true);
  if (masks.includes(true) || isMarked(path)) return true;
  if (typeof value !== 'object' || value === null) return null;
  const members = Object.keys(Object.assign({}, value, ...masks)).map((key) => {
    const inner = masks.map((mask) => memberOrNull(mask, key));
    return [key, maskOf(memberOrNull(value, key), inner, isMarked, Array.isArray(value) ? path : [...path, key])];
  });
  return Object.fromEntries(members);
}

function isPairList(value: Json): value is readonly Json[] {
  return Array.isArray(value) && value.every((item) => isJsonObject(item) && 'name' in item && 'value' in item);
}

interface Marked {
  /** Of its attribute, map entry or pair. */
  readonly name: string;
  readonly text: string;
}

/** The sensitive strings that are not empty. */
export function markedIn(value: Json, mask: Json): readonly Marked[] {
  return allMarkedIn(value, mask).filter(({ text }) => text !== '');
}

export function allMarkedIn(value: Json, mask: Json, name = ''): readonly Marked[] {
  if (typeof value !== 'object' || value === null)
    return mask === true && typeof value === 'string' ? [{ name, text: value }] : [];
  return Object.entries(value).flatMap(([key, item]) => {
    const own = key === 'value' ? String(memberOrNull(value, 'name') ?? key) : key;
    return allMarkedIn(item, mask === true || memberOrNull(mask, key), Array.isArray(value) ? name : own);
  });
}
