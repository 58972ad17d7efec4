import { detailText } from '../../../core/diagnostics.ts';
import { distinctBy } from '../../../core/distinct.ts';
import type { FailedList } from '../../../core/documents/authors-and-unmanaged.ts';
import type { DraftRequest } from '../../../core/documents/inventory.ts';
import { once, sha256Hex } from '../../../core/values/value.ts';
import { discovery, together } from '../../kit/reader-support.ts';
import { ALL_KINDS, BASIC_KINDS, kindOf, kindsNamed } from '../actions.ts';
import { type ChildKind, isChild, isIssued } from '../children/child.ts';
import { childId, parentsOf } from '../children/identity.ts';
import { CLOUD_KIND } from '../cloud-kind.ts';
import { liveOf } from '../define-kind.ts';
import { LABEL_LENGTH } from '../inputs/formats.ts';
import type { KindDefinition, Parent } from '../kind-types.ts';
import type { Item, Live } from '../live-resource.ts';
import { withCheckedMarks } from '../read/made-by-cloud.ts';
import { listAll, type Reads } from '../yc/reads.ts';
import { API_KEYS, OTHER_KINDS, type OtherKind } from '../yc/undeclarable-kinds.ts';
import { type Listed, listApiKeys, listOther } from '../yc/undeclarable-reads.ts';
import { findMade, type MadeByCloud, machinesOfDisks } from './auto-created.ts';

const HASH_DIGITS = 8;

const UNKNOWN_KINDS = "Yandex Cloud's kinds that infra does not know";
const UNDECLARABLE = 'the kinds that no step can declare';
const NOT_BASIC = 'all kinds but networks, subnets, security groups, addresses, disks and machines';

/** Resources of a folder, and the kinds that they don't cover. */
export interface Survey<Resource = Live> {
  readonly lives: readonly Resource[];
  readonly notSearched: readonly string[];
  readonly failedLists?: readonly Omit<FailedList, 'place'>[];
}

/** A version can't be declared without making a new one, so none is listed. */
const isListable = (kind: KindDefinition) => !isIssued(kind) || kind.child?.isAdoptable === true;

/** The kinds that `--kind` names. Throws ReadFailed if one can't be read. */
export async function surveyNamed(reads: Reads, names: readonly string[] | undefined): Promise<Survey> {
  const kinds = kindsNamed(names);
  const lives = (await together(kinds.filter(isListable).map((kind) => livesOf(reads, kind)))).flat();
  const unlisted = kinds.filter((kind) => !isListable(kind)).map(({ plural }) => plural);
  const rest = names === undefined ? NOT_BASIC : names.includes('all') ? UNDECLARABLE : 'all other kinds';
  return { lives: await withCheckedMarks(reads, lives), notSearched: [...unlisted, rest] };
}

/** For an import. Throws ReadFailed. */
export async function surveyToImport(reads: Reads, { kinds, unmanaged }: DraftRequest): Promise<Survey> {
  const survey =
    unmanaged !== undefined && kinds === undefined
      ? joinSurveys([await surveyReadable(reads), { lives: [], notSearched: [UNDECLARABLE] }])
      : await surveyNamed(reads, kinds);
  const all = [...survey.lives, ...(await machinesOfDisks(reads, survey.lives))];
  const { ids, doubts } = await findMade(reads, (kind) => listOther(reads.yc, kind), all);
  const lives = survey.lives.map((live) => {
    const makers = doubts.get(live.id);
    const doubt = `The ${makers} could not be read. If one of them has made this resource, remove the step.`;
    return { ...live, isBuiltIn: ids.has(live.id), importNotes: [...live.importNotes, ...(makers ? [doubt] : [])] };
  });
  return { ...survey, lives };
}

/** For `orphans`: every kind that `yc` lists, but grants. Throws ReadFailed if a basic kind can't be read. */
export async function surveyAll(reads: Reads): Promise<Survey<Listed> & Pick<MadeByCloud, 'provenIds'>> {
  const others = once((kind: OtherKind) => listOther(reads.yc, kind));
  const accountKinds = ALL_KINDS.filter(({ isAccount }) => isAccount);
  const usedByKeys = accountKinds.map(({ kind }) => kind);
  const listKeys = async () => listApiKeys(reads.yc, await listAll(reads, accountKinds));
  const [declarable, further, apiKeys] = await together([
    surveyReadable(reads),
    together(OTHER_KINDS.map((kind) => surveyIfReadable(kind, () => others(kind)))),
    surveyIfReadable(API_KEYS, listKeys, usedByKeys),
  ]);
  const survey = joinSurveys<Listed>([declarable, ...further, apiKeys]);
  const { ids, provenIds, doubts } = await findMade(reads, others, survey.lives);
  // A failed list of makers is among the failed lists already.
  const unread = [...new Set(doubts.values())].filter(
    (one) => !survey.notSearched.some((kind) => kind.startsWith(one)),
  );
  return {
    ...survey,
    provenIds,
    lives: survey.lives.map((live) => ({ ...live, isBuiltIn: ids.has(live.id) })),
    notSearched: [...survey.notSearched, ...unread.map((makers) => `the parts of ${makers}`), UNKNOWN_KINDS],
  };
}

/** A profile may have no rights in a service, so only a basic kind's failure throws ReadFailed. */
async function surveyReadable(reads: Reads): Promise<Survey> {
  const further = kindsNamed(['all']).filter(({ isListedByDefault }) => !isListedByDefault);
  const surveyOf = async (kind: KindDefinition): Promise<Survey> =>
    kind.isGrant || !isListable(kind)
      ? { lives: [], notSearched: [kind.plural] }
      : await surveyIfReadable(kind, () => livesOf(reads, kind), kind.uses.only);
  const [basic, surveys] = await together([listAll(reads, BASIC_KINDS), together(further.map(surveyOf))]);
  const survey = joinSurveys([{ lives: basic, notSearched: [] }, ...surveys]);
  return { ...survey, lives: await withCheckedMarks(reads, survey.lives) };
}

async function surveyIfReadable<Resource>(
  { kind, plural }: KindDefinition | OtherKind,
  list: () => Promise<readonly Resource[]>,
  usedKinds?: FailedList['usedKinds'],
): Promise<Survey<Resource>> {
  const listed = await discovery(list);
  if (listed.kind !== 'failed') return { lives: listed.found, notSearched: [] };
  return {
    lives: [],
    notSearched: [`${plural} (${listed.why.code})`],
    failedLists: [{ kind, why: detailText(listed.why), usedKinds }],
  };
}

function joinSurveys<Resource>(surveys: readonly Survey<Resource>[]): Survey<Resource> {
  return {
    lives: surveys.flatMap(({ lives }) => lives),
    notSearched: surveys.flatMap(({ notSearched }) => notSearched),
    failedLists: surveys.flatMap(({ failedLists = [] }) => failedLists),
  };
}

/** Completes listed resources with the fields that a list lacks. */
export function wholeLives(reads: Reads, lives: readonly Live[]): Promise<readonly Live[]> {
  return Promise.all(lives.map((live) => reads.whole(kindOf(live.kind), live)));
}

async function livesOf(reads: Reads, definition: KindDefinition): Promise<readonly Live[]> {
  if (!isChild(definition)) return await listAll(reads, [definition]);
  // The grants on the cloud are not in the folder, and take more rights to list.
  const places = parentsOf(definition).filter(({ kind }) => kind !== CLOUD_KIND);
  return (await together(places.map((place) => childrenIn(reads, definition, place)))).flat();
}

/** The children of all the folder's parents of one kind. */
async function childrenIn(reads: Reads, definition: ChildKind, place: Omit<Parent, 'id'>): Promise<readonly Live[]> {
  const { folderId } = reads.yc.settings;
  const owners: readonly Pick<Live, 'id' | 'name' | 'madeFor'>[] =
    place.kind.scope === 'cloud'
      ? [{ id: folderId, name: 'here' }]
      : await withCheckedMarks(reads, await listAll(reads, [place.kind]));
  const children = owners.map(async ({ id, name, madeFor }) => {
    const parent = { ...place, id };
    // Items with one key are one resource.
    return distinctBy(await reads.items(definition, parent), ({ key }) => key).map((item) => {
      const isBuiltIn = item.isBuiltIn || (madeFor !== undefined && item.isUsualInBuiltInParent === true);
      return asLive(definition, { ...item, isBuiltIn }, { parent, name, folderId });
    });
  });
  return (await together(children)).flat();
}

interface Holder {
  readonly parent: Parent;
  readonly name: string;
  readonly folderId: string;
}

/** Presents a child as a live resource. Its name only suggests a logical id. */
export function asLive({ kind }: ChildKind, item: Item, owner: Holder): Live {
  const { parent, folderId } = owner;
  const id = childId(parent, item.key);
  const slug = `${owner.name}-${item.key}`
    .toLowerCase()
    .replace(/[^a-z0-9]+/g, '-')
    .replace(/^[^a-z]+|-$/g, '');
  const end = `-${sha256Hex(id).slice(0, HASH_DIGITS)}`;
  const name = slug.length > LABEL_LENGTH ? slug.slice(0, LABEL_LENGTH - end.length) + end : slug;
  const live = liveOf(kind, { id, folder_id: folderId, name, labels: {} }, { isBuiltIn: item.isBuiltIn === true });
  const { createdAt, lastUsedAt, issuedId, uses = [] } = item;
  return { ...live, createdAt, lastUsedAt, issuedId, uses, fields: { ...item.fields, [parent.field]: parent.id } };
}
