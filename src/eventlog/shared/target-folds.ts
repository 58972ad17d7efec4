import type { Diagnostic } from '../../core/diagnostics.ts';
import type { LogState } from '../event-log.ts';
import { type FoldContents, LogFold } from '../fold/fold-log.ts';
import type { Entry } from '../rows/parse-own-rows.ts';

/** The fold of the rows that name no target. Every target's fold starts as a copy of it. */
const ANY_TARGET = '';

/** Folds a log for all its targets in one pass. */
export class TargetFolds {
  readonly #common: LogFold;
  readonly #folds = new Map<string, LogFold>();

  constructor(from: ReadonlyMap<string, FoldContents> = new Map()) {
    this.#common = new LogFold({ target: ANY_TARGET }, from.get(ANY_TARGET));
    for (const [target, contents] of from)
      if (target !== ANY_TARGET) this.#folds.set(target, new LogFold({ target }, contents));
  }

  add(entry: Entry): void {
    const { target } = entry;
    if (target === null) {
      for (const fold of [this.#common, ...this.#folds.values()]) fold.add(entry);
      return;
    }
    const fold = this.#folds.getOrInsertComputed(target, () => this.#copyOf(target));
    fold.add(entry);
  }

  /** Later rows do not change the result. */
  stateOf(target: string, log: string, warnings: readonly Diagnostic[]): LogState {
    return { ...this.#copyOf(target).finish(log, warnings), targets: [...this.#folds.keys()].sort() };
  }

  contents(): ReadonlyMap<string, FoldContents> {
    const all = [[ANY_TARGET, this.#common] as const, ...this.#folds];
    return new Map(all.map(([target, fold]) => [target, fold.contents()]));
  }

  #copyOf(target: string): LogFold {
    const { model, marks, ...rest } = (this.#folds.get(target) ?? this.#common).contents();
    const copy = {
      owned: new Map(model.owned),
      tombstones: new Map(model.tombstones),
      protection: new Map(model.protection),
    };
    return new LogFold({ target }, { ...rest, model: copy, marks: new Map(marks) });
  }
}
