// Rules 3, 4 and 7, judged by a plan.
import type { Plan, PlannedStep } from '@stateless-infra/infra';
import { liveForm } from '../kinds/kind.ts';
import { isSpoke } from '../kinds/roles.ts';
import type { Declared } from '../playbooks.ts';
import { isSame, valueAt } from '../values.ts';
import type { Exchange } from '../world/things.ts';
import { judgeUndoOfAccepted, type OwnedStep } from './adoptions.ts';
import { isOpen, judgePlannedEdits, undoesOpenEdit } from './edits.ts';
import type { Applied, Ledger } from './ledger.ts';
import { asksForReplacement, judgeListedEdits } from './replacements.ts';
import { lagsBehindDelete, NOT_AS_DECLARED } from './reports.ts';
import {
  Breach,
  type Command,
  declaredLabel,
  hasCode,
  isByAuthority,
  isCreateOnly,
  liveValueOf,
  namesField,
  namesOpenIntent,
  shownFields,
  stepsOf,
  thingsLabelled,
  WRITING_CHANGES,
} from './seen.ts';

/** The first step that keeps a plan from being clean. */
export function pendingStep(plan: Pick<Plan, 'steps'> | null): PlannedStep | undefined {
  return stepsOf(plan).find(
    ({ change, held }) => change === 'blocked' || (WRITING_CHANGES.includes(change) && held === null),
  );
}

/** For a plan without targets, whose reads all succeeded. */
export function judgeEdits(
  ledger: Ledger,
  { argv, document, declared, deleteSteps, things, stack, exchanges, isOptedOut }: Command<Plan>,
  history: readonly Exchange[],
): void {
  if (!document?.steps) return;
  // An earlier run may have closed the intent of a lost delete, because its read lagged too.
  const outlastsLostDelete = ({ resource_id: id }: PlannedStep) =>
    id !== null &&
    history.some(({ fate, request }) => fate === 'lost' && /delete/i.test(request) && request.includes(id)) &&
    exchanges.some(({ answer }) => answer.includes(id)) &&
    ledger.tally.excuse('planned steps', 'a read that lags behind an interrupted delete');
  const isByWords = (address: string) =>
    declared.some((one) => one.address === address && asksForReplacement(ledger, stack, one));
  const prunes = argv.includes('--prune') || !isOptedOut;
  const isAskedFor = ({ change, address }: PlannedStep) =>
    (change !== 'replace' || argv.includes('--replace') || isByWords(address)) &&
    (change !== 'delete' || prunes || deleteSteps.some((one) => one.address === address));
  const unasked = document.steps.find((step) => !isAskedFor(step) && !isByAuthority(step, declared));
  if (unasked !== undefined) throw new Breach(2, 'a plan deletes or replaces unasked', unasked.address);
  ledger.tally.count('planned steps', declared.length);
  for (const one of declared) {
    const step = document.steps.find(({ address }) => address === one.address);
    if (step === undefined) throw new Breach(4, 'a step is missing from the plan', one.address);
    const labelled = thingsLabelled(things, declaredLabel(one));
    const thing = things.get(step.resource_id ?? '') ?? labelled[0];
    if (one.kind.type === null || !['none', 'update'].includes(step.change)) continue;
    // The contents of a deleted project come back with it.
    const isRestored = document.steps.some(
      ({ address, change }) => change === 'undelete' && step.depends_on.includes(address),
    );
    if (
      thing === undefined &&
      !isRestored &&
      step.change === 'none' &&
      !hasCode(step, ...NOT_AS_DECLARED) &&
      !lagsBehindDelete(ledger, 'planned steps', step) &&
      !outlastsLostDelete(step)
    )
      throw new Breach(4, 'a missing resource is called as declared', one.address);
    for (const field of thing === undefined ? [] : one.kind.mutableFields) {
      const wanted = liveForm(field, valueAt(one.step, `input.${field.input}`));
      const differs = wanted !== undefined && !isSame(liveValueOf(thing, field), wanted) && !isOpen(step, field, one);
      if (differs && !isCreateOnly(one.step, field.input) && !namesField(shownFields(step), field.input))
        throw new Breach(4, 'the plan does not show a field that differs', `${one.address} ${field.input}`);
    }
    if (thing !== undefined) judgePlannedEdits(ledger, { stack, declared: one, step, thing });
    const applied = ledger.applied.get(`${stack} ${declaredLabel(one)}`);
    if (applied === undefined || thing === undefined || applied.biography !== ledger.biographyOf(thing)) continue;
    const owned = { declared: one, applied, step, thing };
    judgeUnseenEdits(ledger, owned);
    judgeProtectionEdit(ledger, owned);
    judgeListedEdits(ledger, owned);
    judgeUndoOfAccepted(ledger, owned);
  }
}

/** No read shows these edits, so the playbook that was applied is the only witness. */
function judgeUnseenEdits({ tally }: Ledger, { declared, applied, step, thing }: OwnedStep): void {
  // An adoption leaves a rotation pending.
  const { revision } = (applied.biography.lastApplies.get(applied.stack) ?? applied).step;
  const isEdited = (path: string) => valueAt(declared.step, path) !== valueAt({ ...applied.step, revision }, path);
  const isLive = (input: string) => isSame(valueAt(declared.step, `input.${input}`), valueAt(thing.fields, input));
  const createOnly = declared.kind.mutableFields.filter(
    ({ input }) => [declared, applied].every((one) => isCreateOnly(one.step, input)) && !isLive(input),
  );
  const paths = [
    'revision',
    ...(declared.kind.unseen?.slice(0, 1) ?? []),
    ...createOnly.map(({ input }) => `input.${input}`),
  ];
  const dropped = (paths as string[]).find((path) => isEdited(path) && valueAt(declared.step, path) !== undefined);
  if (dropped === undefined || step.change !== 'none' || hasCode(step, 'EDIT_NOT_SENT', 'EDIT_OPEN')) return;
  if (undoesOpenEdit(applied, { declared, thing }, dropped)) return;
  const isRecorded = step.record !== null && [...applied.biography.writers].some((one) => one !== applied.stack);
  if (!isRecorded) throw new Breach(4, 'an edit is neither sent nor named', `${declared.address} ${dropped}`);
  tally.excuse('planned steps', 'a resource that stacks share');
}

function judgeProtectionEdit({ tally }: Ledger, { declared, applied, step }: OwnedStep): void {
  if (step.change !== 'none' || step.record !== null) return;
  const isExcused = (isShared: boolean) => isShared && tally.excuse('planned steps', 'a resource that stacks share');
  const wasLifted = applied.step['protect'] === true && declared.step['protect'] !== true;
  if (wasLifted && !hasCode(step, 'PROTECTION_UNCHANGED') && !isExcused(applied.biography.knownTo.size > 1))
    throw new Breach(4, 'an edit of the protection is neither recorded nor named', declared.address);
  if (hasLostRelease(declared, applied) && !isExcused(declared.name.endsWith('all')))
    throw new Breach(4, 'the plan does not record the end of a protect: false', declared.address);
}

/** A module's own `protect: false` lifts nothing. */
function hasLostRelease({ step, kind }: Declared, applied: Applied): boolean {
  const wasReleased = applied.step['protect'] === false && !applied.address.includes('/');
  return kind.holdsData === true && wasReleased && step['protect'] === undefined && step['reconcile'] !== 'report';
}

/** Rule 7, for two plans of one stack around a command of another. Only an output changes what it declares. */
export function judgeBystander(ledger: Ledger, before: Command<Plan>, after: Command<Plan>): void {
  const { tally } = ledger;
  if (!isSame(before.published, after.published) && after.declared.some(({ reads }) => reads?.length)) return;
  const sharesAny = after.declared.some(({ name, kind }) => name.endsWith('all') || isSpoke(kind));
  for (const now of stepsOf(after.document)) {
    const then = stepsOf(before.document).find(({ address }) => address === now.address);
    if (then === undefined) continue;
    tally.count('steps of a bystander');
    const [was, is] = [then, now].map(({ input, change, diff }) => JSON.stringify([input, change, diff]));
    if (was === is) continue;
    // Once the other stack gives up its claim, the prune of a shared resource deletes it.
    const isShared = sharesAny || [...ledger.labelsOf(now.urn)].some((label) => label.endsWith('all'));
    if (isShared && JSON.stringify(then.input) === JSON.stringify(now.input))
      tally.excuse('steps of a bystander', 'a resource that stacks share');
    else if ([then, now].some(changesWithTime) || awaitsRecover(after, now))
      tally.excuse('steps of a bystander', 'a step that changes with time');
    else
      throw new Breach(
        7,
        "a command of one stack changed another stack's plan",
        `${after.stack} ${now.address}: ${was} → ${is}`,
      );
  }
}

/** A held prune leaves an interrupted request to `recover`, and the plan says so. */
function awaitsRecover({ document }: Command<Plan>, { urn, held }: PlannedStep): boolean {
  const isNamed = document?.diagnostics.some((one) => one.code === 'OPEN_INTENT' && one.urn === urn) === true;
  return held !== null && isNamed;
}

function changesWithTime(step: PlannedStep): boolean {
  const isStarting = step.diagnostics.some(({ code, detail }) => code === 'NOT_READY' && !detail.includes('`until`'));
  const isUnderWay = namesOpenIntent(step, 'may still be running') || isStarting;
  return step.change === 'blocked' || step.unknown.length > 0 || isUnderWay;
}
