// A simulated run of one stack whose resources are slow, fail, or wait for an `until`.
import { Dice } from '../dice.ts';
import { Tally } from '../oracle/exceptions.ts';
import { Breach } from '../oracle/seen.ts';
import { RandomFaults } from '../people/fault-injection.ts';
import type { Outcome, RunEvent, Settings } from '../run.ts';
import { Story } from '../story.ts';
import { Machine } from '../world/machine.ts';
import { type FaultInjection, NO_FAULTS } from '../world/scheduler.ts';
import { World } from '../world/world.ts';
import { GATE, JOB, type Release, stepsOf, storeOf, textOf } from './playbook.ts';
import { judgeSuccess, judgeWrite, obstacleOf, thingNamed } from './verdicts.ts';

const EVENTS = { apply: 10, release: 4, store: 2, timeout: 1, close: 1, break: 1 };

/** In all simulated runs so far. */
const counts = {
  'applies with exit 0': 0,
  'steps that exit 0 named as not in effect': 0,
  'writes that needed another step': 0,
  'applies after a failure': 0,
  'kills during a wait': 0,
};

export function releasesSummary(): string {
  return ['Judged:', ...Object.entries(counts).map(([name, count]) => `  ${name} (${count})`)].join('\n');
}

/** It takes only the seeds of the events. */
export async function liveWithReleases(
  seed: number,
  events: readonly RunEvent[],
  settings: Settings,
): Promise<Outcome> {
  const simulated = new SimulatedRun(new Dice(seed), new Story(settings.isVerbose));
  const restoreDate = simulated.world.takeOverDate();
  const played: RunEvent[] = [];
  let breach: Breach | null = null;
  try {
    for (const event of events) {
      played.push(event);
      await simulated.play(new Dice(event.seed));
    }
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
  readonly #release: Release;
  /** A write that went too early. It is thrown once its command has ended. */
  #breach: Breach | null = null;

  constructor(dice: Dice, story: Story) {
    this.story = story;
    this.world = new World(dice);
    this.machine = new Machine(this.world);
    this.#release = { cloud: dice.pick(['google', 'yandex'] as const), version: 1, generation: 1, timeout: '30m' };
  }

  async play(dice: Dice): Promise<void> {
    const { world } = this;
    const release = this.#release;
    world.passTo(world.now + dice.pick([0.1, 2, 30]) * 60_000);
    const event = dice.weighted(EVENTS);
    if (event === 'apply') return await this.#apply(dice);
    if (event === 'release') release.version += 1;
    if (event === 'store') release.generation += 1;
    if (event === 'timeout') release.timeout = dice.pick(['1m', '10m', '30m']);
    if (event === 'close') this.#setGate('no');
    else if (event === 'break') this.#breakDisk();
    else this.story.tell(`the team writes ${JSON.stringify(release)}`);
  }

  #setGate(open: string): void {
    const gate = thingNamed(this.world, GATE);
    if (gate === undefined) return;
    gate.edit('labels.open', open);
    this.story.tell(`somebody labels the gate with open: ${open}`);
  }

  #breakDisk(): void {
    const disk = thingNamed(this.world, storeOf(this.#release));
    if (disk?.type !== 'compute.disk') return;
    disk.edit('status', 'ERROR');
    this.story.tell(`${disk.name} fails`);
  }

  async #apply(dice: Dice): Promise<void> {
    const { world } = this;
    const release = this.#release;
    this.machine.write('app.yaml', textOf(release));
    world.google.lag(dice.pick([0, 120, 900]));
    world.yandex.lag(dice.pick([0, 3, 8]));
    const digest = (await this.#type(['plan'], dice, NO_FAULTS)).document?.digest;
    if (!digest) return;
    // A run that did not end well is often resumed at once.
    for (let runs = 1 + dice.below(2); runs > 0; runs -= 1) {
      if (stepsOf(release).some((step) => obstacleOf(world, release, step) === 'failed'))
        counts['applies after a failure'] += 1;
      const { exitCode, document } = await this.#type(['apply', '--confirm', digest], dice, this.#faults(dice));
      if (this.#breach !== null) throw this.#breach;
      if (exitCode !== 0) continue;
      counts['applies with exit 0'] += 1;
      counts['steps that exit 0 named as not in effect'] += judgeSuccess(world, release, document).length;
      return;
    }
  }

  #faults(dice: Dice): FaultInjection {
    const tell = (line: string) => this.story.tell(`  ${line}`);
    const nobody = { areBusy: false, act: () => undefined, occupy: () => false, overlap: () => undefined };
    const storm = dice.chance(0.4) ? new RandomFaults(dice, tell, nobody) : NO_FAULTS;
    const migrationFails = dice.chance(0.25);
    const [opensAt, diesAt] = [dice.pick([1, 2, 6, 0]), dice.chance(0.25) ? 1 + dice.below(12) : 0];
    let waits = 0;
    return {
      killsAtEnd: storm.killsAtEnd,
      onWait: () => {
        waits += 1;
        if (waits === opensAt) this.#setGate('yes');
      },
      troubleOf: (request) => {
        if (diesAt > 0 && waits >= diesAt) {
          counts['kills during a wait'] += 1;
          tell('killed during a wait');
          return 'kill before';
        }
        const verdict = request.isWrite ? judgeWrite(this.world, this.#release, request.text) : undefined;
        if (verdict !== undefined) counts['writes that needed another step'] += 1;
        this.#breach ??= verdict ?? null;
        if (!migrationFails || !request.isWrite || !request.text.includes(JOB)) return storm.troubleOf(request);
        tell('the migration fails');
        return 'operation half fails';
      },
    };
  }

  async #type(words: readonly string[], dice: Dice, faults: FaultInjection) {
    const { world, machine } = this;
    const argv = [...words, 'app.yaml', '--stack', 'dev'];
    const start = world.exchanges.length;
    this.commands += 1;
    const { exitCode, stdout, stderr } = await machine.run(
      [...argv, '--yc', machine.yc, '--format', 'json'],
      dice,
      faults,
    );
    const document = stdout === '' ? null : JSON.parse(stdout);
    this.story.tellCommand({ argv, exitCode, document, exchanges: world.exchanges.slice(start) }, false);
    const output = stdout + stderr;
    if (exitCode === 3 || output.includes('"BUG"'))
      throw new Breach(8, 'infra crashed or refused the playbook', output.slice(0, 900));
    return { exitCode, document };
  }
}
