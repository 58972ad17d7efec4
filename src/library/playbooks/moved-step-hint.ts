// After a playbook is split, a run of one part lacks the steps that have moved to the other.
import { resolve } from 'node:path';
import { hintText } from '../../core/command-hints.ts';
import { type Diagnostic, DiagnosticError } from '../../core/diagnostics.ts';
import { type PlaybookFile, readTextFile } from '../../playbook/files/playbook-files.ts';
import { stepNamesIn } from '../../playbook/files/playbook-name.ts';
import { type Configuration, configuredPaths } from '../workspace/configuration.ts';

/** Gives each error about a missing step the listed playbook that has the step. `files` are the run's own. */
export async function withMovedSteps(
  found: readonly Diagnostic[],
  cwd: string,
  config: Configuration,
  files: readonly PlaybookFile[],
): Promise<readonly Diagnostic[]> {
  if (!found.some(({ code }) => code === 'UNKNOWN_STEP')) return found;
  const listed = await configuredPaths(cwd, config).catch(noneIfUnreadable);
  const others = listed.filter((path) => !files.some(({ fullPath }) => fullPath === resolve(cwd, path)));
  const stepsAt = (path: string) =>
    readTextFile(resolve(cwd, path)).then(({ text }) => stepNamesIn(text), noneIfUnreadable);
  const playbooks = await Promise.all(others.map(async (path) => ({ path, steps: await stepsAt(path) })));
  return found.map((error) => {
    const home = playbooks.find(({ steps }) => steps.some((name) => missesStep(error, name)));
    if (home === undefined) return error;
    const hint = `${home.path} has that step. Add that file to the command, or name no playbook to run all that infra.yaml lists.`;
    return { ...error, hint };
  });
}

function missesStep({ code, detail }: Diagnostic, name: string): boolean {
  return code === 'UNKNOWN_STEP' && ['"', '[', '/'].some((end) => hintText(detail).includes(`no step "${name}${end}`));
}

/** A hint must not replace the error that it is for. */
function noneIfUnreadable(error: unknown): readonly string[] {
  if (error instanceof DiagnosticError) return [];
  throw error;
}
