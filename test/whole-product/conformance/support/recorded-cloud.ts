import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { text } from 'node:stream/consumers';
import { isJsonObject, type Json, type JsonObject, mapMembers, objectOf } from '../../../../src/core/values/value.ts';
import { mergePatch } from '../../../../src/providers/google/tables/tables.ts';
import type { ApiCall } from '../../../../src/providers/google/transport/client.ts';
import type { Recording } from './recording.ts';

/** Google moves these with every write. */
const STAMP =
  /^etag$|^(label)?[fF]ingerprint$|^(update|lastModified|lastUpdated?)(Time|At)$|^updated$|^(metag|observedG|g)eneration$|^(settings|resource)Version$/;
/** Deeper down, such a name is about something that the resource refers to. */
const HOLDERS_OF_STAMPS = ['metadata', 'settings', 'tags'];

/** Serves a recording on loopback. A write that was not recorded is taken too, if `expected` announces it. */
export class RecordedCloud {
  /** The fields that the next write sets. Its request must have the value. */
  expected: { readonly fields: JsonObject; readonly value: Json } | null = null;
  readonly #recording: Recording;
  readonly #server = createServer(async (request, response) => {
    const { pathname, search } = new URL(request.url ?? '', 'http://127.0.0.1');
    const method = request.method as ApiCall['method'];
    const body = await this.#answer(method, pathname.slice(1), search + (await text(request)));
    const code = method === 'GET' ? 404 : 400;
    response.writeHead(body === null ? code : 200, { 'content-type': 'application/json' });
    response.end(JSON.stringify(body ?? { error: { code, message: `${method} ${pathname} is not recorded` } }));
  });

  constructor(recording: Recording) {
    this.#recording = recording;
  }

  async listen(): Promise<string> {
    await once(this.#server.listen(0, '127.0.0.1'), 'listening');
    return `http://127.0.0.1:${(this.#server.address() as AddressInfo).port}`;
  }

  /** As after a write that changes no field, such as a grant or a child's edit. */
  moveStamps(): void {
    this.#recording.edited = objectOf(withNewStamps(this.#recording.live));
  }

  close(): void {
    this.#server.close().closeAllConnections();
  }

  async #answer(method: ApiCall['method'], path: string, sent: string): Promise<Json> {
    if (method !== 'GET' && this.expected !== null) {
      // A method for one value, such as `switchToCustomMode`, has no body.
      const isAsExpected = sent.includes(String(this.expected.value)) || (method === 'POST' && /^(\{\})?$/.test(sent));
      return isAsExpected ? this.#edit(this.expected.fields) : null;
    }
    const project = /^v3\/(projects\/[^/:]+)$/.exec(path)?.[1];
    const service = project === undefined ? 'recorded.googleapis.com' : 'crm';
    // Some clients encode a slash in an id twice.
    const spelled = this.#recording.name.includes('%2F') ? path.replaceAll('%2F', '%252F') : path;
    const answer = await this.#recording.call({ service, method, path: project ?? spelled, repeatability: 'once' });
    return answer.kind === 'ok' ? answer.body : null;
  }

  /** Answers with a finished operation of both families, or with the resource. */
  #edit(fields: JsonObject): JsonObject {
    const recording = this.#recording;
    const live = objectOf(mergePatch(withNewStamps(recording.live), fields));
    recording.edited = live;
    const { update, customUpdate } = recording.collection;
    return (update ?? customUpdate ?? { operation: true }).operation ? { done: true, status: 'DONE' } : live;
  }
}

function withNewStamps(value: Json): Json {
  if (!isJsonObject(value)) return value;
  return mapMembers(value, (item, key) => {
    if (STAMP.test(key)) return nextStamp(item);
    return HOLDERS_OF_STAMPS.includes(key) ? withNewStamps(item) : item;
  });
}

function nextStamp(stamp: Json): Json {
  if (typeof stamp === 'number') return stamp + 1;
  if (typeof stamp !== 'string') return stamp;
  if (/^\d+$/.test(stamp)) return String(BigInt(stamp) + 1n);
  return /^\d{4}-/.test(stamp) ? new Date((Date.parse(stamp) || 0) + 60_000).toISOString() : btoa(`after ${stamp}`);
}
