// A state's instances as users of unmanaged resources.
import type { ForeignClaims } from '../../core/documents/inventory.ts';
import { textsIn } from '../../core/value-paths.ts';
import { holdsHidden } from '../../core/values/redaction-marks.ts';
import { type JsonObject, omit } from '../../core/values/value.ts';
import { withoutProse } from '../../ownership/uses/names-in-text.ts';
import type { StateClaims } from '../../verbs/drift/terraform/claims.ts';
import type { StateUser } from '../../verbs/orphans/users.ts';

type Instance = { readonly address: string; readonly values: JsonObject };
type InstanceTexts = Omit<StateUser, 'owned'>;

/** All that is kept of a state's document. A disk's `users` are not used by the disk. */
export function instanceTexts(
  { instances, deposed }: { readonly instances: readonly Instance[]; readonly deposed: readonly Instance[] },
  claims: readonly ForeignClaims[],
): readonly InstanceTexts[] {
  return [...instances, ...deposed].map(({ address, values }) => ({
    address,
    texts: textsIn([
      withoutProse(omit(values, ['users', 'effective_labels', 'terraform_labels'])),
      claims.map(({ usedNames }) => usedNames?.get(address) ?? []),
    ]).filter(Boolean),
  }));
}

export function stateUsers(
  { claims, unconvertedFields }: StateClaims,
  all: readonly InstanceTexts[],
): readonly StateUser[] {
  const byAddress = Map.groupBy(claims, ({ place }) => place.address);
  const inPart = new Set(unconvertedFields.map(({ place }) => place.address));
  return all.flatMap<StateUser>(({ address, texts }) => {
    const converted = byAddress.get(address)?.map(({ owned, stored, isOfParent }) => {
      const isWhole = stored !== null && !isOfParent && !inPart.has(address) && !holdsHidden(owned.lastDesired);
      return { address, owned, texts: isWhole ? [] : texts };
    });
    return converted ?? { address, owned: null, texts };
  });
}
