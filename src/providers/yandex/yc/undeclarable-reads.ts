// Reads of the kinds that no step can declare. Each throws YcError.
import * as z from 'zod/mini';
import { textsIn, valueAt } from '../../../core/value-paths.ts';
import { isJsonObject, type JsonObject } from '../../../core/values/value.ts';
import { together } from '../../kit/reader-support.ts';
import { isId } from '../inputs/formats.ts';
import type { Words } from '../kind-types.ts';
import type { Live } from '../live-resource.ts';
import { usedIdsIn } from '../uses/used-ids.ts';
import { isRefusal, OTHER_NOT_FOUND, YcError } from './errors.ts';
import { badAnswer, nullIfGone, readDocument, requireFolder, type Yc } from './reads.ts';
import { creationTimeOf, id, int, lastUseOf, word } from './response-schemas.ts';
import { API_LIMIT } from './settings.ts';
import { API_KEYS, type OtherKind } from './undeclarable-kinds.ts';

export interface OtherResource
  extends Pick<
    Live,
    'kind' | 'id' | 'name' | 'folderId' | 'labels' | 'isBuiltIn' | 'status' | 'createdAt' | 'lastUsedAt' | 'uses'
  > {
  /** The target groups that an instance group has made. */
  readonly partIds: readonly string[];
  /** The members of `SIZES` that it has. */
  readonly sizes: JsonObject;
  /** The number of machines that an instance group keeps now. */
  readonly groupSize?: number | undefined;
}

/** A resource of any kind that `yc` lists. */
export type Listed = Live | OtherResource;

export function isDeclarable(resource: Listed): resource is Live {
  return 'fields' in resource;
}

/** A member that only describes the resource. An odd value must not fail the list. */
const detail = <Schema extends z.ZodMiniType>(schema: Schema) => z.catch(z.optional(schema), undefined);

/** Sizes are in bytes. */
const SIZES = {
  resource_preset_id: detail(word),
  disk_type_id: detail(word),
  disk_size: detail(int),
  storage_size: detail(int),
};
const hosts = z.object({ resources: detail(z.object(SIZES)) });

const balancing = z.optional(z.object({ target_group_id: z.optional(id) }));
const row = z.object({
  id,
  folder_id: z.optional(id),
  name: z.optional(z.string()),
  cname: z.optional(z.string()),
  labels: z._default(z.record(z.string(), z.string()), {}),
  created_at: detail(z.string()),
  status: detail(word),
  ...SIZES,
  size: detail(int),
  config: detail(z.extend(hosts, { clickhouse: detail(hosts), kafka: detail(hosts) })),
  managed_instances_state: detail(z.object({ target_size: detail(int) })),
  source_disk_id: detail(id),
  load_balancer_state: balancing,
  application_load_balancer_state: balancing,
});

function resourceOf({ kind }: OtherKind, response: unknown, { settings }: Yc): OtherResource | null {
  const found = row.safeParse(response).data;
  if (found === undefined) return null;
  const states = [found.load_balancer_state, found.application_load_balancer_state];
  const partIds = states.flatMap((state) => state?.target_group_id ?? []);
  return {
    kind,
    id: found.id,
    name: found.name ?? found.cname ?? '',
    folderId: found.folder_id ?? settings.folderId,
    labels: found.labels,
    isBuiltIn: false,
    // A snapshot no longer needs its disk.
    uses: usedIdsIn({}, response).filter((one) => one !== found.source_disk_id && !partIds.includes(one)),
    status: found.status ?? '',
    createdAt: creationTimeOf(found),
    lastUsedAt: lastUseOf(response),
    sizes: sizesOf(found),
    groupSize: found.managed_instances_state?.target_size,
    partIds,
  };
}

/** A database has the sizes of its hosts. */
function sizesOf({ config, size, ...own }: z.infer<typeof row>): JsonObject {
  const {
    resource_preset_id = null,
    disk_type_id = null,
    disk_size = size ?? null,
    storage_size = null,
  } = (config?.clickhouse ?? config?.kafka ?? config)?.resources ?? own;
  return { resource_preset_id, disk_type_id, disk_size, storage_size };
}

/** Without `--limit`, `yc` lists as many rows as the API gives. It may wrap a parent's rows in an object, under `listKey`. */
async function readRows(yc: Yc, words: Words, subject: string, listKey?: string): Promise<readonly unknown[]> {
  const answer = (await readDocument(yc, words, subject)) ?? [];
  const page = listKey !== undefined && isJsonObject(answer) ? answer : null;
  const rows = page === null ? answer : Object.keys(page).length === 0 ? [] : page[listKey ?? ''];
  if (!Array.isArray(rows)) throw badAnswer({ subject, words }, 'the response is not a list.');
  if (rows.length < API_LIMIT && !page?.['next_page_token']) return rows;
  throw badAnswer({ subject, words }, `it has ${rows.length} rows, and yc can't list more.`, 'INCOMPLETE_INVENTORY');
}

/** All resources of the kind in the folder. */
export async function listOther(yc: Yc, kind: OtherKind): Promise<readonly OtherResource[]> {
  const [subject, words] = [`The list of ${kind.plural}`, [...kind.command, 'list']];
  requireFolder(yc, subject);
  if (kind === API_KEYS) return await listApiKeys(yc, await accountsOf(yc));
  const rows = await readRows(yc, words, subject).catch((error: unknown) => {
    if (kind.isClosed && error instanceof YcError && isRefusal(error.failure)) return [];
    throw error;
  });
  return resourcesOf(yc, kind, rows, { subject, words });
}

/** The API keys of these service accounts, with one command for each. */
export async function listApiKeys(yc: Yc, accounts: readonly Pick<Live, 'id'>[]): Promise<readonly OtherResource[]> {
  const lists = accounts.map(async ({ id: account }) => {
    const subject = `The list of API keys of the service account ${account}`;
    const words = [...API_KEYS.command, 'list', '--service-account-id', account];
    return resourcesOf(yc, API_KEYS, await readRows(yc, words, subject, 'api_keys'), { subject, words });
  });
  return (await together(lists)).flat();
}

async function accountsOf(yc: Yc): Promise<readonly Pick<Live, 'id'>[]> {
  const [subject, words] = ['The list of service accounts', ['iam', 'service-account', 'list']];
  const accounts = z.array(z.object({ id })).safeParse(await readRows(yc, words, subject)).data;
  if (accounts === undefined) throw badAnswer({ subject, words }, 'a row has an unknown shape.');
  return accounts;
}

function resourcesOf(yc: Yc, kind: OtherKind, rows: readonly unknown[], read: { subject: string; words: Words }) {
  const found = rows.flatMap((one) => resourceOf(kind, one, yc) ?? []);
  if (found.length < rows.length) throw badAnswer(read, 'a row has an unknown shape.');
  return found;
}

/** The resource, in whichever folder it lies. Null if it is gone. */
export async function getOther(yc: Yc, kind: OtherKind, value: string): Promise<OtherResource | null> {
  // Every `get` takes the id as its operand, and not every one has `--id`.
  const [subject, words] = [`The ${kind.noun} ${value}`, [...kind.command, 'get', value]];
  // The id may come from a state, and must not reach a command unchecked.
  if (!isId(value)) throw new YcError(`The ${kind.noun}`, { code: 'INVALID_VALUE', detail: 'its id is malformed.' });
  const asked = { kind: (kind.command.at(-1) ?? '').replaceAll('-', '_'), by: 'id', value } as const;
  try {
    const found = resourceOf(kind, await readDocument(yc, words, subject, asked), yc);
    if (found?.id !== value) throw badAnswer({ subject, words }, 'the response is about another resource.');
    return found;
  } catch (error) {
    if (!(error instanceof YcError) || error.failure.detail !== OTHER_NOT_FOUND.detail) return nullIfGone(error);
    // Each service words "not found" in its own way, so the folder's list decides.
    return (await listOther(yc, kind)).find((one) => one.id === value) ?? null;
  }
}

/** The ids of a group's machines, a schedule's snapshots, or a cluster's connections. */
export async function listMade(
  yc: Yc,
  { makes, noun }: Pick<OtherKind, 'makes' | 'noun'>,
  maker: string,
): Promise<readonly string[]> {
  if (makes === undefined) return [];
  const rows = await readRows(yc, [...makes.list.split(' '), makes.flag, maker], `The parts of the ${noun} ${maker}`);
  return rows.flatMap((one) => (isJsonObject(one) ? makes.idPaths.flatMap((path) => textsIn(valueAt(one, path))) : []));
}
