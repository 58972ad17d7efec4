import type { LogState } from '../../eventlog/event-log.ts';
import type { InspectableLog } from '../../eventlog/history.ts';
import type { LogSource } from '../workspace/workspace.ts';

type OpenLog = InspectableLog & { close?(): Promise<void> };

/**
 * The logs that a call reads while it loads playbooks. They stay open for the command, so that a shared log is fetched
 * once, and stdin can be read twice.
 */
export class EarlyLogs {
  /** By log and target. */
  readonly states = new Map<string, Promise<LogState>>();
  readonly #open = new Map<string, OpenLog>();

  keep(source: LogSource, log: OpenLog): void {
    this.#open.set(JSON.stringify(source), log);
  }

  /** Hands an open log over. The taker closes it. */
  take(source: LogSource): InspectableLog | undefined {
    const log = this.#open.get(JSON.stringify(source));
    this.#open.delete(JSON.stringify(source));
    return log;
  }

  async close(): Promise<void> {
    for (const log of this.#open.values()) await log.close?.();
  }
}
