// A bucket's ACL. `--acl` and `--grants` each replace the whole list.
import { isObject, type Json, type JsonObject, objectsAt } from '../../json.ts';
import { ClientFailure, invalidField } from '../cli/failures.ts';
import type { Flags, FlagTypes } from '../cli/flags.ts';
import { message } from '../cli/output.ts';
import type { Call } from '../resources/command.ts';
import type { Stored } from '../world/state.ts';
import { each } from './flag-values.ts';

export const ACL_FLAGS: FlagTypes = { acl: 'string', grants: 'repeat' };

const [READ, WRITE, FULL_CONTROL] = ['PERMISSION_READ', 'PERMISSION_WRITE', 'PERMISSION_FULL_CONTROL'];
const ACCOUNT = 'GRANT_TYPE_ACCOUNT';
const [EVERYBODY, SIGNED_IN] = ['GRANT_TYPE_ALL_USERS', 'GRANT_TYPE_ALL_AUTHENTICATED_USERS'];

const PERMISSIONS_OF_ROLES = new Map([
  ['viewer', [READ]],
  ['editor', [READ, WRITE]],
  ['admin', [FULL_CONTROL]],
]);

/** Undefined if the command leaves the ACL alone. */
export function requestedGrants(call: Call): readonly JsonObject[] | undefined {
  const name = call.flags.text('acl');
  if (!call.flags.has('grants')) return name === undefined ? undefined : predefined(name);
  if (name !== undefined) throw new ClientFailure('--acl conflicts with --grants');
  const grants = each(call, 'grants', ['grant-type', 'grantee-id', 'permission']).map(grantOf);
  if (grants.length > 100) throw invalidField('acl.grants', 'an ACL has at most 100 grants');
  const holders = (permission: string) =>
    grants.filter((one) => one.permission === permission).map((one) => one.grantee_id ?? one.grant_type);
  if (holders(WRITE).some((writer) => !holders(READ).includes(writer)))
    throw invalidField('acl.grants', 'WRITE is not granted without READ');
  return grants.map((one) => message(one));
}

function predefined(name: string): readonly JsonObject[] {
  const [, group, writes] = /^(public|authenticated)-read(-write)?$/.exec(name) ?? [];
  if (group === undefined && name !== 'private') throw invalidField('acl', `unknown value ${name}`);
  const permissions = group === undefined ? [] : [READ, ...(writes ? [WRITE] : [])];
  return permissions.map((permission) => ({ permission, grant_type: group === 'public' ? EVERYBODY : SIGNED_IN }));
}

function grantOf(given: Flags) {
  const chosen = (key: string, choices: readonly string[]) => {
    const found = choices.find((one) => one.toLowerCase().replaceAll('_', '-') === given.text(key));
    if (found === undefined) throw invalidField(key, `unknown value ${given.text(key)}`);
    return found;
  };
  const [grant_type, grantee_id] = [chosen('grant-type', [ACCOUNT, EVERYBODY, SIGNED_IN]), given.text('grantee-id')];
  if ((grant_type === ACCOUNT) !== Boolean(grantee_id))
    throw invalidField('grantee_id', 'an account needs one, and a public group takes none');
  return { permission: chosen('permission', [READ, WRITE, FULL_CONTROL]), grant_type, grantee_id };
}

function storedGrants({ row: { acl } }: Stored): readonly JsonObject[] {
  return isObject(acl) ? objectsAt(acl, 'grants') : [];
}

export function applyAcl({ world: { knobs, state } }: Call, bucket: Stored, grants: readonly JsonObject[]): void {
  const keeps = grants.length === 0 && knobs.services?.privateKeepsGrants;
  const kept = keeps ? storedGrants(bucket).filter(({ grant_type }) => grant_type === ACCOUNT) : [];
  bucket.row['acl'] = message({ grants: [...kept, ...grants] });
  const bindings = state.grants[bucket.id];
  if (knobs.services?.bindingsAsGrants && bindings !== undefined && !keeps)
    state.grants[bucket.id] = bindings.filter(({ role }) => !PERMISSIONS_OF_ROLES.has(role));
}

/** No command makes a bucket's bindings. The state has them under the bucket's name. */
export function aclAsRead({ world: { knobs, state } }: Call, bucket: Stored): Json | undefined {
  const bindings = knobs.services?.bindingsAsGrants ? (state.grants[bucket.id] ?? []) : [];
  const ofBindings = bindings.flatMap(({ role, subject }) =>
    (PERMISSIONS_OF_ROLES.get(role) ?? []).map((permission) => {
      return { permission, grant_type: ACCOUNT, grantee_id: subject.replace(/^\w+:/, '') };
    }),
  );
  const grants = [...storedGrants(bucket), ...ofBindings];
  if (grants.length === 0) return bucket.row['acl'];
  return { grants: knobs.services?.reordersGrants ? grants.toReversed() : grants };
}
