import { randomBytes } from 'node:crypto';
import { DiagnosticError, diagnostic } from '../../core/diagnostics.ts';
import type { EngineEvent } from '../../core/events.ts';
import type { HasHistory } from '../../eventlog/history.ts';
import type { ReaderPool } from '../../ownership/readers.ts';
import type { EnginePorts } from '../../plan/ports.ts';
import type { GrantsFound, GrantsRequest } from '../../providers/google/uncovered-grants.ts';
import type { OpenedProvider, ProviderRequest } from '../../providers/lifecycle-provider.ts';
import type { ProgramCheck } from '../../providers/yandex/open.ts';
import { LOG_AUTH_HINT, noAuth } from '../project/authority.ts';
import type { Place } from '../project/place.ts';
import type { Project, WorkflowCall } from '../workflow/types.ts';
import { CATALOGUES } from './catalogues.ts';
import { type GoogleFamily, googleFamily, type OpenedClient } from './google.ts';
import { openLogs } from './logs.ts';
import type { FamilyContext, OpenedInventory, ProviderFamily } from './provider-family.ts';
import { type YandexFamily, yandexFamily } from './yandex.ts';

export interface Composition {
  readonly ports: EnginePorts;
  readonly history: HasHistory;
  close(): Promise<void>;
}

/** Read-only providers. */
export interface Readers extends ReaderPool {
  /** Opens a read-only provider on a scope. */
  openOn(scope: string, request: ProviderRequest): Promise<OpenedInventory>;
  /** Finds grants on a stack's resources that the log does not record. Throws DiagnosticError without usable auth. */
  findGrants(request: GrantsRequest & Pick<ProviderRequest, 'auth' | 'endpoint'>): Promise<GrantsFound>;
  /** A read-only Google API client. */
  openGoogle(request: ProviderRequest): Promise<OpenedClient>;
  /** Checks that the `yc` executable exists and is `yc`. Needs no credential. */
  checkYc(): Promise<ProgramCheck>;
  close(): Promise<void>;
}

/** Connects a playbook verb to concrete providers and logs. Providers load at their first use. */
export async function composePorts(
  call: WorkflowCall,
  project: Project,
  emit: (event: EngineEvent) => void,
  signal: AbortSignal,
): Promise<Composition> {
  const { offline, emulator } = project.options;
  const readOnly = call.command === 'adopt';
  const { mayWrite } = project;
  return compose({ call, place: project, project, offline, emulator, mayWrite, readOnly, signal }, emit);
}

/** Also serves verbs without a playbook. */
export async function compose(context: FamilyContext, emit: (event: EngineEvent) => void): Promise<Composition> {
  const { call, place } = context;
  const families = familiesOf(context);
  const refused = missingAuthCheck(context);
  const logs = await openLogs(call, place);
  const close = async () => {
    await families.close();
    await logs.close();
  };
  return {
    ports: {
      catalogues: CATALOGUES,
      pool: {
        open: async (request) => refused(request) ?? (await open(families, request)),
        close: () => families.close(),
      },
      log: logs.log,
      clock: { now: () => call.host.now() },
      randomHex: (bytes) => randomBytes(bytes).toString('hex'),
      emit,
      checkFiles: async (declaration) =>
        (await families.of(declaration.action.provider)?.checkFiles?.(declaration)) ?? [],
    },
    history: logs.log,
    close,
  };
}

interface Families {
  readonly google: GoogleFamily;
  readonly yandex: YandexFamily;
  of(provider: string): ProviderFamily | null;
  close(): Promise<void>;
}

function familiesOf(context: FamilyContext): Families {
  const google = googleFamily(context);
  const yandex = yandexFamily(context);
  const all: ReadonlyMap<string, ProviderFamily> = new Map<string, ProviderFamily>([
    ['google', google],
    ['yandex', yandex],
  ]);
  return {
    google,
    yandex,
    of: (provider) => all.get(provider) ?? null,
    close: async () => {
      for (const family of all.values()) await family.close();
    },
  };
}

function open(families: Families, request: ProviderRequest): Promise<OpenedProvider> {
  const family = families.of(request.provider);
  return family === null ? Promise.resolve(notImplemented(request)) : family.open(request);
}

type Unusable = Extract<OpenedProvider, { kind: 'unusable' }>;

/** Without a playbook, missing auth gets its own error: the provider's would tell the user to edit a step. */
function missingAuthCheck({
  call,
  project,
  offline,
  emulator,
}: FamilyContext): (request: ProviderRequest) => Unusable | null {
  const isForPlaybooks = project !== null || offline || emulator;
  return ({ auth }) =>
    auth !== null || isForPlaybooks ? null : { kind: 'unusable', why: noAuth(call.command, LOG_AUTH_HINT) };
}

function notImplemented({ provider }: ProviderRequest): Unusable {
  const detail = `The provider ${provider} is not part of this version.`;
  return { kind: 'unusable', why: diagnostic('PROVIDER_NOT_IMPLEMENTED', detail) };
}

/** Providers for a read-only verb. The first playbook seeds an empty emulator. */
export function composeReaders(
  call: WorkflowCall,
  place: Place,
  [first, ...further]: readonly Project[],
  signal: AbortSignal,
): Readers {
  const { emulator, offline } = call.flags;
  const project = first ?? null;
  const context = { call, place, project, further, offline, emulator, mayWrite: false, readOnly: true, signal };
  const families = familiesOf(context);
  const refused = missingAuthCheck(context);
  const openOn = async (scopeId: string, request: ProviderRequest): Promise<OpenedInventory> =>
    (await families.of(request.provider)?.openReader(scopeId, request)) ?? notImplemented(request);
  const readers = new Map<string, Promise<OpenedInventory>>();
  return {
    openOn,
    open: (request) => {
      const key = JSON.stringify(request);
      const found = readers.get(key) ?? Promise.resolve(refused(request) ?? openOn('', request));
      readers.set(key, found);
      return found;
    },
    findGrants: async ({ auth, endpoint, ...about }) => {
      const opened = await families.google.openClient({ provider: 'google', auth, endpoint });
      if (opened.kind === 'unusable') throw new DiagnosticError([{ ...opened.why, severity: 'error' }]);
      const { findUncoveredGrants } = await import('../../providers/google/uncovered-grants.ts');
      return findUncoveredGrants(opened.client, about);
    },
    openGoogle: async (request) => {
      const opened = await families.google.openClient(request);
      if (opened.kind === 'unusable') return opened;
      const { readOnlyClient } = await import('../../providers/google/reader.ts');
      return { ...opened, client: readOnlyClient(opened.client) };
    },
    checkYc: () => families.yandex.checkYc(),
    close: () => families.close(),
  };
}
