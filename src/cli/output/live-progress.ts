import type { EngineEvent } from '../../core/documents/events.ts';
import { type Activity, FRAME_MS } from '../../views/human/activity.ts';
import { FinishedParts, finishedBy } from '../../views/human/finished-parts.ts';
import { progressLine } from '../../views/human/progress.ts';
import { finishedLines } from '../../views/human/sections.ts';
import { fitted } from '../../views/human/wrap-lines.ts';
import { outcomeClass } from '../../views/model/plan/outcome.ts';
import { applyTitle, finishedEntry, withoutSteps } from '../../views/model/verbs/apply.ts';
import { block, escapeText, visibleWidth } from '../../views/text.ts';
import type { Invocation } from '../command.ts';
import { type Host, hostWith, type OutputStream, styleOf } from '../host/host.ts';
import { openStderrLog, type Progress } from './stderr-log.ts';

/** A quicker run draws nothing, and so does not flicker. */
const FIRST_FRAME_MS = 300;
const MOST_ROWS = 12;

/** Progress on a terminal: finished steps scroll past, and the running ones are redrawn below them. */
export async function liveProgress(
  { host: outer, flags, operands }: Invocation,
  command: string,
  activity: Activity,
): Promise<Progress> {
  const terminal = outer.stderr;
  const style = () => styleOf(terminal, outer.env, flags);
  // The cursor can't go back to lines that have scrolled out of the window.
  const rows = () => Math.max(1, Math.min(MOST_ROWS, (terminal.rows || MOST_ROWS + 1) - 1));
  const area = new LiveArea(terminal, () => activity.liveLines(outer.now(), style(), rows()));
  const host = hostSharing(outer, area);
  const log = await openStderrLog(host, flags);
  const finished = new Set<string>();
  let title = '';
  let hasTitle = false;

  const showTitle = (): void => {
    if (!hasTitle) host.stderr.write(fitted(block([title]), style()));
    hasTitle = true;
  };
  // Under `-v`, each part has its own row at once.
  const parts = flags.verbose ? null : new FinishedParts(activity.nameOf);
  const scrollPast = (event: EngineEvent): void => {
    const steps = parts?.after(event) ?? finishedBy(event);
    if (steps.length === 0) return;
    const options = { ...style(), verbose: false, showReads: false };
    showTitle();
    for (const { address } of steps) finished.add(escapeText(address));
    const nameOf = flags.verbose ? escapeText : activity.nameOf;
    const entries = steps.map((step) => ({ ...finishedEntry(step, flags.verbose), name: nameOf(step.address) }));
    host.stderr.write(fitted(block(finishedLines(entries, parts?.names, options)), options));
  };
  area.start();
  return {
    host,
    log,
    show: (event) => {
      activity.observe(event, host.now());
      if (event.type === 'plan_summary' && event.run !== undefined)
        title = applyTitle(command, event.run, { namesPlaybooks: operands.length > 0 });
      scrollPast(event);
      // A failure is told at once. Its cause follows in the report.
      const isFailure =
        event.type === 'step_outcome' && event.step.duration_ms > 0 && outcomeClass(event.step) !== 'done';
      if (isFailure) showTitle();
      const line =
        isFailure || (flags.verbose && event.type === 'operation') ? progressLine(event, flags, activity.nameOf) : null;
      if (line !== null) log.progress(event, line);
    },
    awaitAuthors: (change) => activity.awaitAuthors(change),
    unseen: (view) => {
      if (!hasTitle) return view;
      host.stderr.write('\n');
      return withoutSteps(view, finished);
    },
    stop: () => area.stop(),
  };
}

/** Lines at the bottom of a terminal that are redrawn in place. The cursor stays visible, so a kill leaves no harm. */
class LiveArea {
  readonly #terminal: OutputStream;
  readonly #lines: () => readonly string[];
  #drawn: readonly string[] = [];
  #timer: NodeJS.Timeout | undefined;

  constructor(terminal: OutputStream, lines: () => readonly string[]) {
    this.#terminal = terminal;
    this.#lines = lines;
  }

  start(delayMs = FIRST_FRAME_MS): void {
    this.#timer = setTimeout(() => {
      this.#draw(this.#lines());
      this.start(FRAME_MS);
    }, delayMs).unref();
  }

  stop(): void {
    clearTimeout(this.#timer);
    this.erase();
  }

  /** The next frame draws the lines again. */
  erase(): void {
    this.#draw([]);
  }

  #draw(lines: readonly string[]): void {
    // A window that has become narrower wraps the old lines.
    const columns = this.#terminal.columns || Infinity;
    const height = this.#drawn.reduce((sum, line) => sum + Math.max(1, Math.ceil(visibleWidth(line) / columns)), 0);
    const erasure = height === 0 ? '' : `\r\u001b[${height}A\u001b[J`;
    this.#terminal.write(erasure + block(lines));
    this.#drawn = lines;
  }
}

/** A host that takes the live lines away before it prints, asks or quits. */
function hostSharing(host: Host, area: LiveArea): Host {
  const shared = (stream: OutputStream): OutputStream => ({
    isTTY: stream.isTTY,
    get columns() {
      return stream.columns;
    },
    write: (text) => {
      area.erase();
      stream.write(text);
    },
  });
  return hostWith(host, {
    stdout: shared(host.stdout),
    stderr: shared(host.stderr),
    ask: (question, signal) => {
      area.stop();
      return host.ask(question, signal).finally(() => area.start());
    },
    quit: (code) => {
      area.stop();
      host.quit(code);
    },
  });
}
