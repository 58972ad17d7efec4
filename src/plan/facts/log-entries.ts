import type { ProviderFact } from '../../core/log/facts.ts';
import { claimsOn, type Owned, stackName } from '../../core/log/fold.ts';
import { displayObject, isMap, type Value } from '../../core/values/value.ts';
import {
  hasOtherId,
  isRenamable,
  namesakeOf,
  type Ownership,
  placeOf,
} from '../../ownership/identity/resource-index.ts';
import type { LinkedStep } from '../../ownership/identity/step-resources.ts';
import type { DecidedStep, ObservedStep } from '../step-run.ts';

/**
 * The log's entry under exactly the step's URN (`owned`), if the step's `stack` is its owner. Null if there is no
 * entry, if another stack owns the resource, or if the live resource's id or UID shows that the entry is about an
 * earlier resource of the same name.
 */
export function ownEntry({ owned, stack, observation }: ObservedStep): Owned | null {
  return owned?.stack === stack && namesakeOf(owned, observation) === null ? owned : null;
}

/**
 * The log's entry for the step's resource, whichever stack applied it last: the entry under the step's URN, or else
 * under another URN of the resource. `drift` compares the live resource with this entry. Entries with another cloud id
 * than the live resource's are ignored. Null if no entry is left.
 */
export function newestEntry(run: DecidedStep): Owned | null {
  const entries = entriesOfStep(run).filter((entry) => !hasOtherId(entry, run.observation));
  return entries.find(({ urn }) => urn === run.urn) ?? entries[0] ?? null;
}

/**
 * The step that a fact is made for, with the log as it was before that fact. `recover` passes no catalogue, so its
 * resources are matched by id and URN alone.
 */
export interface Author {
  readonly item: Pick<LinkedStep, 'stack' | 'declaration' | 'formerUrn'> & Partial<Pick<LinkedStep, 'catalogue'>>;
  readonly ownership: Ownership;
  readonly isUnwrittenPart?: boolean;
}

/**
 * The owning stack of each log entry for the step's resource; a resource has one entry for each URN under which it was
 * recorded. Further stacks that only share a claim in an entry are not listed: see `otherClaims`.
 */
export function owningStacks(run: DecidedStep): readonly string[] {
  return entriesOfStep(run).map(({ stack }) => stack);
}

/**
 * The claims that stacks other than the step's have on the step's resource, under any of its URNs. Among the claims
 * under one URN, the newest comes first.
 */
export function otherClaims(run: DecidedStep): readonly Owned[] {
  return entriesOfStep(run)
    .flatMap((entry) => claimsOn(entry).toReversed())
    .filter(({ stack }) => stack !== run.stack);
}

/** Whether the step's stack claims the step's resource, alone or beside others. */
export function hasOwnClaim(run: DecidedStep): boolean {
  return entriesOfStep(run)
    .flatMap(claimsOn)
    .some(({ stack }) => stack === run.stack);
}

export function entriesOfStep(run: DecidedStep): readonly Owned[] {
  const { urn, desired, liveId } = run;
  return urn === null ? [] : entriesOf(run, { urn, desired, resource_id: liveId });
}

/** The claim on the step's resource. A URN that has the step's name is new after a rename, so the cloud id counts too. */
export function claimToReplace(run: DecidedStep): Owned | null {
  const { ownership, urn, stack } = run;
  const renamed = () => (run.item.catalogue.labels === null ? undefined : entriesOfStep(run)[0]?.urn);
  return ownership.entryOf(urn ?? '', stack) ?? ownership.entryOf(renamed() ?? '', stack);
}

type EntryQuery = Pick<ProviderFact, 'urn'> & { readonly desired: Value; readonly resource_id?: string | null };

function entriesOf({ ownership, item }: Author, { urn, desired, resource_id: id }: EntryQuery): readonly Owned[] {
  const { catalogue, declaration } = item;
  const hasPlace = catalogue !== undefined && isRenamable(declaration) && isMap(desired);
  const place = hasPlace ? placeOf(catalogue, declaration, displayObject(desired)) : null;
  return ownership.entriesFor(declaration.action.resourceType, urn, id, place);
}

/** The log's entries by which the step's own stack owns the fact's resource under a URN other than the fact's. */
export function formerEntries(author: Author, fact: ProviderFact): readonly Owned[] {
  return entriesOf(author, fact).filter(({ urn, stack }) => urn !== fact.urn && stack === stackName(author.item.stack));
}
