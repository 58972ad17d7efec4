// The possible users of an unmanaged resource, besides the log and the states: the listed playbooks, and the run itself.

import { DiagnosticError } from '../../../core/diagnostics.ts';
import { stacksOf } from '../../../core/log/fold.ts';
import { uncheckedIn } from '../../../core/steps/needed-outputs.ts';
import type { LogState } from '../../../eventlog/event-log.ts';
import { Ownership } from '../../../ownership/identity/resource-index.ts';
import { linkedSteps } from '../../../plan/declared/in-playbook.ts';
import { DEFAULT_OPTIONS, type OtherPlaybook } from '../../../plan/engine-ports.ts';
import { isPattern } from '../../../playbook/config/stacks.ts';
import type { BucketInUse, Owners } from '../../../verbs/orphans/users.ts';
import { loadWhatLoads } from '../../playbooks/load-one-stack.ts';
import type { Call } from '../../run/call.ts';
import { listedStacksPort, otherPlaybooksPort } from '../../run/playbook-run.ts';
import { stackNames } from '../../workspace/configuration.ts';
import type { LoadedPlaybook } from '../../workspace/workspace.ts';
import type { OpenedCall } from './open.ts';

type ListedSteps = Pick<Owners, 'playbooks' | 'unreadPlaybook'>;

/** Sends no request to a cloud. */
export async function ownersOf(call: OpenedCall, log: LogState) {
  const steps = await (call.loaded ? listedSteps(call, call.loaded, log) : stepsThatLoad(call, log));
  return { ...steps, log, buckets: bucketsInUse(call) };
}

/** The steps of the run's playbooks, and of all that infra.yaml lists. */
async function listedSteps(
  call: OpenedCall,
  loaded: LoadedPlaybook,
  { model, stackRows }: LogState,
): Promise<ListedSteps> {
  const except = new Set(loaded.options.stacks ?? [loaded.config.selected?.name ?? []].flat());
  const query = { except, logged: new Set(stacksOf(model)), stackRows };
  const others = [
    (await otherPlaybooksPort(call, loaded).otherPlaybooks?.load()) ?? [],
    (await listedStacksPort(call, loaded).listedStacks?.(query)) ?? [],
  ].flat();
  const all = [
    ...[...call.byStack].flatMap(([stack, own]) => own.map(({ playbook }) => ({ playbook, stack }))),
    ...others.flatMap(({ playbooks }) => playbooks),
  ];
  const [unloaded] = others.flatMap(({ errors }) => errors.map(({ source, summary }) => source?.file ?? summary));
  const { playbooks, unreadPlaybook } = linkEach(call, all, model);
  return { playbooks, unreadPlaybook: unloaded ?? unreadPlaybook };
}

/** For a report that needs no playbook. One that does not load is passed over, so a clean-up must not rely on this. */
async function stepsThatLoad(call: OpenedCall, { model }: LogState): Promise<ListedSteps> {
  const { config } = call.workspace;
  const named = stackNames(config).filter((name) => !isPattern(name));
  const loads = (named.length > 0 ? named : [config.stack]).map(async (stack) =>
    (await loadWhatLoads(call, config, stack)).map(({ playbook }) => ({ playbook, stack })),
  );
  return linkEach(call, (await Promise.all(loads)).flat(), model);
}

function linkEach(
  call: Call,
  all: readonly Pick<OtherPlaybook, 'playbook' | 'stack'>[],
  model: LogState['model'],
): ListedSteps {
  const problems: string[] = [];
  const ownership = new Ownership(call.catalogues, model);
  const playbooks = all.flatMap(({ playbook, stack }) => {
    if (uncheckedIn(playbook) > 0) problems.push(`${playbook.path} needs an unpublished output`);
    const options = { ...DEFAULT_OPTIONS, stack, emulator: call.flags.emulator };
    try {
      return [linkedSteps(call, ownership, { playbooks: [playbook], options })];
    } catch (error) {
      if (!(error instanceof DiagnosticError)) throw error;
      problems.push(playbook.path);
      return [];
    }
  });
  return { playbooks, unreadPlaybook: problems[0] ?? null };
}

/** The buckets of the given states, also of excluded ones, and of the event logs. */
function bucketsInUse({ flags, workspace: { eventlog, readEventlogs } }: OpenedCall): readonly BucketInUse[] {
  const logs = [eventlog, ...readEventlogs].flatMap((log) => (log.kind === 'shared' ? log.url : []));
  const bucketsOf = (sources: readonly string[], holds: BucketInUse['holds']) =>
    sources.flatMap((source) => {
      const [url, name] = /^(?:gs|s3):\/\/([^/]+)/.exec(source) ?? [];
      return url === undefined || name === undefined ? [] : { name, url, holds };
    });
  return [...bucketsOf(flags.fromTerraform, 'the Terraform states'), ...bucketsOf(logs, 'the event log')];
}
