import { existsSync } from 'node:fs';
import { copyFile, mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { finished } from '../../core/command-hints.ts';
import { failure, messageOf } from '../../core/diagnostics.ts';
import type { Playbook } from '../../core/steps/step.ts';
import { sha256Hex, type ValueObject } from '../../core/values/value.ts';
import { installFakeYc } from '../../emulator/yc/install.ts';
import type { FakeYcImageSeed, FakeYcSeed } from '../../emulator/yc/options.ts';
import { readState } from '../../emulator/yc/world/store.ts';
import { packageRoot } from '../system/package-root.ts';
import type { CloudContext } from '../wiring/cloud.ts';

/** A fake `yc` on disk, for one run. */
export interface EmulatedYc {
  /** Absolute. */
  readonly path: string;
  close(): Promise<void>;
}

/** Installs the fake `yc`, seeded from the playbook. A read-only run gets a temporary copy of the state. */
export async function installEmulatedYc({
  workspace,
  playbooks: [loaded],
  mayWrite,
}: CloudContext): Promise<EmulatedYc> {
  const { folder } = workspace;
  const seed = loaded === undefined ? {} : ycSeedOf(loaded.playbook);
  const program = fakeYcProgram();
  await (mayWrite ? folder.prepare() : folder.check());
  checkState(folder.ycState);
  if (mayWrite) {
    const path = await installFakeYc({ folder: folder.ycFolder, stateFile: folder.ycState, program, seed });
    return { path, close: () => Promise.resolve() };
  }
  const temporary = await mkdtemp(join(tmpdir(), 'infra-yc-'));
  const stateFile = join(temporary, 'yc.json');
  if (existsSync(folder.ycState)) await copyFile(folder.ycState, stateFile);
  const path = await installFakeYc({ folder: join(temporary, 'bin'), stateFile, program, seed });
  return { path, close: () => rm(temporary, { recursive: true, force: true }) };
}

function checkState(stateFile: string): void {
  try {
    if (existsSync(stateFile)) readState(stateFile);
  } catch (error) {
    throw failure(
      'FILE_UNREADABLE',
      `The emulator can't start: ${messageOf(error)}.`,
      finished('infra emulator reset'),
    );
  }
}

/** The fake's bundle: beside this code in a build, or in dist/ when run from source. */
export function fakeYcProgram(): string {
  const name = 'fake-yc.cjs';
  const beside = join(dirname(fileURLToPath(import.meta.url)), name);
  const program = existsSync(beside) ? beside : join(packageRoot(), 'dist', name);
  if (existsSync(program)) return program;
  const hint = 'Build it: npm run build.';
  throw failure('UNAVAILABLE', 'The fake yc is not part of this installation.', hint);
}

/** The folders and images that the playbook names, since no step can create them. */
function ycSeedOf(playbook: Playbook): FakeYcSeed {
  const folders = new Map<string, string | null>();
  const images: FakeYcImageSeed[] = [];
  for (const { provider, settings, guard, input } of playbook.steps) {
    const folder = provider === 'yandex' ? settings?.['folder_id'] : undefined;
    if (typeof folder === 'string') folders.set(folder, guard?.requireCloudId ?? folders.get(folder) ?? null);
    if (provider === 'yandex') images.push(...imagesOf(input));
  }
  return {
    folders: [...folders].map(([id, cloudId]) => ({ id, ...(cloudId === null ? {} : { cloudId }) })),
    images,
  };
}

function imagesOf({ image_id: id, image_family: family, image_folder_id: folder }: ValueObject): FakeYcImageSeed[] {
  if (typeof family !== 'string') return typeof id === 'string' ? [{ id }] : [];
  const folderId = typeof folder === 'string' ? folder : 'standard-images';
  return [{ id: `fd8${sha256Hex(`${folderId}/${family}`).slice(0, 17)}`, family, folderId }];
}
