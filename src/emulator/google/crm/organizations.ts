import type { Json, JsonObject } from '../../json.ts';
import { requireEntry } from '../access.ts';
import { policyRoutes } from '../iam/routes.ts';
import { PAGING } from '../wire/paging.ts';
import type { Query } from '../wire/request-decoder.ts';
import { type Call, route } from '../wire/route.ts';
import type { Organization } from '../world/state.ts';
import { type Collection, crmApi, search } from './methods.ts';
import { checkNumber } from './validation.ts';

function organizationJson(call: Call, organization: Organization): JsonObject {
  if (call.api.version === 'v3') return { ...organization, state: 'ACTIVE' };
  const { name, displayName, directoryCustomerId, createTime } = organization;
  return { name, displayName, owner: { directoryCustomerId }, creationTime: createTime, lifecycleState: 'ACTIVE' };
}

const ORGANIZATIONS: Collection<Organization> = {
  name: 'organizations',
  entries: (world) => world.state.organizations,
  toJson: organizationJson,
  searchFields: {
    domain: ({ displayName }) => [displayName],
    displayName: ({ displayName }) => [displayName],
    directoryCustomerId: ({ directoryCustomerId }) => [directoryCustomerId],
    directorycustomerid: ({ directoryCustomerId }) => [directoryCustomerId],
    'owner.directoryCustomerId': ({ directoryCustomerId }) => [directoryCustomerId],
    lifecycleState: () => ['ACTIVE'],
    state: () => ['ACTIVE'],
  },
};

function getOrganization(call: Call): Json {
  checkNumber(call.id);
  const { organizations } = call.world.state;
  return organizationJson(call, requireEntry(call, organizations, call.name, 'resourcemanager.organizations.get'));
}

const searchV3 = (call: Call) => search(call, ORGANIZATIONS, []);
const searchV1 = (call: Call<Query>) => searchV3({ ...call, query: call.body });

const COMMON_ROUTES = [
  route('GetOrganization', 'GET organizations/{id}', getOrganization),
  ...policyRoutes('organizations'),
];

export const ORGANIZATION_APIS = [
  crmApi('v3', 'Organizations', [
    ...COMMON_ROUTES,
    route('SearchOrganizations', 'GET organizations:search', searchV3, { query: ['query', ...PAGING] }),
  ]),
  crmApi('v1', 'Organizations', [
    ...COMMON_ROUTES,
    route('SearchOrganizations', 'POST organizations:search', searchV1, {
      body: { filter: 'string', pageSize: 'int32', pageToken: 'string' },
    }),
  ]),
];
