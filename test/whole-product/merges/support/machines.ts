// Runs the real jobs of `infra ci`. The forge and the cloud answer inside the process, without a socket.
import fs, { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { dirname, join } from 'node:path';
import { vi } from 'vitest';
import { dispatch } from '../../../../src/emulator/google/dispatch.ts';
import { parseRequest } from '../../../../src/emulator/google/wire/http.ts';
import { SYSTEM_CLOCK } from '../../../../src/emulator/google/world/clock.ts';
import { applySeed } from '../../../../src/emulator/google/world/seed.ts';
import { World } from '../../../../src/emulator/google/world/world.ts';
import { HttpClient, type HttpRequest } from '../../../../src/http/client.ts';
import { type CiEvent, FakeForge, FORGE_TOKEN } from '../../../support/ci/forge.ts';
import { planAndApply } from '../../../support/ci/repository.ts';
import { closeAfterwards } from '../../../support/opened.ts';
import { infraInside } from '../../../support/program/cli-host.ts';
import { temporaryFolder } from '../../../support/temporary-folder.ts';
import {
  type Commit,
  ENDPOINT,
  FIRST_COMMIT,
  filesOf,
  type Layout,
  ONE_JOB,
  PROJECT,
  type Resources,
  ROLE,
} from './repository.ts';

const FORGE_URL = 'http://127.0.0.1:2';

export interface ShownStep {
  readonly urn: string | null;
  readonly change: string;
  readonly held: string | null;
}

interface JobRequest {
  readonly environment: string;
  readonly event: CiEvent;
  readonly base: Commit;
  readonly commit: Commit;
  readonly tip: Commit;
}

/** A job asks for hundreds of paths, and the way through Node's threads costs more than the answers. */
function askPathsAtOnce(): void {
  const usual = { ...fs.promises };
  const atOnce =
    (call: (...given: never[]) => unknown) =>
    async (...given: never[]) =>
      call(...given);
  const direct = { realpath: fs.realpathSync.native, stat: fs.statSync, lstat: fs.lstatSync, readdir: fs.readdirSync };
  const use = (functions: object) => {
    Object.assign(fs.promises, functions);
    syncBuiltinESMExports();
  };
  use(Object.fromEntries(Object.entries(direct).map(([name, call]) => [name, atOnce(call)])));
  closeAfterwards({ close: () => use(Object.fromEntries(Object.entries(usual).filter(([name]) => name in direct))) });
}

export class Machines {
  forge = new FakeForge('gitlab');
  #layout: Layout = ONE_JOB;
  readonly #world = new World({ knobs: {}, operationPolls: 0, forcedPageSize: undefined, clock: SYSTEM_CLOCK });
  readonly #cwd = temporaryFolder();
  readonly #log = join(temporaryFolder(), 'log.jsonl');
  readonly #env = { INFRA_ALLOW_ENDPOINT: ENDPOINT, INFRA_TOKEN: 'fake', INFRA_EVENTLOG: this.#log };
  /** The text of each file in the checkouts, so that only a changed one is written again. */
  readonly #written = new Map<string, string>();

  /** Applies the first commit. The result goes back to that state, with a forge that has no pull request. */
  async setUp(): Promise<(layout: Layout) => void> {
    const spy = vi.spyOn(HttpClient.prototype, 'send').mockImplementation(async (request) => this.#answer(request));
    closeAfterwards({ close: () => spy.mockRestore() });
    askPathsAtOnce();
    applySeed(this.#world, { projects: [{ projectId: PROJECT, services: ['pubsub.googleapis.com'] }] });
    this.#checkOut('.', FIRST_COMMIT);
    await planAndApply('--all', { cwd: this.#cwd, env: this.#env });
    const [rewind, rows] = [this.#world.savepoint(), readFileSync(this.#log)];
    return (layout) => {
      rewind();
      spy.mockClear();
      writeFileSync(this.#log, rows);
      this.#layout = layout;
      this.forge = Object.assign(new FakeForge('gitlab'), { url: FORGE_URL, now: () => new Date().toISOString() });
    };
  }

  get resources(): Resources {
    const { resources, policies } = this.#world.state;
    const topics = Object.entries(resources).flatMap(([key, { labels }]) => {
      const [, name] = /\/topics\/([\w-]+)$/.exec(key) ?? [];
      return name === undefined ? [] : [[name, String((labels as { release: string }).release)] as const];
    });
    const grants = Object.values(policies).flatMap(({ bindings = [] }) => bindings.filter(({ role }) => role === ROLE));
    return new Map([...topics, ...grants.flatMap(({ members }) => members.map((member) => [member, ROLE] as const))]);
  }

  /** With the checkouts and flags of the pipeline that `init --changed-only` writes, on a fresh machine. */
  async run({ environment, event, base, commit, tip }: JobRequest) {
    const isApply = event.name === 'push';
    const planFile = join(this.#cwd, '.infra-plan.json');
    for (const left of [join(this.#cwd, '.infra'), planFile]) rmSync(left, { recursive: true, force: true });
    this.#checkOut('.', commit);
    this.#checkOut('.infra-rules', base);
    if (isApply) this.#checkOut('.infra-latest', tip);
    const words = [
      `ci ${isApply ? 'apply' : 'plan'} --name ${environment} -- --env ${environment} --prune`,
      '--rules-from .infra-rules/infra.yaml --changed-from .infra-rules',
      isApply ? '--latest .infra-latest' : '--out json=.infra-plan.json',
    ];
    const env = { ...this.forge.variables(event), GITLAB_TOKEN: FORGE_TOKEN, ...this.#env };
    const { code, stdout, stderr } = await infraInside(words.join(' ').split(' '), { cwd: this.#cwd, env });
    const plan: { steps?: ShownStep[] } = existsSync(planFile) ? JSON.parse(readFileSync(planFile, 'utf8')) : {};
    return { code, output: stdout + stderr, steps: plan.steps ?? [] };
  }

  #checkOut(folder: string, commit: Commit): void {
    for (const [name, text] of filesOf(commit, this.#layout)) {
      const path = join(this.#cwd, folder, name);
      if (this.#written.get(path) === text) continue;
      mkdirSync(dirname(path), { recursive: true });
      writeFileSync(path, text);
      this.#written.set(path, text);
    }
  }

  #answer({ url, method, headers, body }: HttpRequest) {
    const text = String(body ?? '');
    const answered = (status: number, content: string | Buffer) => ({
      kind: 'answered' as const,
      status,
      headers: { 'content-type': 'application/json', 'x-emulator-effects': 'instant' },
      body: Buffer.from(content),
    });
    if (url.origin === FORGE_URL) {
      const answer = this.forge.answer(method, url, JSON.parse(text || '{}'));
      return answered(answer.status, JSON.stringify(answer.body ?? {}));
    }
    if (url.origin !== ENDPOINT) throw new Error(`A job has sent a request to ${url.origin}.`);
    const lowerCase = Object.fromEntries(Object.entries(headers).map(([key, value]) => [key.toLowerCase(), value]));
    const sent = { method, url: url.pathname + url.search, headers: { ...lowerCase, host: url.host } };
    const context = { world: this.#world, tokens: undefined, lroError: undefined, lroErrorAfter: undefined };
    const answer = dispatch(parseRequest(sent, Buffer.from(text)), context);
    return answered(answer.status, answer.body);
  }
}
