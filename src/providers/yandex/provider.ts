import { setTimeout } from 'node:timers/promises';
import { blockedFailure, type Code, causeOf, diagnostic, failure } from '../../core/diagnostics.ts';
import type { Discovery, ProviderResource, ResourceReference } from '../../core/documents/inventory.ts';
import { isKnown, lazily, textAt } from '../../core/values/value.ts';
import type { CommandRunner } from '../command-runner.ts';
import { KeyedMutex } from '../kit/keyed-mutex.ts';
import { ALL_CAPABILITIES, discovery, READ_CAPABILITIES, ReadFailed, unknownKind } from '../kit/reader-support.ts';
import type { InventoryProvider, LifecycleProvider, ProviderIdentity, ProviderStatus } from '../lifecycle-provider.ts';
import type { Target } from '../read-records.ts';
import type { OperationFinding, WriteHooks, WriteResult } from '../write-records.ts';
import { BASIC_KINDS, findKind, kindOf, LISTED_KINDS } from './actions.ts';
import { isChild } from './children/child.ts';
import { declaredParent, parseChildId } from './children/identity.ts';
import { findCreatedChild } from './children/observe.ts';
import { writeChild } from './children/write.ts';
import { withArticle } from './define-kind.ts';
import { isPerson } from './grants.ts';
import { hooksOf } from './hooks.ts';
import { surveyNamed } from './import/survey-folder.ts';
import type { KindDefinition } from './kind-types.ts';
import type { Live } from './live-resource.ts';
import type { CopyPlace } from './private-copy.ts';
import { Search } from './read/find-resource.ts';
import { openSessionWithAhead } from './read/read-ahead.ts';
import { readsOfStep } from './read/related-folders.ts';
import { withClears } from './read/removed-inputs.ts';
import { summaryOf } from './step-results.ts';
import { yandexWatcher } from './watching/watcher.ts';
import { create } from './writes/create.ts';
import { traceLostWrite, whyUndecided, withCompletion } from './writes/lost-writes.ts';
import { remove } from './writes/remove.ts';
import { revealSecrets } from './writes/secrets.ts';
import { update } from './writes/update.ts';
import type { Sleep } from './writes/waiting.ts';
import { YcWrite } from './writes/write.ts';
import { readCaller } from './yc/caller.ts';
import { failureOf, YcError } from './yc/errors.ts';
import { readOperation } from './yc/operations.ts';
import { listAll, openReads, type Reads, readFolder, readOne, type Yc } from './yc/reads.ts';

export interface YandexOptions extends Yc {
  readonly files: CopyPlace;
  /** By default the system's clock. */
  readonly sleep?: Sleep | undefined;
  /** The providers of a run share it, because steps of several folders may write into one resource. */
  readonly mutex?: KeyedMutex | undefined;
}

const PROVIDER_ID = 'yandex-cloud';
const systemSleep: Sleep = (ms, signal) => setTimeout(ms, undefined, { signal });

/** For drift, inventory, import and adopt: it has no method that writes. */
export function createYandexReader(yc: YandexOptions): InventoryProvider {
  const identity = { providerId: PROVIDER_ID, scopeId: yc.settings.folderId, authenticationSource: 'cli-profile' };
  const seenPlaces = new Map<string, string>();
  let latest: Reads | undefined;
  return {
    identity,
    capabilities: READ_CAPABILITIES,
    kinds: BASIC_KINDS.map(({ kind }) => kind),
    checkAvailability: async () => {
      const errorCode = await checkVersion(yc.runner, yc.settings.commandTimeout);
      return { identity, available: errorCode === null, authenticated: null, errorCode };
    },
    checkAuthentication: () => checkAuthentication(yc, identity),
    openSession: () => {
      const { session, reads } = openSessionWithAhead(yc, seenPlaces);
      latest = reads;
      return session;
    },
    seenPlaces,
    listResources: (kind) => discovery(async () => (await listAll(openReads(yc), [knownKind(kind)])).map(entryOf)),
    getResource: (reference) => discovery(() => getResource(yc, reference)),
    discoverInventory: (kinds) =>
      partial(async () => {
        const { lives, notSearched } = await surveyNamed(openReads(yc), kinds);
        return { found: lives.map(entryOf), notSearched };
      }),
    draftSteps: (request) => partial(async () => (await import('./import/steps.ts')).draftFolder(yc, request)),
    watcher: yandexWatcher(yc, () => (latest ??= openReads(yc))),
    translateLive: (request) =>
      discovery(async () => (await import('./terraform/translator.ts')).liveTranslator(request, yc)),
    close: () => Promise.resolve(),
  };
}

/** A discovery that says which kinds it leaves out. */
async function partial<T>(search: () => Promise<{ found: T; notSearched: readonly string[] }>): Promise<Discovery<T>> {
  const result = await discovery(search);
  return result.kind === 'failed' ? result : { ...result, ...result.found };
}

/** The live half of the Yandex provider: one folder under one profile. */
export function createYandexProvider(yc: YandexOptions): LifecycleProvider & InventoryProvider {
  const sleep = yc.sleep ?? systemSleep;
  const mutex = yc.mutex ?? new KeyedMutex();
  const caller = lazily(() => readCaller(yc));
  const carryOut = (write: YcWrite, hooks: Partial<WriteHooks>) =>
    mutex.runExclusive(occupiedId(write), hooks, () => write.run(change));
  return {
    ...createYandexReader(yc),
    capabilities: ALL_CAPABILITIES,
    callsBeforeSend: true,
    mayBeCaller: async (member) => {
      const id = isPerson(member) ? await caller() : undefined;
      return id === undefined || member.endsWith(`:${id}`);
    },
    write: (operations, hooks) =>
      Promise.all(
        operations.map((one) => {
          const sent = one.change === 'update' ? withClears(one, one.observation?.change.clears) : one;
          return carryOut(new YcWrite(yc, { ...sent, id: one.observation?.id ?? null }, { hooks, sleep }), hooks);
        }),
      ),
    checkSecrets: (operation, hooks) =>
      revealSecrets(new YcWrite(yc, { ...operation, id: null }, { hooks, sleep })).then(() => null, causeOf),
    recovery: {
      findOperation: (target, nonce) =>
        findCreated(yc, target, nonce).catch((error: unknown) => ({ kind: 'unreadable', why: causeOf(error) })),
      stateOf: async (operation) => (await readOperation(yc, operation))?.state ?? null,
      findLostOperation: (request) => traceLostWrite(yc, request),
      whyUndecided,
      rollBack: (target, made, timeoutMs, hooks = {}) =>
        carryOut(
          new YcWrite(yc, { ...target, ...made, change: 'delete', timeoutMs, isRollback: true }, { hooks, sleep }),
          {},
        ),
    },
  };
}

function findCreated(yc: Yc, target: Target, nonce: string): Promise<OperationFinding> {
  const [definition, reads] = [kindOf(target.declaration.action.resourceType), readsOfStep(openReads(yc), target)];
  return isChild(definition)
    ? findCreatedChild(definition, target, reads, nonce)
    : new Search(reads, target).findByNonce(nonce).then((finding) => withCompletion(yc, target, finding));
}

/** The resource that must have no other write meanwhile. A static key's write adds a version to its secret. */
function occupiedId({ definition, operation: { id, desired } }: YcWrite): string | null {
  if (!isChild(definition)) return definition.sharesWrites ? id : null;
  const parent = parseChildId(definition, id)?.parent ?? declaredParent(definition, desired);
  return textAt(desired, 'lockbox_id') || (parent?.id ?? null);
}

function change(write: YcWrite): Promise<WriteResult> {
  const { definition, operation } = write;
  if (!operation.isRollback && !isKnown(operation.desired))
    throw blockedFailure('unknown_value', 'An input of the step is still unknown; nothing was sent.');
  if (operation.change === 'move' || operation.change === 'undelete')
    throw failure('UNSUPPORTED', `Yandex Cloud has no ${operation.change} of ${withArticle(definition)}.`);
  if (isChild(definition)) return writeChild(write, definition);
  const writes = { create, update, delete: remove, ...hooksOf(definition.kind) };
  return writes[operation.change](write);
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
  const { kind, ...rest } = summaryOf(live);
  return { provider_id: PROVIDER_ID, scope_id: live.folderId, kind, ...rest };
}

function knownKind(name: string): KindDefinition {
  const definition = findKind(name);
  if (definition === null || isChild(definition))
    throw new ReadFailed(
      unknownKind(
        name,
        LISTED_KINDS.map(({ kind }) => kind),
      ),
    );
  return definition;
}
