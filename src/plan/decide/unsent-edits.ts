// Names the edits of a step that its plan does not carry out.
import { quoteArgument } from '../../core/advice.ts';
import { differencesOf, isModifier } from '../../core/changes/differences.ts';
import {
  editsBetween,
  type InputEdit,
  LEFT_AS_IT_IS,
  touches,
  type Unsent,
  USED_AT_CREATION,
} from '../../core/changes/edits.ts';
import { type Diagnostic, diagnostic, shortList } from '../../core/diagnostics.ts';
import type { ChangeKind } from '../../core/documents/plan.ts';
import { groupBy } from '../../core/graph.ts';
import { claimsOn, type Owned, withOwnProtection } from '../../core/log/fold.ts';
import { memberAt } from '../../core/paths.ts';
import { hideLike } from '../../core/secrets/secret-places.ts';
import { reasonText } from '../../core/steps/hold.ts';
import type { ComparedResource } from '../../core/steps/resource.ts';
import { displayObject, jsonEquals } from '../../core/values/value.ts';
import { newestEntry } from '../facts/step-facts.ts';
import { positionOf } from '../prepare/references.ts';
import type { PlannedStep } from '../step-run.ts';

/** Any other change sends the whole step, or says itself why it sends nothing. */
const COMPARING: readonly ChangeKind[] = ['none', 'update', 'move', 'undelete'];

const WITHOUT_REQUEST: Unsent = {
  reason: 'The update has no request to send for it.',
  remedy: 'A revision sends a secret again only if the step declares one.',
};

/** The diagnostics name paths and never values, so that they can't print a secret. */
export function unsentEdits(run: PlannedStep): readonly Diagnostic[] {
  if (run.kind !== 'ensure' || run.urn === null || run.observation === null) return [];
  const entry = newestEntry(run);
  const claims = claimsOn(entry === null ? undefined : withOwnProtection(entry, run.ownership.model));
  const claim = claims.find(({ stack }) => stack === run.stack);
  if (claim !== undefined) return [...unsentInputs(run, claim), ...unchangedProtection(run, claim.protect, entry)];
  // Protection outlives its resource, and holds for the next one of that name.
  const isNew = entry === null && run.item.held === null;
  return isNew ? unchangedProtection(run, run.ownership.model.protection.get(run.urn), null) : [];
}

function unsentInputs(run: PlannedStep, claim: Owned): readonly Diagnostic[] {
  const { live, item, desired } = run;
  // A fact without a step is another tool's, and has other keys.
  if (live === null || claim.step === null || item.reconcile === 'adopt' || !COMPARING.includes(run.change)) return [];
  const declared = displayObject(desired);
  if (jsonEquals(claim.lastDesired, declared) || live.asRecorded !== undefined) return [];
  const unsent = editsBetween(hideLike(claim.lastDesired, [declared]), desired).flatMap((edit) => {
    const why = live.whyUnsent === undefined ? byFieldRules(run, live, claim, edit) : live.whyUnsent(edit);
    return why === null ? [] : [{ edit, why }];
  });
  return [...groupBy(unsent, ({ why }) => why.reason).values()].flatMap((same) => {
    const [first] = same;
    if (first === undefined) return [];
    const detail = `${shortList(same.map(({ edit }) => writtenPath(edit)))}: ${first.why.reason}`;
    const source = positionOf(item.step, keyInStep(first.edit));
    return diagnostic('EDIT_NOT_SENT', detail, { hint: hintFor(run, first.why), source });
  });
}

/** For a kind that compares its fields by `Declaration.fields`, and so every declared field but the `identity` ones. */
function byFieldRules(run: PlannedStep, { change }: ComparedResource, claim: Owned, edit: InputEdit): Unsent | null {
  const { declaration, catalogue, spec } = run.item;
  const [field = ''] = edit.keys;
  const rule = declaration.fields[field];
  const isDisplaced =
    !(field in run.desired) && catalogue.alternativesTo?.(spec.resourceType, field).some((key) => key in run.desired);
  if (isDisplaced || isModifier(field)) return null;
  // Under another URN the step names the same resource in another way.
  if (rule === 'identity') return claim.urn === run.urn ? USED_AT_CREATION : null;
  if (run.change === 'update' && run.requests.length === 0 && field in change.diff) return WITHOUT_REQUEST;
  // The keys that leave a merged map are removed.
  if (edit.after !== null || rule === 'merged' || touches(edit, differencesOf(change))) return null;
  const isEmptyAnyway = field in change.before && !memberAt(change.before, edit.keys);
  return isEmptyAnyway ? null : LEFT_AS_IT_IS;
}

function writtenPath({ keys }: InputEdit): string {
  return keys
    .map((key) => (/^\d+$/.test(key) ? `[${key}]` : `.${key}`))
    .join('')
    .replace(/^\.@?/, '');
}

function keyInStep({ keys, field }: InputEdit): string {
  return isModifier(field) ? keys.join('.').slice(1) : `input.${keys.join('.')}`;
}

function hintFor({ address, item, live }: PlannedStep, { remedy }: Unsent): string {
  const replacing = `To create the resource again with it, plan with --replace ${quoteArgument(address)}.`;
  const apply = item.held === null ? 'An apply' : 'Once the step is not held, an apply';
  return `${remedy ?? live?.insteadOfReplacement ?? replacing} ${apply} records the edit, which ends this warning.`;
}

/** `applied` is the stack's `protect` in the log. Only a step that states another value, and is not held, changes it. */
function unchangedProtection(run: PlannedStep, applied: boolean | undefined, entry: Owned | null): Diagnostic[] {
  const { step, held } = run.item;
  if (step.protect === (applied ?? null)) return [];
  if (step.protect !== null) {
    if (held === null) return [];
    const detail = `protect: ${step.protect} is not recorded, because the step is held (${reasonText(held)}).`;
    const hint = 'Apply the step with reconcile: enforce, and without dry_run.';
    return [diagnostic('PROTECTION_UNCHANGED', detail, { hint, source: positionOf(step, 'protect') })];
  }
  const detail = applied
    ? 'The step has no "protect", but the log has protect: true. The protection holds until protect: false is applied.'
    : 'The step has no "protect", but the log has protect: false. The resource is not protected until protect: true is applied.';
  const noWayBack = isProtectedByDefault(run) ? ' No setting brings back the default protection.' : '';
  const hint = `Write protect: ${applied} to keep that, or apply protect: ${!applied}.${noWayBack}`;
  // A stack inherits the protection of one that gives up its claim, without any edit of its own.
  const mayBeInherited = (entry?.sharing?.former.length ?? 0) > 0;
  const severity = !mayBeInherited && (applied || isProtectedByDefault(run)) ? 'warning' : 'note';
  return [diagnostic('PROTECTION_UNCHANGED', detail, { hint, severity })];
}

function isProtectedByDefault({ ownership, item, urn, live }: PlannedStep): boolean {
  if (ownership.isDisposable(urn ?? '')) return false;
  return ownership.hasTrait(item.spec, 'protectedByDefault') || ownership.holdsData(item.spec, live?.resource);
}
