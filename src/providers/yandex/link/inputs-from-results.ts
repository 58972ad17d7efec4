// An input that holds another step's result is read again, by the same field, once that result is known.

import type { Declaration, InputProblem } from '../../../core/steps/action-spec.ts';
import {
  isKnown,
  isMap,
  isUnknown,
  listAt,
  mapAt,
  omit,
  textAt,
  type ValueObject,
} from '../../../core/values/value.ts';
import { type InputField, type InputReading, problem, readInput } from '../../kit/inputs.ts';
import { actionNamed } from '../actions.ts';
import { checkValues } from '../define-kind.ts';
import { isReservedLabel } from '../inputs/labels.ts';
import type { KindDefinition } from '../kind-types.ts';
import { SPEC_LABEL } from '../live-resource.ts';
import { awaitsVariable, VARIABLES } from '../machine/file-variables.ts';
import { ownerOf, ownershipLabels } from '../ownership-labels.ts';
import { withSpec } from '../read/spec.ts';
import { readWithUnchecked } from './unchecked.ts';

function lateFields({ action, desired }: Declaration): readonly InputField[] {
  return actionNamed(action.name).input.filter(({ key }) => !isKnown(desired[key] ?? null));
}

function readLate(declaration: Declaration, desired: ValueObject): InputReading {
  const late = lateFields(declaration);
  const given = Object.fromEntries(late.map(({ key }) => [key, desired[key] ?? null]));
  const { definition } = actionNamed(declaration.action.name);
  const { unchecked = null } = declaration.options;
  const read = (values: ValueObject) => readWithUnchecked({ input: late, definition }, values, { unchecked });
  const { labels } = given;
  if (labels === undefined || isUnknown(labels)) return read(given);
  // No input may have infra's own labels. In a map that another resource gave, they are that resource's ownership
  // labels.
  const own = isMap(labels) ? omit(labels, Object.keys(labels).filter(isReservedLabel)) : labels;
  const reading = read({ ...given, labels: own });
  const marked = { ...mapAt(reading.values, 'labels'), ...ownershipLabels(ownerOf(declaration)) };
  return { ...reading, values: { ...reading.values, labels: marked } };
}

export function validateResolved(declaration: Declaration, desired: ValueObject): readonly InputProblem[] {
  const { definition, verb } = actionNamed(declaration.action.name);
  const { values, problems, isPartial } = readLate(declaration, desired);
  if (problems.length > 0 || isPartial || definition === null || verb !== 'ensure') return problems;
  const { peers } = definition;
  if (peers !== undefined && namesSteps(definition, values)) {
    const detail = `A result can't name a step in "${peers.input}": the order of the steps is fixed before they run.`;
    return [problem([peers.list], detail, 'STATIC_REQUIRED', `Give "${peers.field}" instead.`)];
  }
  const options = Object.entries(declaration.options).filter(([key]) => definition.options.includes(key));
  return checkValues(definition, { ...complete(declaration, desired), ...Object.fromEntries(options) });
}

/**
 * Normalises inputs that were unknown as if they had been literals, so that the fact of an apply equals the next plan's
 * desired state.
 */
export function complete(declaration: Declaration, desired: ValueObject): ValueObject {
  const isLeftOut = ({ key, read }: InputField) =>
    desired[key] == null || (desired[key] === '' && read('', []).problems.length > 0);
  const leftOut = lateFields(declaration).flatMap((field) => (isLeftOut(field) ? field.key : []));
  const given = omit(desired, leftOut);
  const defaults = Object.entries(actionNamed(declaration.action.name).definition?.input.defaults?.(given) ?? {});
  return withSpec(declaration, {
    ...given,
    ...Object.fromEntries(defaults.filter(([key]) => leftOut.includes(key))),
    ...readLate(declaration, desired).values,
  });
}

export function defer({ action }: Declaration, desired: ValueObject, input: ValueObject): ValueObject {
  const { input: fields, definition } = actionNamed(action.name);
  const { labels, ...values } = readInput(fields, input).values;
  // The input names peers by step, but the digest must keep their ids.
  const hasPeers = (key: string) => key === definition?.peers?.list && namesSteps(definition, values);
  const late = Object.entries(values).filter(([key, value]) => key in desired && !isKnown(value) && !hasPeers(key));
  const deferred = { ...desired, ...Object.fromEntries(late) };
  // No other field is derived from a single label.
  if (isUnknown(labels)) return { ...deferred, labels };
  const isSpecKnown =
    late.every(([key]) => definition?.unspecified.includes(key)) &&
    !awaitsVariable(textAt(desired, 'user_data_sha256'), mapAt(values, VARIABLES));
  return isSpecKnown ? deferred : { ...deferred, labels: omit(mapAt(desired, 'labels'), [SPEC_LABEL]) };
}

function namesSteps({ peers }: KindDefinition, values: ValueObject): boolean {
  return peers !== undefined && listAt(values, peers.list).some((item) => isMap(item) && peers.input in item);
}
