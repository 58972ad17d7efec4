// The stacks that `--all` and `--stacks` select, and their files.
import { failure, shortList } from '../../core/diagnostics.ts';
import { didYouMean } from '../../core/text/nearest.ts';
import { orderOfStacks } from '../../playbook/config/stacks.ts';
import { type PlanSource, readPlaybookFiles } from '../../playbook/files/playbook-files.ts';
import { flagWords, STACKS_FLAGS } from '../flags.ts';
import type { Call } from '../run/call.ts';
import {
  type Configuration,
  configuredPaths,
  readConfiguration,
  refuseMissedPlaybooks,
  selectStack,
  settingsOfStack,
} from '../workspace/configuration.ts';
import { warnOfUnusedConfigs } from '../workspace/unused-configs.ts';
import { readWorkloads } from './open.ts';

export interface SelectedStacks {
  /** It selects no stack. */
  readonly config: Configuration;
  /** The playbooks and workload files of each stack. Needed stacks come first. */
  readonly sources: ReadonlyMap<string, PlanSource>;
}

/** Throws DiagnosticError. */
export async function selectStacks(call: Call): Promise<SelectedStacks> {
  const read = selectStack(await readConfiguration(call), null);
  // An untrusted playbook gets neither environment variables nor credentials.
  const config = call.flags.untrusted ? { ...read, env: {}, credentials: {} } : read;
  const names = selectedNames(call, config);
  const sources = new Map(
    await Promise.all(names.map(async (name) => [name, await readStack(call, config, name)] as const)),
  );
  const files = new Map([...sources.values()].flatMap(({ files }) => files.map((file) => [file.fullPath, file])));
  await warnOfUnusedConfigs(call, config, [...files.values()]);
  return { config, sources };
}

function selectedNames({ flags }: Call, config: Configuration): readonly string[] {
  const lasting = config.project === null ? [] : orderOfStacks(config.project.stacks);
  if (lasting.length === 0) {
    const detail = config.file === null ? 'There is no infra.yaml here.' : 'infra.yaml names no lasting stack.';
    throw failure(
      'USAGE',
      `${flagWords(flags, ...STACKS_FLAGS)[0]} selects nothing. ${detail}`,
      'list the stacks under stacks: in infra.yaml',
    );
  }
  const unknown = flags.stacks.find((name) => !lasting.includes(name));
  if (unknown === undefined) return flags.all ? lasting : lasting.filter((name) => flags.stacks.includes(name));
  const detail = `infra.yaml names no lasting stack ${JSON.stringify(unknown)}. It names ${shortList(lasting)}.`;
  const isKnown = settingsOfStack(config, unknown) !== null;
  const hint = isKnown ? 'run that stack alone, with --stack' : didYouMean(unknown, lasting);
  throw failure('STACK_NOT_NAMED', detail, hint ?? 'add it to stacks: in infra.yaml');
}

async function readStack(call: Call, unselected: Configuration, stack: string): Promise<PlanSource> {
  const { cwd } = call.host;
  const config = selectStack(unselected, stack);
  const [paths, workloads] = await Promise.all([
    configuredPaths(cwd, config),
    readWorkloads(call, config),
    refuseMissedPlaybooks(config),
  ]);
  if (paths.length === 0)
    throw failure('CONFIG_INVALID', `infra.yaml has no playbook for the stack ${stack}.`, 'add playbooks: [app.yaml]');
  const files = await readPlaybookFiles(cwd, paths);
  const ofStack = <File>(file: File) => ({ ...file, stack });
  return { files: files.map(ofStack), sets: [], workloads: workloads.map(ofStack) };
}
