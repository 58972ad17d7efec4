import { tmpdir } from 'node:os';
import { dirname, resolve } from 'node:path';
import { diagnostic } from '../../core/diagnostics.ts';
import type { Program } from '../../providers/command-runner.ts';
import { once } from '../../providers/kit/reading.ts';
import type { InventoryProvider, LifecycleProvider, ProviderRequest } from '../../providers/lifecycle-provider.ts';
import type { OpenYandexRequest, ProgramCheck } from '../../providers/yandex/open.ts';
import type { UserDataPlace } from '../../providers/yandex/user-data/file.ts';
import type { ResolvedExecutable } from '../../providers/yandex/yc/executable.ts';
import { isSet } from '../command.ts';
import type { EmulatedYc } from '../emulators/yc.ts';
import { claimOf, removeLeftCopies } from '../host/left-copies.ts';
import type { Project } from '../workflow/types.ts';
import type { FamilyContext, OpenedInventory, ProviderFamily } from './provider-family.ts';

type Opened =
  | { readonly kind: 'open'; readonly provider: LifecycleProvider & InventoryProvider }
  | Extract<OpenedInventory, { kind: 'unusable' }>;

export interface YandexFamily extends ProviderFamily {
  /** Checks that the `yc` executable exists and is `yc`. Needs no credential. */
  checkYc(): Promise<ProgramCheck>;
}

/** Yandex Cloud through `yc`: one provider for each distinct auth and settings, one executable for all of them. */
export function yandexFamily(context: FamilyContext): YandexFamily {
  const { offline, emulator, readOnly } = context;
  const executable = emulator
    ? emulated(context)
    : { ofRun: once<Promise<ResolvedExecutable>, void>(() => findYc(context)), close: nothing };
  const requestOf = (request: ProviderRequest): OpenYandexRequest => ({
    ...partsOf(context),
    auth: emulator ? EMULATOR_AUTH : request.auth,
    settings: request.settings ?? null,
    executable: executable.ofRun,
    readOnly,
  });
  const opened = new Map<string, Promise<Opened>>();
  return {
    open: (request) => {
      if (offline) return Promise.resolve({ kind: 'unusable', why: OFFLINE });
      const key = JSON.stringify([request.auth, request.settings]);
      const found =
        opened.get(key) ?? import('../../providers/yandex/open.ts').then((it) => it.openYandex(requestOf(request)));
      opened.set(key, found);
      return found;
    },
    openReader: async (_scopeId, request) => {
      if (offline) return { kind: 'unusable', why: OFFLINE };
      const { openYandexReader } = await import('../../providers/yandex/open.ts');
      return await openYandexReader(requestOf(request));
    },
    checkYc: async () => {
      const { checkProgram } = await import('../../providers/yandex/open.ts');
      return await checkProgram({ ...partsOf(context), executable: executable.ofRun });
    },
    checkFiles: async (declaration) => {
      const { userDataProblems } = await import('../../providers/yandex/user-data/file.ts');
      // An untrusted playbook must not learn which files the caller has.
      return await userDataProblems(
        declaration,
        isSet(context.call.invocation.options, 'untrusted') ? null : placeOf(context),
      );
    },
    close: executable.close,
  };
}

const OFFLINE = diagnostic('UNDECIDED', 'offline: nothing was read.');
/** The fake accepts any profile. */
const EMULATOR_AUTH = { type: 'yc_profile', credential: null, scopes: [], token: null, tokenEnv: null };

async function nothing(): Promise<void> {}

/** The folders of the playbooks and of their infra.yaml. Anyone may have put a `yc` there. */
function foldersOf({ project, further = [], place }: FamilyContext): readonly string[] {
  const pathsOf = ({ source }: Pick<Project, 'source'>) => source.files.map(({ fullPath }) => fullPath);
  const own = [...(project === null ? [] : pathsOf(project)), place.config.file];
  const others = further.flatMap((other) => [...pathsOf(other), other.config.file]);
  return [...new Set([...own, ...others].flatMap((file) => (file === null ? [] : [dirname(file)])))];
}

async function findYc(context: FamilyContext): Promise<ResolvedExecutable> {
  const { resolveExecutable } = await import('../../providers/yandex/yc/executable.ts');
  const { cwd, env } = context.call.host;
  const given = context.call.flags.yc ?? (env['INFRA_YC'] || null);
  return await resolveExecutable({ given, path: env['PATH'], cwd, untrusted: foldersOf(context) });
}

function partsOf(context: FamilyContext) {
  return {
    credentials: context.place.config.credentials,
    environment: context.call.host.env,
    runnerOf: (program: Program) => context.call.host.runnerOf(program),
    userData: placeOf(context),
    signal: context.signal,
  };
}

function placeOf({ call: { host, flags }, project }: FamilyContext): UserDataPlace {
  return {
    folder: project?.source.files.map(({ fullPath }) => dirname(fullPath))[0] ?? null,
    folderOf: (address) => {
      const index = project?.playbook.parts?.findIndex(({ steps }) => steps.some((step) => step.address === address));
      const file = project?.source.files[index ?? 0];
      return file ? dirname(file.fullPath) : null;
    },
    allowed: flags.allowPaths.map((path) => resolve(host.cwd, path)),
    uid: host.uid,
    tempFolder: tmpdir(),
    claim: () => claimOf(host),
    sweep: () => removeLeftCopies(host),
  };
}

/** Installs the fake `yc` at its first use. */
function emulated({ place, project, mayWrite }: FamilyContext) {
  let yc: Promise<EmulatedYc> | null = null;
  return {
    ofRun: async (): Promise<ResolvedExecutable> => {
      const { installEmulatedYc } = await import('../emulators/yc.ts');
      yc ??= installEmulatedYc({ folder: place.folder, playbook: project?.playbook ?? null, mayWrite });
      return { kind: 'found', path: (await yc).path };
    },
    close: async () => await (await yc)?.close(),
  };
}
