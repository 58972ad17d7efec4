// An unmanaged resource as the graph of uses takes it.
import type { Identified } from '../../../core/steps/action-spec.ts';
import { type JsonObject, listAt, objectOf, omit, textAt } from '../../../core/values/value.ts';
import type { Usage } from '../../watcher-port.ts';
import { collectionOf } from '../definition/audit-names.ts';
import { dataStateOf } from '../generic/deletion/data-state.ts';
import { occupantNamed } from '../generic/model/refused-delete.ts';
import { Resource } from '../generic/model/resource.ts';
import { isContainer, splitFullName } from '../iam/requests.ts';
import type { Found } from '../inventory/generic-finder.ts';
import { importedFields } from '../inventory/generic-steps.ts';
import { resourceNamed } from '../inventory/neighbouring-resources.ts';
import { withoutUsers } from '../link/runtime-needs.ts';
import { cloudKnowsUsers, familyNameOf, isUsedByResources } from '../services/unmanaged-uses.ts';
import { projectOf, relativeName } from '../tables/names.ts';
import { auditNamesOf } from './audit-name-index.ts';
import type { Unmanaged } from './unmanaged.ts';

const TERRAFORM_LABEL = 'goog-terraform-provisioned';
/** The top-level fields that name the resource itself, or the one that it was once copied from. */
const NO_USE =
  /^(dataset|table|routine|model)Reference$|^source(Disk|Snapshot|InstantSnapshot|Image|MachineImage|Instance)(Id)?$/;

export function usageOf({ urn, name, kind, live, asset, input = {} }: Unmanaged, labels: JsonObject): Usage | null {
  if (urn === null || kind === null) return null;
  const identity = live === undefined ? input : identityOf(kind, name, live);
  const isUsable = isUsedByResources(kind, live?.list.rules.deletion.holdsData === true);
  const isHome = isContainer(name);
  return {
    resource: live ? asFact(kind, name, live, urn) : { urn, resourceType: kind, resourceId: name, lastDesired: input },
    identity,
    live: live?.body ?? {},
    ...(live && {
      familyName: familyNameOf(kind, live.body),
      alsoDeletes: live.list.rules.deletion.alsoDeletes ?? dataStateOf(live.list.rules, live.body).loses,
    }),
    along: live === undefined ? [] : takenAlong(live),
    listedUsers: live === undefined ? [] : listedUsers(live),
    isHome,
    canBeUsed: isUsable && !isHome,
    cloudKnowsUsers: cloudKnowsUsers(kind),
    hasUnseenUsers: false,
    terraformLabel: TERRAFORM_LABEL in { ...asset.labels, ...labels } ? TERRAFORM_LABEL : null,
  };
}

/** Its URN has its name, since two resources may share one that has their title. */
export function asFact(kind: string, name: string, live: Found, otherUrn = name): Identified {
  const urn = new Resource(live.list.collection, { name }).urn ?? otherUrn;
  return {
    urn,
    resourceType: kind,
    resourceId: name,
    lastDesired: { ...settingsOf(live), ...identityOf(kind, name, live) },
  };
}

function identityOf(kind: string, name: string, { list }: Found): JsonObject {
  return { ...importedFields(kind, {}, list), name };
}

function settingsOf({ body, list }: Found): JsonObject {
  const settings = withoutUsers(objectOf(list.schema.writablePart(body)));
  return omit(
    settings,
    Object.keys(settings).filter((key) => NO_USE.test(key)),
  );
}

/** A machine's disks, and a function's Cloud Run service. */
function takenAlong({ name, body, list, home }: Found): readonly Identified[] {
  const { service } = list.collection;
  const managed = splitFullName(auditNamesOf(service).furtherPolicy?.(name, body) ?? '');
  const attached = dataStateOf(list.rules, body).takesAlong.map((one) => ({ service, name: one }));
  return [...attached, ...(managed ? [managed] : [])].flatMap((one) => {
    const resource = resourceNamed(one.service, one.name, projectOf(home));
    if (!resource?.urn) return [];
    const resourceType = `${one.service}.${resource.collection.kind}`;
    return { urn: resource.urn, resourceType, resourceId: one.name, lastDesired: { name: one.name } };
  });
}

function listedUsers({ body, list: { rules, collection } }: Found): Usage['listedUsers'] {
  const links = [
    ...(rules.service.liveUsers?.(collection.kind, body) ?? []),
    ...listAt(body, 'usedBy').flatMap((user) => textAt(objectOf(user), 'reference') || []),
  ];
  return links.map((link) => {
    const id = relativeName(String(link));
    return { id, urn: occupantNamed(`${collection.service}.${collectionOf(id)}`, id).urn ?? id };
  });
}
