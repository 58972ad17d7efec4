// The remedies that are no whole command: a flag to add, an edit of a step, or work in the console.
import type { Diagnostic, Plan, PlannedStep } from '@stateless-infra/infra';
import type { Dice } from '../dice.ts';
import { isYandex, KINDS } from '../kinds/catalogue.ts';
import type { Kind } from '../kinds/kind.ts';
import { isSpoke } from '../kinds/roles.ts';
import {
  type Command,
  declaredLabel,
  diagnosticsOf,
  errorsOf,
  type Scope,
  stepsOf,
  thingsLabelled,
} from '../oracle/seen.ts';
import { addressOf, labelIn, type Playbook, type Resource, STACKS, type Stack, takesDeleteStep } from '../playbooks.ts';
import type { Story } from '../story.ts';
import type { FaultInjection } from '../world/scheduler.ts';
import { isAttachedTo, labelOf, nameIn, type Thing } from '../world/things.ts';
import type { World } from '../world/world.ts';
import { copyInto, declare, isTiedToNeeds, takeOut } from './editor.ts';
import { renewToken } from './release-edits.ts';
import type { Terminal } from './terminal.ts';

export interface Team {
  readonly terminal: Terminal;
  readonly stack: Stack;
  readonly world: World;
  readonly story: Story;
  readonly dice: Dice;
  readonly cast: readonly Kind[];
  /** No faults: somebody only opens the gates that a run waits for. */
  readonly calm: FaultInjection;
  nextNumber(): number;
}

interface Block extends Team, Scope {
  readonly plan: Command<Plan>;
  readonly error: Diagnostic;
}

interface Offered extends Block {
  /** What the remedy's pattern has captured. */
  readonly words: readonly string[];
}

interface BlockedStep extends Offered {
  readonly playbook: Playbook;
  readonly resource: Resource;
  readonly step: PlannedStep | undefined;
  readonly followed: Set<string>;
}

type Remedy<Blocked> = readonly [RegExp, (block: Blocked) => unknown];

const REMOVING_THEIR_CONTENTS: Remedy<Offered> = [
  /Remove those (?:resources )?in their own stack first/,
  removeTheirContents,
];
const DISCONNECTING: Remedy<Offered> = [/Delete its peerings and its private services connection/, disconnect];
const DELETING_OBSTACLES: Remedy<Offered> = [
  /(Delete|Remove|Empty) [^.]*first|the resource is in use, not empty|FAILED_PRECONDITION \(/,
  deleteObstacles,
];
const WAITING: Remedy<Offered> = [/It destroys the last one at (\S+Z)/, waitUntil];
const DELETING_THE_MACHINE: Remedy<Offered> = [/The machine \w+ \((\w+)\) has the disk/, deleteById];

/** For the blocked delete of a removed step, which the team can't edit. */
const REMEDIES_OF_PRUNES: readonly Remedy<Offered>[] = [
  [/write a delete step/, writeDeleteStep],
  REMOVING_THEIR_CONTENTS,
  DISCONNECTING,
  DELETING_OBSTACLES,
  [/another owner, or delete it/, deleteObstacles],
  WAITING,
  DELETING_THE_MACHINE,
];

/** By the words that offer them. Where a message offers several, the team tries them in this order, one a round. */
const REMEDIES: readonly Remedy<BlockedStep>[] = [
  [/(?<!Then, to replace it.*)with (--replace) '?([^\s'.]+)/, applyWith],
  [/(--take-over) (dev|prod|pr1)/, applyWith],
  [/is protected\. To replace it, |so it is protected|This status is final/, releaseAndReplace],
  [/Replace it in stack (\w+)/, replaceThere],
  [/--replace \S+ --include-found/, (block) => replace(block, '--include-found')],
  [/protect: false/, setting('protect', false)],
  [/Delete the resource[,.]|Mend it with the cloud's own tools/, deleteHandMade],
  [
    /Keep the live value|declare the live value,|undo this edit|Templates can't be edited/i,
    (block) => keepLiveValues(block, (path) => block.error.detail.includes(path.replace(/\.id$/, ''))),
  ],
  [/declare the live values/, (block) => keepLiveValues(block, () => true)],
  [/The \w+ (\w+) is in .* moves nothing between zones/, deleteById],
  [/Choose another name|did not mean that cluster|Give it a name of its own|A new one needs another name/, giveOwnName],
  [/Give the entry another name/, giveOwnName],
  [/The policy is at/, setting('input.labels.team', 'first')],
  WAITING,
  [/Set undelete: true/, setting('input.undelete', true)],
  [/plan again once it is purged/, ({ world }) => world.byHand('waits a day', () => world.yandex.purgeFolders())],
  [/Leave the input out of previews/, setting('input.authoritative', undefined)],
  [/set resource_id: (\w+)/, ({ resource, words }) => Object.assign(resource.edits, { resource_id: words[0] })],
  [/set logical_id: ([\w-]+)/, ({ resource, words }) => Object.assign(resource.edits, { logical_id: words[0] })],
  [/Correct resource_id, or remove it|Remove resource_id from the step/, setting('resource_id', undefined)],
  [/Remove its delete step/, removeDeleteStep],
  [/put it back for one apply/, labelBeforeDelete],
  [/Remove its step from that playbook/, removeElsewhere],
  [/The step '?([^\s']+)'? of (\S+) declares .*(?:or remove the step there|Remove it from \S+ first)/, removeNamedStep],
  REMOVING_THEIR_CONTENTS,
  DISCONNECTING,
  [/Add a step that ensures a secret version/, storeKey],
  [
    /the range overlaps another subnet/,
    (block) => setting('input.ipv4_cidr', `10.${block.nextNumber()}.0.0/24`)(block),
  ],
  // The playbook is shared, and has got the live subnets of another stack's cluster.
  [/Correct the id, or the value beside it/, ({ resource }) => delete resource.edits['input.hosts']],
  [/or plan with --prune\. This stack no longer declares/, (block) => pruneThere({ ...block, words: [block.stack] })],
  DELETING_OBSTACLES,
  [/stop managing it there/, (block) => forgetThere(block, block.step?.urn ?? '')],
  [/give (?:this step|the step in (\S+)) a logical_id|Give the step another logical_id/i, giveLogicalId],
  [/Change the "revision" of (\w+)|Change "revision"/, revise],
  [/runExecutionToken/, ({ resource, nextNumber }) => renewToken(resource, nextNumber)],
  [/a longer timeout/, setting('timeout', undefined)],
  DELETING_THE_MACHINE,
  [/\((\w+)\) is in the way\..* Delete that /, deleteById],
  [/or delete the others|Keep one\. Delete the others|To stay with \w+, remove the infra labels/, deleteTwins],
  [
    /Enable the newest version/,
    ({ world, error }) =>
      world.byHand('enables a version', () => world.google.enableVersions(nameIn(error.detail) ?? '')),
  ],
  [/--stack (\w+).* If its step is gone, add --prune/, pruneThere],
  [/which still has the labels of stack "(\w+)"/, moveHere],
  [/Point (\S+) elsewhere or remove it.*--stack (\w+)/, removeThere],
  [/--replace|it can't be replaced|This change needs a new|Templates can't be edited/, renameIfAdvised],
  [/Give the resource another name (?:and logical_id )?and apply that/, declareSuccessor],
];

/** Follows the first remedy that the error offers and that is not in `followed`, and adds it there. */
export async function followHint(block: Block, followed: Set<string>): Promise<void> {
  const { terminal, plan, stack, files } = block;
  const { address, code, detail, hint } = block.error;
  const step = stepsOf(plan.document).find((one) => one.address === address);
  // The plan may have warned of the error or of its cause, and said what to do then.
  const causes = [code, 'OTHER_PLAYBOOK', ...(code === 'REQUEST_REFUSED' ? ['FAILED_STATE'] : [])];
  const warning = step?.diagnostics.find((one) => causes.includes(one.code) && one.severity === 'warning');
  const isBlocked = (one: Resource) => addressOf(one) === address;
  const playbook = terminal
    .playbooksOf(stack)
    .filter(({ file }) => files.length === 0 || files.includes(file))
    .find(({ resources, deletions }) => [...resources, ...deletions].some(isBlocked));
  const resource = playbook && [...playbook.resources, ...playbook.deletions].find(isBlocked);
  if (playbook === undefined || resource === undefined) {
    await followFirst(REMEDIES_OF_PRUNES, block, { text: `${detail} ${hint}`, place: `${address}` }, followed);
    return;
  }
  const blocked = { ...block, playbook, resource, step, followed };
  const message = { text: `${detail} ${hint} ${warning?.hint}`, place: `${playbook.file} ${address}` };
  if (await followFirst(REMEDIES, blocked, message, followed)) terminal.save(playbook);
  else if ((resource.edits['replace'] ?? resource.edits['replace_on']) && code !== 'BLOCKED')
    withdrawReplacement({ ...blocked, words: [] });
}

/** False if the message offers no remedy that is still to be tried at its place. */
async function followFirst<Blocked extends Block>(
  remedies: readonly Remedy<Blocked & Offered>[],
  block: Blocked,
  { text, place }: { readonly text: string; readonly place: string },
  followed: Set<string>,
): Promise<boolean> {
  const { address, detail } = block.error;
  for (const [pattern, remedy] of remedies) {
    const [offer, ...words] = pattern.exec(text) ?? [];
    const attempt = `${place} ${detail} ${offer}`;
    if (offer === undefined || followed.has(attempt)) continue;
    followed.add(attempt);
    block.story.tell(`the team follows "${offer}" for ${address}`);
    await remedy({ ...block, words });
    return true;
  }
  return false;
}

/** A prune has its resource's URN as its address. If the team can't write that kind's delete step, it keeps the resource. */
function writeDeleteStep({ terminal, stack, error }: Block): void {
  const labels = terminal.oracle.ledger.labelsOf(error.address);
  for (const playbook of terminal.playbooksOf(stack)) {
    const removed = playbook.removed.findLast((one) => labels.has(labelIn(one, stack)));
    if (removed === undefined) continue;
    if (takesDeleteStep(removed)) playbook.deletions.push(removed);
    else copyInto(playbook, removed);
    terminal.save(playbook);
  }
}

/** After a refused `replace: true` or `replace_on`, as after a refused `--replace`, the team goes on without it. */
function withdrawReplacement({ terminal, story, playbook, resource, followed }: BlockedStep): void {
  Object.assign(resource.edits, { replace: undefined, replace_on: undefined });
  followed.add(`${playbook.file} ${resource.step} replace: true`);
  story.tell(`the team takes replace: true and replace_on out of ${resource.step}`);
  terminal.save(playbook);
}

/** The plan with the flag may be blocked for another reason, which has a remedy of its own. */
async function applyWith(block: BlockedStep): Promise<void> {
  const { terminal, words, followed } = block;
  const plan = await terminal.plan(block, ...words);
  if (plan.document?.digest) await terminal.confirm(plan, block.calm);
  const known = [block.error, ...errorsOf(block.plan)].map(({ detail }) => detail);
  // Another step's violation refuses the whole run, so the team mends that and tries again.
  const refusesRun = ({ code, address }: Diagnostic) => code === 'POLICY_VIOLATED' && address !== block.error.address;
  const earlier = followed.size;
  for (const error of errorsOf(plan).filter((one) => refusesRun(one) || !known.includes(one.detail)))
    await followHint({ ...block, plan, error }, followed);
  if (followed.size > earlier && errorsOf(plan).some(refusesRun)) await applyWith(block);
}

/** A replacement that other resources block advises a successor. That costs the team most, so it comes last. */
async function renameIfAdvised(block: BlockedStep): Promise<void> {
  const plan = await block.terminal.plan(block, '--replace', addressOf(block.resource));
  const advice = errorsOf(plan).find(({ hint }) =>
    /give (it|the new resource) another name|this one a new name/i.test(hint ?? ''),
  );
  if (advice !== undefined) declareSuccessor({ ...block, error: advice });
}

function declareSuccessor(block: BlockedStep): void {
  const { error, nextNumber } = block;
  giveOwnName(block, error.hint?.includes('logical_id') ? { logical_id: `own${nextNumber()}` } : {});
}

/** The step stays blocked by its failure, but its apply records the release. */
async function releaseAndReplace(block: BlockedStep): Promise<void> {
  const { terminal, playbook, resource, calm } = block;
  resource.edits['protect'] = false;
  // A module can't lift a protection by itself.
  resource.besideUse = { protect: false };
  terminal.save(playbook);
  const plan = await terminal.plan(block);
  if (plan.document?.digest) await terminal.confirm(plan, calm);
  await replace(block);
}

async function replaceThere(block: BlockedStep): Promise<void> {
  const { terminal, words } = block;
  const stack = STACKS.find((one) => one === words[0]);
  if (stack === undefined) return;
  for (const playbook of terminal.playbooksOf(stack)) {
    const resource = playbook.resources.find(({ number }) => number === block.resource.number);
    if (resource !== undefined)
      await releaseAndReplace({ ...block, ...terminal.scopeOf(stack, playbook, false), playbook, resource });
  }
}

function replace(block: BlockedStep, ...flags: readonly string[]): Promise<void> {
  return applyWith({ ...block, words: ['--replace', addressOf(block.resource), ...flags] });
}

/** The stack can't replace a failed resource that a person made, and that lacks the stack's labels. */
function deleteHandMade({ world, terminal, plan, error }: BlockedStep): void {
  const declared = plan.declared.find(({ address }) => address === error.address);
  for (const thing of declared ? thingsLabelled(world.things(), declaredLabel(declared)) : [])
    if (terminal.oracle.ledger.biographyOf(thing).maker === 'console')
      world.byHand(`deletes ${labelOf(thing)}`, () => world.things().get(thing.key)?.remove());
}

async function pruneThere({ terminal, words, calm }: BlockedStep): Promise<void> {
  const stack = STACKS.find((one) => one === words[0]);
  if (stack === undefined) return;
  for (const playbook of terminal.playbooksOf(stack)) {
    const scope = terminal.scopeOf(stack, playbook, false);
    const plan = await terminal.plan(scope, '--prune');
    if (plan.document?.digest) await terminal.confirm(plan, calm);
    // A broken step of that stack holds its removals.
    for (const { hint } of diagnosticsOf(plan.document)) {
      const [, target] = /plan this removal alone: .*--target '?([^\s'`]+)/.exec(hint ?? '') ?? [];
      if (target === undefined) continue;
      const alone = await terminal.plan(scope, '--prune', '--target', target);
      if (alone.document?.digest) await terminal.confirm(alone, calm);
    }
  }
}

/** Follows the hint of the held step that the blocked one needs. */
async function moveHere(block: BlockedStep): Promise<void> {
  const { terminal, plan } = block;
  for (const { hint } of diagnosticsOf(plan.document)) {
    const [, address, name] = /First remove the delete step (\S+) from stack (\w+)/.exec(hint ?? '') ?? [];
    for (const playbook of STACKS.flatMap((stack) => (stack === name ? terminal.playbooksOf(stack) : []))) {
      playbook.deletions = playbook.deletions.filter((one) => addressOf(one) !== address);
      terminal.save(playbook);
    }
  }
  await pruneThere(block);
}

/** Another stack still declares the resource that is in the way. */
async function removeThere(block: BlockedStep): Promise<void> {
  const {
    terminal,
    words: [urn = '', name],
  } = block;
  const stack = STACKS.find((one) => one === name);
  if (stack === undefined) return;
  const labels = terminal.oracle.ledger.labelsOf(urn);
  for (const playbook of terminal.playbooksOf(stack)) {
    const step = playbook.declaredIn(stack).find((one) => labels.has(declaredLabel(one)));
    const resource = playbook.resources.find((one) => addressOf(one) === step?.address);
    if (resource === undefined) continue;
    removeSteps(block, playbook, (one) => one === resource);
    // A prune takes its auth from a step of the same cloud. A delete step has its own.
    if (!playbook.resources.some(({ kind }) => isYandex(kind) === isYandex(resource.kind)))
      playbook.deletions.push(resource);
    terminal.save(playbook);
  }
  await pruneThere({ ...block, words: [stack] });
}

/** In each stack that the error names. */
async function forgetThere({ terminal, error }: Block, urn: string): Promise<void> {
  for (const stack of STACKS.filter((one) => error.detail.includes(`"${one}"`))) {
    const shown = await terminal.type<Plan>(stack, ['forget', urn, '--stack', stack]);
    if (shown.document?.digest) await terminal.confirm(shown);
  }
}

/** A delete in the console leaves the other stack's claim, so that stack forgets the contents too. */
async function removeTheirContents(block: Block): Promise<void> {
  deleteObstacles(block);
  for (const [urn] of block.error.detail.matchAll(/\b(?:google|yandex):[^\s,]+/g)) await forgetThere(block, urn);
}

function giveLogicalId({ terminal, stack, playbook, resource, words, nextNumber }: BlockedStep): void {
  const named = terminal.playbooksOf(stack).find(({ file }) => file === words[0]) ?? playbook;
  const idOf = (one: Resource) => one.edits['logical_id'] ?? addressOf(one);
  const step = [...named.resources, ...named.deletions].find((one) => idOf(one) === idOf(resource));
  if (step === undefined) return;
  (step.form === 'loop' ? outOfLoop(named, step) : step).edits['logical_id'] = `own${nextNumber()}`;
  terminal.save(named);
}

function revise({ playbook, resource, words, nextNumber }: BlockedStep): void {
  const named = words[0] ?? resource.step;
  for (const { step, edits } of playbook.resources) if (step === named) edits['revision'] = 10 + nextNumber();
}

function removeDeleteStep({ playbook, resource }: BlockedStep): void {
  playbook.deletions = playbook.deletions.filter((one) => one !== resource);
}

async function labelBeforeDelete(block: BlockedStep): Promise<void> {
  const { terminal, playbook, resource, calm } = block;
  if (!playbook.deletions.includes(resource)) return;
  const ensured = copyInto(playbook, resource);
  terminal.save(playbook);
  const plan = await terminal.plan(block);
  if (plan.document?.digest) await terminal.confirm(plan, calm);
  takeOut(playbook, ensured);
  playbook.deletions.push(resource);
}

function removeSteps(block: BlockedStep, playbook: Playbook, isMeant: (one: Resource) => boolean): void {
  for (const resource of playbook.resources.filter(isMeant)) takeOut(playbook, resource);
  // A playbook needs a step.
  if (playbook.resources.length === 0) declare({ ...block, playbook }, block.resource.kind, false, {});
  block.terminal.save(playbook);
}

function removeNamedStep(block: BlockedStep): void {
  const [address, file] = block.words;
  const named = block.terminal.playbooksOf(block.stack).find((one) => one.file === file);
  if (named !== undefined) removeSteps(block, named, (one) => addressOf(one) === address);
}

function removeElsewhere(block: BlockedStep): void {
  const { terminal, stack, playbook, resource, followed } = block;
  for (const other of terminal.playbooksOf(stack).filter((one) => one !== playbook))
    removeSteps(block, other, ({ number }) => number === resource.number);
  // The hint says "first", so the team tries the blocked replacement again.
  for (const attempt of followed)
    if (attempt.includes(`with --replace ${addressOf(resource)}`)) followed.delete(attempt);
}

/** The connection ends with its peering, which is no thing of the simulated run. */
function disconnect(block: Block): void {
  const { world, error } = block;
  deleteObstacles(block);
  world.byHand('deletes a private services connection', () => world.google.disconnect(nameIn(error.detail) ?? ''));
}

function waitUntil({ terminal, world, words: [time = ''] }: Offered): Promise<void> {
  return terminal.waitMinutes((Date.parse(time) - world.now) / 60_000);
}

function deleteById({ world, words: [id = ''] }: Offered): void {
  world.byHand(`deletes ${id}`, () => world.things().get(id)?.remove());
}

function storeKey(block: BlockedStep): void {
  const { kind, isShared } = block.resource;
  for (const version of KINDS.filter(({ stores }) => stores === kind.id))
    declare(block, version, isShared, { [kind.id]: block.resource });
}

/** One that a stack knows of stays. */
function deleteTwins({ world, terminal, plan, error }: BlockedStep): void {
  const declared = plan.declared.find(({ address }) => address === error.address);
  const rank = (thing: Thing) => {
    const { maker, landedAfterRepeat } = terminal.oracle.ledger.biographyOf(thing);
    return Number(maker === 'console' || landedAfterRepeat);
  };
  const twins = declared ? thingsLabelled(world.things(), declaredLabel(declared)) : [];
  for (const twin of twins.sort((one, other) => rank(one) - rank(other)).slice(1))
    world.byHand(`deletes ${labelOf(twin)}`, () => world.things().get(twin.key)?.remove());
}

function setting(path: string, value: unknown) {
  return ({ resource }: BlockedStep) => Object.assign(resource.edits, { [path]: value });
}

function keepLiveValues(block: BlockedStep, isMeant: (path: string) => boolean): void {
  const { playbook, resource: blocked, step } = block;
  const resource = blocked.form === 'loop' ? outOfLoop(playbook, blocked) : blocked;
  const leaves = step?.leaves.length
    ? step.leaves
    : Object.entries(step?.diff ?? {}).map(([path, { actual }]) => ({ path, actual }));
  // The error names the whole list, and a leaf only one host's member.
  if (step?.diff['hosts'] !== undefined && isMeant('hosts')) resource.edits['input.hosts'] = step.diff['hosts'].actual;
  for (const { path, actual } of leaves.filter((leaf) => isMeant(leaf.path))) {
    const [, name, stack] =
      /^(.*)(dev|prod|pr1|all)$/.exec(nameIn(String(actual).replace(/^userAccount:aje0*/, '')) ?? '') ?? [];
    if (['name', 'subject', 'external_subject_id', 'groupKey.id'].includes(path) && name !== undefined)
      Object.assign(resource, { name, isShared: stack === 'all' });
    else if (path === 'network_id' && step?.diff['hosts'] !== undefined) keepLiveHosts(resource, step);
    else if (['network_id', 'dns_zone_id'].includes(path) && !isSpoke(resource.kind))
      useParent(block, resource, String(actual));
    // An account that was made again is no edit of the step, so the team goes on to the next remedy.
    else if (path !== 'service_account_id' || !('robot' in resource.needs))
      resource.edits[`input.${path}`] = actual ?? undefined;
  }
}

/** A cluster's subnets must be in its network, so the team writes the live ids of both. */
function keepLiveHosts({ edits }: Resource, { diff }: PlannedStep): void {
  edits['input.network_dependency'] = undefined;
  for (const field of ['network_id', 'hosts']) edits[`input.${field}`] = diff[field]?.actual;
}

/** A Yandex step names its network or zone by that resource's step, so the playbook needs one. */
function useParent({ terminal, stack, world, playbook }: BlockedStep, resource: Resource, id: string): void {
  const isLive = ({ name, isShared }: Resource) =>
    world.things().get(id)?.name === `${name}${isShared ? 'all' : stack}`;
  const known = terminal.playbooksOf(stack).flatMap(({ resources, removed }) => [...resources, ...removed]);
  const parent = known.find(isLive);
  if (parent !== undefined) Object.assign(resource.needs, { [parent.kind.id]: copyInto(playbook, parent) });
}

/** The other elements keep their values. */
function outOfLoop({ resources }: Playbook, element: Resource): Resource {
  const { step, number, kind, edits } = element;
  const tied = isYandex(kind) && { logical_id: `${step}-e${number}` };
  const resource: Resource = { ...element, step: `${step}e${number}`, form: 'plain', edits: { ...edits, ...tied } };
  resources.splice(resources.indexOf(element), 1, resource);
  return resource;
}

/** The steps that need it go. The oracle knows a thing by its name, so they must not change theirs. */
function giveOwnName(block: BlockedStep, edits: Resource['edits'] = {}): void {
  const { playbook, resource, nextNumber } = block;
  if (playbook.deletions.includes(resource)) {
    removeDeleteStep(block);
    return;
  }
  const number = nextNumber();
  const name = `${resource.kind.id}${number}`;
  // An element leaves its loop, whose names all have one pattern.
  const step = resource.form === 'loop' ? name : resource.step;
  takeOut(playbook, resource);
  if (!isTiedToNeeds(resource.kind) || playbook.resources.length === 0)
    playbook.resources.push({
      ...resource,
      step,
      number,
      name,
      isShared: false,
      edits: { ...resource.edits, ...edits },
    });
}

/** Somebody deletes, in the console, the contents and the users of the step's resource. */
function deleteObstacles({ world, terminal, plan, error }: Block): void {
  const { ledger } = terminal.oracle;
  const isInTheWay = (thing: Thing, label: string) => {
    const parent = world.things().get(thing.parent ?? '');
    const isAttached = thingsLabelled(world.things(), label).some((hub) => isAttachedTo(thing, hub));
    return isAttached || (parent !== undefined && labelOf(parent) === label) || ledger.needsOf(thing).includes(label);
  };
  const clear = (label: string) => {
    const next = () => [...world.things().values()].find((one) => isInTheWay(one, label) && !seen.has(one.key));
    const seen = new Set<string>();
    for (let thing = next(); thing !== undefined; thing = next()) {
      const { key } = thing;
      seen.add(key);
      if (labelOf(thing) !== label) clear(labelOf(thing));
      world.byHand(`deletes ${labelOf(thing)}`, () => world.things().get(key)?.remove());
    }
  };
  for (const one of [...plan.deleteSteps, ...plan.declared])
    if (one.address === error.address) clear(declaredLabel(one));
  for (const label of ledger.labelsOf(error.address)) clear(label);
}
