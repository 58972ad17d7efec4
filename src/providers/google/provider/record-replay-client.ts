import * as z from 'zod/mini';
import { lastId } from '../../../core/text/last-part.ts';
import { type Json, listOf, objectOf, once } from '../../../core/values/value.ts';
import { RECORDED_DIAGNOSTIC, type Tape } from '../../record-replay.ts';
import { GENERIC_KINDS } from '../actions.ts';
import { kindNames } from '../generic/model/collections.ts';
import { Field } from '../generic/model/field.ts';
import { listMember } from '../generic/model/requests.ts';
import { withoutLiveSecrets, withoutNewerTexts } from '../generic/secrets/live-secrets.ts';
import { serviceNames } from '../tables/tables.ts';
import type { ApiCall, ApiResult, GoogleClient } from '../transport/client.ts';

const FAILURE = z.looseObject({
  status: z.number(),
  message: z.string(),
  metadata: z.record(z.string(), z.string()),
  violations: z.array(z.looseObject({})),
  diagnostic: RECORDED_DIAGNOSTIC,
});
const RESULT = z.union([
  z.object({ kind: z.literal('ok'), body: z.looseObject({}) }),
  z.object({ kind: z.literal('refused'), failure: FAILURE }),
  z.object({ kind: z.enum(['lost', 'unsent']), diagnostic: RECORDED_DIAGNOSTIC }),
]);

/** Sends every call through the tape, which records or replays it. A replay has no `client`. */
export function tapedClient(tape: Tape, client: GoogleClient | null): GoogleClient {
  return {
    call: (call) => {
      const { service, method, path, query, body } = call;
      return tape.exchange<ApiResult>({
        request: { service, method, path, ...(query && { query }), ...(body !== undefined && { body }) },
        words: `${method} ${path} of ${service}`,
        ask: () => (client === null ? Promise.reject(new TypeError('a replay asked the cloud')) : client.call(call)),
        hide: (value, isPublic) => {
          const schemas = schemasOf(call);
          return hideNewerTexts(schemas.reduce(hideMarkedFields, value), call, schemas, isPublic);
        },
        shape: RESULT,
        unanswered: (diagnostic) => ({ kind: 'unsent', diagnostic }),
      });
    },
    close: async () => client?.close(),
  };
}

const collectionsOf = once((service: string) =>
  kindNames(service).flatMap((kind) => {
    const api = GENERIC_KINDS.named(kind)?.api;
    return api?.versions.flatMap((version) => api.collections(version)) ?? [];
  }),
);

/** The types that a call may carry. An extra one is harmless: it only redacts more. */
function schemasOf({ service: host, path }: ApiCall): readonly Field[] {
  const services = host.split(/[.-]/).filter((word) => serviceNames().includes(word));
  const segments = path.split(/[/:]/);
  return services
    .flatMap(collectionsOf)
    .filter(({ api, word }) => path.startsWith(api.prefix) && segments.includes(lastId(word)))
    .map((collection) => new Field(collection));
}

/** The resource may be the body, or be in one of its members: a list, or a request's wrapper. */
function hideMarkedFields(body: Json, schema: Field): Json {
  const hide = (value: Json): Json => (Array.isArray(value) ? value.map(hide) : withoutLiveSecrets(value, schema));
  const members = Object.entries(objectOf(body)).map(([key, item]) => [
    key,
    typeof item === 'object' ? hide(item) : item,
  ]);
  return hide(Object.fromEntries(members));
}

/** To a wrong type every member is newer, so this takes only the get or the list of the type's own collection. */
function hideNewerTexts(
  body: Json,
  { method, path }: ApiCall,
  schemas: readonly Field[],
  isPublic: (text: string) => boolean,
): Json {
  if (method !== 'GET' || /:\w+$/.test(path)) return body;
  const segments = path.split('/');
  const typeAt = (position: number) =>
    schemas.find(
      ({ collection: { version, word } }) => segments.includes(version) && segments.at(position) === lastId(word),
    );
  const [ofLast, ofParent] = [typeAt(-1), typeAt(-2)];
  const members = objectOf(body);
  if (ofLast?.collection.list !== undefined) {
    const key = listMember(ofLast);
    if (Array.isArray(members[key]))
      return { ...members, [key]: listOf(members[key]).map((item) => withoutNewerTexts(item, ofLast, isPublic)) };
    if (ofParent === undefined) return body;
  }
  const schema = ofParent ?? ofLast;
  // A method such as `listUsable` has the path of a get.
  const isResource = schema !== undefined && Object.keys(members).some((key) => key !== 'kind' && schema.has(key));
  return isResource ? withoutNewerTexts(body, schema, isPublic) : body;
}
