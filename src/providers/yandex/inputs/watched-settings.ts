// Reads the settings that a kind's `watching.settings` names from `yc`'s JSON.

import { valueAt } from '../../../core/value-paths.ts';
import { type Json, type JsonObject, mapMembers, objectOf } from '../../../core/values/value.ts';
import type { KindTraits } from '../kind-types.ts';
import { chosenPart } from './undeclared-deploy-settings.ts';

/** The value at a dotted path, unless it is the cloud's default. */
export function settingAt(path: string, usual?: Json) {
  return (row: JsonObject) => (valueAt(row, path) === usual ? null : valueAt(row, path));
}

/** All watched settings of the kind, each null while it has its default. */
export function watchedSettingsOf({ watching }: KindTraits, row: unknown): JsonObject {
  return mapMembers(watching?.settings ?? {}, (read) => chosenPart(read(objectOf(row))));
}
