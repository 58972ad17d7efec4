import { contentsWarning, type Diagnostic } from '../../../../core/diagnostics.ts';
import type { PresentObservation } from '../../../../core/steps/action-spec.ts';
import { objectOf } from '../../../../core/values/value.ts';
import type { Reads } from '../../read-kit/cached-reads.ts';
import { ApiKind } from '../model/collections.ts';
import { NO_RULES } from '../model/kind-rules.ts';
import { isForced } from '../model/refused-delete.ts';
import { Resource } from '../model/resource.ts';
import { listResources } from '../read/observe.ts';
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
): Promise<Diagnostic[]> {
  const { holdsData, refused, takesAlong } = rules.deletion;
  const state = dataStateOf(rules, objectOf(seen.resource));
  if (takesAlong !== undefined && state.holdsData) return [alsoDeletes(takesAlong.words, state.takesAlong)];
  if (state.loses !== undefined) return [alsoDeletes(state.loses, [])];
  const mustBeEmpty = refused?.isMereContainer === true && !isForced(refused, options);
  if (holdsData !== true || mustBeEmpty || state.storesNothing) return [];
  const contents = (await Promise.all(innerKinds.map((inner) => namesIn(seen.id ?? name, inner, reads)))).flat();
  const refinementWarns = contents.length === 0 && rules.deletion.alsoDeletes !== undefined;
  return refinementWarns ? [] : [alsoDeletes('its data', contents)];
}

/** Empty if they can't be listed: the warning then names nothing. */
async function namesIn(parent: string, kind: string, reads: Reads): Promise<readonly string[]> {
  const inner = Resource.find(new ApiKind(kind, () => NO_RULES), { parent });
  if (inner === null) return [];
  const listed = await listResources(inner, reads);
  return listed.kind === 'ok' ? listed.value.map((item) => inner.nameOf(item).split('/').slice(-2).join('/')) : [];
}

function alsoDeletes(what: string, names: readonly string[]): Diagnostic {
  return contentsWarning(`Deleting it also deletes ${what}${names.length === 0 ? '' : ': '}`, names);
}
