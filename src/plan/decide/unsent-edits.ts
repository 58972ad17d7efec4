// Warns of edits to a step that its plan will not send to the cloud, such as a new value for a field that only a create
// uses.

import { PROTECT, RELEASE, stepEdit } from '../../core/advised-edits.ts';
import { differencesOf, isModifier } from '../../core/changes/differences.ts';
import {
  editsBetween,
  type InputEdit,
  LEFT_AS_IT_IS,
  touches,
  type Unsent,
  USED_AT_CREATION,
} from '../../core/changes/edits-since-apply.ts';
import { advice } from '../../core/command-hints.ts';
import { type Diagnostic, diagnostic, shortList } from '../../core/diagnostics.ts';
import type { ChangeKind } from '../../core/documents/plan.ts';
import { groupBy } from '../../core/graph.ts';
import { claimsOn, type Owned } from '../../core/log/fold.ts';
import { hideLike } from '../../core/secrets/secret-keys.ts';
import type { FieldRule, PresentObservation } from '../../core/steps/action-spec.ts';
import { reasonText } from '../../core/steps/hold-reasons.ts';
import { isPosition, memberAt } from '../../core/value-paths.ts';
import { displayObject, jsonEquals } from '../../core/values/value.ts';
import { isCreate } from '../facts/creation-keys.ts';
import { newestEntry } from '../facts/log-entries.ts';
import { lastAppliedProtect, protectionOfStep } from '../facts/protection-opt-out.ts';
import { withDroppedLabels } from '../facts/step-facts.ts';
import { positionOf } from '../prepare/references.ts';
import type { PlannedStep } from '../step-run.ts';

/**
 * The changes that send only the differing fields, and so may leave an edit out. Any other change sends the whole step,
 * or has its own diagnostic that says why it sends nothing.
 */
const COMPARING: readonly ChangeKind[] = ['none', 'update', 'move', 'undelete'];

const APPLY_HELD = 'Apply the step with reconcile: enforce, and without dry_run.';

const WITHOUT_REQUEST: Unsent = {
  reason: 'The update has no request to send for it.',
  remedy: 'A revision sends a secret again only if the step declares one.',
};

/**
 * The warnings for edits of an ensure step's input or `protect` since its last apply that will have no effect, such as
 * a new value for a field that only a create uses. Empty if the resource was not read. The warnings name field paths
 * and never values, so they can't print a secret.
 */
export function unsentEdits(run: PlannedStep): readonly Diagnostic[] {
  if (run.kind !== 'ensure' || run.urn === null || run.observation === null) return [];
  const entry = newestEntry(run);
  const claims = claimsOn(entry ?? undefined);
  const claim = claims.find(({ stack }) => stack === run.stack);
  if (claim !== undefined) {
    const isEdited = !jsonEquals(claim.lastDesired, run.declared);
    const ofInput = isEdited ? [...unsentInputs(run, claim), ...keptLabels(run)] : [];
    return [...ofInput, ...unchangedProtection(run, entry)];
  }
  // The log keeps a URN's `protect` after its claim ends, and applies it to a resource that a step finds or adopts.
  const isNew = entry === null && run.item.held === null;
  return isNew ? unchangedProtection(run, null) : [];
}

function unsentInputs(run: PlannedStep, claim: Owned): readonly Diagnostic[] {
  const { live, item, desired } = run;
  // A fact that names no step was written by another tool. Its values have other keys, so they can't be compared with
  // the step's.
  if (live === null || claim.step === null || item.reconcile === 'adopt' || !COMPARING.includes(run.change)) return [];
  if (live.asRecorded !== undefined) return [];
  const declared = displayObject(desired);
  const unsent = editsBetween(hideLike(claim.lastDesired, [declared]), item.revert ? run.declared : desired).flatMap(
    (edit) => {
      const why = live.whyUnsent === undefined ? byFieldRules(run, live, claim, edit) : live.whyUnsent(edit);
      return why === null ? [] : [{ edit, why }];
    },
  );
  return [...groupBy(unsent, ({ why }) => why.reason).values()].flatMap((same) => {
    const [first] = same;
    if (first === undefined) return [];
    const detail = `${shortList(same.map(({ edit }) => writtenPath(edit)))}: ${first.why.reason}`;
    const source = positionOf(item.step, keyInStep(first.edit));
    return diagnostic('EDIT_NOT_SENT', detail, { ...waysFor(run, first.why), source });
  });
}

/** Warns of live labels that have left the step, if this run does not remove them. Only `exec` leaves them. */
function keptLabels(run: PlannedStep): readonly Diagnostic[] {
  const { live, item } = run;
  if (live === null || item.reconcile !== 'enforce' || !COMPARING.includes(run.change)) return [];
  const isKept = ([path, rule]: [string, FieldRule]) => {
    const [map = '', ...key] = path.split('.');
    const isLive = memberAt(live.change.before, [map, key.join('.')]) !== undefined;
    return rule === 'dropped' && item.declaration.fields[path] !== rule && isLive;
  };
  const kept = Object.entries(withDroppedLabels(run).fields).filter(isKept);
  if (kept.length === 0) return [];
  const detail = `${shortList(kept.map(([path]) => path))}: exec removes no label, and no later apply will once this step has run.`;
  return [diagnostic('EDIT_NOT_SENT', detail, { hint: "Remove it with the cloud's own tools." })];
}

/**
 * Says why the plan does not send `edit`, a change of the step's input since its last apply, or returns null if the
 * edit is sent or needs no request. For example, a field that was removed from the step keeps its live value. This is
 * the default for kinds without their own `whyUnsent`.
 */
function byFieldRules(
  run: PlannedStep,
  { change, undeclared, unsentFields }: PresentObservation,
  claim: Owned,
  edit: InputEdit,
): Unsent | null {
  const { declaration, catalogue, spec } = run.item;
  const [field = ''] = edit.keys;
  if (unsentFields?.[field] !== undefined) return unsentFields[field];
  const rule = declaration.fields[field];
  const isDisplaced =
    !(field in run.desired) &&
    catalogue.updates.alternativesTo(spec.resourceType, field).some((key) => key in run.desired);
  if (isDisplaced || isModifier(field)) return null;
  // An edited identity field has no effect if the URN stays the same. If the URN changed, the step only names the same
  // resource in another way.
  if (rule === 'identity') return claim.urn === run.urn ? USED_AT_CREATION : null;
  if (run.change === 'update' && run.requests.length === 0 && field in change.diff) return WITHOUT_REQUEST;
  // No warning for a field that has a new value, or that the diff touches. Nor for a key that left a merged map such as
  // `labels`, because the update removes that key.
  if (edit.after !== null || rule === 'merged' || touches(edit, differencesOf(change))) return null;
  const found = undeclared?.(displayObject(run.desired));
  if (edit.before === false && found?.onUnlessSet?.includes(field)) return LEFT_AS_IT_IS;
  // `before` may have only the declared keys of a map.
  const setting = found?.settings.find(({ path }) => path === edit.field);
  const isEmptyAnyway = field in change.before && !(memberAt(change.before, edit.keys) ?? setting?.value);
  return isEmptyAnyway ? null : LEFT_AS_IT_IS;
}

function writtenPath({ keys }: InputEdit): string {
  return keys
    .map((key) => (isPosition(key) ? `[${key}]` : `.${key}`))
    .join('')
    .replace(/^\.@?/, '');
}

function keyInStep({ keys, field }: InputEdit): string {
  return isModifier(field) ? keys.join('.').slice(1) : `input.${keys.join('.')}`;
}

function waysFor({ item }: PlannedStep, { remedy, editsStep }: Unsent) {
  const apply = item.held === null ? 'An apply' : 'Once the step is not held, an apply';
  const hint = `${apply} records the edit, which ends this warning.`;
  if (editsStep && item.step.module?.isShipped) return { hint };
  return remedy === undefined
    ? { hint, replacement: { lead: 'If the edit must take effect,' } }
    : { hint: `${remedy} ${hint}` };
}

/**
 * Warns if the step's `protect` differs from the stack's value in the log, and this plan won't change the
 * log. That happens when the step is held, or when `protect` was removed from the step: deleting the line `protect:
 * true` does not lift the protection.
 */
function unchangedProtection(run: PlannedStep, entry: Owned | null): Diagnostic[] {
  const { step, held } = run.item;
  const applied = lastAppliedProtect(run);
  if (step.protect === applied || (step.protect === null && isCreate(run))) return [];
  if (step.protect !== null) {
    if (held === null) return [];
    const detail = `protect: ${step.protect} is not recorded, because the step is held (${reasonText(held)}).`;
    return [diagnostic('PROTECTION_UNCHANGED', detail, { hint: APPLY_HELD, source: positionOf(step, 'protect') })];
  }
  if (!applied) return held === null ? [] : [lastingOptOut(run)];
  const detail =
    'The step has no "protect", but the log has protect: true. The protection holds until protect: false is applied.';
  const wayBack = protectionOfStep(run).hasDefault ? ' A further apply without it brings back the default.' : '';
  const hint = advice`Write ${stepEdit(PROTECT)} to keep that, or apply ${stepEdit(RELEASE)}.${wayBack}`;
  // If another stack gave up its claim, this stack may have inherited its `protect` without any edit. That is worth
  // only a note.
  const mayBeInherited = (entry?.sharing?.former.length ?? 0) > 0;
  return [diagnostic('PROTECTION_UNCHANGED', detail, { hint, severity: mayBeInherited ? 'note' : 'warning' })];
}

/** Warns that the logged `protect: false` lasts, although the held step no longer has it. */
function lastingOptOut(run: PlannedStep): Diagnostic {
  const detail = 'The step has no "protect", but the log has protect: false. That lasts while the step is held.';
  const severity = protectionOfStep(run).hasDefault ? 'warning' : 'note';
  return diagnostic('PROTECTION_UNCHANGED', detail, { hint: APPLY_HELD, severity });
}
