import { DiagnosticError } from '../../../core/diagnostics.ts';
import type { AccessReport } from '../../../core/documents/access-report.ts';
import type { FoundGrants } from '../../../core/documents/reports.ts';
import { allClaims, type Owned } from '../../../core/log/fold.ts';
import { Ownership } from '../../../ownership/identity/resource-index.ts';
import { findGrants } from '../../../verbs/watching/grants.ts';
import { stackNotice } from '../../../verbs/watching/owned-report-parts.ts';
import { findAccess } from '../../../verbs/why.ts';
import { completeHints } from '../../hints/next-command.ts';
import { declaredUrns } from '../../playbooks/declared-urns.ts';
import { openPlaybook } from '../../playbooks/open.ts';
import { lendersOf, orWarn } from '../../playbooks/optional-playbooks.ts';
import { requireKnownStack } from '../../playbooks/resolve-stack-flag.ts';
import type { Call } from '../../run/call.ts';
import { authorityAt, type Logged, readTargetState } from '../../run/log-target.ts';
import { withLogs } from '../../wiring/logs.ts';
import { withReaders } from '../../wiring/providers.ts';
import { authorityOf } from '../../workspace/built-in-credentials.ts';
import { openWorkspace } from '../../workspace/workspace.ts';

export async function whyMember(call: Call, member: string): Promise<AccessReport> {
  const { flags, listener } = call;
  const catalogues = await call.catalogues.loadAll();
  const logged = await readLog(call);
  const { target, state } = logged;
  const live = flags.grants ? await unownedGrants(call, logged) : null;
  const request = { member, target, stack: flags.stack, catalogues, model: state.model, live };
  const byLog = findAccess({ ...request, stepOf: ({ step }) => step });
  const found = findAccess({ ...request, stepOf: await currentSteps(call, logged, byLog) });
  for (const access of [...found.memberships, ...found.roles]) listener.stream({ type: 'access_result', access });
  const summary = { roles: found.roles.length, memberships: found.memberships.length };
  listener.stream({ type: 'summary', summary, gaps: found.gaps });
  const ofLog = [...state.diagnostics, ...stackNotice(state.model, flags.stack)];
  return { ...found, diagnostics: [...ofLog, ...completeHints(call, found.diagnostics)] };
}

async function readLog(call: Call): Promise<Logged> {
  const given = call.playbooks.length === 0 ? null : await openPlaybook(call);
  const workspace = given ?? (await openWorkspace(call));
  await requireKnownStack(call, workspace.config);
  const { target, state } = await withLogs(call, workspace, ({ log }) =>
    given === null && !call.flags.grants ? readTargetState(call, log) : authorityAt(call, workspace, given, log),
  );
  return { workspace, given, target, state };
}

/** Renaming a step writes no fact, so only the playbooks of infra.yaml know its present address. */
async function currentSteps(call: Call, { workspace: { config }, state }: Logged, report: AccessReport) {
  const stacks = new Set([...report.roles, ...report.memberships].flatMap(({ stack }) => stack ?? []));
  const owners = [new Ownership(call.catalogues, state.model)];
  const addresses = new Map<string, string>();
  for (const stack of config.file === null ? [] : stacks)
    for (const { urn, address } of await declaredUrns(call, config, stack, owners))
      addresses.set(`${stack} ${urn}`, address);
  return ({ stack, urn, step }: Owned) => addresses.get(`${stack} ${urn}`) ?? step;
}

/** Searches where each stack owns something, with that stack's auth. */
async function unownedGrants(call: Call, logged: Logged): Promise<readonly FoundGrants[]> {
  const { workspace, given, target, state } = logged;
  const { flags, catalogues, host } = call;
  const claims = allClaims(state.model);
  const query = { all: state.model, leaveOut: null, includesKept: true, now: host.now() };
  const found: FoundGrants[] = [];
  for (const [stack, mine] of Map.groupBy(claims, (claim) => claim.stack)) {
    if ((flags.stack ?? stack) !== stack) continue;
    const lenders = given === null ? ((await orWarn(call, lendersOf(call, workspace.config, stack))) ?? []) : [given];
    const { authOf } = authorityOf(call, workspace, lenders, target);
    const alreadyRead = new Set(found.flatMap(({ searched = [] }) => searched.map(({ name }) => name)));
    const search = withReaders(call, workspace, lenders, (readers) =>
      findGrants([{ request: { state, catalogues, readers, authOf }, stack, mine }], { ...query, alreadyRead }),
    );
    found.push(await search.catch((error: unknown) => ({ grants: [], diagnostics: expected(error).diagnostics })));
  }
  return found;
}

function expected(error: unknown): DiagnosticError {
  if (error instanceof DiagnosticError) return error;
  throw error;
}
