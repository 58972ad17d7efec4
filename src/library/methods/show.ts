import type { ShowReport } from '../../core/documents/reports.ts';
import type { Owned } from '../../core/log/fold.ts';
import { isUrn } from '../../core/steps/address.ts';
import { objectOf } from '../../core/values/value.ts';
import { Ownership } from '../../ownership/identity/resource-index.ts';
import { preferringStack, soleResource } from '../../ownership/identity/target-selection.ts';
import { DEFAULT_OPTIONS } from '../../plan/engine-ports.ts';
import { listOwned, ownedEntry } from '../../verbs/log.ts';
import { readLiveValues } from '../../verbs/show.ts';
import { completeHints } from '../hints/next-command.ts';
import { openPlaybook } from '../playbooks/open.ts';
import { lendersOf, openForStepNames } from '../playbooks/optional-playbooks.ts';
import { type Call, streamCounts } from '../run/call.ts';
import { authorityAt, type Logged, readTargetState } from '../run/log-target.ts';
import { claimsNamed, presentSteps, unknownResource } from '../run/named-resources.ts';
import { hidingVariables } from '../run/secret-variables.ts';
import { requireSomeLog, withLogs } from '../wiring/logs.ts';
import { withReaders } from '../wiring/providers.ts';
import { authorityOf, targetOf } from '../workspace/built-in-credentials.ts';
import { withEphemeralStacks } from '../workspace/configuration.ts';
import { type LoadedPlaybook, openWorkspace } from '../workspace/workspace.ts';

interface ShowOptions {
  /** A step or a URN. Without one, only the log is read. */
  readonly subject: string | undefined;
}

export async function show(call: Call, { subject }: ShowOptions): Promise<{ readonly report: ShowReport }> {
  const { flags, listener } = call;
  const logged = await readLog(call, subject !== undefined);
  await call.catalogues.loadFor(logged.state.model.owned.values());
  const { owned, diagnostics } =
    subject === undefined ? await everyResource(call, logged) : await oneResource(call, logged, subject);
  const resources = owned.map(({ last_desired: _applied, ...resource }) => resource);
  for (const resource of resources) listener.stream({ type: 'show_result', resource });
  streamCounts(listener, { resources });
  const { notices } = logged.workspace.config;
  return {
    report: { target: logged.target, stack: flags.stack, resources, diagnostics: [...notices, ...diagnostics] },
  };
}

async function readLog(call: Call, readsCloud: boolean): Promise<Logged> {
  const given = call.playbooks.length === 0 ? null : await openPlaybook(call);
  const workspace = given ?? (await openWorkspace(call));
  await requireSomeLog(workspace, 'there is nothing to show');
  const { target, state } = await withLogs(
    call,
    workspace,
    ({ log }) =>
      given === null && !readsCloud ? readTargetState(call, log) : authorityAt(call, workspace, given, log),
    { readsAgain: true },
  );
  return { workspace, given, target, state: withEphemeralStacks(state, workspace.config) };
}

async function everyResource(call: Call, { workspace, given, state, target }: Logged) {
  const { catalogues, flags } = call;
  const listed = listOwned({ catalogues, state, target, stack: flags.stack, at: null });
  const stepOf = await presentSteps(call, workspace, new Ownership(catalogues, state.model), given);
  return { ...listed, owned: listed.owned.map((entry) => ({ ...entry, step: stepOf(entry) })) };
}

async function oneResource(call: Call, logged: Logged, subject: string) {
  const { workspace, state } = logged;
  const ownership = new Ownership(call.catalogues, state.model);
  const claimIn = async (playbooks: LoadedPlaybook | null) => {
    const claims = await claimsNamed(call, workspace.config, ownership, subject, playbooks);
    return soleResource(isUrn(subject) ? claims : preferringStack(claims, workspace.config.stack), subject);
  };
  const known = await claimIn(logged.given);
  const given = logged.given ?? (known || isUrn(subject) ? null : await openForStepNames(call, workspace));
  const claim = known ?? (await claimIn(given));
  if (claim === undefined) throw unknownResource(call, ownership, subject, 'UNKNOWN_STEP');
  const { live, warnings } = await liveValues(call, { ...logged, given }, claim);
  const step = (await presentSteps(call, workspace, ownership, given))(claim);
  return {
    owned: [{ ...ownedEntry(ownership, state, claim), step, live }],
    diagnostics: [...state.diagnostics, ...warnings],
  };
}

async function liveValues(call: Call, { workspace, given, target, state }: Logged, claim: Owned) {
  const { catalogues, flags, host } = call;
  const lenders = given === null ? await lendersOf(call, workspace.config, claim.stack) : [given];
  const own = lenders.find(({ playbook }) => playbook.name === claim.playbook) ?? lenders[0];
  // The log has only the origin of an endpoint, so a playbook that leads there knows it better.
  const leadsToTarget = own !== undefined && targetOf(call, [own]) === target;
  const { authOf } = leadsToTarget
    ? authorityOf(call, workspace, [own])
    : authorityOf(call, workspace, lenders, target);
  const options = own?.options ?? { ...DEFAULT_OPTIONS, emulator: flags.emulator };
  const request = { catalogues, state, target, authOf, options, playbook: own?.playbook ?? null, now: host.now() };
  const { values, warnings } = await withReaders(call, workspace, lenders, (readers) =>
    readLiveValues({ ...request, readers }, claim),
  );
  const live = objectOf(hidingVariables(workspace.config)(values));
  return { live, warnings: completeHints({ ...call, loaded: own ?? null }, warnings) };
}
