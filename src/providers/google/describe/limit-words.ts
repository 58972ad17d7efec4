// A field's limits in words, for `explain` and the editor's schema.

import type { Field } from '../generic/model/field.ts';
import { profileOf, rivalsOf } from '../generic/model/profile.ts';
import { boundsText, type SharedForm } from '../tables/limits.ts';

const FORMS: Readonly<Record<SharedForm, string>> = {
  labels: 'keys and values of at most 63 lower-case letters, digits, - and _',
  range: 'an IP address or range',
  block: 'an IP range that starts at its first address',
  hostLabel: 'lower-case letters, digits and hyphens',
  dnsName: 'a DNS name',
  recordData: "data of the record's type",
};

/** `holder` is the object that has the field under `key`. */
export function limitWords(holder: Field, key: string): string[] {
  const field = holder.at(key);
  if (!field.isDeclarable) return [];
  const { min, max, maxLength, minItems, maxItems, pattern, form, values } = profileOf(field).limits;
  const rivals = rivalsOf(holder, key);
  const words = [
    boundsText(min, max, field.type === 'duration' ? 's' : ''),
    maxLength !== undefined && `at most ${maxLength} characters`,
    (minItems ?? maxItems) !== undefined && `${boundsText(minItems, maxItems)} in the list`,
    pattern !== undefined && `matches ${pattern}`,
    form !== undefined && FORMS[form],
    values?.join(' | '),
    rivals.length > 0 && `not with ${rivals.length > 3 ? `the ${rivals.length} alternatives` : rivals.join(' or ')}`,
  ];
  return words.filter((one) => typeof one === 'string').filter(Boolean);
}
