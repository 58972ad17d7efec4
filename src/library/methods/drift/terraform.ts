// `drift --from-terraform`: it opens no playbook, and a log only for the grants that stacks own.

import { CLOUD_NAMES } from '../../../core/cloud-names.ts';
import { type Diagnostic, DiagnosticError, diagnostic, diagnosticsOf, failure } from '../../../core/diagnostics.ts';
import type { DriftReport } from '../../../core/documents/reports.ts';
import type { OwnershipModel } from '../../../core/log/fold.ts';
import { markKnownDrift } from '../../../core/news/known-findings.ts';
import { lazily } from '../../../core/values/value.ts';
import { withPipelineIgnores } from '../../../playbook/config/pipeline-access.ts';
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
import {
  findDriftGrants,
  joinModels,
  withGrants,
  withoutGrants,
  withoutHomeFindings,
} from '../../../verbs/watching/grants.ts';
import { secretHider } from '../../../verbs/watching/state-secrets.ts';
import { SILENT_LISTENER } from '../../caller.ts';
import { flagWords, leftOutMembers, STACKS_FLAGS } from '../../flags.ts';
import { completeHints } from '../../hints/next-command.ts';
import { authorityOfClouds } from '../../playbooks/scope-sign-in.ts';
import type { Call } from '../../run/call.ts';
import { ownedResources } from '../../run/owned-resources.ts';
import { openPolicies } from '../../run/policies.ts';
import { claimsOfStates, convertState, withOtherCloud } from '../../terraform/conversion.ts';
import { readStates } from '../../terraform/states.ts';
import { withoutEffect } from '../../unused-flags.ts';
import { priceCatalogues } from '../../wiring/catalogues.ts';
import { withLogs } from '../../wiring/logs.ts';
import { withReaders } from '../../wiring/providers.ts';
import { noAuth, signsIn, stackOf } from '../../workspace/built-in-credentials.ts';
import { openWorkspace, type Workspace } from '../../workspace/workspace.ts';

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
    const ignores = { ignores: await withPipelineIgnores(workspace.config, 'drift'), now: host.now() };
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
      addressesOf: (urn) => [...claims.addressesOf(urn), ...claims.formerUrnsOf(urn)],
      shown: {
        name: (name) => hide()(name),
        path: (urn, path) => hide()(shownPath(path, claims.sensitivePathsOf(urn))),
      },
      historySince: host.now() - HISTORY_MS,
    };
    const others = flags.grants ? await otherOwners(call, workspace, target, failures) : null;
    // An unknown --target may be in a state that was not read.
    const found = await checkStates(call, request, claims, others).catch((error: unknown) => {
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
        ignoreLength: workspace.config.project?.ignoreLength,
        gaps: [...gaps, ...(found.gaps ?? []).map((gap) => withOtherCloud(gap, 'drift', call, excludes))],
        diagnostics,
      },
      claims,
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
  const ofLog = flags.grants ? [] : (['eventlog', 'readEventlogs', 'skipInvalid'] as const);
  const idle = ['sets', 'workloads', 'allowPaths', 'guardOrg', ...ofLog] as const;
  for (const warning of withoutEffect(flags, idle, `on infra ${command} with --from-terraform`))
    listener.warnNow(warning);
}

/** Who else may grant on the states' projects. */
interface OtherOwners {
  readonly ofLog?: OwnershipModel;
  /** Set if a state or the log could not be read. */
  readonly whyUnknown?: Diagnostic | undefined;
}

async function otherOwners(
  call: Call,
  workspace: Workspace,
  target: string,
  [unread]: readonly Diagnostic[],
): Promise<OtherOwners> {
  const whyUnknown = unread && diagnostic('GRANTS_UNCHECKED', 'A state that could not be read may have them.');
  try {
    // The report names a resource by its address in Terraform, so the listener must not learn the log's steps.
    const { model } = await withLogs({ ...call, listener: SILENT_LISTENER }, workspace, ({ log }) => log.read(target));
    return { ofLog: model, whyUnknown };
  } catch (error) {
    const [why] = diagnosticsOf(error);
    return {
      whyUnknown: why && { ...why, detail: `A stack may own them, and the event log can't be read. ${why.detail}` },
    };
  }
}

async function withStateGrants(
  { flags }: Call,
  { request, report }: { readonly request: CheckRequest; readonly report: DriftReport },
  { ofLog, whyUnknown }: OtherOwners,
): Promise<DriftReport> {
  const leaveOut = leftOutMembers(flags);
  const all = joinModels(request.state.model, ofLog);
  const found = await findDriftGrants([{ request, report }], { all, leaveOut, now: request.now });
  const [checked] = withGrants([{ request, report }], whyUnknown ? withoutHomeFindings(found, whyUnknown) : found);
  return checked?.report ?? report;
}

/** `others` is null without `--grants`. */
async function checkStates(
  call: Call,
  request: CheckRequest,
  claims: TerraformClaims,
  others: OtherOwners | null,
): Promise<DriftReport> {
  const { flags, listener, known } = call;
  const compared = await findTerraformDrift(request, claims);
  const report = others
    ? withGrantPlaces(await withStateGrants(call, { request, report: compared }, others), compared, claims)
    : withoutGrants(request, compared);
  const judged = await withGrantViolations(request, report);
  const marked = known
    ? markKnownDrift(judged, known, flags.strict, { shown: driftWithoutSecrets(judged, claims) })
    : judged;
  return flags.who
    ? withDriftAuthors({ ...request, state: { model: claims.modelWithParents } }, marked, listener.awaitAuthors)
    : marked;
}
