import { lstat } from 'node:fs/promises';
import { dirname, join, relative, resolve } from 'node:path';
import { type Diagnostic, diagnostic, diagnosticsOf, throwErrors } from '../../core/diagnostics.ts';
import type { Playbook } from '../../core/steps/step.ts';
import { linkSteps } from '../../plan/prepare/link.ts';
import { expandGlobs } from '../../playbook/files/globs.ts';
import { type PlaybookFile, readPlaybookFiles } from '../../playbook/files/playbook-files.ts';
import type { Call } from '../run/call.ts';
import type { Configuration } from '../workspace/configuration.ts';
import type { LoadedPlaybook } from '../workspace/workspace.ts';
import { knownTokens } from './credentials.ts';
import { loadPlaybook } from './load-playbook.ts';

/** The files that `playbooks:` of infra.yaml names, relative to the current folder. */
export async function configuredPaths(cwd: string, { file, playbooks }: Configuration): Promise<readonly string[]> {
  if (file === null) return [];
  const folder = dirname(file);
  const paths = (await expandGlobs(folder, playbooks)).map((path) => join(folder, path));
  return paths.filter((path) => path !== file).map((path) => relative(cwd, path));
}

/** A playbook that `playbooks:` misses by a typo or behind a symbolic link would have its resources pruned. */
async function refuseMissedPlaybooks({ file, playbooks }: Configuration): Promise<void> {
  if (file === null) return;
  const problems: string[] = [];
  for (const pattern of playbooks) {
    const found = await expandGlobs(dirname(file), [pattern], (link) => {
      if (/\.(ya?ml|json)$/.test(link)) problems.push(`${link} is a symbolic link, which is not followed`);
      return lstat(join(dirname(file), link));
    });
    if (found.length === 0) problems.push(`"${pattern}" matches no file`);
  }
  const hint = 'Correct or remove the entry.';
  throwErrors(
    problems.map((problem) => diagnostic('CONFIG_INVALID', `In playbooks: of infra.yaml, ${problem}.`, { hint })),
  );
}

/** Loads the playbooks of infra.yaml that are not part of this run. Throws DiagnosticError. */
export async function loadOtherPlaybooks(
  call: Call,
  { config, fullSource: source, options }: LoadedPlaybook,
): Promise<readonly Playbook[]> {
  const { cwd } = call.host;
  await refuseMissedPlaybooks(config);
  const own = new Set(source.files.map(({ fullPath }) => fullPath));
  const paths = (await configuredPaths(cwd, config)).filter((path) => !own.has(resolve(cwd, path)));
  const files = await readPlaybookFiles(cwd, paths);
  const tokenOf = await knownTokens(call, config.credentials);
  // `--set` and `--workload` go to every playbook.
  const loadTogether = async (together: readonly PlaybookFile[]) =>
    (await loadPlaybook(call, { config, source: { ...source, files: together }, options, isBystander: true }, tokenOf))
      .playbook;
  try {
    const playbooks = await Promise.all(files.map((file) => loadTogether([file])));
    for (const playbook of playbooks) requireComplete(call, { playbook, options });
    return playbooks;
  } catch (error) {
    if (!diagnosticsOf(error).some(mayNeedOtherPlaybook)) throw error;
    return [await loadTogether([...source.files, ...files])];
  }
}

/** Throws DiagnosticError if an input names a step that the playbook does not have. */
export function requireComplete(
  { catalogues }: Call,
  { playbook, options }: Pick<LoadedPlaybook, 'playbook' | 'options'>,
): void {
  const steps = playbook.steps.filter(({ skip }) => skip === null);
  throwErrors(linkSteps({ catalogues, options, verb: 'plan' }, steps).diagnostics.filter(mayNeedOtherPlaybook));
}

/** Playbooks that are only compared with the log may share a name, so they are loaded together only after such an error. */
export function mayNeedOtherPlaybook({ code }: Diagnostic): boolean {
  return code === 'UNKNOWN_STEP' || code === 'TEMPLATE_UNDEFINED';
}
