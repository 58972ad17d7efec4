import { byPlace, type Code, type Diagnostic, type DiagnosticFields, diagnostic } from '../../core/diagnostics.ts';
import { describe, type Place, positionOf, type TreeNode } from './tree.ts';

/** More than anyone reads. Keeps a broken file from filling the memory. */
const MAX_FINDINGS = 1000;

/** Collects diagnostics. Loops and defaults repeat an error at the same place; it is listed once. */
export class Findings {
  #items = new Map<string, Diagnostic>();
  #failed = false;
  #reports = 0;

  /** Returns null, which is how readers answer after an error. */
  add(code: Code, detail: string, place: Place | null, fields: DiagnosticFields = {}): null {
    this.push(diagnostic(code, detail, { source: place && positionOf(place), ...fields }));
    return null;
  }

  invalid(detail: string, place: Place, hint: string | null = null): null {
    return this.add('INVALID_VALUE', detail, place, { hint });
  }

  mustBe(what: string, expected: string, node: TreeNode, hint: string | null = null): null {
    return this.invalid(`${what} must be ${expected}, not ${describe(node)}.`, node, hint);
  }

  missing(what: string, key: string, place: Place, hint: string | null = null): null {
    return this.add('MISSING_KEY', `${what} lacks the key "${key}".`, place, { hint });
  }

  push(item: Diagnostic): void {
    const isFirstError = item.severity === 'error' && !this.#failed;
    this.#failed ||= isFirstError;
    if (item.severity === 'error') this.#reports += 1;
    if (this.#items.size >= MAX_FINDINGS && !isFirstError) return;
    const key = JSON.stringify([item.code, item.detail, item.source]);
    if (!this.#items.has(key)) this.#items.set(key, item);
  }

  /** For work that may have to start over. */
  copy(): Findings {
    const copy = new Findings();
    for (const item of this.#items.values()) copy.push(item);
    return copy;
  }

  get failed(): boolean {
    return this.#failed;
  }

  /** Counts errors with their repetitions. Compare it before and after some work to see whether that work failed. */
  get reports(): number {
    return this.#reports;
  }

  /** Lists the errors of `work` without counting them in `reports`. */
  uncounted<T>(work: () => T): T {
    const before = this.#reports;
    const result = work();
    this.#reports = before;
    return result;
  }

  /** Discards the diagnostics of `work`. Null if one of them was an error. */
  tentatively<T>(work: () => T): T | null {
    const saved = [this.#items, this.#failed, this.#reports] as const;
    [this.#items, this.#failed] = [new Map(), false];
    try {
      const result = work();
      return this.failed ? null : result;
    } finally {
      [this.#items, this.#failed, this.#reports] = saved;
    }
  }

  /** Sorted by position; those without one come first. */
  list(): readonly Diagnostic[] {
    return byPlace([...this.#items.values()]);
  }
}
