// Google gives some objects to a resource that lacks them, such as a startup probe. A create that has such an object
// gets no member of Google's. So an update that declares it does not carry those members along.
import { type JsonObject, jsonEquals, memberOf, objectOf } from '../../../../core/values/value.ts';
import { defaultAt } from '../model/defaults.ts';
import { profileOf } from '../model/profile.ts';
import { isAtDefault, isDangerousToClear } from './clears.ts';
import { childNode, type FieldNode, isChanged, type Merged, type MergeInput } from './field-node.ts';
import { isLetGo, wasApplied } from './undeclared.ts';

/**
 * The undeclared members that the live object has only because it is Google's own. One whose loss is a danger stays.
 * `merged` is the object's merge with all of them carried along.
 */
export function inheritedMembers(input: MergeInput, object: FieldNode, merged: Merged): readonly string[] {
  const { declared, field, live } = object;
  if (declared === undefined || live === undefined || object.outer === undefined || field.type !== 'object') return [];
  const { isWhole } = profileOf(field);
  const isNewlyDeclared = object.applied === null && input.history?.removals === 'cleared';
  if (isWhole ? !isChanged(merged) : !isNewlyDeclared) return [];
  const undeclared = { ...object, declared: undefined };
  if (!isWhole && !isAtDefault(undeclared)) return [];
  return amountsAndSwitches(objectOf(live)).filter((key) => {
    const [member, usual] = [childNode(object, key), defaultAt(childNode(undeclared, key))];
    if (memberOf(declared, key) !== undefined || wasApplied(input, member) || isLetGo(input, member)) return false;
    const isGoogles = usual?.comesWithHolder === true && jsonEquals(usual.value, member.live);
    return isGoogles && !isAtDefault(member) && input.canClear(member) && !isDangerousToClear(member);
  });
}

/** A string of Google's object, such as a key's algorithm, may be required. */
function amountsAndSwitches(live: JsonObject): readonly string[] {
  return Object.keys(live).filter((key) => live[key] === true || typeof live[key] === 'number');
}
