// The two ways to open a run of `orphans`: with the playbooks of its stacks, or without any.
import { CLOUD_NAMES, DEFAULT_CLOUD } from '../../../core/cloud-names.ts';
import { advice, infra } from '../../../core/command-hints.ts';
import {
  type Diagnostic,
  DiagnosticError,
  diagnostic,
  diagnosticsOf,
  failure,
  throwErrors,
} from '../../../core/diagnostics.ts';
import { UNSCOPED } from '../../../core/log/facts.ts';
import { jsonEquals } from '../../../core/values/value.ts';
import { unusedSets } from '../../../playbook/render/workload.ts';
import { hasSeveralStacks } from '../../flags.ts';
import { openEachStack } from '../../playbooks/load-joined-stacks.ts';
import { openPlaybook } from '../../playbooks/open.ts';
import { lastAppliedLender } from '../../playbooks/optional-playbooks.ts';
import { mayNeedOtherPlaybook, requireComplete } from '../../playbooks/other-playbooks.ts';
import { authorityOfClouds } from '../../playbooks/scope-sign-in.ts';
import type { Call } from '../../run/call.ts';
import { warnOfPlaybookFlags } from '../../run/watch-options.ts';
import { type Authority, authorityOf, noAuth, signsIn, stackOf } from '../../workspace/built-in-credentials.ts';
import { configuredPaths, readConfiguration } from '../../workspace/configuration.ts';
import { type LoadedPlaybook, openWorkspace, type Workspace } from '../../workspace/workspace.ts';

export interface OpenedCall extends Call {
  readonly workspace: Workspace;
  /** The first of `opened`, if there is any. */
  readonly loaded: LoadedPlaybook | null;
  readonly opened: readonly LoadedPlaybook[];
  readonly byStack: ReadonlyMap<string, readonly LoadedPlaybook[]>;
  /** The search and the clean-up have this stack's auth. */
  readonly stack: string;
  readonly authority: Authority;
  canSignIn(provider: string): boolean;
  noticesOn(logUrl: string): readonly Diagnostic[];
  /** Runs once the states are read. `excludes` name none of them. Throws DiagnosticError. */
  checkUsage?(excludes: readonly string[]): void;
}

export async function openStacks(call: Call): Promise<OpenedCall> {
  const { opened, byStack } = await openByStack(call);
  const loaded = sharedWorkspace(opened);
  const authority = authorityOf(call, loaded, opened);
  const stacks = [...byStack.keys()];
  const [stack] = stacks;
  if (stack === undefined) throw new TypeError('orphans has opened no stack');
  const canSignIn = (provider: string) =>
    call.flags.emulator || stacks.some((one) => signsIn(authority.authOf(one, provider), provider));
  const noticesOn = () => opened.flatMap(({ notices }) => notices);
  return { ...call, workspace: loaded, loaded, opened, byStack, stack, authority, canSignIn, noticesOn };
}

export async function openWithoutPlaybook(call: Call): Promise<OpenedCall> {
  const { flags, command } = call;
  warnOfPlaybookFlags(call, 'without a playbook');
  const workspace = await openWorkspace(call);
  const { authOf, target, unloaded } = await authorityOfClouds(
    call,
    workspace,
    await lastAppliedLender(call, workspace),
  );
  return {
    ...call,
    workspace,
    loaded: null,
    opened: [],
    byStack: new Map(),
    stack: stackOf(call, workspace),
    authority: { authOf, target },
    canSignIn: (provider) => flags.emulator || signsIn(authOf('', provider), provider),
    noticesOn: (log) => [...workspace.config.notices, ...(flags.fromTerraform.length > 0 ? [] : [noStateRead(log)])],
    checkUsage: (excludes) => {
      throwErrors(excludes.map(unknownState));
      if (CLOUD_NAMES.every((name) => authOf('', name).auth === null) && !flags.emulator)
        throw new DiagnosticError([unloaded ?? noAuth(command, DEFAULT_CLOUD, 'or a playbook with an auth')]);
    },
  };
}

function noStateRead(log: string): Diagnostic {
  const detail = `No Terraform state was read (--from-terraform), only the event log ${log}.`;
  return diagnostic('NO_STATE_READ', detail);
}

function unknownState(word: string): Diagnostic {
  const hint = "give a state's path or URL, or a pattern such as '*/old.tfstate'";
  return diagnostic('UNKNOWN_STEP', `--exclude ${JSON.stringify(word)} matches no state of --from-terraform.`, {
    hint,
  });
}

/** All the playbooks, and those of each stack to check. */
async function openByStack(call: Call) {
  if (hasSeveralStacks(call.flags)) {
    const { loaded, each } = await openEachStack(call);
    return { opened: [loaded], byStack: new Map([...each].map(([stack, own]) => [stack, [own]])) };
  }
  const opened = await openEach(call);
  await refuseUnusedSets(call, opened);
  return { opened, byStack: new Map([[call.flags.stack ?? onlyStackOf(opened), opened]]) };
}

/** The playbooks were loaded one by one, and a `--set` need only suit one of them. Throws DiagnosticError. */
async function refuseUnusedSets({ flags, typedSets = flags.sets }: Call, opened: readonly LoadedPlaybook[]) {
  if (typedSets.length === 0) return;
  const files = opened.flatMap(({ fullSource }) => fullSource.files);
  throwErrors(await unusedSets(typedSets, files, opened[0]?.config.project?.defaults ?? null));
}

/** Opens the given playbooks, or those of infra.yaml. Each must load, or its resources would look orphaned. */
async function openEach(call: Call): Promise<readonly LoadedPlaybook[]> {
  const listing = call.playbooks.length > 0 ? null : (await openWorkspace(call)).config;
  const paths = listing === null ? call.playbooks : await configuredPaths(call.host.cwd, listing);
  const config = listing?.file ?? null;
  const playbooks: LoadedPlaybook[] = [];
  const problems: Diagnostic[] = [];
  for (const path of paths) {
    try {
      const loaded = await openUnder(call, [path], config);
      if (paths.length > 1) requireComplete(call, loaded);
      playbooks.push(loaded);
    } catch (error) {
      problems.push(...diagnosticsOf(error));
    }
  }
  if (paths.length > 1 && problems.some(mayNeedOtherPlaybook)) return [await openUnder(call, paths, config)];
  if (problems.length > 0) throw new DiagnosticError(problems);
  return playbooks;
}

/** A playbook without an infra.yaml of its own gets the one that lists it. */
async function openUnder(call: Call, paths: readonly string[], config: string | null): Promise<LoadedPlaybook> {
  if (config === null || (await readConfiguration(call, paths[0])).file !== null) return openPlaybook(call, paths);
  return await openPlaybook({ ...call, flags: { ...call.flags, config } }, paths);
}

/** The first playbook. Throws DiagnosticError (USAGE) unless all have its event log. */
function sharedWorkspace([first, ...others]: readonly LoadedPlaybook[]): LoadedPlaybook {
  if (first === undefined) {
    const hint = advice`\`${infra('orphans', { placeholder: '<playbook...>' })}\`, or playbooks: [...] in infra.yaml`;
    throw failure('USAGE', 'No playbook is given, and playbooks: of infra.yaml matches no file.', hint);
  }
  const other = others.find(({ eventlog }) => !jsonEquals(eventlog, first.eventlog));
  if (other === undefined) return first;
  const detail = `${first.playbook.path} and ${other.playbook.path} belong to different event logs.`;
  throw failure('USAGE', detail, 'give --eventlog or --config, or the playbooks of one folder');
}

/** The stack of infra.yaml, else the only one that the playbooks name, else `<unscoped>`. */
function onlyStackOf(playbooks: readonly LoadedPlaybook[]): string {
  const running = playbooks.flatMap(({ playbook }) => playbook.steps.filter(({ skip }) => skip === null));
  const steps = running.length > 0 ? running : playbooks.flatMap(({ playbook }) => playbook.defaults ?? []);
  const configured = playbooks.flatMap(({ config }) => config.stack ?? []);
  const stacks = [...new Set(configured.length > 0 ? configured : steps.flatMap(({ stack }) => stack ?? []))].sort();
  if (stacks.length <= 1) return stacks[0] ?? UNSCOPED;
  const detail = `The playbooks name several stacks (${stacks.join(', ')}), but orphans checks one at a time.`;
  throw failure('USAGE', detail, `run it with --stack ${stacks[0]} and then again for each other stack`);
}
