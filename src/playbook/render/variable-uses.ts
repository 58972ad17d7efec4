// Finds in a template, before it runs, the uses of the environment that decide whether a variable may stay unmarked.

import { onceWeakly } from '../../core/values/value.ts';
import type { Template } from '../template/compiler.ts';
import { member, rootOf, type Scope, unlessUndecided } from '../template/evaluator.ts';
import { type Expression, partsOf } from '../template/expression.ts';
import { optionalOperand, readPaths } from '../template/lookahead.ts';
import { Missing } from '../template/path-lookup.ts';
import { markedSources, secretFiltersIn, sourcesIn } from '../template/secret-propagation.ts';
import type { ExposedEnv } from './environment-variables.ts';

const usesIn = onceWeakly(({ parts }: Template) => ({
  marks: parts.flatMap(secretFiltersIn),
  optional: parts.flatMap(optionalVariablesIn),
}));

/** Marks the variables that pass through the filter `secret`. Throws TemplateError for an unmarked one that is optional. */
export function checkVariableUses(template: Template, scope: Scope, environment: ExposedEnv): void {
  const { marks, optional } = usesIn(template);
  if (scope.isTracing || marks.length + optional.length === 0) return;
  const marked = readPaths({ parts: marks, whole: false }, (root) => root !== 'steps', scope);
  environment.markFiltered([...sourcesIn(marked), ...marks.flatMap(markedSources)]);
  const names: string[] = [];
  const lookup: Scope['lookup'] = (root, path) => {
    if (root !== 'env') return scope.lookup(root, path);
    names.push(String(path[0]));
    return new Missing('only its name is needed');
  };
  for (const read of optional) unlessUndecided(() => member(read, { budget: scope.budget, lookup }));
  for (const name of names) environment.refuseOptional(name);
}

/** The reads of `env` under `default` or `is defined`. */
function optionalVariablesIn(part: string | Expression): readonly Expression[] {
  if (typeof part === 'string') return [];
  const operand = optionalOperand(part);
  const root = operand && rootOf(operand);
  const own = operand && root?.kind === 'name' && root.name === 'env' ? [operand] : [];
  return [...own, ...partsOf(part).flatMap(optionalVariablesIn)];
}
