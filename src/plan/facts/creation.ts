// Sets the keys of a fact that tell how its resource was created: the creation mark, and whether an ephemeral stack
// made it.
import { CHANGE_TRAITS } from '../../core/documents/plan.ts';
import type { ProviderFact } from '../../core/log/facts.ts';
import { claimsOn, type Owned } from '../../core/log/fold.ts';
import { type CreationMark, markInside } from '../../core/steps/creation-mark.ts';
import { displayObject } from '../../core/values/value.ts';
import { hasOtherId, namesakeOf } from '../../ownership/identity.ts';
import type { Creation } from '../../providers/lifecycle-provider.ts';
import type { DecidedStep } from '../step-run.ts';

type Making = Pick<ProviderFact, 'creation_mark' | 'ephemeral' | 'remade'>;

/**
 * The creation keys for the step's fact. `entries` are the log's entries for the step's resource. Only a create or an
 * adoption records a new creation mark; any other fact repeats the logged mark.
 */
export function creationOf(run: DecidedStep, entries: readonly Owned[], isShared: boolean): Making {
  if (!isCreate(run))
    return { ...repeatedFromLog(run, entries), ...marked(run.change === 'adopt' ? run.live?.creationMark : undefined) };
  return {
    ...marked(markInside(containersMark(run))),
    ...(isInEphemeralStack(run) && { ephemeral: true }),
    ...(isShared && { remade: true }),
  };
}

export function isCreate({ change }: DecidedStep): boolean {
  return CHANGE_TRAITS[change].write === 'create';
}

/**
 * The creation mark of the data store in which the step creates its resource, such as a database's instance. Undefined
 * unless one of the step's dependencies has created or read that store.
 */
function containersMark(run: DecidedStep): CreationMark | undefined {
  const stores = run.dependencies.filter(({ item }) => run.ownership.hasTrait(item.spec, 'holdsData'));
  const ids = stores.length === 0 ? [] : markingContainers(run);
  return stores.flatMap((store) => {
    const made = isCreate(store) && store.endedAs('changed') ? store.end?.fact : null;
    const [id, mark] = made ? [made.resource_id, made.creation_mark] : [store.liveId, store.live?.creationMark];
    return ids.includes(id ?? '') ? (mark ?? []) : [];
  })[0];
}

export function markingContainers({ ownership, item, urn, desired }: DecidedStep): readonly string[] {
  return urn === null ? [] : ownership.markingContainersOf({ ...item.spec, urn, lastDesired: displayObject(desired) });
}

/**
 * The creation keys that a new fact repeats from the log's `entries`. The logged mark is repeated even if the live
 * resource has another mark, so that the live resource still counts as a namesake.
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
 * Adds the new resource's creation mark to the fact of a create. If no answer proves that this create made the resource
 * (`isUnproven`), somebody else may have made it, so the fact does not mark it as disposable.
 */
export function asCreated(fact: ProviderFact, { creationMark, isUnproven }: Creation): ProviderFact {
  const { ephemeral: _ephemeral, ...lasting } = fact;
  return { ...(isUnproven ? lasting : fact), ...marked(creationMark) };
}

/**
 * Corrects the fact of a create that found its resource already there: removes the keys which say that the step made
 * it. The creation mark is taken from the log's `entries`, because the live resource may be a namesake.
 */
export function asNotCreated(fact: ProviderFact, entries: readonly Owned[] = []): ProviderFact {
  const { ephemeral: _ephemeral, remade: _remade, creation_mark: _mark, ...found } = fact;
  return { ...found, ...marked(entries.flatMap((one) => one.creationMark ?? [])[0]) };
}

function marked(mark: CreationMark | undefined): Making {
  return mark === undefined ? {} : { creation_mark: mark };
}
