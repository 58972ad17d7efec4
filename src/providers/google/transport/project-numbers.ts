import { type JsonObject, listOf, objectOf, textAt } from '../../../core/values/value.ts';
import type { ApiCall, ApiResult } from './client.ts';
import { projectOf } from './failure-details.ts';

/** A refusal names a project by its number, and a request by its id. This tells whether the two are one project. */
export class ProjectNumbers {
  readonly #send: (call: ApiCall) => Promise<ApiResult>;
  readonly #byId = new Map<string, Promise<string | undefined>>();

  constructor(send: (call: ApiCall) => Promise<ApiResult>) {
    this.#send = send;
  }

  /** Remembers the numbers in a response. Service Usage has one in the name of each service. */
  note(call: ApiCall, body: JsonObject): void {
    if (call.service === 'serviceusage')
      this.#remember(projectOf(call) ?? '', objectOf(listOf(body['services'])[0] ?? body));
    if (call.service !== 'crm') return;
    for (const project of [body, body['projects']].flat().map(objectOf))
      this.#remember(textAt(project, 'projectId'), project);
  }

  #remember(id: string, named: JsonObject): void {
    const number = numberIn(named);
    if (number !== undefined) this.#byId.set(id, Promise.resolve(number));
  }

  /** Reads a project that no response has shown yet, once. Undefined if that read fails. */
  of(id: string, signal: AbortSignal | undefined): Promise<string | undefined> {
    return this.#byId.getOrInsertComputed(id, () => this.#read(id, signal));
  }

  async #read(id: string, signal: AbortSignal | undefined): Promise<string | undefined> {
    const path = `projects/${encodeURIComponent(id)}`;
    const read = await this.#send({
      service: 'crm',
      method: 'GET',
      path,
      repeatability: 'read',
      hasFallback: true,
      signal,
    });
    return read.kind === 'ok' ? numberIn(read.body) : undefined;
  }
}

function numberIn(named: JsonObject): string | undefined {
  return /^projects\/(\d+)(?:\/|$)/.exec(textAt(named, 'name'))?.[1];
}
