import { contentsWarning } from '../../../../core/diagnostics.ts';
import type { PresentObservation } from '../../../../core/steps/action-spec.ts';
import { type Assessment, NO_OBJECTION } from '../../../../core/steps/write-assessment.ts';
import { objectOf } from '../../../../core/values/value.ts';
import { lossesUnread } from '../../../kit/losses.ts';
import { discovery, ReadFailed, together } from '../../../kit/reader-support.ts';
import { isApiOff, type Reads } from '../../read-kit/cached-reads.ts';
import { ApiKind } from '../model/collections.ts';
import { NO_RULES } from '../model/kind-rules.ts';
import { isForced } from '../model/refused-delete.ts';
import { Resource } from '../model/resource.ts';
import { listResources } from '../read/observe.ts';
import { NO_SUCH_LIST } from './blocking-contents.ts';
import { dataStateOf } from './data-state.ts';

/**
 * Warns of the data that a delete destroys. It lists the live resources of `innerKinds`, because no step may declare
 * them.
 */
export async function dataLoss(
  { name, options, rules }: Resource,
  seen: PresentObservation,
  innerKinds: readonly string[],
  reads: Reads,
): Promise<Assessment> {
  const { holdsData, refused, takesAlong, versions } = rules.deletion;
  const state = dataStateOf(rules, objectOf(seen.resource));
  if (takesAlong !== undefined && state.holdsData) return alsoDeletes(takesAlong.words, state.takesAlong);
  if (state.loses !== undefined) return alsoDeletes(state.loses, []);
  const mustBeEmpty = refused?.isMereContainer === true && !isForced(refused, options);
  if (holdsData !== true || mustBeEmpty || state.storesNothing) return NO_OBJECTION;
  const kinds = versions === undefined ? innerKinds : [versions];
  const read = await discovery(() => together(kinds.map((inner) => contentsIn(seen.id ?? name, inner, reads))));
  if (read.kind === 'failed') return lossesUnread('data', read.why);
  const contents = read.found.flat();
  const lostParts = contents.flatMap((one) => (one.isReviewed ? one.name : []));
  const names = versions === undefined ? contents.map((one) => one.name) : [];
  const refinementWarns = names.length === 0 && rules.deletion.alsoDeletes !== undefined;
  return { ...(refinementWarns ? NO_OBJECTION : alsoDeletes('its data', names)), lostParts };
}

/** No permission is known for these lists, so a pipeline's planner gets none. */
const UNLISTED_BY_PLANNER = ['file.instances.shares', 'file.volumePools.volumes'];

/** Throws ReadFailed. An automated backup comes and goes by itself, so it would make each overnight review stale. */
async function contentsIn(parent: string, kind: string, reads: Reads) {
  const inner = Resource.find(new ApiKind(kind, () => NO_RULES), { parent });
  if (inner === null) return [];
  const listed = await listResources(inner, reads);
  const isListedByPlanner = !UNLISTED_BY_PLANNER.includes(kind);
  if (listed.kind === 'failed') {
    if (isListedByPlanner && !NO_SUCH_LIST.has(listed.status) && !isApiOff(listed)) throw new ReadFailed(listed.why);
    return [];
  }
  return listed.value.map((item) => ({
    name: inner.nameOf(item).split('/').slice(-2).join('/'),
    isReviewed: isListedByPlanner && item['type'] !== 'AUTOMATED',
  }));
}

function alsoDeletes(what: string, names: readonly string[]): Assessment {
  const warning = contentsWarning(`Deleting it also deletes ${what}${names.length === 0 ? '' : ': '}`, names);
  return { obstacles: [], warnings: [warning] };
}
