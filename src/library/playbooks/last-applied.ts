// The playbooks that a stack last applied. Its facts have the digests of their plans, and a stored plan has the paths
// and values. Neither is trusted: they only choose among the files of the project, and those below the current folder.
import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import { sentence } from '../../core/command-hints.ts';
import { failure, shortList } from '../../core/diagnostics.ts';
import { isInside } from '../../core/file-paths.ts';
import { allClaims, type Owned } from '../../core/log/fold.ts';
import { jsonEquals, once } from '../../core/values/value.ts';
import type { LogState } from '../../eventlog/event-log.ts';
import { timeOf } from '../../eventlog/rows/row-order.ts';
import { loadPlan, loadSharedPlan, type StoredPlan } from '../../plan/store/plan-store.ts';
import { realPathOf } from '../../playbook/files/allowed-paths.ts';
import { isHiddenSet, type Operands, type PlanFolders, setKey } from '../../playbook/files/operands.ts';
import { readPlaybookFiles } from '../../playbook/files/playbook-files.ts';
import { playbookNameIn } from '../../playbook/files/playbook-name.ts';
import { stackNotice } from '../../verbs/watching/owned-report-parts.ts';
import type { Call } from '../run/call.ts';
import { readTargetState } from '../run/log-target.ts';
import { openLogEarly, readLogEarly } from '../wiring/logs.ts';
import { type Configuration, selectStack } from '../workspace/configuration.ts';
import { type Workspace, workspaceOf } from '../workspace/workspace.ts';
import { idleApplyOf, type TimedApply } from './no-op-applies.ts';
import { inStack } from './resolve-stack-flag.ts';

const NAME_THEM = 'name the playbooks on the command line, or list them in infra.yaml';

/** The command line of an earlier apply, as far as it decides what the playbooks declare. */
interface EarlierApply {
  readonly playbooks: readonly string[];
  readonly values: Pick<Call['flags'], 'stack' | 'sets' | 'workloads'>;
}

/**
 * The call with the playbooks and values of its stack's last apply. Null if the log has no apply of a playbook. Throws
 * DiagnosticError if it has, and they can't all be recovered: with only some, resources would look orphaned.
 */
export async function withLastApplied(
  call: Call,
  config: Configuration,
  { refusesUnknownStack }: { readonly refusesUnknownStack: boolean },
): Promise<Call | null> {
  await call.catalogues.loadAll();
  const workspace = workspaceOf(call.host, call.flags, config, false);
  const read = (target: string) => readLogEarly(call, workspace, target);
  const { target, state } = await readTargetState(call, { read }, { readsCloud: true });
  const [unknown] = refusesUnknownStack ? stackNotice(state.model, call.flags.stack) : [];
  if (unknown !== undefined)
    throw failure('USAGE', sentence`No playbook is given, and ${unknown.detail}`, `correct --stack, or ${NAME_THEM}`);
  const claims = allClaims(state.model).filter(({ stack }) => (call.flags.stack ?? stack) === stack);
  if (claims.every(({ playbook }) => playbook === null)) return null;

  const stacks = [...new Set(claims.map(({ stack }) => stack))].sort();
  const [stack = ''] = stacks;
  if (stacks.length > 1) {
    const detail = 'No playbook is given, and the log has several stacks.';
    throw failure('USAGE', detail, `add --stack with one of ${shortList(stacks)}`);
  }
  const { selected, playbooks: listed } = selectStack(config, stack);
  const found =
    selected !== null && listed.length > 0
      ? await inStack({ ...call, flags: { ...call.flags, stack } })
      : joined(call, stack, await lastApplies(call, workspace, { target, state }, claims));
  const { sets, workloads } = found.flags;
  const values = [...sets.map((set) => `--set ${setKey(set)}`), ...workloads.map((path) => `--workload ${path}`)];
  const withValues = values.length === 0 ? '' : `, with ${values.join(', ')}`;
  call.listener.note(`using ${found.playbooks.join(', ')}, which stack ${stack} last applied${withValues}`);
  return found;
}

/** For each playbook that has one of the claims, its newest apply. */
async function lastApplies(
  call: Call,
  workspace: Workspace,
  { target, state }: { readonly target: string; readonly state: LogState },
  claims: readonly Owned[],
) {
  const log = await openLogEarly(call, workspace, workspace.eventlog);
  const { folder } = workspace;
  const { folders } = folder;
  await folder.check();
  const storedPlan = once(
    async (digest: string) =>
      (await loadPlan(folder.plans, digest, folders)) ??
      ('plans' in log ? loadSharedPlan(log.plans, digest, folders, call.host.now()) : null),
  );

  const sought = new Set(claims.flatMap(({ playbook }) => playbook ?? []));
  const applies: EarlierApply[] = [];
  const stack = claims[0]?.stack ?? '';
  const logged = loggedApplies(state, stack);
  const idle = [...sought].flatMap((name) => {
    const apply = idleApplyOf(folder, [target, stack, name]);
    return apply === null ? [] : { ...apply, names: new Set([name]) };
  });
  const candidates = newestFirst(idle, logged);
  // Fetched together. An error counts only if the loop gets to its plan.
  const newest = [...sought].flatMap((name) => candidates.find(({ names }) => names.has(name)) ?? []);
  await Promise.allSettled(newest.map(({ digest }) => storedPlan(digest)));
  for (const { digest, names } of candidates) {
    const own = [...names].filter((name) => sought.has(name));
    if (own.length === 0) continue;
    const stored = await storedPlan(digest);
    if (stored === null || stored.options.stacks !== undefined) break;
    if (stored.verb === 'destroy') continue;
    const apply = recovered(call, folders, stored);
    // The file may have got another `metadata.name` before a newer apply.
    const isOutdated = apply.playbooks.every((path) => applies.some(({ playbooks }) => playbooks.includes(path)));
    const found = isOutdated ? own : await playbookNames(call, apply.playbooks);
    if (!own.every((name) => found.includes(name))) break;
    for (const name of found) sought.delete(name);
    if (!isOutdated) applies.push(apply);
  }
  if (sought.size === 0) return applies;
  const detail = `No playbook is given, and no stored plan leads to the file and the values of the playbook ${shortList([...sought])}.`;
  throw failure('USAGE', detail, `${NAME_THEM}; repeat any --set and --workload of the apply`);
}

async function playbookNames({ host }: Call, paths: readonly string[]): Promise<readonly string[]> {
  return (await readPlaybookFiles(host.cwd, paths)).flatMap(({ text }) => playbookNameIn(text) ?? []);
}

/** An apply with the names of its playbooks. */
type NamedApply = TimedApply & { readonly names: Set<string> };

/** Puts each idle apply before the first logged one that is not newer. The log keeps its order, whatever its clocks say. */
function newestFirst(idle: readonly NamedApply[], logged: readonly NamedApply[]): readonly NamedApply[] {
  const all = [...logged];
  for (const apply of idle) {
    const older = all.findIndex(({ at }) => at <= apply.at);
    all.splice(older < 0 ? all.length : older, 0, apply);
  }
  return all;
}

/** The stack's last applies, newest first, each with the playbooks whose steps wrote a fact. */
function loggedApplies({ lastApplies = [] }: LogState, ofStack: string): readonly NamedApply[] {
  const byDigest = new Map<string, NamedApply>();
  for (const { digest, playbook, recordedAt } of lastApplies.filter(({ stack }) => stack === ofStack).reverse()) {
    byDigest.getOrInsert(digest, { digest, at: timeOf(recordedAt) ?? 0, names: new Set() }).names.add(playbook);
  }
  return [...byDigest.values()];
}

/** The call's own `--set` and `--workload` take the place of the stored ones. */
function recovered({ flags }: Call, folders: PlanFolders, { source, options }: StoredPlan): EarlierApply {
  const playbooks = source.files.map(({ path }) => {
    if (isOwnFile(path, folders)) return path;
    const detail = `No playbook is given, and the last apply had ${path}, which is no file of the project.`;
    throw failure('USAGE', detail, NAME_THEM);
  });
  const workloadFile = ({ path }: { readonly path: string }) => {
    if (isOwnFile(path, folders)) return path;
    const detail = `The last apply had --workload ${path}, which is no file of the project.`;
    throw failure('USAGE', detail, 'give each --workload again');
  };
  const workloads = flags.workloads.length > 0 ? flags.workloads : source.workloads.map(workloadFile);
  return { playbooks, values: { stack: options.stack, sets: recoveredSets(source, flags.sets), workloads } };
}

function recoveredSets(source: Operands, given: readonly string[]): readonly string[] {
  const stored = source.sets.filter((set) => !given.map(setKey).includes(setKey(set)));
  const lost = stored.filter(isHiddenSet).map((set) => `--set ${setKey(set)}`);
  if (lost.length === 0) return [...stored, ...given];
  const detail = `The last apply had ${lost.join(', ')}. A value that may be secret is not stored.`;
  throw failure('USAGE', detail, `add ${lost.map((flag) => `${flag}=<value>`).join(' ')}`);
}

/** False if there is no such file, or if the path or a link leads out. */
function isOwnFile(path: string, { project, cwd }: PlanFolders): boolean {
  const full = resolve(cwd, path);
  return existsSync(full) && [project, cwd].some((folder) => isInside(realPathOf(full), realPathOf(folder)));
}

function joined(call: Call, stack: string, applies: readonly EarlierApply[]): Call {
  const playbooks = [...new Set(applies.flatMap((apply) => apply.playbooks))];
  const [values, ...others] = applies.map(({ values: { sets, workloads } }) => ({ sets, workloads }));
  if (others.some((other) => !jsonEquals(other, values))) {
    const detail = `No playbook is given, and ${shortList(playbooks)} were applied with different --set or --workload.`;
    throw failure('USAGE', detail, 'name the playbooks, with their --set and --workload');
  }
  const hadStackFlag = applies.some((apply) => apply.values.stack === stack);
  const { typedSets = call.flags.sets } = call;
  return { ...call, playbooks, typedSets, flags: { ...call.flags, ...values, ...(hadStackFlag && { stack }) } };
}
