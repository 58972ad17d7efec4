import type { EngineEvent } from '../../core/documents/events.ts';
import { Activity } from '../../views/human/activity.ts';
import { FinishedParts, finishedBy } from '../../views/human/finished-parts.ts';
import { finishedPartLines, isRoutine, progressLine } from '../../views/human/progress.ts';
import { outcomeClass } from '../../views/model/plan/outcome.ts';
import type { Invocation } from '../command.ts';
import { type Host, hostWith } from '../host/host.ts';
import { openStderrLog, type Progress } from './stderr-log.ts';

/** The silence before a heartbeat doubles with each one. The longest is well below what CI runners allow. */
const SILENCE_MS = { first: 10_000, longest: 120_000 };
const QUICK_STEP_MS = 1000;

/** Live lines need a terminal that nothing else writes to. `isStreaming`: stdout gets lines while the command runs. */
export async function openProgress(invocation: Invocation, command: string, isStreaming: boolean): Promise<Progress> {
  const { host, flags } = invocation;
  const activity = new Activity(command, host.now(), flags.verbose);
  const readsTerminal = command === 'console';
  const hasScreen = host.stderr.isTTY && host.env['TERM'] !== 'dumb' && flags.logFormat === 'pretty';
  if (hasScreen && !flags.quiet && !isStreaming && !readsTerminal)
    return (await import('./live-progress.ts')).liveProgress(invocation, command, activity);

  const log = await openStderrLog(host, flags);
  const isShort = flags.logFormat === 'pretty' && !flags.verbose && !isStreaming;
  let isWaitingForUser = readsTerminal;
  const beatAfter = (silence: number): NodeJS.Timeout =>
    setTimeout(() => {
      if (!isWaitingForUser) log.note(activity.heartbeat(host.now()));
      heartbeat = beatAfter(isWaitingForUser ? silence : Math.min(2 * silence, SILENCE_MS.longest));
    }, silence).unref();
  let heartbeat = beatAfter(SILENCE_MS.first);
  const ask: Host['ask'] = (question, signal) => {
    isWaitingForUser = true;
    return host.ask(question, signal).finally(() => {
      isWaitingForUser = false;
    });
  };
  const parts = isShort && flags.format === 'human' ? new FinishedParts(activity.nameOf) : null;
  const tell = (event: EngineEvent, line: string | null): void => {
    if (line === null || (isShort && isRoutine(event))) return;
    if (isShort && flags.format === 'human' && isLeftToReport(event, host)) return;
    log.progress(event, event.type === 'step_outcome' ? line + activity.tally : line);
    heartbeat.refresh();
  };
  return {
    host: hostWith(host, { ask }),
    log,
    show: (event) => {
      activity.observe(event, host.now());
      for (const { step, line } of finishedPartLines(parts?.after(event) ?? [], activity.nameOf))
        tell({ type: 'step_outcome', step }, line);
      if (parts === null || finishedBy(event).length === 0) tell(event, progressLine(event, flags, activity.nameOf));
    },
    awaitAuthors: (change) => {
      activity.awaitAuthors(change);
      if (change > 0) log.note(`${activity.title}…`);
    },
    unseen: (view) => view,
    stop: () => clearTimeout(heartbeat),
  };
}

/** The report has a title and a line for each step, and the heartbeat names those that run long. */
function isLeftToReport(event: EngineEvent, host: Host): boolean {
  if (event.type !== 'step_outcome') return event.type === 'plan_start' || event.type === 'step_start';
  return (
    host.areStreamsMerged === true && outcomeClass(event.step) === 'done' && event.step.duration_ms < QUICK_STEP_MS
  );
}
