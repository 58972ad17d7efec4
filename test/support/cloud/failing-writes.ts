import { createHash } from 'node:crypto';
import type { FaultAction, RecordedRequest } from '../../../src/emulator/google/options.ts';
import { type Cloud, isWrite } from './google.ts';

const ERROR = { code: 9, message: 'The test fails this write once.' };
const REFUSAL: FaultAction = {
  kind: 'respond',
  status: 400,
  body: { error: { code: 400, status: 'FAILED_PRECONDITION', message: ERROR.message } },
};
const WAYS: readonly FaultAction[] = [
  REFUSAL,
  { kind: 'lroError', error: ERROR },
  { kind: 'lroErrorAfter', error: ERROR },
];
const PASS: FaultAction = { kind: 'delay', delayMs: 0 };

/** The other writes of the service fixtures are answered at once, so they can only be refused. */
const HAS_OPERATION = /^\/compute\/|^\/v3\/projects$|\/(services|instances|clusters)\b(?!.*Policy$)/;
/** These differ between two attempts at one write. */
const CHANGING = /^(etag|\w*[fF]ingerprint|settingsVersion|requestId|payload|password)$/;

/** Fails the first attempt at each write. Seeds that follow each other fail a write in each of the three ways. */
export class FailingWrites {
  /** `METHOD path` of each failed write, in order. */
  readonly failed: string[] = [];
  readonly #seen = new Set<string>();
  readonly #seed: number;

  /** `onWrite` sees each attempt before the cloud does. */
  constructor({ emulator }: Cloud, seed: number, onWrite: (request: RecordedRequest) => void) {
    this.#seed = seed;
    const next = () => {
      const request = emulator.requests.at(-1);
      if (request === undefined || !isWrite(`${request.method} ${request.path}`) || request.path.endsWith('/wait'))
        return PASS;
      onWrite(request);
      return this.#actionFor(request);
    };
    emulator.addFault({
      get action() {
        return next();
      },
    });
  }

  #actionFor({ method, path, query, body }: RecordedRequest): FaultAction {
    const key = JSON.stringify([method, path, query, body], (name, value) => (CHANGING.test(name) ? undefined : value));
    if (this.#seen.has(key)) return PASS;
    this.#seen.add(key);
    this.failed.push(`${method} ${path}`);
    const way = (createHash('sha256').update(`${method} ${path}`).digest().readUInt8() + this.#seed) % WAYS.length;
    return (HAS_OPERATION.test(path) && WAYS[way]) || REFUSAL;
  }
}
