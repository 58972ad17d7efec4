// Values that Google derives from another field. Sent back beside a new source, they would belong to the old one.

import { fingerprint, PRESENT } from '../../../../core/changes/baseline.ts';
import { isAtOrBelow, type Keys, memberAt, withValue } from '../../../../core/value-paths.ts';
import { type Json, jsonEquals, memberOf, objectOf, omit, onceWeakly } from '../../../../core/values/value.ts';
import { asksForDefault } from '../model/defaults.ts';
import type { Derivation, Rules } from '../model/kind-rules.ts';
import {
  type Changed,
  childNode,
  type FieldNode,
  type Merged,
  type MergeInput,
  type MergeNote,
  ofKind,
  shownLive,
} from './field-node.ts';
import { isLetGo, wasApplied } from './undeclared.ts';

/** A rule, seen from the innermost object that has both its field and its source. */
interface PlacedRule extends Derivation {
  readonly object: string;
  readonly keys: Keys;
  readonly sourceKeys: Keys;
}

const rulesByObject = onceWeakly((derived: NonNullable<Rules['update']['derived']>) => {
  const placed = Object.entries(derived).map(([path, rule]): PlacedRule => {
    const [keys, sourceKeys] = [path.split('.'), rule.from.split('.')];
    const depth = keys.findIndex((key, at) => key !== sourceKeys[at]);
    const object = keys.slice(0, depth).join('.');
    return { ...rule, object, keys: keys.slice(depth), sourceKeys: sourceKeys.slice(depth) };
  });
  return Map.groupBy(placed, ({ object }) => object);
});

/** A derived field of a resource, before and after the update. */
interface DerivedField {
  readonly rule: PlacedRule;
  readonly node: FieldNode;
  /** The value that Google would derive after the update. */
  readonly next: Json | undefined;
  /** The update's changes of the source. */
  readonly edits: readonly Changed[];
  /** The live value is the one that Google derives from the live source. */
  readonly fitsSource: boolean;
  /** It fits the live source, and not the source after the update. */
  readonly isOutdated: boolean;
}

/** Moves the derived values inside a merged object along with their sources. A declared value stays as declared. */
export function withDerived(input: MergeInput, object: FieldNode, declared: Json, merged: Merged): Merged {
  const { derived } = object.field.rules.update;
  const rules = (derived && rulesByObject(derived).get(object.field.path)) ?? [];
  return rules.reduce((result, rule) => {
    const field = derivedFieldOf(object, result, rule);
    const value = memberAt(declared, rule.keys);
    if (value === undefined) return followSource(input, field, result);
    if (value === null) return asCleared(field, result);
    return asksForDefault(value, field.node.field) ? asDefault(input, field, result) : result;
  }, merged);
}

function derivedFieldOf(object: FieldNode, merged: Merged, rule: PlacedRule): DerivedField {
  const node = rule.keys.reduce<FieldNode>(childNode, object);
  const { live } = node;
  const derivedIn = (side: Json | undefined) => rule.value(sourceIn(side, rule.sourceKeys), objectOf(side));
  const isLive = (value: Json | undefined) =>
    live !== undefined && value !== undefined && (value === live || rule.same?.(value, live) === true);
  const fitsSource = isLive(derivedIn(object.live));
  const next = derivedIn(merged.next);
  const edits = changesOfSource(merged, rule);
  return { rule, node, next, edits, fitsSource, isOutdated: fitsSource && edits.length > 0 && !isLive(next) };
}

/**
 * Gives an undeclared field the value for its new source: a job's new URI also becomes its token's audience. A value
 * that a person has chosen stays, and gets a note if it matched the old source.
 */
function followSource(input: MergeInput, field: DerivedField, merged: Merged): Merged {
  const { rule, node, isOutdated } = field;
  const isCarried = node.live !== undefined && memberAt(merged.next, rule.keys) !== undefined;
  if (!isCarried || isOfStep(input, node)) return merged;
  const about = { path: node.path, source: rule.from };
  const leftBehind: MergeNote[] = isOutdated ? [{ kind: 'left behind', ...about }] : [];
  if (rule.isNeverStored) return withFindings(merged, leftBehind);
  if (isChosenByPerson(input, field)) return withFindings(merged, [{ kind: 'chosen', path: node.path }, ...leftBehind]);
  return isOutdated ? withNextValue(input, field, merged) : merged;
}

/** A declared zero that asks for Google's own value follows its source too. */
function asDefault(input: MergeInput, field: DerivedField, merged: Merged): Merged {
  if (!field.fitsSource) return merged;
  const kept = withLiveValue(field, merged);
  return field.isOutdated ? withNextValue(input, field, kept) : kept;
}

function withNextValue(input: MergeInput, { rule, node, next }: DerivedField, merged: Merged): Merged {
  const about = { path: node.path, source: rule.from };
  const before = shownLive(input, node) ?? null;
  return {
    ...merged,
    next: withMember(merged.next, rule.keys, next),
    managed: withMember(merged.managed, rule.keys, next ?? null),
    findings: [...merged.findings, { kind: 'derived', node, ...about, before, after: next ?? null }],
  };
}

/** A value that a step has applied or left to others has its own rules, whatever it equals. */
function isOfStep(input: MergeInput, node: FieldNode): boolean {
  return node.applied != null || wasApplied(input, node) || isLetGo(input, node);
}

/** A value is a person's if Google would derive another, if the log says so, or if it has changed since the last apply. */
function isChosenByPerson(input: MergeInput, { node, next, edits, fitsSource, isOutdated }: DerivedField): boolean {
  if (!fitsSource || input.memory?.chosen?.includes(node.appliedPath)) return true;
  // Somebody has changed the source, and the value with it. The update puts both back.
  const isUndone = isOutdated && edits.every(isUndo) && fitsBaseline(input, node, next);
  return !fitsBaseline(input, node, node.live) && !isUndone;
}

function withFindings(merged: Merged, findings: readonly MergeNote[]): Merged {
  return { ...merged, findings: [...merged.findings, ...findings] };
}

/** Whether the field had this value after the last apply, as far as the log can tell. */
function fitsBaseline({ memory }: MergeInput, { appliedPath }: FieldNode, value: Json | undefined): boolean {
  if (memory?.baseline === undefined) return true;
  const mark = memory.baseline[appliedPath];
  return mark === PRESENT || mark === value || (typeof value === 'string' && mark === fingerprint(value));
}

function isUndo({ node, after }: Changed): boolean {
  return jsonEquals(node.applied, after);
}

/** `null` asks for Google's own value. If the field has that already, there is nothing to clear. */
function asCleared(field: DerivedField, merged: Merged): Merged {
  const { rule, fitsSource, isOutdated } = field;
  const hasGooglesValue = fitsSource && !isOutdated && !rule.isNeverStored;
  return hasGooglesValue && memberAt(merged.managed, rule.keys) === null ? withLiveValue(field, merged) : merged;
}

function withLiveValue({ rule, node: { path, live } }: DerivedField, merged: Merged): Merged {
  return {
    ...merged,
    next: withMember(merged.next, rule.keys, live),
    findings: merged.findings.filter((one) => one.kind !== 'changed' || one.node.path !== path),
  };
}

function changesOfSource({ findings }: Merged, { from }: PlacedRule): readonly Changed[] {
  return ofKind(findings, 'changed').filter(({ node }) => isAtOrBelow(from, node.field.path));
}

/** A list on the way has to have one element. With several, the source is that list, which no rule takes. */
function sourceIn(value: Json | undefined, keys: Keys): Json | undefined {
  if (Array.isArray(value)) return value.length > 1 ? value : sourceIn(value[0], keys);
  const [key, ...rest] = keys;
  return key === undefined ? value : sourceIn(memberOf(value, key), rest);
}

function withMember(holder: Json | undefined, [key = '', ...rest]: Keys, value: Json | undefined): Json {
  const member = rest.length === 0 ? value : withMember(memberOf(holder, key), rest, value);
  return member === undefined ? omit(objectOf(holder), [key]) : withValue(objectOf(holder), [key], member);
}
