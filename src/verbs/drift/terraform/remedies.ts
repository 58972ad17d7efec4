import type { UnmanagedField } from '../../../core/changes/change.ts';
import { differencesOf } from '../../../core/changes/differences.ts';
import type { ChangedPlace, DriftEntry, DriftReport, TerraformRemedies } from '../../../core/documents/reports.ts';
import type { ParentList } from '../../../core/documents/terraform-records.ts';
import { showsHidden } from '../../../core/news/findings.ts';
import { isAtOrBelow, isRelated, valueAt, withoutPositions } from '../../../core/value-paths.ts';
import { listOf, objectOf } from '../../../core/values/value.ts';
import type { CheckRequest } from '../request.ts';
import type { StateClaim, StateClaims } from './claims.ts';

/**
 * The data for the advice on a changed or deleted resource: its parts, and safe entries of `ignore`. `name` is its
 * address or its URN.
 */
export function remediesOf(
  entry: DriftEntry,
  { lists, written, writers = [], owned, place }: StateClaim,
  name: string,
  { catalogues, strict }: CheckRequest,
): TerraformRemedies | undefined {
  const { drift, ignored, ignored_fields, unmanaged_fields, why } = entry;
  if (ignored !== null || (drift !== 'missing' && drift !== 'modified')) return undefined;
  const declared = differencesOf(entry);
  const counted = unmanaged_fields.filter(({ verdict }) => strict || verdict === 'drift');
  const paths = new Set([...[...declared, ...counted].map(({ path }) => path), ...(why === null ? [] : ['state'])]);
  const fields = [...paths].filter((path) => !Object.keys(ignored_fields).some((field) => isAtOrBelow(path, field)));
  const removed = counted.filter(({ actual }) => actual === null);
  const differs = (list: string) =>
    drift === 'missing' || [...declared, ...removed].some(({ path }) => isRelated(path, list));
  const isElement = ({ path, actual }: UnmanagedField) =>
    actual !== null && path.endsWith(']') && written.some((list) => isAtOrBelow(path, list.path));
  const shrunk = lists.filter(
    (list) => !list.isInline && !written.some(({ path }) => path === list.path) && hasShrunk(entry, list),
  );
  const dangerous = [
    ...unmanaged_fields.flatMap(({ path, danger }) => (danger === null ? [] : path)),
    ...(entry.dangers ?? []).flatMap(({ path, furtherPaths = [] }) => [path ?? [], furtherPaths].flat()),
    ...lists.flatMap(({ path, opens }) => (opens === undefined ? [] : path)),
  ].map(withoutPositions);
  const catalogue = catalogues.get(owned.provider);
  // An entry also hides each later change of its field.
  const isSafe = (path: string) =>
    catalogue?.mayBeDangerous(owned.resourceType, path) === false && !dangerous.some((one) => isRelated(one, path));
  const ofFields = fields
    .filter((field) => !showsHidden(field) && isSafe(withoutPositions(field)))
    .map((field) => ({ urn: name, field }));
  // An apply makes a missing resource again, and its entry then hides all its fields. Those of a grant can't change.
  const isGrant = catalogue?.traitsOf(owned.resourceType).isGrant;
  const ofResource = isGrant || Object.keys(objectOf(entry.desired)).every(isSafe) ? [{ urn: name }] : [];
  const ofWriters = writers
    .filter((one) => drift === 'missing' || one.paths.some((path) => fields.some((field) => isRelated(field, path))))
    .map(({ address }) => ({ state: place.state, address }));
  return {
    shrunkLists: shrunk.map(({ path }) => path).filter((path) => fields.some((field) => isRelated(field, path))),
    parts: written
      .flatMap(({ path, parts }) => (differs(path) ? parts : []))
      .filter((part) => part.ignored === null)
      .map(({ state, address }) => ({ state, address }))
      .concat(ofWriters),
    hasStranger: counted.some(isElement),
    ignores: drift === 'missing' ? ofResource : ofFields,
  };
}

/** The resources that an untargeted command of Terraform's may change or refresh. */
export function changedPlacesOf(
  { resources, grants = [] }: DriftReport,
  states: readonly StateClaims[],
): readonly ChangedPlace[] {
  const changed = resources.filter(
    ({ drift, unmanaged_fields, deployedBy }) =>
      drift !== 'in_sync' || unmanaged_fields.length > 0 || deployedBy !== undefined,
  );
  const places = [
    ...[...changed, ...grants].flatMap(({ terraform }) => (terraform ? [terraform, ...(terraform.also_in ?? [])] : [])),
    ...changed.flatMap(({ remedies }) => remedies?.parts ?? []),
  ];
  return states.flatMap(({ name: state, dependencies }) => {
    const addresses = [...new Set(places.flatMap((place) => (place.state === state ? place.address : [])))];
    const needs = addresses.flatMap((user) => dependencies.get(user)?.map((block) => ({ user, block })) ?? []);
    const byBlock = Map.groupBy(needs, ({ block }) => withoutPositions(block));
    return addresses.map((address) => ({
      state,
      address,
      neededBy: byBlock.get(withoutPositions(address))?.map(({ user }) => user) ?? [],
    }));
  });
}

function hasShrunk({ desired, actual }: DriftEntry, { path }: ParentList): boolean {
  return listOf(valueAt(objectOf(actual), path)).length < listOf(valueAt(objectOf(desired), path)).length;
}
