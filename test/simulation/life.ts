import type { Plan } from '../../types/library.d.ts';
import { Dice } from './dice.ts';
import { isYandex, KINDS, kindWithId } from './kinds/catalogue.ts';
import type { Kind } from './kinds/kind.ts';
import { ACTS } from './people/console.ts';
import { EDITS } from './people/editor.ts';
import { COMMANDS } from './people/operator.ts';
import { getOn } from './people/remedies.ts';
import { Terminal } from './people/terminal.ts';
import { type Others, Storm } from './people/weather.ts';
import { configuration, Playbook, PREVIEW, type Resource, STACKS, type Stack } from './playbooks.ts';
import type { Exception } from './referee/exceptions.ts';
import { Breach, type Command, stepsOf } from './referee/seen.ts';
import { Story } from './story.ts';
import { Machine } from './world/machine.ts';
import { CALM, type Weather } from './world/scheduler.ts';
import { type Handle, labelOf } from './world/things.ts';
import { World } from './world/world.ts';

type EventName = keyof typeof EDITS | keyof typeof ACTS | keyof typeof COMMANDS | 'get on';

/** An event makes its choices from its own seed, so it still means something when earlier ones are left out. */
export interface LifeEvent {
  readonly index: number;
  readonly name: EventName;
  readonly stack: Stack;
  readonly seed: number;
}

const WEIGHTS: Readonly<Record<Exclude<EventName, 'get on' | 'forestall'>, number>> = {
  add: 3,
  remove: 4,
  restore: 1,
  share: 4,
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
  share: ['apply', 'adopt'],
  remove: ['prune', 'destroy'],
  rename: ['prune', 'apply'],
  'edit field': ['apply', 'apply', 'edit by hand', 'adopt --write'],
  'edit every step': ['apply', 'apply', 'apply', 'adopt --write'],
  'edit fixed field': ['replace'],
  'edit protection': ['apply', 'edit protection'],
  'edit unseen': ['apply'],
  'release all': ['apply'],
  'break policy': ['apply'],
  'edit by hand': ['drift', 'drift', 'adopt --write', 'apply'],
  'clear by hand': ['drift', 'adopt', 'adopt --write', 'apply'],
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
/** Each life ends with one stack being taken down. */
const FINALES: readonly (readonly EventName[])[] = [
  ['make again', 'edit every step', 'apply', 'destroy'],
  ['make again', 'fill', 'drift', 'destroy'],
  ['fill', 'edit every step', 'apply', 'destroy'],
];
/** The weights of the acts in the console while a plan is applied. */
const MEDDLING = { 'edit by hand': 8, 'delete by hand': 1, 'make again': 3, forestall: 2, fill: 1, grant: 2 };
/** Most promises meet at these kinds, so lives draw them more often. */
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
];

/** A life starts with an apply in each stack, and ends with a drift check of each and the faults stopping. Each life leaves out some kinds of event. */
export function eventsOf(seed: number): LifeEvent[] {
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
  return planned.map(([name, actor], index) => ({ index, name, stack: actor, seed: dice.seed() }));
}

export interface Outcome {
  readonly breach: Breach | null;
  /** The events up to the breach. */
  readonly played: readonly LifeEvent[];
  readonly story: string;
  readonly reached: ReadonlySet<Kind>;
  readonly excused: ReadonlyMap<Exception, number>;
  readonly commands: number;
}

export interface Settings {
  readonly isVerbose: boolean;
  /** The life draws only these kinds, with all that they need. */
  readonly kinds: readonly Kind[] | undefined;
}

export async function live(seed: number, events: readonly LifeEvent[], settings: Settings): Promise<Outcome> {
  const life = new Life(new Dice(seed), new Story(settings.isVerbose), settings.kinds);
  const restoreDate = life.world.takeOverDate();
  const { referee } = life.terminal;
  const played: LifeEvent[] = [];
  let breach: Breach | null = null;
  try {
    for (const event of events) {
      played.push(event);
      await life.play(event);
    }
    await referee.judgeMemory('dev');
    referee.judgeFiles();
  } catch (error) {
    breach = error instanceof Breach ? error : new Breach(0, 'the simulation failed', String((error as Error).stack));
  } finally {
    restoreDate();
    life.machine.close();
  }
  const { reached, ledger } = referee;
  return {
    breach,
    played,
    story: life.story.text(),
    reached,
    excused: ledger.excused,
    commands: life.terminal.commands,
  };
}

class Life {
  readonly world: World;
  readonly machine: Machine;
  readonly terminal: Terminal;
  readonly story: Story;
  readonly #playbooks: readonly Playbook[];
  readonly #cast: readonly Kind[];
  readonly #removed = new Map<Playbook, Resource[]>();
  readonly #reviewed: Command<Plan>[] = [];
  #numbers = 0;

  constructor(dice: Dice, story: Story, kinds: Settings['kinds']) {
    this.story = story;
    this.world = new World(dice);
    this.machine = new Machine(this.world);
    this.#playbooks = dice.chance(0.35)
      ? [new Playbook('app.yaml', STACKS)]
      : STACKS.map((stack) => new Playbook(`${stack}.yaml`, [stack]));
    this.#cast = kinds === undefined ? castOf(dice) : Array.from({ length: 2 + dice.below(3) }, () => dice.pick(kinds));
    this.terminal = new Terminal(
      this.world,
      this.machine,
      (stack) => this.#playbookOf(stack),
      (command, isAsked) => story.tellCommand(command, isAsked),
    );
    for (const [file, text] of Object.entries(configuration(this.#playbooks))) this.machine.write(file, text);
    for (const playbook of this.#playbooks) this.machine.write(playbook.file, playbook.text());
  }

  async play({ name, stack, seed }: LifeEvent): Promise<void> {
    const dice = new Dice(seed);
    const { terminal } = this;
    terminal.dice = new Dice(dice.seed());
    terminal.waitMinutes(dice.pick([0.1, 2, 30]));
    this.world.yandex.lag(name !== 'get on' && dice.chance(0.1) ? 1 : 0);
    if (name === 'get on') return await this.#getOn(stack);
    if (name in EDITS) return this.#edit(name as keyof typeof EDITS, stack, dice);
    if (name in ACTS)
      return this.#meddle(
        name as keyof typeof ACTS,
        dice,
        (thing) => thing.name.endsWith(stack) || thing.name.endsWith('all'),
      );
    const playbook = this.#playbookOf(stack);
    const weatherFor = (plan: Command<Plan> | null) => this.#weather(dice, plan);
    await COMMANDS[name as keyof typeof COMMANDS]({
      dice,
      stack,
      playbook,
      terminal,
      reviewed: this.#reviewed,
      weatherFor,
    });
  }

  /** A step that only reports keeps its dependants from ever being made, so the team enforces all again. */
  async #getOn(stack: Stack): Promise<void> {
    const playbook = this.#playbookOf(stack);
    for (const { edits } of playbook.resources) edits['reconcile'] = undefined;
    this.machine.write(playbook.file, playbook.text());
    await getOn(this.terminal, stack);
  }

  #playbookOf(stack: Stack): Playbook {
    const playbook = this.#playbooks.find(({ stacks }) => stacks.includes(stack));
    if (playbook === undefined) throw new RangeError(`${stack} has no playbook`);
    return playbook;
  }

  readonly #nextNumber = (): number => {
    this.#numbers += 1;
    return this.#numbers;
  };

  #edit(name: keyof typeof EDITS, stack: Stack, dice: Dice): void {
    const playbook = this.#playbookOf(stack);
    const removed = this.#removed.get(playbook) ?? [];
    this.#removed.set(playbook, removed);
    const done = EDITS[name]({
      dice,
      playbook,
      playbooks: this.#playbooks,
      cast: this.#cast,
      removed,
      nextNumber: this.#nextNumber,
    });
    if (done === null) return;
    this.machine.write(playbook.file, playbook.text());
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
    const kindOf = (thing: Handle) => this.terminal.referee.ledger.kindOf(thing);
    const things = [...world.things().values()].filter((thing) => kindOf(thing) !== undefined && isWanted(thing));
    const done = ACTS[name]({ dice, world, things, plan, kindOf: kindOf as never, nextNumber: this.#nextNumber });
    if (done !== null) this.story.tell(`${when}somebody ${done}`);
  }

  /** The console and the cloud aim at the things that the plan is about to write. */
  #weather(dice: Dice, plan: Command<Plan> | null): Weather {
    if (dice.chance(0.35)) return CALM;
    const { ledger } = this.terminal.referee;
    const steps = stepsOf(plan?.document ?? null).filter(({ change }) => change !== 'none');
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
    return new Storm(dice, (line) => this.story.tell(`  ${line}`), { act, occupy });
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
