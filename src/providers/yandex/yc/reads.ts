import * as z from 'zod/mini';
import { type Code, type Diagnostic, diagnostic } from '../../../core/diagnostics.ts';
import { byId } from '../../../core/documents/inventory.ts';
import { once } from '../../../core/values/value.ts';
import type { CommandResult, CommandRunner } from '../../command-runner.ts';
import { ReadFailed } from '../../kit/reading.ts';
import type { Tape } from '../../tape.ts';
import { nameRule } from '../inputs/formats.ts';
import { type KindDefinition, type Live, type Words, withArticle } from '../kind.ts';
import { id, oneDocument, word } from './answers.ts';
import { getWords, listWords, suffix } from './commands.ts';
import { type Asked, failureOf, GONE, OTHER_NOT_FOUND, saysGone, YcError } from './errors.ts';
import { API_LIMIT, listLimit, type YandexSettings } from './settings.ts';
import { tapedRead, type YcAnswer } from './taped-read.ts';

/** `yc` for one folder and profile. */
export interface Yc {
  readonly runner: CommandRunner;
  /** Awaited before every write. Throws DiagnosticError to keep it from being sent. */
  readonly fence?: (() => Promise<void>) | undefined;
  readonly settings: YandexSettings;
  readonly profile: string;
  readonly tape?: Tape | undefined;
}

export function runYc({ runner, profile, settings }: Yc, words: Words, timeoutSeconds: number): Promise<CommandResult> {
  return runner.run([...words, ...suffix(profile, settings.folderId)], timeoutSeconds);
}

/** Throws YcError, as every read does. With `asked`, NOT_FOUND always means that very resource. */
export async function readDocument(yc: Yc, words: Words, subject: string, asked?: Asked): Promise<unknown> {
  const ask = () => askYc(yc, words, asked);
  const answer = await (yc.tape === undefined ? ask() : yc.tape.exchange(tapedRead(words, yc.settings.folderId, ask)));
  if ('body' in answer) return answer.body;
  throw new YcError(subject, 'failure' in answer ? answer.failure : GONE);
}

async function askYc(yc: Yc, words: Words, asked?: Asked): Promise<YcAnswer> {
  const result = await runYc(yc, words, yc.settings.commandTimeout);
  const body = result.isSuccess ? oneDocument(result.stdout) : undefined;
  if (body !== undefined) return { body };
  const failure = failureOf(result, words);
  if (asked === undefined || failure.code !== 'NOT_FOUND') return { failure };
  return saysGone(result, asked) ? { gone: true } : { failure: OTHER_NOT_FOUND };
}

function badAnswer(subject: string, detail: string, code: Code = 'INVALID_RESPONSE'): YcError {
  return new YcError(subject, { code, detail });
}

/** `yc` finds an id in any folder, so the folder is checked. */
function parseLive({ settings }: Yc, definition: KindDefinition, row: unknown, subject: string): Live {
  const live = definition.parse(row);
  if (live === null) throw badAnswer(subject, `the answer is no ${definition.kind} of the known shape.`);
  if (live.folderId === settings.folderId) return live;
  throw badAnswer(subject, `the answer is ${withArticle(definition)} of another folder.`, 'SCOPE_MISMATCH');
}

const folderRow = z.object({ id, cloud_id: z._default(z.string(), ''), status: z._default(word, '') });

export async function readFolder(yc: Yc): Promise<z.infer<typeof folderRow>> {
  const { folderId } = yc.settings;
  const subject = `The cloud of the folder ${folderId}`;
  const command = ['resource-manager', 'folder', 'get', '--id', folderId];
  const row = await readDocument(yc, command, subject, { kind: 'folder', by: 'id', value: folderId });
  const folder = folderRow.safeParse(row).data;
  if (folder === undefined) throw badAnswer(subject, 'the answer is not a folder.');
  if (folder.id !== folderId) throw badAnswer(subject, 'the answer is about another folder.', 'SCOPE_MISMATCH');
  return folder;
}

export async function readOne(
  yc: Yc,
  definition: KindDefinition,
  value: string,
  { by = 'id', subject = `The ${definition.noun} ${value}` }: { by?: 'id' | 'name'; subject?: string } = {},
): Promise<Live> {
  const row = await readDocument(yc, getWords(definition, value, by), subject, { kind: definition.kind, by, value });
  const live = parseLive(yc, definition, row, subject);
  if (live[by] !== value) throw badAnswer(subject, 'the answer is about another resource.');
  return live;
}

/** Catches the error of a read whose resource does not exist. */
export function nullIfGone(error: unknown): null {
  if (error instanceof YcError && error.failure === GONE) return null;
  throw error;
}

/** Resources of one kind, sorted by id. */
interface Listing {
  readonly found: readonly Live[];
  /** Set if there may be more: `yc` can't page. */
  readonly cutOff: Diagnostic | null;
}

async function readList(yc: Yc, definition: KindDefinition): Promise<Listing> {
  const subject = `The list of ${definition.plural}`;
  const rows = (await readDocument(yc, listWords(definition, yc.settings), subject)) ?? [];
  if (!Array.isArray(rows)) throw badAnswer(subject, 'the answer is not a list.');
  const found = rows.map((row) => parseLive(yc, definition, row, subject)).sort(byId);
  if (new Set(found.map((live) => live.id)).size < found.length) throw badAnswer(subject, 'the list has an id twice.');
  if (found.length < listLimit(yc.settings)) return { found, cutOff: null };
  const detail = `${subject} has as many rows as were asked for (${found.length}), so there may be more.`;
  const hint =
    found.length < API_LIMIT
      ? `Raise settings.inventory_limit, up to ${API_LIMIT}.`
      : "yc can't list more. Declare the resources that you need with their resource_id, or move some to another folder.";
  return { found, cutOff: diagnostic('INCOMPLETE_INVENTORY', detail, { retryable: false, hint }) };
}

/** The reads of one phase: each command runs at most once. */
export function openReads(yc: Yc) {
  const ids = once((definition: KindDefinition) => once((value) => readOne(yc, definition, value)));
  const names = once((definition: KindDefinition) => once((value) => readOne(yc, definition, value, { by: 'name' })));
  return {
    list: once((definition: KindDefinition) => readList(yc, definition)),
    get: (definition: KindDefinition, value: string) => ids(definition)(value),
    getByName: (definition: KindDefinition, value: string) => names(definition)(value),
    folder: once<ReturnType<typeof readFolder>, void>(() => readFolder(yc)),
  };
}

export type Reads = ReturnType<typeof openReads>;

/** Lists a kind. If the list is cut off, the resource of this name is looked up and added. */
export async function listWithName(reads: Reads, definition: KindDefinition, name: string): Promise<Listing> {
  const listed = await reads.list(definition);
  // A name may come from a log, and must not reach a command unchecked.
  if (listed.cutOff === null || nameRule(name) !== null || listed.found.some((live) => live.name === name))
    return listed;
  const named = await reads.getByName(definition, name).catch(nullIfGone);
  return named === null ? listed : { ...listed, found: [...listed.found, named] };
}

/** Every resource of these kinds. A list that is cut off is an error. */
export async function listAll(reads: Reads, kinds: readonly KindDefinition[]): Promise<readonly Live[]> {
  const all: Live[] = [];
  for (const definition of kinds) {
    const { found, cutOff } = await reads.list(definition);
    if (cutOff !== null) throw new ReadFailed(cutOff);
    all.push(...found);
  }
  return all;
}
