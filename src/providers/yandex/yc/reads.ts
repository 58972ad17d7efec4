import * as z from 'zod/mini';
import { type Code, causeOf, type Diagnostic, diagnostic } from '../../../core/diagnostics.ts';
import { byId } from '../../../core/documents/inventory.ts';
import { isJsonObject, once, textAt, type ValueObject } from '../../../core/values/value.ts';
import type { CommandResult, CommandRunner } from '../../command-runner.ts';
import { ReadFailed, together } from '../../kit/reader-support.ts';
import type { Tape } from '../../record-replay.ts';
import type { ChildKind } from '../children/child.ts';
import { withArticle } from '../define-kind.ts';
import { isId } from '../inputs/formats.ts';
import { plainName } from '../inputs/names.ts';
import type { KindDefinition, Parent, Words } from '../kind-types.ts';
import type { Item, Live } from '../live-resource.ts';
import { usedIdsIn } from '../uses/used-ids.ts';
import { CLOUD, getWords, limitFlags, listWords, suffix } from './commands.ts';
import {
  type Asked,
  commandName,
  failureOf,
  GONE,
  OTHER_NOT_FOUND,
  saysGone,
  YcError,
  type YcFailure,
} from './errors.ts';
import { isSpecRead, specificationIn } from './gateway-specification.ts';
import { tapedRead, type YcAnswer } from './recorded-read.ts';
import { id, oneDocument, word } from './response-schemas.ts';
import { API_LIMIT, listLimit, NO_FOLDER, type YandexSettings } from './settings.ts';

/** `yc` for one folder and profile. */
export interface Yc {
  readonly runner: CommandRunner;
  /** Awaited before every write. Throws DiagnosticError to keep it from being sent. */
  readonly fence?: (() => Promise<void>) | undefined;
  readonly settings: YandexSettings;
  readonly profile: string;
  readonly tape?: Tape | undefined;
  /** Gets the name of each folder that is read, by its id. */
  readonly seenPlaces?: Map<string, string>;
}

export function inFolder(yc: Yc, folderId: string): Yc {
  return { ...yc, settings: { ...yc.settings, folderId } };
}

export function runYc(
  { runner, profile, settings }: Yc,
  words: Words,
  timeoutSeconds: number,
  secret?: string,
): Promise<CommandResult> {
  const command = [...words, ...suffix(profile, settings.folderId)];
  return secret === undefined ? runner.run(command, timeoutSeconds) : runner.run(command, timeoutSeconds, secret);
}

/** Fills in the folder's cloud, for the commands that need it. */
export async function withCloud(yc: Yc, words: Words, folder = () => readFolder(yc)): Promise<Words> {
  const at = words.findIndex((word, index) => word === CLOUD && words[index - 1] === '--cloud-id');
  if (at < 0) return words;
  const { cloud_id: cloudId } = await folder();
  if (!isId(cloudId))
    throw badAnswer(
      { subject: `The folder ${yc.settings.folderId}`, words: FOLDER_GET },
      'the response names no cloud.',
    );
  return words.with(at, cloudId);
}

/** Throws YcError, as every read does. With `asked`, NOT_FOUND always means that very resource. */
export async function readDocument(yc: Yc, words: Words, subject: string, asked?: Asked): Promise<unknown> {
  const ask = () => askYc(yc, words, asked);
  const answer = await (yc.tape === undefined ? ask() : yc.tape.exchange(tapedRead(words, yc.settings.folderId, ask)));
  if ('body' in answer) return answer.body;
  throw new YcError(subject, 'failure' in answer ? answer.failure : GONE, words);
}

/** Null if the read fails. The profile may lack the permission, and an old `yc` may lack the command. */
export function readOrNull(yc: Yc, words: Words): Promise<unknown> {
  return readDocument(yc, words, `The response of "yc ${words.join(' ')}"`).catch((error: unknown) => {
    if (error instanceof YcError) return null;
    throw error;
  });
}

async function askYc(yc: Yc, words: Words, asked?: Asked): Promise<YcAnswer> {
  const result = await runYc(yc, words, yc.settings.commandTimeout);
  const body = result.isSuccess ? oneDocument(result.stdout) : undefined;
  if (result.isSuccess && isSpecRead(words)) return { body: specificationIn(body ?? result.stdout) };
  if (body !== undefined) return { body };
  const failure = failureOf(result, words);
  if (asked === undefined || failure.code !== 'NOT_FOUND') return { failure };
  return saysGone(result, asked) ? { gone: true } : { failure: OTHER_NOT_FOUND };
}

/** Without a folder, `yc` would list that of the profile. */
export function requireFolder({ settings }: Yc, subject: string): void {
  if (settings.folderId !== NO_FOLDER) return;
  const hint = 'Also give --from-terraform a state that has a resource of that folder.';
  throw new YcError(subject, { code: 'UNSUPPORTED', detail: 'no state names the folder.', hint });
}

/** A read, as its errors name it. */
interface Question {
  readonly subject: string;
  readonly words: Words;
}

export function badAnswer({ subject, words }: Question, detail: string, code: Code = 'INVALID_RESPONSE'): YcError {
  return new YcError(subject, { code, detail }, words);
}

/** `yc` finds an id in any folder, so the folder is checked. */
function parseLive({ settings, seenPlaces }: Yc, definition: KindDefinition, row: unknown, question: Question): Live {
  const live = definition.parse(row);
  if (live === null) throw badAnswer(question, `the response is no ${definition.kind} of the known shape.`);
  if (definition.scope === 'cloud') seenPlaces?.set(live.id, live.name);
  if (live.folderId === settings.folderId) return live;
  // A list has only the rows of its scope, and `readOne` checks the scope of a single one.
  if (definition.scope !== undefined) return { ...live, folderId: settings.folderId };
  const elsewhere: YcFailure = {
    code: 'SCOPE_MISMATCH',
    detail: `the response is ${withArticle(definition)} of another folder.`,
    hint: `If it belongs there, give its step settings: { folder_id: ${live.folderId} }.`,
    folderId: live.folderId,
  };
  throw new YcError(question.subject, elsewhere, question.words);
}

async function checkScope(
  yc: Yc,
  { scope, dependencies }: KindDefinition,
  live: Live,
  question: Question,
): Promise<void> {
  if (scope === undefined || live.id === yc.settings.folderId) return;
  if (scope !== 'cloud') {
    const parent = dependencies.find(({ field }) => field === scope.through);
    if (parent !== undefined) await readOne(yc, parent.kind, textAt(live.fields, scope.through));
  } else if (live.outputs['cloud_id'] !== (await readFolder(yc)).cloud_id)
    throw badAnswer(question, 'it is in another cloud.', 'SCOPE_MISMATCH');
}

const FOLDER_GET: Words = ['resource-manager', 'folder', 'get'];

export const folderRow = z.object({ id, cloud_id: z._default(z.string(), ''), status: z._default(word, '') });

export async function readFolder(yc: Yc): Promise<z.infer<typeof folderRow>> {
  const { folderId } = yc.settings;
  const subject = `The cloud of the folder ${folderId}`;
  const words = [...FOLDER_GET, '--id', folderId];
  const row = await readDocument(yc, words, subject, { kind: 'folder', by: 'id', value: folderId });
  const folder = folderRow.safeParse(row).data;
  if (folder === undefined) throw badAnswer({ subject, words }, 'the response is not a folder.');
  if (folder.id !== folderId)
    throw badAnswer({ subject, words }, 'the response is about another folder.', 'SCOPE_MISMATCH');
  const name = isJsonObject(row) ? textAt(row, 'name') : '';
  if (name !== '') yc.seenPlaces?.set(folderId, name);
  return folder;
}

export async function readOne(
  yc: Yc,
  definition: KindDefinition,
  value: string,
  { by = 'id', subject = `The ${definition.noun} ${value}` }: { by?: 'id' | 'name'; subject?: string } = {},
): Promise<Live> {
  const words = await withCloud(yc, getWords(definition, value, by));
  const row = await readDocument(yc, words, subject, { kind: definition.kind, by, value }).catch(
    async (error: unknown) => {
      const isUnclear = error instanceof YcError && error.failure.detail === OTHER_NOT_FOUND.detail;
      if (definition.hasKnownNotFound || !isUnclear) throw error;
      const { found, cutOff } = await readList(yc, definition);
      throw cutOff === null && !found.some((one) => one[by] === value) ? new YcError(subject, GONE, words) : error;
    },
  );
  const live = parseLive(yc, definition, row, { subject, words });
  if (live[by] !== value) throw badAnswer({ subject, words }, 'the response is about another resource.');
  await checkScope(yc, definition, live, { subject, words });
  return live;
}

/** Reads a resource with the fields that only a further list has. */
export async function readWhole(yc: Yc, definition: KindDefinition, value: string): Promise<Live> {
  const live = await readOne(yc, definition, value);
  return (await readDetails(yc, definition, live.id))(live);
}

/**
 * `readWhole` in one round trip, for a resource that this run has just written. Before a write, the details must be
 * newer than the status that shows the resource idle.
 */
export async function readWritten(yc: Yc, definition: KindDefinition, value: string): Promise<Live> {
  const [live, addDetails] = await together([readOne(yc, definition, value), readDetails(yc, definition, value)]);
  return addDetails(live);
}

async function readDetails(
  yc: Yc,
  { details, noun, uses: rules }: KindDefinition,
  value: string,
): Promise<(live: Live) => Live> {
  if (details === undefined) return (live) => live;
  const subject = `The details of the ${noun} ${value}`;
  const limit = details.isSingle ? [] : ['--limit', String(API_LIMIT)];
  const words = [...details.words(value), ...limit];
  const rows = (await readDocument(yc, words, subject)) ?? [];
  return (live) => {
    const more = details.read(rows, live.folderId);
    if (more === null) throw badAnswer({ subject, words }, 'the response is no list of the known shape.');
    const uses = more.deployments === undefined ? [...live.uses, ...(more.uses ?? usedIdsIn(rules, rows))] : live.uses;
    return { ...live, ...more, uses, fields: { ...live.fields, ...more.fields } };
  };
}

/** All children of a kind in one parent. Whether `yc` wraps the rows in an object is not known. */
async function readItems(yc: Yc, { child, plural }: ChildKind, parent: Parent): Promise<readonly Item[]> {
  const subject = `The list of ${plural} of the ${parent.kind.noun} ${parent.id}`;
  const words = [...child.list(parent), ...limitFlags(yc.settings)];
  const answer = (await readDocument(yc, words, subject)) ?? [];
  const isEmpty = isJsonObject(answer) && Object.keys(answer).length === 0;
  const rows = isJsonObject(answer) ? (answer[child.listKey] ?? (isEmpty ? [] : null)) : answer;
  if (!Array.isArray(rows)) throw badAnswer({ subject, words }, 'the response is not a list.');
  if (rows.length >= listLimit(yc.settings) || (isJsonObject(answer) && answer['next_page_token']))
    throw badAnswer(
      { subject, words },
      `it has more than the ${rows.length} rows that were read.`,
      'INCOMPLETE_INVENTORY',
    );
  return rows.flatMap((row) => {
    const items = child.items(row, parent);
    if (items === null) throw badAnswer({ subject, words }, 'a row has an unknown shape.');
    return items;
  });
}

/** The version of `yc`. Null if it does not say, or in a replay. A flag that it lacks then stops the write. */
async function readVersion({ runner, settings, tape }: Yc): Promise<string | null> {
  if (tape?.isReplay) return null;
  const { stdout } = await runner.run(['--version'], settings.commandTimeout);
  return /Yandex Cloud CLI (\d{1,4}\.\d{1,4}\.\d{1,4})/.exec(stdout)?.[1] ?? null;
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

async function readList(
  yc: Yc,
  definition: KindDefinition,
  folder?: () => ReturnType<typeof readFolder>,
): Promise<Listing> {
  const subject = `The list of ${definition.plural}`;
  requireFolder(yc, subject);
  const words = await withCloud(yc, listWords(definition, yc.settings), folder);
  const rows = (await readDocument(yc, words, subject)) ?? [];
  if (!Array.isArray(rows)) throw badAnswer({ subject, words }, 'the response is not a list.');
  const found = rows.map((row) => parseLive(yc, definition, row, { subject, words })).sort(byId);
  if (new Set(found.map((live) => live.id)).size < found.length)
    throw badAnswer({ subject, words }, 'the list has an id twice.');
  if (found.length < listLimit(yc.settings)) return { found, cutOff: null };
  const detail = `${subject} has as many rows as were asked for (${found.length}), so there may be more.`;
  const hint =
    found.length < API_LIMIT
      ? `Raise settings.inventory_limit, up to ${API_LIMIT}.`
      : "yc can't list more. Declare the resources that you need with their resource_id, or move some to another folder.";
  const operation = commandName(words);
  return { found, cutOff: diagnostic('INCOMPLETE_INVENTORY', detail, { retryable: false, hint, operation }) };
}

/** The reads of one phase in one folder: each command runs at most once. */
export interface Reads extends ReturnType<typeof folderReads> {
  /** The same phase's reads in another folder. */
  readonly inFolder: (folderId: string) => Reads;
  /** By id, the folders in which a step expects the resources that it uses. */
  readonly expectedFolders: ReadonlyMap<string, string>;
  /** By id, the folders of the resources that were found outside this one. Their contents are read there. */
  readonly foundFolders: Map<string, string>;
}

export function openReads(yc: Yc): Reads {
  const readsIn: Reads['inFolder'] = once((folderId: string): Reads => {
    const own = folderReads(inFolder(yc, folderId));
    const foundFolders = new Map<string, string>();
    const items: Reads['items'] = (definition, parent) => {
      const other = foundFolders.get(parent.id);
      return (other === undefined ? own : readsIn(other)).items(definition, parent);
    };
    return { ...own, items, inFolder: readsIn, expectedFolders: new Map(), foundFolders };
  });
  return readsIn(yc.settings.folderId);
}

function folderReads(yc: Yc) {
  const ids = once((definition: KindDefinition) => once((value) => readOne(yc, definition, value)));
  const names = once((definition: KindDefinition) => once((value) => readOne(yc, definition, value, { by: 'name' })));
  const folder = once<ReturnType<typeof readFolder>, void>(() => readFolder(yc));
  const details = once((definition: KindDefinition) => once((value) => readDetails(yc, definition, value)));
  const wholes = new Map<string, Promise<Live>>();
  const items = new Map<string, Promise<readonly Item[]>>();
  const list = once((definition: KindDefinition) => readList(yc, definition, folder));
  // A recording may be older than the read of the parent, and always has the list.
  const parentOf = async ({ kind, id: parentId }: Parent) =>
    yc.tape?.isReplay ? (await list(kind)).found.find((live) => live.id === parentId) : await ids(kind)(parentId);
  const withCurrent = async (definition: ChildKind, parent: Parent) => {
    const found = await readItems(yc, definition, parent);
    if (!definition.child.hasCurrent || found.length < 2) return found;
    const current = (await parentOf(parent))?.currentItem;
    return found.map((item) => ({ ...item, isCurrent: item.key === current }));
  };
  return {
    yc,
    /** A listed resource with the fields that its list lacks. */
    whole: (definition: KindDefinition, live: Live) =>
      wholes.getOrInsertComputed(`${live.kind} ${live.id}`, async () => {
        const got = definition.requests.getFlags === undefined ? live : await ids(definition)(live.id);
        return (await details(definition)(got.id))(got);
      }),
    /** Starts the read of the details that `whole` adds. An error of it shows only there. */
    startDetails: (definition: KindDefinition, value: string) => void details(definition)(value).catch(() => undefined),
    items: (definition: ChildKind, parent: Parent) =>
      items.getOrInsertComputed(`${definition.kind} ${parent.id}`, () => withCurrent(definition, parent)),
    version: once<ReturnType<typeof readVersion>, void>(() => readVersion(yc)),
    list,
    get: (definition: KindDefinition, value: string) => ids(definition)(value),
    getByName: (definition: KindDefinition, value: string) => names(definition)(value),
    folder,
  };
}

/** Lists a kind. If the list is cut off, the resource of this name is looked up and added. */
export async function listWithName(reads: Reads, definition: KindDefinition, name: string): Promise<Listing> {
  const plain = await reads.list(definition);
  // A bucket's row has no labels.
  const labelled = (live: Live) =>
    definition.requests.getFlags !== undefined && live.name === name ? reads.get(definition, live.id) : live;
  const listed =
    definition.requests.getFlags === undefined
      ? plain
      : { ...plain, found: await Promise.all(plain.found.map(labelled)) };
  // A name may come from a log, and must not reach a command unchecked.
  const isValid = (definition.naming.rule ?? plainName)(name) === null;
  if (listed.cutOff === null || !isValid || listed.found.some((live) => live.name === name)) return listed;
  const named = await reads.getByName(definition, name).catch(nullIfGone);
  return named === null ? listed : { ...listed, found: [...listed.found, named] };
}

/** A list that can't be read is empty, and cut off by its cause. */
export function listOrCause({ list }: Reads, kind: KindDefinition): ReturnType<Reads['list']> {
  return list(kind).catch((error: unknown) => ({ found: [], cutOff: causeOf(error) }));
}

/** Every resource of these kinds. A list that is cut off is an error. */
export async function listAll(reads: Reads, kinds: readonly KindDefinition[]): Promise<readonly Live[]> {
  const lists = kinds.map(async (definition) => {
    await requireVersion(reads, definition, {});
    const { found, cutOff } = await reads.list(definition);
    if (cutOff !== null) throw new ReadFailed(cutOff);
    return definition.requests.getFlags === undefined
      ? found
      : await together(found.map((live) => reads.get(definition, live.id)));
  });
  return (await together(lists)).flat();
}

/** Throws ReadFailed if `yc` is too old for the kind and these values. */
export async function requireVersion(
  reads: Reads,
  { plural, requests }: KindDefinition,
  desired: ValueObject,
): Promise<void> {
  const needed = requests.needsVersion?.(desired) ?? null;
  const installed = needed === null ? null : await reads.version();
  if (needed === null || installed === null || installed.localeCompare(needed, 'en', { numeric: true }) >= 0) return;
  const detail = `yc ${installed} is too old: infra needs ${needed} or later for ${plural}.`;
  throw new ReadFailed(diagnostic('UNSUPPORTED', detail, { hint: 'yc components update', retryable: false }));
}
