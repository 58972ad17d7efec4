import { once, setMaxListeners } from 'node:events';
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { CONTROL_PREFIX, control } from './control-api.ts';
import { dispatch, errorAnswer } from './dispatch.ts';
import { arm, cannedAnswer, dueActions } from './faults.ts';
import { msUntilDone } from './operations.ts';
import type { EmulatorKnobs, EmulatorSeed, Fault, Principal, RecordedRequest } from './options.ts';
import { answerDelayMs } from './realistic/org-policies.ts';
import { logDelayMs } from './realistic/slow-audit-pages.ts';
import { recordOf } from './request-log.ts';
import { type Answer, type HttpRequest, htmlAnswer, readRequest, send, sendTruncated } from './wire/http.ts';
import { type Clock, SYSTEM_CLOCK } from './world/clock.ts';
import { keepInFile, keepInMemory } from './world/storage.ts';
import { World } from './world/world.ts';

export interface GoogleEmulatorOptions {
  /** 0 or absent: any free port. The host is always 127.0.0.1. */
  readonly port?: number;
  /** Keeps the state and shares it with other processes. Checked before each request, saved after each change. */
  readonly stateFile?: string;
  /** The initial state. An existing state file takes only missing organisations and billing accounts from it. */
  readonly seed?: EmulatorSeed;
  /** The delay before each API request is handled. */
  readonly latencyMs?: number;
  /** The number of polls that an operation needs to finish. Default: 1. With 0 it is done in the first response. */
  readonly operationPolls?: number;
  /**
   * In the realistic mode, a poll gets its response only when its operation has ended. This saves a test the other
   * polls.
   */
  readonly holdsPolls?: boolean;
  /** Caps every page of every list. */
  readonly pageSize?: number;
  readonly faults?: readonly Fault[];
  /** The principal of each bearer token. By default every token has all permissions. */
  readonly tokens?: Readonly<Record<string, Principal>>;
  readonly knobs?: EmulatorKnobs;
  /** Times, delays and the realistic mode's lags go by it. */
  readonly clock?: Clock;
}

export interface GoogleEmulator {
  /** `http://127.0.0.1:PORT`, without a slash at the end. */
  readonly url: string;
  readonly requests: readonly RecordedRequest[];
  /** The state, without the log of writes. */
  snapshot(): unknown;
  /** Returns a function that brings back the present state and knobs. It does not touch a state file. */
  savepoint(): () => void;
  close(): Promise<void>;
  addFault(fault: Fault): void;
  clearFaults(): void;
  resetRequests(): void;
}

/** As long as Google's, so that a pooled connection is not closed between two requests. */
const KEEP_ALIVE_MS = 240_000;
const TOO_LARGE = htmlAnswer(413, 'Request Entity Too Large', 'Your client issued a request that was too large.');

/** Throws StateFileError if the state file can't be used. */
export async function startGoogleEmulator(options: GoogleEmulatorOptions): Promise<GoogleEmulator> {
  const { seed = {}, knobs = {}, operationPolls = 1, latencyMs = 0, tokens, clock = SYSTEM_CLOCK } = options;
  const world = new World({ knobs, operationPolls, clock, forcedPageSize: options.pageSize });
  const storage =
    options.stateFile === undefined ? keepInMemory(world, seed) : keepInFile(world, seed, options.stateFile);
  const faults = (options.faults ?? []).map(arm);
  const requests: RecordedRequest[] = [];
  const closing = new AbortController();
  setMaxListeners(0, closing.signal);

  async function serve(incoming: IncomingMessage, response: ServerResponse): Promise<void> {
    const request = await readRequest(incoming);
    if (request === 'tooLarge') return send(response, TOO_LARGE);
    if (!request.path.startsWith(CONTROL_PREFIX)) return serveApi(request, response);
    const answer = exchange(request, () => control(request, { world, faults, requests, seed }));
    send(response, answer);
  }

  async function serveApi(request: HttpRequest, response: ServerResponse): Promise<void> {
    // No response of Google's tells when a new key works, so a client would otherwise wait for that.
    if (!world.knobs.realistic) response.setHeader('X-Emulator-Effects', 'instant');
    const record = recordOf(request);
    requests.push(record);
    const due = dueActions(faults, request);
    await wait(due.reduce((sum, action) => sum + (action.kind === 'delay' ? action.delayMs : 0), latencyMs));
    if (options.holdsPolls === true) await wait(msUntilDone(world, request.path));
    const action = due.find(({ kind }) => kind !== 'delay');
    if (action?.kind === 'hang') return;
    if (action?.kind === 'reset') return void response.destroy();
    const lroError = action?.kind === 'lroError' ? action.error : undefined;
    const lroErrorAfter = action?.kind === 'lroErrorAfter' ? action.error : undefined;
    const handle = () => dispatch(request, { world, tokens, lroError, lroErrorAfter });
    const answer = action?.kind === 'respond' ? cannedAnswer(action) : exchange(request, handle);
    await wait(answerDelayMs(world, request, answer) + logDelayMs(world, request, answer));
    if (action?.kind === 'hangAfter') return;
    if (action?.kind === 'resetAfter') return void response.destroy();
    record.status = answer.status;
    if (action?.kind === 'truncate') sendTruncated(response, answer);
    else send(response, answer);
  }

  /** Saves the state before responding, so that a confirmed change survives a kill. */
  function exchange(request: HttpRequest, handle: () => Answer): Answer {
    try {
      return storage.exchange(request, handle);
    } catch (error) {
      return errorAnswer(request, error);
    }
  }

  async function wait(milliseconds: number): Promise<void> {
    if (milliseconds > 0) await clock.sleep(milliseconds, closing.signal);
  }

  // `serve` rejects when the client disconnects, or the emulator closes, before the response.
  const server = createServer((request, response) => void serve(request, response).catch(() => response.destroy()));
  server.keepAliveTimeout = KEEP_ALIVE_MS;
  await once(server.listen(options.port ?? 0, '127.0.0.1'), 'listening');
  // A failed accept must not end the process.
  server.on('error', () => undefined);

  return {
    url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`,
    requests,
    snapshot: () => structuredClone({ ...world.state, writes: {} }),
    savepoint: () => world.savepoint(),
    addFault: (fault) => faults.push(arm(fault)),
    clearFaults: () => faults.splice(0),
    resetRequests: () => requests.splice(0),
    close() {
      closing.abort();
      const closed = new Promise<void>((resolve) => server.close(() => resolve()));
      server.closeAllConnections();
      storage.close();
      return closed;
    },
  };
}
