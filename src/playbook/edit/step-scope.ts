// Evaluates parts of a loaded step again, with the variables and iterators that the step had.

import type { Rendered } from '../../core/secrets/secret.ts';
import { OMITTED } from '../../core/values/value.ts';
import { expandElement, type Iterators, isForm } from '../render/list-element-loops.ts';
import { Renderer } from '../render/render.ts';
import type { PlaybookContext, WorkflowEntry } from '../steps/instances.ts';
import { writtenLoops } from '../syntax/written-loops.ts';
import { isTemplate, type Template } from '../template/compiler.ts';
import { Budget } from '../template/cost-budget.ts';
import { evaluateTemplate } from '../template/evaluator.ts';
import { type Expression, TemplateError } from '../template/expression.ts';
import { NeedsResult } from '../template/pending-values.ts';
import { Findings } from '../yaml/diagnostic-collector.ts';
import { child, type ListNode, scalarOf, type TreeNode } from '../yaml/tree.ts';

/** An element of a list after `$loop`, `$when` and `omit`. */
interface ScopedElement {
  readonly node: TreeNode;
  readonly scope: StepScope;
  /** The position of the written element that gives it. */
  readonly index: number;
}

export class StepScope {
  readonly context: PlaybookContext;
  readonly iter: Iterators;
  /** Each loop's `in`, by its iterator. */
  readonly loops: ReadonlyMap<string, TreeNode>;

  static of({ context, written }: WorkflowEntry, iter: Iterators): StepScope {
    return new StepScope(context, iter, new Map(writtenLoops(written).flatMap(loopsIn)));
  }

  constructor(context: PlaybookContext, iter: Iterators, loops: StepScope['loops']) {
    [this.context, this.iter, this.loops] = [context, iter, loops];
  }

  /** In a module: the step that uses it, and that step's scope. */
  get caller(): { readonly step: TreeNode; readonly scope: StepScope } | null {
    const use = this.context.scope;
    return use && { step: use.user.written.node, scope: StepScope.of(use.user, use.iter) };
  }

  /** A module's steps may have nodes of a caller's `defaults`, which are rendered in that caller's scope. */
  ownerOf(node: TreeNode): StepScope {
    return (this.context.inherited?.(node) && this.caller?.scope.ownerOf(node)) || this;
  }

  /** Null for a node that is no template. Throws TemplateError. */
  templateOf(node: TreeNode): Template | null {
    const text = scalarOf(node);
    if (typeof text !== 'string' || !isTemplate(text)) return null;
    return this.context.variables.compiler.compile(this.#renderer().speltOut(text));
  }

  /** Undefined if the value is missing, omitted or not known yet. */
  evaluate(expression: Expression): Rendered | undefined {
    return this.#evaluate({ parts: [expression], whole: true });
  }

  render(node: TreeNode): Rendered | undefined {
    const template = this.templateOf(node);
    return template === null ? this.#renderer().optional(node) : this.#evaluate(template);
  }

  /** Throws TemplateError. */
  elementsOf({ items }: ListNode): readonly ScopedElement[] {
    const render = (node: TreeNode, iter: Iterators) => new StepScope(this.context, iter, this.loops).render(node);
    return items.flatMap((item, index) => {
      const loops = isForm(item) ? new Map([...this.loops, ...loopsOfForm(item)]) : this.loops;
      return expandElement({ node: item, iter: this.iter }, { budget: new Budget(), render })
        .map(({ node, iter }) => ({ node, index, scope: new StepScope(this.context, iter, loops) }))
        .filter(({ node, scope }) => !scope.#renderer().omits(node));
    });
  }

  /** The load has paid for these expressions already, so they get a budget of their own. */
  #evaluate(template: Template): Rendered | undefined {
    const renderer = this.#renderer();
    try {
      const value = evaluateTemplate(template, { budget: new Budget(), lookup: renderer.lookup.bind(renderer) });
      return value === OMITTED ? undefined : value;
    } catch (error) {
      if (error instanceof TemplateError || error instanceof NeedsResult) return undefined;
      throw error;
    }
  }

  #renderer(): Renderer {
    return new Renderer({ ...this.context, findings: new Findings() }, { iter: this.iter, sources: [] });
  }
}

type Loop = readonly [iterator: string, list: TreeNode];

function loopsIn(node: TreeNode | null): readonly Loop[] {
  if (node?.kind === 'list') return node.items.flatMap(loopsIn);
  const list = child(node, 'in');
  return list === null ? [] : [[String(scalarOf(child(node, 'iterator'))), list]];
}

function loopsOfForm(node: TreeNode | null): readonly Loop[] {
  return node !== null && isForm(node) ? [...loopsIn(child(node, '$loop')), ...loopsOfForm(child(node, '$value'))] : [];
}
