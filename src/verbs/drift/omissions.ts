import { LEFT_OUT, type Omission } from '../../core/changes/omissions.ts';
import { type Gap, type GapReason, gapsOf } from '../../core/documents/gaps.ts';
import type { LeftOut } from '../../core/documents/inventory.ts';
import { compareText, groupBy } from '../../core/graph.ts';

/**
 * The console's SSH keys expire within minutes. Anybody can give a key a distant expiry, to make it pass for one of
 * those.
 */
const LONGEST_LOGIN_MS = 24 * 60 * 60 * 1000;

/** The reasons whose words alone don't tell which inputs are meant. */
const OF_INPUTS: readonly GapReason[] = ['unrecorded_fields', 'assigned_values', 'unsure_fields'];

/** Sorts the parts that no comparison covered into "Not checked" and "Left out". */
export function countOmissions(
  omissions: readonly (Omission & { readonly urn: string })[],
  now: number,
): { readonly gaps: readonly Gap[]; readonly leftOut: readonly LeftOut[] } {
  const distinct = new Map(omissions.map((omission, at) => [omission.of ?? at, omission]));
  const groups = groupBy([...distinct.values()], ({ reason, expiresAt = now }): string =>
    expiresAt > now + LONGEST_LOGIN_MS ? 'expiring_keys' : reason,
  );
  const leftOut = Object.entries(LEFT_OUT).flatMap(([reason, why]) => {
    const what = groups.get(reason)?.map(({ urn, path }) => `${urn} ${path}`);
    return what === undefined ? [] : { why, what: what.sort(compareText) };
  });
  const counted = gapsOf(Object.fromEntries([...groups].map(([reason, { length }]) => [reason, length])));
  const pathsOf = (reason: GapReason) => [...new Set(groups.get(reason)?.map(({ path }) => path))].sort(compareText);
  const gaps = counted.map((gap) => (OF_INPUTS.includes(gap.reason) ? { ...gap, names: pathsOf(gap.reason) } : gap));
  return { gaps, leftOut };
}
