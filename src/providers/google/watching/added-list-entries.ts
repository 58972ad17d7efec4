import type { UnmanagedEntry } from '../../../core/documents/authors-and-unmanaged.ts';
import { objectsAt } from '../../../core/value-paths.ts';
import { RULE_BOOK } from '../actions.ts';
import type { Asset } from '../definition/audit-names.ts';
import type { Found } from '../inventory/generic-finder.ts';

// The entries that no step declares in the guarding list of an owned resource, such as a firewall policy's rules. Cloud
// Asset Inventory has no asset for them.

import { mention, sentence } from '../../../core/command-hints.ts';
import type { UnmanagedQuery } from '../../../core/documents/inventory.ts';
import type { Identified } from '../../../core/steps/action-spec.ts';
import { type JsonObject, listOf, memberOf, objectOf } from '../../../core/values/value.ts';
import { GENERIC_KINDS } from '../actions.ts';
import { given, mapSome } from '../definition/listing.ts';
import { isEntryOfStep } from '../generic/model/guarding-lists.ts';
import { Resource } from '../generic/model/resource.ts';
import { lookUp } from '../generic/read/observe.ts';
import { builtInOrigin } from '../inventory/creators.ts';
import { plainAsset } from '../inventory/neighbouring-resources.ts';
import type { Reads } from '../read-kit/cached-reads.ts';
import { subjectOfFact } from './audit-subjects.ts';

interface AddedEntry extends UnmanagedEntry {
  readonly asset: Asset;
  readonly live: Found;
}

/** Reads those of the `holders` that have such a list. Throws ReadFailed. */
export async function addedEntries(holders: readonly Identified[], query: UnmanagedQuery, reads: Reads) {
  const found = GENERIC_KINDS.refinements.flatMap(({ kind, naming: { part } }) => {
    if (part === undefined || RULE_BOOK.ofKind(part.of).lists.guarding?.[part.list] === undefined) return [];
    const ofSteps = query.owned.filter(({ resourceType }) => resourceType === kind);
    const entries = ofSteps.map(({ lastDesired }) => objectOf(lastDesired));
    const own = holders.filter(({ resourceType }) => resourceType === part.of);
    return mapSome(own, (holder) => entriesOf(holder, { kind, ...part, entries }, reads));
  });
  return (await Promise.all(found)).flat(2);
}

interface GuardingList {
  /** The kind of a step that declares one entry. */
  readonly kind: string;
  readonly list: string;
  readonly key: string;
  /** The desired values of such steps. */
  readonly entries: readonly JsonObject[];
}

async function entriesOf(owned: Identified, guarding: GuardingList, reads: Reads): Promise<readonly AddedEntry[]> {
  const { kind, list, key, entries } = guarding;
  const desired = objectOf(owned.lastDesired);
  const holder = resourceOf(owned.resourceType, desired);
  const read = holder && (await lookUp(holder, reads, owned.resourceId ?? holder.name));
  if (read?.kind === 'failed') given(read, sentence`The ${list} of ${mention(owned.urn)}`);
  if (read?.kind !== 'found') return [];
  const { name: holderName, body: above } = read.live;
  const declared = listOf(desired[list]).map((element) => String(memberOf(element, key)));
  const home = subjectOfFact(owned)?.home ?? '';
  return objectsAt(above, list).flatMap((body): AddedEntry | [] => {
    const name = `${holderName}/${list}/${body[key]}`;
    const entry = resourceOf(kind, { name });
    if (entry === null || builtInOrigin(plainAsset(entry.collection.service, name, home, body)) !== null) return [];
    if (declared.includes(String(body[key])) || isEntryOfStep(name, entries)) return [];
    // An entry's changes are logged under the name of the resource that holds the list.
    const asset = plainAsset(entry.collection.service, holderName, home, body);
    return { urn: entry.urn, name, kind, asset, live: { name, body, list: entry, above, home } };
  });
}

function resourceOf(kind: string, desired: JsonObject): Resource | null {
  const api = GENERIC_KINDS.named(kind)?.api;
  return api === undefined ? null : Resource.find(api, desired);
}
