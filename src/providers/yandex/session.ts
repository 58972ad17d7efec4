import { causeOf, type Diagnostic, diagnostic, diagnosticsOf, failure } from '../../core/diagnostics.ts';
import { UNKNOWN_STATUS } from '../../core/documents/inventory.ts';
import type { Declaration, Observation, PresentObservation } from '../../core/steps/resource.ts';
import type { GuardSpec } from '../../core/steps/step.ts';
import { type Json, textAt, type ValueObject } from '../../core/values/value.ts';
import { compared } from '../kit/change.ts';
import { about } from '../kit/linking.ts';
import type { ReadSession, Target } from '../lifecycle-provider.ts';
import { actionNamed, KINDS, kindOf } from './actions.ts';
import { yandexCatalogue } from './catalogue.ts';
import { isId } from './inputs/formats.ts';
import { canUse, type Live } from './kind.ts';
import { lacksLabels, type Owner, ownerOf, standingOf, urnOfLive } from './ownership.ts';
import { NameTaken, Search } from './search.ts';
import { compare, resourceOf } from './spec.ts';
import { listAll, nullIfGone, openReads, type Reads, type Yc } from './yc/reads.ts';

export function openSession(yc: Yc): ReadSession {
  const reads = openReads(yc);
  return {
    resolve: async ({ desired }) => ({ kind: 'resolved', desired }),
    observe: (target) =>
      observe(target, reads).then(
        (seen) => compared(seen, target, yandexCatalogue),
        (error: unknown) => ({
          kind: 'unreadable',
          why: about(target.declaration, causeOf(error)),
          ...(error instanceof NameTaken ? { takenBy: urnOfLive(error.holder) } : {}),
        }),
      ),
    read: (declaration, desired) =>
      read(declaration, desired, reads).then(
        (resource) => ({ kind: 'done', resource }),
        (error: unknown) => ({ kind: 'failed', why: about(declaration, causeOf(error)) }),
      ),
    checkGuard: (guard) => checkGuard(guard, reads, yc.settings.folderId),
  };
}

async function observe(target: Target, reads: Reads): Promise<Observation> {
  const { declaration, desired, forDelete } = target;
  const { noun, createNotes } = kindOf(declaration.action.resourceType);
  const search = new Search(reads, target);
  const found = await search.find();
  if (found === null) {
    const warnings = createNotes?.(desired) ?? [];
    return warnings.length === 0 ? { kind: 'absent' } : { kind: 'absent', warnings };
  }
  if (found.status === 'DELETING' && !forDelete)
    throw failure('CONFLICT', `The ${noun} ${found.id} is being deleted.`, 'Plan again when it is gone.');
  const live = await withAddressId(found, desired, reads);
  const owner = ownerOf(declaration);
  const seen: PresentObservation = {
    kind: 'present',
    id: live.id,
    ...compare(live, declaration, desired),
    etag: null,
    state: live.status === UNKNOWN_STATUS ? null : live.status,
    purgeTime: null,
    resource: resourceOf(live),
    blockers: await (forDelete ? deletionBlockers(live, owner, reads) : search.renameBlockers(live)).catch(
      diagnosticsOf,
    ),
    byName: lacksLabels(live, owner),
  };
  return forDelete || !Object.hasOwn(FAILED_STATUSES, live.status) ? seen : withFailure(seen, live.status);
}

/** No update helps in these statuses. The text says what does. */
const FAILED_STATUSES: Readonly<Record<string, string>> = {
  ERROR: 'This status is final. Delete the resource, or plan with --replace.',
  CRASHED: 'Yandex Cloud restarts a crashed machine by itself. Plan again when it runs.',
};

function withFailure(seen: PresentObservation, status: string): PresentObservation {
  const reason = `Yandex Cloud reports a failure: its status is ${status}.`;
  const warning = diagnostic('FAILED_STATE', reason, { hint: FAILED_STATUSES[status] ?? null });
  return {
    ...seen,
    failure: { reason, isRepairable: false },
    warnings: [...seen.warnings, warning],
    blockers: [...seen.blockers, { ...warning, severity: 'error' }],
  };
}

/** A machine shows only its IP address. This adds the id of the address resource, where the step declares one. */
async function withAddressId(live: Live, desired: ValueObject, reads: Reads): Promise<Live> {
  const needed = kindOf(live.kind).dependencies.find(({ kind, field }) => kind.isUsedByIp && field in desired);
  if (needed === undefined) return live;
  const { found, cutOff } = await reads.list(needed.kind);
  const declared = textAt(desired, needed.field);
  const unlisted = cutOff !== null && isId(declared) ? await reads.get(needed.kind, declared).catch(nullIfGone) : null;
  const addresses = unlisted === null ? found : [...found, unlisted];
  return { ...live, fields: { ...live.fields, [needed.field]: addressIdOf(live, addresses) } };
}

/** The id of the first of `addresses` that a machine uses, or the empty text. */
export function addressIdOf({ publicAddresses }: Live, addresses: readonly Live[]): string {
  const ids = publicAddresses.flatMap((ip) => addresses.find((item) => item.publicAddresses.includes(ip))?.id ?? []);
  return ids[0] ?? '';
}

/** The resources of the folder that use this one, and the lists that could not be read in full. */
export async function usersOf(live: Live, reads: Reads): Promise<{ users: Live[]; problems: Diagnostic[] }> {
  const definition = kindOf(live.kind);
  const isUser = (other: Live) =>
    definition.isUsedByIp ? addressIdOf(other, [live]) !== '' : other.uses.includes(live.id);
  const users: Live[] = [];
  const problems: Diagnostic[] = [];
  for (const kind of KINDS.filter((other) => canUse(other, definition))) {
    const { found, cutOff } = await reads.list(kind).catch((error: unknown) => ({ found: [], cutOff: causeOf(error) }));
    if (cutOff !== null)
      problems.push({ ...cutOff, detail: `infra can't tell what uses ${live.id}. ${cutOff.detail}` });
    users.push(...found.filter((other) => other.id !== live.id && isUser(other)));
  }
  // A container takes its built-in contents along.
  return { users: users.filter(({ isBuiltIn }) => !(isBuiltIn && definition.isContainer)), problems };
}

async function deletionBlockers(live: Live, owner: Owner, reads: Reads): Promise<readonly Diagnostic[]> {
  const { users, problems } = await usersOf(live, reads);
  const blockers: Diagnostic[] = [];
  if (standingOf(live.labels, owner) !== 'ours') {
    const detail = `The ${live.kind} ${live.id} lacks the ownership labels of this step.`;
    const hint = 'Apply its ensure step under enforce first: that adds the labels.';
    blockers.push(diagnostic('NOT_OURS', detail, { hint }));
  }
  const obstacle = live.deletionObstacle;
  if (obstacle !== null && !(obstacle.isUse && users.length > 0))
    blockers.push(diagnostic('CONFLICT', obstacle.detail));
  for (const other of users) {
    const detail = `The ${other.kind} ${other.name} (${other.id}) uses it.`;
    blockers.push(diagnostic('CONFLICT', detail, { urn: urnOfLive(other), hint: 'Delete that first.' }));
  }
  return [...blockers, ...problems.map((why) => ({ ...why, severity: 'warning' as const }))];
}

async function read(declaration: Declaration, desired: ValueObject, reads: Reads): Promise<Json> {
  const { definition, verb } = actionNamed(declaration.action.name);
  if (definition !== null && verb === 'get') return resourceOf(await reads.get(definition, textAt(desired, 'id')));
  return { resources: (await listAll(reads, definition === null ? KINDS : [definition])).map(resourceOf) };
}

async function checkGuard(guard: GuardSpec, reads: Reads, folderId: string): Promise<readonly Diagnostic[]> {
  if (guard.requireFolder !== null && guard.requireFolder !== folderId)
    return [diagnostic('GUARD', `The folder is ${folderId}, but the guard pins ${guard.requireFolder}.`)];
  if (guard.requireCloudId === null) return [];
  try {
    if ((await reads.folder()).cloud_id === guard.requireCloudId) return [];
  } catch (error) {
    const { detail, hint } = causeOf(error);
    return [diagnostic('GUARD', `The guard can't be verified. ${detail}`, { hint })];
  }
  const detail = `The folder ${folderId} is not in the cloud ${guard.requireCloudId} that the guard pins.`;
  return [diagnostic('GUARD', detail, { hint: 'Correct settings.folder_id, or use the guard of that folder.' })];
}
