import { lstat, mkdir } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { failure } from '../../core/diagnostics.ts';
import { checkInfraFolder, prepareInfraFolder } from '../../eventlog/file/folder.ts';

export type InfraFolder = Readonly<ReturnType<typeof infraFolder>>;

/** The paths inside `.infra`, which is beside infra.yaml, or else in the current folder. */
export function infraFolder(cwd: string, configFile: string | null, emulator: boolean) {
  const root = join(configFile === null ? cwd : dirname(configFile), '.infra');
  const path = emulator ? join(root, 'emulator') : root;
  const plans = join(path, 'plans');
  const parts = emulator ? [path, plans] : [plans];
  return {
    /** `.infra` itself. */
    root,
    /** `root`, or its `emulator` folder with `--emulator`. */
    path,
    plans,
    eventlog: join(path, 'eventlog.jsonl'),
    emulatorState: join(path, 'google.json'),
    ycFolder: join(path, 'bin'),
    ycState: join(path, 'yc.json'),
    /** Throws DiagnosticError (UNSAFE_PATH) if the folder is a link, someone else's or tracked by git. */
    check: async () => {
      await checkInfraFolder(root);
      for (const part of parts) await refuseLink(part);
    },
    prepare: async () => {
      await prepareInfraFolder(root);
      for (const part of parts) {
        await refuseLink(part);
        await mkdir(part, { recursive: true, mode: 0o700 });
      }
    },
  };
}

async function refuseLink(path: string): Promise<void> {
  const stats = await lstat(path).catch(() => null);
  if (stats === null || stats.isDirectory()) return;
  throw failure('UNSAFE_PATH', `${path} is a symbolic link or not a folder; infra doesn't follow it.`);
}
