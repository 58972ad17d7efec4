// A cloud id is a relative name, so it is unique only within its service. `projects/p/instances/main` may be an instance
// of Cloud SQL, one of Spanner and one of Bigtable.

import type { Placed } from '../../../core/steps/action-spec.ts';
import type { IdFacts } from '../../../core/steps/catalogue.ts';
import { lazily, objectOf, once, textAt } from '../../../core/values/value.ts';
import { ACTIONS, GENERIC_KINDS } from '../actions.ts';
import { splitFullName } from '../iam/requests.ts';
import { AROUND_ALL, INSIDE, SERVED_FOR } from '../services/related-services.ts';
import { serviceNames } from '../tables/tables.ts';

/** Matches a text that is one full name or URL, and nothing else. */
const SERVICE_OF_URL = /^(?:(?:https:)?\/\/)?(?:[\w-]+-)?(\w+)\.googleapis\.com\/[\w./-]+(?::\w+)?$/;

const serviceOf = once((resourceType: string): string => {
  const handWritten = [...ACTIONS.values()].find(({ spec }) => spec.resourceType === resourceType);
  return SERVED_FOR[resourceType] ?? handWritten?.spec.service ?? resourceType.replace(/\..*/, '');
});

const knownServices = lazily(serviceNames);

export const sharedIds: IdFacts = {
  areOneKind: (resourceType, other) => serviceOf(resourceType) === serviceOf(other),
  mayContain: (outerType, inner) => {
    const [outer, own] = [serviceOf(outerType), serviceOf(inner.resourceType)];
    if (outer === own || AROUND_ALL.includes(outer) || INSIDE[own]?.includes(outer)) return true;
    const holder = serviceOfHolder(inner);
    // A host that is no API's name, as `bigtable` in a tag binding, rules out no container.
    return holder !== undefined && (holder === outer || !knownServices().includes(holder));
  },
  mayMean: (text, resourceType) => {
    const [named, own] = [SERVICE_OF_URL.exec(text)?.[1], serviceOf(resourceType)];
    if (named === undefined || named === own || AROUND_ALL.includes(own)) return true;
    // A service without such a kind acts on another's resource, as `workflowexecutions` does on a workflow.
    const namesake = GENERIC_KINDS.named(resourceType.replace(/^\w+/, named));
    return namesake === null || serviceOf(namesake.type) === own;
  },
  siblingId: () => null,
};

/** A grant or a tag binding lies on a resource of any service, whose full name it has. */
function serviceOfHolder({ lastDesired }: Placed): string | undefined {
  const desired = objectOf(lastDesired);
  return splitFullName(textAt(desired, 'resource') || textAt(desired, 'parent'))?.service;
}
