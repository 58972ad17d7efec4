import { diagnostic } from '../../../../../src/core/diagnostics.ts';
import { type JsonObject, listOf, objectOf } from '../../../../../src/core/values/value.ts';
import type { Answer, ReadRequest, Reads } from '../../../../../src/providers/google/reads/reads.ts';

/** Reads without a server. `respond` gives a request's response, or the status of its refusal. */
export function readsFrom(respond: (request: ReadRequest) => JsonObject | number): Reads {
  const get = async (request: ReadRequest): Promise<Answer<JsonObject>> => {
    const value = respond(request);
    if (typeof value !== 'number') return { kind: 'ok', value };
    return { kind: 'failed', status: value, why: diagnostic('INVALID_RESPONSE', `Status ${value}.`) };
  };
  const list = async (request: ReadRequest, member: string) => {
    const answer = await get(request);
    return answer.kind === 'ok' ? { kind: 'ok', value: listOf(answer.value[member]).map(objectOf) } : answer;
  };
  const container = (path: string) => get({ service: 'crm', method: 'GET', path });
  const project = (id: string) => container(`projects/${id}`);
  return {
    get,
    list,
    project,
    folder: container,
    cached: (_: string, read: () => unknown) => read(),
  } as unknown as Reads;
}
