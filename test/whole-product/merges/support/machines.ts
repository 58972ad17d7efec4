// Runs the real jobs of `infra ci`. The forge and the cloud answer inside the process, without a socket.
import { execFileSync } from 'node:child_process';
import fs, { existsSync, mkdirSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { dirname, join } from 'node:path';
import { HttpClient, type HttpRequest } from '../../../../src/http/client.ts';
import { EXIT } from '../../../../src/library/exit-codes.ts';
import { type CiEvent, FakeForge, FORGE_TOKEN, type ForgeKind } from '../../../support/ci/forge.ts';
import { closeAfterwards } from '../../../support/opened.ts';
import { infraInside } from '../../../support/program/cli-host.ts';
import { temporaryFolder } from '../../../support/temporary-folder.ts';
import { Cloud, overwrite, writerOf } from './cloud.ts';
import { ENDPOINT, filesOf, PIPELINE, passwordsOf } from './files.ts';
import { type Commit, type Layout, ONE_JOB, type Pipeline, STARTS, type Stack, type Start } from './repository.ts';

const FORGE_URL = 'http://127.0.0.1:2';

export interface ShownStep {
  readonly urn: string | null;
  readonly change: string;
  readonly held: string | null;
}

/** What happens at the job's first write to a resource of `stack`. */
export interface Trouble {
  /** `refusal`: the cloud refuses that stack's writes. `kill`: the job dies. `queue`: a merge queue plans meanwhile. */
  readonly kind: 'refusal' | 'kill' | 'queue';
  readonly stack: Stack;
}

interface JobRequest {
  readonly environment: string;
  readonly event: CiEvent;
  readonly base: Commit;
  readonly commit: Commit;
  readonly tip: Commit;
  readonly trouble?: Trouble | undefined;
}

/** A job asks for hundreds of paths, and the way through Node's threads costs more than the answers. */
function askPathsAtOnce(): void {
  const usual = { ...fs.promises };
  const atOnce =
    (call: (...given: never[]) => unknown) =>
    async (...given: never[]) =>
      call(...given);
  const direct = {
    realpath: fs.realpathSync.native,
    stat: fs.statSync,
    lstat: fs.lstatSync,
    readdir: fs.readdirSync,
    mkdtemp: fs.mkdtempSync,
    rm: fs.rmSync,
  };
  const use = (functions: object) => {
    Object.assign(fs.promises, functions);
    syncBuiltinESMExports();
  };
  use(Object.fromEntries(Object.entries(direct).map(([name, call]) => [name, atOnce(call)])));
  closeAfterwards({ close: () => use(Object.fromEntries(Object.entries(usual).filter(([name]) => name in direct))) });
}

export class Machines {
  forge = new FakeForge('gitlab');
  readonly cloud = new Cloud(join(temporaryFolder(), 'log.jsonl'));
  #layout: Layout = ONE_JOB;
  #pipeline: Pipeline = 'changed-only';
  readonly #cwd = temporaryFolder();
  readonly #plans = join(this.#cwd, '.infra/plans');
  readonly #env = {
    INFRA_ALLOW_ENDPOINT: ENDPOINT,
    INFRA_TOKEN: 'fake',
    INFRA_EVENTLOG: this.cloud.log,
    INFRA_PIPELINE: PIPELINE,
    XDG_CONFIG_HOME: temporaryFolder(),
  };
  /** The text of each file in the checkouts, so that only a changed one is written again. */
  readonly #written = new Map<string, string>();
  readonly #starts = new Map<Start, () => void>();
  /** By file name. A pipeline's shared log keeps the plan of an unfinished apply for the next machine. A file log does not. */
  readonly #unfinished = new Map<string, Buffer>();
  #empty = () => {};
  /** Sees each request to the cloud first. True refuses it. */
  #refuses: (request: HttpRequest) => boolean = () => false;

  setUp(): void {
    const usual = HttpClient.prototype.send;
    HttpClient.prototype.send = async (request) => this.#answer(request);
    closeAfterwards({ close: () => void Object.assign(HttpClient.prototype, { send: usual }) });
    askPathsAtOnce();
    mkdirSync(join(this.#env.XDG_CONFIG_HOME, 'infra'));
    overwrite(join(this.#env.XDG_CONFIG_HOME, 'infra/config.yaml'), 'expose_env: [WORD, LOGIN]\n');
    // Only a plan whose files git tracks gets marks. Every commit has the same files.
    this.#checkOut('.', {});
    for (const words of ['init --quiet', 'add .']) execFileSync('git', words.split(' '), { cwd: this.#cwd });
    this.#empty = this.cloud.savepoint();
  }

  /** Goes back to the applied start, with a forge that has no pull request. */
  async begin(start: Start, layout: Layout, forge: ForgeKind, pipeline: Pipeline): Promise<void> {
    const rewind = this.#starts.get(start) ?? (await this.#applyStart(start));
    rewind();
    this.#unfinished.clear();
    this.#layout = layout;
    this.#pipeline = pipeline;
    this.forge = Object.assign(new FakeForge(forge), { url: FORGE_URL, now: () => new Date().toISOString() });
  }

  async #applyStart(start: Start): Promise<() => void> {
    this.#empty();
    this.#layout = ONE_JOB;
    this.#pipeline = 'changed-only';
    for (const commit of STARTS[start]) {
      this.#checkOut('.', commit);
      const options = { cwd: this.#cwd, env: this.#env };
      const plan = (await infraInside(['plan', '--all', '--format', 'json'], options)).stdout;
      const { digest } = JSON.parse(plan);
      if (!digest) throw new Error(plan);
      const { code, stdout, stderr } = await infraInside(['apply', '--all', '--confirm', digest], options);
      if (code !== EXIT.done && code !== EXIT.pending) throw new Error(stdout + stderr);
    }
    const rewind = this.cloud.savepoint();
    this.#starts.set(start, rewind);
    return rewind;
  }

  /** `atTrouble` goes back to the instant of the trouble. It is undefined if the job has not come to that write. */
  async run(request: JobRequest) {
    const { trouble, base, commit } = request;
    let atTrouble: (() => void) | undefined;
    this.#refuses = (sent) => {
      if (trouble === undefined || writerOf(sent, [commit, base]) !== trouble.stack) return false;
      atTrouble ??= this.cloud.savepoint();
      return trouble.kind !== 'queue';
    };
    const ended = await this.#runJob(request);
    this.#refuses = () => false;
    return { ...ended, atTrouble: atTrouble as (() => void) | undefined };
  }

  /** With the checkouts and flags of the pipeline that `init` writes, on a fresh machine. */
  async #runJob({ environment, event, base, commit, tip }: JobRequest) {
    const isApply = event.name === 'push';
    const planFile = join(this.#cwd, '.infra-plan.json');
    for (const left of [join(this.#cwd, '.infra'), planFile]) rmSync(left, { recursive: true, force: true });
    this.#fetchPlans();
    this.#checkOut('.', commit);
    this.#checkOut('.infra-rules', base);
    if (isApply) this.#checkOut('.infra-latest', tip);
    const words = [
      `ci ${isApply ? 'apply' : 'plan'} --name ${environment} -- --env ${environment} --prune`,
      // Under `exclusive`, nothing else lets a replacement take another stack's grant along.
      ...(commit['has feed'] ? ['--take-over cart'] : []),
      '--rules-from .infra-rules/infra.yaml',
      ...(this.#pipeline === 'changed-only' ? ['--changed-from .infra-rules'] : []),
      ...(isApply && this.#pipeline !== 'unguarded' ? ['--latest .infra-latest'] : []),
      ...(isApply ? [] : ['--out json=.infra-plan.json']),
    ];
    const { code, stdout, stderr } = await this.#infra(words.join(' '), event);
    if (isApply) this.#sharePlans(code === EXIT.done);
    const plan: { steps?: ShownStep[] } = existsSync(planFile) ? JSON.parse(readFileSync(planFile, 'utf8')) : {};
    return { code, output: stdout + stderr, steps: plan.steps ?? [] };
  }

  /** Whether the nightly job of an environment fails, or leaves an issue open. */
  async nightObjects(tip: Commit): Promise<boolean> {
    this.#checkOut('.', tip);
    const flags = this.#pipeline === 'unguarded' ? '' : ' --unapplied';
    for (const name of Object.keys(this.#layout)) {
      const ended = await this.#infra(`ci drift --name ${name} -- --env ${name}${flags}`, { name: 'schedule' });
      if (ended.code === EXIT.bug) throw new Error(ended.stdout + ended.stderr);
      if (ended.code !== EXIT.done || this.forge.issues.some(({ isOpen }) => isOpen)) return true;
    }
    return false;
  }

  #infra(line: string, event: CiEvent) {
    const token = { [`${this.forge.kind.toUpperCase()}_TOKEN`]: FORGE_TOKEN };
    const env = { ...this.forge.variables(event), ...token, ...this.#env };
    return infraInside(line.split(' '), { cwd: this.#cwd, env });
  }

  #fetchPlans(): void {
    if (this.#unfinished.size > 0) mkdirSync(this.#plans, { recursive: true, mode: 0o700 });
    for (const [name, bytes] of this.#unfinished) overwrite(join(this.#plans, name), bytes);
  }

  #sharePlans(hasPassed: boolean): void {
    if (hasPassed || !existsSync(this.#plans)) return;
    for (const name of readdirSync(this.#plans)) this.#unfinished.set(name, readFileSync(join(this.#plans, name)));
  }

  #checkOut(folder: string, commit: Commit): void {
    if (folder === '.') Object.assign(this.#env, passwordsOf(commit));
    for (const [name, text] of filesOf(commit, this.#layout, this.#pipeline === 'changed-only')) {
      const path = join(this.#cwd, folder, name);
      if (this.#written.get(path) === text) continue;
      if (!this.#written.has(path)) mkdirSync(dirname(path), { recursive: true });
      overwrite(path, text);
      this.#written.set(path, text);
    }
  }

  #answer(request: HttpRequest) {
    const { url, method, body } = request;
    const answered = (status: number, content: string | Buffer) => ({
      kind: 'answered' as const,
      status,
      headers: { 'content-type': 'application/json', 'x-emulator-effects': 'instant' },
      body: Buffer.from(content),
    });
    if (url.origin === FORGE_URL) {
      const answer = this.forge.answer(method, url, JSON.parse(String(body ?? '') || '{}'));
      return answered(answer.status, JSON.stringify(answer.body ?? {}));
    }
    if (url.origin !== ENDPOINT) throw new Error(`A job has sent a request to ${url.origin}.`);
    if (this.#refuses(request)) return answered(400, JSON.stringify({ error: { code: 400, message: 'Not today.' } }));
    const answer = this.cloud.answer(request);
    return answered(answer.status, answer.body);
  }
}
