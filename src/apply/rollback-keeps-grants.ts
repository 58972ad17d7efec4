// The rollback of an interrupted run gives back no revoked role, so it leaves that member the new ones.

import { diagnostic } from '../core/diagnostics.ts';
import type { ProviderFact } from '../core/log/facts.ts';
import { type Access, accessText } from '../core/steps/member-access.ts';
import type { OpenIntent } from '../eventlog/event-log.ts';
import type { HasHistory } from '../eventlog/history.ts';
import { type Ownership, soleAccessOf } from '../ownership/identity/resource-index.ts';
import type { Create } from './rollback.ts';

function accessOfFact(ownership: Ownership, fact: ProviderFact): Access | undefined {
  return soleAccessOf(ownership, { ...fact, resourceType: fact.resource_type, lastDesired: fact.desired });
}

/** The older access that any stack has revoked since the first of the `creates`, or may have. */
export async function revokedSince(
  history: HasHistory,
  ownership: Ownership,
  creates: readonly ProviderFact[],
  inDoubt: readonly OpenIntent[],
) {
  if (!creates.some((fact) => accessOfFact(ownership, fact))) return [];
  const runs = new Set(creates.map(({ execution_id }) => execution_id));
  const created = new Set<string>();
  /** By URN. The fact of a delete does not name the member. */
  const granted = new Map<string, Access | undefined>();
  // An earlier rollback's deletes took away nothing that the member had before.
  const olderAccess = (urn: string) => (created.has(urn) ? undefined : granted.get(urn));
  const revoked: (Access | undefined)[] = [];
  await history.history(({ entry: { item } }) => {
    if (
      item.kind === 'intent' &&
      item.intent.operation === 'create' &&
      runs.has(item.intent.provider_fact.execution_id)
    )
      created.add(item.intent.urn);
    if (item.kind !== 'fact') return;
    const { urn, outcome } = item.fact;
    granted.set(urn, accessOfFact(ownership, item.fact) ?? granted.get(urn));
    const isGone = outcome === 'deleted' || outcome === 'absent';
    if (isGone && created.size > 0) revoked.push(olderAccess(urn));
  });
  for (const { intent } of inDoubt) if (intent.operation === 'delete') revoked.push(olderAccess(intent.urn));
  return revoked.filter((access) => access !== undefined);
}

/** Why a rollback keeps a new grant, if it does: its member has lost older access, and would be left with neither. */
export function whyGainStays(
  ownership: Ownership,
  { fact, address }: Pick<Create, 'fact' | 'address'>,
  revoked: readonly Access[],
) {
  const gained = accessOfFact(ownership, fact);
  const lost = revoked.find(({ member }) => member === gained?.member);
  if (lost === undefined) return undefined;
  const detail = `Not undone: it replaces ${accessText(lost)}, which may be revoked already.`;
  const hint = 'The stack still owns it. To go back, declare the old grant in its place, and apply.';
  return diagnostic('CONFLICT', detail, { address, urn: fact.urn, hint });
}
