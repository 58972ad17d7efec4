// The emulator and the log, as the rules see them.
import { closeSync, constants, ftruncateSync, openSync, readFileSync, writeFileSync } from 'node:fs';
import { dispatch } from '../../../../src/emulator/google/dispatch.ts';
import { parseRequest } from '../../../../src/emulator/google/wire/http.ts';
import { SYSTEM_CLOCK } from '../../../../src/emulator/google/world/clock.ts';
import { applySeed } from '../../../../src/emulator/google/world/seed.ts';
import { World } from '../../../../src/emulator/google/world/world.ts';
import type { HttpRequest } from '../../../../src/http/client.ts';
import { BUCKET, ENDPOINT } from './files.ts';
import {
  type Commit,
  declarationsOf,
  HELPER_ROLE,
  NAMES,
  PAIRS,
  PROJECT,
  type Resources,
  ROLE,
  type Stack,
} from './repository.ts';

const APIS = ['pubsub', 'storage', 'cloudfunctions', 'cloudbuild', 'run', 'iam', 'secretmanager', 'sqladmin'];
const SERVICES = APIS.map((name) => `${name}.googleapis.com`);

/** Linux flushes a file that was emptied and written again, which takes ten times as long. */
export function overwrite(path: string, content: string | Buffer): void {
  const descriptor = openSync(path, constants.O_WRONLY | constants.O_CREAT, 0o600);
  writeFileSync(descriptor, content);
  ftruncateSync(descriptor, Buffer.byteLength(content));
  closeSync(descriptor);
}

function bytesOf({ body }: HttpRequest): Buffer {
  return typeof body === 'string' || Buffer.isBuffer(body) ? Buffer.from(body) : Buffer.concat(body ?? []);
}

const isWrite = ({ method, url }: HttpRequest) => method !== 'GET' && !/:(get|test)Iam/.test(url.pathname);

/** The stack whose resource the request writes, by the first of the commits that declares it. */
export function writerOf(request: HttpRequest, commits: readonly Commit[]): Stack | undefined {
  if (!isWrite(request)) return undefined;
  const { pathname, href } = request.url;
  const declared = commits.flatMap(declarationsOf);
  if (pathname.endsWith(':setIamPolicy')) {
    const member = pathname.includes(NAMES.feed) ? NAMES.grant : 'user:oncall';
    return declared.find(({ name }) => name.startsWith(member))?.stack;
  }
  const target = pathname.startsWith('/upload') ? href + bytesOf(request) : pathname;
  return declared.find(({ name }) => target.includes(name))?.stack;
}

interface Stored {
  readonly labels?: { readonly release: string };
  readonly filter?: string;
  readonly title?: string;
  readonly data?: string;
}

function releaseIn({ labels, filter, title, data }: Stored): string {
  if (data !== undefined) return Buffer.from(data, 'base64').toString();
  return String(title ?? filter?.split('"')[1] ?? labels?.release);
}

export class Cloud {
  readonly log: string;
  readonly #world = new World({ knobs: {}, operationPolls: 0, forcedPageSize: undefined, clock: SYSTEM_CLOCK });
  /** The releases that no read shows: of the archive that a deploy has copied, and of the newest passwords. */
  #hidden: Resources = new Map();

  constructor(log: string) {
    this.log = log;
    overwrite(log, '');
    applySeed(this.#world, { projects: [{ projectId: PROJECT, services: SERVICES }] });
    const url = new URL(`${ENDPOINT}/storage/v1/b?project=${PROJECT}`);
    const headers = { authorization: 'Bearer fake', 'x-forwarded-host': 'storage.googleapis.com' };
    this.answer({ url, method: 'POST', headers, body: JSON.stringify({ name: BUCKET, location: 'EU' }) });
  }

  /** The result goes back to the present state. */
  savepoint(): () => void {
    const [rewind, rows] = [this.savepointOfResources(), readFileSync(this.log)];
    return () => {
      rewind();
      overwrite(this.log, rows);
    };
  }

  /** The same, but the log stays. So it is as if somebody had undone the later writes by hand. */
  savepointOfResources(): () => void {
    const [rewind, hidden] = [this.#world.savepoint(), this.#hidden];
    return () => {
      rewind();
      this.#hidden = hidden;
    };
  }

  get resources(): Resources {
    const { resources, policies } = this.#world.state;
    const found = new Map(this.#hidden);
    for (const [key, resource] of Object.entries(resources)) {
      const [, name] = /\/(?:topics|subscriptions|roles|o(?=\/.*\/content))\/([\w.-]+)(?:\/content)?$/.exec(key) ?? [];
      if (name !== undefined) found.set(name, releaseIn(resource as Stored));
    }
    for (const { bindings = [] } of Object.values(policies))
      for (const { role, members } of bindings)
        if (role === ROLE || role === HELPER_ROLE) for (const member of members) found.set(member, role);
    return found;
  }

  /** The release that the stack has published as an output. */
  published(stack: Stack): string | undefined {
    const row = this.#rowsWith('"stack.outputs"').findLast((line) => line.includes(`"stack":"${stack}"`));
    return /"outputs":\{[^}]*"release":"(\w+)"/.exec(row ?? '')?.[1];
  }

  get hasProtection(): boolean {
    return this.#rowsWith('"protect":true').some((line) => line.includes('net-base'));
  }

  #rowsWith(text: string): readonly string[] {
    return readFileSync(this.log, 'utf8')
      .split('\n')
      .filter((line) => line.includes(text));
  }

  answer(request: HttpRequest) {
    const { url, method, headers } = request;
    const lowerCase = Object.fromEntries(Object.entries(headers).map(([key, value]) => [key.toLowerCase(), value]));
    const sent = { method, url: url.pathname + url.search, headers: { ...lowerCase, host: url.host } };
    const context = { world: this.#world, tokens: undefined, lroError: undefined, lroErrorAfter: undefined };
    const answer = dispatch(parseRequest(sent, bytesOf(request)), context);
    if (answer.status === 200 && isWrite(request))
      this.#hidden = new Map([...this.#hidden, ...this.#hiddenBy(request)]);
    return answer;
  }

  #hiddenBy(request: HttpRequest): readonly [string, string][] {
    const { pathname } = request.url;
    if (pathname.includes('/functions')) return [[NAMES.function, this.resources.get(NAMES.archive) ?? '']];
    if (!/:addVersion$|\/users$/.test(pathname)) return [];
    const { payload, password } = JSON.parse(bytesOf(request).toString());
    const [word, login] = PAIRS.rotation;
    return [[payload ? word : login, (password ?? releaseIn(payload)).replace('made-up-', '')]];
  }
}
