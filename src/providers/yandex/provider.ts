import { type Code, causeOf, diagnostic, failure } from '../../core/diagnostics.ts';
import type { Discovery, ProviderResource, ResourceReference } from '../../core/documents/inventory.ts';
import { isKnown } from '../../core/values/value.ts';
import type { CommandRunner } from '../command-runner.ts';
import { ALL_CAPABILITIES, discovery, READ_CAPABILITIES, ReadFailed, unknownKind } from '../kit/reading.ts';
import type {
  InventoryProvider,
  LifecycleProvider,
  ProviderIdentity,
  ProviderStatus,
  WriteOperation,
  WriteResult,
} from '../lifecycle-provider.ts';
import { findKind, KINDS } from './actions.ts';
import { draftFolder } from './import/steps.ts';
import { type KindDefinition, type Live, withArticle } from './kind.ts';
import { Search } from './search.ts';
import { openSession } from './session.ts';
import { resourceOf } from './spec.ts';
import type { UserDataPlace } from './user-data/file.ts';
import { OTHER_KINDS, yandexWatcher } from './watcher.ts';
import { create } from './writes/create.ts';
import { remove } from './writes/remove.ts';
import { update } from './writes/update.ts';
import { Write } from './writes/write.ts';
import { failureOf, YcError } from './yc/errors.ts';
import { listAll, openReads, readFolder, readOne, type Yc } from './yc/reads.ts';

export interface YandexOptions extends Yc {
  readonly userData: UserDataPlace;
}

const PROVIDER_ID = 'yandex-cloud';
const KIND_NAMES = KINDS.map(({ kind }) => kind);

/** For drift, inventory, import and adopt: it has no method that writes. */
export function createYandexReader(yc: YandexOptions): InventoryProvider {
  const identity = { providerId: PROVIDER_ID, scopeId: yc.settings.folderId, authenticationSource: 'cli-profile' };
  return {
    identity,
    capabilities: READ_CAPABILITIES,
    kinds: KIND_NAMES,
    checkAvailability: async () => {
      const errorCode = await checkVersion(yc.runner, yc.settings.commandTimeout);
      return { identity, available: errorCode === null, authenticated: null, errorCode };
    },
    checkAuthentication: () => checkAuthentication(yc, identity),
    openSession: () => openSession(yc),
    listResources: (kind) => discovery(async () => (await listAll(openReads(yc), [knownKind(kind)])).map(entryOf)),
    getResource: (reference) => discovery(() => getResource(yc, reference)),
    discoverInventory: () => discovery(async () => (await listAll(openReads(yc), KINDS)).map(entryOf)).then(partial),
    draftSteps: (request) => discovery(() => draftFolder(yc, request)),
    watcher: yandexWatcher(yc),
    translateLive: (request) =>
      discovery(async () => (await import('./import/terraform.ts')).liveTranslator(request, yc)),
    close: () => Promise.resolve(),
  };
}

function partial<T>(listed: Discovery<T>): Discovery<T> {
  return listed.kind === 'failed' ? listed : { ...listed, notSearched: [OTHER_KINDS] };
}

/** The live half of the Yandex provider: one folder under one profile. */
export function createYandexProvider(yc: YandexOptions): LifecycleProvider & InventoryProvider {
  return {
    ...createYandexReader(yc),
    capabilities: ALL_CAPABILITIES,
    write: (operations) => Promise.all(operations.map((operation) => writeOne(yc, operation))),
    recovery: {
      findOperation: (target, nonce) =>
        new Search(openReads(yc), target)
          .findByNonce(nonce)
          .catch((error: unknown) => ({ kind: 'unreadable', why: causeOf(error) })),
      rollBack: (target, made, timeoutMs) =>
        new Write(yc, { ...target, ...made, change: 'delete', timeoutMs, isRollback: true }).run(remove),
    },
  };
}

function writeOne(yc: YandexOptions, operation: WriteOperation): Promise<WriteResult> {
  const { change, desired, observation } = operation;
  return new Write(yc, { ...operation, id: observation?.id ?? null }).run((write) => {
    if (!isKnown(desired)) throw failure('BLOCKED', 'An input of the step is still unknown; nothing was sent.');
    if (change === 'create') return create(write, yc.userData);
    if (change === 'update') return update(write, observation);
    if (change === 'delete') return remove(write);
    throw failure('UNSUPPORTED', `Yandex Cloud has no ${change} of ${withArticle(write.definition)}.`);
  });
}

/** Null if the program is a `yc`. Needs no profile and no network. */
export async function checkVersion(runner: CommandRunner, timeoutSeconds: number): Promise<Code | null> {
  const result = await runner.run(['--version'], timeoutSeconds);
  return result.isSuccess && /Yandex Cloud CLI \d+\.\d+\.\d+/.test(result.stdout) ? null : failureOf(result, []).code;
}

/** Reading the folder proves that the profile works, not that it may read every kind. */
async function checkAuthentication(yc: Yc, identity: ProviderIdentity): Promise<ProviderStatus> {
  try {
    const isActive = (await readFolder(yc)).status === 'ACTIVE';
    return { identity, available: true, authenticated: isActive, errorCode: isActive ? null : 'CONFLICT' };
  } catch (error) {
    if (!(error instanceof YcError)) throw error;
    const { code, isDefinite } = error.failure;
    const isDenied = code === 'AUTHENTICATION' || code === 'PERMISSION_DENIED' || code === 'NOT_FOUND';
    return { identity, available: !isDefinite, authenticated: isDenied ? false : null, errorCode: code };
  }
}

async function getResource(yc: Yc, reference: ResourceReference): Promise<ProviderResource> {
  const [asked, own] = [`${reference.provider_id}/${reference.scope_id}`, `${PROVIDER_ID}/${yc.settings.folderId}`];
  if (asked !== own) throw new ReadFailed(diagnostic('SCOPE_MISMATCH', `A reference to ${asked} was given to ${own}.`));
  return entryOf(await readOne(yc, knownKind(reference.kind), reference.id));
}

function entryOf(live: Live): ProviderResource {
  const { kind, ...rest } = resourceOf(live);
  return { provider_id: PROVIDER_ID, scope_id: live.folderId, kind, ...rest };
}

function knownKind(name: string): KindDefinition {
  const definition = findKind(name);
  if (definition === null) throw new ReadFailed(unknownKind(name, KIND_NAMES));
  return definition;
}
