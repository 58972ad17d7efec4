// Kills a run, or loses an answer, at each write, and goes on as a user would: with the same command.
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { CommandResult, type CommandRunner } from '../../../src/providers/command-runner.ts';
import { expectExit } from '../cloud/google.ts';
import type { YcCloud } from '../cloud/yandex.ts';
import type { FakeClock } from '../fake-clock.ts';
import { intercepted } from './steps.ts';

export type Mishap =
  /** `yc` dies too, and its request never leaves. */
  'killed as yc starts' | 'killed once it is sent' | 'killed while its operation runs' | 'left without its answer';

type Run = CommandRunner['run'];
type Command = Parameters<Run>[0];

const HOUR_MS = 3_600_000;
const LOST = new CommandResult({ end: 'timeout', exitCode: null, stdout: '', stderr: '', elapsedMs: 1 });

function wordsOf(command: Command): string {
  const firstFlag = command.findIndex((word) => word.startsWith('--'));
  return command.slice(0, firstFlag).join(' ');
}

export const isWrite = (command: Command) => !/^$| (get|list|whoami)\b/.test(wordsOf(command));

/** One command, run until it ends well. Each of its writes meets each of the mishaps once, in their order. */
export class TroubledRun {
  /** The writes that reached the cloud. */
  readonly sent: string[] = [];
  /** The steps that went on only after `recover --abandon`. */
  readonly abandoned: string[] = [];
  readonly #cloud: YcCloud;
  readonly #mishaps: readonly Mishap[];
  readonly #clock: FakeClock;
  readonly #logFile: string;
  /** The mishaps that each write has yet to meet. */
  readonly #ahead = new Map<string, Mishap[]>();
  /** By the id of its operation. */
  readonly #running = new Map<string, Mishap[]>();
  #met = 0;
  /** The log as a kill has left it. The cloud needs no copy, because no later command reaches it. */
  #logAtKill: string | null = null;

  constructor(cloud: YcCloud, clock: FakeClock, mishaps: readonly Mishap[]) {
    this.#clock = clock;
    this.#cloud = cloud;
    this.#mishaps = mishaps;
    this.#logFile = join(cloud.folder, '.infra/eventlog.jsonl');
  }

  get unmet(): readonly Mishap[] {
    return [...this.#ahead.values()].flat();
  }

  async finish(verb: 'apply' | 'destroy', ...flags: readonly string[]): Promise<void> {
    const troubled = intercepted(this.#cloud, (run) => this.#around(run), this.#clock.timing);
    const words = ['playbook.yaml', '--format', 'json', ...flags];
    const plan = async () => JSON.parse((await this.#cloud.run([verb === 'apply' ? 'plan' : verb, ...words])).stdout);
    let { digest } = await plan();
    for (let fruitless = 0; ;) {
      const metBefore = this.#met;
      const ended = await troubled.run([verb, ...words, '--confirm', digest]);
      if (this.#logAtKill !== null) writeFileSync(this.#logFile, this.#logAtKill);
      else if (ended.code === 0) return;
      this.#logAtKill = null;
      fruitless = this.#met > metBefore ? 0 : fruitless + 1;
      if (fruitless > 3) expectExit(ended, 0);
      // A plan is stale if an operation has moved a value that it shows.
      if (fruitless > 0 && !(await this.#abandonAsTold(ended.stdout))) ({ digest } = await plan());
    }
  }

  /** Runs the very commands that the errors give. False if they give none. */
  async #abandonAsTold(output: string): Promise<boolean> {
    const commands = new Set(output.match(/(?<=infra )recover [^"`]*--abandon [^"`]*/g));
    for (const command of commands) {
      // It exits with 7 while other intents are open.
      await this.#cloud.run(command.split(' '));
      this.abandoned.push(command.slice(command.lastIndexOf('/') + 1));
    }
    return commands.size > 0;
  }

  #around(run: Run): Run {
    return async (command, ...rest) => {
      if (this.#logAtKill !== null) return LOST;
      if (!isWrite(command)) {
        const polled = command[0] === 'operation' ? this.#running.get(command[2] ?? '') : undefined;
        return await (this.#meets(polled, 'killed while its operation runs') ? this.#kill() : run(command, ...rest));
      }
      const ahead = this.#aheadOf(command);
      if (this.#meets(ahead, 'killed as yc starts')) return await this.#kill();
      const result = await run(command, ...rest);
      this.sent.push(wordsOf(command));
      if (this.#meets(ahead, 'killed once it is sent')) return await this.#kill();
      if (this.#meets(ahead, 'left without its answer')) return LOST;
      if (command.includes('--async')) this.#running.set(JSON.parse(result.stdout).id, ahead);
      return result;
    };
  }

  #aheadOf(command: Command): Mishap[] {
    const withoutNonce = command.join(' ').replace(/\b[0-9a-f]{32}\b/g, '');
    const possible = this.#mishaps.filter((one) => command.includes('--async') || !one.includes('operation'));
    const ahead = this.#ahead.get(withoutNonce) ?? possible;
    this.#ahead.set(withoutNonce, ahead);
    return ahead;
  }

  #meets(ahead: Mishap[] | undefined, mishap: Mishap): boolean {
    if (ahead?.[0] !== mishap) return false;
    ahead.shift();
    this.#met += 1;
    return true;
  }

  /** The clock jumps only when all else waits, so one kill meets every write that can reach its moment. */
  async #kill(): Promise<CommandResult> {
    await this.#clock.timing.sleep(HOUR_MS);
    this.#logAtKill ??= readFileSync(this.#logFile, 'utf8');
    return LOST;
  }
}
