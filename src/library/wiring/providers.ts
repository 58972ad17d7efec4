import { randomBytes } from 'node:crypto';
import { CLOUD_NAMES, type CloudName, isCloudName } from '../../core/cloud-names.ts';
import { diagnostic } from '../../core/diagnostics.ts';
import type { Declaration } from '../../core/steps/action-spec.ts';
import type { InspectableLog } from '../../eventlog/history.ts';
import type { SharedPlans } from '../../eventlog/shared/plans.ts';
import type { ReaderPool } from '../../ownership/cloud-readers.ts';
import type { EnginePorts } from '../../plan/engine-ports.ts';
import type { ProviderRequest } from '../../providers/lifecycle-provider.ts';
import type { Call } from '../run/call.ts';
import { noAuth } from '../workspace/built-in-credentials.ts';
import type { LoadedPlaybook, Workspace } from '../workspace/workspace.ts';
import { type CloudContext, type OpenedCloud, type OpenedInventory, openOnce, type Unusable } from './cloud.ts';
import { withLogs } from './logs.ts';
import { CLOUDS } from './registry.ts';

type Ports = EnginePorts & { readonly log: InspectableLog };

/**
 * Connects the engine to concrete providers and logs, runs `body`, and closes them. A run that loads more stacks
 * meanwhile passes its new playbook to `use`.
 */
export function withPorts<T>(
  context: CloudContext,
  body: (ports: Ports, plans: SharedPlans | null, use: (loaded: LoadedPlaybook) => Promise<void>) => Promise<T>,
): Promise<T> {
  return withLogs(context.call, context.workspace, ({ log, shared }) => {
    const playbooks = [...context.playbooks];
    const openClouds = () => cloudsOf({ ...context, playbooks, fence: shared?.fence.bind(shared) });
    let clouds = openClouds();
    const named = (provider: string) => clouds.named(provider);
    const close = () => clouds.close();
    const use = async (loaded: LoadedPlaybook) => {
      playbooks[0] = loaded;
      // An emulator is seeded from the playbook when it starts.
      if (!loaded.options.emulator) return;
      await close();
      clouds = openClouds();
    };
    const { tape } = context.call;
    const open = async (request: ProviderRequest) => {
      const connect = async () => missingAuth(context, request) ?? named(request.provider).open(request);
      return tape === undefined
        ? connect()
        : (await import('../../providers/record-replay.ts')).openTaped(tape, request, connect);
    };
    const checkLocally = async (step: Declaration) => named(step.action.provider).checkLocally(step);
    const ports = { ...logPorts(context.call, log), pool: { open, close }, checkLocally, isTaped: tape !== undefined };
    return body(ports, shared?.plans ?? null, use).finally(close);
  });
}

/** The ports of a command that calls no cloud. */
export function logPorts({ host, listener, catalogues }: Call, log: InspectableLog): Omit<Ports, 'pool'> {
  return {
    catalogues,
    log,
    clock: { now: () => host.now(), sleep: host.timing?.sleep },
    randomHex: (bytes) => randomBytes(bytes).toString('hex'),
    emit: (event) => listener.emit(event),
  };
}

type OpenedClouds = { readonly [Name in CloudName]: ReturnType<(typeof CLOUDS)[Name]['open']> };

/** Read-only providers, and each cloud under its name. */
export interface Readers extends ReaderPool, Pick<OpenedCloud, 'openOn'>, OpenedClouds {}

/** The first interrupt ends the command, because reads leave nothing to settle. */
export async function withReaders<T>(
  call: Call,
  workspace: Workspace,
  playbooks: readonly LoadedPlaybook[],
  body: (readers: Readers) => Promise<T>,
): Promise<T> {
  const interrupts = call.listenForInterrupts(false);
  const signal = AbortSignal.any([interrupts.abort, call.deadline]);
  const context = { call, workspace, playbooks, mayWrite: false, readOnly: true, signal };
  const { byName, named, close } = cloudsOf(context);
  const opened = new Map<string, Promise<OpenedInventory>>();
  const openOn: OpenedCloud['openOn'] = (scopeId, request) => named(request.provider).openOn(scopeId, request);
  const open = (request: ProviderRequest) =>
    openOnce(opened, request, async () => missingAuth(context, request) ?? openOn('', request));
  try {
    return await body({ ...byName, open, openOn });
  } finally {
    interrupts.dispose();
    await close();
  }
}

function cloudsOf(context: CloudContext) {
  const byName = Object.fromEntries(CLOUD_NAMES.map((name) => [name, CLOUDS[name].open(context)])) as OpenedClouds;
  return {
    byName,
    named: (provider: string) => (isCloudName(provider) ? byName[provider] : unknownCloud(provider)),
    close: async () => {
      for (const cloud of Object.values(byName)) await cloud.close();
    },
  };
}

function unknownCloud(provider: string): Omit<OpenedCloud, 'diagnose'> {
  const why = diagnostic('PROVIDER_NOT_IMPLEMENTED', `The provider ${provider} is not part of this version.`);
  const refuse = async (): Promise<Unusable> => ({ kind: 'unusable', why });
  return { open: refuse, openOn: refuse, checkLocally: async () => [], close: async () => {} };
}

/** Without a playbook, missing auth gets its own error: the provider's would tell the user to edit a step. */
function missingAuth({ call, playbooks }: CloudContext, { auth, provider }: ProviderRequest): Unusable | null {
  if (auth !== null || playbooks.length > 0 || call.flags.offline || call.flags.emulator) return null;
  return { kind: 'unusable', why: noAuth(call.command, provider, 'stacks.<stack>.credential there, or the playbook') };
}
