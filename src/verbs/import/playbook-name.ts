import { canonicalJson, displayObject, sha256Hex, type ValueObject } from '../../core/values/value.ts';

/**
 * The title's words, and a hash of what the steps declare. A playbook prunes what the log has under its name, so two
 * imports that shared a name would delete each other's resources.
 */
export function playbookName(title: string, steps: readonly ValueObject[]): string {
  const hash = sha256Hex(canonicalJson(steps.map(displayObject)));
  return [...(title.match(/[A-Za-z0-9]+/g) ?? []), hash.slice(0, 6)].join('-');
}
