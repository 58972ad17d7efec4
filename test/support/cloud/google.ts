import { cpSync, rmSync } from 'node:fs';
import {
  type GoogleEmulator,
  type GoogleEmulatorOptions,
  startGoogleEmulator,
} from '../../../src/emulator/google/server.ts';
import type { Folder, Project, StoredPolicy, WorldState } from '../../../src/emulator/google/world/state.ts';
import { closeAfterwards } from '../opened.ts';
import { infraInside, infraSlowly } from '../program/cli-host.ts';
import { type Ended, ensureBuilt, infra, linesOf, type RunsInfra } from '../program/cli-process.ts';
import { temporaryFolder } from '../temporary-folder.ts';
import { AnyCloud } from './any-cloud.ts';
import { type ExecLine, execLineSchema } from './contract.ts';
import { type PlaybookParts, playbookText, type Step } from './playbooks.ts';

export { expectExit, linesOf, parsed } from '../program/cli-process.ts';
export type { Planned } from './any-cloud.ts';

export const ORG_ID = '123456789012';
export const ORG = `organizations/${ORG_ID}`;
export const ACCOUNT_ID = '0A1B2C-3D4E5F-6A7B8C';
export const ACCOUNT = `billingAccounts/${ACCOUNT_ID}`;
export const TOKEN = 'token-of-the-test-and-of-nothing-else';

export const SEED = {
  organizations: [{ id: ORG_ID, displayName: 'acme.example' }],
  billingAccounts: [{ id: ACCOUNT_ID, parent: ORG }],
} satisfies GoogleEmulatorOptions['seed'];

/** A fresh organisation on an in-process emulator, and a folder to run the built program in. */
export async function openCloud(options: GoogleEmulatorOptions = {}): Promise<Cloud> {
  await ensureBuilt();
  return await openCloudFor(infra, options);
}

/** The same with the program in-process, for tests that need many runs and no real process. */
export async function openCloudInside(options: GoogleEmulatorOptions = {}): Promise<Cloud> {
  return await openCloudFor(infraInside, options);
}

async function openCloudFor(run: RunsInfra, options: GoogleEmulatorOptions): Promise<Cloud> {
  const emulator = await startGoogleEmulator({ ...options, seed: { ...SEED, ...options.seed } });
  return closeAfterwards(new Cloud(emulator, run));
}

export class Cloud extends AnyCloud {
  readonly emulator: GoogleEmulator;

  constructor(emulator: GoogleEmulator, runs: RunsInfra, folder = temporaryFolder()) {
    super(folder, runs);
    this.emulator = emulator;
  }

  /** The same cloud and folder with the program in-process, for the set-up and follow-up of a process. */
  get inside(): Cloud {
    return new Cloud(this.emulator, infraInside, this.folder);
  }

  /** The same cloud and folder, where the plan's reads are old by the time of each write. */
  get slow(): Cloud {
    return new Cloud(this.emulator, infraSlowly, this.folder);
  }

  async close(): Promise<void> {
    await this.emulator.close();
  }

  /** Returns a function that brings back the present world and folder, without faults and recorded requests. */
  savepoint(): () => void {
    const rewindWorld = this.emulator.savepoint();
    const saved = temporaryFolder();
    cpSync(this.folder, saved, { recursive: true });
    return () => {
      rmSync(this.folder, { recursive: true });
      cpSync(saved, this.folder, { recursive: true });
      rewindWorld();
      this.emulator.clearFaults();
      this.resetRequests();
    };
  }

  /** Writes a playbook whose steps are enforced at this cloud, unless it says otherwise. */
  write(parts: PlaybookParts, file = 'playbook.yaml'): void {
    this.writeText(file, playbookText({ ...parts, defaults: { ...this.defaults, ...parts.defaults } }));
  }

  /** The same for the stack prod, whose polls follow each other at once. */
  declare(steps: readonly Step[], defaults = {}, file = 'playbook.yaml'): void {
    this.write({ steps, defaults: { stack: 'prod', poll: { interval_ms: 1 }, ...defaults } }, file);
  }

  /** The start of a test: writes the playbook, applies it, and forgets the requests. */
  async given(parts: PlaybookParts): Promise<this> {
    this.write(parts);
    await this.applied();
    this.resetRequests();
    return this;
  }

  get defaults(): Readonly<Record<string, unknown>> {
    return {
      reconcile: 'enforce',
      endpoint: this.emulator.url,
      auth: { type: 'bearer', token_env: 'INFRA_TEST_TOKEN' },
    };
  }

  env(extra: Readonly<Record<string, string>> = {}): Readonly<Record<string, string>> {
    return { INFRA_TEST_TOKEN: TOKEN, INFRA_ALLOW_ENDPOINT: this.emulator.url, ...extra };
  }

  async exec(...flags: readonly string[]): Promise<Ended & { readonly lines: readonly ExecLine[] }> {
    const ended = await this.run(['exec', 'playbook.yaml', ...flags]);
    return { ...ended, lines: execLines(ended) };
  }

  /** `METHOD path` of all requests since the last reset. */
  get requests(): readonly string[] {
    return this.emulator.requests.map(({ method, path }) => `${method} ${path}`);
  }

  /** The requests that change something. */
  get writes(): readonly string[] {
    return this.requests.filter(isWrite);
  }

  get reads(): readonly string[] {
    return this.requests.filter((request) => !isWrite(request));
  }

  resetRequests(): void {
    this.emulator.resetRequests();
  }

  /** From now on the cloud denies every GET of this path. */
  deny(path: string): void {
    const body = { error: { code: 403, status: 'PERMISSION_DENIED', message: 'no' } };
    this.emulator.addFault({ method: 'GET', path, action: { kind: 'respond', status: 403, body } });
  }

  /** Changes the cloud as someone else would, leaving no trace in the request log. */
  async outOfBand(method: string, path: string, body?: unknown, service?: string): Promise<unknown> {
    const host = service && { 'x-forwarded-host': `${service}.googleapis.com` };
    const response = await fetch(`${this.emulator.url}${path}`, {
      method,
      headers: { authorization: 'Bearer someone-else', 'content-type': 'application/json', ...host },
      ...(body === undefined ? {} : { body: JSON.stringify(body) }),
    });
    const text = await response.text();
    if (!response.ok) throw new Error(`${method} ${path}: ${response.status} ${text}`);
    await this.finishOperation(text, 'someone-else');
    this.resetRequests();
    return text === '' ? null : JSON.parse(text);
  }

  /** Cloud SQL, GKE and Service Usage take one operation at a time, so a person's tool polls the one in this response. */
  async finishOperation(response: string, token: string): Promise<void> {
    const linked = /"selfLink": ?"https:\/\/(sqladmin|container)\.googleapis\.com([^"]+\/operations\/[^"]+)"/;
    const [, ofApi] = /"name": ?"(operations\/ac(?:f|at)\.[^"]+)"/.exec(response) ?? [];
    const [, service = 'serviceusage', path = ofApi && `/v1/${ofApi}`] = linked.exec(response) ?? [];
    if (path === undefined) return;
    const headers = { authorization: `Bearer ${token}`, 'x-forwarded-host': `${service}.googleapis.com` };
    await (await fetch(`${this.emulator.url}${path}`, { headers })).text();
  }

  get state(): WorldState {
    return this.emulator.snapshot() as WorldState;
  }

  /** The active folder of that name. */
  folderNamed(displayName: string): Folder {
    const found = Object.values(this.state.folders).find(
      (item) => item.displayName === displayName && item.state === 'ACTIVE',
    );
    if (found === undefined) throw new Error(`there is no folder ${displayName}`);
    return found;
  }

  projectOf(id: string): Project {
    const found = Object.values(this.state.projects).find((item) => item.projectId === id);
    if (found === undefined) throw new Error(`there is no project ${id}`);
    return found;
  }

  policyOf(resource: string): StoredPolicy | undefined {
    const number = resource.startsWith('projects/')
      ? this.projectOf(resource.slice('projects/'.length)).name
      : resource;
    return this.state.policies[number];
  }

  /** Who holds the role without a condition. */
  membersOf(resource: string, role: string): readonly string[] {
    const bindings = this.policyOf(resource)?.bindings ?? [];
    return bindings
      .filter((item) => item.role === role && item.condition === undefined)
      .flatMap((item) => item.members);
  }

  enabledServices(projectId: string): readonly string[] {
    return Object.entries(this.projectOf(projectId).services)
      .flatMap(([name, { state }]) => (state === 'ENABLED' ? [name] : []))
      .sort();
  }
}

export function isWrite(request: string): boolean {
  return !request.startsWith('GET ') && !/:(getIamPolicy|testIamPermissions)$|\/list[A-Z]\w+$/.test(request);
}

export function execLines(ended: Ended): readonly ExecLine[] {
  return linesOf(ended.stdout).map((line) => execLineSchema.parse(JSON.parse(line)));
}

/** The step at an address. */
export function stepAt<T extends { readonly address: string }>(
  document: { readonly steps: readonly T[] },
  address: string,
): T {
  const found = document.steps.find((item) => item.address === address);
  if (found === undefined)
    throw new Error(`no step ${address} among ${document.steps.map((item) => item.address).join(', ')}`);
  return found;
}

export function codesOf(items: readonly { readonly code: string }[]): readonly string[] {
  return items.map(({ code }) => code);
}
