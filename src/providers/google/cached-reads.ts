import { setImmediate } from 'node:timers/promises';
import { diagnostic } from '../../core/diagnostics.ts';
import { isJsonObject, type Json, type JsonObject, objectOf, textAt } from '../../core/value.ts';
import { once } from '../kit/reading.ts';
import { nameSegments, segment } from './define-resource.ts';
import { stateOf } from './observing.ts';
import { policyRead } from './policy-requests.ts';
import type { Answer, Reads } from './reads.ts';
import type { ApiCall, ApiResult, GoogleClient } from './transport/client.ts';
import { hasShape, type Shape } from './wire.ts';

const FOLDER_PAGE = '300';
const PROJECT_PAGE = '500';
const BILLING_PAGE = '100';
const SERVICE_PAGE = '200';
const LIEN_PAGE = '100';
/** Pages are read one after another and single links in parallel, so a page costs about as much as ten links. */
const LINKS_WORTH_A_PAGE = 10;

type Listed = Answer<readonly JsonObject[]>;
type Named = Answer<ReadonlyMap<string, JsonObject>>;

interface ListCall {
  readonly call: Pick<ApiCall, 'service' | 'path' | 'query'>;
  /** The member that holds a page's items. */
  readonly items: string;
  readonly shape: Shape;
}

export interface ReadOptions {
  readonly signal?: AbortSignal;
  /** This run has just created the resource, so refusals that may be propagation delays are waited out. */
  readonly fresh?: boolean;
  /** Lets `projectState` send a request of its own. */
  readonly looksAtProjects?: boolean;
}

/** Opens the reads of one phase. Each request is sent once, however many steps ask for it. */
export function openReads(client: GoogleClient, options: ReadOptions = {}): Reads {
  const get = (shape: Shape, call: Pick<ApiCall, 'service' | 'path'>) =>
    single(client, options, shape, { ...call, method: 'GET' });
  const list = (call: ListCall) => allPages(client, options, call);
  const project = once(async (projectId: string) =>
    sameProject(await get('project', { service: 'crm', path: `projects/${segment(projectId)}` }), projectId),
  );
  const billingInfo = once((projectId) =>
    get('billingInfo', { service: 'billing', path: `projects/${segment(projectId)}/billingInfo` }),
  );
  const linkFinder = once((account) => findLinks(pages(client, options, linksOf(account)), account));
  const projectLists: Promise<Listed>[] = [];
  const listOnce = oncePerRequest(list);
  return {
    get: oncePerRequest((request) => send(client, options, request)),
    list: (call, items) => listOnce({ call, items, shape: 'resource' }),
    organization: once((name) => get('organization', { service: 'crm', path: nameSegments(name) })),
    folder: once((name) => get('folder', { service: 'crm', path: nameSegments(name) })),
    foldersIn: once((parent) =>
      list({
        call: { service: 'crm', path: 'folders', query: { parent, pageSize: FOLDER_PAGE } },
        items: 'folders',
        shape: 'folder',
      }).then((answer) => within(answer, parent)),
    ),
    foldersNamed: once((name) =>
      list({
        call: { service: 'crm', path: 'folders:search', query: { query: searchQuery(name), pageSize: FOLDER_PAGE } },
        items: 'folders',
        shape: 'folder',
      }),
    ),
    project,
    projectState: once(async (projectId) => {
      const listed = (await Promise.all(projectLists)).flatMap((answer) => (answer.kind === 'ok' ? answer.value : []));
      const match = listed.find((item) =>
        [textAt(item, 'projectId'), textAt(item, 'name').slice('projects/'.length)].includes(projectId),
      );
      if (match !== undefined) return stateOf(match);
      if (options.looksAtProjects !== true) return null;
      const answer = await project(projectId);
      return answer.kind === 'ok' ? stateOf(answer.value) : null;
    }),
    projectsIn: once((parent) => {
      const listed = list({
        call: { service: 'crm', path: 'projects', query: { parent, pageSize: PROJECT_PAGE, showDeleted: 'true' } },
        items: 'projects',
        shape: 'project',
      }).then((answer) => within(answer, parent));
      projectLists.push(listed);
      return listed;
    }),
    liens: once((parent) =>
      list({
        call: { service: 'crm', path: 'liens', query: { parent, pageSize: LIEN_PAGE } },
        items: 'liens',
        shape: 'lien',
      }),
    ),
    billingAccount: once((name) => get('billingAccount', { service: 'billing', path: nameSegments(name) })),
    billingInfo: async (projectId, account = null) => {
      const listed = account === null ? undefined : await linkFinder(account)(projectId);
      return listed === undefined ? billingInfo(projectId) : { kind: 'ok', value: listed };
    },
    linkedTo: once(async (account) => linkedBy(await list(linksOf(account)), account)),
    enabledServices: once(async (projectId) =>
      enabled(
        await list({
          call: {
            service: 'serviceusage',
            path: `projects/${segment(projectId)}/services`,
            query: { filter: 'state:ENABLED', pageSize: SERVICE_PAGE },
          },
          items: 'services',
          shape: 'enabledService',
        }),
      ),
    ),
    policy: once((resource) => {
      const { service, method, path, query, body } = policyRead(resource);
      return single(client, options, 'policy', {
        service,
        method,
        path,
        ...(query === undefined ? {} : { query }),
        ...(body === undefined ? {} : { body }),
      });
    }),
  };
}

function linksOf(account: string): ListCall {
  return {
    call: { service: 'billing', path: `${nameSegments(account)}/projects`, query: { pageSize: BILLING_PAGE } },
    items: 'projectBillingInfo',
    shape: 'billingInfo',
  };
}

/** Looks links up in an account's list, reading only as many pages as the wanted links are worth: none for one link. */
function findLinks(list: AsyncGenerator<Listed>, account: string) {
  const wanted = new Set<string>();
  const read: Promise<Named | null>[] = [];
  return async (projectId: string): Promise<JsonObject | undefined> => {
    wanted.add(projectId);
    // Lets the other steps that are ready be counted first.
    await setImmediate();
    for (let index = 0; index * LINKS_WORTH_A_PAGE < wanted.size - 1; index += 1) {
      read[index] ??= list.next().then(({ done, value }) => (done ? null : linkedBy(value, account)));
      const page = await read[index];
      if (page?.kind !== 'ok') break;
      if (page.value.has(projectId)) return page.value.get(projectId);
    }
    return undefined;
  };
}

function oncePerRequest<R, T>(read: (request: R) => T): (request: R) => T {
  const byText = once((text) => read(JSON.parse(text)));
  return (request) => byText(JSON.stringify(request));
}

async function send(
  client: GoogleClient,
  options: ReadOptions,
  call: Omit<ApiCall, 'repeatability'>,
): Promise<Answer<JsonObject>> {
  return answerOf(
    await client.call({
      ...call,
      repeatability: 'read',
      ...(options.signal === undefined ? {} : { signal: options.signal }),
      ...(options.fresh === true ? { fresh: true } : {}),
    }),
  );
}

function answerOf(result: ApiResult): Answer<JsonObject> {
  if (result.kind === 'ok') return { kind: 'ok', value: result.body };
  if (result.kind === 'refused')
    return { kind: 'failed', status: result.failure.status, why: result.failure.diagnostic };
  return { kind: 'failed', status: null, why: result.diagnostic };
}

async function single(
  client: GoogleClient,
  options: ReadOptions,
  shape: Shape,
  call: Omit<ApiCall, 'repeatability'>,
): Promise<Answer<JsonObject>> {
  const answer = await send(client, options, call);
  return answer.kind === 'ok' && !hasShape(shape, answer.value)
    ? broken(`The answer to ${call.path} is not a valid ${shape}.`)
    : answer;
}

async function allPages(client: GoogleClient, options: ReadOptions, call: ListCall): Promise<Listed> {
  const found: JsonObject[] = [];
  for await (const page of pages(client, options, call)) {
    if (page.kind === 'failed') return page;
    found.push(...page.value);
  }
  return { kind: 'ok', value: found };
}

/** A page may be empty and still have a token. A failure is the last item. */
async function* pages(
  client: GoogleClient,
  options: ReadOptions,
  { call, items, shape }: ListCall,
): AsyncGenerator<Listed> {
  const tokens = new Set<string>();
  for (let pageToken = ''; ; ) {
    const query = pageToken === '' ? { ...call.query } : { ...call.query, pageToken };
    const answer = await send(client, options, { ...call, query, method: 'GET' });
    if (answer.kind === 'failed') return yield answer;
    const page = pageItems(itemsAt(answer.value, items), shape);
    if (page === null) return yield broken(`The list of ${items} has malformed entries.`);
    yield { kind: 'ok', value: page };
    pageToken = textAt(answer.value, 'nextPageToken');
    if (pageToken === '') return;
    if (tokens.has(pageToken)) return yield broken(`The list of ${items} came with one page token twice.`);
    tokens.add(pageToken);
  }
}

function itemsAt(page: JsonObject, path: string): Json | undefined {
  const [outer = '', inner] = path.split('.*.');
  return inner === undefined
    ? page[outer]
    : Object.values(objectOf(page[outer])).flatMap((group) => objectOf(group)[inner] ?? []);
}

function pageItems(value: Json | undefined, shape: Shape): readonly JsonObject[] | null {
  if (value === undefined || value === null) return [];
  if (!Array.isArray(value)) return null;
  const entries: readonly Json[] = value;
  const objects = entries.filter((item): item is JsonObject => isJsonObject(item) && hasShape(shape, item));
  return objects.length === entries.length ? objects : null;
}

function broken(detail: string): Extract<Answer<never>, { kind: 'failed' }> {
  return { kind: 'failed', status: null, why: diagnostic('INVALID_RESPONSE', detail, { retryable: false }) };
}

function misplaced(detail: string): Extract<Answer<never>, { kind: 'failed' }> {
  return { kind: 'failed', status: null, why: diagnostic('SCOPE_MISMATCH', detail, { retryable: false }) };
}

function within(answer: Listed, parent: string): Listed {
  const stranger =
    answer.kind === 'ok' ? answer.value.find((item) => (textAt(item, 'parent') || parent) !== parent) : undefined;
  return stranger === undefined
    ? answer
    : misplaced(
        `${textAt(stranger, 'name')} was listed below ${parent}, but its parent is "${textAt(stranger, 'parent')}".`,
      );
}

function sameProject(answer: Answer<JsonObject>, projectId: string): Answer<JsonObject> {
  if (answer.kind === 'failed' || /^\d+$/.test(projectId) || textAt(answer.value, 'projectId') === projectId)
    return answer;
  return misplaced(`The project ${projectId} was asked for, and ${textAt(answer.value, 'projectId')} came back.`);
}

function linkedBy(answer: Listed, account: string): Named {
  if (answer.kind === 'failed') return answer;
  const stranger = answer.value.find((item) => textAt(item, 'billingAccountName') !== account);
  if (stranger !== undefined)
    return misplaced(
      `${textAt(stranger, 'projectId')} was listed as linked to ${account} and says ${textAt(stranger, 'billingAccountName')}.`,
    );
  return { kind: 'ok', value: new Map(answer.value.map((item) => [textAt(item, 'projectId'), item])) };
}

function enabled(answer: Listed): Named {
  if (answer.kind === 'failed') return answer;
  const active = answer.value.filter((item) => (textAt(item, 'state') || 'ENABLED') === 'ENABLED');
  return { kind: 'ok', value: new Map(active.map((item) => [textAt(item, 'name').split('/').at(-1) ?? '', item])) };
}

function searchQuery(displayName: string): string {
  return `state=ACTIVE AND displayName="${displayName.replaceAll('\\', '\\\\').replaceAll('"', '\\"')}"`;
}
