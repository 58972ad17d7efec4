// The pipeline's identities on the emulator: each may do only what its roles give, and signs in only as its provider allows.
import { once } from 'node:events';
import { createServer, request } from 'node:http';
import type { AddressInfo } from 'node:net';
import { runInNewContext } from 'node:vm';
import type { Principal } from '../../../src/emulator/google/options.ts';
import WRITES from '../../../src/providers/google/preflight/roles.json' with { type: 'json' };
import { roleHas } from '../../../src/providers/google/preflight/roles.ts';
import { closeAfterwards } from '../opened.ts';

/** The `desired` of a planned step, as far as it is about access. */
export interface Declared {
  readonly resource?: string;
  readonly role?: string;
  readonly member?: string;
  readonly name?: string;
  readonly includedPermissions?: readonly string[];
  readonly attributeCondition?: string;
}

/** The preflight's table has only permissions that write. These are the reads that the jobs rely on. */
const READS: Readonly<Record<string, readonly string[]>> = {
  'roles/browser': [
    'folders.get',
    'folders.list',
    'organizations.get',
    'projects.get',
    'projects.getIamPolicy',
    'projects.list',
  ].map((name) => `resourcemanager.${name}`),
  'roles/compute.viewer': ['compute.firewalls.get', 'compute.networks.list'],
  'roles/cloudasset.viewer': ['cloudasset.assets.searchAllResources'],
  'roles/logging.viewer': ['logging.logEntries.list'],
  'roles/pubsub.editor': ['topics.get', 'topics.list', 'subscriptions.get', 'subscriptions.list'].map(
    (name) => `pubsub.${name}`,
  ),
  'roles/secretmanager.admin': ['secretmanager.versions.access'],
  'roles/storage.objectViewer': ['storage.objects.get', 'storage.objects.list'],
};

const ALL_WRITES = Object.entries<object>(WRITES).flatMap(([collection, entries]) =>
  Object.keys(entries).flatMap((verbs) => verbs.split(' ').map((verb) => `${collection}.${verb}`)),
);

function permissionsOf(role: string, declared: readonly Declared[]): readonly string[] {
  const custom = declared.find(({ name }) => name === role)?.includedPermissions;
  return custom ?? [...(READS[role] ?? []), ...ALL_WRITES.filter((permission) => roleHas(role, permission))];
}

export function principalOf(account: string, declared: readonly Declared[]): Principal {
  const grants = declared.filter(({ member }) => member === `serviceAccount:${account}`);
  const inherits = (place: string) => !place.startsWith('billingAccounts/');
  const permissionsOn = (place: string) =>
    grants
      .filter(({ resource = '' }) => resource === place || (resource.startsWith('organizations/') && inherits(place)))
      .flatMap(({ role = '' }) => permissionsOf(role, declared));
  const keyOf = (place: string) => place.replace('//storage.googleapis.com/projects/_/buckets/', '//storage/b/');
  return {
    // No policy names this member, so the emulator's rough idea of a role adds nothing. It owns only what it creates.
    name: `serviceAccount:only-${account}`,
    permissions: [],
    resources: Object.fromEntries(grants.map(({ resource = '' }) => [keyOf(resource), permissionsOn(resource)])),
  };
}

/** Reads as much of the condition's language as the bootstrap uses. A missing claim fails its comparison. */
export function admits({ attributeCondition = '' }: Declared, assertion: object): boolean {
  return runInNewContext(attributeCondition.replace(/(\S+) in (\[.*?\])/g, '$2.includes($1)'), { assertion });
}

/** The emulator's address for the log's store, which sends no token to an emulator. This adds one. */
export async function signedIn(cloudUrl: string, token: string): Promise<string> {
  const server = createServer((incoming, response) => {
    const headers = { ...incoming.headers, authorization: `Bearer ${token}` };
    const forwarded = request(cloudUrl + incoming.url, { method: incoming.method, headers }, (answer) =>
      answer.pipe(response.writeHead(answer.statusCode ?? 502, answer.headers)),
    );
    incoming.pipe(forwarded);
  }).listen(0, '127.0.0.1');
  await once(server, 'listening');
  closeAfterwards({ close: () => void server.close() });
  return `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
}
