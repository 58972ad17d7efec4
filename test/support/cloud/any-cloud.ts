import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { hostname } from 'node:os';
import { dirname, join } from 'node:path';
import { expect } from 'vitest';
import { openJsonlLog } from '../../../src/eventlog/file/jsonl-file.ts';
import {
  type Ended,
  expectExit,
  linesOf,
  parsed,
  type Running,
  type RunsInfra,
  startInfra,
} from '../program/cli-process.ts';
import {
  type ApplyDocument,
  applySchema,
  type FailureDocument,
  failureSchema,
  type PlanDocument,
  planSchema,
} from './contract.ts';

type Variables = Readonly<Record<string, string>>;

export interface Planned extends Ended {
  readonly plan: PlanDocument;
}

export interface Applied extends Ended {
  readonly report: ApplyDocument;
}

export interface Failed extends Ended {
  readonly failure: FailureDocument;
}

/**
 * The verbs of the tests, which are the same on both clouds. They run in a folder that is also the home, and most are
 * about its playbook.yaml. A `line` is split at its blanks, and the words after it are passed as they are.
 */
export abstract class AnyCloud {
  readonly folder: string;
  readonly runs: RunsInfra;

  constructor(folder: string, runs: RunsInfra) {
    this.folder = folder;
    this.runs = runs;
  }

  /** The variables that lead the program to this cloud. */
  abstract env(extra?: Variables): Variables;

  /** The requests since the last reset that change something. */
  abstract get writes(): readonly string[];

  abstract resetRequests(): void;

  writeText(file: string, text: string, mode = 0o666): void {
    mkdirSync(dirname(join(this.folder, file)), { recursive: true });
    writeFileSync(join(this.folder, file), text, { mode });
  }

  readText(file: string): string {
    return readFileSync(join(this.folder, file), 'utf8');
  }

  /** Writes `exclusive: false` into infra.yaml, so that a second stack may claim a resource. */
  letStacksShare(): void {
    const rest = existsSync(join(this.folder, 'infra.yaml')) ? this.readText('infra.yaml') : '';
    this.writeText('infra.yaml', `exclusive: false\n${rest.replace(/^exclusive: .*\n?/m, '')}`);
  }

  /** Makes the playbook NoETL's, whose prune and destroy disable APIs. It must have long steps and a `kind`. */
  switchToNoetl(): void {
    this.writeText('playbook.yaml', this.readText('playbook.yaml').replace('infra/v1', 'noetl.io/v2'));
  }

  run(argv: readonly string[], env: Variables = {}): Promise<Ended> {
    return this.runs(argv, { cwd: this.folder, env: this.env(env) });
  }

  /** Starts the built program as a process, and returns while it is running. */
  start(argv: readonly string[], env: Variables = {}, input = ''): Running {
    return startInfra(argv, { cwd: this.folder, env: this.env(env), input });
  }

  /** The JSON of any command, whatever its exit code. */
  async json(line: string, ...words: readonly string[]) {
    return JSON.parse((await this.#runForJson(line, words)).stdout);
  }

  /** The same with the exit code as `code`. Afterwards the cloud lists only this command's requests. */
  async report(line: string, ...words: readonly string[]) {
    this.resetRequests();
    const { code, stdout } = await this.#runForJson(line, words);
    return { code, ...JSON.parse(stdout) };
  }

  /** A command that fails as a whole, with its JSON. */
  async fail(argv: readonly string[], env: Variables = {}): Promise<Failed> {
    const ended = await this.run([...argv, '--format', 'json'], env);
    return { ...ended, failure: parsed(ended, failureSchema) };
  }

  plan(...flags: readonly string[]): Promise<Planned> {
    return this.planOf('playbook.yaml', ...flags);
  }

  async planOf(file: string, ...flags: readonly string[]): Promise<Planned> {
    const ended = await this.#runForJson('plan', [file, ...flags]);
    return { ...ended, plan: parsed(ended, planSchema) };
  }

  /** Applies a digest, which must not be refused. */
  async apply(digest: string | null, ...flags: readonly string[]): Promise<Applied> {
    const ended = await this.#runForJson('apply playbook.yaml', ['--confirm', digest ?? '', ...flags]);
    return { ...ended, report: parsed(ended, applySchema) };
  }

  /** Plans and applies the plan, whatever comes of it. */
  async converge(...flags: readonly string[]): Promise<Applied> {
    const { plan } = await this.plan(...flags);
    return this.apply(plan.digest, ...flags);
  }

  /** The same, but both commands must succeed. */
  async applied(...flags: readonly string[]): Promise<ApplyDocument> {
    const planned = await this.plan(...flags);
    expectExit(planned, 0);
    const ended = await this.apply(planned.plan.digest, ...flags);
    expectExit(ended, 0);
    return ended.report;
  }

  /** Plans any line of `apply`, `adopt` or `destroy`, which must give a digest. */
  async digestOf(line: string, ...words: readonly string[]): Promise<string> {
    const plan = await this.json(line.replace(/^apply/, 'plan'), ...words);
    expect(plan.digest, JSON.stringify(plan)).toEqual(expect.any(String));
    return plan.digest;
  }

  /** Plans such a line, and confirms its digest. That must succeed; returns its JSON. */
  async confirm(line: string, ...words: readonly string[]) {
    const ended = await this.#runForJson(line, [...words, '--confirm', await this.digestOf(line, ...words)]);
    expectExit(ended, 0);
    return JSON.parse(ended.stdout);
  }

  /** The text of `drift`. */
  drift(...flags: readonly string[]): Promise<Ended> {
    return this.run(['drift', 'playbook.yaml', ...flags]);
  }

  get logFile(): string {
    return join(this.folder, '.infra/eventlog.jsonl');
  }

  /** The rows of the event log, as JSON. */
  get rows(): readonly Readonly<Record<string, unknown>>[] {
    return existsSync(this.logFile) ? linesOf(readFileSync(this.logFile, 'utf8')).map((line) => JSON.parse(line)) : [];
  }

  get log() {
    return openJsonlLog({ path: this.logFile, infraFolder: null, actor: { user: 'tester', host: hostname() } });
  }

  /** The names of the lock files. */
  get locks(): readonly string[] {
    const folder = join(this.folder, '.infra/locks');
    return existsSync(folder) ? readdirSync(folder).filter((name) => name.endsWith('.lock')) : [];
  }

  #runForJson(line: string, words: readonly string[]): Promise<Ended> {
    return this.run([...line.split(' '), ...words, '--format', 'json']);
  }
}
