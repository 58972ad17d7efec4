import type { TextFile } from '../../src/playbook/files/playbook-files.ts';
import { type LoadResult, type LoadSettings, loadPlaybooks } from '../../src/playbook/load.ts';

/** One playbook in memory, with the settings to load it. */
export interface LoadRequest extends LoadSettings, TextFile {
  readonly sets?: readonly string[];
  readonly workloadFile?: TextFile;
}

export function loadRequest(
  path: string,
  text: string,
  catalogues: LoadRequest['catalogues'],
  changes: Partial<LoadRequest> = {},
): LoadRequest {
  return { path, text, catalogues, ...changes };
}

export async function loadPlaybook({ path, text, sets = [], workloadFile, ...settings }: LoadRequest) {
  const source = {
    files: [{ path, fullPath: path, text, data: {} }],
    sets,
    workloads: workloadFile ? [workloadFile] : [],
  };
  const [result] = await loadPlaybooks(source, settings);
  return result as LoadResult;
}
