import { AccessJudge } from '../../judge/access.ts';
import type { Trouble } from '../../simulation/world/scheduler.ts';
import { printedCommands, reasonOf } from '../printed.ts';
import { seedOf } from '../table.ts';
import { SETTLING_MS, type SetUps } from '../team.ts';
import { type Command, diagnosticsOf, type Terminal } from '../terminal.ts';
import { ANN, BO, CANARY, CY, declaredRoles, playbooksOf } from './playbooks.ts';
import type { AccessWorld } from './table.ts';

const ALL = ['plan', '--all', '--prune'];
const alone = (stack: string) => ['plan', '--stack', stack, '--prune'];
const RUNS: Readonly<Record<AccessWorld['move'], readonly (readonly string[])[]>> = {
  'in-stack': [ALL],
  'in-environment': [ALL],
  'old-stack-first': [alone('base'), alone('app')],
  'new-stack-first': [alone('app'), alone('base')],
};

export class AccessPlay {
  readonly #world: AccessWorld;
  readonly #terminal: Terminal;
  readonly #setUps: SetUps;
  readonly #judge: AccessJudge;
  #writes = 0;

  constructor(world: AccessWorld, terminal: Terminal, setUps: SetUps) {
    this.#world = world;
    this.#terminal = terminal;
    this.#setUps = setUps;
    this.#judge = new AccessJudge(...declaredRoles(world));
  }

  async run(): Promise<void> {
    const terminal = this.#terminal;
    await this.#setUp();
    terminal.save(playbooksOf(this.#world, true));
    terminal.afterWrite = () => {
      for (const address of this.#judge.cutOff(this.#state)) terminal.fail('declared access is lost', address);
    };
    terminal.troubleOf = (write) => this.#troubleOf(write);
    const runs: Command[] = [];
    for (const words of RUNS[this.#world.move]) runs.push(await terminal.carryOut(words));
    if (runs.every(({ exitCode }) => exitCode !== null)) await this.#checkReports(runs);
    if (terminal.problems.length === 0) await this.#checkEnd();
  }

  get #state() {
    return this.#terminal.clouds.google.state;
  }

  async #setUp(): Promise<void> {
    const terminal = this.#terminal;
    const texts = playbooksOf(this.#world, false);
    terminal.save(texts);
    const restore = this.#setUps.get(JSON.stringify(texts));
    if (restore !== undefined) return restore(terminal);
    const run = await terminal.carryOut(ALL);
    if (run.exitCode !== 0) throw new Error(`the set-up failed: ${reasonOf(run)}`);
    terminal.clouds.now += SETTLING_MS;
    this.#setUps.set(JSON.stringify(texts), terminal.savepoint());
  }

  #troubleOf(write: string): Trouble | undefined {
    const { trouble } = this.#world;
    if (!write.includes(CANARY)) this.#writes += 1;
    if (trouble === 'killed') return this.#writes === 1 + (seedOf(this.#world) & 1) ? 'kill after' : undefined;
    const [before, after] = declaredRoles(this.#world);
    const gain = after[ANN] === before[ANN] ? ANN : after[ANN];
    const refused = { smooth: undefined, 'gain-refused': gain, 'joiner-refused': CY, 'staging-fails': CANARY }[trouble];
    return refused !== undefined && write.includes(refused) ? 'refused' : undefined;
  }

  async #checkReports(runs: readonly Command[]): Promise<void> {
    const terminal = this.#terminal;
    // A list is written whole, so its removed members stay if the report says that this write was not made.
    const steps = runs.flatMap(({ document }) => document.steps ?? []);
    const isUnwritten = steps.some(({ change, diagnostics }) => change === 'update' && diagnostics.length > 0);
    const { from, trouble } = this.#world;
    if (from === 'from-list' && trouble !== 'gain-refused' && isUnwritten) return;

    const reasons = runs.flatMap(diagnosticsOf).map(({ detail }) => detail);
    const lingering = this.#judge.lingering(this.#state);
    if (lingering.includes(BO)) return terminal.fail('a revocation waits for others', runs.map(reasonOf).join());
    for (const address of this.#judge.lingering(this.#state, reasons))
      terminal.fail('access stays in silence', address);
    if (lingering.includes(ANN)) await this.#revokeAsPrinted(runs);
  }

  async #revokeAsPrinted(runs: readonly Command[]): Promise<void> {
    const terminal = this.#terminal;
    terminal.story.push('# The team would rather leave Ann without a role. As printed:');
    terminal.afterWrite = () => undefined;
    for (const words of runs.flatMap(printedCommands)) if (words.includes('--target')) await terminal.carryOut(words);
    for (const address of this.#judge.lingering(this.#state)) terminal.fail('no printed command revokes', address);
  }

  async #checkEnd(): Promise<void> {
    const terminal = this.#terminal;
    terminal.story.push('# The trouble ends.');
    terminal.troubleOf = () => undefined;
    terminal.clouds.now += SETTLING_MS;
    const last = await terminal.carryOut(ALL);
    const wrong = [...this.#judge.cutOff(this.#state), ...this.#judge.lingering(this.#state)];
    if (wrong.length > 0) terminal.fail('access does not end as declared', `${wrong}, ${reasonOf(last)}`);
    for (const words of [
      [...ALL, '--detailed-exitcode'],
      ['drift', '--all'],
    ]) {
      const review = await terminal.type(words);
      if (review.exitCode !== 0) terminal.fail('the end is not clean', `infra ${words[0]}: ${reasonOf(review)}`);
    }
  }
}
