// The one loader of a stack of infra.yaml: its playbooks and workload files, for each command that is given none.
import { DiagnosticError } from '../../core/diagnostics.ts';
import { UNSCOPED } from '../../core/log/facts.ts';
import { once, onceWeakly } from '../../core/values/value.ts';
import { type PlanSource, readPlaybookFiles } from '../../playbook/files/playbook-files.ts';
import type { Call } from '../run/call.ts';
import { type Configuration, configuredPaths, selectStack } from '../workspace/configuration.ts';
import type { LoadedPlaybook } from '../workspace/workspace.ts';
import { openSource, optionsOf, readWorkloads } from './open.ts';

/** The files of the configuration's stack, with the call's `--set` and `--workload`. Throws DiagnosticError. */
export async function readStackSource(
  call: Call,
  config: Configuration,
  paths?: readonly string[],
): Promise<PlanSource> {
  const { cwd } = call.host;
  const workloads = await readWorkloads(call, config);
  const files = await readPlaybookFiles(cwd, paths ?? (await configuredPaths(cwd, config)));
  return { files, sets: call.flags.sets, workloads };
}

/**
 * As much of a stack as loads here, for a command that works from the log and only borrows auth and addresses: all its
 * playbooks, else each that loads alone, else its `defaults`. The steps may need values that only a pipeline has.
 */
export async function loadWhatLoads(
  call: Call,
  unselected: Configuration,
  name: string | null,
  given?: readonly string[],
): Promise<readonly LoadedPlaybook[]> {
  const stack = name === UNSCOPED ? null : name;
  const config = selectStack(unselected, stack);
  const options = { ...optionsOf(call.flags, config), stack };
  // Like `drift`, this needs none of the stack's secrets.
  const reader: Call = { ...call, command: 'drift', flags: { ...call.flags, stack } };
  const load = async (paths: readonly string[], isDefaultsOnly = false) => {
    try {
      const source = await readStackSource(reader, config, paths);
      return [await openSource(reader, { config, source, options, isBystander: true, isDefaultsOnly })];
    } catch (error) {
      if (error instanceof DiagnosticError) return [];
      throw error;
    }
  };
  const paths = given ?? (await configuredPaths(call.host.cwd, config));
  const together = paths.length > 1 ? await load(paths) : [];
  if (together.length > 0) return together;
  const loadAlone = async (path: string) => {
    const whole = await load([path]);
    return whole.length > 0 ? whole : load([path], true);
  };
  return (await Promise.all(paths.map(loadAlone))).flat();
}

/** `loadWhatLoads` for each stack, once in a call. `show` and `why` borrow both names and auth from the same playbooks. */
export const stackLoaderOf = onceWeakly((call: Call, config: Configuration) =>
  once((stack) => loadWhatLoads(call, config, stack)),
);
