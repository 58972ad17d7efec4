import { type Diagnostic, scrubbed, withLead } from '../../core/diagnostics.ts';
import { display, type Json } from '../../core/values/value.ts';
import { type RenderContext, Renderer } from '../../playbook/render/render.ts';
import { Findings } from '../../playbook/yaml/diagnostic-collector.ts';
import { Origin, scalarNode } from '../../playbook/yaml/tree.ts';
import { openPlaybook } from '../playbooks/open.ts';
import type { Call } from '../run/call.ts';

/** The playbook's tokens are hidden in all of it. */
interface Evaluation {
  /** Undefined if the expression has none; `errors` says why. */
  readonly value: Json | undefined;
  readonly warnings: readonly Diagnostic[];
  readonly errors: readonly Diagnostic[];
}

/** Loads a playbook, against which the result evaluates expressions. */
export async function openConsole(call: Call): Promise<{ evaluate(expression: string): Evaluation }> {
  const { scope } = await openPlaybook(call);
  await scope.variables.compiler.loadHints();
  return { evaluate: (expression) => evaluate(expression, scope) };
}

function evaluate(expression: string, scope: RenderContext): Evaluation {
  const text = /^[^'"]*\{\{/.test(expression) ? expression : `{{ ${expression} }}`;
  const findings = new Findings();
  const value = new Renderer({ ...scope, findings }).shown(
    scalarNode(text, { origin: new Origin('console', text), offset: 0 }),
  );
  const { hideTokens, attributes } = scope.variables;
  const worded = (item: Diagnostic) => scrubbed(withLead(`${expression}:`, item), hideTokens);
  return {
    value: value === undefined ? undefined : hideTokens(display(value)),
    warnings: attributes.takeWarnings().map(worded),
    errors: findings.list().map(worded),
  };
}
