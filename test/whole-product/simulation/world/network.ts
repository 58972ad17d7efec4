// `npm run simulate` bundles this file in place of undici's agent, so no request leaves the process.
import { Readable } from 'node:stream';
import { setImmediate as nextTurn } from 'node:timers/promises';
import type { Answer } from '../../../../src/emulator/google/wire/http.ts';
import type { HttpCall } from './google.ts';

interface Handler {
  onRequestStart(controller: { abort(): void }): void;
  onResponseStart(controller: null, status: number, headers: object): void;
  onResponseData(controller: null, chunk: Buffer): void;
  onResponseEnd(): void;
  onResponseError(controller: null, error: Error): void;
}

interface Sent extends Omit<HttpCall, 'body'> {
  readonly origin: string;
  /** An upload comes as a stream. */
  readonly body: HttpCall['body'] | Readable;
}

/** Resolves with null if the answer is lost. */
type Responder = (call: HttpCall) => Promise<Answer | null>;

let carry: Responder = () => Promise.resolve(null);

/** Returns the undo, which connects a command that waits for this one to end. */
export function connectNetwork(responder: Responder): () => void {
  const former = carry;
  carry = responder;
  return () => {
    carry = former;
  };
}

/** A command may yield a few times between an answer and its next request. */
const TURNS_TO_SEND = 20;

/** Await it before another command connects, or that one's responder would get those requests. */
export async function letRequestsLeave(): Promise<void> {
  for (let turn = 0; turn < TURNS_TO_SEND; turn += 1) await nextTurn();
}

async function deliver({ origin, body, ...call }: Sent): Promise<Answer | null> {
  const headers = Object.fromEntries(Object.entries(call.headers).map(([key, value]) => [key.toLowerCase(), value]));
  const whole = body instanceof Readable ? Buffer.concat(await body.toArray()) : body;
  return await carry({ ...call, body: whole, headers: { ...headers, host: new URL(origin).host } });
}

// biome-ignore lint/style/noDefaultExport: undici's agent is one.
export default class Agent {
  dispatch(sent: Sent, handler: Handler): void {
    handler.onRequestStart({ abort: () => undefined });
    void deliver(sent).then((answer) => {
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
