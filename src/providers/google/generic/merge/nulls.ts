// A declared `null` asks for the value that a create without the field would give. Where no table has that value, the
// log remembers Google's answer.
import { fingerprint } from '../../../../core/changes/baseline.ts';
import type { SettledNull } from '../../../../core/log/facts.ts';
import { isRelated, withoutPositions } from '../../../../core/value-paths.ts';
import { canonicalJson, isJsonObject, type JsonObject } from '../../../../core/values/value.ts';
import { defaultAt, isEmpty } from '../model/defaults.ts';
import { profileOf } from '../model/profile.ts';
import {
  hasZeroForDefault,
  hasZeroOfOwn,
  isAtDefault,
  isClearedByMember,
  isOpenDefault,
  valueToClear,
} from './clears.ts';
import {
  changed,
  childNode,
  type FieldNode,
  isAsApplied,
  isChanged,
  isSentBack,
  kept,
  type Merged,
  type MergeInput,
  type MergeNote,
} from './field-node.ts';
import { isAbsent, isGuard } from './scalars.ts';

/** For an object that is cleared member by member: a `null` for each of them. Null for any other field. */
export function membersToClear(input: MergeInput, node: FieldNode): JsonObject | null {
  const { field, live } = node;
  if (!isJsonObject(live) || node.isAssumed || !isClearedByMember(node)) return null;
  const isCleared = (member: FieldNode) =>
    member.live === undefined
      ? hasZeroForDefault(member)
      : isSentBack(member.field) &&
        !profileOf(member.field).outputOnly &&
        !isGuard(member.field) &&
        (member.applied != null || (!member.field.isNewer && input.canClear(member)));
  const keys = [...new Set([...field.writableKeys, ...Object.keys(live)])].filter((key) =>
    isCleared(childNode(node, key)),
  );
  return keys.length === 0 ? null : Object.fromEntries(keys.map((key) => [key, null]));
}

/** `plain` is the result of comparing the live value with no value. */
export function mergeNull(input: MergeInput, node: FieldNode, plain: Merged): Merged {
  const { field, live, path } = node;
  if (node.isAssumed || node.isElement || field.rules.update.derived?.[field.path] !== undefined) return plain;
  const usual = defaultAt(node)?.value ?? null;
  const isZero = hasZeroForDefault(node, node.applied != null && isEmpty(node.applied));
  const isOld = memoryAt(input, node).length === 0 && isAsApplied(input, node, null);
  // A fact without this note has a `null` that may never have been sent.
  const enforced: MergeNote[] = isEmpty(usual) ? [] : [{ kind: 'null', value: { path } }];
  if (!isChanged(plain) && !isZero && !clearsZero(input, node, isOld)) {
    const isDefaultShown = !isAbsent(live, field) && isAtDefault(node);
    return isDefaultShown ? staying(node, plain, enforced) : { ...plain, findings: [...plain.findings, ...enforced] };
  }
  if (isAtDefault(node) && !(node.applied != null && isOpenDefault(node))) return staying(node, plain, enforced);
  const settled = settledAnswer(input, node, plain);
  if (settled !== null) return settled;
  if (isIgnored(input, node)) return staying(node, plain, []);
  if (isZero && isOld && !isChanged(plain)) {
    const actual = live ?? (usual === true ? false : typeof usual === 'number' ? 0 : null);
    return staying(node, plain, [{ kind: 'only recorded', path, declared: null, actual, usual }]);
  }
  // An element that is only tried for a pair has no history.
  if (isZero && isTried(node) && !isChanged(plain)) return plain;
  const value = valueToClear(node);
  const findings = [{ ...changed(node, plain.seen, value), isNull: true }, ...enforced];
  return { ...plain, next: value, managed: value ?? null, findings };
}

/** For a zero that Google takes for "the default". `plain` is the result of comparing the live value with it. */
export function mergeZeroAsDefault(input: MergeInput, node: FieldNode, plain: Merged): Merged {
  if (!isChanged(plain)) return plain;
  if (isAtDefault(node)) return staying(node, plain, []);
  const findings = plain.findings.map((one) => (one.kind === 'changed' ? { ...one, isNull: true } : one));
  return settledAnswer(input, node, plain) ?? { ...plain, findings };
}

/** A returned `0` without a known default is cleared once, when the step gains its `null`. */
function clearsZero(input: MergeInput, node: FieldNode, isOld: boolean): boolean {
  if (!hasZeroOfOwn(node) || node.field.isNewer || isOld || isTried(node) || !input.canClear(node)) return false;
  return input.emptyValues !== null || node.applied != null;
}

/** Null unless the live value is Google's answer to the `null`, as whatever a create has brought is. */
function settledAnswer(input: MergeInput, node: FieldNode, plain: Merged): Merged | null {
  const answer = answerOf(plain.seen ?? null);
  // A machine gets another ephemeral address at each start.
  const mayMove = profileOf(node.field).moved !== undefined && node.live !== undefined;
  const isSettled = (one: SettledNull) => one.answer === answer || (one.answer !== undefined && mayMove);
  if (!input.isCreated && !memoryAt(input, node).some(isSettled)) return null;
  return staying(node, plain, [{ kind: 'null', value: { path: node.path, answer } }]);
}

/** `shown` is a live value without its secrets. */
export function answerOf(shown: unknown): string {
  return fingerprint(canonicalJson(shown));
}

function memoryAt({ nulls }: MergeInput, node: FieldNode): readonly SettledNull[] {
  const isTriedAlone = isTried(node);
  return nulls.filter(({ path }) => (isTriedAlone ? withoutPositions(path) === node.field.path : path === node.path));
}

/** Whether the node is inside an element that is compared alone, to find its live partner. */
function isTried({ outer, isElement }: FieldNode): boolean {
  return outer === undefined ? isElement === true : isTried(outer);
}

function isIgnored(input: MergeInput, node: FieldNode): boolean {
  const isEdited = !input.isWritten && !isAsApplied(input, node, null);
  return !isEdited && input.ignoredClears.some(({ keys }) => isRelated(keys.join('.'), node.keys.join('.')));
}

/** Another change of the same object sends the live value back. */
function staying(node: FieldNode, { seen }: Merged, findings: readonly MergeNote[]): Merged {
  return { ...kept(node, findings), seen };
}
