import { advice, infra, quoteArgument } from '../../core/advice.ts';
import { type Diagnostic, diagnostic, isError, shortList, throwErrors } from '../../core/diagnostics.ts';
import type { Owned } from '../../core/log/fold.ts';
import { phraseText } from '../../core/steps/phrases.ts';
import { REDACTED } from '../../core/values/hidden.ts';
import { displayObject, isJsonObject, type Json, jsonEquals, objectOf, referencesIn } from '../../core/values/value.ts';
import { Containment } from '../../ownership/containment.ts';
import { namesakeOf, type Placed } from '../../ownership/identity.ts';
import { readLiveGuards } from '../../ownership/live-guards.ts';
import type { Reason } from '../../ownership/reason.ts';
import { stepNameOf } from '../../ownership/selection.ts';
import { useGraph } from '../../ownership/uses.ts';
import type { PlanContext } from '../context.ts';
import { planDeletions } from '../deletion/plan-deletions.ts';
import { adviseBoth, warmUpOf } from '../deletion/warm-up.ts';
import { fullStepName, linkSteps, type PreparedStep } from '../prepare/link.ts';
import { isConverging, type Prepared } from '../prepare/prepare.ts';
import { isNamed, unknownTargets } from '../prepare/selection.ts';
import { declaredElsewhere } from '../stack-declarations.ts';
import { StepRun } from '../step-run.ts';
import type { Replacement } from './decide.ts';
import { whyNotStored } from './keys.ts';
import { readAsDeclared } from './live-steps.ts';
import { planStep } from './plan-step.ts';

// A replacement is two writes under one step address. First `run.deletion`, an ordinary delete step, deletes the old
// resource. Then the step itself creates the new resource.

/**
 * Throws DiagnosticError if a value of `--replace` names no step, or only steps that can't be replaced in this plan.
 */
export function checkReplaceFlags({ declared, steps, options: { replaces = [] } }: Prepared): void {
  throwErrors(unknownTargets([...declared.values()], replaces));
  const idle = replaces.filter(
    (word) => ![...steps.values()].some((item) => isReplaceable(item) && isNamed(item, word)),
  );
  const hint = 'Name an ensure step that does not adopt, and that --target and --exclude leave in the plan.';
  throwErrors(
    idle.map((word) => diagnostic('USAGE', `--replace ${quoteArgument(word)} has nothing to replace.`, { hint })),
  );
}

function isReplaceable({ spec, reconcile }: PreparedStep): boolean {
  return spec.kind === 'ensure' && reconcile !== 'adopt';
}

/**
 * Whether the plan should delete the step's live resource and create it again. True if `--replace` names the step. With
 * `replace: true` in the step, true only if the playbook has edited a field that the cloud can't change in place.
 * Always false unless the command is `plan` or `apply`, the resource exists, and the step is an ensure step that does
 * not adopt. False too if an interrupted apply of the same plan has written the step already.
 */
export function wantsReplacement({ prepared, alreadyWritten }: PlanContext, run: StepRun): boolean {
  const { item, live } = run;
  if (live === null || live.softDeleted || !isReplaceable(item)) return false;
  if (!isConverging(prepared) || alreadyWritten?.has(run.address)) return false;
  if (run.diagnostics.some((found) => found.code === 'OTHER_PLAYBOOK' && found.severity === 'error')) return false;
  if (prepared.options.replaces?.some((word) => isNamed(item, word))) return true;
  return item.step.replace === true && live.change.fixed.some((path) => isEdited(run, path));
}

/**
 * Whether the playbook has changed the value at `path` since the last apply. `replace: true` acts only on such edits. A
 * difference with another cause, such as the cloud's normalisation, would come back after every replacement.
 */
function isEdited(run: StepRun, path: string): boolean {
  let before: Json | undefined = run.recorded;
  let now: Json | undefined = displayObject(run.desired);
  for (const key of path.split(/[.[]/)) {
    if (!isJsonObject(before) || !isJsonObject(now) || !(key in before || key in now)) break;
    before = before[key];
    now = now[key];
  }
  if (now !== REDACTED) return !jsonEquals(before, now);
  // The log never has a secret's value, so it can't be compared. The playbook changes a secret by a new revision or
  // source, and those fields are in the diff.
  const [recorded, desired] = [objectOf(run.recorded), displayObject(run.desired)];
  return Object.keys(run.diff).some((field) => !jsonEquals(recorded[field], desired[field] ?? null));
}

/**
 * Checks whether the step's live resource may be replaced. Returns the planned delete of the old resource, or else the
 * errors that forbid the replacement: for example, the stack does not own the resource, it is protected, or other
 * resources need it.
 */
export async function checkReplacement(context: PlanContext, run: StepRun): Promise<Replacement> {
  const owned = run.ownership.entryOf(run.urn ?? '', run.stack);
  if (owned?.stack !== run.stack || namesakeOf(owned, run.live) !== null) return { obstacles: [notOurs(run, owned)] };
  const item = deleteStep(context, run, owned);
  if (item === null)
    return { obstacles: [diagnostic('NOT_REPLACEABLE', 'infra has no step that deletes this resource.')] };
  const deletion = new StepRun(item, run.ownership);
  deletion.settlement = run.settlement;
  await planStep(context, deletion);
  const obstacles = [
    ...(await whyRetained(context, run, owned)),
    ...(await whyNeeded(context, run, owned)),
    ...(await whyOnlyMoved(context, run, owned)),
    ...whyNotCreatable(run),
    ...whyNotStored(context.prepared, run),
    ...deletion.diagnostics.filter(isError),
  ];
  if (obstacles.length > 0) return { obstacles };
  if (deletion.change === 'delete' && deletion.held === null) return { deletion };
  return { obstacles: [diagnostic('NOT_REPLACEABLE', "The old resource can't be deleted."), ...deletion.diagnostics] };
}

/**
 * Makes the prune of each grant on a replaced resource wait for the replacement. Between the delete and the create, the
 * resource has no IAM policy to edit.
 */
export function pruneGrantsAfterReplacements(runs: readonly StepRun[]): void {
  for (const { address, ownership, urn } of runs.filter(({ deletion }) => deletion !== null)) {
    const containment = new Containment(ownership);
    const isOnIt = (run: StepRun) =>
      containment.parentsOf(ownership.keyOf(run.address)).includes(ownership.keyOf(urn ?? ''));
    for (const run of runs.filter((one) => one.item.isPruned && isOnIt(one)))
      run.item = { ...run.item, after: [...run.item.after, address] };
  }
}

function notOurs({ stack }: StepRun, owned: Owned | null): Diagnostic {
  if (owned !== null && owned.stack !== stack) {
    const detail = `stack ${JSON.stringify(owned.stack)} owns it, so this one does not replace it.`;
    return diagnostic('NOT_OURS', detail, { hint: 'Replace it in that stack.' });
  }
  const detail = 'the log does not show that this stack created or adopted it, so it is not replaced.';
  return diagnostic('NOT_OURS', detail, { hint: advice`Adopt it first: ${infra('adopt')}` });
}

/**
 * Builds the step that deletes the old resource, as `destroy` would. Null if the kind has no delete. The step has no
 * dependencies, because the replaced step waits for them on its behalf.
 */
function deleteStep(context: PlanContext, run: StepRun, owned: Owned): PreparedStep | null {
  const { step, catalogue, playbook } = run.item;
  const removal = catalogue.removalOf(owned.resourceType, owned.urn, owned.lastDesired);
  if (removal === null) return null;
  const { action, input } = removal;
  const deleting = { ...step, action, input, dependsOn: [], reconcile: null, dryRun: null, knownDesired: null };
  const item = linkSteps(context.prepared, [deleting], playbook).items.get(step.address);
  if (item === undefined) return null;
  const grants = [...context.prepared.steps.values()]
    .filter((other) => isGrantOn(other, run) && other.reconcile === 'enforce' && other.held === null)
    .map(({ declaration }) => declaration.desired);
  return { ...item, declaration: { ...item.declaration, urn: run.urn, replacedBy: { desired: run.desired, grants } } };
}

function isGrantOn({ spec, declaration }: PreparedStep, { address }: StepRun): boolean {
  if (spec.isGrant !== true) return false;
  // If the cloud chooses the resource's name, the grant's `resource` is still a reference to the step, and is not among
  // its `needs`.
  const referenced = referencesIn(declaration.desired['resource'] ?? null).map((ref) => ref.address);
  return [...declaration.needs, ...referenced].includes(address);
}

/**
 * The error if `destroy` would keep `owned`, the resource to replace: for example, it is protected, another stack
 * claims it too, or the stack never created or adopted it. As under `--prune`, a container that is protected only by
 * default does not protect the resources inside it.
 */
async function whyRetained(context: PlanContext, run: StepRun, owned: Owned) {
  const { prepared, open, sessionOf } = context;
  const { ownership, address, item } = run;
  const { outcomes } = await planDeletions({
    way: 'replacement',
    ownership,
    graph: useGraph(context),
    candidates: [
      {
        owned,
        name: address,
        step: { isProtected: item.step.protect === true, hasOwnRelease: item.step.hasOwnRelease },
      },
    ],
    staying: { elsewhere: await declaredElsewhere(context) },
    live: await readLiveGuards(ownership, [{ owned, open: () => open(item) }], sessionOf),
    found: prepared.options.includeFound ? 'delete' : 'keep',
  });
  const outcome = outcomes.get(address);
  if (outcome?.kind !== 'keep' && outcome?.kind !== 'release') return [];
  const reason: Reason = outcome.kind === 'keep' ? outcome.reason : { kind: 'shared', why: outcome.why };
  const text = phraseText(reason.why);
  const detail = `A replacement deletes the resource, but destroy would keep it: ${text}.`;
  if (reason.hint !== undefined)
    return [diagnostic(reason.kind === 'declared' ? 'OTHER_PLAYBOOK' : 'PROTECTED', detail, { hint: reason.hint })];
  if (reason.kind === 'shared')
    return [diagnostic('NOT_OURS', detail, { hint: 'Apply with --take-over for that stack first. Then replace it.' })];
  if (reason.kind === 'found') return [diagnostic('NOT_OURS', detail, { hint: 'Adopt it, or pass --include-found.' })];
  if (reason.kind === 'needed')
    return [diagnostic('NOT_REPLACEABLE', detail, { hint: `It is ${text}. ${renameHint(run)}` })];
  const hint = `Apply protect: false to ${quoteArgument(address)} first, with its fields as they are live. Then replace it.`;
  const container = ' Its container needs no change, and stays protected.';
  return [diagnostic('PROTECTED', detail, { hint: reason.kind === 'contained' ? hint + container : hint })];
}

function renameHint(run: StepRun): string {
  const warmUp = warmUpOf(run);
  if (warmUp === null) return 'To create the new resource first, give it another name and use --prune.';
  return `Give the new resource another name. ${warmUp.reason} ${adviseBoth(warmUp)}`;
}

/**
 * The error if other resources lie inside `owned`, the resource to replace, or use it, such as subnets in a network. It
 * looks at the resources that any stack owns, and at the existing resources of the steps that depend on `run`. Grants
 * on `owned` don't count: the plan creates them again, or warns that they are lost.
 */
async function whyNeeded(context: PlanContext, run: StepRun, owned: Owned): Promise<readonly Diagnostic[]> {
  const { ownership } = run;
  const key = ownership.keyOf(owned.urn);
  const graph = useGraph({ ...context, ownership });
  const needsIt = (other: Placed) =>
    graph.usedBy(other, ['inside']).includes(key)
      ? !ownership.hasTrait(other, 'isGrant')
      : graph.usedBy(other, ['reference']).includes(key);
  const users = [...ownership.model.owned.values(), ...(await liveDependants(context, run))].filter(needsIt);
  if (users.length === 0) return [];
  const names = shortList([...new Set(users.map(({ step, urn }) => step ?? urn))]);
  const detail = `Other resources are inside it or use it: ${shortList([...new Set(users.map(({ urn }) => urn))])}.`;
  return [diagnostic('NOT_REPLACEABLE', detail, { hint: `It is needed by ${names}. ${renameHint(run)}` })];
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
    if (seen.kind === 'absent' || (seen.kind !== 'present' && run.live?.failure !== undefined)) return [];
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
 * The codes of errors that forbid only an update, and so don't stop a replacement. Any other error, such as a taken
 * name, would stop the create too.
 */
const ABOUT_UPDATES: readonly string[] = ['UNSUPPORTED', 'DOUBTFUL_MATCH', 'FAILED_STATE'];

function whyNotCreatable({ item, live }: StepRun): readonly Diagnostic[] {
  const blockers = (live?.blockers ?? []).filter((found) => isError(found) && !ABOUT_UPDATES.includes(found.code));
  if (item.step.resourceId === null) return blockers;
  const detail = 'The step names the old resource by resource_id, and the new one gets another id.';
  return [...blockers, diagnostic('NOT_REPLACEABLE', detail, { hint: 'Remove resource_id from the step.' })];
}
