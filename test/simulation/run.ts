import type { Plan, PlannedStep } from '../../types/library.d.ts';
import { Dice } from './dice.ts';
import { isYandex, KINDS, kindWithId } from './kinds/catalogue.ts';
import type { Kind } from './kinds/kind.ts';
import type { Tally } from './oracle/exceptions.ts';
import { Breach, type Command, stepsOf } from './oracle/seen.ts';
import { ACTS } from './people/console.ts';
import { canCopyInto, copyInto, EDITS } from './people/editor.ts';
import { type Others, RandomFaults } from './people/fault-injection.ts';
import { COMMANDS } from './people/operator.ts';
import { getOn } from './people/remedies.ts';
import { Terminal } from './people/terminal.ts';
import { configuration, Playbook, PREVIEW, type Resource, STACKS, type Stack } from './playbooks.ts';
import { Story } from './story.ts';
import { Machine } from './world/machine.ts';
import { type FaultInjection, NO_FAULTS } from './world/scheduler.ts';
import { type Handle, labelOf } from './world/things.ts';
import { World } from './world/world.ts';

type EventName = keyof typeof EDITS | keyof typeof ACTS | keyof typeof COMMANDS | 'get on';

/** An event makes its choices from its own seed, so it still means something when earlier ones are left out. */
export interface RunEvent {
  readonly index: number;
  readonly name: EventName;
  readonly stack: Stack;
  /** Where the stack has two playbooks: it is about the second. */
  readonly isSecond: boolean;
  readonly seed: number;
}

const WEIGHTS: Readonly<Record<Exclude<EventName, 'get on' | 'forestall'>, number>> = {
  add: 3,
  'add shared': 1,
  remove: 4,
  restore: 1,
  share: 4,
  'repeat sibling': 4,
  'reuse step name': 2,
  'move step': 1,
  'delete step': 2,
  rename: 2,
  'rename step': 1,
  'edit field': 5,
  'edit every step': 6,
  'edit fixed field': 1,
  'edit protection': 3,
  'edit unseen': 2,
  'release all': 1,
  'only report': 1,
  'break policy': 1,
  'edit by hand': 6,
  'set by hand': 5,
  'clear by hand': 2,
  'delete by hand': 3,
  'make again': 3,
  'make first': 2,
  fill: 3,
  grant: 2,
  apply: 12,
  prune: 5,
  target: 1,
  replace: 2,
  revert: 2,
  review: 2,
  'apply later': 2,
  adopt: 1,
  'adopt --write': 2,
  'take over': 1,
  forget: 1,
  drift: 4,
  destroy: 4,
  recover: 1,
};
/** The events that often follow an event in the same stack, because the two can collide. */
const SEQUELS: Readonly<Partial<Record<EventName, readonly EventName[]>>> = {
  add: ['apply'],
  'add shared': ['apply'],
  share: ['apply', 'adopt'],
  remove: ['prune', 'destroy'],
  'repeat sibling': ['apply', 'apply', 'destroy'],
  'reuse step name': ['apply', 'apply', 'destroy'],
  'move step': ['prune', 'destroy'],
  'delete step': ['apply'],
  rename: ['prune', 'apply'],
  'edit field': ['apply', 'apply', 'edit by hand', 'adopt --write'],
  'edit every step': ['apply', 'apply', 'apply', 'adopt --write'],
  'edit fixed field': ['replace'],
  'edit protection': ['apply', 'edit protection'],
  'edit unseen': ['apply'],
  'release all': ['apply'],
  'break policy': ['apply'],
  'edit by hand': ['drift', 'drift', 'adopt --write', 'apply', 'revert'],
  'set by hand': ['revert'],
  'clear by hand': ['drift', 'adopt', 'adopt --write', 'apply', 'revert'],
  'delete by hand': ['drift', 'apply', 'make first'],
  'make again': ['destroy', 'destroy', 'edit every step', 'edit every step', 'replace'],
  'make first': ['apply', 'destroy'],
  fill: ['destroy'],
  grant: ['drift'],
  forget: ['apply', 'destroy'],
  destroy: ['apply'],
  apply: ['destroy', 'edit every step', 'edit by hand', 'make again', 'remove', 'edit protection'],
};
const EVENTS = 40;
/** Each simulated run ends with one stack being taken down. */
const FINALES: readonly (readonly EventName[])[] = [
  ['set by hand', 'set by hand', 'revert', 'destroy'],
  ['make again', 'edit every step', 'apply', 'destroy'],
  ['make again', 'fill', 'drift', 'destroy'],
  ['fill', 'edit every step', 'apply', 'destroy'],
  ['add shared', 'apply', 'fill', 'destroy'],
  ['add shared', 'add shared', 'apply', 'destroy'],
];
/** The weights of the acts in the console while a plan is applied. */
const MEDDLING = { 'edit by hand': 8, 'delete by hand': 1, 'make again': 3, forestall: 2, fill: 1, grant: 2 };
/** Most promises meet at these kinds, so simulated runs draw them more often. */
const FAVOURITES = [
  'bucket',
  'bucket',
  'bucket',
  'reader',
  'sql',
  'redis',
  'machine',
  'service',
  'sink',
  'version',
  'topic',
  'pgdb',
  'pg',
  'pg',
  'pg',
  'pg',
  'container',
  'store',
  'store',
  'vpc',
  'vm',
  'entry',
  'rrset',
  'latetopic',
  'latevpc',
  'channel',
  'volume',
  'viewer',
];

/** A simulated run starts with an apply in each stack, and ends with a drift check of each and the faults stopping. Each simulated run leaves out some kinds of event. */
export function eventsOf(seed: number): RunEvent[] {
  const dice = new Dice(seed ^ 0x5eed);
  const weights = Object.fromEntries(
    Object.entries(WEIGHTS).map(([name, weight]) => [name, name !== 'apply' && dice.chance(0.2) ? 0 : weight]),
  );
  const planned: [EventName, Stack][] = STACKS.flatMap((stack): [EventName, Stack][] => [
    ['add', stack],
    [dice.pick(['add', 'share']), stack],
    ['apply', stack],
  ]);
  let stack = dice.pick(STACKS);
  while (planned.length < EVENTS) {
    const sequels = SEQUELS[planned.at(-1)?.[0] ?? 'get on'];
    const isSequel = sequels !== undefined && dice.chance(planned.at(-1)?.[0] === 'apply' ? 0.3 : 0.65);
    if (!isSequel && dice.chance(0.4)) stack = dice.pick(STACKS);
    planned.push([isSequel ? dice.pick(sequels) : (dice.weighted(weights) as EventName), stack]);
  }
  const last = dice.pick([PREVIEW, ...STACKS]);
  planned.push([last === PREVIEW ? 'edit field' : 'release all', last]);
  for (const each of STACKS) planned.push(['drift', each], ['get on', each]);
  planned.push(['drift', stack]);
  for (const name of dice.pick(FINALES)) planned.push([name, last]);
  let isSecond = false;
  return planned.map(([name, actor], index) => {
    // An edit and the command that follows it are mostly about one playbook.
    if (index < 3 * STACKS.length) isSecond = index % 3 === 1;
    else if (dice.chance(name in EDITS ? 0.5 : 0.15)) isSecond = !isSecond;
    return { index, name, stack: actor, isSecond, seed: dice.seed() };
  });
}

export interface Outcome {
  readonly breach: Breach | null;
  /** The events up to the breach. */
  readonly played: readonly RunEvent[];
  readonly story: string;
  readonly reached: ReadonlySet<Kind>;
  readonly tally: Tally;
  readonly commands: number;
}

export interface Settings {
  readonly isVerbose: boolean;
  /** The simulated run draws only these kinds, with all that they need. */
  readonly kinds: readonly Kind[] | undefined;
}

export async function live(seed: number, events: readonly RunEvent[], settings: Settings): Promise<Outcome> {
  const simulated = new SimulatedRun(new Dice(seed), new Story(settings.isVerbose), settings.kinds);
  const restoreDate = simulated.world.takeOverDate();
  const { oracle } = simulated.terminal;
  const played: RunEvent[] = [];
  let breach: Breach | null = null;
  try {
    for (const event of events) {
      played.push(event);
      await simulated.play(event);
    }
    await simulated.terminal.waitMinutes(5);
    await oracle.judgeMemory('dev');
    oracle.judgeFiles();
  } catch (error) {
    breach = error instanceof Breach ? error : new Breach(0, 'the simulation failed', String((error as Error).stack));
  } finally {
    restoreDate();
    simulated.machine.close();
  }
  const { reached, ledger } = oracle;
  return {
    breach,
    played,
    story: simulated.story.text(),
    reached,
    tally: ledger.tally,
    commands: simulated.terminal.commands,
  };
}

class SimulatedRun {
  readonly world: World;
  readonly machine: Machine;
  readonly terminal: Terminal;
  readonly story: Story;
  readonly #playbooks: readonly Playbook[];
  readonly #cast: readonly Kind[];
  readonly #reviewed: Command<Plan>[] = [];
  #numbers = 0;
  /** A command waits for an answer, and others run meanwhile. */
  #isInterlude = false;

  constructor(dice: Dice, story: Story, kinds: Settings['kinds']) {
    this.story = story;
    this.world = new World(dice);
    this.machine = new Machine(this.world);
    const firsts = dice.chance(0.35)
      ? [new Playbook('app.yaml', STACKS)]
      : STACKS.map((stack) => new Playbook(`${stack}.yaml`, [stack]));
    const seconds = dice.chance(0.45) ? firsts.map(({ file, stacks }) => new Playbook(`more-${file}`, stacks)) : [];
    this.#playbooks = [...firsts, ...seconds];
    this.#cast = kinds === undefined ? castOf(dice) : Array.from({ length: 2 + dice.below(3) }, () => dice.pick(kinds));
    this.terminal = new Terminal(this.world, this.machine, this.#playbooks, (command, isAsked) =>
      story.tellCommand(command, isAsked),
    );
    for (const [file, text] of Object.entries(configuration(this.#playbooks))) this.machine.write(file, text);
    for (const playbook of this.#playbooks) this.terminal.save(playbook);
  }

  async play({ index, name, stack, isSecond, seed }: RunEvent): Promise<void> {
    const dice = new Dice(seed);
    const { terminal } = this;
    terminal.dice = new Dice(dice.seed());
    await terminal.waitMinutes(dice.pick([0.1, 2, 30]));
    this.world.yandex.lag(name !== 'get on' && dice.chance(0.1) ? 1 : 0);
    if (name === 'get on')
      return await getOn({ terminal, stack, story: this.story, world: this.world, dice, nextNumber: this.#nextNumber });
    const playbook = this.#playbookOf(stack, isSecond);
    if (name in EDITS) return this.#edit(name as keyof typeof EDITS, playbook, dice);
    if (name in ACTS)
      return this.#meddle(
        name as keyof typeof ACTS,
        dice,
        (thing) => thing.name.endsWith(stack) || thing.name.endsWith('all'),
      );
    await this.#type(
      name as keyof typeof COMMANDS,
      stack,
      playbook,
      dice,
      index >= 3 * STACKS.length && dice.chance(0.7),
    );
  }

  #type(name: keyof typeof COMMANDS, stack: Stack, playbook: Playbook, dice: Dice, isAlone: boolean): Promise<void> {
    const { terminal } = this;
    return COMMANDS[name]({
      ...terminal.scopeOf(stack, playbook, isAlone),
      dice,
      playbook,
      terminal,
      reviewed: this.#reviewed,
      faultsFor: (plan, isOnlyCommand = false) => this.#faults(dice, plan, isOnlyCommand ? null : stack),
    });
  }

  #playbookOf(stack: Stack, isSecond: boolean): Playbook {
    const playbook = this.terminal.playbooksOf(stack).at(isSecond ? -1 : 0);
    if (playbook === undefined) throw new RangeError(`${stack} has no playbook`);
    return playbook;
  }

  /** Somebody else types a command while one of the stack `busy` waits. Mostly it is for a resource of that one's plan. */
  async #overlap(dice: Dice, busy: Stack, wanted: readonly Resource[], request: string): Promise<void> {
    const stack = dice.chance(0.08) ? busy : dice.pick(STACKS.filter((other) => other !== busy));
    const playbook = this.#playbookOf(stack, dice.chance(0.5));
    this.story.tell(`  while ${request.slice(0, 90)} is on its way:`);
    this.#isInterlude = true;
    this.story.indent = '    ';
    const model = stack === busy ? undefined : dice.maybe(wanted);
    const canDeclare = (one: Resource) =>
      canCopyInto(playbook, one) || playbook.resources.some(({ number }) => number === one.number);
    if (model !== undefined && canDeclare(model)) {
      const { edits, step } = copyInto(playbook, model);
      if (dice.chance(0.6)) edits['protect'] = true;
      this.terminal.save(playbook);
      this.story.tell(`${playbook.file}: the team declares ${step}${edits['protect'] ? ' with protect: true' : ''}`);
    }
    const name = dice.weighted({ apply: model === undefined ? 3 : 12, adopt: 2, destroy: 2, prune: 1, recover: 1 });
    await this.#type(name, stack, playbook, dice, true);
    if (model !== undefined) this.#meddle('fill', dice, ({ name: own }) => own === `${model.name}all`);
    this.story.indent = '';
    this.#isInterlude = false;
  }

  readonly #nextNumber = (): number => {
    this.#numbers += 1;
    return this.#numbers;
  };

  #edit(name: keyof typeof EDITS, playbook: Playbook, dice: Dice): void {
    const sibling = this.#playbooks.find((other) => other !== playbook && other.stacks === playbook.stacks);
    // A playbook needs a step.
    const done = EDITS[playbook.resources.length === 0 ? 'add' : name]({
      dice,
      playbook,
      playbooks: this.#playbooks,
      cast: this.#cast,
      sibling,
      nextNumber: this.#nextNumber,
    });
    if (done === null) return;
    for (const edited of [playbook, sibling ?? playbook]) this.terminal.save(edited);
    this.story.tell(`${playbook.file}: the team ${done}`);
  }

  #meddle(
    name: keyof typeof ACTS,
    dice: Dice,
    isWanted: (thing: Handle) => boolean,
    when = '',
    plan: Command<Plan> | null = null,
  ): void {
    const { world } = this;
    const kindOf = (thing: Handle) => this.terminal.oracle.ledger.kindOf(thing);
    const things = [...world.things().values()].filter((thing) => kindOf(thing) !== undefined && isWanted(thing));
    const done = ACTS[name]({ dice, world, things, plan, kindOf: kindOf as never, nextNumber: this.#nextNumber });
    if (done !== null) this.story.tell(`${when}somebody ${done}`);
  }

  /** The console and the cloud aim at the things that the plan is about to write. No other command runs without a `stack`. */
  #faults(dice: Dice, plan: Command<Plan> | null, stack: Stack | null): FaultInjection {
    const { ledger } = this.terminal.oracle;
    const steps = stepsOf(plan?.document ?? null).filter(({ change }) => change !== 'none');
    const shared = this.#sharedIn(steps, plan);
    const areBusy = shared.length > 0 && steps.some(({ change }) => change === 'delete');
    if (dice.chance(this.#isInterlude ? 0.7 : areBusy ? 0.1 : 0.3)) return NO_FAULTS;
    const isPlanned = (thing: Handle) => steps.some((step) => ledger.isStepOf(thing, step, plan?.declared ?? []));
    const isTeardown = steps.every(({ change }) => change === 'delete');
    const anyAct = () => dice.weighted({ ...MEDDLING, ...(isTeardown && { 'make again': 16 }) });
    if (dice.chance(0.2)) this.#meddle(anyAct(), dice, isPlanned, 'after the plan, ', plan);
    const occupy = (read: string) => {
      if (isTeardown && dice.chance(0.7)) return false;
      const isRead = (thing: Handle) =>
        isPlanned(thing) && [thing.key, thing.parent].some((id) => read.includes(` get --id ${id}`));
      const thing = [...this.world.things().values()].find(isRead);
      if (thing === undefined || !this.world.yandex.occupy(thing, 2 + dice.below(4))) return false;
      this.story.tell(`  another operation starts on ${labelOf(thing)}`);
      return true;
    };
    const act: Others['act'] = (moment, latestRequest) => {
      const isLatest = (thing: Handle) => [thing.name, thing.key].some((text) => latestRequest.includes(text));
      if (moment === 'read') {
        this.#meddle('forestall', dice, isPlanned, '  between two requests, ', plan);
        return;
      }
      if (moment === 'contest' && dice.chance(0.8)) {
        this.#meddle('edit by hand', dice, isLatest, '  during a wait, ', plan);
        return;
      }
      if (moment === 'race') {
        const isPolicy = /setIamPolicy|\/iam /.test(latestRequest);
        this.#meddle(isPolicy ? 'grant' : 'edit by hand', dice, isLatest, '  just before a write, ');
        return;
      }
      const prefersLatest = dice.chance(0.6) && [...this.world.things().values()].some(isLatest);
      this.#meddle(anyAct(), dice, prefersLatest ? isLatest : isPlanned, '  during a wait, ', plan);
    };
    const overlap = (request: string) =>
      stack === null || this.#isInterlude ? undefined : this.#overlap(dice, stack, shared, request);
    return new RandomFaults(dice, (line) => this.story.tell(`  ${line}`), { act, occupy, overlap, areBusy });
  }

  /** The resources of these steps that have one name for all stacks. */
  #sharedIn(steps: readonly PlannedStep[], plan: Command<Plan> | null): Resource[] {
    const { ledger } = this.terminal.oracle;
    const labels = steps.flatMap(({ urn }) => [...ledger.labelsOf(urn)]);
    return (plan === null ? [] : this.terminal.playbooksOf(plan.stack))
      .flatMap(({ resources, removed }) => [...resources, ...removed])
      .filter(({ name }) => labels.some((label) => label.endsWith(` ${name}all`)));
  }
}

function castOf(dice: Dice): Kind[] {
  const cloud = dice.weighted({ google: 5, yandex: 4, both: 1 });
  const isInCloud = (kind: Kind) => cloud === 'both' || isYandex(kind) === (cloud === 'yandex');
  const [all, favourites] = [KINDS, FAVOURITES.map(kindWithId)].map((kinds) => kinds.filter(isInCloud)) as [
    Kind[],
    Kind[],
  ];
  return [dice.pick(favourites), ...Array.from({ length: 1 + dice.below(3) }, () => dice.pick(all))];
}
