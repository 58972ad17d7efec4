import { lstat } from 'node:fs/promises';
import { dirname } from 'node:path';
import { failure } from '../../core/diagnostics.ts';
import { withoutVariables } from '../../core/secrets/logged-secrets.ts';
import type { LogState } from '../../eventlog/event-log.ts';
import { type JsonlLog, openJsonlLog } from '../../eventlog/file/jsonl-file.ts';
import type { StreamLog } from '../../eventlog/file/stdin.ts';
import type { InspectableLog } from '../../eventlog/history.ts';
import { systemCode } from '../../eventlog/problems.ts';
import type { SharedLog } from '../../eventlog/shared/shared-log.ts';
import { skippedLog } from '../../eventlog/stand-in-logs.ts';
import { readProxy } from '../../http/proxy.ts';
import type { Call } from '../run/call.ts';
import { hidingVariables, secretTextsOf } from '../run/secret-variables.ts';
import { cacheFolder } from '../system/system.ts';
import { AGENT, VERSION } from '../version.ts';
import { infraFolder } from '../workspace/infra-folder.ts';
import type { LogSource, Workspace } from '../workspace/workspace.ts';

export interface OpenedLogs {
  /** All logs, folded as one. */
  readonly log: InspectableLog;
  /** The `--read-eventlog` logs, then the main log. */
  readonly parts: readonly InspectableLog[];
  /** The main log, if it has a hash chain. */
  readonly chained: JsonlLog | StreamLog | SharedLog | null;
  /** The main log, if it is in a bucket or database. */
  readonly shared: SharedLog | null;
}

/**
 * Opens the main log and those of `--read-eventlog`, runs `body`, and closes them. With `readsAgain`, a shared main log
 * stays open until the call ends, so that it is fetched once.
 */
export async function withLogs<T>(
  call: Call,
  workspace: Workspace,
  body: (logs: OpenedLogs) => Promise<T>,
  { readsAgain = false } = {},
): Promise<T> {
  const { standInLog } = call;
  if (standInLog !== undefined) return body({ log: standInLog, parts: [standInLog], chained: null, shared: null });
  const parts: AnyLog[] = [];
  const open = async (source: LogSource): Promise<AnyLog> => {
    const log: AnyLog = call.earlyLogs.take(source) ?? (await openLog(call, workspace, source));
    parts.push(log);
    await checkExists(call, workspace, source, log);
    return log;
  };
  let kept: AnyLog | undefined;
  try {
    const others: AnyLog[] = [];
    for (const source of workspace.readEventlogs) others.push(await open(source));
    const main = await open(workspace.eventlog);
    if (readsAgain && 'plans' in main) kept = main;
    const combined =
      others.length === 0 ? main : (await import('../../eventlog/fold/combine-logs.ts')).combineLogs(main, others);
    const log = forReports(call, workspace, combined);
    return await body({ log, parts, chained: 'walk' in main ? main : null, shared: 'plans' in main ? main : null });
  } finally {
    if (kept !== undefined) call.earlyLogs.keep(workspace.eventlog, kept);
    for (const part of parts) if (part !== kept && 'close' in part) await part.close();
  }
}

/** The log, whose states have no secret variable's value. It also tells the listener of each state that is read. */
function forReports({ listener: { names }, catalogues }: Call, { config }: Workspace, log: InspectableLog) {
  const secrets = secretTextsOf(config);
  if (names === undefined && secrets.length === 0) return log;
  names?.useVocabulary({ catalogues, hide: hidingVariables(config) });
  const told = (target: string) => (logged: LogState) => {
    const state = secrets.length === 0 ? logged : { ...logged, model: withoutVariables(logged.model, secrets) };
    names?.addState(target, state);
    return state;
  };
  const reads: Pick<InspectableLog, 'read' | 'readAt'> = {
    read: (target, follower) => log.read(target, follower).then(told(target)),
    readAt: (target, at) => log.readAt(target, at).then(told(target)),
  };
  // Each sort of log has optional methods of its own, and private fields.
  return new Proxy(log, {
    get: (_, key) => {
      const member: unknown = Reflect.get(key === 'read' || key === 'readAt' ? reads : log, key);
      return typeof member === 'function' ? member.bind(log) : member;
    },
  });
}

/** Reads the logs before the command opens them. All playbooks of a call get the same state. A missing log is empty. */
export function readLogEarly(call: Call, workspace: Workspace, target: string): Promise<LogState> {
  const { earlyLogs, standInLog } = call;
  const open = (source: LogSource) => openLogEarly(call, workspace, source);
  const read = async () => {
    const others: InspectableLog[] = [];
    for (const source of workspace.readEventlogs) others.push(await open(source));
    const { combineLogs } = await import('../../eventlog/fold/combine-logs.ts');
    return combineLogs(await open(workspace.eventlog), others).read(target);
  };
  const key = JSON.stringify([workspace.eventlog, target]);
  return earlyLogs.states.getOrInsertComputed(key, () => standInLog?.read(target) ?? read());
}

/** The log stays open for the command, and is closed with the call. */
export async function openLogEarly(call: Call, workspace: Workspace, source: LogSource): Promise<AnyLog> {
  const log = call.earlyLogs.take(source) ?? (await openLog(call, workspace, source));
  call.earlyLogs.keep(source, log);
  return log;
}

/** Opens the main log alone, whether or not it exists. */
export async function withLog<T>(call: LogCall, workspace: Workspace, body: (log: AnyLog) => Promise<T>): Promise<T> {
  const log = await openLog(call, workspace, workspace.eventlog);
  try {
    return await body(log);
  } finally {
    if ('close' in log) await log.close();
  }
}

/** Commands that may start a new log. */
const STARTERS: ReadonlySet<string> = new Set(['plan', 'apply', 'adopt', 'destroy', 'exec']);

/** A mistyped path would look like "nothing is owned", so other commands refuse a missing log. */
async function checkExists(
  { command, listener }: Call,
  workspace: Workspace,
  source: LogSource,
  log: AnyLog,
): Promise<void> {
  // `doctor` must go on to its other checks.
  if (command === 'doctor') return;
  // The default log is missing until the first apply, which is not an error.
  const isNamedFile = source.kind === 'file' && source.path !== workspace.folder.eventlog;
  const isAbsent = 'exists' in log ? !(await log.exists()) : isNamedFile && (await isMissing(source.path));
  if (!isAbsent) return;
  if (source !== workspace.eventlog || !STARTERS.has(command))
    throw failure('FILE_UNREADABLE', `There is no event log at ${log.url}.`);
  listener.note(`There is no event log at ${log.url} yet: a new log is started there.`);
}

/** On a fresh CI runner, an empty report would pass for "all is well". Throws DiagnosticError. */
export async function requireSomeLog(
  { eventlog, readEventlogs, folder }: Workspace,
  consequence: string,
): Promise<void> {
  if (readEventlogs.length > 0 || eventlog.kind !== 'file' || !(await isMissing(eventlog.path))) return;
  const detail = `There is no event log at ${eventlog.path}, so ${consequence}.`;
  const emulated = infraFolder(dirname(folder.root), null, true).eventlog;
  if (eventlog.path === folder.eventlog && !(await isMissing(emulated)))
    throw failure('FILE_UNREADABLE', detail, 'only the emulator has a log here: add --emulator');
  throw failure('FILE_UNREADABLE', detail, 'point --eventlog or INFRA_EVENTLOG at the log that apply wrote');
}

async function isMissing(path: string): Promise<boolean> {
  return (await lstat(path).catch(systemCode)) === 'ENOENT';
}

type AnyLog = JsonlLog | StreamLog | SharedLog | InspectableLog;
type LogCall = Pick<Call, 'host' | 'flags' | 'catalogues' | 'signIns'> & Partial<Pick<Call, 'deadline' | 'listener'>>;

async function openLog(call: LogCall, { folder, config }: Workspace, source: LogSource): Promise<AnyLog> {
  const { host, flags, deadline } = call;
  const common = { mapForeign: call.catalogues.toOurs, skipInvalid: flags.skipInvalid };
  if (source.kind === 'stdin')
    return (await import('../../eventlog/file/stdin.ts')).openStreamLog({ ...common, input: host.openStdin() });
  if (source.kind === 'shared' && (flags.offline || flags.untrusted)) {
    return skippedLog(source.url, flags.untrusted ? '--untrusted' : '--offline');
  }
  if (source.kind === 'shared') {
    const { openSharedLog } = await import('./shared-log.ts');
    return openSharedLog(call, source, {
      ...common,
      cacheFolder: cacheFolder(host),
      allowedEndpoints: config.allowedEndpoints,
      ...(deadline && { deadline }),
    });
  }
  if (source.kind === 'server') {
    const { openEhdbLog } = await import('../../eventlog/foreign/ehdb-http.ts');
    const token = host.env['INFRA_EVENTLOG_TOKEN'] || null;
    const proxy = /^https:/i.test(source.url) ? readProxy(host.env) : null;
    return openEhdbLog({ ...common, proxy, url: source.url, token, userAgent: AGENT, signal: deadline });
  }
  return openJsonlLog({
    ...common,
    path: source.path,
    infraFolder: source.path.startsWith(`${folder.root}/`) ? folder.root : null,
    actor: { user: flags.actor ?? host.user, host: host.hostname },
    now: () => new Date(host.now()),
    cache: { folder: cacheFolder(host), version: VERSION },
  });
}
