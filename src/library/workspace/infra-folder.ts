import { mkdirSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { checkInfraFolder, prepareInfraFolder, refuseLink } from '../../eventlog/file/infra-folder.ts';
import type { PlanFolders } from '../../playbook/files/operands.ts';

export type InfraFolder = Readonly<ReturnType<typeof infraFolder>>;

/** The project's folder is that of infra.yaml, or else the current one. */
export function planFolders(cwd: string, configFile: string | null): PlanFolders {
  return { project: configFile === null ? cwd : dirname(configFile), cwd };
}

/** The paths inside the project's `.infra`. */
export function infraFolder(cwd: string, configFile: string | null, emulator: boolean) {
  const folders = planFolders(cwd, configFile);
  const root = join(folders.project, '.infra');
  const path = emulator ? join(root, 'emulator') : root;
  const plans = join(path, 'plans');
  const parts = emulator ? [path, plans] : [plans];
  return {
    folders,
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
      for (const part of parts) refuseLink(part);
    },
    prepare: async () => {
      await prepareInfraFolder(root);
      for (const part of parts) {
        refuseLink(part);
        mkdirSync(part, { recursive: true, mode: 0o700 });
      }
    },
  };
}
