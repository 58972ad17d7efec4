// `npm run simulate` bundles this file in place of undici's agent, so no request leaves the process.
import type { Answer } from '../../../src/emulator/google/wire/http.ts';
import type { HttpCall } from './google.ts';

interface Handler {
  onRequestStart(controller: { abort(): void }): void;
  onResponseStart(controller: null, status: number, headers: object): void;
  onResponseData(controller: null, chunk: Buffer): void;
  onResponseEnd(): void;
  onResponseError(controller: null, error: Error): void;
}

/** Resolves with null if the answer is lost. */
type Carrier = (call: HttpCall) => Promise<Answer | null>;

let carry: Carrier = () => Promise.resolve(null);

/** Returns the undo, which connects a command that waits for this one to end. */
export function connectNetwork(carrier: Carrier): () => void {
  const former = carry;
  carry = carrier;
  return () => {
    carry = former;
  };
}

// biome-ignore lint/style/noDefaultExport: undici's agent is one.
export default class Agent {
  dispatch({ origin, ...call }: HttpCall & { readonly origin: string }, handler: Handler): void {
    handler.onRequestStart({ abort: () => undefined });
    const headers = Object.fromEntries(Object.entries(call.headers).map(([key, value]) => [key.toLowerCase(), value]));
    void carry({ ...call, headers: { ...headers, host: new URL(origin).host } }).then((answer) => {
      if (answer === null) return handler.onResponseError(null, Object.assign(new Error(), { code: 'ECONNRESET' }));
      handler.onResponseStart(null, answer.status, { 'content-type': answer.contentType });
      handler.onResponseData(null, Buffer.from(answer.body));
      handler.onResponseEnd();
    });
  }

  destroy(): Promise<void> {
    return Promise.resolve();
  }
}
