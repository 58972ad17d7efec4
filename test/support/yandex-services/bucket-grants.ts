import type { JsonObject } from '../../../src/emulator/json.ts';
import type { YcCloud } from '../cloud/yandex.ts';
import { type Steps, stored, theOne } from './steps.ts';

export const BUCKET = 'acme-dumps';
export const SAVER_WRITES = { service_account_dependency: 'saver', access: 'write' };
export const reader = (id: string) => ({ service_account_id: id, access: 'read' });

/** The account `saver`, the `others`, and the bucket `dumps`. */
export function withBucket(input: object = {}, others: Steps = {}, keys: object = {}): Steps {
  return {
    saver: ['iam.service_account', { name: 'saver' }],
    ...others,
    dumps: ['storage.bucket', { name: BUCKET, ...input }, { protect: false, ...keys }],
  };
}

function rowsIn(bucket: Readonly<Record<string, unknown>>): readonly JsonObject[] {
  return (bucket['acl'] as { grants?: JsonObject[] } | undefined)?.grants ?? [];
}

/** Such as `saver READ`, `ajeann WRITE` or `ALL_USERS READ`. */
export function aclOf(cloud: YcCloud): readonly string[] {
  const names = new Map(stored(cloud, 'iam service-account').map(({ id, row }) => [id, row['name']]));
  return rowsIn(theOne(cloud, 'storage bucket').row)
    .map(({ grantee_id: id, grant_type, permission }) => `${names.get(String(id)) ?? id ?? grant_type} ${permission}`)
    .map((text) => text.replace(/GRANT_TYPE_|PERMISSION_/g, ''))
    .sort();
}

/** Takes the form of `aclOf`. */
export function grantByHand(cloud: YcCloud, ...grants: readonly string[]): void {
  const rows = grants.map((grant): JsonObject => {
    const [who = '', name] = grant.split(' ');
    const permission = `PERMISSION_${name}`;
    return who.startsWith('ALL_')
      ? { permission, grant_type: `GRANT_TYPE_${who}` }
      : { permission, grant_type: 'GRANT_TYPE_ACCOUNT', grantee_id: who };
  });
  cloud.fake.change(({ services }) => {
    for (const { row } of Object.values(services['storage bucket'] ?? {}))
      row['acl'] = { grants: [...rowsIn(row), ...rows] };
  });
}
