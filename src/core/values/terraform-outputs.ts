// Terraform declares an output as `{ value, description, sensitive }`. In a playbook that whole map is the output's
// value, and scripts read it so. A playbook can't write the mark, but a variable or the log may have it, so reports for
// people honour it.
import { isHidden, REDACTED } from './redaction-marks.ts';
import { isJsonObject, type Json, type JsonObject, mapMembers } from './value.ts';

export const SENSITIVE_MARKS = ['sensitive', 'secret'];
const KEYS = ['value', 'description', ...SENSITIVE_MARKS];

export function hasTerraformShape(keys: readonly string[]): boolean {
  return keys.includes('value') && keys.every((key) => KEYS.includes(key));
}

/** A string under the key `secret` is itself hidden by now, so it may have been "true". */
export function isMarkSet(mark: unknown): boolean {
  return isHidden(mark) || /^(true|yes|on|1)$/i.test(String(mark));
}

function isSensitive(map: JsonObject): boolean {
  return hasTerraformShape(Object.keys(map)) && SENSITIVE_MARKS.some((mark) => isMarkSet(map[mark]));
}

/** Looks at any depth, because an output may pass on those of a module. */
export function hideSensitive(output: Json): Json {
  if (Array.isArray(output)) return output.map(hideSensitive);
  if (!isJsonObject(output)) return output;
  if (isSensitive(output)) return { ...output, value: REDACTED };
  return mapMembers(output, hideSensitive);
}

function holdsSensitive(output: Json | undefined): boolean {
  if (Array.isArray(output)) return output.some(holdsSensitive);
  return isJsonObject(output) && (isSensitive(output) || Object.values(output).some(holdsSensitive));
}

/** For several versions of one output. If any is marked, the others may have the same value, so all are hidden. */
export function hidingOf(versions: readonly (Json | undefined)[]): (version: Json) => Json {
  const isAnyMarked = versions.some(holdsSensitive);
  return (version) => (isAnyMarked && version !== null ? REDACTED : version);
}
