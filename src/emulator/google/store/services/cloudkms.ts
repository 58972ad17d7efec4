// The store holds a key's first version only once a request has changed the key's versions. Until then it follows
// from the key, so the keys of any saved state have it too.
import { isObject, type Json, type JsonObject, nonEmpty, objectAt, objectsAt } from '../../../json.ts';
import { ApiError, invalidArgument, precondition } from '../../wire/errors.ts';
import { page } from '../../wire/paging.ts';
import { about, type Habits, type Host, isStrict, type StoreRequest, storedBelow, storeKey } from '../request.ts';
import { create, list, read, remove, update } from '../resources.ts';

const THIRTY_DAYS = '2592000s';
const SYMMETRIC = { protectionLevel: 'SOFTWARE', algorithm: 'GOOGLE_SYMMETRIC_ENCRYPTION' };

const keyNameOf = ({ name }: StoreRequest) => name.split('/', 8).join('/');
const keyOf = (request: StoreRequest) => read(about(request, keyNameOf(request)));
const isSymmetric = ({ purpose }: JsonObject) => purpose === 'ENCRYPT_DECRYPT';

function newVersion(key: JsonObject, number: number, createTime: Json | undefined): JsonObject {
  const name = `${key['name']}/cryptoKeyVersions/${number}`;
  return { name, state: 'ENABLED', ...objectAt(key, 'versionTemplate'), createTime, generateTime: createTime };
}

function versionsOf(key: JsonObject, request: StoreRequest): readonly JsonObject[] {
  const first = key['lastVersion'] === undefined ? [newVersion(key, 1, key['createTime'])] : [];
  const isDue = ({ state, destroyTime }: JsonObject) =>
    state === 'DESTROY_SCHEDULED' && Date.parse(String(destroyTime)) <= request.world.clock.now();
  const others = storedBelow(request, `${key['name']}/cryptoKeyVersions/`).map(([, version]) => version);
  return [...first, ...others].map((version) => (isDue(version) ? { ...version, state: 'DESTROYED' } : version));
}

function readVersion(request: StoreRequest, name = request.name): JsonObject {
  const version = versionsOf(keyOf(request), request).find((one) => one['name'] === name);
  if (version === undefined) throw new ApiError('NOT_FOUND', `CryptoKeyVersion ${name} not found.`);
  return version;
}

function store(request: StoreRequest, resource: JsonObject): JsonObject {
  request.world.put('resources', storeKey(request, String(resource['name'])), resource);
  return resource;
}

/** Puts the first version into the store, and returns the key. */
function withStoredVersions(request: StoreRequest): JsonObject {
  const key = keyOf(request);
  if (key['lastVersion'] !== undefined) return key;
  store(request, newVersion(key, 1, key['createTime']));
  return store(request, { ...key, lastVersion: 1 });
}

function shownKey(stored: Json, request: StoreRequest): Json {
  if (!isObject(stored)) return stored;
  const { lastVersion: _last, primaryVersion = 1, ...key } = stored;
  const primary = versionsOf(stored, request).find(({ name }) => String(name).endsWith(`/${primaryVersion}`));
  return { ...key, ...(isSymmetric(key) && primary && { primary }) };
}

function createKey(request: StoreRequest): Json {
  const key = create(request);
  const hasNoVersion = isObject(key) && request.query['skipInitialVersionCreation'] === 'true';
  return shownKey(hasNoVersion ? store(request, { ...key, lastVersion: '0', primaryVersion: '0' }) : key, request);
}

function setPrimary(request: StoreRequest): Json {
  const key = keyOf(request);
  const primaryVersion = String(request.body['cryptoKeyVersionId']);
  if (!isSymmetric(key)) throw precondition([], 'Only a key for ENCRYPT_DECRYPT has a primary version.');
  const { name, state } = readVersion(request, `${request.name}/cryptoKeyVersions/${primaryVersion}`);
  if (state !== 'ENABLED') throw precondition([], `${name} is not enabled, current state is: ${state}.`);
  return shownKey(store(request, { ...key, primaryVersion }), request);
}

const KEYS: Habits = {
  defaults: (key) => ({
    destroyScheduledDuration: THIRTY_DAYS,
    ...(isSymmetric(key) && { versionTemplate: SYMMETRIC }),
  }),
  check: ({ rotationPeriod, nextRotationTime }, live) => {
    if (rotationPeriod !== undefined && nextRotationTime === undefined && rotationPeriod !== live?.['rotationPeriod'])
      throw invalidArgument('If rotation_period is set, next_rotation_time must also be set.');
  },
  beforeDelete: (key, request) => {
    const isRefused = isStrict(request) || request.world.knobs.realistic;
    if (isRefused && versionsOf(key, request).length > 0) throw precondition([], `${request.name} still has versions.`);
  },
  methods: {
    create: createKey,
    get: (request) => shownKey(read(request), request),
    update: (request) => shownKey(update(request), request),
    updatePrimaryVersion: setPrimary,
    list: (request) => {
      const listed = list(request);
      if (!isObject(listed)) return listed;
      return { ...listed, cryptoKeys: nonEmpty(objectsAt(listed, 'cryptoKeys').map((key) => shownKey(key, request))) };
    },
  },
};

function createVersion(request: StoreRequest): Json {
  const key = withStoredVersions(request);
  if (key['importOnly'] === true) throw precondition([], `${key['name']} takes only imported versions.`);
  const lastVersion = Number(key['lastVersion']) + 1;
  store(request, { ...key, lastVersion });
  const version = { ...request.body, ...newVersion(key, lastVersion, request.world.now()), name: null };
  return create({ ...about(request, `${request.name}/${lastVersion}`), body: version });
}

/** The wrapped material and the import job are not checked. */
function importVersion(request: StoreRequest): Json {
  const key = withStoredVersions(request);
  const lastVersion = Number(key['lastVersion']) + 1;
  store(request, { ...key, lastVersion });
  const { generateTime: importTime, ...version } = newVersion(key, lastVersion, request.world.now());
  return store(request, { ...version, importJob: request.body['importJob'], importTime, reimportEligible: true });
}

function listVersions(request: StoreRequest): Json {
  const { world, query, name } = request;
  const wanted = /^state\s*[=:]\s*(\w+)$/.exec(query['filter'] ?? '')?.[1];
  const all = versionsOf(keyOf(request), request).filter(({ state }) => state === (wanted ?? state));
  const size = world.forcedPageSize ?? (Number(query['pageSize']) || 100);
  const keyOfItem = (version: JsonObject) => String(version['name']).replace(/.*\//, '').padStart(20, '0');
  const { items, nextPageToken } = page({ items: all, keyOf: keyOfItem, scope: [name] }, size, query['pageToken']);
  return all.length === 0 ? {} : { cryptoKeyVersions: items, nextPageToken, totalSize: all.length };
}

/** Returns the key of a version that is in one of these states. */
function keyOfVersionIn(states: readonly string[], request: StoreRequest): JsonObject {
  const { state } = readVersion(request);
  if (!states.includes(String(state))) throw precondition([], `${request.name} is in state ${state}.`);
  return withStoredVersions(request);
}

const VERSIONS: Habits = {
  methods: {
    create: createVersion,
    import: importVersion,
    get: readVersion,
    list: listVersions,
    update: (request) => {
      keyOfVersionIn(['ENABLED', 'DISABLED'], request);
      return update(request);
    },
    destroy: (request) => {
      const { destroyScheduledDuration = THIRTY_DAYS } = keyOfVersionIn(['ENABLED', 'DISABLED'], request);
      const due = request.world.clock.now() + Number.parseFloat(String(destroyScheduledDuration)) * 1000;
      return store(request, { ...read(request), state: 'DESTROY_SCHEDULED', destroyTime: new Date(due).toISOString() });
    },
    restore: (request) => {
      keyOfVersionIn(['DESTROY_SCHEDULED'], request);
      const { destroyTime: _time, ...version } = read(request);
      return store(request, { ...version, state: 'DISABLED' });
    },
    delete: (request) => {
      if ('importTime' in readVersion(request)) throw precondition([], `${request.name} was imported.`);
      // Only the realistic mode waits for the destruction.
      keyOfVersionIn(request.world.knobs.realistic ? ['DESTROYED'] : ['DESTROYED', 'DESTROY_SCHEDULED'], request);
      return remove(request);
    },
  },
};

export const CLOUD_KMS: Host = {
  keepsZeros: [],
  operations: 'd',
  collections: { keyRings: {}, keyHandles: { operations: 'cud' }, cryptoKeys: KEYS, cryptoKeyVersions: VERSIONS },
};
