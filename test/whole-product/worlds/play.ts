import { AccessPlay } from './access/play.ts';
import { playConsent } from './consent/play.ts';
import { expectationOf, failsPhaseOne } from './expectation.ts';
import { hintsOf, printedCommands, reasonOf } from './printed.ts';
import { has, isBroken, isLeftOut, isUnedited, type SmallWorld, seedOf, type World } from './table.ts';
import { type SetUps, Team } from './team.ts';
import { type Command, type Problem, Terminal } from './terminal.ts';

const DAY_MS = 86_400_000;
const BAD_USAGE = 3;

export interface Outcome {
  readonly problems: readonly Problem[];
  readonly story: readonly string[];
}

/** Without `setUps`, the world is built from nothing, and its story has the output of each command. */
export async function play(world: World, setUps?: SetUps): Promise<Outcome> {
  const terminal = new Terminal(seedOf(world), setUps === undefined);
  try {
    const made = setUps ?? new Map();
    if (!('family' in world)) await new Play(world, terminal, new Team(world, terminal, made)).run();
    else if (world.family === 'access') await new AccessPlay(world, terminal, made).run();
    else await playConsent(world, terminal, made);
  } catch (error) {
    terminal.fail('the world cannot be played', String(error));
  } finally {
    terminal.close();
  }
  return { problems: terminal.problems, story: terminal.story };
}

class Play {
  readonly #world: SmallWorld;
  readonly #terminal: Terminal;
  readonly #team: Team;

  constructor(world: SmallWorld, terminal: Terminal, team: Team) {
    this.#world = world;
    this.#terminal = terminal;
    this.#team = team;
  }

  async run(): Promise<void> {
    const { fate, because } = expectationOf(this.#world);
    await this.#team.setUp();
    this.#terminal.story.push(`# The removal. Expected of the old resource: ${fate}, because ${because}.`);
    await this.#team.edit();
    let last = await this.#team.remove();
    this.#checkFate(last);
    if (this.#world.run === 'retry' && this.#isSound()) last = await this.#retry(last);
    if (!this.#isSound()) return;
    if (!this.#isGone()) await this.#checkWayOut(last);
    const isDone =
      this.#isGone() && this.#world.step === 'moving' && last.exitCode === 0 && this.#world.way !== 'rollback';
    if (!isDone) await this.#finish(last);
    if (has(this.#world, 'lingers')) await this.#removeAfterAMonth();
    await this.#checkEnd();
  }

  #isSound(): boolean {
    return this.#terminal.problems.length === 0;
  }

  /** A replaced resource is gone, although its name is back. */
  #remains() {
    const { removed, snapshot } = this.#terminal;
    const isReplaced = (key: string) => this.#world.way === 'replacement' && removed.has(key);
    const old = this.#team.resourcesOf('blue');
    return old.some(({ key }) => isReplaced(key)) ? [] : old.filter(({ key }) => snapshot.has(key));
  }

  #isGone(): boolean {
    return this.#remains().length === 0;
  }

  #checkFate(run: Command): void {
    const [world, terminal] = [this.#world, this.#terminal];
    const { fate, because } = expectationOf(world);
    const old = this.#team.resourcesOf('blue');
    if (old.length === 0 || run.exitCode === BAD_USAGE) throw new Error(`no removal was tried: ${reasonOf(run)}`);
    const removed = old.find(({ key }) => terminal.removed.has(key));
    const isOrdinary = !isBroken(world) && world.step !== 'protected' && world.way !== 'rollback';
    if (fate === 'stays' && removed) terminal.fail(`removed, although ${because}`, removed.key);
    if (fate !== 'goes') return;
    if (!this.#isGone()) terminal.fail(`kept, although ${because}`, reasonOf(run));
    else if (isOrdinary && !has(world, 'lingers') && run.exitCode !== 0)
      terminal.fail('an ordinary removal does not succeed', reasonOf(run));
  }

  /** The same digest again, as a pipeline's retry sends it, and then a new plan. The trouble lasts. */
  async #retry(first: Command): Promise<Command> {
    this.#terminal.story.push('# The retry.');
    if (first.shown !== undefined) await this.#terminal.type(first.words, first.shown);
    if (this.#isGone() && expectationOf(this.#world).fate !== 'stays') return first;
    const second = await this.#team.remove();
    this.#checkFate(second);
    return second;
  }

  /** A hold says how to end it. If only a broken step holds the removal, `--target` gets past it without any mend. */
  async #checkWayOut(held: Command): Promise<void> {
    const [world, terminal] = [this.#world, this.#terminal];
    const printed = printedCommands(held);
    if (failsPhaseOne(world) && has(world, 'no use')) {
      for (const words of printed.filter((one) => one.includes('--target'))) await this.#obey(words);
      if (!this.#isGone()) terminal.fail('no printed --target gets past the broken step', reasonOf(held));
    }
    // A protected resource and a blocked replacement need an edit, which the report's text names.
    if (/\b(protected|PROTECTED|NOT_REPLACEABLE)\b/.test(reasonOf(held)) && !reasonOf(held).includes('needed by'))
      return;
    const wasAskedFor = world.way === 'destroy' && world.place === 'same-playbook';
    // The same plan holds the user as protected, and its last lines name that edit.
    if (wasAskedFor && world.step === 'protected') return;
    if (isUnedited(world) && hintsOf(held).length === 0) terminal.fail('a hold has no hint', reasonOf(held));
    if (isLeftOut(world) && !wasAskedFor && printed.length === 0)
      terminal.fail('a hold that needs no edit prints no command', reasonOf(held));
  }

  /** After the mend, the team types what the hold has printed, and at last its own command again. */
  async #finish(held: Command): Promise<void> {
    const printed = printedCommands(held);
    const isRecovery = ([verb]: readonly string[]) => verb === 'recover';
    for (const words of printed.filter(isRecovery).slice(0, 1)) await this.#obey(words);
    await this.#team.mend();
    for (const words of printed.filter((one) => !isRecovery(one))) if (!this.#isGone()) await this.#obey(words);
    const { way } = this.#world;
    const isUnfinished = way === 'rollback' || (held.exitCode !== 0 && way !== 'replacement');
    if (!this.#isGone() || isUnfinished) await this.#team.remove();
  }

  async #removeAfterAMonth(): Promise<void> {
    this.#terminal.story.push('# A month passes.');
    this.#terminal.clouds.now += 31 * DAY_MS;
    await this.#team.remove();
  }

  async #obey(words: readonly string[]): Promise<void> {
    this.#terminal.story.push('# As printed:');
    const run = await this.#terminal.carryOut(words);
    if (run.exitCode === BAD_USAGE)
      this.#terminal.fail('a printed command does not run', `infra ${words.join(' ')}: ${reasonOf(run)}`);
  }

  async #checkEnd(): Promise<void> {
    const terminal = this.#terminal;
    const [left] = this.#remains();
    if (left !== undefined) return terminal.fail('the old resource never goes', left.key);
    for (const words of this.#team.lastReviews()) {
      const review = await terminal.type(words);
      const { steps, undeclared = [] } = review.document;
      const pending = steps?.find(({ change }) => change !== 'none' && change !== 'skipped') ?? undeclared[0];
      if (steps === undefined || pending !== undefined)
        terminal.fail('the end is not clean', `${pending?.urn}, ${reasonOf(review)}`);
    }
  }
}
