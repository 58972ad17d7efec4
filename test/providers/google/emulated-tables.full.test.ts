import { expect, it } from 'vitest';
import { detailText } from '../../../src/core/diagnostics.ts';
import { type JsonObject, objectOf } from '../../../src/core/values/value.ts';
import { dispatch } from '../../../src/emulator/google/dispatch.ts';
import { isServed } from '../../../src/emulator/google/store/served-collections.ts';
import { parseRequest } from '../../../src/emulator/google/wire/http.ts';
import { applySeed } from '../../../src/emulator/google/world/seed.ts';
import { World } from '../../../src/emulator/google/world/world.ts';
import { GENERIC_KINDS } from '../../../src/providers/google/actions.ts';
import { type Collection, kindNames, mayOmitName } from '../../../src/providers/google/generic/model/collections.ts';
import { Field } from '../../../src/providers/google/generic/model/field.ts';
import {
  type ApiWrite,
  createWrite,
  deleteWrite,
  type Live,
} from '../../../src/providers/google/generic/model/requests.ts';
import { Resource } from '../../../src/providers/google/generic/model/resource.ts';
import { lookUp } from '../../../src/providers/google/generic/read/observe.ts';
import { editOfFields } from '../../../src/providers/google/generic/write/edit.ts';
import { updateWrites } from '../../../src/providers/google/generic/write/update-requests.ts';
import { Reads } from '../../../src/providers/google/read-kit/cached-reads.ts';
import { serviceNames } from '../../../src/providers/google/tables/tables.ts';
import type { ApiCall, GoogleClient } from '../../../src/providers/google/transport/client.ts';
import { failureOf } from '../../../src/providers/google/transport/failures.ts';
import { operationReader } from '../../../src/providers/google/write-kit/operation-reader.ts';

/** The ids that can't be just any word. */
const IDS: Readonly<Record<string, string>> = {
  projects: 'acme-test',
  folders: '10',
  organizations: '1',
  billingAccounts: '000000-000000-000001',
  locations: 'us-central1',
  regions: 'us-central1',
  zones: 'us-central1-a',
  fleets: 'default',
  serviceAccounts: 'thing@acme-test.iam.gserviceaccount.com',
};
/** The kinds that are found by other fields than a title. */
const FIELDS: Readonly<Record<string, JsonObject>> = {
  'keyRings.cryptoKeys.cryptoKeyVersions': { '@revision': '1' },
  'serviceAccounts.keys': { keyType: 'USER_MANAGED' },
  tagBindings: { parent: '//cloudresourcemanager.googleapis.com/folders/10', tagValue: 'tagValues/1' },
};
/** The emulator checks the values of some kinds, and refuses a resource that has only a name. */
const REFUSES_VALUES = [400, 409, 412];

class Stopped extends Error {
  readonly status: number;

  constructor(status: number, message: string) {
    super(message);
    this.status = status;
  }
}

/** Takes the kinds of one service through their lives, with the provider's own requests and without HTTP. */
class Rehearsal {
  readonly #world: World;
  /** By pattern. A later kind is made inside these. */
  readonly #made = new Map<string, { readonly resource: Resource; readonly live: Live }>();
  readonly #client: GoogleClient = {
    close: async () => {},
    call: async (call) => {
      const { status, body } = this.#answer(call);
      const context = { service: call.service, call: null, quotaProject: null, secrets: [] };
      return status === 200
        ? { kind: 'ok', body }
        : { kind: 'refused', failure: failureOf(status, objectOf(body['error']), context) };
    },
  };

  constructor(service: string) {
    const clock = { now: () => 0, sleep: () => Promise.resolve() };
    this.#world = new World({ knobs: { strictResources: true }, operationPolls: 0, forcedPageSize: undefined, clock });
    const parent = 'organizations/1';
    applySeed(this.#world, {
      organizations: [{ id: '1', displayName: 'acme.example' }],
      billingAccounts: [{ id: '000000-000000-000001', parent }],
      folders: [{ id: '10', displayName: 'team', parent }],
      projects: [{ projectId: 'acme-test', parent, services: [`${service}.googleapis.com`] }],
    });
  }

  async faults(collections: readonly Collection[]): Promise<string[]> {
    const faults: string[] = [];
    const attempt = ({ service, kind, pattern }: Collection, work: Promise<void>) =>
      work.catch((error: Error) => {
        if (!(error instanceof Stopped && REFUSES_VALUES.includes(error.status)))
          faults.push(`${service}.${kind} ${pattern}: ${error.message}`);
      });
    const outerFirst = collections.toSorted((a, b) => a.pattern.length - b.pattern.length);
    for (const collection of outerFirst) await attempt(collection, this.#createAndEdit(collection));
    for (const { resource, live } of [...this.#made.values()].reverse())
      await attempt(resource.collection, this.#delete(resource, live));
    return faults;
  }

  async #createAndEdit(collection: Collection): Promise<void> {
    const { create, pattern, parentPattern } = collection;
    const schema = Field.of(collection);
    const [key = '', edited = ''] = ['displayName', 'title', 'description'].filter(
      (field) =>
        schema.writableKeys.includes(field) && schema.at(field).type === 'text' && !schema.at(field).isWriteOnly,
    );
    const isNamedByGoogle =
      mayOmitName(collection) && (create?.carries === undefined || (key !== '' && 'name' in create.carries));
    const locator = isNamedByGoogle ? { parent: this.#nameFor(parentPattern) } : { name: this.#nameFor(pattern) };
    const declare = (fields: JsonObject) =>
      new Resource(collection, { ...locator, ...FIELDS[collection.kind], ...fields });
    const resource = declare(key === '' ? {} : { [key]: 'first' });
    const hasCreate = create ?? collection.rules.create.setUp;
    const answer = hasCreate && this.#write(resource, createWrite(resource), { name: resource.name, body: {} });
    const live = await this.#read(resource, resource.name === '' ? resource.nameOf(answer ?? {}) : null);
    if (live === null) throw new Error('it is not found');
    this.#made.set(pattern, { resource, live });

    const field = edited || key;
    if (field === '' || collection.update === undefined) return;
    const next = declare({ [field]: 'second' });
    for (const write of updateWrites(next, editOfFields(next, [field]))) this.#write(next, write, live);
    if ((await this.#read(next, live.name))?.body[field] !== 'second') throw new Error(`${field} is not updated`);
  }

  async #delete(resource: Resource, { name }: Live): Promise<void> {
    const live = resource.collection.delete && (await this.#read(resource, name));
    if (!live) return;
    this.#write(resource, deleteWrite(resource), live);
    if ((await this.#read(resource, name)) !== null) throw new Error('it is not deleted');
  }

  #nameFor(pattern: string): string {
    const made = this.#made.get(pattern);
    if (made !== undefined) return made.live.name;
    if (pattern === '*/*') return 'projects/acme-test';
    const words = pattern.split('/');
    const last = words.pop() ?? '';
    const own = last === '*' ? (IDS[words.at(-1) ?? ''] ?? 'thing') : last;
    return words.length === 0 ? own : `${this.#nameFor(words.join('/'))}/${own}`;
  }

  async #read(resource: Resource, recordedName: string | null): Promise<Live | null> {
    const found = await lookUp(resource, new Reads(this.#client), resource.name, recordedName);
    if (found.kind === 'failed' && found.status !== 403) throw new Stopped(found.status ?? 0, detailText(found.why));
    return found.kind === 'found' ? found.live : null;
  }

  #write(resource: Resource, write: ApiWrite, live: Live): JsonObject {
    const request = write.build(live);
    const { status, body } = this.#answer(request);
    if (status !== 200) throw new Stopped(status, `${request.method} ${objectOf(body['error'])['message']}`);
    if (write.method.operation !== true) return body;
    const end = operationReader(resource)(request.service, body);
    return (end.kind === 'ok' && end.body) || {};
  }

  #answer({ service, method, path, query, body }: Pick<ApiCall, 'service' | 'method' | 'path' | 'query' | 'body'>) {
    const url = `/${path}?${new URLSearchParams(Object.entries(query ?? {}).map(([key, value]): [string, string] => [key, String(value)]))}`;
    const headers = { authorization: 'Bearer token', 'x-forwarded-host': service };
    const request = parseRequest({ method, url, headers }, Buffer.from(body === undefined ? '' : JSON.stringify(body)));
    const context = { world: this.#world, tokens: undefined, lroError: undefined, lroErrorAfter: undefined };
    const answer = dispatch(request, context);
    const isJson = answer.contentType === 'application/json';
    return { status: isJson ? answer.status : 502, body: objectOf(isJson ? JSON.parse(String(answer.body)) : {}) };
  }
}

/** Those that a step can bring about: by a create, or because every parent has one. */
function declarable(service: string): Collection[] {
  const all = kindNames(service).flatMap((kind) => GENERIC_KINDS.named(kind)?.api.collections() ?? []);
  const newest = all.filter(({ pattern }, index) => all.findIndex((other) => other.pattern === pattern) === index);
  return newest.filter(({ create, update, pattern }) => create !== undefined || (update && !pattern.endsWith('*')));
}

it('takes every kind of the API tables through its life, unless it says that it does not serve the kind', async () => {
  const faults: string[] = [];
  let served = 0;
  for (const service of serviceNames()) {
    const collections = declarable(service).filter(({ kind }) => isServed(`${service}.${kind}`));
    served += collections.length;
    faults.push(...(await new Rehearsal(service).faults(collections)));
  }
  expect(faults).toEqual([]);
  expect(served).toBeGreaterThan(1200);
}, 120_000);
