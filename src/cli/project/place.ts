import { lstat, mkdir } from 'node:fs/promises';
import { dirname, join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { type Diagnostic, DiagnosticError, diagnostic } from '../../core/diagnostics.ts';
import { checkInfraFolder, prepareInfraFolder } from '../../eventlog/folder.ts';
import type { Host } from '../host/host.ts';
import type { WorkflowFlags } from '../workflow/flags.ts';
import { type Configuration, endpointOrigin, readConfiguration } from './configuration.ts';

/** A run's configuration, `.infra` folder and event logs. */
export interface Place {
  readonly config: Configuration;
  readonly folder: InfraFolder;
  readonly eventlog: LogSource;
  /** `--read-eventlog`, in order. */
  readonly readEventlogs: readonly LogSource[];
}

type LogFlags = Pick<WorkflowFlags, 'eventlog' | 'emulator' | 'readEventlogs' | 'allowEndpoints' | 'endpoint'>;

/** Throws DiagnosticError for an invalid endpoint or log URL. */
export function placeOf(host: Host, flags: LogFlags, config: Configuration, mustWrite: boolean): Place {
  const folder = infraFolder(host.cwd, config.file, flags.emulator);
  const allowed = flags.allowEndpoints.map((word) => endpointOrigin(word, '--allow-endpoint'));
  // `--endpoint` implies `--allow-endpoint`.
  const given = flags.endpoint === null ? [] : [endpointOrigin(flags.endpoint, '--endpoint')];
  return {
    config: { ...config, allowedEndpoints: [...config.allowedEndpoints, ...allowed, ...given] },
    folder,
    eventlog: eventlogOf(host, flags, config, folder, mustWrite),
    readEventlogs: flags.readEventlogs.map((url) => eventlogSource(url, host.cwd, false)),
  };
}

export async function locate(
  host: Host,
  flags: LogFlags & Pick<WorkflowFlags, 'config'>,
  mustWrite: boolean,
): Promise<Place> {
  return placeOf(host, flags, await readConfiguration({ host, file: flags.config, playbook: null }), mustWrite);
}

/** In order: `--eventlog`, the emulator's log, INFRA_EVENTLOG, the configuration, `.infra`. */
function eventlogOf(
  { cwd, env }: Host,
  flags: Pick<WorkflowFlags, 'eventlog' | 'emulator'>,
  config: Configuration,
  folder: InfraFolder,
  mustWrite: boolean,
): LogSource {
  const own: LogSource = { kind: 'file', path: folder.eventlog };
  if (flags.eventlog !== null) return eventlogSource(flags.eventlog, cwd, mustWrite);
  if (flags.emulator) return own;
  const named = env['INFRA_EVENTLOG'] ?? '';
  if (named !== '') return eventlogSource(named, cwd, mustWrite);
  return config.eventlog === null ? own : eventlogSource(config.eventlog, cwd, mustWrite);
}

/** Warns when a CI job writes to the default log, which is lost with the job's folder. */
export function localLogWarning({ env }: Host, { eventlog, folder }: Place, emulator: boolean): readonly Diagnostic[] {
  const isDefault = eventlog.kind === 'file' && eventlog.path === folder.eventlog;
  if (emulator || env['CI'] !== 'true' || !isDefault) return [];
  return [
    diagnostic(
      'LOG_NOT_KEPT',
      `CI is set and facts go to ${folder.eventlog}. If the job's folder is discarded, the record of ownership is lost.`,
      { hint: 'point --eventlog or INFRA_EVENTLOG at persistent storage' },
    ),
  ];
}

export type LogSource =
  | { readonly kind: 'file'; readonly path: string }
  /** Can only be read. */
  | { readonly kind: 'stdin' }
  /** A NoETL server: can only be read. */
  | { readonly kind: 'server'; readonly url: string };

/** Throws DiagnosticError for an invalid URL, and for a read-only log if `mustWrite` is set. */
export function eventlogSource(url: string, base: string, mustWrite: boolean): LogSource {
  const scheme = /^([a-z][a-z0-9+.-]*):/i.exec(url)?.[1]?.toLowerCase();
  if (url === '-') return readOnly({ kind: 'stdin' }, 'stdin', mustWrite);
  if (scheme === 'http' || scheme === 'https') return readOnly({ kind: 'server', url }, 'a NoETL server', mustWrite);
  return { kind: 'file', path: filePath(url, scheme, base) };
}

function readOnly(source: LogSource, what: string, mustWrite: boolean): LogSource {
  if (!mustWrite) return source;
  throw new DiagnosticError([
    diagnostic('LOG_READ_ONLY', `An event log on ${what} can only be read, and this verb has to write.`),
  ]);
}

function filePath(url: string, scheme: string | undefined, base: string): string {
  if (scheme === 'postgres' || scheme === 'postgresql') throw notAvailable('An event log in PostgreSQL');
  if (scheme === 'file') return fromFileUrl(url, base);
  // A one-letter scheme is a Windows drive.
  if (scheme !== undefined && scheme.length > 1 && /^[a-z0-9+.-]+:\/\//i.test(url)) {
    throw new DiagnosticError([
      diagnostic('USAGE', `--eventlog: ${scheme}:// is not a supported kind of event log.`, {
        hint: 'a path, a file: URL, - for stdin, or the http(s):// URL of a NoETL server',
      }),
    ]);
  }
  if (url === '') throw new DiagnosticError([diagnostic('USAGE', '--eventlog is empty.')]);
  return resolve(base, url);
}

function fromFileUrl(url: string, base: string): string {
  const path = url.slice('file:'.length);
  if (!path.startsWith('//')) return resolve(base, path);
  try {
    return fileURLToPath(url);
  } catch {
    throw new DiagnosticError([diagnostic('USAGE', '--eventlog: the file: URL must name a local file.')]);
  }
}

function notAvailable(what: string): DiagnosticError {
  return new DiagnosticError([
    diagnostic('NOT_AVAILABLE', `${what} is not part of this version.`, { hint: 'use a file' }),
  ]);
}

/** The paths inside `.infra`, or inside `.infra/emulator` with `--emulator`. */
export interface InfraFolder {
  /** `.infra` itself. */
  readonly root: string;
  /** `root`, or its `emulator` folder. */
  readonly path: string;
  readonly plans: string;
  readonly eventlog: string;
  /** The emulator's state; only with the emulator. */
  readonly emulatorState: string;
  /** The fake `yc` and its state; only with the emulator. */
  readonly ycFolder: string;
  readonly ycState: string;
  /** Throws DiagnosticError (UNSAFE_PATH) where the folder is a link, someone else's or tracked by git. */
  check(): Promise<void>;
  prepare(): Promise<void>;
}

/** `.infra` is beside infra.yaml, or in the current folder if there is none. */
export function infraFolder(cwd: string, configFile: string | null, emulator: boolean): InfraFolder {
  const root = join(configFile === null ? cwd : dirname(configFile), '.infra');
  const path = emulator ? join(root, 'emulator') : root;
  const plans = join(path, 'plans');
  const ycFolder = join(path, 'bin');
  const parts = emulator ? [path, plans] : [plans];
  return {
    root,
    path,
    plans,
    eventlog: join(path, 'eventlog.jsonl'),
    emulatorState: join(path, 'google.json'),
    ycFolder,
    ycState: join(path, 'yc.json'),
    check: async () => {
      await checkInfraFolder(root);
      for (const part of parts) await refuseLink(part);
    },
    prepare: async () => {
      await prepareInfraFolder(root);
      for (const part of parts) {
        await refuseLink(part);
        await mkdir(part, { recursive: true, mode: 0o700 });
      }
    },
  };
}

async function refuseLink(path: string): Promise<void> {
  const stats = await lstat(path).catch(() => null);
  if (stats === null || stats.isDirectory()) return;
  throw new DiagnosticError([
    diagnostic('UNSAFE_PATH', `${path} is a symbolic link or not a folder; infra doesn't follow it.`),
  ]);
}
