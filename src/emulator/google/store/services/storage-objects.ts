import { createHash } from 'node:crypto';
import { type Json, type JsonObject, nonEmpty, objectAt, stringAt } from '../../../json.ts';
import { ApiError, invalidArgument } from '../../wire/errors.ts';
import type { Media } from '../../wire/http.ts';
import { page } from '../../wire/paging.ts';
import { parseBody } from '../../wire/request-decoder.ts';
import { escapeId, type Habits, notEmulated, type StoreRequest, stored, storedBelow, storeKey } from '../request.ts';
import { read, remove, save, update } from '../resources.ts';

const LARGEST_PAGE = 1000;
const BINARY = 'application/octet-stream';

const bucketOf = ({ name }: StoreRequest) => name.split('/')[1] ?? '';
/** The bytes are kept below their object, in base64. */
const contentName = ({ name }: StoreRequest) => `${name}/content`;

/** Generation 0 stands for "there is no such object". */
function checkConditions(request: StoreRequest): StoreRequest {
  const { generation = '0', metageneration } = stored(request) ?? {};
  const { ifGenerationMatch = generation, ifMetagenerationMatch = metageneration } = request.query;
  if (ifGenerationMatch === generation && ifMetagenerationMatch === metageneration) return request;
  const message = 'At least one of the pre-conditions you specified did not hold.';
  throw new ApiError('CONDITION_NOT_MET', message, [], 'conditionNotMet');
}

/** An absent object is a 404, whatever the conditions say. */
function existing(request: StoreRequest): StoreRequest {
  read(request);
  return checkConditions(request);
}

/** The parts of a `multipart/related` body. */
function partsOf({ type, bytes }: Media): Media[] {
  const boundary = /boundary="?([^";]+)/.exec(type)?.[1];
  const parts = `\r\n${bytes.toString('latin1')}`.split(`\r\n--${boundary}`).slice(1, -1);
  return parts.map((part) => {
    const [head = ''] = part.split('\r\n\r\n', 1);
    return {
      type: /content-type: *(.+)/i.exec(head)?.[1] ?? '',
      bytes: Buffer.from(part.slice(head.length + 4), 'latin1'),
    };
  });
}

/** A request without an upload makes an empty object. Google refuses it, but a saved state may have such objects. */
function uploaded({ upload, query, body }: StoreRequest): { fields: JsonObject; content: Media } {
  if (upload === undefined) return { fields: body, content: { type: '', bytes: Buffer.alloc(0) } };
  if (query['uploadType'] === 'media') return { fields: {}, content: upload };
  if (query['uploadType'] !== 'multipart') throw notEmulated(`uploadType=${query['uploadType']}`);
  const [fields, content, ...more] = partsOf(upload);
  if (fields === undefined || content === undefined || more.length > 0)
    throw invalidArgument('A multipart upload has two parts.');
  return { fields: parseBody(fields.bytes.toString()), content };
}

function insert(asked: StoreRequest): Json {
  const { world, query } = asked;
  const bucket = bucketOf(asked);
  const { storageClass } = read({ ...asked, name: `b/${bucket}` });
  const { fields, content } = uploaded(asked);
  const name = query['name'] ?? stringAt(fields, 'name');
  if (!name) throw invalidArgument('The object has no name.');
  const request = checkConditions({ ...asked, id: escapeId(name), name: `${asked.name}/${escapeId(name)}` });
  const md5Hash = createHash('md5').update(content.bytes).digest('base64');
  if ((fields['md5Hash'] ?? md5Hash) !== md5Hash) throw invalidArgument('The MD5 hash does not match the content.');
  keepAsNoncurrent(request);
  const timeCreated = world.now();
  const generation = String(world.state.lastMicros);
  world.put('resources', storeKey(request, contentName(request)), { data: content.bytes.toString('base64') });
  return save(request, {
    storageClass,
    contentType: content.type || BINARY,
    ...fields,
    kind: 'storage#object',
    id: `${bucket}/${name}/${generation}`,
    bucket,
    generation,
    metageneration: '0',
    size: String(content.bytes.length),
    md5Hash,
    ...(query['kmsKeyName'] && { kmsKeyName: `${query['kmsKeyName']}/cryptoKeyVersions/1` }),
    timeCreated,
  });
}

const noncurrentName = (request: StoreRequest, generation: Json | undefined) =>
  `b/${bucketOf(request)}/noncurrent/${request.id}@${generation}`;

/** Under versioning, an object that is deleted or overwritten stays. Only its fields are kept here. */
function keepAsNoncurrent(request: StoreRequest): void {
  const object = stored(request);
  const versioning = objectAt(stored(request, `b/${bucketOf(request)}`) ?? {}, 'versioning');
  if (object === undefined || versioning?.['enabled'] !== true) return;
  const key = storeKey(request, noncurrentName(request, object['generation']));
  request.world.put('resources', key, { ...object, timeDeleted: request.world.now() });
}

/** A delete that names a generation removes that version for good. */
function removeObject(request: StoreRequest): Json {
  const { generation } = request.query;
  if (generation !== undefined && generation !== stored(request)?.['generation'])
    return remove({ ...request, name: noncurrentName(request, generation) });
  existing(request);
  if (generation === undefined) keepAsNoncurrent(request);
  return remove(request);
}

/** With `alt=media` the dispatcher sends the bytes of `data`. */
function get(request: StoreRequest): Json {
  const object = read(existing(request));
  return request.query['alt'] === 'media' ? { ...object, data: '', ...stored(request, contentName(request)) } : object;
}

/** The objects of the request's bucket. */
export function objectsIn(request: StoreRequest, withNoncurrent: boolean): readonly JsonObject[] {
  const collections = withNoncurrent ? ['o', 'noncurrent'] : ['o'];
  const below = collections.flatMap((word) => storedBelow(request, `b/${bucketOf(request)}/${word}/`));
  return below.flatMap(([name, object]) => (name.split('/').length === 4 ? [object] : []));
}

function list(request: StoreRequest): Json {
  const { prefix = '', startOffset = '', endOffset, delimiter, maxResults, pageToken } = request.query;
  read({ ...request, name: `b/${bucketOf(request)}` });
  // An entry without an object is a common prefix.
  const entries = new Map<string, JsonObject | null>();
  for (const object of objectsIn(request, request.query['versions'] === 'true')) {
    const name = String(object['name']);
    if (!name.startsWith(prefix) || name < startOffset || (endOffset && name >= endOffset)) continue;
    const cut = delimiter ? name.indexOf(delimiter, prefix.length) : -1;
    if (cut < 0) entries.set(object['timeDeleted'] === undefined ? name : `${name}#${object['generation']}`, object);
    else entries.set(name.slice(0, cut) + delimiter, null);
  }
  const size = Math.min(Number(maxResults) || LARGEST_PAGE, request.world.forcedPageSize ?? LARGEST_PAGE);
  const { items, nextPageToken } = page(
    { items: [...entries], keyOf: ([name]) => name, scope: [request.name, prefix] },
    size,
    pageToken,
  );
  return {
    kind: 'storage#objects',
    items: nonEmpty(items.flatMap(([, object]) => (object === null ? [] : [asListed(object)]))),
    prefixes: nonEmpty(items.flatMap(([name, object]) => (object === null ? name : []))),
    nextPageToken,
  };
}

/** The checksums are encrypted with the object's key, and a list does not decrypt them. */
function asListed(object: JsonObject): JsonObject {
  const { md5Hash: _md5, crc32c: _crc, ...withoutChecksums } = object;
  return object['kmsKeyName'] === undefined ? object : withoutChecksums;
}

export const OBJECTS: Habits = {
  legacyErrors: true,
  rewrites: ({ metageneration = 0 }, { world }) => ({
    metageneration: String(Number(metageneration) + 1),
    updated: world.now(),
    etag: world.nextEtag(),
  }),
  methods: {
    create: insert,
    get,
    list,
    update: (request) => update(existing(request)),
    delete: removeObject,
  },
};
