import { resolve } from 'node:path';
import { type Diagnostic, diagnosticsOf, throwErrors } from '../../core/diagnostics.ts';
import type { Playbook } from '../../core/steps/step.ts';
import { linkSteps } from '../../plan/prepare/link.ts';
import { type PlaybookFile, readPlaybookFiles } from '../../playbook/files/playbook-files.ts';
import type { Call } from '../run/call.ts';
import { configuredPaths, refuseMissedPlaybooks } from '../workspace/configuration.ts';
import type { LoadedPlaybook } from '../workspace/workspace.ts';
import { knownTokens } from './credentials.ts';
import { loadPlaybook } from './load-playbook.ts';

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
