import * as z from 'zod/mini';
import { type Code, type Diagnostic, diagnostic } from '../../../core/diagnostics.ts';
import { byId } from '../../../core/inventory.ts';
import type { CommandResult, CommandRunner } from '../../command-runner.ts';
import { once, ReadFailed } from '../../kit/reading.ts';
import { nameRule } from '../inputs/formats.ts';
import { type KindDefinition, type Live, type Words, withArticle } from '../kind.ts';
import { id, oneDocument, operationInAnswer, word } from './answers.ts';
import { folderWords, getWords, listWords, suffix } from './commands.ts';
import {
  type Asked,
  failure,
  failureDiagnostic,
  failureOf,
  GONE,
  otherNotFound,
  saysGone,
  type YcFailure,
} from './errors.ts';
import { API_LIMIT, listLimit, type YandexSettings } from './settings.ts';

export type Answer<T> =
  | { readonly kind: 'ok'; readonly value: T }
  | { readonly kind: 'failed'; readonly failure: YcFailure };

export interface Folder {
  readonly id: string;
  readonly cloudId: string;
  readonly status: string;
}

/** The result of a command that writes. */
export type Sent =
  /** `live` is null if the answer is not a valid resource. */
  | {
      readonly kind: 'answered';
      readonly live: Live | null;
      /** Why `live` is null. */
      readonly problem: YcFailure['code'];
      /** Set where the answer is an operation in place of its result. */
      readonly operationId: string | null;
      readonly elapsedMs: number;
    }
  | { readonly kind: 'failed'; readonly failure: YcFailure; readonly elapsedMs: number };

/** Resources of one kind, sorted by id. `yc` lists at most 1,000 and can't page. */
export interface Listing {
  readonly found: readonly Live[];
  readonly isComplete: boolean;
}

const folderSchema = z.object({ id, cloud_id: z._default(z.string(), ''), status: z._default(word, '') });

/** Runs `yc` for one folder and profile, and validates every answer. */
export class YcClient {
  readonly settings: YandexSettings;
  readonly #runner: CommandRunner;
  readonly #profile: string;

  constructor(runner: CommandRunner, settings: YandexSettings, profile: string) {
    this.#runner = runner;
    this.settings = settings;
    this.#profile = profile;
  }

  /** Needs no profile and no network. */
  version(): Promise<CommandResult> {
    return this.#runner.run(['--version'], this.settings.commandTimeout);
  }

  async folder(): Promise<Answer<Folder>> {
    const { folderId } = this.settings;
    const answer = await this.#read(folderWords(folderId), { kind: 'folder', id: folderId });
    if (answer.kind === 'failed') return answer;
    const parsed = folderSchema.safeParse(answer.value);
    if (!parsed.success) return failedAnswer('INVALID_RESPONSE', 'the answer is not a folder.');
    const { id: found, cloud_id: cloudId, status } = parsed.data;
    if (found !== folderId) return failedAnswer('SCOPE_MISMATCH', 'the answer is about another folder.');
    return { kind: 'ok', value: { id: found, cloudId, status } };
  }

  async list(definition: KindDefinition): Promise<Answer<Listing>> {
    const limit = listLimit(this.settings);
    const answer = await this.#read(listWords(definition, limit));
    if (answer.kind === 'failed') return answer;
    const rows = answer.value ?? [];
    if (!Array.isArray(rows)) return failedAnswer('INVALID_RESPONSE', 'the answer is not a list.');
    const found: Live[] = [];
    for (const row of rows) {
      const parsed = this.#parse(definition, row);
      if (parsed.kind === 'failed') return parsed;
      found.push(parsed.value);
    }
    if (new Set(found.map((live) => live.id)).size !== found.length)
      return failedAnswer('INVALID_RESPONSE', 'the list has an id twice.');
    return { kind: 'ok', value: { found: found.sort(byId), isComplete: rows.length < limit } };
  }

  /** `yc` finds an id in any folder, so the folder is checked. NOT_FOUND always means this resource. */
  async get(definition: KindDefinition, resourceId: string): Promise<Answer<Live>> {
    const answer = await this.#read(getWords(definition, resourceId), { kind: definition.kind, id: resourceId });
    if (answer.kind === 'failed') return answer;
    const parsed = this.#parse(definition, answer.value);
    if (parsed.kind === 'ok' && parsed.value.id !== resourceId)
      return failedAnswer('INVALID_RESPONSE', 'the answer is about another resource.');
    return parsed;
  }

  async getByName(definition: KindDefinition, name: string): Promise<Answer<Live>> {
    const answer = await this.#read(getWords(definition, name, 'name'), { kind: definition.kind, name });
    const parsed = answer.kind === 'ok' ? this.#parse(definition, answer.value) : answer;
    if (parsed.kind === 'ok' && parsed.value.name !== name)
      return failedAnswer('INVALID_RESPONSE', 'the answer is about another resource.');
    return parsed;
  }

  /** Runs a write once. */
  async send(definition: KindDefinition, words: Words, timeoutSeconds: number): Promise<Sent> {
    const result = await this.#run(words, timeoutSeconds);
    const { elapsedMs } = result;
    if (!result.isSuccess) return { kind: 'failed', failure: failureOf(result, words), elapsedMs };
    const document = oneDocument(result.stdout);
    const parsed = document === undefined ? null : this.#parse(definition, document);
    const operationId = operationInAnswer(document);
    const live = parsed?.kind === 'ok' ? parsed.value : null;
    const problem = parsed?.kind === 'failed' ? parsed.failure.code : 'INVALID_RESPONSE';
    return { kind: 'answered', live, problem, operationId, elapsedMs };
  }

  #parse(definition: KindDefinition, row: unknown): Answer<Live> {
    const parsed = definition.parse(row);
    if (parsed === null)
      return failedAnswer('INVALID_RESPONSE', `the answer is no ${definition.kind} of the known shape.`);
    if (parsed.folderId !== this.settings.folderId)
      return failedAnswer('SCOPE_MISMATCH', `the answer is ${withArticle(definition)} of another folder.`);
    return { kind: 'ok', value: parsed };
  }

  async #read(words: Words, asked: Asked | null = null): Promise<Answer<unknown>> {
    const result = await this.#run(words, this.settings.commandTimeout);
    const document = result.isSuccess ? oneDocument(result.stdout) : undefined;
    if (document !== undefined) return { kind: 'ok', value: document };
    const failure = failureOf(result, words);
    if (asked === null || failure.code !== 'NOT_FOUND') return { kind: 'failed', failure };
    return { kind: 'failed', failure: saysGone(result, asked) ? GONE : otherNotFound(failure) };
  }

  #run(words: Words, timeoutSeconds: number): Promise<CommandResult> {
    return this.#runner.run([...words, ...suffix(this.#profile, this.settings.folderId)], timeoutSeconds);
  }
}

function failedAnswer(code: Code, detail: string): Answer<never> {
  return { kind: 'failed', failure: failure(code, detail) };
}

export type Reads = Pick<YcClient, 'list' | 'get' | 'getByName' | 'folder'>;

/** The reads of one phase: each command runs at most once. */
export function sharedReads(client: YcClient): Reads {
  const ids = once((definition: KindDefinition) => once((value) => client.get(definition, value)));
  const names = once((definition: KindDefinition) => once((value) => client.getByName(definition, value)));
  return {
    list: once((definition: KindDefinition) => client.list(definition)),
    get: (definition, value) => ids(definition)(value),
    getByName: (definition, value) => names(definition)(value),
    folder: once<Promise<Answer<Folder>>, void>(() => client.folder()),
  };
}

/** The list of a kind. Where it is cut off, the resource of this name is looked up and added. */
export async function listWithName(reads: Reads, definition: KindDefinition, name: string): Promise<Answer<Listing>> {
  const listed = await reads.list(definition);
  if (listed.kind === 'failed' || listed.value.isComplete) return listed;
  const { found } = listed.value;
  // A name may come from a log, and must not reach a command unchecked.
  if (nameRule(name) !== null || found.some((live) => live.name === name)) return listed;
  const named = await reads.getByName(definition, name);
  if (named.kind === 'failed') return named.failure.code === 'NOT_FOUND' ? listed : named;
  return { kind: 'ok', value: { found: [...found, named.value], isComplete: false } };
}

/** Every resource of these kinds. Throws ReadFailed where a list fails or is cut off. */
export async function listAll(reads: Reads, kinds: readonly KindDefinition[]): Promise<readonly Live[]> {
  const found: Live[] = [];
  for (const definition of kinds) {
    const listed = await reads.list(definition);
    if (listed.kind === 'failed' || !listed.value.isComplete) throw new ReadFailed(listProblem(definition, listed));
    found.push(...listed.value.found);
  }
  return found;
}

/** Says why a list failed, or that it is cut off. */
export function listProblem({ plural }: KindDefinition, listed: Answer<Listing>): Diagnostic {
  if (listed.kind === 'failed') return failureDiagnostic(listed.failure, `The list of ${plural}`);
  const detail = `The list of ${plural} has as many rows as were asked for (${listed.value.found.length}), so there may be more.`;
  const hint =
    listed.value.found.length < API_LIMIT
      ? `Raise settings.inventory_limit, up to ${API_LIMIT}.`
      : "yc can't list more. Declare the resources that you need with their resource_id, or move some to another folder.";
  return diagnostic('INCOMPLETE_INVENTORY', detail, { retryable: false, hint });
}

/** Throws ReadFailed where the resource can't be read. */
export async function getOne(reads: Reads, definition: KindDefinition, resourceId: string): Promise<Live> {
  const answer = await reads.get(definition, resourceId);
  if (answer.kind === 'ok') return answer.value;
  throw new ReadFailed(failureDiagnostic(answer.failure, `The ${definition.noun} ${resourceId}`));
}
