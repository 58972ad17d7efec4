// Stacks with different playbooks may share a workload file, of which each playbook reads a part.
import { dirname, resolve } from 'node:path';
import { DiagnosticError } from '../../core/diagnostics.ts';
import { expandGlobs } from '../../playbook/files/globs.ts';
import { type PlaybookFile, readPlaybookFiles } from '../../playbook/files/playbook-files.ts';
import { type Configuration, configuredPaths } from '../workspace/configuration.ts';

/** The playbooks of every stack that lists this workload file. One that can't be read is left to its own stack's run. */
export async function playbooksReading(
  cwd: string,
  config: Configuration,
  workloadFile: string,
): Promise<readonly PlaybookFile[]> {
  const { file, project } = config;
  if (file === null || project === null) return [];
  const folder = dirname(file);
  const patterns = new Set<string>();
  for (const { workloads, playbooks } of project.stacks.values()) {
    const listed = (await expandGlobs(folder, workloads)).map((path) => resolve(folder, path));
    if (listed.includes(resolve(cwd, workloadFile)))
      for (const pattern of playbooks ?? project.playbooks) patterns.add(pattern);
  }
  const paths = await configuredPaths(cwd, { ...config, playbooks: [...patterns] });
  const readable = (error: unknown) => (error instanceof DiagnosticError ? [] : Promise.reject(error));
  return (await Promise.all(paths.map((path) => readPlaybookFiles(cwd, [path]).catch(readable)))).flat();
}
