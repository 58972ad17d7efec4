// Credentials whose secret Google returns once, in the create.

import { createHash } from 'node:crypto';
import { isObject, type Json, type JsonObject, nonEmpty, objectsAt } from '../../../json.ts';
import { invalidArgument, precondition } from '../../wire/errors.ts';
import { logStored } from '../operations.ts';
import { about, type Habits, idOf, type StoreRequest, storedBelow } from '../request.ts';
import { create, list, read, remove, saveNew } from '../resources.ts';

/** For each service account. */
const MOST_KEYS = 10;

const hexOf = (text: string, digits: number) => createHash('sha256').update(text).digest('hex').slice(0, digits);

/** Made up, and new for each create. */
function newSecret({ world }: StoreRequest): string {
  return `emulated-${hexOf(String(world.nextNumber()), 31)}`;
}

/** Every account has a key that Google manages. The store does not hold it, so that no request can change it. */
function googlesKey(request: StoreRequest): JsonObject {
  const account = request.name.replace(/\/keys(\/[^/]+)?$/, '');
  read(about(request, account));
  return {
    name: `${account}/keys/${hexOf(account, 40)}`,
    keyAlgorithm: 'KEY_ALG_RSA_2048',
    keyOrigin: 'GOOGLE_PROVIDED',
    keyType: 'SYSTEM_MANAGED',
  };
}

function createAccountKey(request: StoreRequest): Json {
  const { name, body, world } = request;
  googlesKey(request);
  if (storedBelow(request, `${name}/`).length >= MOST_KEYS) throw precondition([], 'Precondition check failed.');
  const id = hexOf(`${name} ${world.nextNumber()}`, 40);
  const key = saveNew(about(request, `${name}/${id}`), {
    keyAlgorithm: body['keyAlgorithm'] ?? 'KEY_ALG_RSA_2048',
    keyOrigin: 'GOOGLE_PROVIDED',
    keyType: 'USER_MANAGED',
    validAfterTime: world.now(),
    validBeforeTime: '9999-12-31T23:59:59Z',
  });
  logStored(about(request, `${name}/${id}`), 'create');
  const file = { type: 'service_account', private_key_id: id, private_key: newSecret(request) };
  const privateKeyData = Buffer.from(JSON.stringify(file)).toString('base64');
  return { ...key, privateKeyType: body['privateKeyType'] ?? 'TYPE_GOOGLE_CREDENTIALS_FILE', privateKeyData };
}

function listAccountKeys(request: StoreRequest): Json {
  const all = [googlesKey(request), ...storedBelow(request, `${request.name}/`).map(([, key]) => key)];
  const { keyTypes } = request.query;
  return { keys: nonEmpty(all.filter(({ keyType }) => keyTypes === undefined || keyType === keyTypes)) };
}

/** The keys of an identity provider share the collection's name, and are plain resources. */
export const IAM_KEYS: Habits = {
  intercept: (request) => {
    const { name, id, method, verb } = request;
    if (!name.includes('/serviceAccounts/') || verb !== undefined) return undefined;
    if (id === undefined) return method === 'POST' ? createAccountKey(request) : listAccountKeys(request);
    const googles = googlesKey(request);
    return method === 'GET' && googles['name'] === name ? googles : undefined;
  },
  setters: { disable: () => ({ disabled: true }), enable: () => ({ disabled: false }) },
};

function createHmacKey(request: StoreRequest): Json {
  const { name, query, world } = request;
  const { serviceAccountEmail } = query;
  if (serviceAccountEmail === undefined) throw invalidArgument('Required parameter: serviceAccountEmail');
  const [projectId, accessId] = [
    idOf(request, 'projects'),
    `GOOG1E${hexOf(String(world.nextNumber()), 55).toUpperCase()}`,
  ];
  const metadata = saveNew(about(request, `${name}/${accessId}`), {
    kind: 'storage#hmacKeyMetadata',
    id: `${projectId}/${accessId}`,
    selfLink: `https://www.googleapis.com/storage/v1/${name}/${accessId}`,
    accessId,
    projectId,
    serviceAccountEmail,
    state: 'ACTIVE',
    timeCreated: world.now(),
  });
  logStored(about(request, `${name}/${accessId}`), 'create');
  return { kind: 'storage#hmacKey', metadata, secret: newSecret(request) };
}

export const HMAC_KEYS: Habits = {
  names: 'none',
  guard: 'etag',
  softDelete: { state: 'DELETED' },
  // An update takes only the state.
  defaults: ({ state: _state, etag: _etag, ...kept }) => kept,
  methods: {
    create: createHmacKey,
    list: (request) => {
      const page = list(request);
      const { serviceAccountEmail: wanted } = request.query;
      if (wanted === undefined || !isObject(page)) return page;
      return {
        ...page,
        items: nonEmpty(objectsAt(page, 'items').filter((key) => key['serviceAccountEmail'] === wanted)),
      };
    },
    delete: (request) => {
      if (read(request)['state'] !== 'INACTIVE') throw invalidArgument("Cannot delete keys in 'ACTIVE' state.");
      remove(request);
      return {};
    },
  },
};

/** For a credential that the caller names. */
export function answeringOnce(field: string): Habits {
  const withSecret = (request: StoreRequest): Json => {
    const made = create(request);
    return isObject(made) ? { ...made, [field]: newSecret(request) } : made;
  };
  return { operations: '', methods: { create: withSecret } };
}
