// A folder's unmanaged resources as the graph of uses takes them.
import { append } from '../../../core/graph.ts';
import { lazily } from '../../../core/values/value.ts';
import type { Usage } from '../../watcher-port.ts';
import { ALL_KINDS, findKind, kindOf, kindsNamed } from '../actions.ts';
import { allUses } from '../live-resource.ts';
import { findOtherKind } from '../yc/undeclarable-kinds.ts';
import { isDeclarable, type Listed } from '../yc/undeclarable-reads.ts';

/** The kinds that others can use. */
const usedKinds = lazily(
  () =>
    new Set([
      ...kindsNamed(['all']).flatMap(({ dependencies }) => dependencies.map(({ kind }) => kind.kind)),
      ...ALL_KINDS.flatMap(({ uses }) => uses.further ?? []),
      ...['address', 'certificate', 'filesystem', 'gateway', 'image', 'snapshot', 'target_group'],
    ]),
);

/** A few fields can name these kinds, but their users are people and programs. */
const ENTRY_POINTS = /_cluster$|^ydb_database$|^serverless_(function|container|api_gateway)$/;

/** Only other resources can use these. A program can use any other kind, and no list shows that. */
const WITH_KNOWN_USERS = ['disk', 'address', 'network', 'subnet', 'target_group'];

export function urnById({ kind, folderId, id }: Listed): string {
  const { service } = findOtherKind(kind) ?? kindOf(kind);
  return `yandex:${service}:${kind}:${folderId}/${id}`;
}

const ownAddresses = (live: Listed) =>
  isDeclarable(live) && kindOf(live.kind).links.isUsedByIp ? live.publicAddresses : [];

function namesUsedBy(live: Listed): readonly string[] {
  if (!isDeclarable(live)) return live.uses;
  return [...allUses(live), ...(kindOf(live.kind).links.isUsedByIp ? [] : live.publicAddresses)];
}

/** `lives` are all the folder's resources. */
export function usageAmong(lives: readonly Listed[]): (live: Listed) => Usage {
  const users = new Map<string, Listed[]>();
  // A network's default group goes with it, but a cluster's machine holds its disks.
  for (const live of lives.filter(({ isBuiltIn, kind }) => !isBuiltIn || findKind(kind)?.isMachine))
    for (const name of namesUsedBy(live)) append(users, name, live);
  return (live) => {
    const { id, kind } = live;
    const own = isDeclarable(live) ? live : null;
    const listed = [id, ...ownAddresses(live)].flatMap((name) => users.get(name) ?? []);
    const { child } = findKind(kind) ?? {};
    // Contents are no users, but a way to sign in keeps its account in use.
    const isContent = child !== undefined && !child.isSignIn;
    const lastDesired = { ...(isContent && own?.fields), used_ids: namesUsedBy(live) };
    return {
      resource: { urn: urnById(live), resourceType: kind, resourceId: id, lastDesired },
      identity: {},
      live: { ...own?.outputs, public_addresses: ownAddresses(live) },
      along: [],
      listedUsers: listed.map((user) => ({ id: user.id, urn: urnById(user) })),
      isHome: findKind(kind)?.scope === 'cloud',
      canBeUsed: !findKind(kind)?.isMachine && !ENTRY_POINTS.test(kind) && usedKinds().has(kind),
      cloudKnowsUsers: WITH_KNOWN_USERS.includes(kind),
      hasUnseenUsers: own?.deletionObstacle?.isUse === true && listed.length === 0,
      terraformLabel: null,
    };
  };
}
