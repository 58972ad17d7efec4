// Where a URN comes from the step's address, a loop's element without a key is identified by its position. Removing `a`
// from `[a, b]` then moves `b` to position 0, which owns the resource of `a`. This file tells that from an edit.
import { blockedBy, type Diagnostic } from '../../core/diagnostics.ts';
import { type Owned, stackName } from '../../core/log/fold.ts';
import { localAddress } from '../../core/steps/step.ts';
import { displayObject, type JsonObject, objectOf, onceWeakly, type ValueObject } from '../../core/values/value.ts';
import type { Ownership } from './resource-index.ts';
import type { LinkedStep } from './step-resources.ts';

const BY_POSITION = 'This loop element has no key, so its position identifies it.';
const GIVE_KEYS =
  'Restore the order, or give every element a key. An old element needs its former position, as in "key: 0". A new one can have its name.';

export function isKeptByPosition({ declaration }: LinkedStep): boolean {
  return declaration.options['is_positional'] === true;
}

const loopKey = (stack: string, type: string, address: string) =>
  `${stack} ${type} ${address.replace(/\[\d+\]/g, '[]')}`;

/** The same for all the steps that differ only in their positions. */
export function loopOf({ stack, spec, step }: LinkedStep): string {
  return loopKey(stackName(stack), spec.resourceType, localAddress(step));
}

const ownedByLoop = onceWeakly(({ model }: Ownership) =>
  Map.groupBy([...model.owned.values()], ({ stack, resourceType, step }) => loopKey(stack, resourceType, step ?? '')),
);

/** The owned resources of all positions in the step's loop. */
export function ownedInLoop(item: LinkedStep, ownership: Ownership): readonly Owned[] {
  return ownedByLoop(ownership).get(loopOf(item)) ?? [];
}

/** Whether `urns` has every resource of the step's loop. A command that treats them all alike can ignore a shift. */
export function coversLoop(urns: ReadonlySet<string | null>, item: LinkedStep, ownership: Ownership): boolean {
  return !isKeptByPosition(item) || ownedInLoop(item, ownership).every(({ urn }) => urns.has(urn));
}

/** The keys that identify an element. Versions and keys have no name, so each entry that they write counts. */
function identitiesOf({ catalogue: { labels }, spec }: LinkedStep, values: JsonObject): readonly string[] {
  const identity = labels?.identityOf(spec.resourceType, values) ?? '';
  const entries = labels?.entriesOf?.(spec.resourceType, values) ?? [];
  return entries.length === 0 ? [identity] : entries.map((entry) => `${identity} ${entry}`);
}

function recordedIdentities(item: LinkedStep, ownership: Ownership): readonly string[] {
  const owned = ownership.entryOf(item.declaration.urn ?? '');
  return owned === null ? [] : identitiesOf(item, objectOf(owned.lastDesired));
}

/** False if the element declares the resource that its position owns, or the loop owns nothing. */
export function mayHaveShifted(item: LinkedStep, values: ValueObject, ownership: Ownership): boolean {
  if (!isKeptByPosition(item) || ownedInLoop(item, ownership).length === 0) return false;
  return String(identitiesOf(item, displayObject(values))) !== String(recordedIdentities(item, ownership));
}

export interface LoopElement {
  readonly item: LinkedStep;
  /** The declared values, with other steps' results filled in. */
  readonly values: ValueObject;
}

/** By address, the errors of one loop: for each element that has moved, and for the element in its former position. */
export function shiftsAmong(elements: readonly LoopElement[], ownership: Ownership): ReadonlyMap<string, Diagnostic> {
  const first = elements[0]?.item;
  if (first === undefined) return new Map();
  const records = ownedInLoop(first, ownership).flatMap((owned) =>
    identitiesOf(first, objectOf(owned.lastDesired)).map((identity) => ({ identity, owned })),
  );
  const byIdentity = Map.groupBy(records, ({ identity }) => identity);
  const byUrn = new Map(elements.map(({ item }) => [item.declaration.urn, item]));
  const errors = new Map<string, Diagnostic>();
  for (const { item, values } of elements) {
    const own = recordedIdentities(item, ownership);
    const formers = identitiesOf(item, displayObject(values))
      .filter((identity) => !own.includes(identity))
      .flatMap((identity) => byIdentity.get(identity) ?? [])
      .filter(({ owned }) => !item.catalogue.labels?.areApart(item.declaration.urn ?? '', owned.urn));
    for (const { owned } of formers) {
      errors.set(item.step.address, shifted(item, `It was ${owned.step} at the last apply.`, GIVE_KEYS));
      const successor = byUrn.get(owned.urn);
      if (successor === undefined || errors.has(successor.step.address)) continue;
      const fact = `That position owns the resource of the element that is ${localAddress(item.step)} now.`;
      errors.set(successor.step.address, shifted(successor, fact, GIVE_KEYS));
    }
  }
  return errors;
}

/** The error if the resource `owned` at the element's position has another name than the step declares. */
export function whyOtherName(item: LinkedStep, owned: Owned | null): Diagnostic | null {
  if (!isKeptByPosition(item)) return null;
  const [recorded, declared] = [objectOf(owned?.lastDesired)['name'], item.declaration.desired['name']];
  if (typeof recorded !== 'string' || typeof declared !== 'string' || recorded === declared) return null;
  const hint = `Give every element a key, such as "key: ${recorded}", and apply that first.`;
  return shifted(item, `That position owns ${recorded}, not ${declared}.`, hint);
}

function shifted({ step: { address, source } }: LinkedStep, fact: string, hint: string): Diagnostic {
  return blockedBy('loop_without_keys', `${BY_POSITION} ${fact}`, { address, source, hint });
}
