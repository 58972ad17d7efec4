// The files of the stacks that `--all`, `--stacks` and `--env` select.

import { ITS_FILE, listingWords } from '../../core/advised-listings.ts';
import { failure } from '../../core/diagnostics.ts';
import { distinctBy } from '../../core/distinct.ts';
import type { PlanSource } from '../../playbook/files/playbook-files.ts';
import type { Call } from '../run/call.ts';
import {
  type Configuration,
  readConfiguration,
  refuseMissedPlaybooks,
  selectStack,
} from '../workspace/configuration.ts';
import { listingOf } from '../workspace/listings.ts';
import { selectedNames } from '../workspace/selected-stack-names.ts';
import { checkUnusedConfigs } from '../workspace/unused-configs.ts';
import { readStackSource } from './load-one-stack.ts';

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
  const names = selectedNames(call.flags, config);
  const sources = new Map(
    await Promise.all(names.map(async (name) => [name, await readStack(call, config, name)] as const)),
  );
  const files = [...sources.values()].flatMap(({ files }) => files);
  await checkUnusedConfigs(
    call,
    config,
    distinctBy(files, ({ fullPath }) => fullPath),
  );
  return { config, sources };
}

async function readStack(call: Call, unselected: Configuration, stack: string): Promise<PlanSource> {
  const config = selectStack(unselected, stack);
  await refuseMissedPlaybooks(config);
  const { files, workloads } = await readStackSource(call, config);
  if (files.length === 0)
    throw failure(
      'CONFIG_INVALID',
      `infra.yaml has no playbook for the stack ${stack}.`,
      listingWords(listingOf(config, stack), ITS_FILE),
    );
  const ofStack = <File>(file: File) => ({ ...file, stack });
  return { files: files.map(ofStack), sets: [], workloads: workloads.map(ofStack) };
}
