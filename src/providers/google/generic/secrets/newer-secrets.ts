// No table says whether a newer member is a secret, so its name and its value decide.

import { reportFilter } from '../../../../core/secrets/report-filter.ts';
import { WRITTEN } from '../../../../core/secrets/secret.ts';
import { mayBeCredential } from '../../../../core/secrets/secret-forms.ts';
import { isNamedLikeSecret, isPublicText, isSecretField } from '../../../../core/secrets/secret-words.ts';
import type { Step } from '../../../../core/steps/step.ts';
import { eachLeaf, fieldKeys, placeText } from '../../../../core/value-paths.ts';
import { isHidden } from '../../../../core/values/redaction-marks.ts';
import { type LinkProblem, problem } from '../../../kit/inputs.ts';
import type { Field } from '../model/field.ts';
import { isBookkeeping, TOP_IDS, TOP_TIMES } from '../model/profile.ts';
import type { Resource } from '../model/resource.ts';

export const FROM_ENVIRONMENT = 'write "{{ env.NAME }}", and list NAME under expose_env in ~/.config/infra/config.yaml';

const HOLDS_SECRETS = /(secret|credential|password)s?$/i;

export function isNewerSecret(leaf: unknown, field: Field): boolean {
  if (!field.isNewer || (typeof leaf !== 'string' && typeof leaf !== 'number')) return false;
  if (isPublicText(String(leaf))) return false;
  const names = fieldKeys(field.newerKeys);
  if (names.some((name) => isSecretField(name) || HOLDS_SECRETS.test(name))) return true;
  if (typeof leaf === 'number') return false;
  return isNamedLikeSecret(names.at(-1) ?? '') || mayBeCredential(leaf);
}

/**
 * Whether a live value is a newer member's string that `ci drift` would not show. Somebody may have moved a secret
 * there, so neither its name nor the step tells that it is none.
 */
export function isNewerFreeText(leaf: unknown, field: Field): leaf is string {
  if (!field.isNewer || typeof leaf !== 'string') return false;
  const isIdentity = field.path === 'name' || TOP_IDS.includes(field.path);
  // A secret version has no schema, and only this time tells it from an earlier one of its name.
  const isTime = TOP_TIMES.includes(field.path) && /^[\d-]+T[\d:.]+Z$/.test(leaf);
  if (isIdentity || isTime || isBookkeeping(field.newerKeys.join('.'), leaf)) return false;
  return reportFilter(undefined, null).value(leaf, field.path) !== leaf;
}

export function literalNewerSecrets({ schema, unchecked, fields }: Resource, { input, secrets }: Step): LinkProblem[] {
  const problems: LinkProblem[] = [];
  if (unchecked.length === 0) return problems;
  eachLeaf(input, (leaf, keys) => {
    const field = schema.atKeys(keys);
    const isLiteral = isHidden(leaf)
      ? field.isNewer && secrets?.get(keys.join('.'))?.sources.includes(WRITTEN)
      : isNewerSecret(leaf, field);
    if (!isLiteral || !Object.hasOwn(fields, keys[0] ?? '')) return;
    const detail = `"${placeText(input, keys)}" looks like a secret, so its value must come from the environment or from a secret version.`;
    problems.push(problem(keys, detail, 'INVALID_VALUE', FROM_ENVIRONMENT));
  });
  return problems;
}
