import type { JsonObject } from '../../../../src/core/values/value.ts';
import { ok, refusal, scripted } from './scripted.ts';

export const GROUP = 'groups/01abc';

export const membership = (id: string, more: JsonObject = {}) => ({
  name: `${GROUP}/memberships/${id.replace(/@.*/, '')}`,
  preferredMemberKey: { id },
  ...more,
});

/** Reads of the group `ops@acme.example`. Null: its members can't be listed. */
export function groupWith(memberships: readonly JsonObject[] | null, fields: JsonObject = {}) {
  return scripted(({ path }) => {
    if (!path.endsWith('/memberships')) return ok({ name: GROUP, groupKey: { id: 'ops@acme.example' }, ...fields });
    return memberships === null ? refusal(403) : ok({ memberships: [...memberships] });
  });
}
