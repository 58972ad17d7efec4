// An input that holds another step's result is checked, and given the form of a literal, once that result is known.
import type { Declaration, InputProblem } from '../../../core/steps/action-spec.ts';
import { EXAMPLE_PLACES } from '../../../core/steps/common-keys.ts';
import { isKnown, isUnknown, mapAt, omit, type ValueObject } from '../../../core/values/value.ts';
import { type LinkProblem, readInput } from '../../kit/inputs.ts';
import { actionNamed } from '../actions.ts';
import { strayPaths } from '../definition/folder-paths.ts';
import { displayPath } from '../definition/inputs.ts';
import { shortIdOf } from '../definition/place-keys.ts';

export function validateResolved(declaration: Declaration, desired: ValueObject): readonly InputProblem[] {
  const { action, resource } = actionNamed(declaration.action.name) ?? {};
  const stray = declaration.action.kind === 'delete' ? [] : strayPaths(desired, resource?.placeKey);
  if (stray.length > 0) return stray;
  if (action?.reparse !== undefined)
    return action
      .reparse(desired)
      .problems.filter(({ isDoubt }) => !isDoubt)
      .map((problem) => withLateNameHint(problem, declaration, desired));
  const certain = readLate(declaration, desired).problems.filter(({ isFormat }) => !isFormat);
  if (certain.length > 0) return certain;
  const given = complete(declaration, desired);
  // The limits on a member depend on the resource and the condition.
  const ofGrant = declaration.action.isGrant && !isKnown(declaration.desired['member'] ?? null) && isKnown(given);
  const ofMember = ofGrant ? (action?.check?.(given).filter(({ isFormat }) => !isFormat) ?? []) : [];
  if (ofMember.length > 0) return ofMember;
  return Object.entries(resource?.lateFormats ?? {}).flatMap(([field, format]) =>
    lateTexts(field, declaration.desired, given).flatMap(({ path, key, text }): readonly InputProblem[] => {
      const wrong = format(text, key);
      return wrong === null ? [] : [{ path, code: 'INVALID_VALUE', ...wrong }];
    }),
  );
}

/** A name that was taken for a full one has turned out short. It is too late for the keys in `defaults`. */
function withLateNameHint(problem: LinkProblem, declaration: Declaration, desired: ValueObject): InputProblem {
  const isShort = isUnknown(declaration.desired['name']) && shortIdOf(desired['name']) !== null;
  if (!isShort || !problem.missing?.includes('project')) return problem;
  const hint = `write project: ${EXAMPLE_PLACES.project} in the input, because a name that starts with this result takes none from defaults`;
  return { ...problem, hint };
}

export function complete(declaration: Declaration, desired: ValueObject): ValueObject {
  const { action, resource } = actionNamed(declaration.action.name) ?? {};
  const reparsed = action?.reparse?.(desired);
  if (reparsed !== undefined) return reparsed.desired;
  const { keys, values } = readLate(declaration, desired);
  const leftOut = keys.filter((key) => !(key in values));
  // A grant's kind has the last word, because its URN is made of these values.
  const normalized = declaration.action.isGrant ? resource?.normalize?.(desired) : {};
  return keys.length === 0 ? desired : { ...omit(desired, leftOut), ...values, ...normalized };
}

function readLate(declaration: Declaration, desired: ValueObject) {
  const fields = actionNamed(declaration.action.name)?.action.input ?? [];
  const late = fields.filter(({ key }) => !isKnown(declaration.desired[key] ?? null));
  const keys = late.map(({ key }) => key);
  return { keys, ...readInput(late, Object.fromEntries(keys.map((key) => [key, desired[key] ?? null]))) };
}

/** The string in a field, or in each entry for `labels.*`, if it was still unknown when the steps were linked. */
function lateTexts(field: string, linked: ValueObject, desired: ValueObject) {
  if (field.endsWith('.*')) {
    const map = field.slice(0, -'.*'.length);
    return Object.entries(mapAt(desired, map)).flatMap(([key, text]) =>
      typeof text === 'string' && typeof mapAt(linked, map)[key] !== 'string' ? { path: [map, key], key, text } : [],
    );
  }
  const text = desired[field];
  if (typeof text !== 'string' || typeof linked[field] === 'string') return [];
  // A path of display names is checked when it is looked up.
  return displayPath(text) === null ? [{ path: [field], key: field, text }] : [];
}
