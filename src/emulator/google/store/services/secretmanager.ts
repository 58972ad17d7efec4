import { type Json, type JsonObject, objectAt, stringAt } from '../../../json.ts';
import { invalidArgument, precondition } from '../../wire/errors.ts';
import { page } from '../../wire/paging.ts';
import { type Host, type StoreRequest, stored, storedBelow, storeKey } from '../request.ts';
import { checkGuard, read, save } from '../resources.ts';

const LARGEST_PAYLOAD = 65_536;

/** Kept below its version, under a name that no URL reaches. */
const payloadName = (version: string) => `${version}/payload`;
const secretOf = ({ name }: StoreRequest) => name.replace(/(\/secrets\/[^/]+)\/versions.*/, '$1');

/** Newest first. */
function versionsOf(request: StoreRequest) {
  const secret = secretOf(request);
  read({ ...request, name: secret });
  return storedBelow(request, `${secret}/versions/`)
    .map(([name, version]) => ({ name, version, number: Number(/\d+$/.exec(name)) }))
    .filter(({ number }) => number > 0)
    .sort((a, b) => b.number - a.number);
}

function addVersion(request: StoreRequest): Json {
  const name = `${request.name}/versions/${versionsOf(request).length + 1}`;
  const data = stringAt(objectAt(request.body, 'payload') ?? {}, 'data') ?? '';
  if (!/^[\w+/-]+=*$/.test(data)) throw invalidArgument('The payload is empty, or not in base64.');
  if (Buffer.byteLength(data, 'base64') > LARGEST_PAYLOAD) throw invalidArgument('The payload is larger than 64 KiB.');
  request.world.put('resources', storeKey(request, payloadName(name)), { data });
  return save({ ...request, name }, { state: 'ENABLED', createTime: request.world.now() });
}

function listVersions(request: StoreRequest): Json {
  const { query, world, name } = request;
  const state = /^state[:=](\w+)$/.exec(query['filter'] ?? '')?.[1];
  const all = versionsOf(request).filter(({ version }) => state === undefined || version['state'] === state);
  const size = world.forcedPageSize ?? (Number(query['pageSize']) || 100);
  const keyOf = ({ number }: (typeof all)[number]) => String(Number.MAX_SAFE_INTEGER - number);
  const { items, nextPageToken } = page({ items: all, keyOf, scope: [name] }, size, query['pageToken']);
  return all.length === 0
    ? {}
    : { versions: items.map(({ version }) => version), nextPageToken, totalSize: all.length };
}

/** `latest` is the newest version, whatever its state. */
function withoutAlias(request: StoreRequest): StoreRequest {
  return request.id === 'latest' ? { ...request, name: versionsOf(request)[0]?.name ?? request.name } : request;
}

function access(request: StoreRequest): Json {
  const { name, state } = read(request);
  if (state !== 'ENABLED') throw precondition([], `Secret Version [${name}] is in ${state} state.`);
  return { name, payload: stored(request, payloadName(request.name)) };
}

function setState(request: StoreRequest, state: string): Json {
  const live = read(request);
  checkGuard('etag', request.body, live);
  if (live['state'] === 'DESTROYED') throw precondition([], `Secret Version [${live['name']}] is in DESTROYED state.`);
  if (state === 'DESTROYED') request.world.remove('resources', storeKey(request, payloadName(request.name)));
  return save(request, { ...live, state });
}

/** A `ttl` is stored as the time at which it ends. A mask that names it without a value ends the expiry. */
function expiry(secret: JsonObject, { world, query, body }: StoreRequest): JsonObject {
  const ttl = stringAt(secret, 'ttl');
  if (ttl === undefined)
    return query['updateMask']?.split(',').includes('ttl') ? { expireTime: body['expireTime'] } : {};
  const end = new Date(Date.parse(world.now()) + Number.parseFloat(ttl) * 1000);
  if (Number.isNaN(end.getTime())) throw invalidArgument('The ttl is not a duration.');
  return { ttl: null, expireTime: end.toISOString() };
}

export const SECRET_MANAGER: Host = {
  keepsZeros: [],
  names: 'number',
  guard: 'etag',
  collections: {
    secrets: { rewrites: expiry, methods: { addVersion } },
    versions: {
      methods: {
        list: listVersions,
        get: (request) => read(withoutAlias(request)),
        access: (request) => access(withoutAlias(request)),
        enable: (request) => setState(request, 'ENABLED'),
        disable: (request) => setState(request, 'DISABLED'),
        destroy: (request) => setState(request, 'DESTROYED'),
      },
    },
  },
};
