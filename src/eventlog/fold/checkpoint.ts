import type { ProviderFact } from '../../core/log/facts.ts';
import { type Owned, startFold } from '../../core/log/fold.ts';
import type { Mark } from '../event-log.ts';
import type { Checkpoint } from './fold-log.ts';

/** Raise this when the stored fields or the reading of rows change. */
export const CHECKPOINT_FORMAT = 29;
const BATCH = 512;

type Resources = Pick<Checkpoint, 'model' | 'marks'>;

/** Everything about one URN. Records are stored as lists, which are half the size and faster to parse. */
type Item = readonly [
  urn: string,
  owned: ReturnType<typeof packEntry> | null,
  tombstone: ProviderFact | null,
  protection: boolean | 'default' | null,
  mark: ReturnType<typeof packMark> | null,
];

/** The resources of a checkpoint as JSON lines, one batch a line. */
export function* encodeResources({ model: { owned, tombstones, protection }, marks }: Resources): Generator<string> {
  const itemOf = (urn: string): Item => {
    const resource = owned.get(urn);
    const mark = marks.get(urn);
    return [
      urn,
      resource ? packEntry(resource) : null,
      tombstones.get(urn) ?? null,
      protection.has(urn) ? (protection.get(urn) ?? 'default') : null,
      mark ? packMark(mark) : null,
    ];
  };
  const known = new Set([...owned.keys(), ...tombstones.keys(), ...marks.keys()]);
  // Keep the order of `protection`: its newest entry decides for all URNs of a resource.
  const urns = [...known].filter((urn) => !protection.has(urn)).concat([...protection.keys()]);
  for (let at = 0; at < urns.length; at += BATCH) yield JSON.stringify(urns.slice(at, at + BATCH).map(itemOf));
}

/** Does not validate: the caller has verified the checksum. Lists are indexed, because destructuring them is slow. */
export function decodeResources(lines: Iterable<string>): Resources {
  const { model } = startFold();
  const marks = new Map<string, Mark>();
  const add = ({ 0: urn, 1: owned, 2: tombstone, 3: isProtected, 4: mark }: Item): void => {
    if (owned !== null) model.owned.set(urn, unpackEntry(urn, owned));
    if (tombstone !== null) model.tombstones.set(urn, tombstone);
    if (isProtected !== null) model.protection.set(urn, isProtected === 'default' ? undefined : isProtected);
    if (mark !== null) marks.set(urn, unpackMark(mark));
  };
  for (const line of lines) (JSON.parse(line) as readonly Item[]).forEach(add);
  return { model, marks };
}

function packEntry(owned: Owned) {
  const { sharing } = owned;
  return [packOwned(owned), sharing ? { ...sharing, rivals: sharing.rivals.map(packOwned) } : null] as const;
}

function unpackEntry(urn: string, { 0: own, 1: sharing }: ReturnType<typeof packEntry>): Owned {
  const owned = unpackOwned(urn, own);
  if (sharing === null) return owned;
  return { ...owned, sharing: { ...sharing, rivals: sharing.rivals.map((coOwner) => unpackOwned(urn, coOwner)) } };
}

function packOwned(owned: Owned) {
  const identity = [owned.stack, owned.provider, owned.service, owned.resourceType, owned.resourceId] as const;
  const { lastDesired, lastExecutionId, origin, began, credential, step, playbook } = owned;
  const optional = [
    owned.memory ?? null,
    owned.dependsOn ?? null,
    owned.protect ?? null,
    owned.isAdoption ?? null,
    owned.isEphemeral ?? null,
    owned.creationMark ?? null,
    owned.authoritative ?? null,
    owned.playbookStack ?? null,
    owned.formerPlaybooks ?? null,
    owned.resultsOf ?? null,
    owned.formerKeys ?? null,
    owned.hasOwnRelease ?? null,
    owned.offeredTo ?? null,
    owned.baselineBeforeAdoption ?? null,
    owned.createdAs ?? null,
    owned.guard ?? null,
    owned.inClear ?? null,
  ] as const;
  return [...identity, lastDesired, lastExecutionId, origin, began, credential, step, playbook, ...optional] as const;
}

function unpackOwned(urn: string, fields: ReturnType<typeof packOwned>): Owned {
  return {
    urn,
    stack: fields[0],
    provider: fields[1],
    service: fields[2],
    resourceType: fields[3],
    resourceId: fields[4],
    lastDesired: fields[5],
    lastExecutionId: fields[6],
    origin: fields[7],
    began: fields[8],
    credential: fields[9],
    step: fields[10],
    playbook: fields[11],
    memory: fields[12] ?? undefined,
    dependsOn: fields[13] ?? undefined,
    protect: fields[14] ?? undefined,
    isAdoption: fields[15] ?? undefined,
    isEphemeral: fields[16] ?? undefined,
    creationMark: fields[17] ?? undefined,
    authoritative: fields[18] ?? undefined,
    playbookStack: fields[19] ?? undefined,
    formerPlaybooks: fields[20] ?? undefined,
    resultsOf: fields[21] ?? undefined,
    formerKeys: fields[22] ?? undefined,
    hasOwnRelease: fields[23] ?? undefined,
    offeredTo: fields[24] ?? undefined,
    baselineBeforeAdoption: fields[25] ?? undefined,
    createdAs: fields[26] ?? undefined,
    guard: fields[27] ?? undefined,
    inClear: fields[28] ?? undefined,
  };
}

function packMark(mark: Mark) {
  const { ownedSince, decidedAt, protectedAt, asserted, ended, forgottenBy, protectedLike, claims, contested } = mark;
  return [
    ownedSince,
    decidedAt,
    protectedAt,
    asserted,
    ended,
    forgottenBy,
    protectedLike,
    claims,
    contested,
    mark.left,
    mark.remade,
  ] as const;
}

function unpackMark(fields: ReturnType<typeof packMark>): Mark {
  return {
    ownedSince: fields[0],
    decidedAt: fields[1],
    protectedAt: fields[2],
    asserted: fields[3],
    ended: fields[4],
    forgottenBy: shared(fields[5]),
    protectedLike: shared(fields[6]),
    claims: shared(fields[7]),
    contested: shared(fields[8]),
    left: shared(fields[9]),
    remade: fields[10],
  };
}

const NONE: readonly never[] = [];

/** Most lists are empty. Sharing one saves memory and garbage collection. */
function shared<T>(list: readonly T[]): readonly T[] {
  return list.length === 0 ? NONE : list;
}
