import { isMeantBy } from '../../core/steps/address.ts';
import type { Step } from '../../core/steps/step.ts';
import { didYouMean } from '../../core/text/did-you-mean.ts';
import { isTemplate } from '../template/compiler.ts';
import { TemplateError } from '../template/expression.ts';
import type { WorkflowEntry } from './instances.ts';

/** A dependency between two loops counts as the product of their lengths. */
const MAX_EDGES = 5_000_000;

const NO_TEMPLATE = 'depends_on takes no template: name the whole step, or use a result of one of its elements';

/** A whole workflow entry, or the address of one step. */
type Dependency = WorkflowEntry | string;

/** Adds the dependencies of `depends_on` and `next` to steps. */
export class Order {
  readonly #addresses = new Set<string>();
  readonly #before = new Map<WorkflowEntry, Set<Dependency>>();
  #edges = 0;

  /** Takes the built entries of every playbook. */
  constructor(entries: readonly WorkflowEntry[]) {
    for (const entry of entries) if (entry.written.tool.kind !== 'module') this.#addAddresses(entry);
    for (const entry of entries) {
      this.#addDependsOn(entry);
      for (const later of entry.routes.flatMap(({ to }) => entry.context.results.own.get(to) ?? []))
        this.#add(later, entry);
    }
  }

  /** An entry's steps with all their dependencies, numbered from `firstIndex`. */
  stepsOf(entry: WorkflowEntry, firstIndex: number): readonly Step[] {
    if (this.#edges > MAX_EDGES) return [];
    const { steps, context, written } = entry;
    const shared = this.#addressesBefore(entry);
    for (const { dependsOn } of steps) this.#edges += shared.length + dependsOn.length;
    if (this.#edges > MAX_EDGES) {
      const detail = `depends_on and next give more than ${MAX_EDGES} dependencies between steps.`;
      context.findings.add('YAML_LIMIT', detail, written.node, { hint: 'put a smaller step between two long loops' });
      return [];
    }
    return steps.map((step, offset) => ({
      ...step,
      index: firstIndex + offset,
      dependsOn: step.dependsOn.length === 0 ? shared : [...new Set([...step.dependsOn, ...shared])],
    }));
  }

  /** A step's name may have a slash, and so spell the address of a module's step. */
  #addAddresses({ steps, context, written }: WorkflowEntry): void {
    for (const { address } of steps) {
      if (this.#addresses.has(address))
        context.findings.add('DUPLICATE_STEP', `Two steps have the address "${address}".`, written.node, { address });
      this.#addresses.add(address);
    }
  }

  #add(later: WorkflowEntry, earlier: Dependency): void {
    this.#before.getOrInsertComputed(later, () => new Set()).add(earlier);
  }

  #addDependsOn(entry: WorkflowEntry): void {
    for (const { name, node } of entry.written.dependsOn) {
      try {
        for (const earlier of this.#find(entry, name)) this.#add(entry, earlier);
      } catch (error) {
        if (!(error instanceof TemplateError)) throw error;
        const detail = `depends_on of "${entry.address}": ${error.message}`;
        const hint = isTemplate(name) ? NO_TEMPLATE : error.hint;
        entry.context.findings.add(error.code, detail, node, { address: entry.address, hint });
      }
    }
  }

  /** `name` is a step, an address, or an address without its inner parts. */
  #find({ context }: WorkflowEntry, name: string): readonly Dependency[] {
    const starts = [...name.matchAll(/[[/]|$/g)].map(({ index }) => name.slice(0, index));
    const stepName = starts.findLast((start) => context.results.has(start)) ?? name.replace(/\[.*/, '');
    const entry = context.results.find(stepName);
    if (stepName === name || entry.isUnlisted) return [entry];
    const address = entry.address + name.slice(stepName.length);
    if (this.#addresses.has(address)) return [address];
    const local = entry.written.name + name.slice(stepName.length);
    const depth = context.scope?.address.length ?? 0;
    const inner = entry.steps.filter(({ segments }) => isMeantBy(segments.slice(depth), local));
    if (inner.length > 0) return inner.map((step) => step.address);
    const skipped = entry.withInner().filter((one) => one.skip && isMeantBy(one.addressOf([]).slice(depth), local));
    if (skipped.length > 0) return skipped;
    const all = entry.steps.map((step) => step.address);
    throw new TemplateError('UNKNOWN_STEP', `There is no step "${name}".`, didYouMean(address, all));
  }

  /** A module's steps also have the dependencies of the step that uses it. */
  #writtenBefore(entry: WorkflowEntry): Dependency[] {
    const user = entry.context.scope?.user;
    return [...(this.#before.get(entry) ?? []), ...(user ? this.#writtenBefore(user) : [])];
  }

  /** An entry without steps (skipped, or an empty loop) passes on its own dependencies. `next` may form a cycle. */
  #addressesBefore(entry: WorkflowEntry): readonly string[] {
    if (this.#before.size === 0) return [];
    const found = new Set<string>();
    const visited = new Set<WorkflowEntry>();
    const open = this.#writtenBefore(entry);
    for (let earlier = open.pop(); earlier !== undefined; earlier = open.pop()) {
      if (typeof earlier === 'string') found.add(earlier);
      else if (!visited.has(earlier)) {
        visited.add(earlier);
        for (const { address } of earlier.steps) found.add(address);
        if (earlier.steps.length === 0) for (const further of this.#before.get(earlier) ?? []) open.push(further);
      }
    }
    return [...found];
  }
}
