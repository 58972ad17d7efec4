import { didYouMean } from '../../core/text/did-you-mean.ts';
import { TemplateError } from './expression.ts';

/** Variables of every playbook. No step can have these names. */
export const RESERVED_NAMES: ReadonlySet<string> = new Set(['workload', 'iter', 'env', 'steps', 'execution_id']);

/** The iterator of a short loop. Templates read it without `iter.`, unless a step has this name. */
export const ITEM = 'item';

const OUT_OF_SCOPE: ReadonlyMap<string, string> = new Map([
  ['iter', '`iter` is only available in a step with a loop.'],
  ['execution_id', '`execution_id` is only available under `infra exec` and in `desc`.'],
  ['data', '`data` is only available in a playbook that names files under `data:`.'],
  ['files', '`files` is only available in a playbook that names text files under `files:`.'],
  ['filesets', '`filesets` is only available in a playbook that names folders under `filesets:`.'],
]);

const ITER_IN_MODULE = "a module gets the elements of its caller's loop through `with`";

export function undefinedVariable(name: string, steps: Iterable<string>): TemplateError {
  const outOfScope = OUT_OF_SCOPE.get(name);
  if (outOfScope !== undefined)
    return new TemplateError('TEMPLATE_UNDEFINED', outOfScope, name === 'iter' ? ITER_IN_MODULE : null);
  const hint =
    didYouMean(name, [...RESERVED_NAMES, 'data', 'infra', ...steps]) ??
    'variables: workload.<key>, item, iter.<iterator>, data.<name>, env.<NAME>, steps.<step>.<path>';
  return new TemplateError('TEMPLATE_UNDEFINED', `There is no variable "${name}".`, hint);
}
