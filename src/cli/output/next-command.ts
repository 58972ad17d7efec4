import { dirname, sep } from 'node:path';
import { DiagnosticError } from '../../core/diagnostics.ts';
import { hasTexts, type PlanSource } from '../../playbook/files.ts';
import { shellCommand, shellQuote } from '../../views/shell.ts';
import { COMMAND } from '../../views/text.ts';
import type { WorkflowFlags } from '../workflow/flags.ts';
import type { Project } from '../workflow/types.ts';

/** Where a run took place. Every command that it prints must lead to the same cloud, log and configuration. */
export interface RunPlace {
  readonly flags: WorkflowFlags;
  readonly host: { readonly cwd: string };
  readonly project?: Project | null;
}

/** Adds the run's flags to each `infra` command in a text, and quotes `urn` where a command takes it. */
export function completeCommands(run: RunPlace, text: string, urn: string | null = null): string {
  if (!text.includes('infra ') && urn === null) return text;
  let quoted = text;
  if (urn !== null)
    for (const before of ['infra forget', 'infra why', '--abandon'])
      quoted = quoted.replaceAll(`${before} ${urn}`, () => `${before} ${shellQuote(urn)}`);
  return quoted.replace(COMMAND, (command, verb: string, rest: string) => {
    const words = placeWords(run, verb, /^ [^-]/.test(rest));
    if (words.length === 0 || COMPLETED.test(rest)) return command;
    return command.replace(/(?= --rollback --abandon| --abandon|$)/, () => ` ${shellCommand(words)}`);
  });
}

const COMPLETED =
  / --(emulator|eventlog|read-eventlog|config|endpoint|allow-endpoint|credential|yc|skip-invalid|guard-org|allow-path)\b/;
/** The keys of plans, reports and events that can contain hints. */
const WITH_HINTS = ['diagnostics', 'diagnostic', 'steps', 'step', 'resolved', 'unresolved', 'rolled_back', 'abandoned'];

/** A plan, a report, an event or a list of diagnostics, with the commands in its hints completed. */
export function completeHints<T>(run: RunPlace, result: T): T {
  if (typeof result !== 'object' || result === null) return result;
  if (Array.isArray(result)) {
    const items = result.map((item: unknown) => completeHints(run, item));
    return items.every((item, index) => item === result[index]) ? result : (items as T);
  }
  const record = result as Readonly<Record<string, unknown>>;
  const { hint, urn, detail } = record;
  if (typeof hint === 'string') {
    const completed = completeCommands(run, hint, typeof urn === 'string' ? urn : null);
    // A detail may repeat the hint.
    return {
      ...result,
      hint: completed,
      ...(typeof detail === 'string' && { detail: detail.replace(hint, () => completed) }),
    };
  }
  let copy = result;
  for (const key of WITH_HINTS) {
    const completed = completeHints(run, record[key]);
    if (completed !== record[key]) copy = { ...copy, [key]: completed };
  }
  return copy;
}

export function completeError(run: RunPlace, error: unknown): unknown {
  return error instanceof DiagnosticError ? new DiagnosticError(completeHints(run, error.diagnostics)) : error;
}

/** The flags of `verb` that select this run's cloud, log and configuration. */
export function placeWords({ flags, host, project }: RunPlace, verb: string, hasOperand = true): readonly string[] {
  const file = project?.config.file ?? null;
  const config = flags.config ?? (isFoundFrom(file, host.cwd) ? null : file);
  const playbook =
    project == null || hasOperand
      ? []
      : [...pathWords(project.source), ...workloadWords(flags, hasTexts(project.source))];
  if (['plan', 'apply', 'adopt', 'destroy'].includes(verb)) {
    const allowEndpoints = [...new Set([...flags.allowEndpoints, ...originsOf([flags.endpoint])])];
    const stack = playbook.length === 0 ? [] : value('--stack', flags.stack);
    return [...playbook, ...stack, ...callerWords({ ...flags, config, allowEndpoints })];
  }
  const log = [
    ...flag('--emulator', flags.emulator),
    ...value('--eventlog', flags.eventlog),
    ...value('--config', config),
  ];
  if (verb === 'unlock') return log;
  const logs = [...log, ...flags.readEventlogs.flatMap((url) => ['--read-eventlog', url])];
  if (['why', 'log show', 'log verify'].includes(verb)) return logs;
  const step = flags.emulator ? undefined : project?.playbook.steps.find(({ endpoint }) => endpoint !== null);
  const [ofPlaybook = null] = originsOf(Object.values(step?.endpoint ?? {}));
  if (['forget', 'log owned'].includes(verb)) return [...logs, ...value('--endpoint', flags.endpoint ?? ofPlaybook)];
  // `--endpoint` would send the caller's own token to a playbook's endpoint, so the playbook is named instead.
  return [
    ...(verb === 'orphans' || (ofPlaybook !== null && verb !== 'doctor') ? playbook : []),
    ...logs,
    ...value('--endpoint', flags.endpoint),
    ...flags.allowEndpoints.flatMap((origin) => ['--allow-endpoint', origin]),
    ...value('--credential', flags.credential),
    ...value('--impersonate', flags.impersonate),
    ...value('--yc', flags.yc),
  ];
}

function originsOf(urls: readonly unknown[]): readonly string[] {
  return urls.flatMap((url) => (typeof url === 'string' && URL.canParse(url) ? [new URL(url).origin] : []));
}

/**
 * The command that applies a plan, without ` --confirm <digest>`. A saved plan is found by its digest alone. Otherwise
 * the playbook and its flags are repeated, with `--set` values left out if one of them may be a token.
 */
export function applyCommandFor(
  verb: 'apply' | 'adopt' | 'destroy',
  { flags, project, host }: ApplyContext,
  saved: boolean,
): string {
  const complete = hasTexts(project.source);
  // Only `apply` can run without a playbook.
  const found = verb === 'apply' && saved && complete && isFoundFrom(project.config.file, host.cwd);
  const words = found ? [] : playbookWords(flags, project.source, complete);
  return shellCommand(['infra', verb, ...words, ...callerWords(flags)]);
}

export interface ApplyContext {
  readonly flags: WorkflowFlags;
  readonly host: { readonly cwd: string };
  readonly project: { readonly source: PlanSource; readonly config: { readonly file: string | null } };
}

function playbookWords(flags: WorkflowFlags, source: PlanSource, complete: boolean): readonly string[] {
  return [
    ...pathWords(source),
    ...workloadWords(flags, complete),
    ...value('--stack', flags.stack),
    ...value('--reconcile', flags.reconcile),
    ...flags.targets.flatMap((target) => ['--target', target]),
    ...flags.excludes.flatMap((target) => ['--exclude', target]),
    ...flag('--allow-self-lockout', flags.allowSelfLockout),
    ...flag('--allow-used-services', flags.allowUsedServices),
    ...value('--take-over', flags.takeOver),
    ...flag('--include-found', flags.includeFound),
    ...flag(flags.prune ? '--prune' : '--no-prune', flags.prune !== undefined),
    ...flag('--no-rollback', !flags.rollback),
  ];
}

/** Flags that a stored plan never keeps, because only the caller may set them. */
function callerWords(flags: WorkflowFlags): readonly string[] {
  return [
    ...flag('--emulator', flags.emulator),
    ...value('--config', flags.config),
    ...value('--eventlog', flags.eventlog),
    ...flags.readEventlogs.flatMap((url) => ['--read-eventlog', url]),
    ...flag('--skip-invalid', flags.skipInvalid),
    ...value('--guard-org', flags.guardOrg),
    ...flags.allowEndpoints.flatMap((origin) => ['--allow-endpoint', origin]),
    ...value('--impersonate', flags.impersonate),
    ...value('--yc', flags.yc),
    ...flags.allowPaths.flatMap((path) => ['--allow-path', path]),
  ];
}

function workloadWords(flags: WorkflowFlags, complete: boolean): readonly string[] {
  return [
    ...flags.sets.flatMap((set) => ['--set', complete ? set : `${set.split('=', 1)[0] ?? ''}=...`]),
    ...value('--workload', flags.workload),
  ];
}

export function pathWords(source: PlanSource): readonly string[] {
  return source.files.map(({ path }) => pathWord(path));
}

export function pathWord(path: string): string {
  return path.startsWith('-') ? `./${path}` : path;
}

/** Whether infra.yaml is the one that is found from the current folder. */
function isFoundFrom(file: string | null, cwd: string): boolean {
  return file === null || `${cwd}${sep}`.startsWith(dirname(file) + sep);
}

function value(name: string, given: string | null): readonly string[] {
  return given === null ? [] : [name, given];
}

function flag(name: string, given: boolean): readonly string[] {
  return given ? [name] : [];
}
