import type { Code } from '../../core/diagnostics.ts';
import type { AuthSpec } from '../../core/steps/step.ts';
import type { JsonObject } from '../../core/values/value.ts';
import type { CommandRunner, Program } from '../command-runner.ts';
import { ConcurrencyLimit } from '../kit/concurrency-limit.ts';
import type { InventoryProvider, LifecycleProvider } from '../lifecycle-provider.ts';
import type { CopyPlace } from './private-copy.ts';
import { checkVersion, createYandexProvider, createYandexReader, type YandexOptions } from './provider.ts';
import { type CommandTrees, readTrees } from './yc/command-versions.ts';
import {
  fewReadsAtOnce,
  type ResolvedExecutable,
  readOnlyRunner,
  reducedEnvironment,
  runnerWithToken,
  type Unusable,
  unusable,
} from './yc/executable.ts';
import { COMMAND_TIMEOUT, readSettings } from './yc/settings.ts';

export interface OpenYandexRequest {
  readonly auth: AuthSpec | null;
  /** From the step, or from the stack in the caller's configuration. */
  readonly settings: JsonObject | null;
  /** The caller's configured credentials by name. */
  readonly credentials: Readonly<Record<string, { readonly type: string; readonly profile?: string | undefined }>>;
  /** Called only once auth and settings are valid. */
  executable(): Promise<ResolvedExecutable>;
  runnerOf(program: Program): CommandRunner;
  /** The caller's environment; `yc` gets a small part of it. */
  readonly environment: Readonly<Record<string, string | undefined>>;
  /** The IAM token of a job that `infra ci` has signed in. */
  readonly jobToken?: (() => string) | undefined;
  readonly files: CopyPlace;
  /** Kills running commands. */
  readonly signal: AbortSignal;
  /** Refuses every command that could write. */
  readonly readOnly: boolean;
  /** Bounds the reads of all folders together. */
  readonly allReads: ConcurrencyLimit;
  readonly fence?: YandexOptions['fence'];
  readonly tape?: YandexOptions['tape'];
  readonly sleep?: YandexOptions['sleep'];
  readonly mutex?: YandexOptions['mutex'];
}

type ProgramRequest = Pick<OpenYandexRequest, 'executable' | 'runnerOf' | 'environment' | 'jobToken' | 'signal'>;
type Opened<Provider> = { readonly kind: 'open'; readonly provider: Provider } | Unusable;
type ProgramCheck = { readonly kind: 'checked'; readonly errorCode: Code | null } | Unusable;

const READS_IN_A_FOLDER = 8;
const DEFAULT_PROFILE = 'default';
const PROFILE = /^[A-Za-z0-9_][A-Za-z0-9_.-]{0,99}$/;

export function openYandex(request: OpenYandexRequest): Promise<Opened<LifecycleProvider & InventoryProvider>> {
  return open(request, createYandexProvider);
}

export function openYandexReader(request: Omit<OpenYandexRequest, 'readOnly'>): Promise<Opened<InventoryProvider>> {
  return open({ ...request, readOnly: true }, createYandexReader);
}

/** Null if `yc` can't be run under that profile. */
export async function findMovedTrees(request: OpenYandexRequest): Promise<CommandTrees | null> {
  const opened = await open({ ...request, readOnly: false }, readTrees);
  return opened.kind === 'open' ? await opened.provider : null;
}

export async function checkProgram(request: ProgramRequest): Promise<ProgramCheck> {
  const runner = await findRunner(request);
  return 'why' in runner ? runner : { kind: 'checked', errorCode: await checkVersion(runner, COMMAND_TIMEOUT) };
}

/** Chooses profile, folder and executable. Runs no command. */
async function open<T>(request: OpenYandexRequest, providerOf: (options: YandexOptions) => T): Promise<Opened<T>> {
  const profile = resolveProfile(request);
  if (typeof profile !== 'string') return profile;
  const { settings, problems } = readSettings(request.settings);
  if (problems.length > 0)
    return unusable('INVALID_VALUE', problems.map(({ detail }) => `settings: ${detail}`).join(' '));
  const found = await findRunner(request);
  if ('why' in found) return found;
  const shared = fewReadsAtOnce(request.readOnly ? readOnlyRunner(found) : found, request.allReads);
  const runner = fewReadsAtOnce(shared, new ConcurrencyLimit(() => READS_IN_A_FOLDER));
  const { files, fence, tape, sleep, mutex } = request;
  return { kind: 'open', provider: providerOf({ runner, settings, profile, files, fence, tape, sleep, mutex }) };
}

async function findRunner(request: ProgramRequest): Promise<CommandRunner | Unusable> {
  const found = await request.executable();
  if (found.kind === 'unusable') return found;
  const { runnerOf, jobToken, signal } = request;
  const program = { executable: found.path, environment: reducedEnvironment(request.environment), signal };
  return jobToken === undefined ? runnerOf(program) : runnerWithToken(runnerOf, program, jobToken());
}

/** Only the caller's configuration can name a profile, never a playbook. */
function resolveProfile({ auth, credentials }: OpenYandexRequest): string | Unusable {
  if (auth === null) {
    const detail = 'The step has no auth block, and there is no ambient fallback: add auth to the step or to defaults.';
    return unusable('AUTH_REQUIRED', detail, 'auth: { type: yc_profile }');
  }
  if (auth.type !== 'yc_profile')
    return unusable('AUTH_REQUIRED', `Yandex Cloud is reached with auth of type yc_profile, not ${auth.type}.`);
  const [name, known] = [auth.credential, Object.keys(credentials)];
  if (name === null || known.length === 0) return DEFAULT_PROFILE;
  const invalid = (detail: string) => unusable('UNKNOWN_CREDENTIAL', detail);
  const credential = known.includes(name) ? credentials[name] : undefined;
  if (credential === undefined)
    return invalid(`The credential ${name} is not among the configured ones: ${known.join(', ')}.`);
  const { type, profile = DEFAULT_PROFILE } = credential;
  if (type !== 'yc_profile') return invalid(`The credential ${name} is of type ${type}, not yc_profile.`);
  return PROFILE.test(profile)
    ? profile
    : invalid(`The profile of the credential ${name} is not a valid profile name.`);
}
