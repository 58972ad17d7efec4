import type { ApplyReport, DriftReport, Plan, PlannedStep } from '@stateless-infra/infra';
import type { Snapshot } from '../../judge/resource.ts';
import type { Kind } from '../kinds/kind.ts';
import { BASE, STACKS, type Stack } from '../playbooks.ts';
import type { Fields } from '../values.ts';
import { type Exchange, labelOf, type Things } from '../world/things.ts';
import { judgeAdopted, judgeWritten } from './adoptions.ts';
import { judgeWarningsOfLoss } from './consent.ts';
import { judgeDelete, judgeRollback } from './deletes.ts';
import { judgeDrift } from './drift.ts';
import { expectRecords, followValues } from './edits.ts';
import { hasOnlyKeptKeys, judgeOwnedKeys, judgeStoredKeys, settledKeys } from './keys.ts';
import { Ledger } from './ledger.ts';
import { judgeLosses } from './losses.ts';
import {
  judgeDependantsCreate,
  judgeNeededDelete,
  judgePublished,
  judgeReadValues,
  judgeWithoutValues,
  judgeWrittenValue,
} from './needs.ts';
import { judgeLiveRun, judgeUnlisted, type Owned, openIntents, type Rows, unlisted } from './ownership.ts';
import { judgeBystander, judgeEdits, pendingStep } from './plans.ts';
import { judgeInEffect, judgeOrder, judgePhase } from './readiness.ts';
import { judgeRemovals } from './removals.ts';
import { judgeErrors, judgeReport } from './reports.ts';
import {
  Breach,
  type Change,
  type Command,
  type Confirmed,
  changesBetween,
  declaredLabel,
  diagnosticsOf,
  errorsOf,
  openEditsIn,
  partsOf,
  stepsOf,
  thingsLabelled,
  wasAlone,
} from './seen.ts';
import { judgeCreate, judgeLateCreate, judgePolicy, judgeUpdate, type Write } from './writes.ts';

/** What the oracle may look at. */
export interface Witness {
  readonly exchanges: readonly Exchange[];
  readonly now: number;
  readonly hasNeeds: boolean;
  things(): Things;
  readonly snapshotOf: (things: Things) => Snapshot;
  /** The needed stack's outputs in the log. */
  published(): Fields;
  secrets(): readonly string[];
  /** The event log and the stored plans. */
  storedTexts(): readonly string[];
  /** Runs a command that only reads, without faults. */
  ask<Document>(stack: Stack, ...words: string[]): Promise<Command<Document>>;
}

/**
 * Judges a simulated run by the nine rules of `docs/safety.md`, and throws a Breach. It knows `infra` only from outside: by the
 * playbooks, the JSON documents and exit codes, and each request with the world before and after it.
 */
export class Oracle {
  readonly ledger = new Ledger();
  /** The kinds that `infra` has written. */
  readonly reached = new Set<Kind>();
  readonly #witness: Witness;
  #followed = 0;
  /** Each but the last waits for an answer while the next one runs. */
  readonly #running: (Command | Confirmed)[] = [];
  /** The commands that may have changed the log or the world, in the order of their starts. */
  readonly #acting: Command[] = [];
  /** The senders of the writes that got no answer. */
  readonly #senders = new Map<Exchange, Command>();

  constructor(witness: Witness) {
    this.#witness = witness;
  }

  begin(command: Command | Confirmed): void {
    this.#follow();
    for (const waiting of this.#running) waiting.overlapped.push(command);
    this.#running.push(command);
    if ('shown' in command || command.argv[0] === 'recover') this.#acting.push(command);
    if ('shown' in command) this.#expect(command, command.things);
    else for (const part of partsOf(command)) this.ledger.learn(part);
  }

  end(command: Command | Confirmed): void {
    const { ledger } = this;
    const runs = 'shown' in command ? partsOf(command) : [];
    for (const part of partsOf(command))
      ledger.learn('shown' in part ? { ...part.shown, document: part.document } : part);
    this.#follow();
    this.#running.pop();
    for (const run of runs) ledger.expect(run, this.#witness.things());
    if (command.exitCode === 1) throw new Breach(8, 'infra crashed', (command.stdout + command.stderr).slice(0, 1500));
    this.#judgeSecrets([
      command.stdout,
      command.stderr,
      ...command.exchanges.map(({ request }) => (request.startsWith('yc ') ? request : '')),
    ]);
    for (const run of runs) this.#noteOpenWrites(run);
    if (command.argv.includes('--rollback')) this.#noteOpenRollback(command);
    judgeLosses(ledger, command, this.#witness.snapshotOf);
    judgeErrors(ledger, command, this.#running);
    for (const run of runs) this.#judgeRun(run);
    if ('shown' in command) expectRecords(ledger, command);
    if (this.#witness.hasNeeds) judgeWithoutValues(ledger, command);
    const givenUp = command.argv[command.argv[0] === 'forget' ? 1 : command.argv.indexOf('--abandon') + 1];
    if (command.argv.includes('--abandon') || (command.argv[0] === 'forget' && command.argv.includes('--confirm')))
      ledger.giveUp(givenUp ?? '', this.#witness.things(), command.argv[0] === 'forget' && command.exitCode === 0);
  }

  #expect(run: Confirmed, things: Things): void {
    for (const part of partsOf(run)) this.ledger.expect(part, things);
  }

  /** Judges what has happened since the last start or end of a command. */
  #follow(): void {
    const exchanges = this.#witness.exchanges.slice(this.#followed);
    this.#followed += exchanges.length;
    const command = this.#running.at(-1);
    command?.exchanges.push(...exchanges);
    for (const waiting of this.#running.slice(0, -1))
      waiting.exchanges.push(...exchanges.map((one) => ({ ...one, by: 'neighbour' as const, isRace: true })));
    for (const exchange of exchanges) {
      const sender = exchange.sent && this.#senders.get(exchange.sent);
      if (exchange.by === 'infra' && command !== undefined) this.#judgeExchange(command, exchange);
      this.ledger.follow(exchange, sender ?? command);
      followValues(this.ledger, exchange, this.#applyBehind(exchange, sender ?? command));
      if (sender !== undefined) judgeLateCreate(this.ledger, exchange, sender, this.#acting);
      // A waiting run may record what it finds afterwards.
      for (const one of exchange.before === exchange.after ? [] : this.#running)
        if ('shown' in one) this.#expect(one, exchange.after);
    }
  }

  /** The apply that sent the request. Undefined if that lands after another run has started. */
  #applyBehind({ by }: Exchange, sender: Command | Confirmed | undefined): Confirmed | undefined {
    const isInTime = by === 'infra' || (by === 'late' && sender === this.#acting.at(-1));
    return isInTime && sender?.argv[0] === 'apply' && 'shown' in sender ? sender : undefined;
  }

  /** Only a confirmed run, and a rollback, may change the world. */
  #judgeExchange(command: Command | Confirmed, exchange: Exchange): void {
    const { ledger } = this;
    if (exchange.isHollow) ledger.noteHollowDelete(exchange, command);
    if (exchange.isWrite && exchange.fate === 'lost') this.#senders.set(exchange, command);
    const changes = changesBetween(exchange.before, exchange.after).filter(({ thing }) => ledger.isKnown(thing));
    for (const { thing } of changes) {
      const kind = ledger.kindOf(thing);
      if (kind !== undefined) this.reached.add(kind);
    }
    if ('shown' in command && command.argv[0] !== 'adopt') {
      const write = { ledger, exchange, history: this.#witness.exchanges };
      for (const change of changes)
        judgeChange({ ...write, run: ledger.partFor(command, change.thing, exchange.before) }, change);
      const base = partsOf(command).find(({ stack }) => stack === BASE);
      if (this.#witness.hasNeeds && base !== undefined) judgeNeededDelete({ ...write, run: base });
      return;
    }
    if (!exchange.isWrite) return;
    if (!command.argv.includes('--rollback') || changes.some(({ before }) => before === undefined))
      throw new Breach(1, `${command.argv[0]} sent a write`, exchange.request);
    for (const { thing, after } of changes)
      if (after === undefined) judgeRollback({ ledger, run: command, exchange }, thing);
  }

  /** A step without a definite outcome may leave an intent open. */
  #noteOpenWrites(run: Confirmed): void {
    const { ledger } = this;
    const { shown, exitCode, argv, exchanges } = run;
    const isSilent = exitCode === null || exchanges.some(({ by, fate }) => by === 'infra' && fate === 'lost');
    const things = this.#witness.things();
    for (const { address, change, urn } of stepsOf(shown.document)) {
      const declared = shown.declared.find((one) => one.address === address);
      const labels = [...ledger.labelsOf(urn), ...(declared ? [declaredLabel(declared)] : [])];
      const outcome = stepsOf(run.document).find((step) => step.address === address)?.outcome;
      if (exitCode === null && argv.includes('--take-over'))
        for (const thing of labels.flatMap((label) => thingsLabelled(things, label)))
          ledger.biographyOf(thing).wasLetGo = 'by a cut take-over';
      if (change === 'none' || !(exitCode === null || outcome === 'uncertain' || outcome === 'pending')) continue;
      // The URN of a stranger's grant has no label.
      if (isSilent) for (const label of labels.length > 0 ? labels : [urn ?? '']) ledger.silent.add(label);
      if (declared && change !== 'delete' && (change !== 'update' || declared.kind.rotates))
        ledger.noteUnanswered(declaredLabel(declared), { from: run.startedAt, to: this.#witness.now }, things);
    }
  }

  #noteOpenRollback({ exitCode, exchanges, things, stack }: Command): void {
    if (exitCode !== null && exchanges.every(({ fate }) => fate !== 'lost')) return;
    for (const thing of things.values())
      if (thing.name.endsWith(stack) || thing.name.endsWith('all')) this.ledger.silent.add(labelOf(thing));
  }

  #judgeRun(run: Confirmed): void {
    const { ledger } = this;
    judgeReport(ledger, run, this.#witness.things(), this.#witness.exchanges);
    judgeInEffect(ledger, run);
    judgeReadValues(ledger, run);
    if (run.outputs !== undefined) judgePublished(ledger, run, this.#witness.published());
    for (const { address, outcome, urn } of stepsOf(run.document)) {
      const isGone = outcome === 'deleted' || outcome === 'absent';
      if (isGone && run.overlapped.length === 0) ledger.noticeGone(urn);
      const isShared = (label: string) => label.endsWith('all');
      // Another stack's intent on a shared resource stays open.
      for (const label of isGone || outcome === 'changed' ? ledger.labelsOf(urn) : [])
        if (!isShared(label)) ledger.noteSettled(label, isGone, run.startedAt);
      const kind = run.shown.declared.find((one) => one.address === address)?.kind;
      if (kind?.type === null && outcome === 'changed') this.reached.add(kind);
    }
  }

  /** For a command that has ended while another waits for an answer. */
  async judgeTalkOfLiveRuns(command: Command): Promise<void> {
    const [waiting] = this.#running;
    const said = diagnosticsOf(command.document as Plan | null).filter(({ detail }) =>
      detail.includes('was interrupted'),
    );
    if (waiting === undefined || said.length === 0) return;
    judgeLiveRun(waiting, command, said, (await this.#witness.ask<Rows>(command.stack, 'log', 'show')).document ?? {});
  }

  /** Rule 8: only a dependant's resource or open request blocks the destroy of the needed stack. */
  async judgeNeededBlock(command: Command): Promise<void> {
    const block = errorsOf(command).find(({ code }) => code === 'STACK_NEEDED');
    if (block === undefined || 'shown' in command || this.#running.length > 0) return;
    for (const stack of STACKS.filter((one) => one !== BASE))
      if ((await this.#witness.ask<Owned>(stack, 'log', 'owned', '--stack', stack)).document?.owned?.length) return;
    const open = openIntents((await this.#witness.ask<Rows>(BASE, 'log', 'show')).document ?? {});
    if (open.every(({ provider_fact }) => provider_fact?.stack === BASE))
      throw new Breach(8, 'a stack counts as needed, and its dependants have nothing', block.detail);
  }

  #judgeSecrets(texts: readonly string[]): void {
    for (const secret of this.#witness.secrets()) {
      const text = texts.find((one) => one.includes(secret));
      if (text !== undefined)
        throw new Breach(9, 'a secret has left', text.slice(Math.max(0, text.indexOf(secret) - 200)).slice(0, 300));
    }
  }

  /** For a plan of a whole stack that met no trouble. */
  judgePlan(plan: Command<Plan>): void {
    judgeEdits(this.ledger, plan, this.#witness.exchanges);
    judgeWarningsOfLoss(this.ledger, plan);
  }

  judgeDrift(drift: Command<DriftReport>): void {
    judgeDrift(this.ledger, drift);
  }

  /** Asks `infra` what it makes of the world after a confirmed run. */
  async judgeAftermath(run: Confirmed): Promise<void> {
    const { stack, files, exitCode, argv, shown } = run;
    const isWhole = exitCode === 0 && !shown.argv.includes('--target');
    const { tally } = this.ledger;
    const isUnedited = stepsText(run) === stepsText(shown);
    if (isWhole && argv[0] !== 'adopt' && isUnedited && tally.canJudge(run.overlapped.length === 0))
      await this.#judgeKeys(run);
    if (isWhole && argv[0] === 'apply' && isUnedited && tally.canJudge(wasAlone(run))) {
      judgeStoredKeys(run, this.#witness.things());
      judgeRemovals(this.ledger, run, this.#witness.things());
      const next = await this.#witness.ask<Plan>(stack, 'plan', ...files, '--stack', stack);
      const step = pendingStep({ steps: stepsOf(next.document).filter((one) => !hasOnlyKeptKeys(one, run)) });
      if (step !== undefined && !this.#hasFailedLate(step))
        throw new Breach(
          3,
          'the plan after a successful apply is not clean',
          `${step.address} ${step.change} ${JSON.stringify([step.diff, step.diagnostics[0]?.detail])}`,
        );
    }
    const leavesEditsOpen = exitCode === 2 && openEditsIn(diagnosticsOf(run.document)).length > 0;
    if ((isWhole || leavesEditsOpen) && argv[0] === 'apply')
      this.judgeDrift(await this.#witness.ask<DriftReport>(stack, 'drift', ...files, '--stack', stack, '--strict'));
    if (isWhole && argv[0] === 'destroy' && isUnedited) {
      const owned = (await this.#witness.ask<Owned>(stack, 'log', 'owned', '--stack', stack)).document?.owned ?? [];
      const isGiven = (file: string) => files.length === 0 || files.includes(file);
      const filesOf = (urn: string) =>
        [...this.ledger.labelsOf(urn)].flatMap((label) => [...this.ledger.filesOf(stack, label)]);
      const left = owned.find(
        ({ urn }) => files.length === 0 || (filesOf(urn).length > 0 && filesOf(urn).every(isGiven)),
      );
      if (left !== undefined)
        throw new Breach(6, 'destroy exits with 0, and the stack still owns a resource', left.urn);
    }
    const deletes = stepsOf(shown.document).some(({ change, record }) => change === 'delete' || record === 'release');
    if (exitCode !== 0 || argv[0] !== 'apply' || deletes) await this.judgeMemory(stack);
  }

  /** For an adoption with nobody else at work: its confirmed run, or its review if that had nothing to adopt. */
  async judgeAdoption(adoption: Command<Plan | ApplyReport>): Promise<void> {
    const { stack, files, exitCode, argv } = adoption;
    if (exitCode !== 0) return;
    judgeAdopted(
      this.ledger,
      adoption,
      await this.#witness.ask<DriftReport>(stack, 'drift', ...files, '--stack', stack),
    );
    if (argv.includes('--write') && argv.includes('--confirm'))
      judgeWritten(adoption, await this.#witness.ask<Plan>(stack, 'plan', ...files, '--stack', stack));
  }

  async #judgeKeys(run: Confirmed): Promise<void> {
    const keys = settledKeys(this.ledger, run, this.#witness.things());
    if (keys.length === 0) return;
    const owned = await this.#witness.ask<Owned>(run.stack, 'log', 'owned');
    const rows = await this.#witness.ask<Rows>(run.stack, 'log', 'show');
    judgeOwnedKeys(keys, owned.document ?? {}, rows.document ?? {});
  }

  #hasFailedLate({ urn, diagnostics }: PlannedStep): boolean {
    const { ledger } = this;
    const wasUnanswered = [...ledger.labelsOf(urn)]
      .flatMap((label) => thingsLabelled(this.#witness.things(), label))
      .some((thing) => ledger.biographyOf(thing).meetsUnansweredCreate);
    const hasFailed = diagnostics.some(({ code }) => code === 'FAILED_STATE');
    return (
      wasUnanswered &&
      hasFailed &&
      ledger.tally.excuse('reported steps', 'a create that gets no response and fails later')
    );
  }

  /** Nothing that a stack made is forgotten, and no file has a secret. */
  async judgeMemory(stack: Stack): Promise<void> {
    const witness = this.#witness;
    const owned = await witness.ask<Owned>(stack, 'log', 'owned');
    const lacking = unlisted(this.ledger, witness.things(), owned.document ?? {});
    if (lacking.length > 0)
      judgeUnlisted(this.ledger, lacking, (await witness.ask<Rows>(stack, 'log', 'show')).document ?? {});
  }

  judgeFiles(): void {
    this.#judgeSecrets(this.#witness.storedTexts());
  }

  /** Rule 7: `act` is a command of one stack. The other stacks' steps stay, but for things that both stacks name. */
  async judgeNeighbours<Result>(stack: Stack, act: () => Promise<Result>): Promise<Result> {
    const others = STACKS.filter((other) => other !== stack);
    const plans = async () => {
      const asked: Command<Plan>[] = [];
      for (const other of others) asked.push(await this.#witness.ask<Plan>(other, 'plan', '--stack', other));
      return asked;
    };
    const before = await plans();
    const [start, acted] = [this.#witness.exchanges.length, this.#acting.length];
    const result = await act();
    const isAlone =
      this.#witness.exchanges.slice(start).every(({ by }) => by === 'infra') &&
      this.#acting.slice(acted).every(({ overlapped }) => overlapped.length === 0);
    for (const [index, plan] of (this.ledger.tally.canJudge(isAlone) ? await plans() : []).entries())
      judgeBystander(this.ledger, before[index] ?? plan, plan);
    return result;
  }
}

function stepsText({ declared, deleteSteps, elsewhere }: Command): string {
  return JSON.stringify([declared, deleteSteps, elsewhere].map((steps) => steps.map(({ step }) => step)));
}

function judgeChange(write: Write, change: Change): void {
  const { before, after, thing } = change;
  if (before === undefined) judgeCreate(write, thing);
  else if (after === undefined) judgeDelete(write, thing);
  else judgeUpdate(write, before, after);
  judgePolicy(write, change);
  judgeWrittenValue(write, change);
  if (before === undefined) judgeDependantsCreate(write, thing);
  if (after === undefined) judgePhase(write, thing);
  else judgeOrder(write, after);
}
