// Chooses which of the listed resources an import writes.

import type { UnmanagedQuery } from '../../../core/documents/inventory.ts';
import type { Asset } from '../definition/audit-names.ts';
import type { Surroundings } from '../definition/creator-marks.ts';
import { type ListedStep, mapSome, type Omission } from '../definition/listing.ts';
import { builtInOrigin, originOf } from './creators.ts';
import { assetOfFound, type Found } from './generic-finder.ts';

/**
 * - `named`: the user has asked for the kind, and gets all that a step can manage.
 * - `all`: also leaves out what another resource manages.
 * - `short`: only people's resources, and the defaults that matter for safety.
 */
export type Selection = 'named' | 'all' | 'short';

/** `selection` is set if the search serves `--kind all`, and so is for the caller's own resources too. */
export type SearchQuery = UnmanagedQuery & { readonly selection?: Exclude<Selection, 'named'> };

export async function select(found: readonly Found[], selection: Selection, around: Surroundings) {
  const omissions = await mapSome(found, (one) => omissionOf(assetOfFound(one), selection, around));
  return {
    selected: found.filter((_, at) => omissions[at] === null),
    /** An inventory shows Google's defaults too. */
    shown: found.filter((_, at) => omissions[at]?.isManaged !== true),
    omissions: omissions.filter((one) => one !== null),
  };
}

async function omissionOf(asset: Asset, selection: Selection, around: Surroundings): Promise<Omission | null> {
  const what = asset.name;
  const origin = selection === 'named' ? null : await originOf(asset, around);
  if (origin?.managedBy) return { why: origin.group, what, isManaged: true };
  if (origin !== null && selection === 'short') return origin.isSafeguard ? null : { why: origin.group, what };
  const builtIn = builtInOrigin(asset);
  return builtIn && { why: builtIn.group, what };
}

export function isOfManager(step: ListedStep | Omission): step is Omission {
  return 'why' in step && step.isManaged === true;
}
