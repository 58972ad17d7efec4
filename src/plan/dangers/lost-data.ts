// A create brings back a deleted resource's settings, but never its data.
import type { Danger } from '../../core/changes/dangers.ts';
import type { Owned } from '../../core/log/fold.ts';
import type { Observation } from '../../core/steps/action-spec.ts';
import type { ProviderCatalogue } from '../../core/steps/catalogue.ts';
import { displayObject, isJsonObject, type JsonObject, objectOf } from '../../core/values/value.ts';
import type { Ownership } from '../../ownership/identity/resource-index.ts';
import type { PlannedStep } from '../step-run.ts';

type Applied = Pick<Owned, 'provider' | 'resourceType' | 'lastDesired'>;

/** Whether the delete of a resource with these live fields is the danger `data-loss`. */
export function deleteLosesData(catalogue: ProviderCatalogue, resourceType: string, live: JsonObject): boolean {
  const { holdsData, losesData, takesContents } = catalogue.traitsOf(resourceType);
  const { storesNothing, loses } = catalogue.deletion.dataStateOf(resourceType, live);
  return (holdsData && !storesNothing) || losesData || takesContents || loses !== undefined;
}

/** Whether the resource had data when it was last applied. A BigQuery view has none. */
export function storesData(ownership: Ownership, resource: Applied): boolean {
  const { provider, resourceType, lastDesired } = resource;
  const state = ownership.catalogues.get(provider)?.deletion.dataStateOf(resourceType, objectOf(lastDesired));
  return (ownership.holdsData(resource) || ownership.hasTrait(resource, 'losesData')) && !state?.storesNothing;
}

/** Whether the read shows that a data store is gone, and that the cloud can't undelete it. */
export function hasLostData(ownership: Ownership, resource: Applied, seen: Observation | null): boolean {
  if (seen?.kind !== 'absent' || seen.warnings?.some(({ code }) => code === 'RESTORES')) return false;
  // Such a machine's data is on disks that are resources of their own.
  if (ownership.hasTrait(resource, 'takesOthersAlong') && !ownership.holdsData(resource)) return false;
  return storesData(ownership, resource);
}

const outside = (text: string) => ({ kind: 'outside-change', path: null, text }) as const;

const EMPTY: readonly Danger[] = [
  {
    kind: 'starts-empty',
    path: null,
    text: 'it was deleted outside, and the new one has none of its data. If there is a backup, restore it first',
  },
  { ...outside('it was deleted outside, and is created again without its data'), isOnlyInJson: true },
];
const FROM_SOURCE = outside(
  'it was deleted outside, and the new one has only the data of its source. If there is a newer backup, restore it first',
);
const NEW_VERSION = outside('it was removed outside, and a new version is added');

/** The dangers of creating a data store or a secret that was deleted outside. Null for any other step. */
export function dangersOfLostData(run: PlannedStep): readonly Danger[] | null {
  if (!wasDeletedOutside(run)) return null;
  const { item, desired, dependencies } = run;
  // A secret's version takes its value from its step. If the secret is gone too, that one's danger tells of the loss.
  if (item.spec.secrets?.hasPayload) {
    if (dependencies.some(({ change }) => change === 'replace')) return null;
    return [dependencies.some(recreatesStore) ? { ...NEW_VERSION, isOnlyInJson: true } : NEW_VERSION];
  }
  if (!recreatesStore(run)) return null;
  return item.catalogue.deletion.namesSource(displayObject(desired)) ? [FROM_SOURCE] : EMPTY;
}

function recreatesStore(run: PlannedStep): boolean {
  const { ownership, item, recorded, observation } = run;
  return wasDeletedOutside(run) && hasLostData(ownership, { ...item.spec, lastDesired: recorded }, observation);
}

/**
 * Whether the step creates a resource that the log has. A replacement of its container can't be the cause, because a
 * container with declared contents is never replaced.
 */
function wasDeletedOutside(run: PlannedStep): boolean {
  return run.change === 'create' && run.present === false && isJsonObject(run.recorded);
}
