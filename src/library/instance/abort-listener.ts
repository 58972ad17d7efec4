import { failure } from '../../core/diagnostics.ts';
import type { Caller } from '../caller.ts';

/** Makes a program's `signal` act as the first Ctrl-C does on the command line. Throws DiagnosticError (INTERRUPTED). */
export class AbortListener {
  /** Takes the listeners. On a signal that eleven calls share, they would make Node print a warning. */
  readonly #follower: AbortSignal;
  readonly #disposers: (() => void)[] = [];
  #mayHaveWritten = false;

  constructor(signal = new AbortController().signal) {
    this.#follower = AbortSignal.any([signal]);
    this.requireWholeResult();
  }

  readonly listen: Caller['listenForInterrupts'] = (settles) => {
    this.requireWholeResult();
    this.#mayHaveWritten ||= settles;
    const [stop, abort] = [new AbortController(), new AbortController()];
    const interrupt = (): void => {
      stop.abort();
      // A write that is abandoned would be uncertain. A read leaves nothing to settle.
      if (!settles) abort.abort();
    };
    this.#follower.addEventListener('abort', interrupt, { once: true });
    const dispose = (): void => this.#follower.removeEventListener('abort', interrupt);
    this.#disposers.push(dispose);
    return {
      stop: stop.signal,
      abort: abort.signal,
      received: () => (stop.signal.aborted ? 'SIGINT' : null),
      dispose,
    };
  };

  dispose(): void {
    for (const dispose of this.#disposers) dispose();
  }

  /** Half a plan or half a drift check is no result. The report of an apply is one: it says which steps were done. */
  requireWholeResult(): void {
    if (this.#follower.aborted && !this.#mayHaveWritten)
      throw failure('INTERRUPTED', 'The call was aborted by its signal. Nothing was changed.');
  }
}
