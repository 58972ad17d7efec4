import { diagnostic } from '../../core/diagnostics.ts';
import type { DraftedScope, DraftRequest, ProviderResource, ResourceReference } from '../../core/inventory.ts';
import type { CommandResult, CommandRunner } from '../command-runner.ts';
import { ALL_CAPABILITIES, discovery, READ_CAPABILITIES, ReadFailed, unknownKind } from '../kit/reading.ts';
import type {
  InventoryProvider,
  LifecycleProvider,
  ProviderIdentity,
  ProviderStatus,
  WriteOperation,
  WriteResult,
} from '../lifecycle-provider.ts';
import { ownerProblem } from './import/owner.ts';
import { draftFolder } from './import/steps.ts';
import { type KindDefinition, type Live, withArticle } from './kind.ts';
import { findKind, KINDS } from './kinds.ts';
import { openSession } from './session.ts';
import { resourceOf } from './spec.ts';
import type { UserDataPlace } from './user-data/file.ts';
import { create } from './writes/create.ts';
import { recoveryOf } from './writes/recovery.ts';
import { remove } from './writes/remove.ts';
import { failed, taskOf, type Writing } from './writes/task.ts';
import { update } from './writes/update.ts';
import { getOne, listAll, sharedReads, YcClient } from './yc/client.ts';
import { failureOf, type YcFailure } from './yc/errors.ts';
import type { YandexSettings } from './yc/settings.ts';

export interface YandexOptions {
  readonly runner: CommandRunner;
  readonly settings: YandexSettings;
  /** A profile of the command line, named by the caller's configuration. */
  readonly profile: string;
  readonly userData: UserDataPlace;
}

const PROVIDER_ID = 'yandex-cloud';
const KIND_NAMES = KINDS.map(({ kind }) => kind);
const VERSION = /Yandex Cloud CLI \d+\.\d+\.\d+/;

/** For drift, inventory, import and adopt: it has no method that writes. */
export function createYandexReader(options: YandexOptions): InventoryProvider {
  const client = new YcClient(options.runner, options.settings, options.profile);
  return readerOn(client, options.settings);
}

/** The live half of the Yandex provider: one folder under one profile. */
export function createYandexProvider(options: YandexOptions): LifecycleProvider & InventoryProvider {
  const client = new YcClient(options.runner, options.settings, options.profile);
  const writing: Writing = { client, place: options.userData };
  return {
    ...readerOn(client, options.settings),
    capabilities: ALL_CAPABILITIES,
    write: (operations) => Promise.all(operations.map((operation) => writeOne(operation, writing))),
    recovery: recoveryOf(writing),
  };
}

function readerOn(client: YcClient, { folderId }: YandexSettings): InventoryProvider {
  const identity: ProviderIdentity = {
    providerId: PROVIDER_ID,
    scopeId: folderId,
    authenticationSource: 'cli-profile',
  };
  return {
    identity,
    capabilities: READ_CAPABILITIES,
    kinds: KIND_NAMES,
    checkAvailability: () => checkAvailability(client, identity),
    checkAuthentication: () => checkAuthentication(client, identity),
    openSession: () => openSession(sharedReads(client), folderId),
    listResources: (kind) => discovery(() => inventoryOf(client, [knownKind(kind)])),
    getResource: (reference) => discovery(() => getResource(client, reference)),
    discoverInventory: () => discovery(() => inventoryOf(client, KINDS)),
    draftSteps: (request) => discovery(() => draftSteps(client, request)),
    close: () => Promise.resolve(),
  };
}

async function checkAvailability(client: YcClient, identity: ProviderIdentity): Promise<ProviderStatus> {
  const errorCode = versionProblem(await client.version());
  return { identity, available: errorCode === null, authenticated: null, errorCode };
}

/** Null if the result is the answer of `yc --version`. */
export function versionProblem(result: CommandResult): YcFailure['code'] | null {
  if (!result.isSuccess) return failureOf(result, []).code;
  return VERSION.test(result.stdout) ? null : 'INVALID_RESPONSE';
}

/** Reading the folder proves that the profile works, not that it may read every kind. */
async function checkAuthentication(client: YcClient, identity: ProviderIdentity): Promise<ProviderStatus> {
  const answer = await client.folder();
  if (answer.kind === 'ok') {
    const isActive = answer.value.status === 'ACTIVE';
    return { identity, available: true, authenticated: isActive, errorCode: isActive ? null : 'CONFLICT' };
  }
  const { code, isDefinite } = answer.failure;
  const isRefused = code === 'AUTHENTICATION' || code === 'PERMISSION_DENIED' || code === 'NOT_FOUND';
  return { identity, available: !isDefinite, authenticated: isRefused ? false : null, errorCode: code };
}

async function inventoryOf(client: YcClient, kinds: readonly KindDefinition[]): Promise<readonly ProviderResource[]> {
  return (await listAll(client, kinds)).map(inventoryEntry);
}

function inventoryEntry(live: Live): ProviderResource {
  const { kind, ...rest } = resourceOf(live);
  return { provider_id: PROVIDER_ID, scope_id: live.folderId, kind, ...rest };
}

function knownKind(name: string): KindDefinition {
  const definition = findKind(name);
  if (definition === null) throw new ReadFailed(unknownKind(name, KIND_NAMES));
  return definition;
}

async function getResource(client: YcClient, reference: ResourceReference): Promise<ProviderResource> {
  const [asked, own] = [`${reference.provider_id}/${reference.scope_id}`, `${PROVIDER_ID}/${client.settings.folderId}`];
  if (asked !== own) throw new ReadFailed(diagnostic('SCOPE_MISMATCH', `A reference to ${asked} was given to ${own}.`));
  return inventoryEntry(await getOne(client, knownKind(reference.kind), reference.id));
}

async function draftSteps(client: YcClient, request: DraftRequest): Promise<DraftedScope> {
  const wrong = ownerProblem(request);
  if (wrong !== null) throw new ReadFailed(diagnostic('INVALID_VALUE', wrong, { retryable: false }));
  return draftFolder(await listAll(client, KINDS), client.settings.folderId, request);
}

async function writeOne(operation: WriteOperation, writing: Writing): Promise<WriteResult> {
  const task = taskOf(operation);
  if (task === null)
    return failed({ operation }, diagnostic('BLOCKED', 'An input of the step is still unknown; nothing was sent.'));
  switch (operation.change) {
    case 'create':
      return create(task, writing);
    case 'update':
      return update(task, writing);
    case 'delete':
      return remove(task, writing);
    case 'move':
    case 'undelete':
      return failed(
        task,
        diagnostic('UNSUPPORTED', `Yandex Cloud has no ${operation.change} of ${withArticle(task.definition)}.`),
      );
  }
}
