// Finds the ids that a resource uses in a response of `yc`.

import { lastKey } from '../../../core/text/last-part.ts';
import { isJsonObject } from '../../../core/values/value.ts';
import type { UseRules } from '../kind-types.ts';

/** Of every kind: the resource itself, and where it lies. */
const OWN = ['id', 'folder_id', 'cloud_id'];
/** The entries of the cloud's catalogues, at any depth. A bucket may have the same name. */
const CATALOGUES = /^(zone|region|location|platform|(disk_|storage_)?type|(min_)?resource_preset|product)_ids?$/;

/** The id in an address such as `cr.yandex/ID/app:1`. None if the image lies outside Yandex's registries. */
export function registryIdsIn(image: string): readonly string[] {
  return /^(?:cr\.yandex|(?:cr|registry)\.[\w.]*yandex\w*\.\w+)\/(\w+)\//.exec(image)?.slice(1) ?? [];
}

/** The id in a YDB database's path or endpoint, which has `/ru-central1/CLOUD/ID`. */
export function databaseIdsIn(text: string): readonly string[] {
  return /\/[a-z][\w-]+\/[a-z0-9]{20}\/([a-z0-9]{20})\b/.exec(text)?.slice(1) ?? [];
}

/** A function's `named_service_accounts` has ids under names that the user chooses. */
const ID_PATH = /(^|[._])ids?$|(^|\.)bucket$|^named_service_accounts\./;
/** A bucket's id is its name. */
const ID = /^[a-z0-9][a-z0-9.-]{2,62}$/;

function isUse({ noUse }: UseRules, path: string): boolean {
  const key = lastKey(path);
  return ID_PATH.test(path) && !OWN.includes(path) && !CATALOGUES.test(key) && !noUse?.[path];
}

/** The ids of the resources that one of `yc`'s objects uses. Nothing else of it is kept. */
export function usedIdsIn(rules: UseRules, row: unknown): readonly string[] {
  return [...new Set(usedIdsAt(rules, '', row))];
}

function usedIdsAt(rules: UseRules, path: string, value: unknown): readonly string[] {
  if (typeof value === 'string') return isUse(rules, path) && ID.test(value) ? [value] : [];
  if (Array.isArray(value)) return value.flatMap((item) => usedIdsAt(rules, path, item));
  if (!isJsonObject(value)) return [];
  return Object.keys(value)
    .filter((key) => !key.endsWith('labels'))
    .flatMap((key) => usedIdsAt(rules, path === '' ? key : `${path}.${key}`, value[key]));
}
