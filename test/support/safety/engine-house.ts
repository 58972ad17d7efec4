import { createHash } from 'node:crypto';
import { mkdtemp, readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { vi } from 'vitest';
import { type Diagnostic, DiagnosticError } from '../../../src/core/diagnostics.ts';
import type { Difference } from '../../../src/core/documents/events.ts';
import type { ApplyReport } from '../../../src/core/documents/plan.ts';
import type { Playbook } from '../../../src/core/steps/step.ts';
import { once } from '../../../src/core/values/value.ts';
import {
  type GoogleEmulator,
  type GoogleEmulatorOptions,
  startGoogleEmulator,
} from '../../../src/emulator/google/server.ts';
import { SYSTEM_CLOCK } from '../../../src/emulator/google/world/clock.ts';
import { type JsonlLog, openJsonlLog } from '../../../src/eventlog/file/jsonl-file.ts';
import type { Limits } from '../../../src/http/client.ts';
import {
  DEFAULT_OPTIONS,
  type EnginePorts,
  type PlanRequest,
  type PlanResult,
} from '../../../src/plan/engine-ports.ts';
import { googleCatalogue } from '../../../src/providers/google/catalogue.ts';
import { createGoogleProvider } from '../../../src/providers/google/provider/provider.ts';
import { fixedToken } from '../../../src/providers/google/transport/auth.ts';
import { createGoogleClient } from '../../../src/providers/google/transport/http-client.ts';
import type { Timing } from '../../../src/providers/google/transport/timing.ts';
import type { OpenedProvider } from '../../../src/providers/lifecycle-provider.ts';
import { applyPlaybook } from '../../../src/verbs/apply.ts';
import { planPlaybook } from '../../../src/verbs/plan.ts';
import { settingsOf } from '../in-memory/house.ts';
import { loadPlaybook, loadRequest } from '../load-request.ts';
import { FOUNDATION_SEED, foundationPlaybook } from './foundation.ts';

/** Only a name: the client is given the emulator's own address. */
const ENDPOINT = 'http://127.0.0.1:1';
const playbookOf = once(load);

const START = Date.parse('2026-01-01T00:00:00Z');
/** The clock stands still while a house is open. Programs that a test starts afterwards have the real time. */
let openHouses = 0;
const CATALOGUES = new Map([['google', googleCatalogue]]);

/** Sleeps take no time; the clock advances by them. */
function hurriedTiming(): Timing {
  let now = 0;
  return {
    now: () => now,
    sleep: (ms) => {
      now += ms;
      return Promise.resolve();
    },
    random: () => 0.5,
  };
}

/** The same seed gives the same values, so that equal runs write equal logs. */
function seededHex(seed: number): EnginePorts['randomHex'] {
  let draws = 0;
  return (bytes) => createHash('shake256', { outputLength: bytes }).update(`${seed} ${draws++}`).digest('hex');
}

/** How a plan or an apply ended. */
export type Ended =
  | { readonly kind: 'applied'; readonly report: ApplyReport }
  | {
      readonly kind: 'refused';
      readonly diagnostics: readonly Diagnostic[];
      readonly differences: readonly Difference[];
    };

export interface HouseOptions extends GoogleEmulatorOptions {
  /** Milliseconds that the engine's clock advances per reading. Above 5000, every write needs a refresh. */
  readonly clockStepMs?: number;
  /** After so many polls an operation is left to the next run. */
  readonly maxPolls?: number;
  /** A plan to reuse. Every house starts with the same cloud, so one plan fits all. */
  readonly reviewed?: PlanResult;
}

/** The engine, the real Google provider, a real log in a file and the emulator, with retries that take no time. */
export class EngineHouse {
  readonly emulator: GoogleEmulator;
  readonly folder: string;
  readonly logFile: string;
  readonly log: JsonlLog;
  readonly playbook: Playbook;
  readonly #plans = new Map<string, PlanResult>();
  readonly #options: HouseOptions;
  #clock = START;
  #runs = 0;

  private constructor(emulator: GoogleEmulator, folder: string, playbook: Playbook, options: HouseOptions) {
    this.emulator = emulator;
    this.folder = folder;
    this.playbook = playbook;
    this.#options = options;
    this.logFile = join(folder, 'eventlog.jsonl');
    this.log = this.#openLog();
    const digest = options.reviewed?.plan.digest;
    if (options.reviewed !== undefined && digest != null) this.#plans.set(digest, options.reviewed);
  }

  static async open(options: HouseOptions = {}): Promise<EngineHouse> {
    const limit = options.maxPolls === undefined ? '' : `, max_attempts: ${options.maxPolls}`;
    const playbook = await playbookOf(foundationPlaybook(ENDPOINT).replace('interval_ms: 1', `$&${limit}`));
    // Whose a resource is after a lost response depends on its creation time, so all parties must agree on the time.
    vi.setSystemTime(START);
    openHouses += 1;
    const clock = { ...SYSTEM_CLOCK, now: () => START };
    const emulator = await startGoogleEmulator({ seed: FOUNDATION_SEED, clock, ...options });
    const folder = await mkdtemp(join(tmpdir(), 'infra-safety-'));
    return new EngineHouse(emulator, folder, playbook, options);
  }

  async close(): Promise<void> {
    openHouses -= 1;
    if (openHouses === 0) vi.useRealTimers();
    await this.emulator.close();
    await rm(this.folder, { recursive: true, force: true });
  }

  async plan(): Promise<PlanResult> {
    const result = await this.#run((ports, request) => planPlaybook(ports, request));
    if (result.plan.digest !== null) this.#plans.set(result.plan.digest, result);
    return result;
  }

  async apply(confirm: string, limits: Partial<Limits> = {}): Promise<Ended> {
    try {
      return await this.#run(
        (ports, request) =>
          applyPlaybook(ports, {
            ...request,
            verb: 'apply',
            confirm,
            reviewed: this.#plans.get(confirm) ?? null,
            keepPlan: async (plan) => void this.#plans.set(confirm, plan),
          }),
        limits,
      );
    } catch (error) {
      if (!(error instanceof DiagnosticError)) throw error;
      return { kind: 'refused', diagnostics: error.diagnostics, differences: [] };
    }
  }

  async rows(): Promise<readonly Row[]> {
    const text = await readFile(this.logFile, 'utf8').catch(() => '');
    return text
      .split('\n')
      .filter((line) => line !== '')
      .map((line) => JSON.parse(line) as Row);
  }

  /** All that the next run can find of the earlier ones: the cloud, the log and the stored plans. */
  async leftovers(): Promise<string> {
    return JSON.stringify([this.emulator.snapshot(), await this.rows(), [...this.#plans]]);
  }

  /** Simulates a new process: each run gets its own client, session and log. */
  async #run<T>(
    body: (ports: EnginePorts, request: PlanRequest) => Promise<T>,
    limits: Partial<Limits> = {},
  ): Promise<T> {
    const { url } = this.emulator;
    const timing = hurriedTiming();
    const client = createGoogleClient({
      endpoints: { crm: `${url}/v3`, billing: `${url}/v1`, serviceusage: `${url}/v1` },
      credential: fixedToken('anywhere', 'test', 'token-of-the-test'),
      quotaProject: null,
      userAgent: 'infra/test',
      timing,
      limits,
    });
    const opened: OpenedProvider = { kind: 'open', provider: createGoogleProvider(client, { timing }) };
    const ports: EnginePorts = {
      catalogues: CATALOGUES,
      pool: { open: () => Promise.resolve(opened), close: () => client.close() },
      log: this.#openLog(),
      clock: {
        now: () => {
          this.#clock += this.#options.clockStepMs ?? 1;
          return this.#clock;
        },
      },
      randomHex: seededHex(this.#runs++),
      emit: () => undefined,
    };
    try {
      return await body(ports, {
        verb: 'plan',
        playbook: this.playbook,
        options: DEFAULT_OPTIONS,
        settings: settingsOf({ parallelism: 1 }),
      });
    } finally {
      await client.close();
    }
  }

  #openLog(): JsonlLog {
    return openJsonlLog({
      path: this.logFile,
      infraFolder: null,
      actor: settingsOf().actor,
      now: () => new Date(START),
    });
  }
}

/** A row of the log, as far as the safety suites look into it. */
interface Row {
  readonly global_sequence: number;
  readonly type: string;
  readonly intent_sequence?: number;
  readonly status?: string;
  readonly address?: string;
  readonly urn?: string;
  readonly provider_fact?: {
    readonly urn: string;
    readonly outcome: string;
    readonly step?: string;
    readonly resource_id?: string;
  };
  readonly prev: string;
  readonly hash: string;
}

async function load(text: string): Promise<Playbook> {
  const { playbook, diagnostics } = await loadPlaybook(loadRequest('foundation.yaml', text, CATALOGUES));
  if (playbook === null) throw new Error(`the fixture does not load: ${JSON.stringify(diagnostics)}`);
  return playbook;
}
