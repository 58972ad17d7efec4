// Plays pull requests, merges and jobs in one order, and judges each job and the end.
import { EXIT } from '../../../../src/library/exit-codes.ts';
import type { CiEvent, ForgeKind, Pull } from '../../../support/ci/forge.ts';
import { filesOf } from './files.ts';
import type { Machines, Trouble } from './machines.ts';
import {
  type Commit,
  declaredBy,
  differing,
  type Edit,
  edited,
  ITEMS,
  type Layout,
  merged,
  NAMES,
  needInCycle,
  PAIRS,
  type Pipeline,
  STARTS,
  type Start,
} from './repository.ts';
import {
  brokenByWrite,
  changeOf,
  droppedChange,
  HALF,
  halfLeftOut,
  isHarmless,
  isNeedless,
  type Review,
  type Run,
  revertedWrite,
  stateOf,
  UNDONE,
} from './rules.ts';

/** `pick` chooses among the pull requests or jobs that allow the event, and -1 is the newest. Without any, nothing happens. */
export type Event =
  | { readonly kind: 'open'; readonly edits: readonly Edit[]; readonly mergesAtOnce: boolean }
  | { readonly kind: 'plan again' | 'merge'; readonly pick: number }
  /** Somebody puts back by hand what the last run has written, if that run has passed. */
  | { readonly kind: 'undo' }
  /** Either way the job never runs. A rejected job is red, and one whose approval expires is not. */
  | { readonly kind: 'reject' | 'expire'; readonly pick: number }
  | { readonly kind: 'approve' | 'repeat'; readonly pick: number; readonly trouble?: Trouble | undefined };

export interface Story {
  /** Without it, `changed-only`. */
  readonly pipeline?: Pipeline;
  /** A merge queue is always GitHub's. */
  readonly forge?: ForgeKind;
  readonly start: Start;
  readonly layout: Layout;
  readonly events: readonly Event[];
  /** The order in which the jobs are approved that still wait after the events. */
  readonly lastPicks: readonly number[];
}

/** The costs that the guide states. Only these excuse a sequence from the rules. */
export const COSTS = {
  move: "a move's second merge must touch both stacks",
  brokenMain: 'a main branch that does not load must be fixed first',
} as const;

export const REFUSED = 'a first run is refused';
export const NEEDLESS = 'a first run is refused needlessly';
export const NEEDLESS_BY_TIP = 'of these, by the comparison with the tip';

/** The rules that the unguarded pipeline breaks. Its sequences count that, and go on. */
export const GUARDED = {
  reverted: 'A job has written a value that its tip does not have.',
  deleted: 'A job has deleted what the tip declares.',
  silent: 'The cloud differs from the tip, and neither a red job nor the night says so.',
} as const;

interface Branch {
  readonly pull: Pull;
  readonly base: Commit;
  readonly head: Commit;
  /** By environment, its newest plan. */
  readonly reviewed: Map<string, Review>;
  isGreen: boolean;
}

interface Job {
  readonly branch: Branch;
  readonly environment: string;
  readonly event: CiEvent;
  readonly base: Commit;
  readonly commit: Commit;
  readonly after: Job | undefined;
  state: 'waiting' | 'passed' | 'failed' | 'rejected' | 'expired';
  /** The output of its last run. */
  log?: string;
  /** If a trouble has ended its last run: the number of merges and runs until then. */
  stoppedAt?: number | undefined;
}

/** More pull requests than this mean that the comments lead in a circle. */
const MOST_FOLLOW_UPS = 8;
const MOST_NEW_PULLS = 3;

export class Sequence {
  readonly #machines: Machines;
  readonly #layout: Layout;
  readonly #pipeline: Pipeline;
  readonly #count: (what: string) => void;
  readonly #story: Story;
  readonly #history: Commit[];
  readonly #open: Branch[] = [];
  readonly #jobs: Job[] = [];
  readonly #told: string[] = [];
  readonly #reviews: Review[] = [];
  #undo: (() => void) | undefined;
  #releases = 0;
  #mergesAndRuns = 0;
  #stoppedRuns = 0;

  constructor(machines: Machines, story: Story, count: (what: string) => void) {
    this.#machines = machines;
    this.#story = story;
    this.#layout = story.layout;
    this.#pipeline = story.pipeline ?? 'changed-only';
    this.#history = STARTS[story.start].slice(-1);
    this.#count = count;
  }

  /** Returns all that has happened. Throws the broken rule with it. */
  async play(): Promise<readonly string[]> {
    const { start, events, lastPicks, forge = 'gitlab' } = this.#story;
    const hasQueue = events.some((event) => 'trouble' in event && event.trouble?.kind === 'queue');
    await this.#machines.begin(start, this.#layout, hasQueue ? 'github' : forge, this.#pipeline);
    for (const event of events) await this.#happen(event);
    for (const branch of [...this.#open]) await this.#merge(branch);
    await this.#approveAll(lastPicks);
    if (this.#pipeline !== 'changed-only') await this.#requireWarning();
    if (this.#pipeline === 'unguarded') return this.#told;
    await this.#repairMain();
    await (this.#pipeline === 'usual' ? this.#openNewPulls() : this.#followComments());
    return this.#told;
  }

  get #tip(): Commit {
    return this.#history.at(-1) ?? {};
  }

  get #approvable(): readonly Job[] {
    return this.#jobs.filter(({ state, after }) => state === 'waiting' && (after?.state ?? 'passed') === 'passed');
  }

  async #happen(event: Event): Promise<unknown> {
    if (event.kind === 'open') {
      const release = `v${++this.#releases}`;
      const head = event.edits.reduce((commit, edit) => {
        const next = edited(commit, edit, this.#history, release);
        return needInCycle(next, this.#layout) ? commit : next;
      }, this.#tip);
      if (JSON.stringify(head) === JSON.stringify(this.#tip)) return;
      const branch = await this.#openPull(head);
      return event.mergesAtOnce && this.#merge(branch);
    }
    if (event.kind === 'undo') return this.#undo?.();
    const picked = <One>(all: readonly One[]) => all.at(event.pick % all.length);
    if (event.kind === 'reject' || event.kind === 'expire') return this.#drop(picked(this.#approvable), event.kind);
    if (event.kind !== 'approve' && event.kind !== 'repeat') {
      const branch = picked(this.#open);
      return branch && (event.kind === 'merge' ? this.#merge(branch) : this.#plan(branch));
    }
    const job = picked(event.kind === 'approve' ? this.#approvable : this.#jobs.filter((one) => one.log !== undefined));
    return job && this.#apply(job, event.trouble);
  }

  #drop(job: Job | undefined, how: 'reject' | 'expire'): void {
    if (job === undefined) return;
    job.state = how === 'reject' ? 'rejected' : 'expired';
    this.#told.push(`${how} #${job.branch.pull.number} ${job.environment}`);
    this.#count(`an approval is ${job.state}`);
  }

  async #openPull(head: Commit): Promise<Branch> {
    const branch = { pull: this.#machines.forge.open(), base: this.#tip, head, reviewed: new Map(), isGreen: false };
    const changes = Object.entries(head).filter(([key, value]) => branch.base[key as keyof Commit] !== value);
    this.#told.push(`open #${branch.pull.number}: ${changes.map(([key, value]) => `${key} = ${value}`).join(', ')}`);
    this.#open.push(branch);
    await this.#plan(branch);
    return branch;
  }

  async #plan(branch: Branch): Promise<void> {
    const { pull, reviewed } = branch;
    const commit = merged(branch.base, branch.head, this.#tip);
    if (commit === null) return;
    branch.isGreen = true;
    for (const environment of Object.keys(this.#layout)) {
      const { code, steps } = await this.#runPlan('pull_request', pull, environment, commit);
      const state = stateOf(this.#machines.cloud);
      const review = { steps, commit, state, stoppedRuns: this.#stoppedRuns, undone: new Set<string>() };
      reviewed.set(environment, review);
      this.#reviews.push(review);
      branch.isGreen &&= code === 0;
    }
  }

  async #runPlan(name: 'pull_request' | 'merge_group', pull: Pull, environment: string, commit: Commit) {
    const { cloud, forge } = this.#machines;
    const [before, tip, event] = [cloud.resources, this.#tip, { name, pull, base: forge.commit() }];
    const ended = await this.#machines.run({ environment, event, base: tip, commit, tip });
    this.#tell(`${name === 'merge_group' ? 'queue' : 'plan'} #${pull.number} ${environment}`, ended.code, ended.output);
    if (differing(before, cloud.resources).length > 0) this.#fail('A plan job has written.');
    return ended;
  }

  /** The oldest pull request that may be merged. The queue merges it if each plan is the reviewed one. */
  async #queue(): Promise<void> {
    const branch = this.#open.find(({ isGreen }) => isGreen);
    const commit = branch && merged(branch.base, branch.head, this.#tip);
    if (!branch || !commit) return;
    for (const environment of Object.keys(this.#layout))
      if ((await this.#runPlan('merge_group', branch.pull, environment, commit)).code !== 0) return;
    await this.#merge(branch);
  }

  /** The forge requires the checks, but not that the branch is up to date. */
  async #merge(branch: Branch): Promise<void> {
    const [base, commit] = [this.#tip, merged(branch.base, branch.head, this.#tip)];
    if (commit === null || !branch.isGreen) return;
    this.#open.splice(this.#open.indexOf(branch), 1);
    this.#history.push(commit);
    this.#mergesAndRuns += 1;
    this.#told.push(`merge #${branch.pull.number}`);
    const event = this.#machines.forge.merge(branch.pull);
    let after: Job | undefined;
    for (const environment of Object.keys(this.#layout)) {
      after = { branch, environment, event, base, commit, after, state: 'waiting' };
      this.#jobs.push(after);
    }
  }

  async #apply(job: Job, trouble?: Trouble): Promise<void> {
    const { branch, environment, state } = job;
    const { cloud } = this.#machines;
    const [before, tip, comments] = [stateOf(cloud), this.#tip, structuredClone(branch.pull.comments)];
    const rewind = cloud.savepointOfResources();
    const { code, output, atTrouble } = await this.#machines.run({ ...job, tip, trouble });
    const met = atTrouble && trouble?.kind;
    this.#tell(`apply #${branch.pull.number} ${environment}`, code, output);
    if (met) this.#told.push(`  ${met} in ${trouble?.stack}`);
    if (met === 'kill') {
      atTrouble?.();
      branch.pull.comments.splice(0, Infinity, ...comments);
    }
    const isStopped = met === 'kill' || met === 'refusal';
    if (isStopped && code === 0) this.#fail('A job has passed, though the cloud has refused its write.');
    if (!isStopped && code !== 0 && job.stoppedAt === this.#mergesAndRuns)
      this.#fail('A stopped job does not resume, though nothing has happened since.');
    const review = branch.reviewed.get(environment);
    if (review === undefined) this.#fail('A job has no plan.');
    const run: Run = { ...job, layout: this.#layout, tip, review, before, after: stateOf(cloud) };
    this.#judge(run, code === 0);
    const half = isStopped ? undefined : halfLeftOut(run);
    if (half !== undefined) this.#break(HALF, half);
    this.#undo = code === 0 && !met ? this.#undoing(run, rewind) : undefined;
    if (state === 'waiting' && output.includes('DIGEST_STALE')) this.#countRefusal(run, output);
    this.#count(state === 'waiting' ? `an apply job ${code === 0 ? 'passes' : 'fails'}` : 'a job is repeated');
    if (met) this.#count(`a job meets a ${met}`);
    this.#mergesAndRuns += 1;
    if (isStopped) this.#stoppedRuns += 1;
    job.state = code === 0 ? 'passed' : 'failed';
    job.log = met === 'kill' ? '' : output;
    job.stoppedAt = isStopped ? this.#mergesAndRuns : undefined;
    if (met !== 'queue') return;
    const atEnd = cloud.savepoint();
    atTrouble?.();
    await this.#queue();
    atEnd();
  }

  #undoing({ before, after }: Run, rewind: () => void): () => void {
    const [names, earlier] = [differing(before.resources, after.resources), [...this.#reviews]];
    return () => {
      // Nobody can take a secret's version back, and a resource that is made again by hand is no stack's.
      const isForGood = (name: string) => PAIRS.rotation.some((one) => one === name) || !after.resources.has(name);
      if (names.length === 0 || names.some(isForGood)) return;
      rewind();
      for (const { undone } of earlier) for (const name of names) undone.add(name);
      this.#told.push(`undo ${names.join(', ')} by hand`);
      this.#count('a write is undone by hand');
    };
  }

  #judge(run: Run, hasPassed: boolean): void {
    const [before, after] = [run.before.resources, run.after.resources];
    for (const name of differing(before, after)) {
      const change = changeOf(name, before, after);
      this.#told.push(`  ${change} ${name} ${after.get(name) ?? ''}`);
      const broken = brokenByWrite(run, name, change);
      if (broken !== null) this.#break(broken);
    }
    const reverted = this.#pipeline === 'changed-only' ? undefined : revertedWrite(run);
    if (reverted !== undefined) this.#break(GUARDED.reverted, reverted);
    const dropped = hasPassed ? droppedChange(run, run.review.stoppedRuns < this.#stoppedRuns) : null;
    if (dropped !== null) this.#fail(dropped);
  }

  #countRefusal(run: Run, output: string): void {
    this.#count(REFUSED);
    if (!(this.#pipeline === 'changed-only' ? isNeedless(run) : isHarmless(run, this.#history))) return;
    this.#count(NEEDLESS);
    if (this.#pipeline === 'usual' && /later\s+merge|newest\s+commit/.test(output)) this.#count(NEEDLESS_BY_TIP);
    this.#told.push('  refused needlessly');
  }

  async #approveAll(picks: readonly number[] = []): Promise<void> {
    for (let turn = 0; this.#approvable.length > 0; turn += 1)
      await this.#happen({ kind: 'approve', pick: picks[turn] ?? 0 });
  }

  /** False if the pull request fails its check. */
  async #land(changes: Commit): Promise<boolean> {
    const branch = await this.#openPull({ ...this.#tip, ...changes });
    await this.#merge(branch);
    await this.#approveAll();
    return branch.isGreen;
  }

  #touch(files: readonly string[]): Promise<boolean> {
    const comment = `v${++this.#releases}`;
    return this.#land(Object.fromEntries(files.map((file) => [`comment in ${file}`, comment])));
  }

  async #repairMain(): Promise<void> {
    const repair: Record<string, undefined> = {};
    const next = () => needInCycle({ ...this.#tip, ...repair }, this.#layout);
    for (let need = next(); need !== undefined; need = next()) repair[need] = undefined;
    if (Object.keys(repair).length === 0) return;
    this.#count(COSTS.brokenMain);
    if (!(await this.#land(repair))) this.#fail('The repair of the main branch fails its check.');
  }

  /** The night must tell even after a red job. For the unguarded pipeline, a red job of the newest merge is enough. */
  async #requireWarning(): Promise<void> {
    const wrong = this.#unlikeTip();
    if (wrong.length === 0) return;
    const newest = this.#jobs.filter(({ commit }) => commit === this.#tip);
    const isRed = newest.some(({ state }) => state === 'failed' || state === 'rejected');
    const isTold = (isRed && this.#pipeline === 'unguarded') || (await this.#machines.nightObjects(this.#tip));
    if (!isTold) this.#break(GUARDED.silent, wrong.join(', '));
    this.#count(`the cloud differs at the end, and the newest merge is ${isRed ? 'red' : 'not red'}`);
  }

  /** Any pull request applies whole environments. A change that crosses two of them takes more than one. */
  async #openNewPulls(): Promise<void> {
    for (let turn = 0; this.#unlikeTip().length > 0; turn += 1) {
      if (turn === MOST_NEW_PULLS) this.#fail(`New pull requests do not bring ${this.#unlikeTip()} to the tip.`);
      await this.#touch(['net.yaml']);
    }
  }

  /** One comment at a time, the oldest first. One whose pull request fails its check waits for the others. */
  async #followComments(): Promise<void> {
    const tries = new Map<Job, number>();
    let hasFinishedMoves = false;
    for (let turn = 0; ; turn += 1) {
      await this.#resumeStopped();
      const wrong = this.#unlikeTip();
      if (wrong.length === 0) return;
      if (turn === MOST_FOLLOW_UPS) this.#fail(`The comments lead in a circle, and ${wrong} differs from the tip.`);
      const [job] = this.#jobs
        .filter((one) => one.state === 'failed' && tries.get(one) !== Infinity && this.#filesNamedBy(one).length > 0)
        .sort((a, b) => (tries.get(a) ?? 0) - (tries.get(b) ?? 0));
      if (job !== undefined) {
        this.#count('a comment is followed');
        this.#told.push(`follow #${job.branch.pull.number} ${job.environment}`);
        tries.set(job, (await this.#touch(this.#filesNamedBy(job))) ? Infinity : turn + 1);
        continue;
      }
      const movers = wrong.map((name) => this.#stacksThatHad(name));
      if (hasFinishedMoves || movers.some(({ length }) => length < 2))
        this.#fail(`No comment names a way on, but ${wrong} differs from the tip.`);
      this.#count(COSTS.move);
      hasFinishedMoves = true;
      await this.#touch(movers.flat().map((stack) => `${stack}.yaml`));
    }
  }

  /** A killed job posts no comment. That of a refused write says to run the job again. */
  async #resumeStopped(): Promise<void> {
    for (const job of this.#jobs.filter(({ stoppedAt }) => stoppedAt !== undefined)) {
      if (this.#unlikeTip().length === 0) return;
      await this.#apply(job);
      await this.#approveAll();
    }
  }

  #unlikeTip(): readonly string[] {
    const { resources, hasProtection } = this.#machines.cloud;
    const kept = this.#story.start === 'held prune' ? [[NAMES.vault, 'v0'] as const] : [];
    const wrong = differing(resources, new Map([...declaredBy(this.#tip), ...kept]));
    return this.#tip['has protection'] && !hasProtection ? [...wrong, 'the protection'] : wrong;
  }

  #stacksThatHad(name: string): readonly string[] {
    const item = ITEMS.find((one) => name === one || name.startsWith(`user:${one}-`));
    return [...new Set(this.#history.flatMap((commit) => (item && commit[`stack of ${item}`]) ?? []))];
  }

  #filesNamedBy({ branch: { pull, base, head }, environment, log = '' }: Job): readonly string[] {
    // A refused repeat of a successful job posts no comment.
    const [, ofRepeat] = /^If this merge is not applied .* touches (.*)\.$/m.exec(log) ?? [];
    if (ofRepeat !== undefined) return ofRepeat.split(', ');
    const bodies = pull.comments.map(({ body }) => body);
    const comment = bodies.findLast((body) => body.startsWith(`<!-- infra apply failed: ${environment} -->`)) ?? '';
    if (!comment.includes('touches the same files as this one'))
      return [...comment.matchAll(/^- <code>(.*)<\/code>$/gm)].map(([, file = '']) => file);
    const [before, after] = [filesOf(base, this.#layout), filesOf(head, this.#layout)];
    const same = [...after.keys()].filter((file) => before.get(file) !== after.get(file));
    if (!comment.includes('each stack that its plans have selected')) return same;
    const lists = bodies.flatMap(
      (body) => /^Selected stacks:\n((?:- .*\n)+)/m.exec(body)?.[1]?.match(/^- .*?: /gm) ?? [],
    );
    return [...same, ...[...lists.join().matchAll(/<code>(\w+)<\/code>/g)].map(([, stack]) => `${stack}.yaml`)];
  }

  #tell(job: string, code: number | null, output: string): void {
    const errors = output.split('\n').filter((line) => /\[[A-Z_]+\]|^Selected|held/.test(line));
    this.#told.push(`${job}: exit ${code}`, ...errors.map((line) => `  | ${line}`));
    if (code === EXIT.bug) this.#fail(`A job has crashed:\n${output}`);
  }

  #break(rule: string, about = ''): void {
    const isExpected = this.#pipeline === 'unguarded' && [...Object.values(GUARDED), UNDONE].includes(rule);
    if (!isExpected) this.#fail(`${rule} ${about}`);
    this.#told.push(`  broken: ${rule} ${about}`);
    this.#count(rule);
  }

  #fail(rule: string): never {
    const outcomes = this.#machines.forge.pulls.flatMap(({ number, comments }) =>
      comments.flatMap(({ body }) =>
        body.startsWith('<!-- infra apply') ? `#${number} ${body.replace(/\s+/g, ' ')}` : [],
      ),
    );
    throw new Error([rule, JSON.stringify(this.#story), ...this.#told, ...outcomes].join('\n'));
  }
}
