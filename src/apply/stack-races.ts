import { type Diagnostic, diagnostic } from '../core/diagnostics.ts';
import { assertsOwnership } from '../core/log/fold.ts';
import type { LaterRow } from '../eventlog/event-log.ts';
import type { Prepared } from '../plan/prepare/prepare.ts';

/** A destroy of a needed stack and an apply of a stack that needs it hold different locks. The earlier row wins. */
export class StackRaces {
  readonly #prepared: Pick<Prepared, 'playbook' | 'verb'>;
  /** The stacks that other runs have started to destroy since this run read the log. */
  readonly #destroyed = new Set<string>();
  /** Those in which other runs have started to build. */
  readonly #building = new Set<string>();

  constructor(prepared: Pick<Prepared, 'playbook' | 'verb'>) {
    this.#prepared = prepared;
  }

  add({ item }: LaterRow): void {
    if (item.kind === 'stack' && item.row.type === 'stack.outputs' && item.row.destroyed)
      this.#destroyed.add(item.row.stack);
    if (item.kind === 'intent' && item.intent.operation !== 'delete') this.#building.add(item.intent.stack);
    if (item.kind === 'fact' && assertsOwnership(item.fact)) this.#building.add(item.fact.stack);
  }

  /** Why the run may not go on in this stack. Null if it may. */
  whyNot(stack: string): Diagnostic | null {
    const { verb, playbook } = this.#prepared;
    if (verb === 'destroy') {
      const publisher = playbook.publishers?.find((one) => one.stack === stack);
      const user = publisher && [...this.#building].find(publisher.isNeededBy);
      return user === undefined ? null : stale(`stack ${user}, which needs stack ${stack}, has started since the plan`);
    }
    const needed = playbook.dependants
      ?.find((one) => one.stack === stack)
      ?.needs.find((one) => this.#destroyed.has(one));
    return needed === undefined ? null : stale(`stack ${needed}, which stack ${stack} needs, is destroying it`);
  }
}

function stale(what: string): Diagnostic {
  const hint = 'Plan again when that run has ended, and review what changed.';
  return diagnostic('STALE', `a run of ${what}. Nothing more was sent or recorded.`, { hint });
}
