import type { Interrupts } from '../../library/caller.ts';
import { EXIT, type SignalName } from '../../library/exit-codes.ts';
import { fitted } from '../../views/human/wrap-lines.ts';
import { type Host, styleOf } from './host.ts';

/** How long a run may continue after the second interrupt. */
const GRACE_MS = 10_000;

/**
 * The first SIGINT or SIGTERM stops new work, the second aborts requests, the third quits. Without `awaitsSteps`, the
 * first one quits. `waitingFor` lists the running steps.
 */
export function listenForInterrupts(
  host: Host,
  awaitsSteps: boolean,
  waitingFor = (): readonly string[] => [],
): Interrupts {
  const stop = new AbortController();
  const abort = new AbortController();
  let first: SignalName | null = null;
  let timer: NodeJS.Timeout | undefined;
  const quit = (): void => host.quit(first === 'SIGTERM' ? EXIT.sigterm : EXIT.sigint);
  const say = (line: string): void => {
    // A terminal has echoed `^C`.
    const start = host.stderr.isTTY ? '\n' : '';
    host.stderr.write(`${start}${fitted(line, styleOf(host.stderr, host.env, { color: false }))}\n`);
  };
  const giveUp = (): void => {
    abort.abort();
    timer = setTimeout(quit, GRACE_MS);
    timer.unref();
  };
  const stopListening = host.onSignal((signal) => {
    if (abort.signal.aborted) return quit();
    if (first !== null) {
      say('Interrupted again: requests in flight are recorded as uncertain.');
      return giveUp();
    }
    first = signal;
    stop.abort();
    if (!awaitsSteps) return quit();
    say(firstMessage(waitingFor()));
  });
  return {
    stop: stop.signal,
    abort: abort.signal,
    received: () => first,
    dispose: () => {
      stopListening();
      clearTimeout(timer);
    },
  };
}

function firstMessage(waiting: readonly string[]): string {
  const again = 'Interrupt again to give up on it.';
  if (waiting.length === 0) return 'Interrupted: nothing new starts. Interrupt again to give up on the run.';
  const shown = waiting.slice(0, 5).join(', ');
  const more = waiting.length > 5 ? ` and ${waiting.length - 5} more` : '';
  return `Interrupted: nothing new starts; waiting for ${shown}${more}. ${again}`;
}
