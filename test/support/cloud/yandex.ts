import { cpSync, mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import * as z from 'zod';
import { installFakeYc } from '../../../src/emulator/yc/install.ts';
import type { FakeYcSeed } from '../../../src/emulator/yc/options.ts';
import { infraInside, infraSlowly } from '../program/cli-host.ts';
import { builtFakeYc, type Ended, infra, ROOT, type RunsInfra } from '../program/cli-process.ts';
import { temporaryFolder } from '../temporary-folder.ts';
import { controlFakeYc, type FakeYcControl } from '../yc-control.ts';
import { createYcInside } from '../yc-inside.ts';
import { AnyCloud } from './any-cloud.ts';
import { type ApplyDocument, diagnosticSchema } from './contract.ts';
import { parsed } from './google.ts';

export const FOLDER = 'b1gexamplefolder0001';
export const OTHER_FOLDER = 'b1gexamplefolder0002';
/** The folders of the fixture yandex-folders: for accounts, secrets, logs and functions. */
export const FOUR_FOLDERS = ['accounts01', 'secrets001', 'logs000001', 'functions1'].map((name) => ({
  id: `b1gexample${name}`,
  cloudId: 'b1gexamplecloud00001',
}));
export const IMAGE = 'fd8example0000000000';
/** In the order in which they can be made. */
export const ADDRESSES = ['network', 'subnet', 'firewall', 'address', 'boot_disk', 'instance'];
const GATEWAY = readFileSync(join(ROOT, 'fixtures/playbooks/yandex-gateway/playbook.yaml'), 'utf8');
const SEED: FakeYcSeed = {
  folders: [{ id: FOLDER }, { id: OTHER_FOLDER }],
  images: [{ id: IMAGE, minDiskGib: 8 }],
  profiles: ['default', 'sandbox'],
};
const CONFIG = `credentials:
  sandbox: { type: yc_profile, profile: sandbox }
stacks:
  gateway: { credential: sandbox }
`;

const entry = z.strictObject({
  urn: z.string(),
  address: z.string(),
  operation_id: z.string().regex(/^[0-9a-f]{32}$/),
  verdict: z.enum(['found', 'not_found', 'unreadable', 'conflict']),
  resource_id: z.string().nullable(),
  hint: z.string().nullable(),
});
const recoverSchema = z.looseObject({
  format_version: z.literal('1.0'),
  command: z.literal('recover'),
  resolved: z.array(entry),
  unresolved: z.array(entry),
  rolled_back: z.array(entry),
  abandoned: z.array(entry),
  diagnostics: z.array(diagnosticSchema),
});
export type RecoverDocument = z.infer<typeof recoverSchema>;

/** A folder of Yandex Cloud behind a fake `yc` on disk, and a folder of one's own to run the built program in. */
export async function openYcCloud(seed: FakeYcSeed = {}): Promise<YcCloud> {
  return await openYcCloudFor(infra, await builtFakeYc(), seed);
}

/** The same with the program inside this process, and the fake `yc` as well. */
export async function openYcCloudInside(seed: FakeYcSeed = {}): Promise<YcCloud> {
  // The executable must exist and pass the ownership check, but is never started.
  return await openYcCloudFor(infraInside, 'none.cjs', seed);
}

async function openYcCloudFor(runs: RunsInfra, program: string, seed: FakeYcSeed): Promise<YcCloud> {
  const tools = temporaryFolder();
  const executable = await installFakeYc({
    folder: join(tools, 'bin'),
    stateFile: join(tools, 'state.json'),
    program,
    seed: { ...SEED, ...seed },
  });
  const fake = controlFakeYc(join(tools, 'state.json'));
  const cloud = new YcCloud(temporaryFolder(), tools, executable, fake, runs);
  cloud.writeText('.config/infra/config.yaml', CONFIG);
  cloud.gateway();
  return cloud;
}

/** Clones the cloud's current state, which is ten times faster than building it again. */
export function copyOf(cloud: YcCloud): YcCloud {
  const [home, tools] = [temporaryFolder(), temporaryFolder()];
  cpSync(cloud.folder, home, { recursive: true });
  cpSync(cloud.tools, tools, { recursive: true });
  const executable = join(tools, relative(cloud.tools, cloud.executable));
  writeFileSync(executable, readFileSync(executable, 'utf8').replaceAll(cloud.tools, tools));
  return new YcCloud(home, tools, executable, controlFakeYc(join(tools, 'state.json')), cloud.runs);
}

export class YcCloud extends AnyCloud {
  readonly tools: string;
  readonly executable: string;
  readonly fake: FakeYcControl;

  constructor(folder: string, tools: string, executable: string, fake: FakeYcControl, runs: RunsInfra) {
    super(folder, runs);
    this.tools = tools;
    this.executable = executable;
    this.fake = fake;
  }

  /** The same cloud and folder with the program and `yc` in-process, for the set-up and follow-up of a process. */
  get inside(): YcCloud {
    return new YcCloud(this.folder, this.tools, this.executable, this.fake, infraInside);
  }

  /** The same cloud and folder, where the plan's reads are old by the time of each write. */
  get slow(): YcCloud {
    return new YcCloud(this.folder, this.tools, this.executable, this.fake, infraSlowly);
  }

  /** Writes the gateway, edited. */
  gateway(edit: (text: string) => string = (text) => text): void {
    this.writeText('playbook.yaml', edit(GATEWAY));
  }

  /** Only the owner may read the files, as the caller's configuration requires. */
  override writeText(file: string, text: string, mode = 0o600): void {
    mkdirSync(dirname(join(this.folder, file)), { recursive: true, mode: 0o700 });
    super.writeText(file, text, mode);
  }

  env(extra: Readonly<Record<string, string>> = {}): Readonly<Record<string, string>> {
    return { INFRA_YC: this.executable, ...extra };
  }

  resetRequests(): void {
    this.fake.clearCommands();
  }

  async recover(...flags: readonly string[]): Promise<Ended & { readonly document: RecoverDocument }> {
    const ended = await this.run(['recover', '--format', 'json', ...flags]);
    return { ...ended, document: parsed(ended, recoverSchema) };
  }

  /** Runs `yc` out of band. */
  async yc(...words: readonly string[]): Promise<unknown> {
    const { stateFile } = this.fake;
    const other = createYcInside({ stateFile, environment: { HOME: '/nonexistent' } });
    const { stdout, stderr } = await other.run([...words, '--folder-id', FOLDER, '--format', 'json'], 20);
    if (stdout === '') throw new Error(stderr);
    return JSON.parse(stdout);
  }

  /** The commands that may have changed something, up to their first flag. */
  get writes(): readonly string[] {
    return this.commands.filter((words) => !/ (list|get)$/.test(words) && words !== '');
  }

  get commands(): readonly string[] {
    return this.fake.commands().map(({ argv }) =>
      argv
        .slice(
          0,
          argv.findIndex((word) => word.startsWith('--')),
        )
        .join(' '),
    );
  }

  /** Counts the resources of each kind, except those that the cloud has made by itself. */
  get counts(): Readonly<Record<string, number>> {
    const { resources } = this.fake.state();
    return Object.fromEntries(
      Object.entries(resources).map(([kind, all]) => [
        kind,
        Object.values(all).filter(({ name, madeFor }) => !name.startsWith('default-sg-') && madeFor === undefined)
          .length,
      ]),
    );
  }
}

export function urnOf(service: string, kind: string, name: string): string {
  return `yandex:${service}:${kind}:${FOLDER}/acme/gateway/${name}`;
}

export const EMPTY = { network: 0, subnet: 0, security_group: 0, address: 0, disk: 0, instance: 0 };
export const ONE_EACH = { network: 1, subnet: 1, security_group: 1, address: 1, disk: 1, instance: 1 };

export function outcomes({ report }: { readonly report: ApplyDocument }): Readonly<Record<string, string>> {
  return Object.fromEntries(report.steps.map(({ address, outcome }) => [address, outcome]));
}

export function everywhere(value: string): Readonly<Record<string, string>> {
  return Object.fromEntries(ADDRESSES.map((address) => [address, value]));
}

/** All that a run left on disk. */
export function everythingIn(folder: string): string {
  return readdirSync(folder)
    .map((name) => join(folder, name))
    .map((path) => (statSync(path).isDirectory() ? everythingIn(path) : readFileSync(path, 'utf8')))
    .join('\n');
}

/** An edit for `gateway` that leaves only the network and the subnet. */
export const UP_TO_THE_SUBNET = (text: string) => text.slice(0, text.indexOf('  - step: firewall'));
