import type { ApplyReport, DriftReport, Plan, PlannedStep } from '../../../types/library.d.ts';
import type { Kind } from '../kinds/kind.ts';
import { STACKS, type Stack } from '../playbooks.ts';
import type { Exchange, Things } from '../world/things.ts';
import { judgeAdopted, judgeWritten } from './adoptions.ts';
import { judgeDelete } from './deletes.ts';
import { judgeDrift } from './drift.ts';
import { judgeOwnedKeys, judgeStoredKeys, settledKeys } from './keys.ts';
import { Ledger } from './ledger.ts';
import { judgeUnlisted, type Owned, type Rows, unlisted } from './ownership.ts';
import { judgeBystander, judgeEdits, pendingStep } from './plans.ts';
import { judgeErrors, judgeReport } from './reports.ts';
import { Breach, type Change, type Command, type Confirmed, changesBetween, declaredLabel, stepsOf } from './seen.ts';
import { judgeCreate, judgePolicy, judgeUpdate, type Write } from './writes.ts';

/** What the referee may look at. */
export interface Witness {
  readonly exchanges: readonly Exchange[];
  things(): Things;
  secrets(): readonly string[];
  /** The event log and the stored plans. */
  storedTexts(): readonly string[];
  /** Runs a command that only reads, without faults. */
  ask<Document>(stack: Stack, ...words: string[]): Promise<Command<Document>>;
}

/**
 * Judges a life by the nine rules of `docs/safety.md`, and throws a Breach. It knows `infra` only from outside: by the
 * playbooks, the JSON documents and exit codes, and each request with the world before and after it.
 */
export class Referee {
  readonly ledger = new Ledger();
  /** The kinds that `infra` has written. */
  readonly reached = new Set<Kind>();
  readonly #witness: Witness;
  #followed = 0;
  #hasKilled = false;

  constructor(witness: Witness) {
    this.#witness = witness;
  }

  /** For every command. Only a confirmed one, and a rollback, may change the world. */
  judge(command: Command | Confirmed): void {
    const { ledger } = this;
    const run = 'shown' in command ? command : null;
    this.#hasKilled ||= command.exitCode === null;
    ledger.learn(run === null ? command : { ...run, declared: run.shown.declared });
    this.#follow(this.#witness.exchanges.length - command.exchanges.length);
    if (run !== null) ledger.expect(run, command.things);
    for (const exchange of command.exchanges) {
      if (exchange.by === 'infra') this.#judgeExchange(command, run, exchange);
      ledger.follow(exchange, command);
      if (run !== null && exchange.before !== exchange.after) ledger.expect(run, exchange.after);
    }
    this.#followed += command.exchanges.length;
    if (command.exitCode === 1) throw new Breach(8, 'infra crashed', (command.stdout + command.stderr).slice(0, 1500));
    this.#judgeSecrets([
      command.stdout,
      command.stderr,
      ...command.exchanges.map(({ request }) => (request.startsWith('yc ') ? request : '')),
    ]);
    judgeErrors(command, this.#witness.exchanges, this.#hasKilled);
    if (run !== null) this.#judgeRun(run);
    const givenUp = command.argv[command.argv[0] === 'forget' ? 1 : command.argv.indexOf('--abandon') + 1];
    if (command.argv.includes('--abandon') || (command.argv[0] === 'forget' && command.argv.includes('--confirm')))
      ledger.giveUp(givenUp ?? '', this.#witness.things(), command.argv[0] === 'forget' && command.exitCode === 0);
  }

  /** Catches up with the acts in the console between two commands. */
  #follow(end: number): void {
    for (const exchange of this.#witness.exchanges.slice(this.#followed, end)) this.ledger.follow(exchange, null);
    this.#followed = end;
  }

  #judgeExchange(command: Command, run: Confirmed | null, exchange: Exchange): void {
    const { ledger } = this;
    const changes = changesBetween(exchange.before, exchange.after);
    for (const { thing } of changes) {
      const kind = ledger.kindOf(thing);
      if (kind !== undefined) this.reached.add(kind);
    }
    if (run !== null && run.argv[0] !== 'adopt') {
      const write = { ledger, run, exchange, history: this.#witness.exchanges };
      for (const change of changes) if (ledger.isKnown(change.thing)) judgeChange(write, change);
      return;
    }
    const isRollback =
      command.argv.includes('--rollback') && changes.every(({ thing }) => ledger.biographyOf(thing).isOwn);
    if (exchange.isWrite && !isRollback) throw new Breach(1, `${command.argv[0]} sent a write`, exchange.request);
  }

  #judgeRun(run: Confirmed): void {
    const { ledger } = this;
    for (const { address, change } of stepsOf(run.shown.document)) {
      const declared = run.shown.declared.find((one) => one.address === address);
      const outcome = stepsOf(run.document).find((step) => step.address === address)?.outcome;
      const mayBeOpen = run.exitCode === null || outcome === 'uncertain' || outcome === 'pending';
      if (declared && mayBeOpen && change !== 'none' && (change !== 'update' || declared.kind.rotates))
        ledger.unanswered.add(declaredLabel(declared));
    }
    for (const { address, outcome, urn } of stepsOf(run.document)) {
      if (outcome === 'deleted' || outcome === 'absent') ledger.noticeGone(urn);
      const kind = run.shown.declared.find((one) => one.address === address)?.kind;
      if (kind?.type === null && outcome === 'changed') this.reached.add(kind);
    }
    judgeReport(ledger, run, this.#witness.things(), this.#witness.exchanges);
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
    judgeEdits(this.ledger, plan);
  }

  judgeDrift(drift: Command<DriftReport>): void {
    judgeDrift(this.ledger, drift);
  }

  /** Asks `infra` what it makes of the world after a confirmed run. */
  async judgeAftermath(run: Confirmed): Promise<void> {
    const { stack, exitCode, argv, shown } = run;
    const isWhole = exitCode === 0 && !shown.argv.includes('--target');
    const isAlone = run.exchanges.every(({ by }) => by === 'infra');
    const isUnedited =
      JSON.stringify(run.declared.map(({ step }) => step)) === JSON.stringify(shown.declared.map(({ step }) => step));
    if (isWhole && argv[0] !== 'adopt' && isUnedited) await this.#judgeKeys(run);
    if (isWhole && argv[0] === 'apply' && isAlone && isUnedited) {
      judgeStoredKeys(run, this.#witness.things());
      const step = pendingStep((await this.#witness.ask<Plan>(stack, 'plan', '--stack', stack)).document);
      if (step !== undefined && !this.#hasFailedLate(step))
        throw new Breach(
          3,
          'the plan after a successful apply is not clean',
          `${step.address} ${step.change} ${JSON.stringify([step.diff, step.diagnostics[0]?.detail])}`,
        );
    }
    if (isWhole && argv[0] === 'destroy' && isUnedited) {
      const [left] = (await this.#witness.ask<Owned>(stack, 'log', 'owned', '--stack', stack)).document?.owned ?? [];
      if (left !== undefined)
        throw new Breach(6, 'destroy exits with 0, and the stack still owns a resource', left.urn);
    }
    if (exitCode !== 0 || argv[0] !== 'apply' || shown.argv.includes('--prune')) await this.judgeMemory(stack);
  }

  /** For an adoption with nobody else at work: its confirmed run, or its review if that had nothing to adopt. */
  async judgeAdoption(adoption: Command<Plan | ApplyReport>): Promise<void> {
    const { stack, exitCode, argv } = adoption;
    if (exitCode !== 0) return;
    judgeAdopted(adoption, await this.#witness.ask<DriftReport>(stack, 'drift', '--stack', stack));
    if (argv.includes('--write') && argv.includes('--confirm'))
      judgeWritten(adoption, await this.#witness.ask<Plan>(stack, 'plan', '--stack', stack));
  }

  async #judgeKeys(run: Confirmed): Promise<void> {
    const keys = settledKeys(this.ledger, run, this.#witness.things());
    if (keys.length > 0)
      judgeOwnedKeys(keys, (await this.#witness.ask<Owned>(run.stack, 'log', 'owned')).document ?? {});
  }

  #hasFailedLate({ urn, diagnostics }: PlannedStep): boolean {
    const { ledger } = this;
    const wasUnanswered = [...ledger.labelsOf(urn)].some((label) => ledger.unanswered.has(label));
    const hasFailed = diagnostics.some(({ code }) => code === 'FAILED_STATE');
    return wasUnanswered && hasFailed && ledger.excuse('an unanswered create that fails later');
  }

  /** Nothing that a stack made is forgotten, and no file has a secret. */
  async judgeMemory(stack: Stack): Promise<void> {
    const witness = this.#witness;
    const owned = await witness.ask<Owned>(stack, 'log', 'owned');
    const labels = unlisted(this.ledger, witness.things(), owned.document ?? {});
    if (labels.length > 0)
      judgeUnlisted(this.ledger, labels, (await witness.ask<Rows>(stack, 'log', 'show')).document ?? {});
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
    const start = this.#witness.exchanges.length;
    const result = await act();
    const isAlone = this.#witness.exchanges.slice(start).every(({ by }) => by === 'infra');
    for (const [index, plan] of (isAlone ? await plans() : []).entries()) judgeBystander(before[index] ?? plan, plan);
    return result;
  }
}

function judgeChange(write: Write, change: Change): void {
  const { before, after, thing } = change;
  if (before === undefined) judgeCreate(write, thing);
  else if (after === undefined) judgeDelete(write, thing);
  else judgeUpdate(write, before, after);
  judgePolicy(write, change);
}
