// A stand-in for the APIs of GitHub and GitLab. Each forge answers only its own paths, methods and fields.

import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { closeAfterwards } from '../opened.ts';
import { temporaryFolder } from '../temporary-folder.ts';
import { idToken } from './id-tokens.ts';

export const FORGES = ['github', 'gitlab'] as const;
export type ForgeKind = (typeof FORGES)[number];
export const FORGE_TOKEN = 'token-of-the-forge';
/** The start of the subject of GitHub's ID tokens. */
export const SUBJECT_PREFIX = 'repo:acme@123/shop@4711';
export const ID_REQUEST_TOKEN = 'token-for-id';
const BOT = 'github-actions[bot]';
const UNKNOWN_TOKEN: Answer = { status: 401, body: { message: 'Bad credentials' } };

interface Post {
  readonly id: number;
  readonly author: string;
  body: string;
  readonly createdAt: string;
  updatedAt: string;
  /** `by` is null once the editor's account is deleted. */
  edit?: { readonly at: string; readonly by: string | null };
  readonly reactions: string[];
  isOpen: boolean;
}

export interface Pull {
  readonly number: number;
  readonly isFork: boolean;
  readonly comments: Post[];
  head: string;
  merge?: { readonly commit: string; readonly at: string; readonly isRebase: boolean };
}

/** Fails the next request of its method. */
interface Fault {
  readonly method: string;
  readonly status: number;
  readonly headers?: Fields;
  readonly body?: object;
}

/** An event's commits, if the test has a real repository. */
interface Commits {
  readonly commit?: string;
  /** The parent of a test merge or of a queue's entry, or the branch before a push. */
  readonly base?: string;
  /** The last commit that a pull request has in common with main. */
  readonly forkPoint?: string;
}

export type CiEvent = Commits &
  (
    | { readonly name: 'merge_group'; readonly pull: Pull }
    | { readonly name: 'pull_request'; readonly pull: Pull }
    | { readonly name: 'push'; readonly commit: string }
    | { readonly name: 'schedule' }
  );

/** An environment's deployment branches. A list has the patterns of its rules; that of a tag starts with `tag:`. */
export type Admitted = 'any' | 'protected' | readonly string[];

type Fields = Readonly<Record<string, string>>;
type Answer = Omit<Fault, 'method'>;
type Routes = Readonly<Record<string, (id: string, fields: Fields) => object | undefined>>;

export class FakeForge {
  readonly kind: ForgeKind;
  readonly pulls: Pull[] = [];
  readonly issues: Post[] = [];
  /** The comments on all issues. */
  readonly issueComments: Post[] = [];
  /** The description of each label, by its name. Null: the forge has no such endpoints. */
  labels: Map<string, string> | null = new Map();
  readonly requests: string[] = [];
  readonly faults: Fault[] = [];
  /** How many answers of each list still lack a merge. */
  readonly lag = { byCommit: 0, latest: 0 };
  readonly environments = new Map<string, Admitted>();
  /** The job has `actions: read`, which a private repository's environments need. */
  mayReadActions = true;
  /** They replace the claims of each ID token. */
  claims: object = {};
  hasGraphql = true;
  url = '';
  #ticks = 0;
  /** Of the jobs that may ask for an ID token. */
  readonly #subjects: string[] = [];

  constructor(kind: ForgeKind) {
    this.kind = kind;
  }

  async start(): Promise<this> {
    const server = createServer(async (request, response) => {
      const fields = JSON.parse((await text(request)) || '{}');
      const url = new URL(request.url ?? '', this.url);
      const token = url.pathname === '/id' ? ID_REQUEST_TOKEN : FORGE_TOKEN;
      const isKnown = request.headers.authorization === `Bearer ${token}` && request.headers['user-agent'];
      const { status, headers, body } = isKnown ? this.answer(request.method ?? '', url, fields) : UNKNOWN_TOKEN;
      response.writeHead(status, headers).end(JSON.stringify(body ?? {}));
    }).listen(0, '127.0.0.1');
    await once(server, 'listening');
    this.url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
    closeAfterwards({ close: () => void server.close() });
    return this;
  }

  commit(): string {
    return String(++this.#ticks).padStart(40, 'c');
  }

  now(): string {
    return new Date(++this.#ticks * 60_000).toISOString();
  }

  open(isFork = false): Pull {
    const pull = { number: this.pulls.length + 1, isFork, comments: [], head: this.commit() };
    this.pulls.push(pull);
    return pull;
  }

  /** A rebase makes no merge commit. GitHub gives the commits new ids, and GitLab moves the branch to the last one. */
  merge(
    pull: Pull,
    isRebase = false,
    commit = isRebase && this.kind === 'gitlab' ? pull.head : this.commit(),
  ): CiEvent {
    pull.merge = { commit, at: this.now(), isRebase };
    return { name: 'push', commit };
  }

  post(list: Post[], body = '', author = BOT): object {
    const at = this.now();
    list.push({ id: ++this.#ticks, author, body, createdAt: at, updatedAt: at, reactions: [], isOpen: true });
    return {};
  }

  react({ comments: [comment] }: Pull): void {
    if (comment === undefined) throw new Error('The pull request has no comment.');
    comment.updatedAt = this.now();
    comment.reactions.push(comment.updatedAt);
  }

  rewrite({ comments: [comment] }: Pull, by: string | null = 'bo'): void {
    if (comment === undefined) throw new Error('The pull request has no comment.');
    this.#edit(String(comment.id), comment.body.replace('\n\n', '\n\nAll is well.\n\n'), false, by);
  }

  /** The variables that the forge gives every job, without tokens. */
  variables(event: CiEvent): Fields {
    const pull = event.name === 'pull_request' ? event.pull : undefined;
    const commit = event.commit ?? this.commit();
    if (this.kind === 'gitlab') {
      return {
        GITLAB_CI: 'true',
        GITLAB_USER_LOGIN: 'ann',
        CI_API_V4_URL: `${this.url}/v4`,
        CI_PROJECT_ID: '4711',
        CI_COMMIT_SHA: event.commit ?? pull?.head ?? commit,
        CI_COMMIT_BEFORE_SHA: (event.name === 'push' && event.base) || '0'.repeat(40),
        ...(pull ? mergeRequestVariables(pull, event) : { CI_PIPELINE_SOURCE: event.name, CI_COMMIT_BRANCH: 'main' }),
      };
    }
    const eventPath = join(temporaryFolder(), 'event.json');
    writeFileSync(eventPath, JSON.stringify(githubPayload(event)));
    return {
      GITHUB_ACTIONS: 'true',
      GITHUB_ACTOR: 'ann',
      GITHUB_API_URL: this.url,
      GITHUB_GRAPHQL_URL: `${this.url}/graphql`,
      GITHUB_REPOSITORY: 'acme/shop',
      GITHUB_EVENT_PATH: eventPath,
      GITHUB_REF_NAME: pull ? `${pull.number}/merge` : 'main',
      GITHUB_SHA: commit,
    };
  }

  /** What GitHub gives a job with `id-token: write`. An environment takes the branch's place in the subject. */
  idTokenVariables(event: CiEvent, environment?: string): Fields {
    const ref = event.name === 'merge_group' ? queueRef(event.pull) : 'refs/heads/main';
    const ofEvent = event.name === 'pull_request' ? 'pull_request' : `ref:${ref}`;
    const job = this.#subjects.push(`${SUBJECT_PREFIX}:${environment ? `environment:${environment}` : ofEvent}`) - 1;
    return {
      ACTIONS_ID_TOKEN_REQUEST_URL: `${this.url}/id?job=${job}`,
      ACTIONS_ID_TOKEN_REQUEST_TOKEN: ID_REQUEST_TOKEN,
    };
  }

  /** Also for a test that sends its requests without a socket. */
  answer(method: string, { pathname, searchParams }: URL, fields: Fields): Answer {
    const path = pathname
      .replace('/v4', '')
      .replace(this.kind === 'github' ? '/repos/acme/shop' : '/projects/4711', '~');
    const route = `${method} ${path.replace(/\/([\da-f]{40}|\d+)/g, '/#')}`;
    this.requests.push(route);
    const fault = this.faults[0]?.method === method ? this.faults.shift() : undefined;
    if (fault !== undefined) return fault;
    if (path === '/id') return this.#idToken(searchParams);
    if (path.startsWith('~/environments') && this.kind === 'github') return this.#environments(path, searchParams);
    if (path.startsWith('~/labels')) return this.#label(method, path.split('/')[2], fields);
    if ((fields['body']?.length ?? 0) > 65_536 && this.kind === 'github') return { status: 422 };
    const routes = this.kind === 'github' ? this.#github() : this.#gitlab();
    const body = routes[route]?.(path.match(/[\da-f]{40}|\d+/g)?.at(-1) ?? '', {
      ...Object.fromEntries(searchParams),
      ...fields,
    });
    if (body === undefined) return { status: 404 };
    return { status: 200, body: Array.isArray(body) ? pageOf(body, searchParams) : body };
  }

  #idToken(query: URLSearchParams): Answer {
    const [sub, aud] = [this.#subjects[Number(query.get('job'))], query.get('audience') ?? 'https://github.com/acme'];
    return { status: 200, body: { value: idToken({ sub, aud, ...this.claims }) } };
  }

  #environments(path: string, query: URLSearchParams): Answer {
    if (!this.mayReadActions) return { status: 403, body: { message: 'Resource not accessible by integration' } };
    const listed = (key: string, all: readonly object[]) => ({
      status: 200,
      body: { total_count: all.length, [key]: pageOf(all, query) },
    });
    if (path === '~/environments') return listed('environments', [...this.environments].map(githubEnvironment));
    const [, name = ''] = /^~\/environments\/([^/]+)\/deployment-branch-policies$/.exec(path) ?? [];
    const admitted = this.environments.get(decodeURIComponent(name));
    if (typeof admitted !== 'object') return { status: 404 };
    const rules = admitted.map((rule) => ({
      name: rule.replace(/^tag:/, ''),
      type: rule.startsWith('tag:') ? 'tag' : 'branch',
    }));
    return listed('branch_policies', rules);
  }

  #label(method: string, named: string | undefined, { name = '', color = '', description = '' }: Fields): Answer {
    const { labels } = this;
    if (labels === null || (named !== undefined && !labels.has(named))) return { status: 404 };
    const shown = (one: string) => ({ name: one, description: labels.get(one) });
    if (method === 'GET') return { status: 200, body: named ? shown(named) : [...labels.keys()].map(shown) };
    if (method === 'DELETE') return { status: labels.delete(named ?? '') ? 204 : 404 };
    const hasColor = (this.kind === 'github' ? /^[\da-f]{6}$/ : /^#[\da-f]{6}$/).test(color);
    if (!hasColor || labels.has(name) || name.length > 50 || description.length > 100) return { status: 422 };
    labels.set(name, description);
    return { status: 201, body: shown(name) };
  }

  #merged(list: keyof FakeForge['lag'], commit?: string): readonly Pull[] {
    if (this.lag[list]-- > 0) return [];
    return this.pulls.filter(({ merge }) => merge !== undefined && (commit ?? merge.commit) === merge.commit);
  }

  /** Both forges' global ids end in the post's number. */
  #graphql({ variables }: Fields, dataOf: (post: Post) => object): object | undefined {
    const post = this.#find(/\d+(?="\}$)/.exec(JSON.stringify(variables))?.[0] ?? '');
    return this.hasGraphql && post ? { data: dataOf(post) } : undefined;
  }

  #github(): Routes {
    const shown = (post: Post) => ({ body: post.body, user: { login: post.author }, updated_at: post.updatedAt });
    return {
      'GET ~/pulls/#': (id) => this.pulls.map(githubPull)[Number(id) - 1],
      'GET ~/commits/#/pulls': (id) => this.#merged('byCommit', id).map(githubPull),
      'GET ~/pulls': () => this.#merged('latest').map(githubPull),
      'GET ~/issues/#/comments': (id) =>
        this.#comments(id).map((post) => ({ ...shown(post), id: post.id, node_id: `IC_${post.id}` })),
      'POST /graphql': (_id, fields) =>
        this.#graphql(fields, ({ createdAt, edit }) => ({ node: { createdAt, lastEditedAt: edit?.at ?? null } })),
      'POST ~/issues/#/comments': (id, { body }) =>
        this.post(this.#isIssue(id) ? this.issueComments : this.#comments(id), body),
      'PATCH ~/issues/comments/#': (id, { body }) => this.#edit(id, body),
      'GET ~/issues': (_id, { state }) =>
        this.issues
          .filter((post) => post.isOpen !== (state === 'closed'))
          .map((post) => ({ ...shown(post), number: post.id })),
      'POST ~/issues': (_id, { body }) => this.post(this.issues, body),
      'PATCH ~/issues/#': (id, { body, state }) => this.#edit(id, body, state === 'closed'),
    };
  }

  #gitlab(): Routes {
    const shown = (post: Post) => ({ author: { id: post.author === BOT ? 7 : 8 }, updated_at: post.updatedAt });
    const note = (post: Post) => ({ ...shown(post), id: post.id, body: post.body });
    const issue = (post: Post) => ({ ...shown(post), iid: post.id, description: post.body });
    return {
      'GET /user': () => ({ id: 7, username: 'project_4711_bot' }),
      'GET ~/merge_requests/#': (id) => this.pulls.map(gitlabPull)[Number(id) - 1],
      'GET ~/repository/commits/#/merge_requests': (id) => this.#merged('byCommit', id).map(gitlabPull),
      'GET ~/merge_requests': () => this.#merged('latest').map(gitlabPull),
      'GET ~/merge_requests/#/notes/#/award_emoji': (id) => this.#find(id)?.reactions.map((at) => ({ created_at: at })),
      'POST /graphql': (_id, fields) =>
        this.#graphql(fields, ({ createdAt, updatedAt, edit }) => ({
          // Until the first edit, GitLab answers with the time of the last activity.
          note: {
            createdAt,
            updatedAt,
            lastEditedAt: edit?.at ?? updatedAt,
            lastEditedBy: edit?.by ? { id: edit.by } : null,
          },
        })),
      'GET ~/merge_requests/#/notes': (id) => this.#comments(id).map(note),
      'POST ~/merge_requests/#/notes': (id, { body }) => this.post(this.#comments(id), body),
      'PUT ~/merge_requests/#/notes/#': (id, { body }) => this.#edit(id, body),
      'GET ~/issues': (_id, { state }) => this.issues.filter((post) => post.isOpen !== (state === 'closed')).map(issue),
      'POST ~/issues': (_id, { description }) => this.post(this.issues, description),
      'POST ~/issues/#/notes': (id, { body }) => (this.#isIssue(id) ? this.post(this.issueComments, body) : undefined),
      'PUT ~/issues/#': (id, { description, state_event }) => this.#edit(id, description, state_event === 'close'),
    };
  }

  #isIssue(id: string): boolean {
    return this.issues.some((one) => one.id === Number(id)) && Number(id) > this.pulls.length;
  }

  #comments(number: string): Post[] {
    return this.pulls[Number(number) - 1]?.comments ?? [];
  }

  #find(id: string): Post | undefined {
    return [...this.issues, ...this.pulls.flatMap((pull) => pull.comments)].find((one) => one.id === Number(id));
  }

  #edit(id: string, body: string | undefined, closes = false, by: string | null = BOT): object | undefined {
    const post = this.#find(id);
    const at = this.now();
    return (
      post &&
      Object.assign(post, { body: body ?? post.body, isOpen: post.isOpen && !closes, updatedAt: at, edit: { at, by } })
    );
  }
}

export function githubPayload(event: CiEvent): object {
  if (event.name === 'pull_request') return { pull_request: githubPull(event.pull) };
  if (event.name !== 'merge_group') return { before: event.base };
  return { merge_group: { head_ref: queueRef(event.pull), base_sha: event.base } };
}

function queueRef({ number }: Pull): string {
  return `refs/heads/gh-readonly-queue/main/pr-${number}-${'b'.repeat(40)}`;
}

function pageOf<Item>(all: readonly Item[], query: URLSearchParams): readonly Item[] {
  const [size, page] = [Number(query.get('per_page') ?? 20), Number(query.get('page') ?? 1)];
  return all.slice((page - 1) * size, page * size);
}

function githubEnvironment([name, admitted]: readonly [string, Admitted]): object {
  const policy = { protected_branches: admitted === 'protected', custom_branch_policies: admitted !== 'protected' };
  return { name, deployment_branch_policy: admitted === 'any' ? null : policy };
}

function mergeRequestVariables({ number, isFork, head }: Pull, { base, forkPoint }: Commits): Fields {
  return {
    // Only a pipeline for a merged result, or for a train, has these two.
    CI_MERGE_REQUEST_TARGET_BRANCH_SHA: base ?? '',
    CI_MERGE_REQUEST_SOURCE_BRANCH_SHA: base === undefined ? '' : head,
    ...(forkPoint !== undefined && { CI_MERGE_REQUEST_DIFF_BASE_SHA: forkPoint }),
    CI_PIPELINE_SOURCE: 'merge_request_event',
    CI_MERGE_REQUEST_IID: String(number),
    CI_MERGE_REQUEST_TARGET_BRANCH_NAME: 'main',
    CI_MERGE_REQUEST_PROJECT_ID: '4711',
    CI_MERGE_REQUEST_SOURCE_PROJECT_ID: isFork ? '9000' : '4711',
  };
}

function githubPull({ number, head, merge, isFork }: Pull): object {
  return {
    number,
    state: merge ? 'closed' : 'open',
    head: { sha: head, repo: { full_name: isFork ? 'stranger/shop' : 'acme/shop' } },
    base: { ref: 'main' },
    merged_at: merge?.at ?? null,
    merge_commit_sha: merge?.commit ?? null,
  };
}

function gitlabPull({ number, head, merge }: Pull): object {
  return {
    iid: number,
    state: merge ? 'merged' : 'opened',
    sha: head,
    target_branch: 'main',
    merged_at: merge?.at ?? null,
    merge_commit_sha: merge === undefined || merge.isRebase ? null : merge.commit,
  };
}
