// A resource that any stack of infra.yaml declares is not pruned, so a step can move between stacks in either order.

import { advice, infra, sentence } from '../../core/command-hints.ts';
import { type Diagnostic, DiagnosticError, detailText, diagnostic, isError } from '../../core/diagnostics.ts';
import { allClaims, type Owned, stackName } from '../../core/log/fold.ts';
import { withoutKeys } from '../../core/steps/address.ts';
import { uncheckedIn } from '../../core/steps/needed-outputs.ts';
import { type Phrase, phrase } from '../../core/steps/reason-phrases.ts';
import { localAddress, type Playbook, playbooksIn } from '../../core/steps/step.ts';
import { lazily, onceWeakly } from '../../core/values/value.ts';
import type { LogState } from '../../eventlog/event-log.ts';
import { coOwnersOf, leftToOthersNote } from '../../ownership/claims.ts';
import type { Ownership } from '../../ownership/identity/resource-index.ts';
import { isCertain, type Match, StepMatcher } from '../../ownership/identity/step-matcher.ts';
import type { LinkedStep } from '../../ownership/identity/step-resources.ts';
import { stepNameOf } from '../../ownership/identity/target-selection.ts';
import type { Planning } from '../context.ts';
import { DEFAULT_OPTIONS, type EnginePorts, type ListedStack } from '../engine-ports.ts';
import type { IntendedVerdict } from '../prepare/link-steps.ts';
import { targetsOfStep } from '../prepare/prepare.ts';
import { declarersIn, linkedSteps, stacksOfPlaybooks } from './in-playbook.ts';

export interface PruningRun {
  readonly ports: Pick<EnginePorts, 'catalogues' | 'listedStacks' | 'isEphemeral'>;
  readonly ownership: Ownership;
  readonly stackRows: LogState['stackRows'];
  /** Where the run sends its requests. A step with another endpoint declares nothing there. */
  readonly target: string;
  /** The stacks that the run has loaded itself. A deferred stack is not among them. */
  readonly stacks: ReadonlySet<string>;
  /** The steps of those stacks, by address. */
  readonly declared?: ReadonlyMap<string, LinkedStep>;
}

export interface ListedDeclarations {
  /** By URN, why a resource stays. */
  readonly kept: ReadonlyMap<string, Phrase>;
  /** The uploads of a loop that has left its stack, while another stack has a loop of that name and lacks its folder. */
  readonly unbuilt: readonly Owned[];
  /** A warning for each stack whose declarations are not all known. */
  readonly diagnostics: readonly Diagnostic[];
}

/**
 * Finds the `candidates` that another listed stack declares. One that another stack claims is left out, because the run
 * only gives up its own claim. Loads no stack unless a candidate remains, and sends no request.
 */
export async function declaredByListedStacks(
  run: PruningRun,
  candidates: readonly Owned[],
): Promise<ListedDeclarations> {
  const { ports, ownership, declared = new Map() } = run;
  const claims = candidates.filter((claim) => coOwnersOf(ownership, claim).length === 0);
  const kept = new Map<string, Phrase>();
  if (claims.length === 0 || ports.listedStacks === undefined) return { kept, unbuilt: [], diagnostics: [] };

  const others = await othersOf(run);
  const selected = new StepMatcher(ownership, declared, ({ step }) =>
    step.selectedStack === undefined ? null : 'other stack',
  );
  for (const claim of claims) {
    const matches = [
      // The run's own reads settle the doubts about its steps.
      ...selected.declaring(claim).filter(isCertain),
      ...others.flatMap(({ parts }) => parts.flatMap(({ matcher }) => matcher.declaring(claim))),
    ].filter(({ item }) => item.stack !== claim.stack);
    const certain = matches.filter(isCertain);
    // The prune offers the claim to this step's stack, and an ephemeral stack takes no offer.
    const lasting = certain.find(({ item }) => !hasEphemeral(ports, stackName(item.stack)));
    const match = lasting ?? certain[0] ?? matches[0];
    if (match !== undefined) kept.set(claim.urn, declaredBy(match));
  }
  const loops = others.flatMap(({ unlistedLoops }) => unlistedLoops);
  const isUpload = (claim: Owned) => ownership.declarationOf(claim)?.action.fileInputs !== undefined;
  const uploads = loops.length === 0 ? [] : claims.filter(isUpload);
  const warnings = others.map(({ warning, unlisted }) => warning ?? (uploads.length > 0 ? unlisted : null));
  const unbuilt = movedToLoops(uploads, loops, declared);
  return { kept, unbuilt, diagnostics: warnings.filter((warning) => warning !== null) };
}

/**
 * The uploaded objects that may have moved to one of the `loops` of another stack, whose files could not be listed:
 * their step has its name, and has left their own stack.
 */
function movedToLoops(uploads: readonly Owned[], loops: readonly string[], declared: ReadonlyMap<string, LinkedStep>) {
  if (uploads.length === 0) return [];
  const remaining = new Set(
    [...declared.values()].map(({ stack, step }) => `${stackName(stack)} ${withoutKeys(localAddress(step))}`),
  );
  return uploads.filter((claim) => {
    const name = stepNameOf(claim);
    return !remaining.has(`${claim.stack} ${name}`) && loops.some((loop) => `${name}/`.startsWith(`${loop}/`));
  });
}

/** Whether the claim's stack is a lasting one that infra.yaml lists beside the run's, and certainly no longer declares it. */
export async function hasLeftListedStack(context: Planning, claim: Owned): Promise<boolean> {
  const stack = hasEphemeral(context.ports, claim.stack) ? undefined : await listedStackOf(context, claim);
  if (stack?.unlisted && context.ownership.declarationOf(claim)?.action.fileInputs !== undefined) return false;
  return stack?.warning === null && stack.parts.every(({ matcher }) => matcher.declaring(claim).length === 0);
}

/** An ephemeral stack neither makes nor takes an offer, and `--stacks` refuses it. */
export function hasEphemeral(ports: PruningRun['ports'], ...stacks: readonly string[]): boolean {
  return stacks.some((stack) => ports.isEphemeral?.(stack));
}

/** The address of a delete step for the resource in the claim's stack, if infra.yaml lists that beside the run's. */
export async function listedDeleteStep(context: Planning, claim: Owned): Promise<string | undefined> {
  const { parts = [] } = (await listedStackOf(context, claim)) ?? {};
  const inOwnRun = ({ spec }: LinkedStep) => (spec.kind === 'delete' ? 'planned' : null);
  const [match] = parts.flatMap(({ steps }) => new StepMatcher(context.ownership, steps, inOwnRun).declaring(claim));
  return match && localAddress(match.item.step);
}

async function listedStackOf(context: Planning, claim: Owned) {
  const { playbook, options, target } = context.prepared;
  const others = await othersOf({ ...context, target, stacks: stacksOfPlaybooks([playbook], options) });
  return others.find(({ name }) => name === claim.stack);
}

/** The ensure steps of the listed stacks beside the run's, and a warning for each stack that is not fully known. */
export async function listedDeclarers(run: PruningRun) {
  const others = await othersOf(run);
  return {
    declarers: others.flatMap(({ declarers }) => declarers()),
    warnings: others.flatMap(({ warning }) => warning ?? []),
  };
}

/** The result finds the steps of `stacks` that declare a claim's resource or may do so, also in the claim's own stack. */
export function listedMatches(run: Omit<PruningRun, 'stacks'>, stacks: readonly ListedStack[]) {
  const parts = stacks.flatMap((stack) => linkStack(run, stack).parts);
  return (claim: Owned): readonly Match[] => parts.flatMap(({ matcher }) => matcher.declaring(claim));
}

/** The loaded stacks of a run, cached by its port. */
const loadedBy = onceWeakly((_port: object) => new Map<string, ReturnType<typeof loadOthers>>());

function othersOf(run: PruningRun): ReturnType<typeof loadOthers> {
  const [loaded, key] = [loadedBy(run.ports.listedStacks ?? run.ports), JSON.stringify([run.target, ...run.stacks])];
  return loaded.getOrInsertComputed(key, () => loadOthers(run));
}

async function loadOthers(run: PruningRun) {
  const { ports, ownership, stackRows } = run;
  const logged = new Set(allClaims(ownership.model).map(({ stack }) => stack));
  const listed = (await ports.listedStacks?.({ except: run.stacks, logged, stackRows })) ?? [];
  return listed.map((stack) => ({ name: stack.name, ...linkStack(run, stack) }));
}

/** Links the steps of another listed stack, so that it can be asked what it declares. Sends no request. */
function linkStack({ ports, ownership, target }: Omit<PruningRun, 'stacks'>, listed: ListedStack) {
  const emulator = target === 'emulator';
  const isAtTarget = ({ step }: LinkedStep) =>
    emulator || targetsOfStep(step).some((one) => target.split(' ').includes(one));
  const errors = [...listed.errors];
  const linked = new Map<Playbook, ReadonlyMap<string, LinkedStep>>();
  for (const { playbook, stack } of listed.playbooks) {
    try {
      const linking = { playbooks: [playbook], options: { ...DEFAULT_OPTIONS, stack, emulator } };
      linked.set(playbook, linkedSteps(ports, ownership, linking));
    } catch (error) {
      if (!(error instanceof DiagnosticError)) throw error;
      errors.push(...error.diagnostics.filter(isError));
    }
  }
  const placeOf = (item: LinkedStep) => (isAtTarget(item) ? 'other stack' : null);
  const parts = [...linked].map(([playbook, steps]) => ({
    playbook,
    steps,
    matcher: new StepMatcher(ownership, steps, placeOf),
  }));
  const declarers = lazily(() =>
    parts
      .flatMap(({ playbook, steps, matcher }) => declarersIn(playbooksIn(playbook), steps, matcher.resources))
      .filter(({ item }) => item.spec.kind === 'ensure' && isAtTarget(item)),
  );
  const unlistedLoops = listed.playbooks
    .flatMap(({ playbook }) => playbooksIn(playbook))
    .flatMap(({ listedFiles }) => listedFiles?.unlistedLoops ?? []);
  const unlisted = unlistedWarning(listed.name, unlistedLoops);
  return { parts, declarers, warning: whyIncomplete({ ...listed, errors }), unlisted, unlistedLoops };
}

/** A warning if some declarations of the stack are unknown: a playbook does not load, or waits for an output. */
function whyIncomplete({ name, playbooks, errors: [error] }: ListedStack): Diagnostic | null {
  const stack = `Stack ${JSON.stringify(name)}`;
  const risk = 'A resource that it declares there and has not applied yet may be deleted.';
  if (error !== undefined) {
    const detail = sentence`${stack} has a playbook that does not load. ${risk} The first error: ${error.detail}`;
    const hint = 'If a step has moved to that stack, fix its playbook first.';
    return diagnostic('OTHER_PLAYBOOK_INVALID', detail, { source: error.source, hint });
  }
  if (playbooks.every(({ playbook }) => uncheckedIn(playbook) === 0)) return null;
  const detail = `${stack} has steps that can't be read without an unpublished output. ${risk}`;
  const hint = 'If a step has moved to that stack, first apply the stacks that it needs, with --no-prune.';
  return diagnostic('NEEDS_UNKNOWN', detail, { hint });
}

/** A warning if another stack loops over files that could not be listed. A job builds only its own stacks' folders. */
function unlistedWarning(name: string, [loop]: readonly string[]): Diagnostic | null {
  if (loop === undefined) return null;
  const detail = `The step ${loop} of stack ${JSON.stringify(name)} loops over a fileset whose folder could not be listed. An object that it declares and has not applied yet may be deleted.`;
  const hint = 'If files have moved to that stack, build its folder first.';
  return diagnostic('OTHER_PLAYBOOK_INVALID', detail, { hint });
}

function declaredBy(match: Match): Phrase {
  const { item } = match;
  const key = isCertain(match) ? 'declared_by_stack' : 'maybe_declared_by_stack';
  return phrase(key, stackName(item.stack), localAddress(item.step));
}

/**
 * The verdict of a prune that offers the claim to the stack which `why` names. Null if the offer stands already, and
 * that stack may mean another resource: the prune is then held, so that somebody looks at it.
 */
export function offerVerdict(claim: Owned, why: Phrase): IntendedVerdict | null {
  const offeredTo = String(why.parts[0]);
  const isOffered = claim.offeredTo === offeredTo;
  if (isOffered && why.key !== 'declared_by_stack') return null;
  // Without its key, the step is the same for all the elements of a loop, and a report says it once.
  const step = withoutKeys(String(why.parts[1]));
  const declared = `${why.key === 'declared_by_stack' ? '' : 'perhaps '}declared by stack "${offeredTo}"`;
  const noteWith = (words: string) => leftToOthersNote(`${declared}${words}, whose next plan takes ownership`);
  const note = {
    ...noteWith(` (step ${step})`),
    inReport: { offer: { step, sharedDetail: detailText(noteWith('')) } },
  };
  return { kind: 'shared', claims: isOffered ? [] : [claim], note, offeredTo };
}

/** How to end a hold of `declaredByListedStacks`. Null if `why` is another reason. */
export function handOverHint({ ports, ownership }: Pick<PruningRun, 'ports' | 'ownership'>, urn: string, why?: Phrase) {
  if (why?.key !== 'declared_by_stack' && why?.key !== 'maybe_declared_by_stack') return null;
  const claim = ownership.entryOf(urn);
  if (claim === null) return null;
  const [stack = '', address = ''] = why.parts.map(String);
  if (why.key === 'maybe_declared_by_stack' && claim.offeredTo === stack && !hasEphemeral(ports, stack)) {
    const both = infra('plan', '--stacks', [claim.stack, stack].sort().join(), '--prune');
    return advice`Only the plan of stack ${stack} can tell which resource its step means. Plan both together: \`${both}\``;
  }
  const removal = advice`To delete it, first remove the step ${address} from stack ${stack}.`;
  if (hasEphemeral(ports, stack)) return removal;
  // Without the target, that stack would also take every grant and API that the two stacks share.
  const takeOver = infra('plan', '--stack', stack, '--take-over', claim.stack, '--target', address);
  const unmark = ownership.catalogues.get(claim.provider)?.labels?.unmarkingOf(claim) ?? null;
  const way = unmark === null ? 'apply this plan' : advice`run ${unmark} and then apply this plan`;
  return advice`${removal} To move it there, ${way}: ${takeOver}`;
}
