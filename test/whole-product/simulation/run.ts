import type { Plan, PlannedStep } from '@stateless-infra/infra';
import { Dice } from './dice.ts';
import { ALL_EDITS, type Features, featuresOf, type RunEvent } from './events.ts';
import { isYandex, KINDS, kindWithId } from './kinds/catalogue.ts';
import type { Kind } from './kinds/kind.ts';
import type { Tally } from './oracle/exceptions.ts';
import { Breach, type Command, stepsOf } from './oracle/seen.ts';
import { ACTS } from './people/console.ts';
import { canCopyInto, copyInto } from './people/editor.ts';
import { duringRelease, type Others, RandomFaults, withEarlyColleague } from './people/fault-injection.ts';
import { MIX_UPS } from './people/mix-ups.ts';
import { COMMANDS } from './people/operator.ts';
import { getOn } from './people/remedies.ts';
import { REVERTIBLE } from './people/revert-edits.ts';
import { Terminal } from './people/terminal.ts';
import { BASE, labelIn, Playbook, PREVIEW, type Resource, STACKS, type Stack } from './playbooks.ts';
import { Story } from './story.ts';
import { Machine } from './world/machine.ts';
import { letRequestsLeave } from './world/network.ts';
import { type FaultInjection, NO_FAULTS } from './world/scheduler.ts';
import { type Handle, labelOf, type Thing } from './world/things.ts';
import { World } from './world/world.ts';

const TYPED = { ...COMMANDS, ...MIX_UPS };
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
  const simulated = new SimulatedRun(new Dice(seed), featuresOf(seed), new Story(settings.isVerbose), settings.kinds);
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
  readonly #features: Features;
  readonly #cast: readonly Kind[];
  readonly #reviewed: Command<Plan>[] = [];
  #numbers = 0;
  /** A command waits for an answer, and others run meanwhile. */
  #isInterlude = false;

  constructor(dice: Dice, features: Features, story: Story, kinds: Settings['kinds']) {
    this.#features = features;
    this.story = story;
    this.world = new World(dice);
    this.machine = new Machine(this.world);
    const firsts =
      !features.hasNeeds && dice.chance(0.55)
        ? [new Playbook('app.yaml', STACKS)]
        : STACKS.map((stack) => new Playbook(`${stack}.yaml`, [stack]));
    const seconds = dice.chance(0.45) ? firsts.map(({ file, stacks }) => new Playbook(`more-${file}`, stacks)) : [];
    this.#playbooks = [...firsts, ...seconds];
    this.#cast = kinds === undefined ? castOf(dice) : Array.from({ length: 2 + dice.below(3) }, () => dice.pick(kinds));
    this.terminal = new Terminal(this.world, this.machine, this.#playbooks, (command, isAsked) =>
      story.tellCommand(command, isAsked),
    );
    if (features.hasNeeds) this.#playbookOf(BASE, false).publishing = { team: 'first', hasOutputs: true };
    for (const playbook of this.#playbooks) playbook.optsOut = features.pruning === 'opts out';
    this.terminal.saveAll();
  }

  async play({ name, stack, isSecond, isOpening, seed }: RunEvent): Promise<void> {
    const dice = new Dice(seed);
    const { terminal } = this;
    terminal.dice = new Dice(dice.seed());
    await terminal.waitMinutes(dice.pick([0.1, 2, 30]));
    this.#setLags(dice, name === 'get on');
    if (name === 'get on') {
      const { story, world } = this;
      const calm = { ...NO_FAULTS, onWait: () => this.#openGates(dice) };
      return await getOn({ terminal, stack, story, world, dice, calm, cast: this.#cast, nextNumber: this.#nextNumber });
    }
    const playbook = this.#playbookOf(stack, isSecond);
    if (name in ALL_EDITS) return this.#edit(name as keyof typeof ALL_EDITS, playbook, dice);
    if (name in ACTS)
      return this.#meddle(
        name as keyof typeof ACTS,
        dice,
        (thing) => thing.name.endsWith(stack) || thing.name.endsWith('all'),
      );
    if (name === 'apply' && stack !== BASE) await this.#publishIfMissing(dice);
    await this.#type(name as keyof typeof TYPED, stack, playbook, dice, !isOpening && dice.chance(0.7));
  }

  /** A dependant can't be planned without the outputs, so the team mostly sees to those first. */
  async #publishIfMissing(dice: Dice): Promise<void> {
    if (!this.#features.hasNeeds || 'source' in this.terminal.published() || dice.chance(0.2)) return;
    const playbook = this.#playbookOf(BASE, false);
    this.#edit('edit outputs', playbook, dice);
    await this.#type('apply', BASE, playbook, dice, false);
  }

  #setLags(dice: Dice, isCalm: boolean): void {
    const lateReads = !isCalm && dice.chance(0.1) ? 1 : 0;
    const isSlow = !isCalm && this.#features.hasReleases && dice.chance(0.4);
    this.world.google.lag(isSlow ? dice.pick([120, 120, 900]) : 0);
    this.world.yandex.lag(isSlow ? dice.pick([3, 8]) : lateReads, lateReads);
  }

  #openGates(dice: Dice): void {
    this.#meddle('open gates', dice, () => true, '  during a wait, ');
  }

  #type(name: keyof typeof TYPED, stack: Stack, playbook: Playbook, dice: Dice, isAlone: boolean): Promise<void> {
    const { terminal } = this;
    return TYPED[name]({
      ...terminal.scopeOf(stack, playbook, isAlone),
      dice,
      playbook,
      terminal,
      cast: this.#cast,
      nextNumber: this.#nextNumber,
      pruneFlags: this.#features.pruning === 'by default' ? [] : ['--prune'],
      reviewed: this.#reviewed,
      tell: (line) => this.story.tell(`  ${line}`),
      faultsFor: (plan, isOnlyCommand = false) => this.#faults(dice, plan, isOnlyCommand ? null : stack),
    });
  }

  #playbookOf(stack: Stack, isSecond: boolean): Playbook {
    const playbook = this.terminal.playbooksOf(stack).at(isSecond ? -1 : 0);
    if (playbook === undefined) throw new RangeError(`${stack} has no playbook`);
    return playbook;
  }

  /** Somebody else types a command while one of the stack `busy` waits. Mostly it is for a resource of that one's plan. */
  async #overlap(dice: Dice, busy: Stack, wanted: readonly Resource[]): Promise<void> {
    const stack = dice.chance(0.08) ? busy : dice.pick(STACKS.filter((other) => other !== busy));
    const playbook = this.#playbookOf(stack, dice.chance(0.5));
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
  }

  /** A destroy of the needed stack meets an apply of a dependant. An apply that publishes does so less often. */
  #crossNeed(dice: Dice, busy: Stack): Promise<void> {
    const stack = busy === BASE ? dice.pick<Stack>(['dev', PREVIEW]) : BASE;
    const name = stack === BASE ? dice.weighted({ 'take down': 2, prune: 1 }) : 'apply';
    return this.#type(name, stack, this.#playbookOf(stack, false), dice, false);
  }

  async #interlude(request: string, act: () => Promise<void>): Promise<void> {
    this.story.tell(`  while ${request.slice(0, 90)} is on its way:`);
    this.#isInterlude = true;
    this.story.indent = '    ';
    await letRequestsLeave();
    await act();
    this.story.indent = '';
    this.#isInterlude = false;
  }

  readonly #nextNumber = (): number => {
    this.#numbers += 1;
    return this.#numbers;
  };

  #edit(name: keyof typeof ALL_EDITS, playbook: Playbook, dice: Dice): void {
    const sibling = this.#playbooks.find((other) => other !== playbook && other.stacks === playbook.stacks);
    const before = playbook.version();
    // A playbook needs a step.
    const done = ALL_EDITS[playbook.resources.length === 0 ? 'add' : name]({
      dice,
      playbook,
      playbooks: this.#playbooks,
      cast: this.#cast,
      sibling,
      urnsOf: (resource) =>
        playbook.stacks.flatMap((stack) => this.terminal.oracle.ledger.urnsOf(labelIn(resource, stack))),
      nextNumber: this.#nextNumber,
    });
    if (done === null) return;
    if (REVERTIBLE.includes(name)) playbook.commits.push({ story: done, before, after: playbook.version() });
    for (const edited of name === 'renew hub' ? this.#playbooks : [playbook, sibling ?? playbook])
      this.terminal.save(edited);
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
    const kindOf = (thing: Thing) => this.terminal.oracle.ledger.kindOf(thing);
    const things = [...world.things().values()].filter((thing) => kindOf(thing) !== undefined && isWanted(thing));
    const isGate = (thing: Thing) => this.terminal.oracle.ledger.isGate(thing);
    const done = ACTS[name]({ dice, world, things, plan, kindOf, isGate, nextNumber: this.#nextNumber });
    if (done !== null) this.story.tell(`${when}somebody ${done}`);
  }

  /** No other command runs without a `stack`. */
  #faults(dice: Dice, plan: Command<Plan> | null, stack: Stack | null): FaultInjection {
    const { hasNeeds, hasReleases } = this.#features;
    const tell = (line: string) => this.story.tell(`  ${line}`);
    const usual = this.#usualFaults(dice, plan, stack);
    const faults = hasReleases ? duringRelease(usual, dice, tell, () => this.#openGates(dice)) : usual;
    const isNeededGoing = stack === BASE && plan?.argv[0] === 'destroy';
    if (!hasNeeds || stack === null || this.#isInterlude || !dice.chance(isNeededGoing ? 0.6 : 0.15)) return faults;
    return withEarlyColleague(faults, dice, (request) => this.#interlude(request, () => this.#crossNeed(dice, stack)));
  }

  /** The console and the cloud aim at the things that the plan is about to write. */
  #usualFaults(dice: Dice, plan: Command<Plan> | null, stack: Stack | null): FaultInjection {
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
      stack === null || this.#isInterlude
        ? undefined
        : this.#interlude(request, () => this.#overlap(dice, stack, shared));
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
