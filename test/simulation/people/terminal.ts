import type { ApplyReport, Plan } from '../../../types/library.d.ts';
import { Dice } from '../dice.ts';
import { TYPED_SECRET } from '../kinds/kind.ts';
import { Oracle, type Witness } from '../oracle/oracle.ts';
import type { Command, Confirmed, Scope } from '../oracle/seen.ts';
import { overlap, type Playbook, type Stack } from '../playbooks.ts';
import { type Machine, SECRET, TOKEN } from '../world/machine.ts';
import { type FaultInjection, NO_FAULTS } from '../world/scheduler.ts';
import type { World } from '../world/world.ts';

const WITHOUT_CLOUD = ['log', 'forget'];

/** The team's command line. The oracle sees each command that is typed here. */
export class Terminal implements Witness {
  readonly oracle: Oracle = new Oracle(this);
  /** It orders the requests of the next commands. */
  dice = new Dice(0);
  commands = 0;
  readonly #world: World;
  readonly #machine: Machine;
  readonly #playbooks: readonly Playbook[];
  readonly #onEnd: (command: Command, isAsked: boolean) => void;

  constructor(
    world: World,
    machine: Machine,
    playbooks: readonly Playbook[],
    onEnd: (command: Command, isAsked: boolean) => void,
  ) {
    this.#world = world;
    this.#machine = machine;
    this.#playbooks = playbooks;
    this.#onEnd = onEnd;
  }

  get exchanges() {
    return this.#world.exchanges;
  }

  get now() {
    return this.#world.now;
  }

  get stragglers() {
    return this.#world.stragglers.map(({ sent }) => sent);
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

  playbooksOf(stack: Stack): Playbook[] {
    return this.#playbooks.filter(({ stacks }) => stacks.includes(stack));
  }

  /** The team names the playbook if it wants to, or if the stack's playbooks can't be planned together. */
  scopeOf(stack: Stack, playbook: Playbook, isAlone: boolean): Scope {
    const all = this.playbooksOf(stack);
    const isApart = all.length > 1 && (isAlone || overlap(all));
    return { stack, files: isApart ? [playbook.file] : [] };
  }

  save(playbook: Playbook): void {
    for (const [file, text] of Object.entries(playbook.texts())) this.#machine.write(file, text);
  }

  async waitMinutes(minutes: number): Promise<void> {
    const world = this.#world;
    const start = world.exchanges.length;
    world.passTo(world.now + minutes * 60_000);
    if (world.exchanges.slice(start).some(({ before, after }) => after.size > before.size))
      await this.oracle.judgeMemory('dev');
  }

  ask<Document>(stack: Stack, ...words: string[]): Promise<Command<Document>> {
    return this.#run(this.#typed(stack, this.#withAccess(words)), NO_FAULTS, true);
  }

  /** Adds the flag that leads to the fake `yc`. */
  type<Document>(stack: Stack, words: readonly string[], faults = NO_FAULTS): Promise<Command<Document>> {
    return this.typeExactly(stack, this.#withAccess(words), faults);
  }

  typeExactly<Document>(stack: Stack, words: readonly string[], faults = NO_FAULTS): Promise<Command<Document>> {
    return this.#run(this.#typed(stack, words), faults, false);
  }

  async plan({ stack, files }: Scope, ...flags: string[]): Promise<Command<Plan>> {
    const plan = await this.type<Plan>(stack, ['plan', ...files, '--stack', stack, ...flags]);
    if (!flags.includes('--target')) this.oracle.judgePlan(plan);
    return plan;
  }

  /** Types the command again with its digest. With `isStored`, `apply` gets only the digest, and takes the stored plan. */
  async confirm(shown: Command<Plan>, faults = NO_FAULTS, isStored = false): Promise<Confirmed> {
    const { stack, argv, document, files } = shown;
    const [verb = '', ...flags] = argv;
    const unnamed = files.length > 0 ? [] : this.playbooksOf(stack).map(({ file }) => file);
    const apply = isStored ? this.#withAccess(['apply']) : ['apply', ...unnamed, ...flags];
    const words = [...(verb === 'plan' || verb === 'apply' ? apply : argv), '--confirm', document?.digest ?? ''];
    const run = await this.#run({ ...this.#typed<ApplyReport>(stack, words, files), shown }, faults, false);
    if (verb !== 'forget') await this.oracle.judgeAftermath(run);
    return run;
  }

  #withAccess(words: readonly string[]): string[] {
    return [...words, ...(WITHOUT_CLOUD.includes(words[0] ?? '') ? [] : ['--yc', this.#machine.yc])];
  }

  /** A command at its start. */
  #typed<Document>(stack: Stack, argv: readonly string[], files = argv.filter((word) => word.endsWith('.yaml'))) {
    const all = this.playbooksOf(stack);
    const given = all.filter(({ file }) => files.length === 0 || files.includes(file));
    const command: Command<Document> = {
      argv,
      stack,
      files,
      declared: given.flatMap((one) => one.declaredIn(stack)),
      deleteSteps: given.flatMap((one) => one.deleteStepsIn(stack)),
      elsewhere: all.filter((one) => !given.includes(one)).flatMap((one) => one.declaredIn(stack)),
      things: this.things(),
      startedAt: this.now,
      exchanges: [],
      overlapped: [],
      exitCode: null,
      stdout: '',
      stderr: '',
      document: null,
    };
    return command;
  }

  async #run<Seen extends Command>(command: Seen, faults: FaultInjection, isAsked: boolean): Promise<Seen> {
    const { argv, stack } = command;
    this.commands += 1;
    this.oracle.begin(command);
    const ran = await this.#machine.run([...argv, '--format', 'json'], this.dice, faults);
    Object.assign(command, ran, { document: ran.stdout === '' ? null : JSON.parse(ran.stdout) });
    // The edit of a playbook comes last, so a killed run has not made it.
    for (const playbook of argv.includes('--write') && argv.includes('--confirm') ? this.playbooksOf(stack) : [])
      if (ran.exitCode === null) this.save(playbook);
      else playbook.reread((file) => this.#machine.read(file));
    try {
      this.oracle.end(command);
    } finally {
      this.#onEnd(command, isAsked);
    }
    if (!isAsked) await this.oracle.judgeTalkOfLiveRuns(command);
    return command;
  }
}
