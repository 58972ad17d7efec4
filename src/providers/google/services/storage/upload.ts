import { isUtf8 } from 'node:buffer';
import { extname } from 'node:path';
import type { InputEdit } from '../../../../core/changes/edits-since-apply.ts';
import { type ByteParts, md5OfParts, sha256OfParts } from '../../../../core/values/bytes.ts';
import {
  type JsonObject,
  mapMembers,
  objectOf,
  omit,
  pick,
  scalarText,
  textAt,
} from '../../../../core/values/value.ts';
import { writtenAs } from '../../generic/input/parse.ts';
import { encodeName } from '../../tables/names.ts';
import type { ApiCall, ApiRequest } from '../../transport/client.ts';

const BINARY = 'application/octet-stream';
/** A browser needs the right type for these. */
const CONTENT_TYPES: Readonly<Record<string, string>> = {
  '.avif': 'image/avif',
  '.css': 'text/css',
  '.csv': 'text/csv',
  '.gif': 'image/gif',
  '.htm': 'text/html',
  '.html': 'text/html',
  '.ico': 'image/vnd.microsoft.icon',
  '.jpeg': 'image/jpeg',
  '.jpg': 'image/jpeg',
  '.js': 'text/javascript',
  '.json': 'application/json',
  '.mjs': 'text/javascript',
  '.mp3': 'audio/mpeg',
  '.mp4': 'video/mp4',
  '.pdf': 'application/pdf',
  '.png': 'image/png',
  '.svg': 'image/svg+xml',
  '.ttf': 'font/ttf',
  '.txt': 'text/plain',
  '.wasm': 'application/wasm',
  '.webm': 'video/webm',
  '.webmanifest': 'application/manifest+json',
  '.webp': 'image/webp',
  '.woff': 'font/woff',
  '.woff2': 'font/woff2',
  '.xml': 'application/xml',
  '.zip': 'application/zip',
};

/** An upload replaces the object, so it sends these live fields again. */
const CARRIED = [
  'cacheControl',
  'contentDisposition',
  'contentLanguage',
  'contentType',
  'contexts',
  'customTime',
  'metadata',
  'storageClass',
];
const GZIP_START = Buffer.from([0x1f, 0x8b]);
const UPLOAD_OPTIONS = ['contentEncoding', 'kmsKeyName', 'predefinedAcl', 'userProject'];

export function isUploadOption({ keys: [top, option = ''] }: InputEdit): boolean {
  return top === '@options' && UPLOAD_OPTIONS.includes(option);
}

/** The checksum in the form that Google returns. */
export function checksumOf(bytes: Buffer): JsonObject {
  return { md5Hash: md5OfParts([bytes]), size: String(bytes.length) };
}

/** The type that a new object gets if its step declares none. */
export function contentTypeOf(name: string): string {
  return CONTENT_TYPES[extname(name).toLowerCase()] ?? BINARY;
}

/** The step's options that an upload takes. */
export function uploadOptions(declared: JsonObject): JsonObject {
  return pick(objectOf(declared['@options']), UPLOAD_OPTIONS);
}

/** The upload of an object, with its fields as the body. It overwrites only the generation of `live`. */
export function uploadRequest(declared: JsonObject, live: JsonObject | null): ApiRequest {
  const { input } = writtenAs(declared);
  const [, bucket = '', name = ''] = /^(b\/[^/]+)\/o\/(.+)$/s.exec(textAt(input, 'name')) ?? [];
  const fields = Object.fromEntries(Object.entries(omit(input, ['name'])).filter(([, value]) => value !== null));
  const key = textAt(live ?? {}, 'kmsKeyName').replace(/\/cryptoKeyVersions\/.*/, '');
  const options = {
    ...(key === '' ? {} : { kmsKeyName: key }),
    ...uploadOptions(declared),
  };
  const contentType = contentTypeOf(name);
  return {
    service: 'storage.googleapis.com',
    method: 'POST',
    path: `upload/storage/v1/${encodeName(bucket)}/o`,
    query: {
      uploadType: 'multipart',
      name,
      ifGenerationMatch: scalarText(live?.['generation'] ?? 0),
      ...mapMembers(options, scalarText),
    },
    body: { name, ...(live === null ? { contentType } : {}), ...fields },
  };
}

/** The live encoding describes the old bytes. No browser can read plain bytes that are labelled as compressed. */
function mayHaveEncoding([start = Buffer.alloc(0)]: ByteParts, encoding: string): boolean {
  if (encoding === '' || encoding === 'identity') return true;
  if (/gzip/i.test(encoding)) return start.subarray(0, GZIP_START.length).equals(GZIP_START);
  // Brotli has no signature, but compressed bytes are not text.
  return !isUtf8(start);
}

/** Packs fields and bytes into one body. Google refuses bytes that don't have the `md5Hash`. */
export function withBytes(
  { body, ...request }: ApiRequest,
  bytes: ByteParts,
  live: JsonObject,
): ApiRequest & Pick<ApiCall, 'media'> {
  const carried = mayHaveEncoding(bytes, textAt(live, 'contentEncoding')) ? [...CARRIED, 'contentEncoding'] : CARRIED;
  const fields = { ...objectOf(body), ...pick(live, carried), md5Hash: md5OfParts(bytes) };
  // The content's hash is a safe boundary, because no content contains its own hash.
  const boundary = sha256OfParts(bytes);
  const head = (type: string) => `--${boundary}\r\nContent-Type: ${type.replace(/[\r\n]/g, '')}\r\n\r\n`;
  const before = `${head('application/json; charset=UTF-8')}${JSON.stringify(fields)}\r\n${head(textAt(fields, 'contentType') || BINARY)}`;
  const whole = [Buffer.from(before), ...bytes, Buffer.from(`\r\n--${boundary}--\r\n`)];
  return { ...request, media: { type: `multipart/related; boundary=${boundary}`, bytes: whole } };
}
