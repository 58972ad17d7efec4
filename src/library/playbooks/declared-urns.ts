// A renamed step writes no fact, so only its playbook knows which resource it has.
import { DiagnosticError } from '../../core/diagnostics.ts';
import { UNSCOPED } from '../../core/log/facts.ts';
import { stackName } from '../../core/log/fold.ts';
import type { Ownership } from '../../ownership/identity.ts';
import { StepResources } from '../../ownership/step-resources.ts';
import { prepare, withKeysOf } from '../../plan/prepare/prepare.ts';
import { readPlaybookFiles } from '../../playbook/files/playbook-files.ts';
import type { Call } from '../run/call.ts';
import { type Configuration, configuredPaths, selectStack } from '../workspace/configuration.ts';
import { knownTokens } from './credentials.ts';
import { loadPlaybook } from './load-playbook.ts';
import { optionsOf, readWorkloads } from './open.ts';

export interface StepUrn {
  readonly address: string;
  readonly urn: string;
}

/** The stack's owned resources that the playbooks of infra.yaml declare. A playbook that does not load here has none. */
export async function declaredUrns(
  call: Call,
  unselected: Configuration,
  stack: string,
  owners: readonly Ownership[],
): Promise<readonly StepUrn[]> {
  const { host, flags, catalogues } = call;
  const chosen = stack === UNSCOPED ? null : stack;
  const config = selectStack(unselected, chosen);
  const options = { ...optionsOf(flags, config), stack: chosen };
  const declaredIn = async (paths: readonly string[]): Promise<readonly StepUrn[]> => {
    const files = await readPlaybookFiles(host.cwd, paths);
    const source = { files, sets: [], workloads: await readWorkloads(call, config) };
    const tokenOf = await knownTokens(call, config.credentials);
    const { playbook } = await loadPlaybook(call, { config, source, options, isBystander: true }, tokenOf);
    const prepared = prepare({ catalogues }, playbook, options, 'plan');
    return owners.flatMap((ownership) => {
      const { declared } = withKeysOf(ownership, prepared);
      const own = [...declared.values()].filter((item) => item.spec.kind !== 'read' && stackName(item.stack) === stack);
      const resources = new StepResources(ownership, declared);
      return own.flatMap((item) => {
        const urn = resources.ownedOf(item)?.urn;
        return urn === undefined ? [] : { address: item.step.address, urn };
      });
    });
  };
  const tried = (paths: readonly string[]) =>
    declaredIn(paths).catch((error: unknown) => (error instanceof DiagnosticError ? null : Promise.reject(error)));
  const paths = await configuredPaths(host.cwd, config);
  const together = paths.length > 1 ? await tried(paths) : null;
  return together ?? (await Promise.all(paths.map((path) => tried([path])))).flatMap((found) => found ?? []);
}
