import { type Json, nonEmpty } from '../../json.ts';
import { checkTested, hasAnyPermission, holds, requirePermission } from '../access.ts';
import { invalidArgument, precondition } from '../wire/errors.ts';
import type { Decoded } from '../wire/request-decoder.ts';
import { type Call, type Route, route } from '../wire/route.ts';
import { readPolicy, writePolicy } from './policy.ts';

const CONDITION = { expression: 'string', title: 'string', description: 'string', location: 'string' } as const;
const POLICY = {
  version: 'int32',
  etag: 'bytes',
  bindings: [{ role: 'string', members: ['string'], condition: CONDITION }],
  auditConfigs: [{ service: 'string', auditLogConfigs: [{ logType: 'string', exemptedMembers: ['string'] }] }],
} as const;

const GET_BODY = { options: { requestedPolicyVersion: 'int32' } } as const;
const SET_BODY = { policy: POLICY, updateMask: 'string' } as const;
const TEST_BODY = { permissions: ['string'] } as const;

/** The IAM methods of a collection whose resources have a policy. */
export function policyRoutes(
  collection: 'organizations' | 'folders' | 'projects' | 'billingAccounts',
): readonly Route[] {
  const path = `${collection}/{id}`;
  return [
    collection === 'billingAccounts'
      ? route('GetIamPolicy', `GET ${path}:getIamPolicy`, getPolicy, { query: ['options.requestedPolicyVersion'] })
      : route('GetIamPolicy', `POST ${path}:getIamPolicy`, getPolicy, { body: GET_BODY }),
    route('SetIamPolicy', `POST ${path}:setIamPolicy`, setPolicy, { body: SET_BODY }),
    route('TestIamPermissions', `POST ${path}:testIamPermissions`, testPermissions, { body: TEST_BODY }),
  ];
}

function permissionTo({ api, name }: Call, verb: string): string {
  return api.service === 'cloudbilling' ? `billing.accounts.${verb}` : `resourcemanager.${name.split('/')[0]}.${verb}`;
}

function getPolicy(call: Call<Decoded<typeof GET_BODY>>): Json {
  const { world, name, query, body } = call;
  requirePermission(call, name, permissionTo(call, 'getIamPolicy'));
  const version = query['options.requestedPolicyVersion'] ?? body.options?.requestedPolicyVersion ?? 0;
  return readPolicy(world, world.canonicalName(name), version);
}

function setPolicy(call: Call<Decoded<typeof SET_BODY>>): Json {
  const { world, name, body } = call;
  requirePermission(call, name, permissionTo(call, 'setIamPolicy'));
  if (body.policy === undefined) throw invalidArgument('Request must contain a policy.');
  if (world.isDeleted(name)) throw precondition();
  return writePolicy(world, world.canonicalName(name), body.policy, body.updateMask);
}

function testPermissions(call: Call<Decoded<typeof TEST_BODY>>): Json {
  const { world, name } = call;
  const { permissions = [] } = call.body;
  checkTested(permissions, name);
  const held = world.exists(name) ? permissions.filter((permission) => holds(call, name, permission)) : [];
  // A forbidden resource must look the same as a missing one.
  if (held.length === 0 && !(world.exists(name) && hasAnyPermission(call, name)))
    requirePermission(call, name, permissionTo(call, 'get'));
  return { permissions: nonEmpty(held) };
}
