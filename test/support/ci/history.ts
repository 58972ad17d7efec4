// The repository behind a forge, in real git. It merges as the forge does, and gives each job the checkouts that it asks for.
import { execFileSync, spawnSync } from 'node:child_process';
import { cpSync } from 'node:fs';
import type { Ended } from '../program/cli-process.ts';
import { temporaryFolder } from '../temporary-folder.ts';
import type { CiEvent, FakeForge, Pull } from './forge.ts';
import { argumentsOf, type Job, jobsFor, type Step } from './runner.ts';

export const MERGE_METHODS = ['merge', 'squash', 'rebase'] as const;
type MergeMethod = (typeof MERGE_METHODS)[number];
/** Changes the files of a commit. */
type Edit = (folder: string) => void;
type Result = Pick<Ended, 'code' | 'stdout' | 'stderr'>;
type RunsJob = (argv: readonly string[], cwd: string, job: Job) => Promise<Result>;

const GIT_ENV = {
  PATH: process.env['PATH'],
  GIT_CONFIG_GLOBAL: '/dev/null',
  GIT_CONFIG_NOSYSTEM: '1',
  GIT_AUTHOR_NAME: 'Ann',
  GIT_AUTHOR_EMAIL: 'ann@acme.example',
  GIT_COMMITTER_NAME: 'Ann',
  GIT_COMMITTER_EMAIL: 'ann@acme.example',
};
const LIMIT_MS = 60_000;
const PRINT_ARGUMENTS = `infra() { printf '%s\\n' "$@"; }`;
/** GitLab's runner checks out with git-lfs, which installs its hooks. The job's image lacks that program. */
export const LFS_HOOK = `mkdir -p .git/hooks && printf '#!/bin/sh\\nexit 2\\n' > .git/hooks/post-checkout && chmod +x .git/hooks/*-checkout`;

export class History {
  readonly #forge: FakeForge;
  readonly #run: RunsJob;
  readonly #origin = temporaryFolder();
  /** The pipeline is read here. */
  readonly #written = temporaryFolder();
  /** The jobs of one event share a machine, so a later job and a re-run find what the first has left. */
  readonly #workspaces = new WeakMap<CiEvent, string>();

  /** The folder's files become the first commit of main. */
  constructor(folder: string, forge: FakeForge, run: RunsJob) {
    this.#forge = forge;
    this.#run = run;
    for (const copy of [this.#origin, this.#written]) cpSync(folder, copy, { recursive: true });
    for (const line of ['init -q -b main', 'add -A', 'commit -qm first']) this.#git(line);
    this.#git('checkout -q --detach');
  }

  get tip(): string {
    return this.#git('rev-parse main');
  }

  /** A pull request from the tip, with a commit for each edit. */
  open(...edits: readonly Edit[]): Pull {
    const pull = this.#forge.open();
    this.#git('checkout -q --detach main');
    for (const edit of edits) {
      edit(this.#origin);
      this.#git('add -A');
      this.#git(`commit -qm edit-of-${pull.number}`);
    }
    pull.head = this.#keepHead();
    return pull;
  }

  /** Moves the pull request's commits onto the tip. */
  rebase(pull: Pull): void {
    pull.head = this.#joined(pull, this.tip, 'rebase');
  }

  /** The event of a push to the pull request. Only GitLab may leave the test merge out. */
  pushed(pull: Pull, hasTestMerge = true): CiEvent {
    const { tip } = this;
    const forkPoint = this.#git(`merge-base ${tip} ${pull.head}`);
    const tried = hasTestMerge ? { commit: this.#joined(pull, tip, 'merge'), base: tip } : { commit: pull.head };
    return { name: 'pull_request', pull, forkPoint, ...tried };
  }

  /** An entry of a merge queue or train, on the tip or on the entry before it. */
  queued(pull: Pull, base = this.tip): CiEvent & { readonly commit: string } {
    const entry = { pull, commit: this.#joined(pull, base, 'merge'), base };
    if (this.#forge.kind === 'github') return { name: 'merge_group', ...entry };
    return { name: 'pull_request', forkPoint: this.#git(`merge-base main ${pull.head}`), ...entry };
  }

  /** GitLab's rebase is a fast-forward, so the branch must be up to date. */
  merge(pull: Pull, method: MergeMethod = 'merge'): CiEvent {
    const isFastForward = method === 'rebase' && this.#forge.kind === 'gitlab';
    return this.advance(pull, isFastForward ? pull.head : this.#joined(pull, this.tip, method), method);
  }

  /** Moves main to a commit that merges the pull request. */
  advance(pull: Pull, commit: string, method: MergeMethod = 'merge'): CiEvent {
    const base = this.tip;
    this.#git(`push -q . ${commit}:main`);
    this.#forge.merge(pull, method === 'rebase', commit);
    return { name: 'push', commit, base };
  }

  jobs(event: CiEvent): readonly Job[] {
    return jobsFor(this.#written, this.#forge, event);
  }

  /** Runs the job's steps, and its command unless one of them fails. */
  async play(event: CiEvent, job: Job): Promise<Result> {
    const cwd = this.#workspaces.get(event) ?? temporaryFolder();
    this.#workspaces.set(event, cwd);
    const commit = event.commit ?? this.tip;
    const isGithub = this.#forge.kind === 'github';
    const steps: readonly Step[] = isGithub
      ? job.steps
      : [{ checkout: {} }, { run: LFS_HOOK }, { run: [PRINT_ARGUMENTS, job.install, job.script].join('\n') }];
    let printed = '';
    for (const step of steps) {
      const script = 'run' in step ? step.run : this.#checkoutScript({ ref: commit, ...step.checkout });
      const env = { ...job.env, ...GIT_ENV, TMPDIR: temporaryFolder() };
      const options = { cwd, env, encoding: 'utf8', timeout: LIMIT_MS } as const;
      const { status, stdout, stderr } = spawnSync('bash', ['--norc', '-eo', 'pipefail', '-c', script], options);
      if (status !== 0) return { code: status, stdout, stderr };
      printed = stdout;
    }
    return this.#run(isGithub ? argumentsOf(job) : printed.trimEnd().split('\n'), cwd, job);
  }

  /** A shallow clone, by the inputs of actions/checkout. */
  #checkoutScript(inputs: Readonly<Record<string, string>>): string {
    const { ref, path, 'fetch-depth': depth = '1', 'persist-credentials': keepsAccess } = inputs;
    const origin = `file://${this.#origin}`;
    return [
      ...(path === undefined ? [] : [`rm -rf ${path}`, `mkdir ${path}`, `cd ${path}`]),
      'git init -q --template=',
      `git fetch -q --depth ${depth} ${origin} ${ref}`,
      'git -c core.hooksPath=/dev/null checkout -qf --detach FETCH_HEAD',
      'git clean -qffdx',
      ...(keepsAccess === 'false' ? [] : [`git config remote.origin.url ${origin}`]),
    ].join('\n');
  }

  #joined({ head, number }: Pull, base: string, method: MergeMethod): string {
    const lines = {
      merge: [`checkout -q --detach ${base}`, `merge -q --no-ff -m merge-${number} ${head}`],
      squash: [`checkout -q --detach ${base}`, `merge -q --squash ${head}`, `commit -qm squash-${number}`],
      rebase: [`checkout -q --detach ${head}`, `rebase -q --force-rebase ${base}`],
    };
    for (const line of lines[method]) this.#git(line);
    return this.#keepHead();
  }

  /** A commit can be fetched only while a ref leads to it. */
  #keepHead(): string {
    const commit = this.#git('rev-parse HEAD');
    this.#git(`update-ref refs/kept/${commit} ${commit}`);
    return commit;
  }

  #git(line: string): string {
    const options = { cwd: this.#origin, env: GIT_ENV, encoding: 'utf8', stdio: 'pipe', timeout: LIMIT_MS } as const;
    return execFileSync('git', line.split(' '), options).trim();
  }
}
