// A stand-in for the REST APIs of GitHub and GitLab. Each forge answers only its own paths, methods and fields.
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { closeAfterwards } from '../opened.ts';
import { temporaryFolder } from '../temporary-folder.ts';

export const FORGES = ['github', 'gitlab'] as const;
export type ForgeKind = (typeof FORGES)[number];
export const FORGE_TOKEN = 'token-of-the-forge';
const BOT = 'github-actions[bot]';

interface Post {
  readonly id: number;
  readonly author: string;
  body: string;
  updatedAt: string;
  isOpen: boolean;
}

export interface Pull {
  readonly number: number;
  readonly isFork: boolean;
  readonly comments: Post[];
  head: string;
  merge?: { readonly commit: string; readonly at: string };
}

export type CiEvent =
  | { readonly name: 'pull_request'; readonly pull: Pull }
  | { readonly name: 'push'; readonly commit: string }
  | { readonly name: 'schedule' };

type Fields = Readonly<Record<string, string>>;
type Routes = Readonly<Record<string, (id: string, fields: Fields) => object | undefined>>;

export class FakeForge {
  readonly kind: ForgeKind;
  readonly pulls: Pull[] = [];
  readonly issues: Post[] = [];
  readonly requests: string[] = [];
  /** Each fails the next request of its method. */
  readonly faults: { method: string; status: number }[] = [];
  url = '';
  #ticks = 0;

  constructor(kind: ForgeKind) {
    this.kind = kind;
  }

  async start(): Promise<this> {
    const server = createServer(async (request, response) => {
      const fields = JSON.parse((await text(request)) || '{}');
      const isKnown = request.headers.authorization === `Bearer ${FORGE_TOKEN}` && request.headers['user-agent'];
      const url = new URL(request.url ?? '', this.url);
      const answer = isKnown ? this.#answer(request.method ?? '', url, fields) : 401;
      if (typeof answer === 'number') response.writeHead(answer, { 'retry-after': '0' }).end('{}');
      else response.end(JSON.stringify(answer));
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
    return new Date(++this.#ticks * 1000).toISOString();
  }

  open(isFork = false): Pull {
    const pull = { number: this.pulls.length + 1, isFork, comments: [], head: this.commit() };
    this.pulls.push(pull);
    return pull;
  }

  merge(pull: Pull): CiEvent {
    pull.merge = { commit: this.commit(), at: this.now() };
    return { name: 'push', commit: pull.merge.commit };
  }

  post(list: Post[], body = '', author = BOT): object {
    list.push({ id: ++this.#ticks, author, body, updatedAt: this.now(), isOpen: true });
    return {};
  }

  /** The variables that the forge gives every job, without tokens. */
  variables(event: CiEvent): Fields {
    const pull = event.name === 'pull_request' ? event.pull : undefined;
    const commit = event.name === 'push' ? event.commit : this.commit();
    if (this.kind === 'gitlab') {
      return {
        GITLAB_CI: 'true',
        GITLAB_USER_LOGIN: 'ann',
        CI_API_V4_URL: this.url,
        CI_PROJECT_ID: '4711',
        CI_COMMIT_SHA: pull?.head ?? commit,
        ...(pull ? mergeRequestVariables(pull) : { CI_PIPELINE_SOURCE: event.name, CI_COMMIT_BRANCH: 'main' }),
      };
    }
    const eventPath = join(temporaryFolder(), 'event.json');
    writeFileSync(eventPath, JSON.stringify({ pull_request: pull && githubPull(pull) }));
    return {
      GITHUB_ACTIONS: 'true',
      GITHUB_ACTOR: 'ann',
      GITHUB_API_URL: this.url,
      GITHUB_REPOSITORY: 'acme/shop',
      GITHUB_EVENT_PATH: eventPath,
      GITHUB_REF_NAME: pull ? `${pull.number}/merge` : 'main',
      GITHUB_SHA: commit,
    };
  }

  #answer(method: string, { pathname, searchParams }: URL, fields: Fields): object | number {
    const path = pathname.replace(this.kind === 'github' ? '/repos/acme/shop' : '/projects/4711', '~');
    const route = `${method} ${path.replace(/\/c*\d+/g, '/#')}`;
    this.requests.push(route);
    const fault = this.faults[0]?.method === method ? this.faults.shift() : undefined;
    if (fault !== undefined) return fault.status;
    const routes = this.kind === 'github' ? this.#github() : this.#gitlab();
    const answer = routes[route]?.(path.match(/c*\d+/g)?.at(-1) ?? '', fields) ?? 404;
    const [size, page] = [Number(searchParams.get('per_page') ?? 20), Number(searchParams.get('page') ?? 1)];
    return Array.isArray(answer) ? answer.slice((page - 1) * size, page * size) : answer;
  }

  #github(): Routes {
    const shown = (post: Post) => ({ body: post.body, user: { login: post.author }, updated_at: post.updatedAt });
    return {
      'GET ~/pulls/#': (id) => this.pulls.map(githubPull)[Number(id) - 1],
      'GET ~/commits/#/pulls': (id) => this.pulls.filter(({ merge }) => merge?.commit === id).map(githubPull),
      'GET ~/issues/#/comments': (id) => this.#comments(id).map((post) => ({ ...shown(post), id: post.id })),
      'POST ~/issues/#/comments': (id, { body }) => this.post(this.#comments(id), body),
      'PATCH ~/issues/comments/#': (id, { body }) => this.#edit(id, body),
      'GET ~/issues': () =>
        this.issues.filter((post) => post.isOpen).map((post) => ({ ...shown(post), number: post.id })),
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
      'GET ~/repository/commits/#/merge_requests': (id) =>
        this.pulls.filter(({ merge }) => merge?.commit === id).map(gitlabPull),
      'GET ~/merge_requests/#/notes': (id) => this.#comments(id).map(note),
      'POST ~/merge_requests/#/notes': (id, { body }) => this.post(this.#comments(id), body),
      'PUT ~/merge_requests/#/notes/#': (id, { body }) => this.#edit(id, body),
      'GET ~/issues': () => this.issues.filter((post) => post.isOpen).map(issue),
      'POST ~/issues': (_id, { description }) => this.post(this.issues, description),
      'PUT ~/issues/#': (id, { description, state_event }) => this.#edit(id, description, state_event === 'close'),
    };
  }

  #comments(number: string): Post[] {
    return this.pulls[Number(number) - 1]?.comments ?? [];
  }

  #edit(id: string, body: string | undefined, closes = false): object | undefined {
    const post = [...this.issues, ...this.pulls.flatMap((pull) => pull.comments)].find((one) => one.id === Number(id));
    return post && Object.assign(post, { body: body ?? post.body, isOpen: !closes, updatedAt: this.now() });
  }
}

function mergeRequestVariables({ number, isFork }: Pull): Fields {
  return {
    CI_PIPELINE_SOURCE: 'merge_request_event',
    CI_MERGE_REQUEST_IID: String(number),
    CI_MERGE_REQUEST_PROJECT_ID: '4711',
    CI_MERGE_REQUEST_SOURCE_PROJECT_ID: isFork ? '9000' : '4711',
  };
}

export function githubPull({ number, head, merge, isFork }: Pull): object {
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
    merge_commit_sha: merge?.commit ?? null,
  };
}
