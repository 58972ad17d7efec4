/** A request that was sent ahead, and may prove needless. */
export interface EarlyRequest {
  /** Nobody needs the answer any more. It may have aborted already. */
  readonly dropped: AbortSignal;
  /** Resolves once the session waits for the answer, or all answers are dropped. */
  readonly decided: Promise<void>;
  isTaken(): boolean;
}

interface Entry<Answer> {
  readonly answer: Promise<Answer>;
  isTaken: boolean;
  readonly decide?: () => void;
}

/**
 * The raw responses that a session shares with its reader ahead, by request. That reader has caches of its own, so the
 * session learns nothing of a response until it asks the very same request.
 */
export class EarlyAnswers<Answer> {
  readonly #entries = new Map<string, Entry<Answer>>();
  readonly #dropping = new AbortController();

  /** For the reader ahead. `send` must give up once the request is dropped. */
  ask(request: string, send: (early: EarlyRequest) => Promise<Answer>): Promise<Answer> {
    const known = this.#entries.get(request);
    if (known !== undefined) return known.answer;
    const { promise: decided, resolve: decide } = Promise.withResolvers<void>();
    const isTaken = () => this.#entries.get(request)?.isTaken === true;
    const answer = send({ dropped: this.#dropping.signal, decided, isTaken });
    return this.#keep(request, { answer, isTaken: false, decide });
  }

  /** For the session. An early answer serves it once: a request that it repeats is sent again. */
  async take(request: string, send: () => Promise<Answer>): Promise<Answer> {
    const early = this.#entries.get(request);
    if (early === undefined || early.isTaken) return await this.#keep(request, { answer: send(), isTaken: true });
    early.isTaken = true;
    early.decide?.();
    const answer = await early.answer;
    // The drop may have cut that request short.
    return this.#dropping.signal.aborted ? await send() : answer;
  }

  drop(): void {
    this.#dropping.abort();
    for (const { decide } of this.#entries.values()) decide?.();
    this.#entries.clear();
  }

  #keep(request: string, entry: Entry<Answer>): Promise<Answer> {
    if (!this.#dropping.signal.aborted) this.#entries.set(request, entry);
    return entry.answer;
  }
}
