import { REDACTED } from '../../../../src/core/values/redaction-marks.ts';
import { isJsonObject, type Json, type JsonObject, objectOf, omit } from '../../../../src/core/values/value.ts';
import { GENERIC_KINDS } from '../../../../src/providers/google/actions.ts';
import type { Collection } from '../../../../src/providers/google/generic/model/collections.ts';
import { Field } from '../../../../src/providers/google/generic/model/field.ts';
import type { ApiCall, ApiResult, GoogleClient } from '../../../../src/providers/google/transport/client.ts';
import { failureOf } from '../../../../src/providers/google/transport/failures.ts';
import type { Exchange, Sample } from './recorded.ts';

const CONTAINERS = /^(projects|folders|organizations|billingAccounts|locations|regions|zones)$/;
const CLIENT_PARAMETERS = ['alt', '$alt', 'prettyPrint', 'requestId', 'validateOnly'];

export const camelCase = (text: string) => text.replace(/_(.)/g, (_, letter: string) => letter.toUpperCase());
export const pathOf = ({ url }: Exchange) => decodeURIComponent(new URL(url).pathname.slice(1));

export function queryOf({ url }: Exchange): Record<string, string> {
  const pairs = [...new URL(url).searchParams].map(([key, value]) => [camelCase(key), value]);
  return omit(Object.fromEntries(pairs), CLIENT_PARAMETERS);
}

/** One recorded resource. As a client, it answers each call as Google did, and refuses calls that were not recorded. */
export class Recording implements GoogleClient {
  readonly kind: string;
  readonly version: string;
  readonly name: string;
  readonly collection: Collection;
  readonly trace: readonly Exchange[];
  readonly writes: ApiCall[] = [];
  /** The position in the trace of the last write that was replayed. */
  position = -1;
  /** Reads get the last answer before the next write, instead of the first. */
  isLater = false;
  /** The resource after a write that was not recorded. */
  edited: JsonObject | null = null;

  constructor(service: string, { trace }: Sample) {
    this.trace = withOneId(trace.filter(({ status }) => status < 300));
    const [, version = '', path = ''] = /(v\d\w*|beta)\/(.*)/.exec(pathOf(this.first('get'))) ?? [];
    this.version = version;
    this.name = path.replace(/^admin\//, '');
    const segments = this.name
      .replace(/(?<!locations)\/global\//, '/')
      .replace(/^b\//, 'buckets/')
      .split('/');
    const words = segments.filter((word, index) => index % 2 === 0 && word !== '' && !CONTAINERS.test(word));
    this.kind = [
      service,
      ...(path === this.name ? [] : ['admin']),
      ...(words.length > 0 ? words : segments.slice(-2, -1)),
    ].join('.');
    const collection = GENERIC_KINDS.named(this.kind)?.api.byName(this.name, version);
    if (collection === undefined) throw new Error('table: no such collection');
    this.collection = collection;
  }

  first(role: Exchange['role']): Exchange {
    const found = this.trace.find((exchange) => exchange.role === role);
    if (found === undefined) throw new Error(`recording: no ${role}`);
    return found;
  }

  /** A recorded body as a person declares it: unwrapped, without its name and output-only fields, secrets hidden. */
  declared(body: Json | undefined, wrapper = ''): JsonObject {
    const flat = {
      ...omit(objectOf(body), [wrapper, 'updateMask', ...(wrapper ? ['parent'] : [])]),
      ...objectOf(objectOf(body)[wrapper]),
    };
    const schema = new Field(this.collection);
    // A made-up secret would differ from one that Google answers, so such a secret keeps its recorded value.
    const answers = JSON.stringify(this.trace.filter(({ role }) => role === 'get').map(({ answer }) => answer));
    const isMadeUp = (value: Json, field: Field) =>
      field.refusesLiteral || (field.isSecret && !answers.includes(JSON.stringify(value)));
    const hide = (value: Json, field: Field) => (isMadeUp(value, field) ? REDACTED : enumName(value, field));
    return omit(objectOf(mapLeaves(schema.writablePart(flat), schema, hide)), ['name']);
  }

  get createdFields(): JsonObject {
    return this.declared(this.first('create').body, this.collection.create?.wrapper);
  }

  get id(): string {
    return this.name.replace(/.*\/(?=.)|@.*/g, '');
  }

  /** The step that asks for the recorded create. */
  get step(): { readonly input: JsonObject; readonly options: JsonObject } {
    const { name, id, collection } = this;
    const recorded = this.first('create');
    const query = queryOf(recorded);
    const isNamed =
      collection.create?.carries !== undefined && JSON.stringify([pathOf(recorded), query, recorded.body]).includes(id);
    const parent = name.split('/').slice(0, -2).join('/');
    return {
      input: { ...this.createdFields, ...(isNamed ? { name } : parent === '' ? {} : { parent }) },
      options: Object.fromEntries(Object.entries(query).filter(([, value]) => value !== id)),
    };
  }

  /** The resource after the last replayed write. */
  get live(): JsonObject | null {
    if (this.edited !== null) return this.edited;
    if (this.position < 0 || this.trace[this.position]?.role === 'delete') return null;
    const later = this.isLater ? this.#following('get').at(-1) : undefined;
    const read = later ?? this.trace.slice(this.position).find(({ role }) => role === 'get');
    return objectOf(mapLeaves(read?.answer ?? {}, new Field(this.collection), enumName));
  }

  /** The exchanges of a role between the last replayed write and the next. */
  #following(role: Exchange['role']): Exchange[] {
    const rest = this.trace.slice(this.position + 1);
    const end = rest.findIndex(({ method }) => method !== 'GET');
    return rest.slice(0, end < 0 ? undefined : end).filter((exchange) => exchange.role === role);
  }

  async call(call: ApiCall): Promise<ApiResult> {
    const path = decodeURIComponent(call.path);
    const body = call.method === 'GET' ? this.#read(call, path) : this.#write(call, path);
    if (body !== null) return { kind: 'ok', body };
    const context = { service: call.service, call, quotaProject: null, secrets: [] };
    return {
      kind: 'refused',
      failure: failureOf(call.method === 'GET' ? 404 : 501, { message: `${call.method} ${path}` }, context),
    };
  }

  #write(call: ApiCall, path: string): JsonObject | null {
    this.writes.push(call);
    const index = this.trace.findIndex(
      (one, at) =>
        at > this.position &&
        one.method !== 'GET' &&
        sameTarget(pathOf(one), path) &&
        sameVerb(one.method, call.method),
    );
    if (index < 0) return null;
    this.position = index;
    return this.trace[index]?.answer ?? {};
  }

  #read({ service }: ApiCall, path: string): JsonObject | null {
    if (service === 'crm') {
      const number = /projects\/(\d+)/.exec(JSON.stringify(this.trace))?.[1];
      return { name: `projects/${number}`, projectId: path.slice('projects/'.length), state: 'ACTIVE' };
    }
    if (path.includes('/operations/')) {
      const polls = this.#following('poll');
      const poll = polls.findLast((one) => sameTarget(pathOf(one), path));
      // Some clients did not wait for the end of their operation.
      if (polls.length === 0) return { done: true };
      return poll === undefined ? null : { ...poll.answer, done: true };
    }
    const own = pathOf(this.first('get'));
    if (sameTarget(own, path)) return this.live;
    const { list, word } = this.collection;
    return sameTarget(own.replace(/\/[^/]*$/, ''), path)
      ? { [list?.member ?? word]: this.live === null ? [] : [this.live] }
      : null;
  }

  async close(): Promise<void> {}
}

/** Clients mix versions, a project's id and number, and GKE's `zones` and `locations`. */
export function sameTarget(a: string, b: string): boolean {
  const plain = (path: string) =>
    path
      .replace(/(v\d\w*|beta|^ui)\//, '')
      .replace(/projects\/[^/]+/, '')
      .replace('/zones/', '/locations/');
  return plain(a) === plain(b);
}

export function sameVerb(recorded: string, sent: string): boolean {
  return recorded === sent || (recorded === 'PUT' && sent === 'PATCH');
}

export function mapLeaves(value: Json, field: Field, map: (value: Json, field: Field) => Json): Json {
  if (Array.isArray(value)) return value.map((item) => mapLeaves(item, field.item, map));
  if (!isJsonObject(value)) return map(value, field);
  return Object.fromEntries(Object.entries(value).map(([key, item]) => [key, mapLeaves(item, field.at(key), map)]));
}

/** Some clients ask for enums as numbers. Any mapping to names will do, as long as requests and answers share it. */
function enumName(value: Json, { type, values }: Field): Json {
  if (type !== 'enum' || typeof value !== 'number') return value;
  return values[Math.min(value, values.length - 1)] || 'VALUE_UNSPECIFIED';
}

/** The recorder replaced some ids in the URL but not in the body, or the other way round. This undoes that. */
function withOneId(trace: readonly Exchange[]): Exchange[] {
  const text = JSON.stringify(trace);
  const body = JSON.stringify(trace.find(({ role }) => role === 'create')?.body);
  const read = trace.find(({ role }) => role === 'get');
  return JSON.parse(
    text
      .replaceAll('datasetid', /Reference":{"datasetId":"(\w+)"/.exec(body)?.[1] ?? 'datasetid')
      .replaceAll('exclusionid', /"name":"([^"]+)"/.exec(body)?.[1] ?? '')
      .replace(/"id":"0{21}"/g, (zeros) =>
        !/dataproc\.|\/changes/.test(text) ? zeros : `"id":"${read && pathOf(read).replace(/.*\//, '')}"`,
      )
      .replace(/"expirationTime":"[^"]*[^"\d]"/g, '"expirationTime":"1900000000000"'),
  );
}
