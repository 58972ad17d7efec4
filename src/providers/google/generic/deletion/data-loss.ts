import { contentsWarning } from '../../../../core/diagnostics.ts';
import type { PresentObservation } from '../../../../core/steps/action-spec.ts';
import { type Assessment, joinAssessments, NO_OBJECTION } from '../../../../core/steps/write-assessment.ts';
import { objectOf } from '../../../../core/values/value.ts';
import { lossesUnread } from '../../../kit/losses.ts';
import { discovery, ReadFailed, together } from '../../../kit/reader-support.ts';
import { isApiOff, type Reads } from '../../read-kit/cached-reads.ts';
import { ApiKind } from '../model/collections.ts';
import { NO_RULES, type Rules } from '../model/kind-rules.ts';
import { isForced } from '../model/refused-delete.ts';
import { Resource } from '../model/resource.ts';
import { listResources } from '../read/observe.ts';
import { NO_SUCH_LIST } from './blocking-contents.ts';
import { dataStateOf } from './data-state.ts';

export interface InnerKind {
  readonly kind: string;
  readonly deletion?: Pick<Rules['deletion'], 'isUnlistedByPlanner'>;
}

/**
 * Warns of the data that a delete destroys. It lists the live resources of `innerKinds`, because no step may declare
 * them.
 */
export async function dataLoss(
  { name, options, rules }: Resource,
  seen: PresentObservation,
  innerKinds: readonly InnerKind[],
  reads: Reads,
): Promise<Assessment> {
  const { holdsData, refused, takesAlong } = rules.deletion;
  const state = dataStateOf(rules, objectOf(seen.resource));
  if (takesAlong !== undefined && state.holdsData) return alsoDeletes(takesAlong.words, state.takesAlong);
  if (state.loses !== undefined) return alsoDeletes(state.loses, []);
  const mustBeEmpty = refused?.isMereContainer === true && !isForced(refused, options);
  if (holdsData !== true || mustBeEmpty || state.storesNothing) return NO_OBJECTION;
  const { names, assessment } = await lostContents(seen.id ?? name, innerKinds, reads);
  const refinementWarns = names.length === 0 && rules.deletion.alsoDeletes !== undefined;
  return refinementWarns ? assessment : joinAssessments(alsoDeletes('its data', names), assessment);
}

/** The names of the resources of these kinds in `parent`, and the digest's share of them. */
export async function lostContents(parent: string, kinds: readonly InnerKind[], reads: Reads) {
  const read = await discovery(() => together(kinds.map((kind) => contentsIn(parent, kind, reads))));
  if (read.kind === 'failed') return { names: [], assessment: lossesUnread('data', read.why) };
  const contents = read.found.flat();
  const lostParts = contents.flatMap(({ name, isReviewed }) => (isReviewed ? name : []));
  return { names: contents.map(({ name }) => name), assessment: { ...NO_OBJECTION, lostParts } };
}

/** Throws ReadFailed. An automated backup comes and goes by itself, so it would make each overnight review stale. */
async function contentsIn(parent: string, { kind, deletion }: InnerKind, reads: Reads) {
  const inner = Resource.find(new ApiKind(kind, () => NO_RULES), { parent });
  if (inner === null) return [];
  const listed = await listResources(inner, reads);
  const isListedByPlanner = !deletion?.isUnlistedByPlanner;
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
