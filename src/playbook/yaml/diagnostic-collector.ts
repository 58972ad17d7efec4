import type { Hint } from '../../core/command-hints.ts';
import {
  byPlace,
  type Code,
  type Diagnostic,
  type DiagnosticFields,
  detailText,
  diagnostic,
  type SourcePosition,
} from '../../core/diagnostics.ts';
import { textOf, withText } from '../../core/text/source-text.ts';
import { describe, positionOf, type SourceLocation, type TreeNode } from './tree.ts';

/** More than anyone reads. Keeps a broken file from filling the memory. */
const MAX_FINDINGS = 1000;

/** Collects diagnostics. Loops and defaults repeat an error at the same place; it is listed once. */
export class Findings {
  #state = { items: new Map<string, Diagnostic>(), failed: false, reports: 0 };
  /** Adds to a position in a module the `use` that led there. */
  locate = (source: SourcePosition): SourcePosition => source;

  /** The same list, as seen from one use of a module. */
  within(use: SourcePosition, isInModule: (file: string) => boolean): Findings {
    const usedAt = this.locate(use);
    const view = new Findings();
    view.#state = this.#state;
    view.locate = (source) => {
      const { file, line, column } = source;
      if (!isInModule(file)) return this.locate(source);
      return withText({ file, line, column, usedAt: source.usedAt ?? usedAt }, textOf(source));
    };
    return view;
  }

  /** An empty list that locates positions in the same way. */
  apart(): Findings {
    const empty = new Findings();
    empty.locate = this.locate;
    return empty;
  }

  /** Returns null, which is how readers return after an error. */
  add(code: Code, detail: Hint, place: SourceLocation | null, fields: DiagnosticFields = {}): null {
    this.push(diagnostic(code, detail, { source: place && positionOf(place), ...fields }));
    return null;
  }

  invalid(detail: string, place: SourceLocation, hint: Hint | null = null): null {
    return this.add('INVALID_VALUE', detail, place, { hint });
  }

  mustBe(what: string, expected: string, node: TreeNode, hint: string | null = null): null {
    return this.invalid(`${what} must be ${expected}, not ${describe(node)}.`, node, hint);
  }

  missing(
    what: string,
    key: string,
    place: SourceLocation,
    hint: string | null = null,
    address: string | null = null,
  ): null {
    return this.add('MISSING_KEY', `${what} lacks the key "${key}".`, place, {
      hint,
      address,
      inPlaybook: { missing: [key] },
    });
  }

  push(found: Diagnostic): void {
    const item = { ...found, source: found.source && this.locate(found.source) };
    const isFirstError = item.severity === 'error' && !this.#state.failed;
    this.#state.failed ||= isFirstError;
    if (item.severity === 'error') this.#state.reports += 1;
    if (this.#state.items.size >= MAX_FINDINGS && !isFirstError) return;
    const key = JSON.stringify([item.code, detailText(item), item.source]);
    this.#state.items.getOrInsert(key, item);
  }

  /** For work that may have to start over. */
  copy(): Findings {
    const copy = new Findings();
    for (const item of this.#state.items.values()) copy.push(item);
    return copy;
  }

  get failed(): boolean {
    return this.#state.failed;
  }

  /** Counts errors with their repetitions. Compare it before and after some work to see whether that work failed. */
  get reports(): number {
    return this.#state.reports;
  }

  /** Lists the errors of `work` without counting them in `reports`. */
  uncounted<T>(work: () => T): T {
    const before = this.#state.reports;
    const result = work();
    this.#state.reports = before;
    return result;
  }

  /** Discards the diagnostics of `work`. Null if one of them was an error. */
  tentatively<T>(work: () => T): T | null {
    const saved = { ...this.#state };
    Object.assign(this.#state, { items: new Map(), failed: false });
    try {
      const result = work();
      return this.failed ? null : result;
    } finally {
      Object.assign(this.#state, saved);
    }
  }

  /** Sorted by position; those without one come first. */
  list(): readonly Diagnostic[] {
    return byPlace([...this.#state.items.values()]);
  }
}
