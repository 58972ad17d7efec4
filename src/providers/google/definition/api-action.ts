import type { Declaration } from '../../../core/steps/action-spec.ts';
import { type Step, untakenModifierHint } from '../../../core/steps/step.ts';
import {
  atOtherPath,
  isUnknown,
  mapMembers,
  referencesIn,
  unknownOf,
  type Value,
  type ValueObject,
} from '../../../core/values/value.ts';
import { type InputField, type LinkProblem, problem, readInput } from '../../kit/inputs.ts';
import type { ActionDefinition, LinkedStep, ParsedInput } from './define-resource.ts';

/** An action of a hand-written kind: one whose API has no plain create, get and delete. */
type ApiAction = Pick<ActionDefinition, 'name' | 'kind' | 'input' | 'desired' | 'check' | 'secrets' | 'hasFullName'>;

/** Gives the action the generic kinds' rules for secrets, waiting and organisation limits. */
export function apiAction(fields: Declaration['fields'], action: ApiAction): ActionDefinition {
  const parse = (step: Step): ParsedInput => {
    const { values, problems } = readInput(action.input, { ...takenModifiers(step, action.input), ...step.input });
    const unfit = [...problems, ...modifierProblems(step, action)];
    return {
      desired: action.desired?.(values) ?? values,
      options: {},
      fields,
      problems: unfit.every(({ isFormat }) => isFormat) ? [...unfit, ...(action.check?.(values) ?? [])] : unfit,
    };
  };
  return { ...action, parse, generic: {} };
}

/** A modifier such as `revision` may stand beside `input` if the action has an input of that name. */
function takenModifiers({ modifiers = {} }: Step, input: readonly InputField[]): ValueObject {
  return Object.fromEntries(Object.entries(modifiers).filter(([name]) => input.some(({ key }) => key === name)));
}

function modifierProblems(step: Step, { name, input }: ApiAction): LinkProblem[] {
  const taken = takenModifiers(step, input);
  return Object.keys(step.modifiers ?? {}).flatMap((key) => {
    if (!(key in taken))
      return problem(['..', key], `google.${name} takes no "${key}".`, 'UNKNOWN_KEY', untakenModifierHint(key));
    const twice = `"${key}" stands both in "input" and beside it.`;
    return key in step.input ? problem([key], twice, 'INPUT_CONFLICT', 'Keep one of them.') : [];
  });
}

/** The results that have a resource's full name in most APIs. */
export const NAMING_PATH = /^resource(?:_id|\.(?:name|selfLink|id))?$/;

/** The address `x`, if the value is `"{{ steps.x.resource.name }}"` and nothing else. */
function namedStep(value: Value | undefined): string | undefined {
  const [ref] = isUnknown(value) && value.parts?.length === 1 ? value.refs : [];
  return ref !== undefined && NAMING_PATH.test(ref.path) ? ref.address : undefined;
}

/** Fills in the live `name` of the step at `address`. `linkName` can't, if Google chooses a part of that name. */
export function withLiveName(desired: ValueObject, address: string, name: string): ValueObject {
  return mapMembers(desired, (value) => (namedStep(value) === address ? name : value));
}

/**
 * Turns `key: "{{ steps.x.resource.name }}"` into the name that step `x` declares, if it ensures a `type`. If that
 * name waits for a result too, the value becomes the step's result at `linkPath`, for a type whose `name` is only an id.
 */
export function linkName(key: string, type: string, linkPath?: string) {
  return (desired: ValueObject, stepAt: (address: string) => LinkedStep | undefined): ValueObject => {
    const address = namedStep(desired[key]);
    const step = address === undefined ? undefined : stepAt(address);
    const name = step?.resource?.type === type ? step.desired['name'] : undefined;
    if (typeof name === 'string') return { ...desired, [key]: name };
    const [ref] = referencesIn(desired[key] ?? null);
    if (name === undefined || linkPath === undefined || ref === undefined) return desired;
    return { ...desired, [key]: unknownOf([atOtherPath(ref, linkPath)]) };
  };
}
