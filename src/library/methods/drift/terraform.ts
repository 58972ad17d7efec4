// `drift --from-terraform`: it opens no playbook, and a log only for the grants that stacks own.

import { CLOUD_NAMES } from '../../../core/cloud-names.ts';
import { DiagnosticError, failure } from '../../../core/diagnostics.ts';
import { runTerraformDrift } from '../../../verbs/drift/terraform/run.ts';
import { TerraformClaims } from '../../../verbs/drift/terraform.ts';
import { SILENT_LISTENER } from '../../caller.ts';
import { flagWords, STACKS_FLAGS } from '../../flags.ts';
import { authorityOfClouds } from '../../playbooks/scope-sign-in.ts';
import type { Call } from '../../run/call.ts';
import { ownedResources } from '../../run/owned-resources.ts';
import { openPolicies } from '../../run/policies.ts';
import { warnOfPlaybookFlags, watchOptions } from '../../run/watch-options.ts';
import { claimsOfStates, convertState, withOtherCloud } from '../../terraform/conversion.ts';
import { readStates } from '../../terraform/states.ts';
import { withLogs } from '../../wiring/logs.ts';
import { withReaders } from '../../wiring/providers.ts';
import { noAuth, signsIn, stackOf } from '../../workspace/built-in-credentials.ts';
import { openWorkspace } from '../../workspace/workspace.ts';

export async function driftFromTerraform(call: Call) {
  const { flags } = call;
  checkUsage(call);
  await call.catalogues.loadAll();
  const workspace = await openWorkspace(call);
  const { authOf, target, unloaded } = await authorityOfClouds(call, workspace, null);
  const clouds = CLOUD_NAMES.filter((cloud) => signsIn(authOf('', cloud), cloud));
  const { policies, notices } = await openPolicies(call, workspace.config, [stackOf(call, workspace)]);
  return withReaders(call, workspace, [], async (readers) => {
    const { taken, skipped, failures, gaps, excludes } = await readStates(call, workspace, readers, (state) =>
      convertState(state, clouds),
    );
    const { states, catalogues } = await claimsOfStates(taken, call.catalogues);
    const options = await watchOptions(call, workspace);
    const claims = new TerraformClaims(states, catalogues, options);
    const [first] = claims.modelWithParents.owned.values();
    if (clouds.length === 0 && !flags.emulator && !flags.offline && first !== undefined)
      throw new DiagnosticError([
        ...failures,
        unloaded ?? noAuth(call.command, first.provider, 'or list a playbook with an auth in infra.yaml'),
      ]);
    const { report, model } = await runTerraformDrift(claims, {
      ...options,
      catalogues,
      readers,
      authOf,
      target,
      excludes,
      policies,
      notices: [...workspace.config.notices, ...notices, ...skipped],
      failures,
      // The report names a resource by its address in Terraform, so the listener must not learn the log's steps.
      readLog: () => withLogs({ ...call, listener: SILENT_LISTENER }, workspace, ({ log }) => log.read(target)),
      completeGaps: (found) => [...gaps, ...found.map((gap) => withOtherCloud(gap, 'drift', call, excludes))],
    });
    return { report, owned: ownedResources(catalogues, model) };
  });
}

function checkUsage(call: Call): void {
  const { flags, playbooks } = call;
  const [word] = playbooks.length > 0 ? ['playbook'] : flagWords(flags, 'stack', ...STACKS_FLAGS);
  if (word !== undefined) {
    const detail = `--from-terraform compares the cloud with Terraform's states, so it takes no ${word}.`;
    throw failure('USAGE', detail, 'check the states in one run, and your stacks in another');
  }
  warnOfPlaybookFlags(call, 'with --from-terraform');
}
