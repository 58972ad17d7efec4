// Reads limits/. docs/maintainers/provider-facts.md says where its rows come from.

import { existsSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { once } from '../../../core/values/value.ts';

export type SharedForm = 'labels' | 'range' | 'block' | 'hostLabel' | 'dnsName' | 'recordData';

/**
 * The values that Google takes in a field. An empty value, such as `0` or `[]`, sets nothing and is always taken.
 * In a list, the limits of a value hold for each element. In a resource's `name`, they hold for its id.
 */
export interface Limits {
  /** For a duration, in seconds. */
  readonly min?: number;
  readonly max?: number;
  /** In characters. */
  readonly maxLength?: number;
  readonly minItems?: number;
  readonly maxItems?: number;
  /** The source of a regular expression. */
  readonly pattern?: string;
  readonly form?: SharedForm;
  /** For a field that the API table has as text. Case does not count. */
  readonly values?: readonly string[];
  /** The members of the same object that can't be set beside it. */
  readonly excludes?: readonly string[];
}

/**
 * A service's rows. Those of Google's descriptions are under `<major version> <Type>.<member>`, and those of Terraform's
 * provider under `<major version> <pattern of names> <path>`.
 */
export const generatedLimitsOf = once((service): ReadonlyMap<string, Limits> => {
  // The build copies the folder beside the bundle.
  const file = join(dirname(fileURLToPath(import.meta.url)), 'limits', `${service}.json`);
  return new Map(existsSync(file) ? Object.entries(JSON.parse(readFileSync(file, 'utf8'))) : []);
});

/** `10 to 600`, `at least 1` or `exactly 3`; '' without bounds. */
export function boundsText(min: number | undefined, max: number | undefined, unit = ''): string {
  if (min === undefined) return max === undefined ? '' : `at most ${max}${unit}`;
  if (max === undefined) return `at least ${min}${unit}`;
  return min === max ? `exactly ${min}${unit}` : `${min}${unit} to ${max}${unit}`;
}
