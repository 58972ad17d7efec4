import { isCollection } from '../../core/secrets/secret.ts';
import { type LoopVariables, type RenderContext, Renderer } from '../render/render.ts';
import { TemplateError } from '../template/expression.ts';
import { type Passed, PassedError } from '../template/passed-template-text.ts';
import type { TreeNode } from '../yaml/tree.ts';

interface PassingOptions {
  readonly loop?: LoopVariables;
  /** A value that needs a skipped step counts as omitted. */
  readonly omitsSkipped?: boolean;
}

/**
 * Renders nodes of one playbook for another, each when it is first read. So two modules can use each other's outputs,
 * as long as no single value needs itself.
 */
export class Passing {
  readonly #context: RenderContext;
  readonly #options: PassingOptions;
  readonly #values = new Map<TreeNode, Passed | PassedError | 'rendering'>();
  readonly #traces = new Map<TreeNode, Passed>();

  constructor(context: RenderContext, options: PassingOptions = {}) {
    this.#context = context;
    this.#options = options;
  }

  /** Throws TemplateError. */
  read(node: TreeNode, isTracing: boolean): Passed {
    if (isTracing) return this.#trace(node);
    if (!this.#values.has(node)) this.#values.set(node, 'rendering').set(node, this.#render(node));
    const known = this.#values.get(node);
    if (known instanceof PassedError) throw known;
    if (typeof known === 'object') return known;
    const detail = 'This value needs itself: inputs and outputs refer to each other in a circle.';
    throw new TemplateError('TEMPLATE_INVALID', detail, 'give one of them a plain value', node);
  }

  #render(node: TreeNode): Passed | PassedError {
    const findings = this.#context.findings.apart();
    const renderer = new Renderer({ ...this.#context, findings }, this.#options.loop);
    renderer.passesPayloads = true;
    const value = renderer.optional(node);
    if (isCollection(value)) renderer.attempt(node, () => renderer.budget.checkPassed(value));
    if (this.#options.omitsSkipped && renderer.readsSkipped) return { value: undefined, after: [], needsSkipped: true };
    if (findings.failed) return new PassedError(findings.list(), node);
    return { value, after: [...renderer.declaredBy], sources: renderer.takeSources() };
  }

  #trace(node: TreeNode): Passed {
    const known = this.#traces.get(node);
    if (known !== undefined) return known;
    // A value that needs itself finds this.
    this.#traces.set(node, { value: null, after: [] });
    const traced = { value: new Renderer(this.#context, this.#options.loop).trace(node), after: [] };
    this.#traces.set(node, traced);
    return traced;
  }
}
