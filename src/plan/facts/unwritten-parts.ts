// A built-in part, such as a database's user `postgres`, exists as soon as its container does. So no read shows whether
// it has got its step's password, and only the log can tell. A part is unwritten if a stack has created its container,
// and no stack has a fact of the part since.

import { type Owned, wasCreated } from '../../core/log/fold.ts';
import { isOtherMark, markInside } from '../../core/steps/creation-mark.ts';
import { holdsHidden } from '../../core/values/redaction-marks.ts';
import { displayObject } from '../../core/values/value.ts';
import type { OpenIntent } from '../../eventlog/event-log.ts';
import { namesakeOf, type Ownership, type Placed } from '../../ownership/identity/resource-index.ts';
import type { StepRun } from '../step-run.ts';

/** The log's entry of the container that has brought `part` along. */
export function containerOfPart(ownership: Ownership, part: Placed): Owned | undefined {
  const [id] = ownership.containersOf(part);
  return ownership.containerWithId(part, id).find((container) => isPartOf(ownership, part, container));
}

function isPartOf({ catalogues }: Ownership, part: Placed, container: Placed): boolean {
  return catalogues.get(part.provider)?.deletion.isBuiltInPart(part, container) === true;
}

/** Whether the log shows `part` as unwritten. Always false for a part without a secret. */
export function isUnwritten(ownership: Ownership, part: Placed): boolean {
  const container = holdsHidden(part.lastDesired) ? containerOfPart(ownership, part) : undefined;
  if (container === undefined || !wasCreated(container)) return false;
  const fact = newestFactOf(ownership, part);
  return fact === undefined || isOtherMark(fact.creationMark, markInside(container.creationMark));
}

/** A part that was given up keeps its password. One that was deleted has none. */
function newestFactOf(ownership: Ownership, { urn }: Placed): Pick<Owned, 'creationMark'> | undefined {
  const ended = ownership.model.tombstones.get(urn);
  return ownership.entryOf(urn) ?? (ended?.forgotten === true ? ended : undefined);
}

/** The same for a step that is about to be read. It also counts a container whose create was interrupted. */
export function isUnwrittenPart(run: StepRun, openIntents: ReadonlyMap<string, OpenIntent>): boolean {
  const { item, urn, ownership } = run;
  const { secrets, knownDesired } = item.step;
  if (secrets === undefined || knownDesired !== null || run.kind !== 'ensure' || item.reconcile === 'adopt')
    return false;
  if (urn === null) return false;
  const part = { ...item.spec, urn, lastDesired: displayObject(run.desired) };
  const [id] = ownership.containersOf(part);
  const container = run.dependencies.find(
    (other) => other.liveId === id && ownership.mayContain(other.item.spec, part),
  );
  if (container === undefined) return isUnwritten(ownership, part) || isOfOpenCreate(ownership, part, openIntents);
  // The container's step has settled its own interrupted create, and has seen whether somebody made it anew.
  if (namesakeOf(container.owned, container.observation) !== null) return false;
  return isUnwritten(container.settlement === null ? ownership : container.ownership, part);
}

/** Another stack's run, or one with another `--target`, has died while it created the container. */
function isOfOpenCreate(ownership: Ownership, part: Placed, openIntents: ReadonlyMap<string, OpenIntent>): boolean {
  if (!ownership.hasTrait(part, 'mayBeBuiltInPart') || newestFactOf(ownership, part) !== undefined) return false;
  return [...openIntents.values()].some(
    ({ intent }) => intent.operation === 'create' && isPartOf(ownership, part, placedBy(intent)),
  );
}

export function placedBy({ provider_fact: fact }: OpenIntent['intent']): Placed {
  return { urn: fact.urn, provider: fact.provider, resourceType: fact.resource_type, lastDesired: fact.desired };
}
