// A simulated run of one needed stack and two that need it. It has the seeds, the clouds and the troubles of any other simulated run.
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { Dice } from '../dice.ts';
import { Tally } from '../oracle/exceptions.ts';
import { Breach } from '../oracle/seen.ts';
import { RandomFaults } from '../people/fault-injection.ts';
import type { Outcome, RunEvent, Settings } from '../run.ts';
import { Story } from '../story.ts';
import { Machine } from '../world/machine.ts';
import { type FaultInjection, NO_FAULTS } from '../world/scheduler.ts';
import { type Exchange, labelOf } from '../world/things.ts';
import { World } from '../world/world.ts';
import { BASE, DEPENDANTS, type Repository, textsOf } from './playbooks.ts';
import { judge, publishedIn, VERDICT_NAMES } from './verdicts.ts';

const LOG = '.infra/eventlog.jsonl';

/** Each is planned, and then confirmed. The stack is the second word. */
const COMMANDS = {
  'apply prod': 6,
  'apply prod --prune': 4,
  'apply dev': 4,
  'apply dev --prune': 3,
  'apply pr1 --prune': 2,
  'apply all': 3,
  'apply all --prune': 3,
  'destroy prod --prune': 5,
  'destroy dev --prune': 5,
  'destroy pr1': 3,
  'destroy all --prune': 2,
};
const EDITS = { team: 3, generation: 2, users: 1, outputs: 1 };

/** How often each verdict had something to judge, in all simulated runs so far. */
const judged = new Map(VERDICT_NAMES.map((name) => [name, 0]));

export function needsSummary(): string {
  return [
    'Verdicts, with the commands that each judged:',
    ...[...judged].map(([name, count]) => `  ${name} (${count})`),
  ].join('\n');
}

/** It takes only the seeds of the events. */
export async function liveWithNeeds(seed: number, events: readonly RunEvent[], settings: Settings): Promise<Outcome> {
  const simulated = new SimulatedRun(new Dice(seed), settings.isVerbose);
  const restoreDate = simulated.world.takeOverDate();
  const played: RunEvent[] = [];
  let breach: Breach | null = null;
  try {
    for (const event of events) {
      played.push(event);
      await simulated.play(new Dice(event.seed));
    }
    await simulated.end(new Dice(seed));
  } catch (error) {
    breach = error instanceof Breach ? error : new Breach(0, 'the simulation failed', String((error as Error).stack));
  } finally {
    restoreDate();
    simulated.machine.close();
  }
  return {
    breach,
    played,
    story: simulated.story.text(),
    reached: new Set(),
    tally: new Tally(),
    commands: simulated.commands,
  };
}

class SimulatedRun {
  readonly world: World;
  readonly machine: Machine;
  readonly story: Story;
  commands = 0;
  readonly #isVerbose: boolean;
  readonly #repository: Repository;
  /** The requests of commands that have ended. */
  readonly #judged = new Set<Exchange>();

  constructor(dice: Dice, isVerbose: boolean) {
    this.#isVerbose = isVerbose;
    this.story = new Story(isVerbose);
    this.world = new World(dice);
    this.machine = new Machine(this.world);
    const cloud = dice.pick(['google', 'yandex'] as const);
    this.#repository = { cloud, generation: 1, team: 't0', hasUsers: dice.chance(0.7), hasOutputs: true };
    this.#save();
  }

  async play(dice: Dice): Promise<void> {
    this.#wait(dice.pick([0.1, 2, 30]));
    const sort = dice.weighted({ command: 14, edit: 5, drift: 1, settle: 2 });
    if (sort === 'edit') this.#edit(dice);
    else if (sort === 'settle') await this.#settle(dice);
    else if (sort === 'drift') await this.#type(['drift', dice.pick(DEPENDANTS)], dice);
    else await this.#planAndConfirm(dice.weighted(COMMANDS), dice, dice.chance(0.7));
  }

  /** Without further trouble, the stacks must come to rest, and then go without a trace. */
  async end(dice: Dice): Promise<void> {
    await this.#settle(dice);
    this.#repository.hasOutputs = true;
    this.#save();
    // The first apply may defer the dependant, and a prune keeps a source until its last user has gone.
    for (const line of ['apply all', 'apply all --prune', 'destroy pr1', 'apply all --prune'])
      await this.#planAndConfirm(line, dice, false);
    for (const stack of [BASE, 'dev']) {
      const { exitCode } = await this.#type(['plan', stack, '--prune', '--detailed-exitcode'], dice);
      if (exitCode !== 0) throw new Breach(8, 'a stack alone has changes after --all', stack);
    }
    for (const stack of ['dev', BASE]) await this.#planAndConfirm(`destroy ${stack} --prune`, dice, false);
    const left = [...[...this.world.things().values()].map(labelOf), ...Object.keys(this.#published())];
    if (left.length > 0) throw new Breach(8, 'something is left after the destroys', left.join(', '));
  }

  /** Long after a lost request, the team gives up those that `recover` can't settle. */
  async #settle(dice: Dice): Promise<void> {
    this.#wait(60);
    for (const stack of [BASE, ...DEPENDANTS]) {
      const words = ['recover', stack, stack === BASE ? 'base.yaml' : 'app.yaml'];
      const { output } = await this.#type(words, dice);
      for (const urn of new Set(output.match(/(?<=--abandon )[\w:/.-]*\w/g)))
        await this.#type([...words, '--abandon', urn], dice);
    }
  }

  #wait(minutes: number): void {
    this.world.passTo(this.world.now + minutes * 60_000);
  }

  #edit(dice: Dice): void {
    const repository = this.#repository;
    const edit = dice.weighted(EDITS);
    if (edit === 'team') repository.team = `t${dice.below(1000)}`;
    if (edit === 'generation') repository.generation += 1;
    if (edit === 'users') repository.hasUsers = !repository.hasUsers;
    repository.hasOutputs = edit !== 'outputs';
    this.#save();
    this.story.tell(`the team writes ${JSON.stringify(repository)}`);
  }

  #save(): void {
    for (const [file, text] of Object.entries(textsOf(this.#repository))) this.machine.write(file, text);
  }

  #published() {
    return publishedIn(existsSync(join(this.machine.folder, LOG)) ? this.machine.read(LOG) : '');
  }

  /** With `mayOverlap`, a colleague may run another command after the plan, or while a request is on its way. */
  async #planAndConfirm(line: string, dice: Dice, mayOverlap: boolean): Promise<void> {
    const [verb = '', ...rest] = line.split(' ');
    const { digest } = await this.#type([verb === 'apply' ? 'plan' : verb, ...rest], dice);
    if (digest === null) return;
    const colleague = async (when: string) => {
      this.story.tell(`  ${when}:`);
      this.story.indent = '    ';
      // A destroy meets an apply on the other side of the need most often.
      const isOfBase = rest[0] === BASE;
      const opposite = isOfBase ? `apply ${dice.pick(DEPENDANTS)}` : 'destroy prod --prune';
      await this.#planAndConfirm(dice.chance(0.6) ? opposite : dice.weighted(COMMANDS), dice, false);
      this.story.indent = '';
    };
    if (mayOverlap && dice.chance(0.15)) await colleague('after the plan');
    await this.#type(
      [verb, ...rest, '--confirm', digest],
      dice,
      mayOverlap ? this.#randomFaults(dice, colleague) : NO_FAULTS,
    );
  }

  #randomFaults(dice: Dice, colleague: (when: string) => Promise<void>): FaultInjection {
    const overlap = (request: string) => colleague(`while ${request.slice(0, 90)} is on its way`);
    const others = { areBusy: false, act: () => undefined, occupy: () => false, overlap: () => undefined };
    const storm = new RandomFaults(dice, (line) => this.story.tell(`  ${line}`), others);
    // The first read lies between the run's read of the log and its first row.
    let requestsLeft = dice.pick([0, 0, 1, 2, 4, -1, -1, -1]);
    return {
      killsAtEnd: storm.killsAtEnd,
      onWait: () => storm.onWait(),
      troubleOf: (request) => storm.troubleOf(request),
      interlude: ({ text }) => (requestsLeft-- === 0 ? overlap(text) : undefined),
    };
  }

  async #type([verb = '', stack = '', ...flags]: readonly string[], dice: Dice, faults = NO_FAULTS) {
    const { world, machine } = this;
    const argv = [verb, ...(stack === 'all' ? ['--all'] : ['--stack', stack]), ...flags];
    const [start, publishedBefore, repository] = [world.exchanges.length, this.#published(), { ...this.#repository }];
    this.commands += 1;
    const { exitCode, stdout, stderr } = await machine.run(
      [...argv, '--yc', machine.yc, '--format', 'json'],
      dice,
      faults,
    );
    const exchanges = world.exchanges.slice(start).filter((one) => one.by === 'infra' && !this.#judged.has(one));
    for (const exchange of exchanges) this.#judged.add(exchange);
    const document = stdout === '' ? null : JSON.parse(stdout);
    this.story.tellCommand({ argv, exitCode, document, exchanges }, false);
    const [publishedAfter, output] = [this.#published(), stdout + stderr];
    if (this.#isVerbose) this.story.tell(`    published: ${JSON.stringify(publishedAfter)}`);
    const seen = { verb, stack, exitCode, output, repository, publishedBefore, publishedAfter, exchanges };
    for (const name of judge({ ...seen, isConfirmed: flags.includes('--confirm'), things: world.things() }))
      judged.set(name, (judged.get(name) ?? 0) + 1);
    const digest: string | null = document?.digest ?? null;
    return { exitCode, output, digest };
  }
}
