// A leftover of a deleted GKE cluster or Composer environment has its mark, and yet nothing manages it.

import { diagnostic, shortList } from '../../../core/diagnostics.ts';
import { lastId } from '../../../core/text/last-part.ts';
import { type JsonObject, listOf, textAt } from '../../../core/values/value.ts';
import type { Asset } from '../definition/audit-names.ts';
import type { ManagerLabels } from '../definition/creator-marks.ts';
import { Resource } from '../generic/model/resource.ts';
import { listResources, lookUp } from '../generic/read/observe.ts';
import { type Answer, failedRead, isApiOff, type Reads, valueOr } from '../read-kit/cached-reads.ts';
import { isClusterVolume, MANAGER_LABELS, OUTLIVES_MANAGER } from '../services/creator-marks.ts';
import { inAllLocations } from './all-locations.ts';
import { resourceNamed } from './neighbouring-resources.ts';

const NO = { kind: 'ok', value: false } as const;
const LONGEST_LABEL = 63;

/** Whether the asset is unattached, its labels name its managers, and live lists lack each of them. */
export async function isLeftover(asset: Asset, reads: Reads): Promise<Answer<boolean>> {
  const { service, name, labels, attributes, isRead } = asset;
  const managers = MANAGER_LABELS.filter(({ nameLabel }) => textAt(labels, nameLabel) !== '');
  if (managers.length === 0 || !OUTLIVES_MANAGER.test(`${service}/${name}`) || isAttached(attributes)) return NO;
  for (const manager of managers) {
    const isGone = await isManagerGone(manager, asset, reads);
    if (!valueOr(isGone, false)) return isGone;
  }
  if (isRead) return { kind: 'ok', value: true };
  // An asset search may be late, or leave the users out.
  const resource = resourceNamed(service, name);
  const read = resource && (await lookUp(resource, reads));
  return read?.kind === 'failed' ? read : { kind: 'ok', value: read?.kind === 'found' && !isAttached(read.live.body) };
}

/** A disk that a cluster has made for a volume, and that no node has attached, as far as the search has shown. */
export function isIdleVolume(asset: Asset): boolean {
  return isClusterVolume(asset) && !isAttached(asset.attributes);
}

function isAttached({ users, status }: JsonObject): boolean {
  return listOf(users).length > 0 || status === 'IN_USE';
}

async function isManagerGone(manager: ManagerLabels, asset: Asset, reads: Reads): Promise<Answer<boolean>> {
  const { service, collection, nameLabel, locationLabel, isRegional, uses } = manager;
  const region = regionIn(textAt(asset.labels, locationLabel));
  const location = (isRegional && region) || '-';
  const parent = `${asset.home}/locations/${location}`;
  const sample = resourceNamed(service, `${parent}/${collection}/any`);
  if (sample === null) return NO;
  const list = new Resource(sample.collection, { parent });
  const lists = location === '-' ? await inAllLocations(list, reads) : [{ answer: await listResources(list, reads) }];
  const isNamed = (live: JsonObject) => {
    const liveRegion = regionIn(textAt(live, 'location'));
    const isElsewhere = region !== undefined && liveRegion !== undefined && region !== liveRegion;
    return lastId(textAt(live, 'name')).slice(0, LONGEST_LABEL) === asset.labels[nameLabel] && !isElsewhere;
  };
  if (lists.flatMap(({ answer }) => valueOr(answer, [])).some((live) => isNamed(live) || uses?.(live, asset)))
    return NO;
  for (const { answer } of lists) {
    // A manager may come back with its API.
    if (answer.kind === 'failed') return isApiOff(answer) ? NO : answer;
    if (answer.unreachable?.length) {
      const why = diagnostic(
        'UNAVAILABLE',
        `Google could not reach the ${collection} in ${shortList(answer.unreachable)}.`,
      );
      return failedRead(why);
    }
  }
  return { kind: 'ok', value: true };
}

function regionIn(location: string): string | undefined {
  return /^[a-z]+-[a-z]+\d+/.exec(location)?.[0];
}
