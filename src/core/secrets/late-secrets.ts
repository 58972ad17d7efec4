// A value that uses results is judged by its form when the playbook is loaded. Only its real value may show that it is a
// secret, as after `replace('https://', 'https://app:PASSWORD@')`. So it is judged again once it is known.

import type { ActionSpec } from '../steps/action-spec.ts';
import { eachLeaf, isPosition, type Keys, memberAt } from '../value-paths.ts';
import { isHidden } from '../values/redaction-marks.ts';
import { isKnown, isUnknown, type Json, type Value, type ValueObject } from '../values/value.ts';
import { hideAt } from './env-and-header-values.ts';
import { type Rendered, Secret, type Secrets } from './secret.ts';
import { hasSecretForm } from './secret-forms.ts';
import { isSecretLeaf } from './secret-keys.ts';
import { withoutSources } from './secret-sources.ts';

const LATE = "a step's result";

/** Takes the secrets out of `resolved` that it has where `written` was unknown. Null if there is none. */
export function takeOutLateSecrets(
  { kind, traits }: ActionSpec,
  written: ValueObject,
  resolved: ValueObject,
): { readonly values: ValueObject; readonly secrets: Secrets } | null {
  // Any other kind refuses such a value, where it refuses the written-out one.
  if (traits?.findsSecretsByPlace !== true || kind === 'read') return null;
  const found: { keys: Keys; text: string }[] = [];
  const judge = (leaf: Rendered, keys: Keys) => {
    if (typeof leaf !== 'string' || isHidden(leaf) || !isSecretLeaf(leaf, resolved, keys)) return;
    const before = memberAt(written, keys) as Value | undefined;
    // The loader has judged the field's name, unless the field is inside a computed list or map.
    const isSecret = isUnknown(before) ? hasSecretForm(leaf, isPosition(keys.at(-1) ?? '')) : before !== leaf;
    if (isSecret) found.push({ keys, text: leaf });
  };
  for (const field of Object.keys(withoutSources(resolved)))
    if (!isKnown(written[field] ?? null)) eachLeaf(resolved[field] ?? null, judge, [field]);
  if (found.length === 0) return null;
  const secrets = new Map(found.map(({ keys, text }) => [keys.join('.'), Secret.of(text, LATE)]));
  return { values: hideAt(resolved as Json, found) as ValueObject, secrets };
}

/** The real values of the secrets that `takeOutLateSecrets` has found. */
export function lateSecretTexts(secrets: Secrets | undefined): readonly string[] {
  return [...(secrets?.values() ?? [])].flatMap((one) => (one.sources.includes(LATE) ? String(one.reveal()) : []));
}
