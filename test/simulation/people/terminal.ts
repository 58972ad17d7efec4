import type { ApplyReport, Plan } from '../../../types/library.d.ts';
import { Dice } from '../dice.ts';
import { TYPED_SECRET } from '../kinds/kind.ts';
import type { Playbook, Stack } from '../playbooks.ts';
import { Referee, type Witness } from '../referee/referee.ts';
import type { Command, Confirmed } from '../referee/seen.ts';
import { type Machine, SECRET, TOKEN } from '../world/machine.ts';
import { CALM, type Weather } from '../world/scheduler.ts';
import type { World } from '../world/world.ts';

const WITHOUT_CLOUD = ['log', 'forget'];

/** The team's command line. The referee sees each command that is typed here. */
export class Terminal implements Witness {
  readonly referee: Referee = new Referee(this);
  /** It orders the requests of the next commands. */
  dice = new Dice(0);
  commands = 0;
  readonly #world: World;
  readonly #machine: Machine;
  readonly #playbookOf: (stack: Stack) => Playbook;
  readonly #onEnd: (command: Command, isAsked: boolean) => void;

  constructor(
    world: World,
    machine: Machine,
    playbookOf: (stack: Stack) => Playbook,
    onEnd: (command: Command, isAsked: boolean) => void,
  ) {
    this.#world = world;
    this.#machine = machine;
    this.#playbookOf = playbookOf;
    this.#onEnd = onEnd;
  }

  get exchanges() {
    return this.#world.exchanges;
  }

  things() {
    return this.#world.things();
  }

  secrets(): readonly string[] {
    return [TOKEN, SECRET, TYPED_SECRET, ...this.#world.google.secrets(), ...this.#world.yandex.secrets()];
  }

  storedTexts(): readonly string[] {
    return this.#machine.storedTexts();
  }

  waitMinutes(minutes: number): void {
    this.#world.now += minutes * 60_000;
  }

  async ask<Document>(stack: Stack, ...words: string[]): Promise<Command<Document>> {
    return this.#judged(await this.#run<Document>(stack, this.#withAccess(words), CALM), true);
  }

  /** Adds the flag that leads to the fake `yc`. */
  type<Document>(stack: Stack, words: readonly string[], weather = CALM): Promise<Command<Document>> {
    return this.typeExactly(stack, this.#withAccess(words), weather);
  }

  async typeExactly<Document>(stack: Stack, words: readonly string[], weather = CALM): Promise<Command<Document>> {
    return this.#judged(await this.#run<Document>(stack, words, weather), false);
  }

  async plan(stack: Stack, ...flags: string[]): Promise<Command<Plan>> {
    const plan = await this.type<Plan>(stack, ['plan', '--stack', stack, ...flags]);
    if (!flags.includes('--target')) this.referee.judgePlan(plan);
    return plan;
  }

  /** Types the command again with its digest. With `isStored`, `apply` gets only the digest, and takes the stored plan. */
  async confirm(shown: Command<Plan>, weather = CALM, isStored = false): Promise<Confirmed> {
    const { stack, argv, document } = shown;
    const [verb = '', ...flags] = argv;
    const playbook = flags.some((word) => word.endsWith('.yaml')) ? [] : [this.#playbookOf(stack).file];
    const apply = isStored ? this.#withAccess(['apply']) : ['apply', ...playbook, ...flags];
    const words = [...(verb === 'plan' || verb === 'apply' ? apply : argv), '--confirm', document?.digest ?? ''];
    const run = { ...(await this.#run<ApplyReport>(stack, words, weather)), shown };
    this.#judged(run, false);
    if (verb !== 'forget') await this.referee.judgeAftermath(run);
    return run;
  }

  #withAccess(words: readonly string[]): string[] {
    return [...words, ...(WITHOUT_CLOUD.includes(words[0] ?? '') ? [] : ['--yc', this.#machine.yc])];
  }

  async #run<Document>(stack: Stack, argv: readonly string[], weather: Weather): Promise<Command<Document>> {
    const things = this.things();
    const playbook = this.#playbookOf(stack);
    const declared = playbook.declaredIn(stack);
    this.commands += 1;
    const ran = await this.#machine.run([...argv, '--format', 'json'], this.dice, weather);
    // The edit of a playbook comes last, so a killed run has not made it.
    if (ran.exitCode === null) this.#machine.write(playbook.file, playbook.text());
    else if (argv.includes('--write') && argv.includes('--confirm')) playbook.reread(this.#machine.read(playbook.file));
    return { ...ran, argv, stack, declared, things, document: ran.stdout === '' ? null : JSON.parse(ran.stdout) };
  }

  #judged<Seen extends Command>(command: Seen, isAsked: boolean): Seen {
    this.#onEnd(command, isAsked);
    this.referee.judge(command);
    return command;
  }
}
