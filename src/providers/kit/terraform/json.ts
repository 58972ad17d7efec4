// Terraform writes null or '' for an attribute that is not set, so its readers treat a missing member alike.

import { memberAt, textsIn } from '../../../core/value-paths.ts';
import { isJsonObject, type Json, type JsonObject, listOf } from '../../../core/values/value.ts';

export function nonEmptyTextsIn(value: Json): string[] {
  return textsIn(value).filter((text) => text !== '');
}

export function objectsIn(list: Json | undefined): JsonObject[] {
  return listOf(list).filter(isJsonObject);
}

export function memberOrNull(root: Json | undefined, ...keys: readonly string[]): Json {
  return memberAt(root, keys) ?? null;
}
