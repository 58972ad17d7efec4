import { CLOUD_NAMES } from '../../../core/cloud-names.ts';
import { infra, type Word } from '../../../core/command-hints.ts';
import type { OrphansReport } from '../../../core/documents/reports.ts';
import { groupBy } from '../../../core/graph.ts';
import { UNSCOPED } from '../../../core/log/facts.ts';
import { claimsOn, type OwnershipModel } from '../../../core/log/fold.ts';
import { flagWords } from '../../flags.ts';
import { completeCommands, type HintContext } from '../../hints/next-command.ts';
import { CLOUDS } from '../../wiring/registry.ts';

/**
 * Gives the report the imports that write steps for its unmanaged resources: one for each searched scope that has any.
 * `stacks` are those of the run.
 */
export async function withImportCommands(
  run: HintContext,
  report: OrphansReport,
  model: OwnershipModel,
  stacks: readonly string[],
): Promise<OrphansReport> {
  const { unmanaged } = report;
  if (unmanaged === undefined) return report;
  const { flags } = run;
  const importCommands: string[] = [];
  for (const provider of CLOUD_NAMES) {
    const found = unmanaged.resources.filter(
      ({ urn, isUnimportable }) => !isUnimportable && urn?.startsWith(`${provider}:`),
    );
    if (found.length === 0) continue;
    const { homeOf } = await CLOUDS[provider].scopes();
    const owned = [...model.owned.values()].filter((one) => one.provider === provider);
    const claims = groupBy(owned.flatMap(claimsOn), homeOf);
    const byScope = groupBy(found, ({ home = '' }) => flags.from ?? home);
    for (const scope of [...byScope.keys()].sort()) {
      // A Google folder's resources are in its projects.
      const homes = new Set([scope, ...(byScope.get(scope) ?? []).flatMap(({ home }) => home ?? [])]);
      const owners = new Set([...homes].flatMap((home) => claims.get(home) ?? []).map(({ stack }) => stack));
      const words = ['--provider', provider, ...stackWords([...owners], stacks), ...flagWords(flags, 'fromTerraform')];
      const command = infra('import', '--unmanaged', '--from', scope, ...words);
      importCommands.push(completeCommands({ ...run, loaded: null }, command));
    }
  }
  return { ...report, unmanaged: { ...unmanaged, importCommands } };
}

/** A guess would give one stack's resources to another, whose `destroy` would delete them. */
function stackWords(owners: readonly string[], ofRun: readonly string[]): readonly Word[] {
  const [stack = UNSCOPED, ...others] = owners.length === 1 || ofRun.length === 0 ? owners : ofRun;
  if (others.length > 0) return ['--stack', { placeholder: '<stack>' }];
  return stack === UNSCOPED ? [] : ['--stack', stack];
}
