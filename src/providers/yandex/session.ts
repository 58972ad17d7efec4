import { type Diagnostic, diagnostic } from '../../core/diagnostics.ts';
import { UNKNOWN_STATUS } from '../../core/inventory.ts';
import type { Declaration, Observation } from '../../core/resource.ts';
import type { GuardSpec } from '../../core/step.ts';
import { type Json, textAt, type ValueObject } from '../../core/value.ts';
import { about } from '../kit/linking.ts';
import { discovery } from '../kit/reading.ts';
import type { ReadSession, Target } from '../lifecycle-provider.ts';
import { find, renameBlockers } from './find.ts';
import { isId } from './inputs/formats.ts';
import type { Live } from './kind.ts';
import { actionNamed, dependantKinds, KINDS, kindOf } from './kinds.ts';
import { ownerOf, standingOf, urnOfLive } from './ownership.ts';
import { compare, resourceOf } from './spec.ts';
import { getOne, listAll, listProblem, type Reads } from './yc/client.ts';
import { failureDiagnostic } from './yc/errors.ts';

export function openSession(reads: Reads, folderId: string): ReadSession {
  return {
    resolve: async ({ desired }) => ({ kind: 'resolved', desired }),
    observe: async (target) => {
      const seen = await observe(target, reads);
      return seen.kind === 'unreadable' ? { ...seen, why: about(target.declaration, seen.why) } : seen;
    },
    read: async (declaration, desired) => {
      const result = await discovery(() => read(declaration, desired, reads));
      if (result.kind === 'complete') return { kind: 'done', resource: result.found };
      return { kind: 'failed', why: about(declaration, result.why) };
    },
    checkGuard: (guard) => checkGuard(guard, reads, folderId),
  };
}

async function observe(
  { declaration, desired, resourceId, forDelete, recorded }: Target,
  reads: Reads,
): Promise<Observation> {
  const definition = kindOf(declaration.action.resourceType);
  const wanted = { definition, declaration, desired, recordedId: resourceId, recorded };
  const found = await find(wanted, reads);
  if (found.kind === 'absent') {
    const warnings = definition.createNotes?.(desired) ?? [];
    return warnings.length === 0 ? found : { ...found, warnings };
  }
  if (found.kind === 'unclear') {
    const { why, holder } = found;
    return { kind: 'unreadable', why, ...(holder === undefined ? {} : { takenBy: urnOfLive(holder) }) };
  }
  if (found.live.status === 'DELETING' && !forDelete) {
    const detail = `The ${definition.noun} ${found.live.id} is being deleted.`;
    return { kind: 'unreadable', why: diagnostic('CONFLICT', detail, { hint: 'Plan again when it is gone.' }) };
  }
  const live = await withAddressId(found.live, desired, reads);
  if ('code' in live) return { kind: 'unreadable', why: live };
  return {
    kind: 'present',
    id: live.id,
    ...compare(live, declaration, desired),
    etag: null,
    state: live.status === UNKNOWN_STATUS ? null : live.status,
    purgeTime: null,
    resource: resourceOf(live),
    blockers: await (forDelete ? deletionBlockers(live, declaration, reads) : renameBlockers(live, wanted, reads)),
    byName: ['unlabelled', 'partly'].includes(standingOf(live.labels, ownerOf(declaration))),
  };
}

/** A machine shows only its IP address. This adds the id of the address resource, where the step declares one. */
async function withAddressId(live: Live, desired: ValueObject, reads: Reads): Promise<Live | Diagnostic> {
  const needed = kindOf(live.kind).dependencies.find(({ kind, field }) => kind.isUsedByIp && field in desired);
  if (needed === undefined) return live;
  const listed = await reads.list(needed.kind);
  if (listed.kind === 'failed') return listProblem(needed.kind, listed);
  const addresses = [...listed.value.found];
  const declared = textAt(desired, needed.field);
  if (!listed.value.isComplete && isId(declared)) {
    const answer = await reads.get(needed.kind, declared);
    if (answer.kind === 'ok') addresses.push(answer.value);
    else if (answer.failure.code !== 'NOT_FOUND') return failureDiagnostic(answer.failure, `The address ${declared}`);
  }
  return { ...live, fields: { ...live.fields, [needed.field]: addressIdOf(live, addresses) } };
}

/** The id of the first of `addresses` that a machine uses, or the empty text. */
export function addressIdOf({ publicAddresses }: Live, addresses: readonly Live[]): string {
  const ids = publicAddresses.flatMap((ip) => addresses.find((item) => item.publicAddresses.includes(ip))?.id ?? []);
  return ids[0] ?? '';
}

/** The resources of the folder that use this one, and the lists that could not be read in full. */
export async function dependantsOf(live: Live, reads: Reads): Promise<{ found: Live[]; problems: Diagnostic[] }> {
  const definition = kindOf(live.kind);
  const isUser = (other: Live) =>
    definition.isUsedByIp ? addressIdOf(other, [live]) !== '' : other.uses.includes(live.id);
  const found: Live[] = [];
  const problems: Diagnostic[] = [];
  for (const kind of dependantKinds(definition)) {
    const listed = await reads.list(kind);
    if (listed.kind === 'failed' || !listed.value.isComplete) {
      const why = listProblem(kind, listed);
      problems.push({ ...why, detail: `infra can't tell what uses ${live.id}. ${why.detail}` });
    }
    if (listed.kind === 'ok')
      found.push(...listed.value.found.filter((other) => other.id !== live.id && isUser(other)));
  }
  // A container takes its built-in contents along.
  return { found: found.filter(({ isBuiltIn }) => !(isBuiltIn && definition.isContainer)), problems };
}

async function deletionBlockers(live: Live, declaration: Declaration, reads: Reads): Promise<readonly Diagnostic[]> {
  const { found, problems } = await dependantsOf(live, reads);
  const blockers: Diagnostic[] = [];
  if (standingOf(live.labels, ownerOf(declaration)) !== 'ours') {
    const detail = `The ${live.kind} ${live.id} lacks the ownership labels of this step.`;
    blockers.push(
      diagnostic('NOT_OURS', detail, { hint: 'Apply its ensure step under enforce first: that adds the labels.' }),
    );
  }
  const obstacle = live.deletionObstacle;
  if (obstacle !== null && !(obstacle.isUse && found.length > 0))
    blockers.push(diagnostic('CONFLICT', obstacle.detail));
  for (const other of found) {
    const detail = `The ${other.kind} ${other.name} (${other.id}) uses it.`;
    blockers.push(diagnostic('CONFLICT', detail, { urn: urnOfLive(other), hint: 'Delete that first.' }));
  }
  return [...blockers, ...problems.map((why) => ({ ...why, severity: 'warning' as const }))];
}

async function read(declaration: Declaration, desired: ValueObject, reads: Reads): Promise<Json> {
  const { definition, verb } = actionNamed(declaration.action.name);
  if (definition !== null && verb === 'get') return resourceOf(await getOne(reads, definition, textAt(desired, 'id')));
  return { resources: (await listAll(reads, definition === null ? KINDS : [definition])).map(resourceOf) };
}

async function checkGuard(guard: GuardSpec, reads: Reads, folderId: string): Promise<readonly Diagnostic[]> {
  if (guard.requireFolder !== null && guard.requireFolder !== folderId)
    return [diagnostic('GUARD', `The folder is ${folderId}, but the guard pins ${guard.requireFolder}.`)];
  if (guard.requireCloudId === null) return [];
  const answer = await reads.folder();
  if (answer.kind === 'failed') {
    const why = failureDiagnostic(answer.failure, `The cloud of the folder ${folderId}`);
    return [diagnostic('GUARD', `The guard can't be verified. ${why.detail}`, { hint: why.hint })];
  }
  if (answer.value.cloudId === guard.requireCloudId) return [];
  return [
    diagnostic('GUARD', `The folder ${folderId} is not in the cloud ${guard.requireCloudId} that the guard pins.`, {
      hint: 'Correct settings.folder_id, or use the guard of that folder.',
    }),
  ];
}
