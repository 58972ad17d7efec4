import type { ApplyReport, Plan } from '@stateless-infra/infra';
import { Dice } from '../dice.ts';
import { PASSWORDS, TYPED_SECRET } from '../kinds/kind.ts';
import { Oracle, type Witness } from '../oracle/oracle.ts';
import { type Command, type Confirmed, partsOf, type Scope, stepsOf } from '../oracle/seen.ts';
import { declaredValues, publishedIn, withValues } from '../outputs.ts';
import { BASE, configuration, LASTING, overlap, type Playbook, type Stack } from '../playbooks.ts';
import type { Fields } from '../values.ts';
import { type Machine, TOKEN } from '../world/machine.ts';
import { type FaultInjection, NO_FAULTS } from '../world/scheduler.ts';
import { keepSnapshots } from '../world/snapshots.ts';
import type { World } from '../world/world.ts';

const WITHOUT_CLOUD = ['log', 'forget'];

/** The team's command line. The oracle sees each command that is typed here. */
export class Terminal implements Witness {
  readonly oracle: Oracle = new Oracle(this);
  /** It orders the requests of the next commands. */
  dice = new Dice(0);
  commands = 0;
  readonly snapshotOf: Witness['snapshotOf'];
  readonly #world: World;
  readonly #machine: Machine;
  readonly playbooks: readonly Playbook[];
  readonly #onEnd: (command: Command, isAsked: boolean) => void;

  constructor(
    world: World,
    machine: Machine,
    playbooks: readonly Playbook[],
    onEnd: (command: Command, isAsked: boolean) => void,
  ) {
    this.#world = world;
    this.snapshotOf = keepSnapshots(world);
    this.#machine = machine;
    this.playbooks = playbooks;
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
    const { google, yandex } = this.#world;
    return [TOKEN, TYPED_SECRET, ...Object.values(PASSWORDS), ...google.secrets(), ...yandex.secrets()];
  }

  storedTexts(): readonly string[] {
    return this.#machine.storedTexts();
  }

  get hasNeeds(): boolean {
    return this.playbooks.some(({ publishing }) => publishing !== undefined);
  }

  published(): Fields {
    return this.hasNeeds ? publishedIn(this.#machine.logText()) : {};
  }

  playbooksOf(stack: Stack): Playbook[] {
    return this.playbooks.filter(({ stacks }) => stacks.includes(stack));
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

  /** Runs `act` with other texts in the checkout. */
  async withTexts(texts: Readonly<Record<string, string>>, act: () => Promise<void>): Promise<void> {
    for (const [file, text] of Object.entries(texts)) this.#machine.write(file, text);
    await act();
    this.saveAll();
  }

  saveAll(): void {
    for (const [file, text] of Object.entries(configuration(this.playbooks))) this.#machine.write(file, text);
    for (const playbook of this.playbooks) this.save(playbook);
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

  /** For a command whose steps are not the team's. The oracle learns nothing from it, and allows it no write. */
  mistype<Document>(stack: Stack, words: readonly string[]): Promise<Command<Document>> {
    const typed = this.#typed<Document>(stack, this.#withAccess(words));
    return this.#run<Command<Document>>({ ...typed, declared: [], deleteSteps: [], elsewhere: [] }, NO_FAULTS, false);
  }

  async plan({ stack, files }: Scope, ...flags: string[]): Promise<Command<Plan>> {
    const plan = await this.type<Plan>(stack, ['plan', ...files, '--stack', stack, ...flags]);
    if (!flags.includes('--target')) this.oracle.judgePlan(plan);
    return plan;
  }

  async planAll(...flags: string[]): Promise<Command<Plan>> {
    const plan = await this.type<Plan>(BASE, ['plan', '--all', ...flags]);
    const deferred = plan.document?.deferred?.map(({ stack }) => stack) ?? [];
    for (const part of partsOf(plan)) if (!deferred.includes(part.stack)) this.oracle.judgePlan(part);
    return plan;
  }

  /** Types the command again with its digest. With `isStored`, `apply` gets only the digest, and takes the stored plan. */
  async confirm(shown: Command<Plan>, faults = NO_FAULTS, isStored = false): Promise<Confirmed> {
    const { stack, argv, document, files } = shown;
    const [verb = '', ...flags] = argv;
    const isOfAll = shown.parts !== undefined;
    const unnamed = files.length > 0 || isOfAll ? [] : this.playbooksOf(stack).map(({ file }) => file);
    const apply = isStored ? this.#withAccess(['apply']) : ['apply', ...unnamed, ...flags];
    const words = [...(verb === 'plan' || verb === 'apply' ? apply : argv), '--confirm', document?.digest ?? ''];
    const run = await this.#run(confirming(this.#typed(stack, words, files, isOfAll), shown), faults, false);
    for (const part of verb === 'forget' ? [] : partsOf(run)) await this.oracle.judgeAftermath(part);
    return run;
  }

  #withAccess(words: readonly string[]): string[] {
    return [...words, ...(WITHOUT_CLOUD.includes(words[0] ?? '') ? [] : ['--yc', this.#machine.yc])];
  }

  /** A command at its start. */
  #typed<Document>(
    stack: Stack,
    argv: readonly string[],
    files = argv.filter((word) => word.endsWith('.yaml')),
    isOfAll = argv.includes('--all'),
  ): Command<Document> {
    const published = this.published();
    const start = {
      argv,
      files,
      published,
      things: this.things(),
      startedAt: this.now,
      exchanges: [],
      overlapped: [],
      exitCode: null,
      stdout: '',
      stderr: '',
      document: null,
    };
    if (!isOfAll) return { ...start, ...this.#stepsOf({ stack, files }, published) };
    const values = declaredValues(this.playbooks.flatMap((one) => one.outputs()));
    const parts = LASTING.map((each) => ({ ...start, ...this.#stepsOf({ stack: each, files }, values) }));
    const prefixed = (steps: 'declared' | 'deleteSteps') =>
      parts.flatMap((part) => part[steps].map((one) => ({ ...one, address: `${part.stack}:${one.address}` })));
    const steps = {
      declared: prefixed('declared'),
      deleteSteps: prefixed('deleteSteps'),
      elsewhere: [],
      isOptedOut: parts.some((part) => part.isOptedOut),
      unprotect: parts.flatMap((part) => part.unprotect),
    };
    return { ...start, ...steps, stack, outputs: undefined, parts };
  }

  /** `values` are the needed stack's outputs. */
  #stepsOf({ stack, files }: Scope, values: Fields) {
    const all = this.playbooksOf(stack);
    const given = all.filter(({ file }) => files.length === 0 || files.includes(file));
    const declared = given.flatMap((one) => one.declaredIn(stack));
    return {
      stack,
      declared: this.hasNeeds ? declared.map((one) => withValues(one, values)) : declared,
      deleteSteps: given.flatMap((one) => one.deleteStepsIn(stack)),
      unprotect: given.flatMap((one) => [...one.unprotect]),
      isOptedOut: given.some(({ optsOut }) => optsOut),
      elsewhere: all.filter((one) => !given.includes(one)).flatMap((one) => one.declaredIn(stack)),
      outputs: given.find(({ publishing }) => publishing !== undefined)?.outputs(),
    };
  }

  async #run<Seen extends Command>(command: Seen, faults: FaultInjection, isAsked: boolean): Promise<Seen> {
    const { argv, stack } = command;
    this.commands += 1;
    this.oracle.begin(command);
    const ran = await this.#machine.run([...argv, '--format', 'json'], this.dice, faults);
    Object.assign(command, ran, { document: ran.stdout === '' ? null : JSON.parse(ran.stdout) });
    for (const part of command.parts ?? [])
      Object.assign(part, ran, { document: documentOfStack(command.document as Plan | null, part.stack) });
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
    if (!isAsked) await this.oracle.judgeNeededBlock(command);
    return command;
  }
}

function confirming({ parts, ...command }: Command<ApplyReport>, shown: Command<Plan>): Confirmed {
  if (parts === undefined) return { ...command, shown };
  return { ...command, shown, parts: parts.map((part, index) => confirming(part, shown.parts?.[index] ?? shown)) };
}

/** A document of several stacks, as if it were of this one alone. */
function documentOfStack(document: Plan | null, stack: Stack): Plan | null {
  if (!document?.steps) return document;
  const own = (address: string) => address.replace(new RegExp(`^${stack}:`), '');
  const steps = stepsOf(document)
    .filter((one) => one.stack === stack)
    .map((one) => ({ ...one, address: own(one.address), step: own(one.step), depends_on: one.depends_on.map(own) }));
  return { ...document, steps };
}
