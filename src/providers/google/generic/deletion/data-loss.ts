import { type Diagnostic, diagnostic, shortList } from '../../../../core/diagnostics.ts';
import type { Observation, PresentObservation } from '../../../../core/steps/resource.ts';
import { objectOf } from '../../../../core/values/value.ts';
import type { Reads } from '../../reads/reads.ts';
import { ApiKind } from '../model/collections.ts';
import { NO_RULES } from '../model/refine.ts';
import { Resource } from '../model/resource.ts';
import { listResources } from '../read/observe.ts';
import { dataKindsNear, dataStateOf, holdsData } from './data-kinds.ts';
import { isForced, REFUSED_DELETES } from './refused-deletes.ts';

/** Warns of the data that a delete destroys. It lists the live contents, because no step may declare them. */
export async function withDataLoss(resource: Resource, seen: Observation, reads: Reads): Promise<Observation> {
  if (seen.kind !== 'present') return seen;
  return { ...seen, warnings: [...seen.warnings, ...(await dataLoss(resource, seen, reads))] };
}

async function dataLoss(resource: Resource, seen: PresentObservation, reads: Reads): Promise<Diagnostic[]> {
  const { collection, options, rules } = resource;
  const kind = `${collection.service}.${collection.kind}`;
  const state = dataStateOf(kind, objectOf(seen.resource));
  if (state.holdsData) return [alsoDeletes('the data on its disks with autoDelete', state.takesAlong)];
  const refused = REFUSED_DELETES[kind];
  const mustBeEmpty = refused?.isMereContainer === true && !isForced(refused, options);
  if (!holdsData(kind) || mustBeEmpty) return [];
  const innerKinds = dataKindsNear(kind).filter((inner) => inner.replace(/\.\w+$/, '') === kind);
  const parent = seen.id ?? resource.name;
  const contents = (await Promise.all(innerKinds.map((inner) => namesIn(parent, inner, reads)))).flat();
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
  const listed = names.length === 0 ? '' : `: ${shortList(names)}`;
  return diagnostic('CONTENTS_GO', `Deleting it also deletes ${what}${listed}.`, { severity: 'warning' });
}
