import { flattened, joinSources, NO_SOURCES, type Sources } from '../../core/steps/result-sources.ts';
import type { Passed } from '../template/passed-template-text.ts';
import type { TreeNode } from '../yaml/tree.ts';

interface ReadValue {
  readonly value: unknown;
  /** Called when the template has ended, because the members of a workload value are evaluated on demand. */
  sources(): Sources;
}

/** What a template has read. The set has the nodes of data files. */
export class Reads extends Set<TreeNode> {
  /** Of the passed values that it has read. */
  after: Passed['after'] = [];
  readonly #values: ReadValue[] = [];

  addAfter(addresses: Passed['after']): void {
    if (addresses.length > 0) this.after = [...new Set([...this.after, ...addresses])];
  }

  addValue(value: unknown, sources: () => Sources): void {
    this.#values.push({ value, sources });
  }

  /** The values that `read` looks up do not count as sources. */
  probe<T>(read: () => T): T {
    const { length } = this.#values;
    const result = read();
    this.#values.length = length;
    return result;
  }

  /** The sources of the template's result. Only a value that it hands on unchanged keeps them member by member. */
  sourcesOf(result: unknown): Sources {
    if (this.#values.length === 0) return NO_SOURCES;
    return joinSources(this.#values.map(({ value, sources }) => (value === result ? sources() : flattened(sources()))));
  }
}
