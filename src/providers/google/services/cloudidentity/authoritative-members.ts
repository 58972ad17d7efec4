import { AUTHORITATIVE, isAuthoritative } from '../../../../core/steps/authoritative-grants.ts';
import type { Step } from '../../../../core/steps/step.ts';
import { omit, type Value } from '../../../../core/values/value.ts';
import { problem } from '../../../kit/inputs.ts';
import type { ActionDefinition, ParsedInput } from '../../definition/define-resource.ts';

/** Every member has the role MEMBER, so `roles` and `policy` mean the same here. */
const VALUES: readonly Value[] = [true, false, 'roles', 'policy', '', null];

/** Lets the ensure action take `authoritative`. It is not among the inputs that a playbook's defaults fill in. */
export function takingAuthority(actions: readonly ActionDefinition[]): readonly ActionDefinition[] {
  return actions.map((action) => {
    const { kind, parse } = action;
    return kind === 'ensure' && parse ? { ...action, parse: (step) => parseWithAuthority(parse, step) } : action;
  });
}

function parseWithAuthority(parse: (step: Step) => ParsedInput, step: Step): ParsedInput {
  const { [AUTHORITATIVE]: value } = step.input;
  if (value === undefined) return parse(step);
  const parsed = parse({ ...step, input: omit(step.input, [AUTHORITATIVE]) });
  if (VALUES.includes(value))
    return isAuthoritative(step) ? { ...parsed, options: { [AUTHORITATIVE]: 'policy' } } : parsed;
  const detail = `"${AUTHORITATIVE}" must be true, false, roles or policy, and can't wait for another step.`;
  return { ...parsed, problems: [...parsed.problems, problem([AUTHORITATIVE], detail)] };
}
