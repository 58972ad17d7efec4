// All that the engine learns of an unmanaged resource, from what the search has read anyway.

import { VARIANT_FIELDS } from '../../../core/documents/authors-and-unmanaged.ts';
import { objectOf, omit, textAt } from '../../../core/values/value.ts';
import { reportedLabels, summaryOf } from '../../kit/summary.ts';
import type { FoundResource } from '../../watcher-port.ts';
import { RULE_BOOK } from '../actions.ts';
import { Resource } from '../generic/model/resource.ts';
import { withoutLiveSecrets } from '../generic/secrets/live-secrets.ts';
import { hasDelete } from '../generic/write/in-place-changes.ts';
import { isContainer, policyResource, takesGrants } from '../iam/requests.ts';
import { shownLabels } from '../inventory/generic-steps.ts';
import { creationTimeIn } from '../read-kit/creation-time.ts';
import { policyHoldersOf } from './list-unmanaged.ts';
import type { Unmanaged } from './unmanaged.ts';
import { usageOf } from './usage.ts';

/** Every kind's summary ends in its state, unless that is the usual one. */
const STATE = '{state:state}, {status:state}, {disabled:flag}';

export function foundResource(found: Unmanaged): FoundResource {
  const { urn, name, kind, asset, live, isUnread, parts = [], summary = null, dangers } = found;
  const createdAt = creationTimeIn(live?.body ?? null) ?? asset.createdAt;
  const madeAt = createdAt ?? issuedAt(found);
  const finding = { about: 'unmanaged', type: asset.service, id: asset.name, scope: asset.home, createdAt } as const;
  const variant = live && Object.fromEntries(VARIANT_FIELDS.map((key) => [key, textAt(live.body, key)]));
  const fields = () => (live ? objectOf(withoutLiveSecrets(live.body, live.list.schema)) : isUnread ? null : {});
  const holders = live
    ? policyHoldersOf(live).map(({ resource }) => resource)
    : [policyResource(`//${asset.service}.googleapis.com/${asset.name}`)];
  const policies = holders.filter((one) => isContainer(one) || takesGrants(one));
  const labels = peoplesLabels(found);
  return {
    urn,
    name,
    kind,
    variant,
    cloudId: asset.name,
    home: asset.home,
    finding,
    fields,
    ...(!live && !isUnread && { billedFields: () => asset.attributes }),
    policies,
    parts: parts.map(foundResource),
    created_at: madeAt === undefined ? null : new Date(madeAt).toISOString(),
    summary: live ? summaryOf(`${RULE_BOOK.ofKind(kind ?? '').summary ?? ''}, ${STATE}`, live.body) : summary,
    labels,
    dangers,
    isUnread,
    isUndeletable: isUndeletable(found),
    isUnimportable: found.isUnimportable === true,
    usage: () => usageOf(found, labels),
  };
}

function isUndeletable({ urn, name, live }: Unmanaged): boolean {
  if (urn === null || isContainer(name)) return true;
  return live !== undefined && !hasDelete(new Resource(live.list.collection, { name }));
}

/** An account's key has no creation time, but says since when it is valid. */
function issuedAt({ live }: Unmanaged): number | undefined {
  const field = live?.list.rules.secrets.issued?.createdAt;
  return (field && Date.parse(textAt(live.body, field))) || undefined;
}

/** If a kind has `userLabels`, its `labels` are settings, such as a channel's webhook. */
function peoplesLabels({ asset, live }: Unmanaged): Readonly<Record<string, string>> {
  if (live === undefined) return reportedLabels(asset.labels);
  const settings = live.list.schema.has('userLabels') ? ['labels'] : [];
  return reportedLabels(shownLabels(omit(live.body, settings), live.list)['labels']);
}
