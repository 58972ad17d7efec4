import type { LogState } from '../../eventlog/event-log.ts';
import type { Call } from '../run/call.ts';
import type { LogSource, Workspace } from '../workspace/workspace.ts';
import type { AnyLog } from './logs.ts';

/**
 * The logs that a call reads while it loads playbooks. They stay open for the verb, so that a shared log is fetched
 * once, and stdin can be read twice.
 */
export class EarlyLogs {
  readonly #open = new Map<string, AnyLog>();
  readonly #states = new Map<string, Promise<LogState>>();

  /** All playbooks of a call get the same state. A missing log is empty. Throws DiagnosticError. */
  read(call: Call, workspace: Workspace, target: string): Promise<LogState> {
    const key = JSON.stringify([workspace.eventlog, target]);
    const state = this.#states.get(key) ?? call.replayedLog?.read(target) ?? this.#read(call, workspace, target);
    this.#states.set(key, state);
    return state;
  }

  /** Hands an open log over. The taker closes it. */
  take(source: LogSource): AnyLog | undefined {
    const log = this.#open.get(JSON.stringify(source));
    this.#open.delete(JSON.stringify(source));
    return log;
  }

  async close(): Promise<void> {
    for (const log of this.#open.values()) if ('close' in log) await log.close();
  }

  async #read(call: Call, workspace: Workspace, target: string): Promise<LogState> {
    const [{ openLog }, { combineLogs }] = await Promise.all([
      import('./logs.ts'),
      import('../../eventlog/fold/combine-logs.ts'),
    ]);
    const open = async (source: LogSource) => {
      const log = this.take(source) ?? (await openLog(call, workspace, source));
      this.#open.set(JSON.stringify(source), log);
      return log;
    };
    const others: AnyLog[] = [];
    for (const source of workspace.readEventlogs) others.push(await open(source));
    return combineLogs(await open(workspace.eventlog), others).read(target);
  }
}
