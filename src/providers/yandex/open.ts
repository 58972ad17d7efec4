import { type Diagnostic, diagnostic } from '../../core/diagnostics.ts';
import type { AuthSpec } from '../../core/step.ts';
import type { JsonObject } from '../../core/value.ts';
import type { CommandRunner, Program } from '../command-runner.ts';
import type { InventoryProvider, LifecycleProvider } from '../lifecycle-provider.ts';
import { createYandexProvider, createYandexReader, versionProblem, type YandexOptions } from './provider.ts';
import type { UserDataPlace } from './user-data/file.ts';
import type { YcFailure } from './yc/errors.ts';
import { type ResolvedExecutable, readOnlyRunner, reducedEnvironment } from './yc/executable.ts';
import { COMMAND_TIMEOUT, type ProfileCredential, readSettings, resolveProfile } from './yc/settings.ts';

export interface OpenYandexRequest {
  readonly auth: AuthSpec | null;
  /** From the step, or from the stack in the caller's configuration. */
  readonly settings: JsonObject | null;
  /** The caller's configured credentials by name. */
  readonly credentials: Readonly<Record<string, ProfileCredential>>;
  /** Called only once auth and settings are valid. */
  executable(): Promise<ResolvedExecutable>;
  runnerOf(program: Program): CommandRunner;
  /** The caller's environment; `yc` gets a small part of it. */
  readonly environment: Readonly<Record<string, string | undefined>>;
  readonly userData: UserDataPlace;
  /** Kills running commands. */
  readonly signal: AbortSignal;
  /** Refuses every command that could write. */
  readonly readOnly: boolean;
}

type Unusable = { readonly kind: 'unusable'; readonly why: Diagnostic; readonly isStated?: boolean };

export type OpenedYandex =
  | { readonly kind: 'open'; readonly provider: LifecycleProvider & InventoryProvider }
  | Unusable;

/** Chooses profile, folder and executable. Runs no command. */
export async function openYandex(request: OpenYandexRequest): Promise<OpenedYandex> {
  const found = await optionsFor(request);
  return 'kind' in found ? found : { kind: 'open', provider: createYandexProvider(found) };
}

/** Opens a provider that can only read. */
export async function openYandexReader(
  request: Omit<OpenYandexRequest, 'readOnly'>,
): Promise<{ readonly kind: 'open'; readonly provider: InventoryProvider } | Unusable> {
  const found = await optionsFor({ ...request, readOnly: true });
  return 'kind' in found ? found : { kind: 'open', provider: createYandexReader(found) };
}

export type ProgramCheck =
  | { readonly kind: 'checked'; readonly errorCode: YcFailure['code'] | null }
  | Extract<ResolvedExecutable, { kind: 'unusable' }>;

/** Checks that the executable is a `yc`. Needs no profile and no network. */
export async function checkProgram(
  request: Pick<OpenYandexRequest, 'executable' | 'runnerOf' | 'environment' | 'signal'>,
): Promise<ProgramCheck> {
  const executable = await request.executable();
  if (executable.kind === 'unusable') return executable;
  const runner = runnerFor(request, executable.path);
  return { kind: 'checked', errorCode: versionProblem(await runner.run(['--version'], COMMAND_TIMEOUT)) };
}

function runnerFor(
  { environment, runnerOf, signal }: Pick<OpenYandexRequest, 'runnerOf' | 'environment' | 'signal'>,
  executable: string,
): CommandRunner {
  return runnerOf({ executable, environment: reducedEnvironment(environment), signal });
}

async function optionsFor(request: OpenYandexRequest): Promise<YandexOptions | Unusable> {
  const profile = resolveProfile(request.auth, request.credentials);
  if (profile.kind === 'unusable') return profile;
  const reading = readSettings(request.settings);
  if (reading.kind === 'invalid') {
    const detail = reading.problems.map((problem) => `settings: ${problem.detail}`).join(' ');
    return { kind: 'unusable', why: diagnostic('INVALID_VALUE', detail, { retryable: false }) };
  }
  const executable = await request.executable();
  if (executable.kind === 'unusable') return executable;
  const { userData, readOnly } = request;
  const runner = runnerFor(request, executable.path);
  return {
    runner: readOnly ? readOnlyRunner(runner) : runner,
    settings: reading.settings,
    profile: profile.profile,
    userData,
  };
}
