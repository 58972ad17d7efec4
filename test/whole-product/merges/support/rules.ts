// Judges one run of an apply job. No rule asks the product which stacks the job has selected.
import { createHash } from 'node:crypto';
import type { Cloud } from './cloud.ts';
import { editedStacks, editsPipeline } from './files.ts';
import type { ShownStep } from './machines.ts';
import {
  type Commit,
  type Declared,
  declarationsOf,
  declaredBy,
  differing,
  type Layout,
  NAMES,
  needsOf,
  PAIRS,
  type Resources,
  ROLE,
  releaseOf,
  STACKS,
  type Stack,
} from './repository.ts';

interface State {
  readonly resources: Resources;
  readonly published: ReadonlyMap<Stack, string | undefined>;
  readonly hasProtection: boolean;
}

export function stateOf(cloud: Cloud): State {
  const { resources, hasProtection } = cloud;
  return { resources, hasProtection, published: new Map(STACKS.map((stack) => [stack, cloud.published(stack)])) };
}

/** A pull request's plan, with what it was made of. */
export interface Review {
  readonly steps: readonly ShownStep[];
  readonly commit: Commit;
  readonly state: State;
  /** How many runs a trouble had stopped by then. */
  readonly stoppedRuns: number;
  /** The resources that a job has written since, and that somebody has then put back by hand. */
  readonly undone: Set<string>;
}

export interface Run {
  readonly layout: Layout;
  readonly environment: string;
  readonly base: Commit;
  readonly commit: Commit;
  readonly tip: Commit;
  readonly review: Review;
  readonly before: State;
  readonly after: State;
}

const stacksOf = ({ layout, environment }: Run) => layout[environment] ?? [];

/** Whether the reviewed plan has this change of the resource, with its value among `resources`. */
function isReviewed({ review }: Run, name: string, change: string, resources: Resources): boolean {
  const isShown = (resource: string, shownChange: string, value = '') => {
    const checksum = createHash('md5').update(value).digest('base64');
    return review.steps.some(
      (step) =>
        step.change === shownChange &&
        step.held === null &&
        decodeURIComponent(step.urn ?? '').endsWith(resource) &&
        [value, checksum].some((text) => JSON.stringify(step).includes(text)),
    );
  };
  // The replacement takes the grant along.
  if (name === NAMES.feed || (name === NAMES.grant && change === 'delete'))
    if (isShown(NAMES.feed, 'replace', resources.get(NAMES.feed))) return true;
  // Neither password is shown. A new version is an update of its step.
  if (PAIRS.rotation.some((one) => one === name))
    return review.steps.some(({ urn, change: shown }) => urn?.includes(name) && shown !== 'none');
  // A read that waits for the apply shows no value.
  return isShown(name, change, name === NAMES.mirror ? '' : resources.get(name));
}

export function changeOf(name: string, before: Resources, after: Resources): string {
  return before.has(name) ? (after.has(name) ? 'update' : 'delete') : 'create';
}

export const UNDONE = 'A job has repeated a write that somebody has undone.';
export const HALF = 'A job has applied a part of a change without the rest.';

/** Names a resource that the job's writes needed as its review had it, and that the job has left otherwise. */
function missingHalf(run: Run, after: Resources): string | undefined {
  const { review, before } = run;
  const [reviewed, written] = [declaredBy(review.commit), differing(before.resources, after)];
  const shown = differing(review.state.resources, reviewed).filter((name) =>
    isReviewed(run, name, changeOf(name, review.state.resources, reviewed), reviewed),
  );
  const firsts = Object.values(PAIRS).flatMap(([first, second]) => (written.includes(second) ? first : []));
  // The mirror's review shows no value.
  const needed = [...firsts, ...(written.length > 0 ? shown : [])].filter((name) => name !== NAMES.mirror);
  return needed.find((name) => after.get(name) !== reviewed.get(name));
}

/** The same after the job. A reader may have the value that is published, if an older merge's job has yet to change that. */
export function halfLeftOut(run: Run): string | undefined {
  const { commit, after } = run;
  const name = missingHalf(run, after.resources);
  const reader = declarationsOf(commit).find((one) => one.name === name && one.name.includes('-reads-'));
  return reader && after.resources.get(reader.name) === dueValue(reader, after) ? undefined : name;
}

/** The rule that a write has broken, or null. */
export function brokenByWrite(run: Run, name: string, change: string): string | null {
  const { after, tip } = run;
  if (!isReviewed(run, name, change, after.resources)) return `No reviewed plan showed this ${change}.`;
  if (run.review.undone.has(name)) return UNDONE;
  const isLostGrant = name === NAMES.grant && isReviewed(run, NAMES.feed, 'replace', after.resources);
  const isDeclared = change === 'delete' && !isLostGrant && declaredBy(tip).has(name);
  return isDeclared ? 'A job has deleted what the tip declares.' : null;
}

/** Names a value that the job has written, published or recorded, and that its tip does not have. */
export function revertedWrite({ before, after, tip }: Run): string | undefined {
  const due = declaredBy(tip);
  const written = differing(before.resources, after.resources).filter((name) => after.resources.has(name));
  const published = STACKS.filter((stack) => before.published.get(stack) !== after.published.get(stack));
  return [
    ...written.filter((name) => after.resources.get(name) !== due.get(name)),
    ...published.flatMap((one) => (after.published.get(one) === releaseOf(tip, one) ? [] : `the output of ${one}`)),
    ...(after.hasProtection && !before.hasProtection && !tip['has protection'] ? ['the protection'] : []),
  ][0];
}

/**
 * For a job that plans its whole environment: whether all that it had to do was reviewed, and is what the tip wants.
 * So a later edit of any other step leaves this true. `history` tells whose an undeclared resource is.
 */
export function isHarmless(run: Run, history: readonly Commit[]): boolean {
  const { commit, tip, before } = run;
  const own = stacksOf(run);
  const [wanted, atTip] = [declaredBy(commit), declarationsOf(tip)];
  const declared = [...history, commit].flatMap(declarationsOf);
  const stackOf = (name: string) => declared.findLast((one) => one.name === name)?.stack;
  const isHarmlessWrite = (name: string) => {
    const stack = stackOf(name);
    if (stack === undefined || !own.includes(stack)) return true;
    const later = atTip.find((one) => one.name === name);
    const isWanted = later?.value === wanted.get(name) && (later === undefined || later.stack === stack);
    return isWanted && isReviewed(run, name, changeOf(name, before.resources, wanted), wanted);
  };
  const isHarmlessOutput = (stack: Stack) =>
    [before.published.get(stack) ?? releaseOf(commit, stack), releaseOf(tip, stack)].includes(releaseOf(commit, stack));
  const movesAlike = declarationsOf(commit).every(({ name, stack }) => {
    const hasMoved = declared.some((one) => one.name === name && one.stack !== stack);
    return !hasMoved || atTip.some((one) => one.name === name && one.stack === stack && one.value === wanted.get(name));
  });
  const protectsAlike = !commit['has protection'] || before.hasProtection || tip['has protection'] !== undefined;
  const writes = differing(before.resources, wanted);
  const ofJob = writes.filter((name) => own.some((stack) => stack === stackOf(name)));
  const after = new Map([...before.resources].filter(([name]) => !ofJob.includes(name)));
  for (const [name, value] of wanted) if (ofJob.includes(name)) after.set(name, value);
  if (ofJob.some((name) => run.review.undone.has(name)) || missingHalf(run, after) !== undefined) return false;
  return writes.every(isHarmlessWrite) && own.every(isHarmlessOutput) && movesAlike && protectsAlike;
}

/** The value that a reader's resource must have, now that its needed stack is as it is. */
function dueValue({ name, follows }: Declared, { resources, published }: State): string | undefined {
  if (name === NAMES.grant) return ROLE;
  if (name === NAMES.function) return resources.get(NAMES.archive);
  if (name === NAMES.mirror) return resources.get('net-base');
  return follows && published.get(follows);
}

/**
 * What a passed job has left undone, or null. Each reader of an edited stack must have caught up with it. Only a run
 * that was stopped after the review may have left a reader behind, and then that job has failed.
 */
export function droppedChange(run: Run, followsStoppedRun: boolean): string | null {
  const { base, commit, layout, review, before, after } = run;
  const [own, edited] = [stacksOf(run), editedStacks(base, commit, layout)];
  if (own.includes('net') && edited.includes('net') && commit['has protection'] && !after.hasProtection)
    return 'A job has passed, but has not recorded the protection.';
  for (const one of declarationsOf(commit).filter(({ stack }) => own.includes(stack))) {
    const { name, value, stack, follows } = one;
    if (name === NAMES.page && base['release of page'] !== commit['release of page'])
      if (after.resources.get(name) !== value) return `A job has passed, but has not uploaded ${name}.`;
    if (follows === undefined || !edited.includes(follows)) continue;
    const lags = (state: State) => state.resources.get(name) !== dueValue(one, state);
    if (!lags(after) || (followsStoppedRun && !lags(review.state) && lags(before))) continue;
    return `A job has passed, but ${name} of the reader ${stack} lags behind ${follows}.`;
  }
  return null;
}

/**
 * Whether nothing has changed since the review in the stacks that the job's merge edits: no file, none of their
 * resources, and no value that they read. The values that the job reads from an earlier job count too.
 */
export function isNeedless(run: Run): boolean {
  const { base, commit, tip, layout, review, before } = run;
  const own = stacksOf(run);
  const hasPipeline = editsPipeline(base, commit);
  const edited = hasPipeline ? own : editedStacks(base, commit, layout).filter((stack) => own.includes(stack));
  const hasOtherFiles = (later: Commit) =>
    (hasPipeline && editsPipeline(review.commit, later)) ||
    editedStacks(review.commit, later, layout).some((stack) => edited.includes(stack));
  if (hasOtherFiles(commit) || hasOtherFiles(tip)) return false;

  const isRead = (stack: Stack, needed: Stack) =>
    own.includes(stack) && (edited.includes(stack) || !own.includes(needed));
  const read = own.flatMap((stack) => needsOf(commit, stack).filter((needed) => isRead(stack, needed)));
  if ([...edited, ...read].some((stack) => review.state.published.get(stack) !== before.published.get(stack)))
    return false;
  const moved = differing(review.state.resources, before.resources);
  const hasMoved = (one: Declared) => {
    const isReader = one.follows !== undefined && isRead(one.stack, one.follows);
    if (isReader && dueValue(one, review.state) !== dueValue(one, before)) return true;
    return (isReader || edited.includes(one.stack)) && moved.includes(one.name);
  };
  return ![base, commit].flatMap(declarationsOf).some(hasMoved);
}
