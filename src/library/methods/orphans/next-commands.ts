import { CLOUD_NAMES } from '../../../core/cloud-names.ts';
import { infra, type Word } from '../../../core/command-hints.ts';
import type { UnmanagedReport } from '../../../core/documents/authors-and-unmanaged.ts';
import type { OrphansReport } from '../../../core/documents/reports.ts';
import { UNSCOPED } from '../../../core/log/facts.ts';
import { claimsOn, forStack, type OwnershipModel } from '../../../core/log/fold.ts';
import { playbooksIn } from '../../../core/steps/step.ts';
import type { LogState } from '../../../eventlog/event-log.ts';
import { prunesWithoutFlag } from '../../../plan/declared/leftovers.ts';
import { DEFAULT_OPTIONS } from '../../../plan/engine-ports.ts';
import { isPattern } from '../../../playbook/config/stacks.ts';
import { flagWords, hasSeveralStacks } from '../../flags.ts';
import { completeCommands } from '../../hints/next-command.ts';
import { otherPlaybooksPort } from '../../run/playbook-run.ts';
import { CLOUDS } from '../../wiring/registry.ts';
import { stackNames } from '../../workspace/configuration.ts';
import type { LoadedPlaybook } from '../../workspace/workspace.ts';
import type { OpenedCall } from './open.ts';

export async function withNextCommands(
  run: OpenedCall,
  report: OrphansReport,
  state: LogState,
): Promise<OrphansReport> {
  const { unmanaged } = report;
  return {
    ...report,
    unmanaged: unmanaged && { ...unmanaged, importCommands: await importsOf(run, unmanaged, state.model) },
    commands: run.loaded
      ? orphanCommands({ ...run, loaded: namingAll(run.loaded, run.opened) }, report, state)
      : undefined,
  };
}

/** The imports that write steps for the unmanaged resources: one for each searched scope that has any. */
async function importsOf(run: OpenedCall, unmanaged: UnmanagedReport, model: OwnershipModel) {
  const { flags, loaded, byStack, workspace } = run;
  const stacks = loaded ? [...byStack.keys()] : stackNames(workspace.config).filter((name) => !isPattern(name));
  const importCommands: string[] = [];
  for (const provider of CLOUD_NAMES) {
    const found = unmanaged.resources.filter(
      ({ urn, isUnimportable }) => !isUnimportable && urn?.startsWith(`${provider}:`),
    );
    if (found.length === 0) continue;
    const { homeOf } = await CLOUDS[provider].scopes();
    const owned = [...model.owned.values()].filter((one) => one.provider === provider);
    const claims = Map.groupBy(owned.flatMap(claimsOn), homeOf);
    const byScope = Map.groupBy(found, ({ home = '' }) => flags.from ?? home);
    for (const scope of [...byScope.keys()].sort()) {
      // A Google folder's resources are in its projects.
      const homes = new Set([scope, ...(byScope.get(scope) ?? []).flatMap(({ home }) => home ?? [])]);
      const owners = new Set([...homes].flatMap((home) => claims.get(home) ?? []).map(({ stack }) => stack));
      const words = ['--provider', provider, ...stackWords([...owners], stacks), ...flagWords(flags, 'fromTerraform')];
      const command = infra('import', '--unmanaged', '--from', scope, ...words);
      importCommands.push(completeCommands({ ...run, loaded: null }, command));
    }
  }
  return importCommands;
}

/** A guess would give one stack's resources to another, whose `destroy` would delete them. */
function stackWords(owners: readonly string[], ofRun: readonly string[]): readonly Word[] {
  const [stack = UNSCOPED, ...others] = owners.length === 1 || ofRun.length === 0 ? owners : ofRun;
  if (others.length > 0) return ['--stack', { placeholder: '<stack>' }];
  return stack === UNSCOPED ? [] : ['--stack', stack];
}

/** The commands that delete the report's orphans, or stop managing one. */
function orphanCommands(run: OpenedCall, { orphans, gaps = [] }: OrphansReport, { model, stackRows }: LogState) {
  const isPrunable = [...run.byStack].every(([stack, playbooks]) => {
    const names = playbooks.flatMap(({ playbook }) => playbooksIn(playbook)).map(({ name }) => name);
    const { owned } = forStack(model, stack);
    return orphans.every((orphan) => orphan.stack !== stack || names.includes(owned.get(orphan.urn)?.playbook ?? ''));
  });
  const isNarrowed = gaps.some(({ reason }) => reason === 'unselected_resources');
  const targets = isNarrowed ? orphans.flatMap(({ urn }) => ['--target', urn]) : [];
  const isPlainEnough = [...run.byStack].every(([stack, loaded]) => {
    const { owned } = forStack(model, stack);
    const [ports, playbooks] = [otherPlaybooksPort(run, run.loaded), loaded.map(({ playbook }) => playbook)];
    const own = orphans.flatMap((orphan) => (orphan.stack === stack && owned.get(orphan.urn)) || []);
    return prunesWithoutFlag({ ports, model, stackRows, playbooks, options: { ...DEFAULT_OPTIONS, stack } }, own);
  });
  const pruning = isPlainEnough ? [] : ['--prune'];
  const only = orphans.length === 1 ? orphans[0] : undefined;
  const stackWords = hasSeveralStacks(run.flags)
    ? ['--stack', only?.stack ?? { placeholder: 'STACK' }]
    : flagWords(run.flags, 'stack');
  const operand = only && (run.listener.names?.operandOf(only.urn, 'forget', only.stack) ?? only.urn);
  return {
    prune: isPrunable ? completeCommands(run, infra('plan', ...pruning, ...targets)) : null,
    forget: completeCommands(run, infra('forget', operand ?? { placeholder: 'STEP' }, ...stackWords)),
  };
}

/** `orphans` opens its playbooks one by one, and a plan must name them all. */
function namingAll(first: LoadedPlaybook, playbooks: readonly LoadedPlaybook[]): LoadedPlaybook {
  const typed = ({ typedSource, source }: LoadedPlaybook) => typedSource ?? source;
  return { ...first, typedSource: { ...typed(first), files: playbooks.flatMap((one) => typed(one).files) } };
}
