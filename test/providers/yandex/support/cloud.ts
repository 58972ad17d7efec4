import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { onTestFinished } from 'vitest';
import { hintText } from '../../../../src/core/command-hints.ts';
import { detailText } from '../../../../src/core/diagnostics.ts';
import type { Declaration, Observation, WriteChange } from '../../../../src/core/steps/action-spec.ts';
import { DEFAULT_POLL, type Step } from '../../../../src/core/steps/step.ts';
import { type Assessment, NO_OBJECTION, type Write } from '../../../../src/core/steps/write-assessment.ts';
import { isKnown, resolveValue, type ValueObject } from '../../../../src/core/values/value.ts';
import { installFakeYc } from '../../../../src/emulator/yc/install.ts';
import type { FakeYcSeed } from '../../../../src/emulator/yc/options.ts';
import { applySeed } from '../../../../src/emulator/yc/world/state.ts';
import { createOrTransact } from '../../../../src/emulator/yc/world/store.ts';
import { childProcesses } from '../../../../src/library/system/child-process.ts';
import { followPath } from '../../../../src/plan/prepare/references.ts';
import type { CommandRunner } from '../../../../src/providers/command-runner.ts';
import type {
  InventoryProvider,
  LifecycleProvider,
  ReadSession,
} from '../../../../src/providers/lifecycle-provider.ts';
import type { Target } from '../../../../src/providers/read-records.ts';
import type { WriteOperation, WriteResult } from '../../../../src/providers/write-records.ts';
import { createYandexProvider, type YandexOptions } from '../../../../src/providers/yandex/provider.ts';
import { reducedEnvironment } from '../../../../src/providers/yandex/yc/executable.ts';
import { builtFakeYc } from '../../../support/program/cli-process.ts';
import { controlFakeYc, type FakeYcControl } from '../../../support/yc-control.ts';
import { createYcInside } from '../../../support/yc-inside.ts';
import { FOLDER, IMAGE, linked } from './steps.ts';

export const OTHER_FOLDER = 'b1gexamplefolder0002';
const SEED: FakeYcSeed = {
  folders: [{ id: FOLDER }, { id: OTHER_FOLDER }],
  images: [{ id: IMAGE, minDiskGib: 8 }],
};

export interface Cloud {
  readonly fake: FakeYcControl;
  /** What the provider runs `yc` with. */
  readonly runner: CommandRunner;
  readonly provider: LifecycleProvider & InventoryProvider;
  /** Stands in for the playbook's folder, and holds the user data files. */
  readonly folder: string;
  /** Another provider on the same folder, with other options. */
  open(options: Partial<YandexOptions>): LifecycleProvider & InventoryProvider;
}

const ENVIRONMENT = reducedEnvironment({ ...process.env, SECRET_TOKEN: 'hunter2' });

/** The state of a fake `yc`, and a provider that runs it inside this process. */
export async function cloudOf(seed: FakeYcSeed = SEED, options: Partial<YandexOptions> = {}): Promise<Cloud> {
  const folder = await mkdtemp(join(tmpdir(), 'infra-yandex-test-'));
  onTestFinished(() => rm(folder, { recursive: true, force: true }));
  const stateFile = join(folder, 'state.json');
  createOrTransact(stateFile, (state) => applySeed(state, seed));
  const runner = createYcInside({ stateFile, environment: ENVIRONMENT });
  const open = (more: Partial<YandexOptions>) =>
    createYandexProvider({
      runner,
      settings: { folderId: FOLDER, commandTimeout: 20, mutationTimeout: 20, inventoryLimit: 1000 },
      profile: 'default',
      files: { folder, allowed: [], uid: process.getuid?.() ?? null, tempFolder: folder },
      ...options,
      ...more,
    });
  return { fake: controlFakeYc(stateFile), runner, provider: open({}), folder, open };
}

/** Installs the fake `yc` on disk and returns the production runner, for tests about processes. */
export async function ownProcesses({ fake: { stateFile }, folder }: Cloud): Promise<CommandRunner> {
  const program = await builtFakeYc();
  const executable = await installFakeYc({ folder: join(folder, 'bin'), stateFile, program });
  return childProcesses({ executable, environment: ENVIRONMENT }, { graceMs: 200 });
}

export function targetOf(declaration: Declaration, more: Partial<Target> = {}): Target {
  return {
    declaration,
    desired: declaration.desired,
    resourceId: null,
    pending: new Set(),
    purpose: declaration.action.kind === 'delete' ? 'delete' : 'compare',
    plan: null,
    interrupted: null,
    ...more,
  };
}

/** One step's planned change, prior observation and write result. */
export interface Turn {
  readonly step: Step;
  readonly declaration: Declaration;
  readonly desired: ValueObject;
  readonly seen: Observation;
  readonly assessment: Assessment;
  readonly change: WriteChange | 'none' | 'blocked';
  readonly result: WriteResult | null;
}

export interface RunOptions {
  readonly provider?: LifecycleProvider;
  /** Ids that the log knows, by address. */
  readonly recorded?: Readonly<Record<string, string>>;
  /** Reads without writing. */
  readonly dry?: boolean;
  readonly nonces?: Readonly<Record<string, string>>;
}

/** Plans and applies steps in their written order, as the engine does, one after the other. */
export async function run(cloud: Cloud, steps: readonly Step[], options: RunOptions = {}): Promise<readonly Turn[]> {
  const { declarations, diagnostics } = linked(steps);
  if (diagnostics.length > 0) throw new Error(JSON.stringify(diagnostics));
  const turns: Turn[] = [];
  for (const step of steps) {
    const declaration = declarations.get(step.address);
    if (declaration === undefined) throw new Error(`no declaration of ${step.address}`);
    turns.push(await turn(cloud, step, declaration, turns, options));
  }
  return turns;
}

async function turn(
  cloud: Cloud,
  step: Step,
  declaration: Declaration,
  before: readonly Turn[],
  options: RunOptions,
): Promise<Turn> {
  const provider = options.provider ?? cloud.provider;
  const session = provider.openSession();
  const known = resolveValue(
    declaration.desired,
    (ref) => followPath({ resource: resourceOf(before, ref.address) }, ref.path),
    () => undefined,
  ) as ValueObject;
  const target = targetOf(declaration, { desired: known, resourceId: options.recorded?.[step.address] ?? null });
  const resolved = await session.resolve(target);
  if (resolved.kind === 'failed') {
    const seen: Observation = { kind: 'unreadable', why: resolved.why };
    return { step, declaration, desired: known, seen, assessment: NO_OBJECTION, change: 'blocked', result: null };
  }
  const { desired } = resolved;
  const { seen, assessment } = await lookAt(session, { ...target, desired });
  const change = changeFor(declaration, seen, assessment);
  const base = { step, declaration, desired, seen, assessment, change };
  if (change === 'none' || change === 'blocked' || options.dry === true || !isKnown(desired))
    return { ...base, result: null };
  const [result] = await provider.write([operationOf(base, options.nonces?.[step.address])], HOOKS);
  return { ...base, result: result ?? null };
}

/** Reads a resource, and assesses the write that follows from that. */
async function lookAt(session: ReadSession, target: Target): Promise<Pick<Turn, 'seen' | 'assessment'>> {
  const seen = await session.observe(target);
  const write = writeFor(target, seen);
  const assessment = write === null ? NO_OBJECTION : await session.assess(write, target);
  return 'why' in assessment ? { seen: assessment, assessment: NO_OBJECTION } : { seen, assessment };
}

function writeFor({ purpose }: Target, seen: Observation): Write | null {
  if (seen.kind !== 'present')
    return seen.kind === 'absent' && purpose !== 'delete' ? { kind: 'create', replaces: null } : null;
  if (purpose === 'delete') return { kind: 'delete', live: seen };
  return seen.change.kind === 'none' ? null : { kind: 'update', live: seen };
}

export const HOOKS = { signal: new AbortController().signal, onOperation: () => undefined };
export const NONCE = 'a'.repeat(32);

export function operationOf(
  {
    declaration,
    desired,
    seen,
    change,
    assessment = NO_OBJECTION,
  }: Pick<Turn, 'declaration' | 'desired' | 'seen' | 'change'> & Partial<Turn>,
  nonce = NONCE,
): WriteOperation {
  return {
    declaration,
    desired,
    change: change as WriteChange,
    observation: seen.kind === 'present' ? seen : null,
    assessment,
    nonce,
    poll: DEFAULT_POLL,
    timeoutMs: null,
    repeat: false,
    pendingOperation: null,
    freshDependencies: false,
    allowSelfLockout: false,
  };
}

function resourceOf(turns: readonly Turn[], address: string) {
  const found = turns.find(({ step }) => step.address === address);
  if (found?.result?.kind === 'done' || found?.result?.kind === 'noop') return found.result.resource;
  return found?.seen.kind === 'present' ? found.seen.resource : null;
}

function changeFor(declaration: Declaration, seen: Observation, { obstacles }: Assessment): Turn['change'] {
  if (seen.kind === 'unreadable' || seen.kind === 'not_visible') return 'blocked';
  const isDelete = declaration.action.kind === 'delete';
  if (seen.kind === 'absent') return isDelete ? 'none' : 'create';
  if (isDelete) return obstacles.some(({ severity }) => severity === 'error') ? 'blocked' : 'delete';
  return seen.change.refusals.length === 0 ? seen.change.kind : 'blocked';
}

export function changes(turns: readonly Turn[]): Readonly<Record<string, string>> {
  return Object.fromEntries(turns.map(({ step, change }) => [step.address, change]));
}

export function results(turns: readonly Turn[]): Readonly<Record<string, string | null>> {
  return Object.fromEntries(turns.map(({ step, result }) => [step.address, result?.kind ?? null]));
}

/** Why a turn was blocked or its write not done. */
export function whyOf(turns: readonly Turn[], address: string): string {
  const found = turns.find(({ step }) => step.address === address);
  if (found?.result !== undefined && found.result !== null && 'why' in found.result)
    return `${found.result.why.code} ${detailText(found.result.why)} ${hintText(found.result.why.hint ?? '')}`;
  if (found?.seen.kind === 'unreadable')
    return `${found.seen.why.code} ${detailText(found.seen.why)} ${hintText(found.seen.why.hint ?? '')}`;
  if (found?.seen.kind !== 'present') return '';
  const { obstacles, warnings } = found.assessment;
  return [...obstacles, ...found.seen.warnings, ...warnings]
    .map(({ code, detail }) => `${code} ${hintText(detail)}`)
    .join('\n');
}

export function idOf(turns: readonly Turn[], address: string): string {
  const resource = resourceOf(turns, address);
  const id = followPath(resource, 'id');
  if (typeof id !== 'string') throw new Error(`${address} has no id`);
  return id;
}

/** The commands so far that may change something, up to their first flag. */
export function mutations(cloud: Cloud): readonly string[] {
  return cloud.fake
    .commands()
    .map(({ argv }) =>
      argv
        .slice(
          0,
          argv.findIndex((word) => word.startsWith('--')),
        )
        .join(' '),
    )
    .filter((words) => !/ (list|get)$/.test(words) && words !== '');
}
