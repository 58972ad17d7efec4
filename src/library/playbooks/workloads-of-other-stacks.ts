// `--workload envs/prod.yaml` without `--stack prod` gives prod's values to another stack.

import { dirname, resolve } from 'node:path';
import { type Diagnostic, diagnostic, throwErrors } from '../../core/diagnostics.ts';
import { stackList } from '../../core/steps/reason-phrases.ts';
import { playbooksIn } from '../../core/steps/step.ts';
import { stacksOfPlaybooks } from '../../plan/declared/in-playbook.ts';
import { expandGlobs } from '../../playbook/files/globs.ts';
import { realPath } from '../../playbook/files/unrecorded-path.ts';
import type { Call } from '../run/call.ts';
import { settingsOfStack } from '../workspace/configuration.ts';
import type { LoadedPlaybook } from '../workspace/workspace.ts';

/**
 * Warns of each file of `--workload` that infra.yaml assigns to some stacks, but to none of the run's. Throws
 * DiagnosticError if the run would apply those values to a lasting stack.
 */
export async function workloadsOfOtherStacks(
  { flags, host, command, hasDefaultStack }: Call,
  { config, playbook, options }: LoadedPlaybook,
): Promise<readonly Diagnostic[]> {
  const { file, project } = config;
  if (flags.workloads.length === 0 || file === null || project === null) return [];
  const folder = dirname(file);
  const entries = await Promise.all(
    [...project.stacks].map(async ([name, settings]) => {
      const paths = await expandGlobs(folder, settings.workloads);
      return { name, settings, files: paths.map((path) => realPath(resolve(folder, path))) };
    }),
  );
  const running = [...stacksOfPlaybooks([playbook], options)];
  const own = running.map((stack) => settingsOfStack(config, stack));
  const isRefused =
    (command === 'plan' || command === 'apply') &&
    playbook.ephemeralStack === undefined &&
    playbooksIn(playbook).some(({ isOwnSyntax }) => isOwnSyntax);
  const found = [...new Set(flags.workloads)].flatMap((path) => {
    const readers = entries.filter(({ files }) => files.includes(realPath(resolve(host.cwd, path))));
    if (readers.length === 0 || readers.some(({ settings }) => own.includes(settings))) return [];
    const names = readers.map(({ name }) => name);
    const detail = `infra.yaml assigns ${path} to ${stackList(names)}, but this run gives its values to ${stackList(running)}.`;
    const hint = `if you mean ${names.join(' or ')}, choose it with --stack, and leave this --workload out`;
    if (!isRefused) return diagnostic('WORKLOAD_OF_OTHER_STACK', detail, { hint });
    const cause = `--stack may be ${flags.stack === null || hasDefaultStack ? 'missing' : 'wrong'}`;
    return diagnostic('MIX_UP', `${cause}: ${detail}`, {
      hint: `${hint}. To share the file, list it under this stack's workload in infra.yaml too`,
    });
  });
  throwErrors(found);
  return found;
}
