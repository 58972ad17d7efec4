// An interrupted update may have set some of its values, and closing its intent must not lose them. The claim gets those
// that a read shows, and the places of the write-only ones. providers/kit/unconfirmed-values.ts sends these again.

import type { ProviderFact } from '../../core/log/facts.ts';
import type { Owned } from '../../core/log/fold.ts';
import type { PresentObservation } from '../../core/steps/action-spec.ts';
import { beforeFirstPosition, differingPlaces, type Keys, memberAt, withValue } from '../../core/value-paths.ts';
import { holdsHidden } from '../../core/values/redaction-marks.ts';
import { type JsonObject, jsonEquals, objectOf, omit } from '../../core/values/value.ts';
import type { OpenIntent } from '../../eventlog/event-log.ts';
import type { Ownership } from '../../ownership/identity/resource-index.ts';
import { editsOf, overlap } from '../edits/find-edits.ts';
import { ReadEvidence } from '../edits/read-evidence.ts';
import { withFreshBaseline } from './baselines.ts';
import type { Author } from './log-entries.ts';
import { repeatedFact } from './repeated-claim.ts';

export function factsOfIncomplete({ item, ownership }: Author, open: OpenIntent, live: PresentObservation) {
  const [catalogue, sent] = [ownership.catalogueOf(open.intent.urn), objectOf(open.intent.provider_fact.desired)];
  const claim = updatedClaim(ownership, open);
  if (catalogue === undefined) return [];
  const read = new ReadEvidence({ declaration: item.declaration, catalogue, live }, sent);
  if (claim === null) return firstFacts({ item, ownership }, open, live, read);
  const arrived = withArrivedValues(claim, sent, read);
  // New values beside the digest of the former ones would pass for adopted, and no update would renew the digest.
  const digest = jsonEquals(arrived, claim.lastDesired) ? undefined : item.declaration.action.words?.digestLabel;
  const places = [...(live.unconfirmed ?? []), ...(digest === undefined ? [] : [['labels', digest]])];
  return factsWith(claim, open, places, arrived);
}

/** A found resource has no claim before its first update. It gets one, or no later plan would know the values that were set. */
function firstFacts({ item, ownership }: Author, { intent }: OpenIntent, live: PresentObservation, read: ReadEvidence) {
  const fact = intent.provider_fact;
  const entries = ownership.entriesFor(fact.resource_type, fact.urn, fact.resource_id ?? null, null);
  if (entries.length > 0) return [];
  const sent = objectOf(fact.desired);
  const settable = Object.keys(sent).filter((field) => item.declaration.fields[field] !== 'identity');
  const identity = omit(sent, settable);
  const desired = withArrivedValues({ lastDesired: identity }, sent, read);
  return jsonEquals(desired, identity)
    ? []
    : [withFreshBaseline({ ...fact, outcome: 'changed', desired }, live.undeclared)];
}

/** No read says which values an abandoned update may have set. So for a resource with a secret, each edited one counts. */
export function factsOfAbandoned(ownership: Ownership, open: OpenIntent): ProviderFact[] {
  const [claim, sent] = [updatedClaim(ownership, open), open.intent.provider_fact.desired];
  return claim !== null && holdsHidden(sent) ? factsWith(claim, open, differingPlaces(claim.lastDesired, sent)) : [];
}

function updatedClaim(ownership: Ownership, { intent: { urn, stack, operation } }: OpenIntent): Owned | null {
  const claim = operation === 'update' ? ownership.entryOf(urn, stack) : null;
  return claim?.stack === stack ? claim : null;
}

/** The last applied values, with each of `sent` that the read shows. A list counts as a whole. */
function withArrivedValues(
  claim: Pick<Owned, 'lastDesired' | 'memory'>,
  sent: JsonObject,
  read: ReadEvidence,
): JsonObject {
  const edits = editsOf(claim, sent);
  const missing = edits.filter((edit) => !read.isReturned(edit.keys) || !read.shows(edit));
  return edits.reduce((values, { keys }) => {
    const place = beforeFirstPosition(keys);
    const value = memberAt(sent, place);
    const hasArrived = value != null && !holdsHidden(value) && !missing.some((edit) => overlap(edit.keys, place));
    return hasArrived ? withValue(values, place, value) : values;
  }, objectOf(claim.lastDesired));
}

function factsWith(claim: Owned, { intent }: OpenIntent, places: readonly Keys[], desired = claim.lastDesired) {
  if (places.length === 0 && jsonEquals(desired, claim.lastDesired)) return [];
  const earlier = (claim.memory?.unconfirmed ?? []).filter(({ keys }) => !places.some((one) => jsonEquals(one, keys)));
  const memory = { ...claim.memory, unconfirmed: [...earlier, ...places.map((keys) => ({ keys }))] };
  const changes = { desired, ...(places.length > 0 && { memory }), ...(claim.isEphemeral && { ephemeral: true }) };
  return [{ ...repeatedFact(claim), execution_id: intent.provider_fact.execution_id, ...changes }];
}
