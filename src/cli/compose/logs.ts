import { lstat } from 'node:fs/promises';
import { isAbsolute, join } from 'node:path';
import { failure } from '../../core/diagnostics.ts';
import type { InspectableLog } from '../../eventlog/history.ts';
import { type JsonlLog, openJsonlLog } from '../../eventlog/jsonl-file.ts';
import { systemCode } from '../../eventlog/problems.ts';
import type { StreamLog } from '../../eventlog/stdin.ts';
import type { Host } from '../host/host.ts';
import type { LogSource, Place } from '../project/place.ts';
import { AGENT, VERSION } from '../version.ts';
import type { WorkflowCall } from '../workflow/types.ts';
import { toOurs } from './catalogues.ts';

export interface OpenedLogs {
  /** All logs, folded as one. */
  readonly log: InspectableLog;
  /** The `--read-eventlog` logs, then the main log. */
  readonly parts: readonly InspectableLog[];
  /** The main log, if it has a hash chain. */
  readonly chained: JsonlLog | StreamLog | null;
  close(): Promise<void>;
}

/** Opens the main log and those of `--read-eventlog`. */
export async function openLogs(call: WorkflowCall, place: Place): Promise<OpenedLogs> {
  await checkLogsExist(call, place);
  const own = await openLog(call, place, place.eventlog);
  const others = await Promise.all(place.readEventlogs.map((source) => openLog(call, place, source)));
  const parts = [...others.map(({ log }) => log), own.log];
  const combined =
    others.length === 0
      ? own.log
      : (await import('../../eventlog/combine-logs.ts')).combineLogs(own.log, parts.slice(0, -1));
  const close = async () => {
    for (const { chained } of [...others, own]) if (chained !== null && 'close' in chained) await chained.close();
  };
  return { log: combined, parts, chained: own.chained, close };
}

/** Verbs that may start a new log. */
const STARTERS: ReadonlySet<string> = new Set(['plan', 'apply', 'adopt', 'destroy', 'exec']);

/** A mistyped path would look like "nothing is owned", so only STARTERS accept a missing log. */
async function checkLogsExist({ command, output }: WorkflowCall, place: Place): Promise<void> {
  // `doctor` must go on to its other checks.
  if (command === 'doctor') return;
  for (const source of place.readEventlogs) if (await isMissing(source, place)) throw missing(source);
  if (!(await isMissing(place.eventlog, place))) return;
  if (!STARTERS.has(command)) throw missing(place.eventlog);
  output.log.note(`There is no event log at ${pathOf(place.eventlog)} yet: a new log is started there.`);
}

/** The default log is missing until the first apply, which is no mistake. */
async function isMissing(source: LogSource, { folder }: Place): Promise<boolean> {
  if (source.kind !== 'file' || source.path === folder.eventlog) return false;
  return lstat(source.path).then(
    () => false,
    (error: unknown) => systemCode(error) === 'ENOENT',
  );
}

function missing(source: LogSource): Error {
  return failure('FILE_UNREADABLE', `There is no event log at ${pathOf(source)}.`);
}

function pathOf(source: LogSource): string {
  return source.kind === 'file' ? source.path : source.kind;
}

type OpenedLog = { readonly log: InspectableLog; readonly chained: JsonlLog | StreamLog | null };

async function openLog(call: WorkflowCall, { folder }: Place, source: LogSource): Promise<OpenedLog> {
  const { host, flags } = call;
  const common = { mapForeign: toOurs, skipInvalid: flags.skipInvalid };
  switch (source.kind) {
    case 'file': {
      const log = openJsonlLog({
        ...common,
        path: source.path,
        infraFolder: source.path.startsWith(`${folder.root}/`) ? folder.root : null,
        actor: { user: flags.actor ?? host.user, host: host.hostname },
        now: () => new Date(host.now()),
        cache: { folder: cacheFolder(host), version: VERSION },
      });
      return { log, chained: log };
    }
    case 'stdin': {
      const { openStreamLog } = await import('../../eventlog/stdin.ts');
      const log = openStreamLog({ ...common, input: host.openStdin() });
      return { log, chained: log };
    }
    case 'server': {
      const { openEhdbLog } = await import('../../eventlog/ehdb-http.ts');
      const token = host.env['INFRA_EVENTLOG_TOKEN'] || null;
      return {
        log: openEhdbLog({ ...common, url: source.url, token, userAgent: AGENT, signal: call.deadline }),
        chained: null,
      };
    }
  }
}

/** The XDG specification says to ignore a relative XDG_CACHE_HOME. */
export function cacheFolder({ env, home }: Pick<Host, 'env' | 'home'>): string {
  const base = env['XDG_CACHE_HOME'];
  return join(base !== undefined && isAbsolute(base) ? base : join(home, '.cache'), 'infra');
}
