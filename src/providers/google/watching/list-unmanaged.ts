import { lastId } from '../../../core/text/last-part.ts';
import { GENERIC_KINDS } from '../actions.ts';
import { type Listed, labelsOf, type Survey, UNDECLARABLE } from '../definition/listing.ts';
import { type Found, GenericFinder } from '../inventory/generic-finder.ts';
import { genericSteps, inventoryRows, type PolicyHolder, policyHolder } from '../inventory/generic-steps.ts';
import { LISTINGS, type ListedKind, type SearchResult } from '../inventory/inventory.ts';
import { isOfManager, type SearchQuery } from '../inventory/selection.ts';
import { mayBeSecret, mayBeStrangersSecret, type SecretTest } from '../inventory/without-secrets.ts';
import { METADATA_KIND } from '../services/compute/project-metadata.ts';
import { auditNamesOf } from './audit-name-index.ts';
import { searchScope, type Unmanaged } from './unmanaged.ts';

const NOT_COPIED = `items of a project's metadata, whose values may be secret (a ${METADATA_KIND} step declares one)`;

/** The unmanaged resources of a scope for `inventory` and `import`, without those that `known` lists. Throws ReadFailed. */
export async function listUnmanaged(
  scope: string,
  survey: Survey,
  query: SearchQuery,
  known: readonly ListedKind[],
): Promise<SearchResult> {
  const listed = known.flatMap(({ kind, resources, steps }) => {
    const service = kind.replace(/\..*/, '');
    const managed = steps.filter(isOfManager).map(({ what }) => ({ service, name: what }));
    return [...resources.map(({ id, asset }) => asset ?? { service, name: id }), ...managed];
  });
  const { resources, leftOut, notSearched, refused, warnings } = await searchScope(scope, survey, query, listed);
  const byKind = Map.groupBy(resources, ({ kind, asset }) => kind ?? asset.type);
  const isSecretAt = query.selection === undefined ? mayBeStrangersSecret : mayBeSecret;
  const finder = new GenericFinder(survey, false);
  const kinds = [...byKind].map(async ([kind, group]) => ({
    kind,
    ...(await listedOf(kind, group, finder, isSecretAt)),
  }));
  const unreadKinds = [...byKind]
    .filter(([kind, group]) => GENERIC_KINDS.named(kind) !== null && group.some(({ live }) => live === undefined))
    .map(([kind]) => kind);
  const omitted = leftOut.flatMap(({ why, what }) => what.map((name) => ({ why, what: name })));
  const found = await Promise.all(kinds);
  return {
    listed: [...found, { kind: '', resources: [], steps: omitted }],
    holders: resources.flatMap(({ live }) => (live === undefined ? [] : policyHoldersOf(live))),
    notSearched: [...new Set([...unreadKinds, ...notSearched, ...finder.notSearched])],
    refused: [...refused, ...finder.refused],
    warnings,
  };
}

export function policyHoldersOf(found: Found): readonly PolicyHolder[] {
  const resource = auditNamesOf(found.list.collection.service).furtherPolicy?.(found.name, found.body);
  return [policyHolder(found), ...(resource ? [{ resource, home: found.home }] : [])];
}

async function listedOf(
  kind: string,
  group: readonly Unmanaged[],
  finder: GenericFinder,
  isSecretAt: SecretTest,
): Promise<Listed> {
  const names = new Set(group.map(({ name }) => name));
  const listing = LISTINGS.find(({ name }) => name === kind);
  if (listing !== undefined) {
    // Projects and folders: their steps' keys are their names.
    const { steps } = await finder.run(listing);
    return {
      resources: [],
      steps: steps.filter((step) => names.has('key' in step ? step.key : step.what.replace(/ .*/, ''))),
    };
  }
  const generic = GENERIC_KINDS.named(kind);
  const found = group.flatMap(({ live }) => live ?? []);
  const steps = generic === null ? [] : genericSteps(generic, found, isSecretAt);
  const unread = group.filter(({ live }) => live === undefined);
  const why = kind === METADATA_KIND ? NOT_COPIED : generic === null ? UNDECLARABLE : "resources that can't be read";
  return {
    resources: [
      ...inventoryRows(found),
      ...unread.map(({ name, asset }) => ({
        id: name,
        name: lastId(name),
        labels: generic === null ? labelsOf({ labels: asset.labels }) : {},
      })),
    ],
    steps: [...steps, ...unread.map(({ name }) => ({ why, what: name }))],
  };
}
