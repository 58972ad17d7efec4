// The dangers of a repository's cleanup policies. A version that a KEEP rule matches is spared by every DELETE rule.

import { ofField } from '../../../../core/changes/field-dangers.ts';
import { type Json, type JsonObject, jsonEquals, objectOf, omit } from '../../../../core/values/value.ts';
import { selectsNoMore } from '../../../kit/access-narrowing.ts';
import { widening } from '../../../kit/access-widening.ts';
import { deletesData } from '../../../kit/dangers.ts';

function rulesIn(policies: Json | undefined, action: string): readonly (readonly [string, JsonObject])[] {
  const rules = Object.entries(objectOf(policies)).map(([id, rule]) => [id, objectOf(rule)] as const);
  return rules.filter(([, rule]) => rule['action'] === action);
}

function keepsAsMuch(has: JsonObject, had: JsonObject): boolean {
  if (!has['mostRecentVersions']) return selectsNoMore(has['condition'] ?? null, had['condition'] ?? null);
  const [now, before] = [objectOf(has['mostRecentVersions']), objectOf(had['mostRecentVersions'])];
  return Number(now['keepCount']) >= Number(before['keepCount']) && selectsNoMore(omit(now, ['keepCount']), before);
}

const KEEPS = widening((path, [had], [has]) => {
  if (rulesIn(has, 'DELETE').length === 0) return [];
  const staying = rulesIn(has, 'KEEP').map(([, rule]) => rule);
  const isKept = (rule: JsonObject) => staying.some((other) => jsonEquals(other, rule) || keepsAsMuch(other, rule));
  return rulesIn(had, 'KEEP')
    .filter(([, rule]) => !isKept(rule))
    .map(([id]) => ofField(`${path}.${id}`, 'no longer keeps some versions, so the cleanup may delete them'));
}, 'data-expiry');

export const CLEANUP_DANGERS = [deletesData((policies) => rulesIn(policies, 'DELETE').map(([, rule]) => rule)), KEEPS];
