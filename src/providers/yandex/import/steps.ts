import {
  type DraftedScope,
  type DraftLink,
  type DraftRequest,
  linkedInput,
  type StepDraft,
  type UnmanagedQuery,
} from '../../../core/documents/inventory.ts';
import { append } from '../../../core/graph.ts';
import { upperFirst } from '../../../core/text/characters.ts';
import { type JsonObject, listAt, objectOf, omit, textAt } from '../../../core/values/value.ts';
import { actionName, kindOf } from '../actions.ts';
import { isChild } from '../children/child.ts';
import { parseChildId } from '../children/identity.ts';
import { peerIds, peerKind } from '../define-kind.ts';
import { addressIdOf } from '../deletion/delete-obstacles.ts';
import { labelsReader } from '../inputs/labels.ts';
import type { KindDefinition } from '../kind-types.ts';
import { type Live, RESOURCE_LABEL } from '../live-resource.ts';
import { describeOwner, type Owner, standingOf, urnOfLive } from '../ownership-labels.ts';
import { MADE_BY_CLOUD, sortByOwner, whyBuiltIn } from '../watching/watcher.ts';
import { openReads, type Yc } from '../yc/reads.ts';
import { asSpecified, type ImportedInput, inputOf, withoutSecretStrings } from './inputs.ts';
import { givenOwner, type LabelClaim, logicalIdsAmong, ownerOfFolder } from './owner.ts';
import { surveyToImport, wholeLives } from './survey-folder.ts';

const UNREAD = [
  "Not imported, and left unchanged: others' labels, metadata, images, snapshots, secrets' versions and",
  'whatever else is in the folder.',
];
/** Only for the import of a folder. An import from Terraform takes the kinds that its state has. */
const MORE_KINDS = '--kind all reads every kind that infra knows.';

/** The state of one import. */
interface Drafting {
  readonly owner: Omit<Owner, 'logicalId'>;
  /** Names a resource that is left out. */
  readonly nameOf: (live: Live) => string;
  readonly liveIds: ReadonlySet<string>;
  readonly addresses: readonly Live[];
  /** All resources that were read, also those that get no step. */
  readonly known: readonly Live[];
  /** The logical ids of the drafted resources, by resource id. */
  readonly drafted: Map<string, string>;
  /** The resources without a step, by reason. */
  readonly leftOut: Map<string, string[]>;
}

interface Candidate extends ImportedInput {
  readonly live: Live;
  readonly isOurs: boolean;
}

export async function draftFolder(yc: Yc, request: DraftRequest) {
  const given = givenOwner(request);
  const nameOf = ({ kind, id, name }: Live) => `${kind.replaceAll('_', ' ')} ${id} ${name}`.trimEnd();
  const { unmanaged } = request;
  const reads = openReads(yc);
  const survey = await surveyToImport(reads, request);
  // A resource of Terraform's has no step in any playbook, so its users get its id.
  const open = survey.lives.filter(({ id }) => !unmanaged?.names?.has(id));
  const lives = await wholeLives(reads, open);
  const drafted = draftLives(lives.map(withoutSecretStrings), yc.settings.folderId, given, nameOf, survey.lives);
  const found = unmanaged === undefined ? drafted : onlyUnmanaged(drafted, survey.lives, unmanaged);
  const remarks = found.remarks.toSpliced(UNREAD.length, 0, MORE_KINDS);
  return { found: { ...found, remarks }, notSearched: survey.notSearched };
}

/** A step names its dependencies by their steps, so the playbook must be planned beside the one that has those. */
function onlyUnmanaged(drafted: DraftedScope, lives: readonly Live[], query: UnmanagedQuery): DraftedScope {
  const { unmanaged, leftOut } = sortByOwner(lives, query);
  const keys = new Set(unmanaged.map((live) => keyOf(live, live.id)));
  const logicalIds = new Map(drafted.steps.map(({ key, tool }) => [key, textAt(tool, 'logical_id')]));
  const ownerStep = (key: string) => query.owned.find(({ resourceId }) => key.endsWith(`/${resourceId}`))?.step;
  const steps = drafted.steps
    .filter(({ key }) => keys.has(key))
    .map((step) => {
      const outside = ({ key }: DraftLink) => (keys.has(key) ? undefined : (ownerStep(key) ?? logicalIds.get(key)));
      const needed = Object.values(step.within).flatMap((link) => outside(link) ?? []);
      const notes = needed.map(
        (id) => `It needs the step of ${id}: plan this playbook together with the one that has it.`,
      );
      return { ...step, input: objectOf(linkedInput(step, outside)), notes: [...step.notes, ...notes] };
    });
  const ignored = leftOut.filter(({ why }) => !MADE_BY_CLOUD.includes(why));
  const unmarked = unmanaged.filter((live) => logicalIds.has(keyOf(live, live.id)) && urnOfLive(live) === null).length;
  return { ...drafted, steps, unmarked, leftOut: [...drafted.leftOut, ...ignored] };
}

/** The steps for these resources of one folder. `isPart`: other imports may bring more resources into the stack. */
export function draftLives(
  resources: readonly Live[],
  folderId: string,
  given: Partial<LabelClaim>,
  nameOf: Drafting['nameOf'],
  known: readonly Live[] = resources,
  isPart = false,
): DraftedScope {
  const lives = inPlaybookOrder(resources);
  const owner = ownerOfFolder(lives, folderId, given);
  const liveIds = new Set(lives.map(({ id }) => id));
  const addresses = lives.filter(({ kind, isBuiltIn }) => kindOf(kind).links.isUsedByIp && !isBuiltIn);
  const drafting: Drafting = { owner, nameOf, liveIds, addresses, known, drafted: new Map(), leftOut: new Map() };

  const candidates = lives.flatMap((live) => candidateOf(drafting, live));
  const logicalIdOf = logicalIdsAmong(
    candidates.map(({ live }) => live),
    isPart,
  );
  const steps = candidates.flatMap((candidate) => {
    const id = logicalIdOf(candidate.live);
    return typeof id === 'string' ? draftStep(drafting, candidate, id) : leaveOut(drafting, candidate.live, id.why);
  });
  return {
    provider: 'yandex',
    scope: owner.folderId,
    stack: owner.stack,
    defaults: { settings: { folder_id: owner.folderId }, identity: { project: owner.project, owner: owner.owner } },
    remarks: owner.guessed.length === 0 ? UNREAD : [...UNREAD, '', ...placeholderRemarks(owner.guessed)],
    unmarked: candidates.filter(({ live, isOurs }) => !isOurs && drafting.drafted.has(live.id)).length,
    steps,
    leftOut: [...drafting.leftOut].map(([why, what]) => ({ why, what })),
  };
}

function placeholderRemarks(guessed: readonly string[]): readonly string[] {
  const words = guessed.length === 1 ? 'a placeholder' : 'placeholders';
  return [
    `No label names an owner: under defaults, ${guessed.join(', ')} had to be ${words}.`,
    'Correct that before you adopt: these values become labels and part of every URN.',
  ];
}

function leaveOut({ leftOut, nameOf }: Drafting, live: Live, why: string, detail = ''): [] {
  append(leftOut, why, nameOf(live) + detail);
  return [];
}

/** A step needs a name, and most boot disks have none. */
function withName(live: Live): Live {
  if (live.name !== '') return live;
  const name = `${live.kind.replaceAll('_', '-')}-${live.id}`;
  const importNotes = [...live.importNotes, 'It has no name, and a step needs one. The first apply gives it this one.'];
  return { ...live, name, fields: { ...live.fields, name }, importNotes };
}

function candidateOf(drafting: Drafting, listed: Live): Candidate | [] {
  const live = withName(listed);
  const skip = (why: string, detail?: string) => leaveOut(drafting, listed, why, detail);
  const standing = standingOf(live.labels, { ...drafting.owner, logicalId: live.labels[RESOURCE_LABEL] ?? '' });
  if (live.isBuiltIn) return skip(whyBuiltIn(live));
  if (live.status === 'DELETING') return skip('resources that are being deleted');
  if (standing === 'foreign')
    return skip('resources whose labels name another owner', ` (${describeOwner(live.labels)})`);
  const fields = kindOf(live.kind).import.fields?.(live, drafting.known) ?? live.fields;
  const found = typeof fields === 'string' ? fields : inputOf(kindOf(live.kind), { ...live, fields });
  if (typeof found === 'string') return skip('resources that a playbook cannot declare', `: ${found}`);
  return { live, isOurs: standing === 'ours' || kindOf(live.kind).child !== undefined, ...found };
}

function draftStep(drafting: Drafting, { live, isOurs, input, notes }: Candidate, logicalId: string): StepDraft | [] {
  const definition = kindOf(live.kind);
  const needs = linkDependencies(drafting, live, input);
  if (typeof needs === 'string')
    return leaveOut(drafting, live, 'resources with a dependency that is not imported', `: ${needs}`);
  const specified = isOurs ? asSpecified(live, input, needs.logicalIds) : undefined;
  const own = { ...(specified ?? input), ...needs.ids, ...(isOurs ? declaredLabels(live) : {}) };
  const peers = linkPeers(drafting, definition, definition.import.input?.(own, Object.keys(needs.logicalIds)) ?? own);
  const lacksInputs = definition.input.neededToCreate !== undefined || (definition.hidden.length > 0 && !specified);
  const ownId = (isChild(definition) && parseChildId(definition, live.id)?.key) || live.id;
  drafting.drafted.set(live.id, logicalId);
  return {
    key: keyOf(live, live.id),
    names: [logicalId, `${live.kind} ${logicalId}`],
    section: upperFirst(definition.plural),
    action: actionName(definition, 'ensure'),
    tool: { logical_id: logicalId, ...(!isOurs || lacksInputs ? { resource_id: ownId } : {}) },
    input: peers.input,
    within: { ...peers.within, ...needs.within },
    notes: [...notes, ...live.importNotes],
  };
}

/** A step without the labels that its stack has applied would remove them. */
function declaredLabels(live: Live): JsonObject {
  const readLabels = labelsReader(kindOf(live.kind).input);
  const own = Object.entries(live.labels).filter(
    ([key, value]) => readLabels({ [key]: value }, []).problems.length === 0,
  );
  return own.length === 0 ? {} : { labels: Object.fromEntries(own) };
}

/** Links a resource to the steps of its dependencies, or says why one of them has no step. */
function linkDependencies(drafting: Drafting, live: Live, given: JsonObject) {
  const listed = kindOf(live.kind)
    .fields.filter(({ input }) => input.key in given)
    .map(({ isListOf }) => isListOf);
  const ofFirstInterface = { publicAddresses: [live.nat?.ip ?? ''] };
  const within: Record<string, DraftLink> = {};
  const logicalIds: Record<string, string> = {};
  const ids: Record<string, string> = {};
  for (const dependency of kindOf(live.kind).dependencies) {
    const { kind, field, input } = dependency;
    const id = kind.links.isUsedByIp ? addressIdOf(ofFirstInterface, drafting.addresses) : textAt(live.fields, field);
    if (listed.includes(field) || needsNoInput(dependency, id)) continue;
    const obstacle = whyNotNameable(drafting, dependency, id);
    if (obstacle !== null) return obstacle;
    const logicalId = drafting.drafted.get(id);
    if (logicalId === undefined) ids[field] = id;
    else {
      logicalIds[field] = logicalId;
      within[input] = { key: keyOf(kind, id), by: 'step' };
    }
  }
  return { within, logicalIds, ids };
}

type Dependency = KindDefinition['dependencies'][number];

/** An optional dependency that is not set, or that has several ids, which a list input takes. */
function needsNoInput({ required, takesId }: Dependency, id: string): boolean {
  return !required && (id === '' || (takesId && id.includes(',')));
}

/** Null if a step can name the dependency, by its step or by its id. */
function whyNotNameable({ drafted, liveIds }: Drafting, { kind, takesId }: Dependency, id: string): string | null {
  if (id === '') return `it has no ${kind.noun}.`;
  if (id.includes(',')) return `it has more than one ${kind.noun} (${id.replaceAll(',', ', ')}).`;
  if (takesId || drafted.has(id)) return null;
  return `its ${kind.noun} ${id} is ${liveIds.has(id) ? 'left out' : 'not in this folder'}.`;
}

/** Names peers by their steps. A peer without an earlier step, as in a cycle, keeps its id. */
function linkPeers({ drafted }: Drafting, definition: KindDefinition, input: JsonObject) {
  const { peers } = definition;
  const within: Record<string, DraftLink> = {};
  if (peers === undefined || !(peers.list in input)) return { input, within };
  const items = listAt(input, peers.list).map(objectOf);
  for (const [index, item] of items.entries()) {
    const id = textAt(item, peers.field);
    if (!drafted.has(id)) continue;
    within[`${peers.list}.${index}.${peers.input}`] = {
      key: keyOf(peerKind(definition) ?? definition, id),
      by: 'step',
    };
    items[index] = omit(item, [peers.field]);
  }
  return { input: { ...input, [peers.list]: items }, within };
}

function keyOf({ kind }: Live | KindDefinition, id: string): string {
  return `${kind}/${id}`;
}

/** Sorts by kind, and puts each resource after its peers. */
function inPlaybookOrder(lives: readonly Live[]): readonly Live[] {
  const waiting = new Map(lives.map((live) => [keyOf(live, live.id), live]));
  const place = (key: string): readonly Live[] => {
    const live = waiting.get(key);
    if (live === undefined) return [];
    waiting.delete(key);
    return [...peerIds(kindOf(live.kind), live.fields).flatMap((id) => place(keyOf(live, id))), live];
  };
  return lives
    .flatMap((live) => place(keyOf(live, live.id)))
    .sort((a, b) => kindOf(a.kind).order.import - kindOf(b.kind).order.import);
}
