// What only a replacement can get wrong. Its delete and its create also pass the checks of any other.

import { type Hint, joinHints, mention, quoteArgument, sentence } from '../../core/command-hints.ts';
import { type Diagnostic, diagnostic, isError, resourceList, shortList } from '../../core/diagnostics.ts';
import { isMade, type Owned } from '../../core/log/fold.ts';
import { outermostUse } from '../../core/steps/address.ts';
import { failureOf } from '../../core/steps/readiness.ts';
import { phraseSentence } from '../../core/steps/reason-phrases.ts';
import { displayObject, type Json, jsonEquals, objectOf, referencesIn, textAt } from '../../core/values/value.ts';
import { coOwnersOf } from '../../ownership/claims.ts';
import { takesProtectFalse } from '../../ownership/consent.ts';
import { enclosing } from '../../ownership/containment.ts';
import { type LiveResources, liveFields, readLiveGuards } from '../../ownership/live-protection.ts';
import { isProtected, takesWord, withoutGuard } from '../../ownership/protection.ts';
import type { Placed } from '../../ownership/resource-index.ts';
import { codeOf, type Reason } from '../../ownership/retention-reason.ts';
import { stepNameOf } from '../../ownership/target-selection.ts';
import { useGraph } from '../../ownership/use-graph.ts';
import type { PlanContext } from '../context.ts';
import { hasImmutableEdit } from '../decide/immutable-edit.ts';
import { readAsDeclared } from '../decide/read-without-planning.ts';
import { REPLACE_ON_LASTS, replaceOnLine } from '../decide/replace-on.ts';
import { declaredAlong } from '../declared/in-cascading-deletes.ts';
import { declaredElsewhere, stackOf } from '../declared/in-own-stack.ts';
import { planDeletions } from '../deletion/deletion-planner.ts';
import { wayToKeep } from '../deletion/rename-suggestions.ts';
import { adviseBoth, warmUpOf } from '../deletion/successor-warm-up.ts';
import { emptyingHint } from '../deletion/undeclared-delete-steps.ts';
import { protectionOfStep } from '../facts/protection-opt-out.ts';
import { fullStepName, type PreparedStep } from '../prepare/link-steps.ts';
import type { StepRun } from '../step-run.ts';

/** The errors that forbid the step's replacement: for example, its resource is protected, or other resources need it. */
export async function whyNotReplaced(run: StepRun, context: PlanContext): Promise<readonly Diagnostic[]> {
  const { deletion } = run;
  const owned = run.ownership.entryOf(run.urn ?? '', run.stack);
  if (deletion === null || owned === null) throw new TypeError(`${run.address} replaces no owned resource`);
  const live = await readLiveGuards(run.ownership, [{ owned, open: () => context.open(run.item) }], context.sessionOf);
  const instead = await insteadOfReplacement(context, run);
  // The usual hint of an impossible delete is to give the resource up, but this step stays.
  const ofDelete = deletion.diagnostics
    .filter(isError)
    .map((found) => (found.code === 'UNSUPPORTED' && instead ? { ...found, hint: instead } : found));
  const errors = [
    ...(await whyStays(context, run, owned, { live, dependants: await liveDependants(context, run) })),
    ...(await whyOnlyMoved(context, run, owned)),
    ...whyNotCreatable(run),
    ...whyTiedToId(run),
    ...ofDelete,
  ];
  if (errors.length > 0 || (deletion.change === 'delete' && deletion.held === null)) return errors;
  return [diagnostic('NOT_REPLACEABLE', "The old resource can't be deleted."), ...deletion.diagnostics];
}

/** Those of the errors that the log and the step's own read show, for a step that does not ask for a replacement. */
export async function knownRefusals(context: PlanContext, run: StepRun, owned: Owned): Promise<readonly Diagnostic[]> {
  const live = new Map(run.live === null ? [] : [[run.ownership.keyOf(owned.urn), liveFields(run.live)]]);
  return [...(await whyStays(context, run, owned, { live, dependants: [] })), ...whyTiedToId(run)];
}

type Dependant = Placed & Pick<Owned, 'step'>;

/** The provider's advice, if the cloud rules out the replacement, whatever the log says. */
export async function insteadOfReplacement(
  { sessionOf }: PlanContext,
  { provider, item, desired, live }: StepRun,
): Promise<string | undefined> {
  if (provider === null || live === null) return undefined;
  return await sessionOf(provider).insteadOfReplacement(item.declaration, desired, live);
}

/** Lifting a protection does not help while others need the resource, or the cloud objects. Its error then has no hint. */
async function whyStays(
  context: PlanContext,
  run: StepRun,
  owned: Owned,
  read: { readonly live: LiveResources; readonly dependants: readonly Dependant[] },
): Promise<readonly Diagnostic[]> {
  const retained = await whyRetained(context, run, owned, read.live);
  const needed = whyNeeded(context, run, owned, read.dependants);
  if (needed.length === 0 && (await insteadOfReplacement(context, run)) === undefined) return retained;
  return [...retained.map((found) => ({ ...found, hint: null })), ...needed];
}

function isGrantOn(item: PreparedStep, run: StepRun): boolean {
  return item.spec.isGrant === true && isAbout(item, run);
}

/** Whether a grant's step names the resource of the run. */
export function isAbout({ declaration }: PreparedStep, { address }: StepRun): boolean {
  // If the cloud chooses the resource's name, the grant's `resource` is still a reference to the step, and is not among
  // its `needs`.
  const referenced = referencesIn(declaration.desired['resource'] ?? null).map((ref) => ref.address);
  return [...declaration.needs, ...referenced].includes(address);
}

/**
 * The error if `destroy` would keep `owned`, the resource to replace: for example, it is protected, another stack
 * claims it too, or the stack never created or adopted it. As under `--prune`, a declared container that is
 * protected only by default does not protect the resources inside it.
 */
async function whyRetained(context: PlanContext, run: StepRun, owned: Owned, live: LiveResources) {
  const { prepared } = context;
  const { ownership, address, item } = run;
  const { protect, hasOwnRelease } = item.step;
  const candidates = [{ owned, name: address, step: { protect, hasOwnRelease } }];
  const elsewhere = await declaredElsewhere(context);
  const undeclared = storesWithoutStep(context, owned).filter((store) => elsewhere?.(store) === undefined);
  const { outcomes } = await planDeletions({
    way: 'replacement',
    ownership,
    graph: useGraph(context),
    candidates,
    staying: {
      elsewhere,
      excluded: undeclared,
      declaredAlong: await declaredAlong(context, { candidates, live }),
    },
    live,
    found: prepared.options.includeFound ? 'delete' : 'keep',
  });
  const outcome = outcomes.get(address);
  if (outcome?.kind !== 'keep' && outcome?.kind !== 'release') return [];
  const reason: Reason = outcome.kind === 'keep' ? outcome.reason : { kind: 'shared', why: outcome.why };
  const [store] = undeclared;
  if (reason.kind !== 'contained' || store === undefined) return [refusalFor(context, run, owned, reason)];
  const hint = sentence`No step declares ${mention(store.urn)} any more. ${wayToKeep(context, store) ?? 'Declare it again.'}`;
  return [diagnostic('PROTECTED', destroyWouldKeep(reason), { hint, hasCompleteHint: true })];
}

function destroyWouldKeep({ why }: Reason): Hint {
  return sentence`A replacement deletes the resource, but destroy would keep it: ${phraseSentence(why)}.`;
}

/** The error for a resource that stays for `reason`, with the way past it. */
function refusalFor(context: PlanContext, run: StepRun, owned: Owned, reason: Reason): Diagnostic {
  const { ownership, address, item } = run;
  const detail = destroyWouldKeep(reason);
  // A reason hides those after it, so its hint names their remedies too.
  const lifting = isProtected(withoutGuard(protectionOfStep(run)))
    ? ` In that apply, also give ${quoteArgument(address)} protect: false.`
    : '';
  const flags = `--replace ${quoteArgument(address)}${isMade(owned) ? '' : ' --include-found'}`;
  const isEdited = hasImmutableEdit(run);
  const ways = isEdited && isMade(owned) ? `replace: true in ${placeOfKeys(item)}, or ${flags},` : flags;
  const then = ` Only then can ${ways} delete it and create it again.${emptyingHint(ownership, item)}`;
  if (reason.hint !== undefined) {
    const waiting = isEdited ? ' Leave this edit out of that apply.' : '';
    const hint = joinHints([reason.hint, reason.kind === 'protected' ? waiting + then : ''], '');
    return diagnostic(codeOf(reason), detail, { hint });
  }
  if (reason.kind === 'shared') {
    const takeOvers = coOwnersOf(ownership, owned).map(({ stack }) => `--take-over ${quoteArgument(stack)}`);
    const hint = `Apply with ${takeOvers.join(' ')} --target ${quoteArgument(address)} first, with the step's fields as they are live.${lifting}${then}`;
    return diagnostic('NOT_OURS', detail, { hint });
  }
  if (reason.kind === 'found') {
    const hint = `It is older than this stack, so plan with ${flags}.${emptyingHint(ownership, item)}`;
    return diagnostic('NOT_OURS', detail, { hint });
  }
  if (reason.kind === 'needed')
    return diagnostic('NOT_REPLACEABLE', detail, {
      hint: sentence`It is ${phraseSentence(reason.why)}. ${renameHint(context, run)}`,
    });
  const takesConsent = reason.protection && takesWord(reason.protection, 'replacement', 'own protect: false');
  const way = takesConsent && takesProtectFalse(ownership, owned) ? wayPastDefault(context, run, owned) : null;
  if (way !== null) return diagnostic('PROTECTED', detail, { hint: way, hasCompleteHint: true });
  const undoing = Object.keys(run.live?.change.diff ?? {}).length === 0 ? '' : 'undo this edit and ';
  const hint = `${address} is protected. To replace it, ${undoing}apply protect: false first.${then}`;
  const container = ' Its container needs no change, and stays protected.';
  return diagnostic('PROTECTED', detail, {
    hint: reason.kind === 'contained' ? hint + container : hint,
    hasCompleteHint: true,
  });
}

/** The stack's data stores around `owned` that the run does not declare, such as a secret whose step has been renamed. */
export function storesWithoutStep(context: PlanContext, owned: Owned): readonly Owned[] {
  const { ownership } = context;
  return enclosing(ownership, owned)
    .filter((store) => store.stack === owned.stack && ownership.hasTrait(store, 'holdsData'))
    .filter((store) => !stackOf(context).given().has(store));
}

/**
 * The edit that gets a step past its default protection in one plan. Only a machine is offered `protect: false`: any
 * other resource's data is worth a successor beside it. Null for a machine whose step the user can't edit.
 */
function wayPastDefault(context: PlanContext, run: StepRun, owned: Owned): Hint | null {
  const { address, item, ownership, deletion } = run;
  if (!ownership.hasTrait(owned, 'takesOthersAlong'))
    return sentence`${address} holds data, so it is protected. ${oldNameHint(run, owned) ?? renameHint(context, run)} The old one stays until you delete it.`;
  if (item.step.module?.isShipped) return null;
  const isAsked = deletion !== null;
  const isImmutable = hasImmutableEdit(run);
  const edit = isImmutable ? 'replace: true' : replaceOnLine(run);
  const isByEdit = !isAsked && edit !== null;
  const use = outermostUse(address);
  const keys = `${isByEdit ? `${edit} and ` : ''}protect: false to the step`;
  const inUse = use === null ? '' : `, and protect: false to ${use}, which uses its module`;
  const flags = [
    ...(isAsked || isByEdit ? [] : [`--replace ${quoteArgument(address)}`]),
    ...(isMade(owned) || context.prepared.options.includeFound ? [] : ['--include-found']),
  ];
  const planning = flags.length === 0 ? '' : `, and plan with ${flags.join(' ')}`;
  const lasting = isByEdit && !isImmutable ? ` ${REPLACE_ON_LASTS}` : '';
  return `${address} is protected. To replace it, add ${keys}${inUse}${planning}. You lose ${item.spec.words?.loss ?? 'its data'}.${lasting}`;
}

/** Where the logical id ties a step to its resource, an edited name that can't change may be a typo. */
function oldNameHint({ item, live }: StepRun, { lastDesired }: Owned): Hint | null {
  if (item.catalogue.labels === null || !live?.change.fixed.includes('name')) return null;
  const name = textAt(objectOf(lastDesired), 'name');
  return `To keep it, go back to name: ${name}. To create an empty one with the new name, give the step another logical_id.`;
}

/** Where a user writes a key for the step. A shipped module is no file of theirs. */
export function placeOfKeys({ step }: PreparedStep): string {
  return step.module?.isShipped ? `${outermostUse(step.address)}, for all the steps of its module` : 'the step';
}

/** Where the logical id ties a step to its resource, another name alone would rename the old resource. */
export function anotherName({ catalogue }: PreparedStep): string {
  return catalogue.labels === null ? 'another name' : 'another name and logical_id';
}

function renameHint({ prepared }: PlanContext, run: StepRun): string {
  const warmUp = warmUpOf(run);
  const another = anotherName(run.item);
  if (warmUp !== null) return `Give the new resource ${another}. ${warmUp.reason} ${adviseBoth(warmUp)}`;
  // Replacing a secret's version or a database's part would delete it from the old store, which is meant to stay.
  const others = run.ownership.hasTrait(run.item.spec, 'isDatabaseOrSecret') ? [] : [...prepared.declared.values()];
  const tied = others.filter((item) => isTiedTo(item, run)).map(({ step }) => step.address);
  const replacing = tied.length === 0 ? '' : `, and add replace: true to ${shortList(tied)}`;
  const pruning = prepared.playbook.prune ? '' : ', and use --prune';
  return `To create the new resource first, give it ${another}${replacing}${pruning}.`;
}

/** Whether the step takes a result of `run` in an immutable field, so that only a replacement follows a successor. */
function isTiedTo({ step, spec, declaration, catalogue }: PreparedStep, run: StepRun): boolean {
  const traits = catalogue.traitsOf(spec.resourceType);
  // `replace: true` does nothing for a grant, and a data store's protection would block it.
  if (spec.kind !== 'ensure' || step.replace === true || traits.isGrant || traits.holdsData) return false;
  return Object.entries(declaration.desired).some(
    ([field, value]) =>
      declaration.fields[field] === 'fixed' && referencesIn(value).some(({ address }) => address === run.address),
  );
}

/**
 * The error if other resources lie inside `owned`, the resource to replace, or use it, such as subnets in a network. It
 * looks at the resources that any stack owns, and at the existing resources of the steps that depend on `run`. Grants
 * on `owned` don't count: the plan creates them again, or warns that they are lost. Nor does a group that takes it back.
 */
function whyNeeded(
  context: PlanContext,
  run: StepRun,
  owned: Owned,
  dependants: readonly Dependant[],
): readonly Diagnostic[] {
  const { ownership } = run;
  const key = ownership.keyOf(owned.urn);
  const graph = useGraph({ ...context, ownership });
  const needsIt = (other: Placed) =>
    graph.usedBy(other, ['inside']).includes(key)
      ? !ownership.hasTrait(other, 'isGrant')
      : graph.usedBy(other, ['reference']).includes(key);
  const takesItBack = (other: Dependant) => {
    const item = context.prepared.steps.get(other.step ?? '');
    const isEnforced = item?.declaration.urn === other.urn && item.reconcile === 'enforce' && item.held === null;
    return isEnforced && ownership.isGroupOf(other, owned);
  };
  const all = [...ownership.model.owned.values(), ...dependants];
  const users = all.filter((other) => needsIt(other) && !takesItBack(other));
  if (users.length === 0) return [];
  const names = resourceList([...new Set(users.map(({ step, urn }) => step ?? urn))]);
  const detail = sentence`Other resources are inside it or use it: ${resourceList([...new Set(users.map(({ urn }) => urn))])}.`;
  if (!ownership.hasTrait(owned, 'isTemplate'))
    return [
      diagnostic('NOT_REPLACEABLE', detail, { hint: sentence`It is needed by ${names}. ${renameHint(context, run)}` }),
    ];
  const follows = ({ step }: Dependant) =>
    referencesIn(context.prepared.declared.get(step ?? '')?.declaration.desired ?? null).some(
      ({ address }) => address === run.address,
    );
  const moving = users.every(follows)
    ? sentence`${names} ${users.length === 1 ? 'moves' : 'move'} to it`
    : sentence`point ${names} at it`;
  const hint = sentence`Templates can't be edited. Give this one a new name, and ${moving}.`;
  return [diagnostic('NOT_REPLACEABLE', detail, { hint, hasCompleteHint: true })];
}

/**
 * Reads the resources of the ensure steps that depend directly on `run` and that the log does not have, and returns
 * those that may exist. Grants on the resource of `run` are left out. The log alone would miss a declared resource that
 * no stack has applied.
 */
async function liveDependants(context: PlanContext, run: StepRun) {
  const unrecorded = [...context.prepared.declared.values()]
    .filter((item) => item.spec.kind === 'ensure' && item.dependsOn.includes(run.address) && !isGrantOn(item, run))
    .filter(({ declaration }) => run.ownership.entryOf(declaration.urn ?? '') === null);
  const reads = unrecorded.map(async ({ step: { address }, spec, catalogue, declaration }) => {
    const { desired, seen } = await readAsDeclared(context, address);
    // A resource in a failed state may refuse reads of contents that it never had. So there an unreadable dependant
    // counts as absent.
    if (seen.kind === 'absent' || (seen.kind !== 'present' && failureOf(run.live) !== undefined)) return [];
    const urn = catalogue.urnOf(declaration, desired) ?? address;
    return [{ ...spec, urn, step: address, lastDesired: displayObject(desired) }];
  });
  return (await Promise.all(reads)).flat();
}

/**
 * The error if the step is a loop element without a key, and the list has only shifted: another element declares
 * `owned`, the resource to replace, or another position owns the new resource already. A replacement would then delete
 * a resource that is still declared.
 */
async function whyOnlyMoved(context: PlanContext, run: StepRun, owned: Owned): Promise<readonly Diagnostic[]> {
  const { declaration, step } = run.item;
  if (declaration.options['is_positional'] !== true || run.live?.change.fixed.length === 0) return [];
  const identifying = Object.keys(run.desired).filter((key) => key === 'name' || declaration.fields[key] === 'fixed');
  const isSame = (one: Json, other: Json) =>
    identifying.every((key) => jsonEquals(objectOf(one)[key], objectOf(other)[key]));
  const siblings = [...context.prepared.declared.values()].filter(
    (item) => fullStepName(item) === fullStepName(run.item) && item.step.address !== step.address,
  );
  const declared = await Promise.all(siblings.map((item) => readAsDeclared(context, item.step.address)));
  const recorded = [...run.ownership.model.owned.values()].filter(
    (other) => other.urn !== owned.urn && other.stack === owned.stack && stepNameOf(other) === step.name,
  );
  const hasMoved =
    declared.some(({ desired }) => isSame(displayObject(desired), owned.lastDesired)) ||
    recorded.some(({ lastDesired }) => isSame(lastDesired, displayObject(run.desired)));
  if (!hasMoved) return [];
  const detail = 'This loop element has no key, so its position identifies it, and the elements have changed places.';
  const hint = 'Give every element a key, and plan without --replace.';
  return [diagnostic('NOT_REPLACEABLE', detail, { hint })];
}

/**
 * The codes of errors that forbid only an update, and so don't stop a replacement. Any other refusal is
 * about the declared values.
 */
const ABOUT_UPDATES: readonly string[] = ['UNSUPPORTED', 'DOUBTFUL_MATCH', 'FAILED_STATE'];

function whyNotCreatable({ live }: StepRun): readonly Diagnostic[] {
  return (live?.change.refusals ?? []).filter((found) => isError(found) && !ABOUT_UPDATES.includes(found.code));
}

function whyTiedToId({ item }: StepRun): readonly Diagnostic[] {
  if (item.step.resourceId === null) return [];
  const detail = 'The step names the old resource by resource_id, and the new one gets another id.';
  return [diagnostic('NOT_REPLACEABLE', detail, { hint: 'Remove resource_id from the step.' })];
}
