interface Entry<Answer> {
  readonly answer: Promise<Answer>;
  isTaken: boolean;
  readonly onTaken?: () => void;
}

/**
 * The raw responses that a session shares with its reader ahead, by request. That reader has caches of its own, so the
 * session learns nothing of a response until it asks the very same request.
 */
export class EarlyAnswers<Answer> {
  readonly #entries = new Map<string, Entry<Answer>>();
  readonly #dropping = new AbortController();

  /**
   * For the reader ahead. `send` must give up once its signal has aborted, which it may have already. `taken` resolves
   * once the session waits for the answer.
   */
  ask(request: string, send: (dropped: AbortSignal, taken: Promise<void>) => Promise<Answer>): Promise<Answer> {
    const known = this.#entries.get(request);
    if (known !== undefined) return known.answer;
    let onTaken = () => {};
    const taken = new Promise<void>((resolve) => {
      onTaken = resolve;
    });
    return this.#keep(request, { answer: send(this.#dropping.signal, taken), isTaken: false, onTaken });
  }

  /** For the session. An early answer serves it once: a request that it repeats is sent again. */
  async take(request: string, send: () => Promise<Answer>): Promise<Answer> {
    const early = this.#entries.get(request);
    if (early === undefined || early.isTaken) return await this.#keep(request, { answer: send(), isTaken: true });
    early.isTaken = true;
    early.onTaken?.();
    const answer = await early.answer;
    // The drop may have cut that request short.
    return this.#dropping.signal.aborted ? await send() : answer;
  }

  drop(): void {
    this.#dropping.abort();
    this.#entries.clear();
  }

  #keep(request: string, entry: Entry<Answer>): Promise<Answer> {
    if (!this.#dropping.signal.aborted) this.#entries.set(request, entry);
    return entry.answer;
  }
}
