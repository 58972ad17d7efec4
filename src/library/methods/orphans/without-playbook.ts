// `orphans --unmanaged` without a playbook: only the search for what no state and no stack owns.

import { CLOUD_NAMES, DEFAULT_CLOUD } from '../../../core/cloud-names.ts';
import { type Diagnostic, DiagnosticError, diagnostic, throwErrors } from '../../../core/diagnostics.ts';
import { FORMAT_VERSION } from '../../../core/documents/enums.ts';
import { type FoundGrants, grantGaps, type OrphansReport, unreadPolicies } from '../../../core/documents/reports.ts';
import { namedGap } from '../../../core/documents/unchecked-reasons.ts';
import { stacksOf } from '../../../core/log/fold.ts';
import { markKnownOrphans } from '../../../core/news/known-findings.ts';
import { withPipelineIgnores } from '../../../playbook/config/pipeline-access.ts';
import { isPattern } from '../../../playbook/config/stacks.ts';
import { EXACT_URN } from '../../../verbs/orphans.ts';
import { withOrphanAuthors } from '../../../verbs/watching/authors.ts';
import { withOneEnableCommand } from '../../../verbs/watching/disabled-apis.ts';
import { findOrphanedGrants } from '../../../verbs/watching/grants.ts';
import { logGaps, refuseUnknown } from '../../../verbs/watching/owned-report-parts.ts';
import { withSpentIgnoresOnce } from '../../../verbs/watching/spent-ignores.ts';
import { shownNames, withoutSecrets } from '../../../verbs/watching/state-secrets.ts';
import { besideGrants, findUnmanaged, type UnmanagedRequest } from '../../../verbs/watching/unmanaged.ts';
import { leftOutMembers } from '../../flags.ts';
import { completeHints } from '../../hints/next-command.ts';
import { lastAppliedLender } from '../../playbooks/optional-playbooks.ts';
import { authorityOfClouds } from '../../playbooks/scope-sign-in.ts';
import type { Call } from '../../run/call.ts';
import { ownedResources } from '../../run/owned-resources.ts';
import { refuseExisting } from '../../system/output-files.ts';
import { readClaims } from '../../terraform/owned-by-states.ts';
import { withoutEffect } from '../../unused-flags.ts';
import { priceCatalogues } from '../../wiring/catalogues.ts';
import { withLogs } from '../../wiring/logs.ts';
import { withReaders } from '../../wiring/providers.ts';
import { noAuth, signsIn, stackOf } from '../../workspace/built-in-credentials.ts';
import { stackNames } from '../../workspace/configuration.ts';
import { openWorkspace } from '../../workspace/workspace.ts';
import { HISTORY_MS } from '../drift/terraform.ts';
import { bucketsInUse } from './buckets-in-use.ts';
import { withImportCommands } from './import-commands.ts';
import { stepsThatLoad } from './listed-steps.ts';
import { isLocked, writeRemoval } from './plan-destroy.ts';

export async function searchOnly(call: Call, from: UnmanagedRequest['from']) {
  const { flags, host, listener } = call;
  const idle = ['sets', 'workloads', 'allowPaths', 'guardOrg'] as const;
  for (const warning of withoutEffect(flags, idle, `on infra ${call.command} without a playbook`))
    listener.warnNow(warning);
  const catalogues = await call.catalogues.loadAll();
  const workspace = await openWorkspace(call);
  const applied = await lastAppliedLender(call, workspace);
  const { authOf, target, unloaded } = await authorityOfClouds(call, workspace, applied);
  const canSignIn = (provider: string) => flags.emulator || signsIn(authOf('', provider), provider);
  const [file, stack, hasStates] = [flags.planDestroy, stackOf(call, workspace), flags.fromTerraform.length > 0];
  if (file !== null) await refuseExisting(host.cwd, file, '--plan-destroy');
  const { state, url, isLogLocked } = await withLogs(call, workspace, async ({ log }) => {
    const state = await log.read(target);
    return { state, url: log.url, isLogLocked: file !== null && (await isLocked(log, state)) };
  });
  const { report, removal } = await withReaders(call, workspace, [], async (readers) => {
    const claims = await readClaims(call, workspace, readers, canSignIn);
    const { states, byProvider, model, secrets, skipped, excludes } = claims;
    throwErrors(excludes.map(unknownState));
    if (CLOUD_NAMES.every((name) => authOf('', name).auth === null) && !flags.emulator)
      throw new DiagnosticError([unloaded ?? noAuth(call.command, DEFAULT_CLOUD, 'or a playbook with an auth')]);
    const request: UnmanagedRequest = {
      state,
      catalogues: claims.catalogues,
      readers,
      authOf,
      target,
      targets: [],
      excludes: [],
      ignores: await withPipelineIgnores(workspace.config, 'orphans'),
      ...(secrets.length > 0 && { shown: shownNames(secrets) }),
      prices: priceCatalogues,
      now: host.now(),
      historySince: host.now() - HISTORY_MS,
      from,
      known: call.known,
      namedForDelete: file === null ? [] : flags.targets,
      foreign: byProvider,
      foreignModel: model,
      canSignIn,
      owners: async () => ({
        ...(await stepsThatLoad(call, workspace.config, state)),
        catalogues: claims.catalogues,
        log: state,
        inStates: claims.users(),
        buckets: bucketsInUse(flags, workspace),
      }),
      stack,
      stacks: stacksOf(state.model),
    };
    const search = await findUnmanaged(request);
    const { gaps, diagnostics, leftOutPolicies, uses, sighted = [] } = search;
    refuseUnknown({ targets: flags.targets, excludes: [] }, (urn) => uses?.has(urn) === true, EXACT_URN);
    const leaveOut = leftOutMembers(flags);
    const ofLog = { mine: [...state.model.owned.values()], all: state.model, leaveOut, leftOutPolicies };
    const others: FoundGrants = flags.grants
      ? await findOrphanedGrants(request, ofLog, model)
      : { grants: [], diagnostics: [] };
    const { unmanaged, inquiries } = besideGrants(search, others.grants);
    const found: OrphansReport = {
      format_version: FORMAT_VERSION,
      command: 'orphans',
      target,
      stack: null,
      ...(hasStates ? { states } : { byLogAlone: { scope: from?.scope ?? '' } }),
      orphans: [],
      conflicts: [],
      aliases: [],
      grants: others.grants,
      unmanaged,
      sighted: [...sighted, ...(others.sighted ?? [])],
      ignoreLength: workspace.config.project?.ignoreLength,
      hasLockedState: claims.isLocked,
      gaps: [
        ...claims.gaps,
        ...gaps,
        ...unreadPolicies(others.diagnostics),
        ...grantGaps([others]),
        ...namedGap('unchecked_orphans', stacksOf(state.model)),
        ...logGaps(state).filter(({ reason }) => !hasStates || reason !== 'no_log'),
      ],
      diagnostics: [
        ...workspace.config.notices,
        ...(hasStates ? [] : [noStateRead(url)]),
        ...skipped,
        ...state.diagnostics,
        ...withSpentIgnoresOnce([...diagnostics, ...others.diagnostics]),
      ],
    };
    const marked = call.known ? markKnownOrphans(found, call.known, withoutSecrets(found, secrets)) : found;
    const authored = flags.who ? await withOrphanAuthors(request, marked, inquiries, listener.awaitAuthors) : marked;
    const stacks = stackNames(workspace.config).filter((name) => !isPattern(name));
    const report = withoutSecrets(await withImportCommands(call, authored, state.model, stacks), secrets);
    if (file === null) return { report, removal: null };
    const named = uses && {
      uses,
      targets: flags.targets,
      isLogLocked,
      ignores: workspace.config.ignore,
      now: request.now,
    };
    const { written, diagnostics: notes } = await writeRemoval(call, {
      file,
      authority: { authOf },
      readers,
      stack,
      report,
      own: null,
      named,
      secrets,
    });
    return {
      report: { ...report, diagnostics: [...report.diagnostics, ...withoutSecrets(notes, secrets)] },
      removal: written,
    };
  });
  return {
    report: { ...report, diagnostics: completeHints(call, withOneEnableCommand(report.diagnostics)) },
    removal,
    owned: ownedResources(catalogues, state.model),
  };
}

function noStateRead(log: string): Diagnostic {
  const detail = `infra knew of no state of Terraform (--from-terraform names them), and read the event log ${log}.`;
  return diagnostic('NO_STATE_READ', detail);
}

function unknownState(word: string): Diagnostic {
  const hint = "give a state's path or URL, or a pattern such as '*/old.tfstate'";
  return diagnostic('UNKNOWN_STEP', `--exclude ${JSON.stringify(word)} matches no state of --from-terraform.`, {
    hint,
  });
}
