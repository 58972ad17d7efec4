// `drift --from-terraform`: it opens no playbook and no log.

import { CLOUD_NAMES } from '../../../core/cloud-names.ts';
import { DiagnosticError, diagnosticsOf, failure } from '../../../core/diagnostics.ts';
import type { DriftReport } from '../../../core/documents/reports.ts';
import { markKnownDrift } from '../../../core/news/known-findings.ts';
import { lazily } from '../../../core/values/value.ts';
import { withGrantViolations } from '../../../verbs/drift/policy-violations.ts';
import type { CheckRequest } from '../../../verbs/drift/request.ts';
import { shownPath } from '../../../verbs/drift/shown-entry.ts';
import {
  driftWithoutSecrets,
  findTerraformDrift,
  TerraformClaims,
  withGrantPlaces,
} from '../../../verbs/drift/terraform.ts';
import { withDriftAuthors } from '../../../verbs/watching/authors.ts';
import { withApisOfSearch, withOneEnableCommand } from '../../../verbs/watching/disabled-apis.ts';
import { secretHider } from '../../../verbs/watching/state-secrets.ts';
import { withGrants, withoutGrants } from '../../../verbs/watching/unmanaged.ts';
import { flagWords, STACKS_FLAGS } from '../../flags.ts';
import { completeHints } from '../../hints/next-command.ts';
import { authorityOfClouds } from '../../playbooks/scope-sign-in.ts';
import type { Call } from '../../run/call.ts';
import { ownedResources } from '../../run/owned-resources.ts';
import { openPolicies } from '../../run/policies.ts';
import { claimsOfStates, convertState, withOtherCloud } from '../../terraform/conversion.ts';
import { readStates } from '../../terraform/states.ts';
import { withoutEffect } from '../../unused-flags.ts';
import { priceCatalogues } from '../../wiring/catalogues.ts';
import { withReaders } from '../../wiring/providers.ts';
import { noAuth, signsIn, stackOf } from '../../workspace/built-in-credentials.ts';
import { openWorkspace } from '../../workspace/workspace.ts';

/** A state does not say when it was written. */
export const HISTORY_MS = 30 * 24 * 60 * 60 * 1000;

export async function driftFromTerraform(call: Call) {
  const { flags, host } = call;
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
    const ignores = { ignores: workspace.config.ignore, now: host.now() };
    const claims = new TerraformClaims(states, catalogues, ignores);
    const secrets = states.flatMap((state) => state.secrets);
    const hide = lazily(() => secretHider(secrets));
    const [first] = claims.modelWithParents.owned.values();
    if (clouds.length === 0 && !flags.emulator && !flags.offline && first !== undefined)
      throw new DiagnosticError([
        ...failures,
        unloaded ?? noAuth(call.command, first.provider, 'or list a playbook with an auth in infra.yaml'),
      ]);
    const request: CheckRequest = {
      state: { model: claims.model },
      catalogues,
      readers,
      authOf,
      target,
      targets: flags.targets,
      excludes,
      stack: null,
      policies,
      prices: priceCatalogues,
      strict: flags.strict,
      keepsLive: call.known !== undefined,
      hidesFreeText: true,
      ...ignores,
      addressesOf: (urn) => claims.addressesOf(urn),
      shown: {
        name: (name) => hide()(name),
        path: (urn, path) => hide()(shownPath(path, claims.sensitivePathsOf(urn))),
      },
      historySince: host.now() - HISTORY_MS,
    };
    // An unknown --target may be in a state that was not read.
    const found = await checkStates(call, request, claims).catch((error: unknown) => {
      throw new DiagnosticError([...failures, ...diagnosticsOf(error)]);
    });
    const diagnostics = [
      ...workspace.config.notices,
      ...notices,
      ...skipped,
      ...failures,
      ...completeHints(call, withOneEnableCommand(await withApisOfSearch(request, 'google', found.diagnostics))),
    ];
    const failed = failures.length > 0 && { error: true as const };
    const report = driftWithoutSecrets(
      {
        ...found,
        ...failed,
        gaps: [...gaps, ...(found.gaps ?? []).map((gap) => withOtherCloud(gap, 'drift', call, excludes))],
        diagnostics,
      },
      secrets,
    );
    // The model has the sensitive ranges, members and other dangerous values in clear.
    const hasSensitive = states.some((state) => state.claims.some(({ stored }) => stored?.sensitive.length));
    const model = secrets.length === 0 && !hasSensitive ? claims.model : { ...claims.model, owned: new Map() };
    return { report, owned: ownedResources(catalogues, model) };
  });
}

function checkUsage({ command, flags, playbooks, listener }: Call): void {
  const [word] = playbooks.length > 0 ? ['playbook'] : flagWords(flags, 'stack', ...STACKS_FLAGS);
  if (word !== undefined) {
    const detail = `--from-terraform compares the cloud with Terraform's states, so it takes no ${word}.`;
    throw failure('USAGE', detail, 'check the states in one run, and your stacks in another');
  }
  const idle = ['sets', 'workloads', 'allowPaths', 'guardOrg', 'eventlog', 'readEventlogs', 'skipInvalid'] as const;
  for (const warning of withoutEffect(flags, idle, `on infra ${command} with --from-terraform`))
    listener.warnNow(warning);
}

async function checkStates(
  { flags, listener, known }: Call,
  request: CheckRequest,
  claims: TerraformClaims,
): Promise<DriftReport> {
  const compared = await findTerraformDrift(request, claims);
  const leaveOut = flags.leaveOut.length === 0 ? null : flags.leaveOut;
  const report = flags.grants
    ? withGrantPlaces(await withGrants(request, compared, leaveOut), compared, claims)
    : withoutGrants(request, compared);
  const judged = await withGrantViolations(request, report);
  const secrets = claims.states.flatMap((state) => state.secrets);
  const marked = known
    ? markKnownDrift(judged, known, flags.strict, { shown: driftWithoutSecrets(judged, secrets) })
    : judged;
  return flags.who
    ? withDriftAuthors({ ...request, state: { model: claims.modelWithParents } }, marked, listener.awaitAuthors)
    : marked;
}
