// The members of a group are no field of it: methods of their own add, remove and list them.
import { isList, isObject, type Json, type JsonObject, nonEmpty, objectsAt } from '../../../json.ts';
import { answerWrite } from '../operations.ts';
import { escapeId, type Habits, type StoreRequest, storedBelow, storeKey } from '../request.ts';
import { read } from '../resources.ts';

type Methods = NonNullable<Habits['methods']>;

const lastId = (link: Json | undefined) => String(link ?? '').replace(/.*\//, '');

/** A delete may give only the member's name. */
function idOfMember(member: Json): string {
  if (!isObject(member)) return lastId(member);
  const { name, instance, ipAddress, ipv6Address, fqdn, port } = member;
  return escapeId([lastId(name ?? instance), ipAddress, ipv6Address, fqdn, port].filter(Boolean).join('-'));
}

const keyOf = (request: StoreRequest, member: Json) =>
  storeKey(request, `${request.name}/members/${idOfMember(member)}`);

function writing(change: (request: StoreRequest) => void): Methods[string] {
  return (request) => {
    const group = read(request);
    return answerWrite(request, 'u', () => {
      change(request);
      return group;
    });
  };
}

const adds = (field: string) =>
  writing((request) => {
    for (const member of objectsAt(request.body, field)) request.world.put('resources', keyOf(request, member), member);
  });

const removes = (field: string) =>
  writing((request) => {
    const members = request.body[field];
    for (const member of isList(members) ? members : []) request.world.remove('resources', keyOf(request, member));
  });

const lists = (item: (member: JsonObject) => JsonObject) => (request: StoreRequest) => {
  read(request);
  return { items: nonEmpty(storedBelow(request, `${request.name}/members/`).map(([, member]) => item(member))) };
};

export const GROUP_INSTANCES: Methods = {
  addInstances: adds('instances'),
  removeInstances: removes('instances'),
  listInstances: lists((member) => ({ ...member, status: 'RUNNING' })),
};

export const NETWORK_ENDPOINTS: Methods = {
  attachNetworkEndpoints: adds('networkEndpoints'),
  detachNetworkEndpoints: removes('networkEndpoints'),
  listNetworkEndpoints: lists((networkEndpoint) => ({ networkEndpoint })),
};

export const INSTANCE_CONFIGS: Methods = {
  createInstances: adds('instances'),
  updatePerInstanceConfigs: adds('perInstanceConfigs'),
  deletePerInstanceConfigs: removes('names'),
  listPerInstanceConfigs: lists((config) => ({ ...config, status: 'EFFECTIVE' })),
};
