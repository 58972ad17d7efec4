// Unmanaged instance groups and network endpoint groups. The API tables say how their members are listed and written.

import { lastId } from '../../../../core/text/last-part.ts';
import {
  isMap,
  isUnknown,
  type JsonObject,
  mapAt,
  objectOf,
  textAt,
  type Value,
  type ValueObject,
} from '../../../../core/values/value.ts';
import { formatProblem, type LinkProblem, problem } from '../../../kit/inputs.ts';
import { VARIES } from '../../definition/field-facts.ts';
import type { MemberClash } from '../../generic/model/calls.ts';
import { synonyms } from '../../generic/model/common-rules.ts';
import { refine } from '../../generic/model/kind-rules.ts';
import { usersAmong } from './resource-users.ts';

const instanceGroup = refine('compute.instanceGroups', {
  summary: 'size {size}',
  changes: { knownInDepth: true },
  lists: { sets: ['instances'] },
  deletion: { refused: { users: usersAmong(['backendServices']) } },
  fields: { network: { created: VARIES } },
});

const SERVERLESS_TARGETS = { cloudRun: 'service', cloudFunction: 'function' };

/** In Terraform the `name` of a service or function is short. Google returns the full name. */
function isFullName(name: Value): boolean {
  if (!isUnknown(name)) return typeof name === 'string' && name.includes('/');
  return name.template === null && name.refs.some(({ path }) => path === 'resource.name');
}

function warnOfFullNames(group: ValueObject): LinkProblem[] {
  return Object.entries(SERVERLESS_TARGETS).flatMap(([target, key]) => {
    if (!isFullName(mapAt(group, target)[key] ?? null)) return [];
    const detail = `Google takes only the last part of the ${key}'s name here.`;
    const hint = `write the short name, or {{ steps.<step>.resource.name | split('/') | last }}`;
    return [formatProblem([target, key], { detail, hint, isDoubt: true })];
  });
}

/** A group of these types has one target, which its own fields name. */
const hasOneTarget = ({ networkEndpointType: type }: ValueObject) =>
  type === 'SERVERLESS' || type === 'PRIVATE_SERVICE_CONNECT';

function onlyRegional(group: ValueObject): string | null {
  if (group['networkEndpointType'] === 'PRIVATE_SERVICE_CONNECT') return 'a Private Service Connect endpoint group';
  const hasTarget = [...Object.keys(SERVERLESS_TARGETS), 'appEngine'].some((key) => group[key] != null);
  return hasTarget || hasOneTarget(group) ? 'a serverless endpoint group' : null;
}

function refuseEndpoints(group: ValueObject): LinkProblem[] {
  if (!hasOneTarget(group) || group['networkEndpoints'] == null) return [];
  const detail = `A group of the type ${group['networkEndpointType']} takes no endpoints.`;
  return [problem(['networkEndpoints'], detail, 'INVALID_VALUE', 'leave networkEndpoints out')];
}

/** An endpoint without a port is the one on the group's default port, and not any endpoint of its machine. */
function withPorts(group: ValueObject): ValueObject {
  const { defaultPort: port, networkEndpoints: endpoints } = group;
  if (port == null || !Array.isArray(endpoints)) return group;
  const withPort = (endpoint: Value) => (isMap(endpoint) ? { ...endpoint, port: endpoint['port'] ?? port } : endpoint);
  return { ...group, networkEndpoints: endpoints.map(withPort) };
}

/** A global group has one endpoint. In any other, each address and port is there once. */
const endpointsClash: MemberClash = (going, coming, group) => {
  const isGlobal = textAt(group, 'networkEndpointType').startsWith('INTERNET_') && !('region' in group);
  const [old, next] = [objectOf(going), objectOf(coming)];
  const hostKey = ['ipAddress', 'ipv6Address', 'fqdn'].find((key) => key in next) ?? 'instance';
  const placeOf = (endpoint: JsonObject) => `${lastId(textAt(endpoint, hostKey))} ${endpoint['port']}`;
  return isGlobal || placeOf(old) === placeOf(next);
};

const endpointGroup = refine('compute.networkEndpointGroups', {
  order: { passesCallsOn: true },
  create: { onlyRegional },
  input: { normalize: withPorts, check: (group) => [...warnOfFullNames(group), ...refuseEndpoints(group)] },
  changes: { knownInDepth: true },
  // Google takes a machine's id or its link.
  compare: { same: { 'networkEndpoints.instance': synonyms(lastId) } },
  lists: { sets: ['networkEndpoints'], lacksMembers: hasOneTarget },
  update: { clashingMembers: { networkEndpoints: endpointsClash } },
  deletion: { refused: { users: usersAmong(['backendServices']) } },
});

export const refinement = [instanceGroup, endpointGroup];
