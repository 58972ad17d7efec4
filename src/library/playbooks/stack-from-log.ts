// A destroy from the log takes no step from a playbook. It still needs auth, endpoint and guard, which no fact may give.
import { DiagnosticError } from '../../core/diagnostics.ts';
import type { Playbook, Step } from '../../core/steps/step.ts';
import { objectPath, type PlanSource, readPlaybookFiles } from '../../playbook/files/playbook-files.ts';
import type { Call } from '../run/call.ts';
import { authorityOf } from '../workspace/authority.ts';
import { type Configuration, configuredPaths } from '../workspace/configuration.ts';
import { warnOfUnusedConfigs } from '../workspace/unused-configs.ts';
import type { LoadedPlaybook } from '../workspace/workspace.ts';
import { knownTokens } from './credentials.ts';
import { loadPlaybook } from './load-playbook.ts';
import { openSource, optionsOf, readWorkloads } from './open.ts';

/** Gets the defaults of infra.yaml and the guards. Its one step only routes. */
const EMPTY =
  'apiVersion: infra/v1\nmetadata: { name: stack }\ndefaults: { reconcile: enforce }\nworkflow: [{ step: end }]\n';

/** A playbook without steps for the selected stack, whose `defaults` have the access to each provider. */
export async function openStackFromLog(call: Call, config: Configuration): Promise<LoadedPlaybook> {
  await warnOfUnusedConfigs(call, config, []);
  await call.catalogues.loadAll();
  const path = objectPath(0);
  const source = { files: [{ path, fullPath: config.file ?? path, text: EMPTY }], sets: [], workloads: [] };
  const options = optionsOf(call.flags, config);
  const empty = await openSource({ ...call, flags: { ...call.flags, stack: null } }, { config, source, options });
  const checkedOut = await lendingPlaybook(call, empty);
  const steps = checkedOut?.steps.filter(({ skip }) => skip === null) ?? [];
  const candidates = [...steps, ...(checkedOut?.defaults ?? []), ...(empty.playbook.defaults ?? [])];
  const lenders = (empty.playbook.defaults ?? []).map((fallback): Step => {
    const own = candidates.filter(({ provider }) => provider === fallback.provider);
    const lender = own.find(({ auth }) => auth !== null) ?? own[0] ?? fallback;
    const { auth, settings } = authorityOf(call, empty).authOf(options.stack ?? '', lender.provider, lender);
    return { ...lender, auth: lender.auth ?? auth, settings, stack: options.stack, reconcile: 'enforce', dryRun: null };
  });
  const playbook: Playbook = { ...empty.playbook, path: 'infra.yaml', steps: [], defaults: lenders, isFromLog: true };
  return { ...empty, playbook, typedSource: { ...source, files: [] } };
}

/** The steps may need values that only the branch had. Then `defaults` must do, or the caller's config.yaml. */
async function lendingPlaybook(call: Call, { config, options }: LoadedPlaybook): Promise<Playbook | null> {
  const { cwd } = call.host;
  const tokenOf = await knownTokens(call, config.credentials);
  const read = async (): Promise<PlanSource> => ({
    files: await readPlaybookFiles(cwd, await configuredPaths(cwd, config)),
    sets: call.flags.sets,
    workloads: await readWorkloads(call, config),
  });
  for (const isDefaultsOnly of [false, true]) {
    try {
      const inputs = { config, source: await read(), options, isBystander: true, isDefaultsOnly };
      return (await loadPlaybook(call, inputs, tokenOf)).playbook;
    } catch (error) {
      if (!(error instanceof DiagnosticError)) throw error;
    }
  }
  return null;
}
