// Sets the keys of a fact that tell how its resource was created: the UID, and whether an ephemeral stack made it.
import { CHANGE_TRAITS } from '../../core/documents/plan.ts';
import type { ProviderFact } from '../../core/log/facts.ts';
import { claimsOn, type Owned } from '../../core/log/fold.ts';
import { type CreationMark, isMarkInside, markInside } from '../../core/steps/creation-mark.ts';
import { displayObject } from '../../core/values/value.ts';
import { hasOtherId, namesakeOf, type Ownership } from '../../ownership/identity/resource-index.ts';
import { appliedProtect, hasAppliedProtect } from '../../ownership/protection/protection.ts';
import type { Creation } from '../../providers/write-records.ts';
import type { DecidedStep } from '../step-run.ts';
import { containerOfPart } from './unwritten-parts.ts';

type Making = Pick<ProviderFact, 'creation_mark' | 'ephemeral' | 'remade' | 'default_protection'>;

/**
 * The keys of the step's fact that tell how its resource was created:
 * - `creation_mark`, such as a uid, tells the resource from a later resource of the same name. An adoption records the
 *   live mark. A create has at most its container's mark here, and gets its own in `asCreated`. Any other fact repeats
 *   the mark of `entries`, the log's entries for the resource, or records the live mark if they have none.
 * - `ephemeral` says that an ephemeral stack created the resource, and is still ephemeral.
 * - `remade` is set for a create of a resource that other stacks claim or once claimed (`isShared`).
 * - `default_protection` keeps a new resource from inheriting the `protect` of an earlier one.
 */
export function creationOf(run: DecidedStep, entries: readonly Owned[], isShared: boolean): Making {
  if (!isCreate(run)) {
    const [logged, live] = [repeatedFromLog(run, entries), run.live?.creationMark];
    if (run.change === 'adopt') return { ...logged, ...marked(live) };
    // The logged mark of an unwritten part is that of an earlier container.
    if (run.isUnwrittenPart) return { ...logged, ...marked(live ?? markInside(containersMark(run))) };
    return { ...marked(logged.creation_mark ?? live ?? markInside(containersMark(run))), ...logged };
  }
  return {
    ...marked(markInside(containersMark(run))),
    ...(isInEphemeralStack(run) && { ephemeral: true }),
    ...(isShared && { remade: true }),
    ...(endsEarlierProtection(run, entries) && { default_protection: true }),
  };
}

/** Whether a new resource must be kept from inheriting the `protect` that the log has for an earlier one. */
function endsEarlierProtection({ item, ownership, urn }: DecidedStep, entries: readonly Owned[]): boolean {
  if (item.step.protect !== null || urn === null) return false;
  const isOfClaim = entries.flatMap(claimsOn).some(({ protect }) => protect !== undefined);
  return isOfClaim || [{ urn }, ...entries].some((one) => hasAppliedProtect(ownership, one.urn));
}

export function isCreate({ change }: DecidedStep): boolean {
  return CHANGE_TRAITS[change].write === 'create';
}

/**
 * The UID, such as the creation time, of a container of the step's resource: for a database, its instance's. Undefined
 * unless the resource can't outlive that container, and the step depends on a step that has created or read it. A
 * built-in part with a secret also takes the mark from the log, so that a later plan notices a new container.
 */
function containersMark(run: DecidedStep): CreationMark | undefined {
  const { ownership, dependencies } = run;
  const lenders = dependencies.filter(({ item }) => ownership.lendsMark(item.spec, true));
  const ids = lenders.length === 0 ? [] : markingContainers(run);
  const [lent] = lenders.flatMap((lender) => {
    const made = isCreate(lender) && lender.endedAs('changed') ? lender.end?.fact : null;
    const [id, mark] = made ? [made.resource_id, made.creation_mark] : [lender.liveId, lender.live?.creationMark];
    const depth = ids.indexOf(id ?? '');
    const isOwnMark = mark !== undefined && !isMarkInside(mark);
    const isContainer = depth >= 0 && ownership.mayContain(lender.item.spec, placedOf(run));
    return isContainer && isOwnMark && ownership.lendsMark(lender.item.spec, depth === 0) ? mark : [];
  });
  if (lent !== undefined || run.item.step.secrets === undefined || run.urn === null) return lent;
  return ownership.hasTrait(run.item.spec, 'mayBeBuiltInPart')
    ? containerOfPart(ownership, placedOf(run))?.creationMark
    : undefined;
}

export function markingContainers(run: DecidedStep): readonly string[] {
  return run.urn === null ? [] : run.ownership.markingContainersOf(placedOf(run));
}

export function placedOf({ item, urn, desired }: DecidedStep) {
  return { ...item.spec, urn: urn ?? '', lastDesired: displayObject(desired) };
}

/**
 * The `creation_mark` and `ephemeral` keys that a new fact repeats from `entries`, the log's entries for the resource.
 * Entries with another cloud id than the live resource's are ignored. The logged mark is repeated even if the live mark
 * differs, so that later runs still see that somebody has made the resource anew. `ephemeral` is repeated only while
 * the stack is ephemeral.
 */
function repeatedFromLog(run: DecidedStep, entries: readonly Owned[]): Making {
  const known = entries.filter((entry) => !hasOtherId(entry, run.observation));
  const [first] = [...known.filter(({ urn }) => urn === run.urn), ...known].flatMap((one) => one.creationMark ?? []);
  const staysDisposable = isInEphemeralStack(run) && wasMadeWhileEphemeral(run, entries);
  return { ...marked(first), ...(staysDisposable && { ephemeral: true }) };
}

export function isInEphemeralStack({ ownership, stack }: DecidedStep): boolean {
  return ownership.model.isEphemeral?.(stack) === true;
}

export function wasMadeWhileEphemeral(run: DecidedStep, entries: readonly Owned[]): boolean {
  const own = entries.filter((entry) => namesakeOf(entry, run.observation) === null);
  return own.flatMap(claimsOn).some(({ stack, isEphemeral }) => stack === run.stack && isEphemeral === true);
}

/**
 * Returns the fact of a create with the new resource's `creationMark`, such as its uid. If no response proves that this
 * create made the resource (`isUnproven`), somebody else may have made it. The fact then loses its `ephemeral` key, so
 * that the resource keeps its default protection.
 */
export function asCreated(fact: ProviderFact, { creationMark, isUnproven }: Creation): ProviderFact {
  const { ephemeral: _ephemeral, ...lasting } = fact;
  return { ...(isUnproven ? lasting : fact), ...marked(creationMark) };
}

/**
 * Corrects the fact of a create that found its resource already there: removes the keys which say that the step made
 * the resource. A UID in the log's `entries` wins over the `live` one, so that a resource that was recreated out of
 * band is still recognised as such.
 */
export function asNotCreated(
  fact: ProviderFact,
  ownership: Ownership,
  entries: readonly Owned[] = [],
  live?: CreationMark,
): ProviderFact {
  const { ephemeral: _ephemeral, remade: _remade, default_protection: isReset, ...found } = fact;
  const reset = isReset && appliedProtect(ownership, fact.urn) === false && { default_protection: true };
  return { ...found, ...reset, ...marked(entries.flatMap((one) => one.creationMark ?? [])[0] ?? live) };
}

function marked(mark: CreationMark | undefined): Making {
  return mark === undefined ? {} : { creation_mark: mark };
}
