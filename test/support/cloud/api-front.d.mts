import type { IncomingMessage } from 'node:http';

export interface FrontOptions {
  readonly latencyMs: number;
  readonly sleep?: (ms: number) => Promise<void>;
  /** Asked when a write arrives. `api` is the first word of its host. */
  readonly allows?: (api: string) => boolean;
  /** Of a refusal. A 403 has the reason `rateLimitExceeded`. */
  readonly status?: 429 | 403;
  readonly headers?: Readonly<Record<string, string>>;
  readonly onRequest?: (request: IncomingMessage, body: Buffer) => void;
}

export interface FrontCall {
  readonly api: string;
  /** Empty if the address names no project. */
  readonly project: string;
  readonly isWrite: boolean;
  readonly isRefused: boolean;
  /** When the call arrived, itself included. */
  readonly writesInFlight: { readonly all: number; readonly ofApi: number; readonly inProject: number };
}

export interface Front {
  readonly url: string;
  readonly calls: FrontCall[];
  close(): Promise<void>;
}

export function startFront(target: string, options: FrontOptions): Promise<Front>;

/** Each returns a function that says whether one more write is allowed now. */
export function tokenBucket(perSecond: number, now: () => number): () => boolean;
export function fixedWindow(perSecond: number, now: () => number): () => boolean;
