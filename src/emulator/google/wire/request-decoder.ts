import { isList, isObject, type Json, type JsonObject, ownEntry } from '../../json.ts';
import { type ApiError, badRequest, invalidArgument } from './errors.ts';
import type { HttpRequest } from './http.ts';

interface Scalars {
  string: string;
  bool: boolean;
  int32: number;
  bytes: string;
  stringMap: Readonly<Record<string, string>>;
  ignored: Json;
}

/** The type of a request field in proto3 JSON: a scalar, a list such as `['string']`, or a message. */
type Shape = keyof Scalars | readonly [Shape] | MessageShape;
export type MessageShape = { readonly [field: string]: Shape };

/** The value that a handler gets for a shape. */
export type Decoded<S> = S extends keyof Scalars
  ? Scalars[S]
  : S extends readonly [infer Item]
    ? readonly Decoded<Item>[]
    : { readonly [Field in keyof S]?: Decoded<S[Field]> };

/** The query parameters of all routes. Each route names the ones that it accepts. */
const PARAMETERS = {
  filter: 'string',
  names: ['string'],
  'options.requestedPolicyVersion': 'int32',
  pageSize: 'int32',
  pageToken: 'string',
  parent: 'string',
  query: 'string',
  showDeleted: 'bool',
  updateMask: 'string',
} as const;

export type Query = Decoded<typeof PARAMETERS>;

/** Accepted by every Google API beside the method's own parameters. */
const STANDARD_PARAMETERS = new Set([
  'alt',
  '$alt',
  '$.xgafv',
  'access_token',
  'callback',
  'fields',
  '$fields',
  'key',
  'oauth_token',
  'prettyPrint',
  '$prettyPrint',
  'quotaUser',
  '$userProject',
  'uploadType',
  'upload_protocol',
  '$httpMethod',
]);

export function decodeQuery(accepted: readonly (keyof Query)[], query: HttpRequest['query']): Query {
  const decoded: Record<string, Json | undefined> = {};
  for (const [key, texts] of Object.entries(query)) {
    if (STANDARD_PARAMETERS.has(key)) continue;
    const name = accepted.find((candidate) => candidate === camelCase(key));
    if (name === undefined)
      throw invalidPayload(
        `Unknown name "${key}": Cannot bind query parameter. Field '${key}' could not be found in request message.`,
      );
    const values = texts.map((text) => decodeParameter(name, text));
    // The last value of a singular field wins.
    decoded[name] = isList(PARAMETERS[name]) ? values : values.at(-1);
  }
  return decoded;
}

function decodeParameter(name: keyof Query, text: string): Json {
  switch (PARAMETERS[name]) {
    case 'int32':
      if (!/^-?\d{1,10}$/.test(text)) throw invalidValue(name, 'TYPE_INT32', text);
      return Number(text);
    case 'bool':
      if (text !== 'true' && text !== 'false') throw invalidValue(name, 'TYPE_BOOL', text);
      return text === 'true';
    default:
      return text;
  }
}

export function parseBody(text = '{}'): JsonObject {
  let value: unknown;
  try {
    value = JSON.parse(text);
  } catch {
    throw invalidPayload('Unable to parse the body.');
  }
  if (!isObject(value)) throw invalidPayload('Root element must be a message.');
  return value;
}

/** Gives the fields camel-case names and drops nulls. Throws at the first invalid field. */
export function decodeMessage(shape: MessageShape, value: Json, path = ''): JsonObject {
  if (!isObject(value)) throw invalidValue(path, 'MESSAGE', value);
  const decoded: Record<string, Json> = {};
  for (const [key, member = null] of Object.entries(value)) {
    const name = camelCase(key);
    const memberShape = ownEntry(shape, name);
    if (memberShape === undefined)
      throw invalidPayload(`Unknown name "${key}"${path === '' ? '' : ` at '${path}'`}: Cannot find field.`, path);
    if (member === null) continue;
    decoded[name] = decodeValue(memberShape, member, path === '' ? snakeCase(name) : `${path}.${snakeCase(name)}`);
  }
  return decoded;
}

function decodeValue(shape: Shape, value: Json, path: string): Json {
  switch (shape) {
    case 'ignored':
      return value;
    case 'string':
      if (typeof value !== 'string') throw invalidValue(path, 'TYPE_STRING', value);
      return value;
    case 'bool':
      if (typeof value !== 'boolean') throw invalidValue(path, 'TYPE_BOOL', value);
      return value;
    case 'int32': {
      const number = typeof value === 'string' ? Number(value) : value;
      if (!Number.isInteger(number)) throw invalidValue(path, 'TYPE_INT32', value);
      return number;
    }
    case 'bytes':
      if (!isBase64(value)) throw invalidValue(path, 'TYPE_BYTES', value, 'Base64 decoding failed for ');
      return value;
    case 'stringMap':
      if (!isObject(value)) throw invalidValue(path, 'MAP', value);
      for (const [key, member = null] of Object.entries(value)) decodeValue('string', member, `${path}[${key}]`);
      return value;
    default:
      if (!isList(shape)) return decodeMessage(shape, value, path);
      if (!isList(value)) throw invalidValue(path, 'LIST', value);
      return value.map((item, index) => decodeValue(shape[0], item, `${path}[${index}]`));
  }
}

/** Both alphabets, with or without padding: clients send either. */
function isBase64(text: Json): boolean {
  return typeof text === 'string' && /^[A-Za-z0-9+/_-]*={0,2}$/.test(text) && text.replace(/=+$/, '').length % 4 !== 1;
}

function invalidPayload(reason: string, path = ''): ApiError {
  const text = `Invalid JSON payload received. ${reason}`;
  return invalidArgument(text, badRequest(path, text));
}

function invalidValue(path: string, type: string, value: Json, reason = ''): ApiError {
  const text = `Invalid value at '${path}' (${type}), ${reason}${JSON.stringify(value)}`;
  return invalidArgument(text, badRequest(path, text));
}

export function camelCase(name: string): string {
  return name.replace(/_([a-z0-9])/g, (_, letter: string) => letter.toUpperCase());
}

function snakeCase(name: string): string {
  return name.replace(/[A-Z]/g, (letter) => `_${letter.toLowerCase()}`);
}
