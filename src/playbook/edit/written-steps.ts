// A step as its files have it, for advice on how to edit it.

import { type EditValue, templateLiteral } from '../../core/advised-edits.ts';
import type { Step } from '../../core/steps/step.ts';
import { InstancePositions, SkippedPositions } from '../steps/build.ts';
import type { WorkflowEntry } from '../steps/instances.ts';
import { withItemSpeltOut } from '../template/compiler.ts';
import { child, scalarOf, type TreeNode } from '../yaml/tree.ts';

const EXPRESSION = /\{\{(.*?)\}\}(?!\})/s;
/** A step's results, for example, are unknown there. */
const KNOWN_TO_WORKLOAD = ['workload', 'infra', 'if', 'else', 'and', 'or', 'not', 'in', 'true', 'false'];

/** A step with an action, or a step with `use` around it. */
export class StepInFile {
  readonly name: string;
  readonly file: string;
  readonly isUse: boolean;
  readonly hasLoop: boolean;
  readonly isInShippedModule: boolean;
  readonly #entry: WorkflowEntry;

  private constructor(entry: WorkflowEntry) {
    const { name, node, tool } = entry.written;
    this.name = name;
    this.file = node.origin.file;
    this.isUse = tool.kind === 'module';
    this.hasLoop = node.entries.has('loop');
    this.isInShippedModule = entry.context.scope?.module.isShipped === true;
    this.#entry = entry;
  }

  /** The uses around the step, outermost first, and then the step. Empty for a step of no playbook, such as a prune. */
  static chainOf({ positions }: Step): readonly StepInFile[] {
    const chain = (entry: WorkflowEntry | undefined): StepInFile[] =>
      entry === undefined ? [] : [...chain(entry.context.scope?.user), new StepInFile(entry)];
    if (positions instanceof SkippedPositions) return chain(positions.entry);
    return positions instanceof InstancePositions ? chain(positions.rendered.entry) : [];
  }

  /** The value as an expression of a template, or `omit`. Null if it has no line of its own, as inside a template. */
  expressionAt(keys: readonly string[]): string | null {
    const node = this.#nodeAt(keys);
    if (node === null) return 'omit';
    if (node?.kind !== 'scalar' || /\{[%#]/.test(String(node.value))) return null;
    if (typeof node.value !== 'string' || node.value === '') return templateLiteral(node.value);
    const operands = node.value.split(EXPRESSION).flatMap((part, index) => {
      if (index % 2 === 0) return part === '' ? [] : templateLiteral(part);
      return /^[\w.]+$/.test(part.trim()) ? part.trim() : `(${part.trim()})`;
    });
    return operands.join(' ~ ');
  }

  /** The value as it is written, or null if the step lacks the key. Undefined if a new variable could not have it. */
  valueForWorkload(keys: readonly string[]): EditValue | null | undefined {
    const [node, expression] = [this.#nodeAt(keys), this.expressionAt(keys)];
    if (expression === null) return undefined;
    // A playbook with `inputs` refuses a variable that it does not declare.
    if (node?.kind !== 'scalar') return this.#entry.context.variables.trees.inputs?.names.length ? undefined : null;
    const roots = expression.replace(/'(?:[^'\\]|\\.)*'|[.|] *\w+/g, '').match(/\b[a-z_]\w*/gi) ?? [];
    return node.value !== null && roots.every((root) => KNOWN_TO_WORKLOAD.includes(root)) ? node.value : undefined;
  }

  /** The variable that is the whole value. */
  variableAt(keys: readonly string[]): string | undefined {
    return /^\(?workload\.(\w+)(?: *\| *default\([\w'.-]*\)\))?$/.exec(this.expressionAt(keys) ?? '')?.[1];
  }

  /** The input of the step's module that the value reads last, and the value with which that input gives `wanted`. */
  inputFor(keys: readonly string[], wanted: EditValue | null) {
    const { variables } = this.#entry.context;
    const { workload, inputs } = variables.trees;
    const textOf = (node: TreeNode | null = null) => String(scalarOf(node));
    const inputIn = (text: string): string | undefined => {
      const name = [...text.matchAll(/\bworkload\.(\w+)/g)].at(-1)?.[1];
      return name === undefined || inputs?.declarationOf(name) ? name : inputIn(textOf(child(workload, name)));
    };
    const text = textOf(this.#nodeAt(keys));
    const key = inputIn(text);
    if (key === undefined || /\biter\./.test(withItemSpeltOut(text))) return undefined;
    const present = variables.lookup('workload', [key]);
    if (typeof wanted !== 'string') return { key, present, value: wanted };
    const bare = wanted.slice(text.indexOf('{{'));
    return { key, present, value: typeof present === 'number' ? Number(bare) : bare };
  }

  /** Null if the step lacks the key, and undefined if a list or a template is in the way. */
  #nodeAt(keys: readonly string[]): TreeNode | null | undefined {
    const { tool, node: whole } = this.#entry.written;
    let node: TreeNode | null = tool.kind === 'provider' ? tool.node : whole;
    for (const key of keys) {
      if (node !== null && node.kind !== 'map') return undefined;
      node = child(node, key);
    }
    return node;
  }
}
