// Joins the sources of a field's limits.

import { onceWeakly } from '../../../../core/values/value.ts';
import { generatedLimitsOf, type Limits, type SharedForm } from '../../tables/limits.ts';
import { majorVersion } from '../../tables/provider-facts.ts';
import type { Collection } from './collections.ts';
import type { Field } from './field.ts';

/** `written` is the field's row in its kind's table, which has the last word. */
export function valueLimitsOf(field: Field, written: Limits | undefined): Limits {
  const { collection, names } = field;
  const stated = generatedLimitsOf(collection.service).get(`${majorVersion(collection.version)} ${names.member}`);
  const validated = validatedIn(collection).get(names.shape);
  const form = formByName(field);
  return { ...stated, ...validated, ...(form && { form }), ...written };
}

/** The limits that Terraform's provider has for a collection, by the field's path. */
export const validatedIn = onceWeakly(({ service, version, pattern }: Collection): ReadonlyMap<string, Limits> => {
  const start = `${majorVersion(version)} ${pattern} `;
  const rows = [...generatedLimitsOf(service)].filter(([key]) => key.startsWith(start));
  return new Map(rows.map(([key, limits]) => [key.slice(start.length), limits]));
});

const LABELS = /(?:^|\.)(?:user|resource)Labels$|^(?:properties|template)\.labels$/;
const BLOCK = /(?:^|\.)(?:ipCidrRange|destRange|\w+Ipv4Cidr(?:Block)?)$/;
const RANGE = /(?:[cC]idr(?:Block|Range)?s?|(?:^|\.)(?:source|destination|srcIp|destIp)Ranges)$/;

/** The form that a field of this name has in every API. */
function formByName(field: Field): SharedForm | undefined {
  const { path, type, rules } = field;
  if (type === 'map') {
    const isOwn = path === 'labels' && rules.shortForm.labelTest === undefined;
    return isOwn || LABELS.test(path) ? 'labels' : undefined;
  }
  if (field.isEntry || field.innermost.type !== 'text') return undefined;
  if (BLOCK.test(path)) return 'block';
  return RANGE.test(path) ? 'range' : undefined;
}
