import { dirname, isAbsolute, join, relative, resolve } from 'node:path';
import { realPathOf } from './allowed-paths.ts';
import type { PlanSource, PlaybookFile } from './playbook-files.ts';
import { SHELL_PIPE } from './read-bytes.ts';

/** The absolute path of each playbook, module, data file and workload file. A shipped module is no file of the caller's. */
export function filesOnDisk({ files, workloads }: PlanSource, cwd: string): readonly string[] {
  const playbooks = files.filter(({ fullPath }) => !SHELL_PIPE.test(fullPath));
  const modules = playbooks.flatMap((playbook) =>
    Object.values(playbook.modules ?? {})
      .filter(({ home }) => home !== null)
      .map(({ path, data }) => ({
        path: join(dirname(playbook.path), path),
        fullPath: resolve(realPathOf(dirname(playbook.fullPath)), path),
        data,
      })),
  );
  return [...[...playbooks, ...modules].flatMap(withData), ...workloads.map(({ path }) => resolve(cwd, path))];
}

function withData(owner: Pick<PlaybookFile, 'path' | 'fullPath' | 'data'>): readonly string[] {
  const data = Object.values(owner.data ?? {}).flat();
  const fromOwner = data.map(({ path }) => (isAbsolute(path) ? path : relative(dirname(owner.path), path)));
  return [owner.fullPath, ...fromOwner.map((path) => resolve(dirname(owner.fullPath), path))];
}
