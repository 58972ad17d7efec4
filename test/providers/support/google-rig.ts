import type { ValueObject } from '../../../src/core/values/value.ts';
import type { EmulatorSeed, Fault, FaultAction } from '../../../src/emulator/google/options.ts';
import { type GoogleEmulator, startGoogleEmulator } from '../../../src/emulator/google/server.ts';
import { googleCatalogue } from '../../../src/providers/google/catalogue.ts';
import { createGoogleProvider } from '../../../src/providers/google/provider/provider.ts';
import { fixedToken } from '../../../src/providers/google/transport/auth.ts';
import type { GoogleClient } from '../../../src/providers/google/transport/client.ts';
import { createGoogleClient } from '../../../src/providers/google/transport/http-client.ts';
import type { Timing } from '../../../src/providers/google/transport/timing.ts';
import type { LifecycleProvider } from '../../../src/providers/lifecycle-provider.ts';
import { isWrite } from '../../support/cloud/google.ts';
import { type StepMaker, type StepOverrides, stepOf } from '../../support/in-memory/playbooks.ts';

export const ORG = 'organizations/100';
export const ACCOUNTS = [
  'billingAccounts/0A1B2C-3D4E5F-6A7B8C',
  'billingAccounts/1A1B2C-3D4E5F-6A7B8C',
  'billingAccounts/2A1B2C-3D4E5F-6A7B8C',
] as const;
const SEED: EmulatorSeed = {
  organizations: [{ id: '100', displayName: 'acme.example' }],
  billingAccounts: ACCOUNTS.map((name) => ({ id: name.slice('billingAccounts/'.length), parent: ORG })),
  folders: [
    { id: '200', displayName: 'there', parent: ORG },
    { id: '300', displayName: 'elsewhere', parent: ORG },
  ],
  projects: [{ projectId: 'acme-base', parent: ORG }],
};
const TOKENS = {
  all: { name: 'user:all@example.com', permissions: '*' },
  none: { name: 'user:none@example.com', permissions: [] },
} as const;
const AGENT = 'infra/test';

export const refusal = (code: number, message: string): FaultAction => ({
  kind: 'respond',
  status: code,
  body: { error: { code, message } },
});
export const RATE_LIMIT = refusal(429, 'Too many requests.');

type Act = () => Promise<unknown>;

/** The emulator, a provider whose token a test can revoke, and a second user with all permissions. */
export class ProviderRig {
  readonly emulator: GoogleEmulator;
  #token: 'all' | 'none' = 'all';
  #current: LifecycleProvider | null = null;
  readonly #opened: LifecycleProvider[] = [];
  #inNextWait: (() => Promise<void>) | null = null;
  #afterNextWrite: Act | null = null;

  constructor(emulator: GoogleEmulator) {
    this.emulator = emulator;
  }

  get providers() {
    const open = async () => ({ kind: 'open', provider: this.#provider() }) as const;
    return { catalogues: new Map([['google', googleCatalogue]]), pool: { open, close: async () => undefined } };
  }

  #provider(): LifecycleProvider {
    if (this.#current !== null) return this.#current;
    const { url } = this.emulator;
    const timing = this.#hurried();
    const client = createGoogleClient({
      endpoints: { crm: `${url}/v3`, billing: `${url}/v1`, serviceusage: `${url}/v1` },
      credential: fixedToken('anywhere', 'test', this.#token),
      quotaProject: null,
      userAgent: AGENT,
      timing,
      limits: {},
    });
    this.#current = createGoogleProvider(this.#watched(client), { timing });
    this.#opened.push(this.#current);
    return this.#current;
  }

  /** Waits take no time. */
  #hurried(): Timing {
    let now = 0;
    const sleep = async (ms: number) => {
      now += ms;
      await this.#inNextWait?.();
    };
    return { now: () => now, sleep, random: () => 0.5 };
  }

  #watched(client: GoogleClient): GoogleClient {
    const call: GoogleClient['call'] = async (request) => {
      const answer = await client.call(request);
      const act = request.repeatability === 'read' ? null : this.#afterNextWrite;
      if (act !== null) this.#afterNextWrite = null;
      await act?.();
      return answer;
    };
    return { call, close: () => client.close() };
  }

  /** The next such request meets a fault, and `meanwhile` runs in the wait that follows. */
  disturb(request: Pick<Fault, 'method' | 'path'>, action: FaultAction, meanwhile: Act): void {
    this.emulator.addFault({ ...request, nth: 1, action });
    const earlier = this.#attempts.length;
    this.#inNextWait = async () => {
      if (this.#attempts.length === earlier) return;
      this.#inNextWait = null;
      await meanwhile();
    };
  }

  /** Runs before the provider gets the answer to its next write. */
  afterNextWrite(act: Act): void {
    this.#afterNextWrite = act;
  }

  /** The run gets no further than its next write. Later runs get a new provider. */
  killAfterNextWrite(): Promise<void> {
    return new Promise((died) =>
      this.afterNextWrite(() => {
        this.#current = null;
        died();
        return new Promise(() => undefined);
      }),
    );
  }

  get #attempts() {
    return this.emulator.requests.filter(
      ({ method, path, headers }) => headers['user-agent'] === AGENT && isWrite(`${method} ${path}`),
    );
  }

  /** The provider's writes that Google did not refuse. */
  get writes(): readonly string[] {
    return this.#attempts.filter(({ status }) => status < 400).map(({ method, path }) => `${method} ${path}`);
  }

  forbid(): void {
    this.#token = 'none';
    this.#current = null;
  }

  /** Someone else's call. */
  async stranger(method: string, path: string, body: unknown = {}): Promise<Readonly<Record<string, unknown>>> {
    // Cloud Run has the same paths.
    const host = path.startsWith('/v1/services/') && { 'x-forwarded-host': 'servicenetworking.googleapis.com' };
    const answer = await fetch(`${this.emulator.url}${path}`, {
      method,
      headers: { authorization: 'Bearer all', 'content-type': 'application/json', ...host },
      ...(method === 'GET' ? {} : { body: JSON.stringify(body) }),
    });
    if (!answer.ok) throw new Error(`${method} ${path}: ${answer.status} ${await answer.text()}`);
    return (await answer.json()) as Readonly<Record<string, unknown>>;
  }

  async close(): Promise<void> {
    for (const provider of this.#opened) await provider.close();
    await this.emulator.close();
  }
}

export async function openRig(): Promise<ProviderRig> {
  return new ProviderRig(await startGoogleEmulator({ seed: SEED, tokens: TOKENS }));
}

export function google(name: string, action: string, input: ValueObject, overrides: StepOverrides = {}): StepMaker {
  return stepOf(name, `google.${action}`, input, { provider: 'google', ...overrides });
}
