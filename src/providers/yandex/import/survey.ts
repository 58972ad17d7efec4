import type { FailedList } from '../../../core/documents/watching.ts';
import { sha256Hex } from '../../../core/values/value.ts';
import { discovery, together } from '../../kit/reading.ts';
import { BASIC_KINDS, kindOf, kindsNamed } from '../actions.ts';
import { type ChildKind, isChild, isIssued } from '../children/child.ts';
import { childId, parentsOf } from '../children/identity.ts';
import { CLOUD_KIND } from '../cloud.ts';
import { LABEL_LENGTH } from '../inputs/formats.ts';
import { liveOf } from '../kind.ts';
import type { Item, Live } from '../live.ts';
import { withCheckedMarks } from '../made-by-cloud.ts';
import type { KindDefinition, Parent } from '../model.ts';
import { listAll, type Reads } from '../yc/reads.ts';

const HASH_DIGITS = 8;

const UNKNOWN_KINDS = "Yandex Cloud's kinds that infra does not know";
const OTHER_KINDS = 'all kinds but networks, subnets, security groups, addresses, disks and machines';

/** Resources of a folder, and the kinds that they don't cover. */
export interface Survey {
  readonly lives: readonly Live[];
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
  const rest = names === undefined ? OTHER_KINDS : names.includes('all') ? UNKNOWN_KINDS : 'all other kinds';
  return { lives: withBuiltInParts(await withCheckedMarks(reads, lives)), notSearched: [...unlisted, rest] };
}

/** Every kind but grants. A profile may have no rights in a service, so only a basic kind's failure throws ReadFailed. */
export async function surveyReadable(reads: Reads): Promise<Survey> {
  const others = kindsNamed(['all']).filter(({ isListedByDefault }) => !isListedByDefault);
  const [basic, surveys] = await together([
    listAll(reads, BASIC_KINDS),
    together(others.map((kind) => surveyIfReadable(reads, kind))),
  ]);
  const lives = [...basic, ...surveys.flatMap((survey) => survey.lives)];
  const notSearched = surveys.flatMap((survey) => survey.notSearched);
  return {
    lives: withBuiltInParts(await withCheckedMarks(reads, lives)),
    notSearched: [...notSearched, UNKNOWN_KINDS],
    failedLists: surveys.flatMap(({ failedLists = [] }) => failedLists),
  };
}

async function surveyIfReadable(reads: Reads, kind: KindDefinition): Promise<Survey> {
  if (kind.isGrant || !isListable(kind)) return { lives: [], notSearched: [kind.plural] };
  const listed = await discovery(() => livesOf(reads, kind));
  if (listed.kind === 'failed')
    return {
      lives: [],
      notSearched: [`${kind.plural} (${listed.why.code})`],
      failedLists: [{ kind: kind.kind, why: listed.why.detail }],
    };
  return { lives: listed.found, notSearched: [] };
}

/** A node's boot disk has no mark of its own. */
function withBuiltInParts(lives: readonly Live[]): readonly Live[] {
  const diskIds = new Set(lives.filter(({ isBuiltIn }) => isBuiltIn).map(({ fields }) => fields['boot_disk_id']));
  return lives.map((live) => (diskIds.has(live.id) ? { ...live, isBuiltIn: true } : live));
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
    return (await reads.items(definition, parent)).map((item) => {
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
  return { ...live, fields: { ...item.fields, [parent.field]: parent.id } };
}
