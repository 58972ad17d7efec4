import { Journal, requireWritable } from '../apply/journal.ts';
import { type Undone, undoCreate } from '../apply/rollback.ts';
import { type Diagnostic, diagnostic, throwErrors } from '../core/diagnostics.ts';
import type { ProviderFact } from '../core/facts.ts';
import { FORMAT_VERSION } from '../core/plan.ts';
import type { RecoverEntry, RecoverReport } from '../core/reports.ts';
import type { IntentBody, LogState, OpenIntent } from '../eventlog/event-log.ts';
import type { HasHistory } from '../eventlog/history.ts';
import { Containment } from '../ownership/containment.ts';
import { Ownership } from '../ownership/identity.ts';
import { type OwnAuthority, settingsFor } from '../ownership/readers.ts';
import { retainedFromRollback } from '../ownership/retention.ts';
import { findByNonce, isCertain, type Sight, settleIntent, withFacts } from '../plan/open-intents.ts';
import type { EnginePorts, RunSettings } from '../plan/ports.ts';
import type { Settlement } from '../plan/step-run.ts';
import type { LifecycleProvider, Target } from '../providers/lifecycle-provider.ts';

export interface RecoverRequest {
  readonly target: string;
  /** Null: every stack. */
  readonly stack: string | null;
  /** URNs whose open intents the user closes by hand. */
  readonly abandon: readonly string[];
  /** Delete what the interrupted runs created, where a nonce proves it. */
  readonly rollback: boolean;
  readonly settings: RunSettings;
  authOf(stack: string, provider: string): OwnAuthority;
  readonly history: HasHistory;
}

interface Recovering {
  readonly ports: EnginePorts;
  readonly request: RecoverRequest;
  readonly journal: Journal;
  readonly ownership: Ownership;
}

/** A settlement, with its entry in the report and the read's error, if any. */
interface Inspection extends Settlement {
  readonly entry: RecoverEntry;
  readonly why: Diagnostic | null;
}

/**
 * `infra recover`: settles open intents by reading. It records what is certain and reports the rest. It never creates,
 * and deletes only under `--rollback`. Throws DiagnosticError if it can't start.
 */
export async function recover(ports: EnginePorts, request: RecoverRequest): Promise<RecoverReport> {
  requireWritable(ports, 'recover');
  const open = openIntents(await ports.log.read(request.target), request);
  const hint = 'infra recover lists what is open';
  throwErrors(
    request.abandon
      .filter((urn) => !open.some(({ intent }) => intent.urn === urn))
      .map((urn) =>
        diagnostic('USAGE', `--abandon ${urn}: no interrupted request of this URN is open.`, { urn, hint }),
      ),
  );
  const journal = new Journal(ports, { target: request.target, settings: request.settings, digest: null });
  const stacks = open.map(({ intent }) => intent.stack);
  return await journal.locked(stacks, () => recoverLocked(ports, request, journal));
}

function openIntents(log: LogState, { stack }: RecoverRequest): readonly OpenIntent[] {
  return log.openIntents.filter(({ intent }) => stack === null || intent.stack === stack);
}

async function recoverLocked(ports: EnginePorts, request: RecoverRequest, journal: Journal): Promise<RecoverReport> {
  const log = await ports.log.read(request.target);
  const recovering: Recovering = { ports, request, journal, ownership: new Ownership(ports.catalogues, log.model) };
  const open = openIntents(log, request);
  const abandoned: RecoverEntry[] = [];
  const inspected: Inspection[] = [];
  for (const one of open) {
    const found = await inspect(recovering, one);
    if (request.abandon.includes(one.intent.urn)) {
      await journal.abandon(one);
      const hint = found.entry.verdict === 'found' ? 'The resource exists: infra plan shows its state.' : null;
      abandoned.push({ ...found.entry, happened: null, hint });
    } else {
      await journal.settle([found]);
      inspected.push(found);
    }
  }

  const unresolved = inspected.filter((one) => !isCertain(one));
  const undone = request.rollback
    ? await rollBackInterrupted(
        recovering,
        open,
        unresolved.map((one) => one.open.intent),
      )
    : [];
  const undoneAs = (...kinds: readonly Undone['kind'][]) =>
    undone.filter(({ kind }) => kinds.includes(kind)).map(({ entry }) => entry);
  const requestOf = ({ urn, operation_id }: RecoverEntry) => `${operation_id} ${urn}`;
  const removed = new Set(undoneAs('deleted', 'absent').map(requestOf));
  const resolved = inspected.filter((one) => isCertain(one) && !removed.has(requestOf(one.entry)));
  return {
    format_version: FORMAT_VERSION,
    command: 'recover',
    target: request.target,
    resolved: [...resolved.map(({ entry }) => entry), ...undoneAs('absent')],
    unresolved: [...unresolved.map(({ entry }) => entry), ...undoneAs('kept', 'uncertain')],
    rolled_back: undoneAs('deleted'),
    abandoned,
    head: await ports.log.head(),
    diagnostics: [
      ...log.diagnostics,
      ...(request.rollback && open.length === 0 ? [nothingToRollBack(request)] : []),
      ...[...unresolved, ...undone].flatMap((one) => ('why' in one ? (one.why ?? []) : [])),
    ],
  };
}

function nothingToRollBack({ stack }: RecoverRequest): Diagnostic {
  const detail = `There is no interrupted run${stack === null ? '' : ` of stack ${stack}`} to roll back.`;
  return diagnostic('NOTHING_TO_ROLL_BACK', detail, { hint: 'infra destroy removes what a stack owns.' });
}

/** Reads the resource of an open intent, going by the log alone. */
async function inspect(recovering: Recovering, open: OpenIntent): Promise<Inspection> {
  const { urn, address, operation_id, operation, stack, provider_fact: fact } = open.intent;
  const access = await accessTo(recovering, fact);
  let sight: Sight;
  let settlement: Settlement = { open, verdict: 'unresolved', facts: [] };
  if ('code' in access) sight = { seen: { kind: 'unreadable', why: access }, finding: null };
  else {
    const { provider } = access;
    const target = {
      ...access.target,
      recorded: recovering.ownership.model.owned.get(urn)?.lastDesired,
      pendingCreate: open.intent.operation === 'create' ? open.operationName : null,
    };
    const { declaration } = target;
    const finding = await findByNonce(open, provider, target);
    sight = { finding, seen: finding === null ? await provider.openSession().observe(target) : { kind: 'absent' } };
    settlement = settleIntent({ declaration, stack, spec: declaration.action }, open, sight, recovering.ownership);
  }
  const head = { urn, address, operation_id, ...lastSeen(settlement, sight) };
  if (isCertain(settlement)) {
    const hint = settledHint(settlement, recovering.request);
    return { ...settlement, why: null, entry: { ...head, hint, operation, happened: settlement.verdict === 'done' } };
  }
  const answer = sight.finding ?? sight.seen;
  const hint = [
    ...(settlement.verdict === 'hidden'
      ? ['An apply sends the create again, and the answer shows whether the resource exists.']
      : []),
    ...(answer.kind === 'conflict' ? [answer.why.detail] : []),
    howToCheck(recovering, open),
  ].join(' ');
  return {
    ...settlement,
    why: 'why' in answer ? answer.why : null,
    entry: { ...head, hint, operation, happened: null },
  };
}

/** The provider and the target for a fact's resource, or why there are none. */
async function accessTo(
  { ports, request }: Recovering,
  fact: ProviderFact,
): Promise<{ readonly provider: LifecycleProvider; readonly target: Target } | Diagnostic> {
  const { urn, provider } = fact;
  const catalogue = ports.catalogues.get(provider);
  const declaration = catalogue?.declarationOf(fact.resource_type, urn, fact.desired) ?? null;
  if (declaration === null)
    return diagnostic('UNSUPPORTED', 'this version does not know how to read a resource of this kind.', { urn });
  const { auth, endpoint, settings } = request.authOf(fact.stack, provider);
  const opened = await ports.pool.open({
    provider,
    auth,
    endpoint,
    settings: settingsFor(catalogue, declaration, settings),
  });
  if (opened.kind === 'unusable') return { ...opened.why, urn };
  const target: Target = {
    declaration,
    desired: declaration.desired,
    resourceId: fact.resource_id ?? null,
    pending: new Set(),
    forDelete: fact.verb === 'delete',
  };
  return { provider: opened.provider, target };
}

function lastSeen(
  { open: { intent }, verdict }: Settlement,
  { seen, finding }: Sight,
): Pick<RecoverEntry, 'verdict' | 'resource_id'> {
  const known = intent.provider_fact.resource_id ?? null;
  if (finding !== null) return { verdict: finding.kind, resource_id: finding.kind === 'found' ? finding.id : null };
  // A soft-deleted resource can still be read.
  if (seen.kind === 'absent' || (intent.operation === 'delete' && verdict === 'done'))
    return { verdict: 'not_found', resource_id: known };
  return seen.kind === 'present'
    ? { verdict: 'found', resource_id: seen.id ?? known }
    : { verdict: 'unreadable', resource_id: known };
}

function settledHint({ open, verdict }: Settlement, { rollback }: RecoverRequest): string | null {
  const { operation } = open.intent;
  if (verdict === 'done')
    return operation === 'create' && !rollback
      ? 'It is kept, and the stack owns it. The next apply uses it, and infra destroy removes it.'
      : null;
  if (operation === 'delete') return 'It is still there. You can delete it again.';
  return operation === 'create'
    ? 'It was not created. You can apply again.'
    : 'The change is missing or incomplete. You can apply again.';
}

function howToCheck({ ports, request }: Recovering, { intent, operationName, namedOperation }: OpenIntent): string {
  const { urn, provider_fact: fact } = intent;
  const catalogue = ports.catalogues.get(fact.provider);
  const declaration = catalogue?.declarationOf(fact.resource_type, urn, fact.desired);
  const interrupted = {
    change: intent.operation,
    nonce: intent.operation_id,
    resourceId: fact.resource_id ?? null,
    operation: namedOperation ?? operationName,
  };
  const lookup = declaration && catalogue?.lookupOf?.(declaration, interrupted);
  if (!lookup && operationName)
    return `Its operation ${operationName} may still run: apply the same digest again later.`;
  const command = `infra recover ${request.rollback ? '--rollback ' : ''}--abandon ${urn}`;
  return `${lookup ? `To look: ${lookup}.` : 'Look for it in the cloud.'} When you know that it was never made or is gone: ${command}`;
}

/** A create that the log shows as done. */
interface LoggedCreate {
  readonly intent: IntentBody;
  readonly fact: ProviderFact;
}

/**
 * `infra recover --rollback`: deletes, newest first, what the runs behind the `open` intents created in those stacks.
 * Protected resources stay, and so does whatever they or an `unresolved` request need.
 */
async function rollBackInterrupted(
  recovering: Recovering,
  open: readonly OpenIntent[],
  unresolved: readonly IntentBody[],
): Promise<readonly (Undone & { readonly entry: RecoverEntry })[]> {
  const { history } = recovering.request;
  const all = await createsOf(
    history,
    await interruptedRuns(
      history,
      open.map(({ intent }) => intent),
    ),
  );
  const creates = all.filter(({ fact }) => !unresolved.some(({ urn }) => urn === fact.urn));
  const retained = retainedAmong(recovering.ownership, creates, unresolved);
  const results = [];
  for (const create of creates.toReversed()) {
    const why = retained.whyKept(create.fact.urn);
    const undone = why === null ? await undo(recovering, create) : notUndone(create, why, unresolved);
    if ('why' in undone) retained.stays(create.fact.urn);
    results.push({ ...undone, entry: entryOf(create, undone) });
  }
  return results;
}

/** Identifies one run in one stack. */
function runOf({ stack, execution_id }: ProviderFact): string {
  return `${execution_id} ${stack}`;
}

/** An open delete under the digest of the resource's create is an interrupted rollback, so the creating run counts too. */
async function interruptedRuns(history: HasHistory, open: readonly IntentBody[]): Promise<ReadonlySet<string>> {
  const keyOf = ({ digest, urn }: IntentBody) => `${digest} ${urn}`;
  const runs = new Set(open.map((intent) => runOf(intent.provider_fact)));
  const deletes = new Set(open.filter(({ operation, digest }) => operation === 'delete' && digest !== null).map(keyOf));
  if (deletes.size === 0) return runs;
  await history.history(({ entry: { item } }) => {
    if (item.kind === 'intent' && item.intent.operation === 'create' && deletes.has(keyOf(item.intent)))
      runs.add(runOf(item.intent.provider_fact));
  });
  return runs;
}

/** The resources that those runs created and that still exist in the log, oldest first. Only a fact proves a create. */
async function createsOf(history: HasHistory, runs: ReadonlySet<string>): Promise<readonly LoggedCreate[]> {
  const keyOf = (fact: ProviderFact) => `${runOf(fact)} ${fact.urn}`;
  const intents = new Map<string, IntentBody>();
  const created = new Map<string, LoggedCreate>();
  await history.history(({ entry: { item } }) => {
    if (item.kind === 'intent' && item.intent.operation === 'create' && runs.has(runOf(item.intent.provider_fact)))
      intents.set(keyOf(item.intent.provider_fact), item.intent);
    if (item.kind !== 'fact') return;
    const { fact } = item;
    const intent = intents.get(keyOf(fact));
    if (fact.outcome === 'deleted' || fact.outcome === 'absent')
      for (const run of runs) created.delete(`${run} ${fact.urn}`);
    else if (intent !== undefined && fact.outcome === 'changed' && fact.origin === 'created')
      created.set(keyOf(fact), { intent, fact });
  });
  return [...intents.keys()].flatMap((key) => created.get(key) ?? []);
}

/** Without a playbook, dependencies come from the facts. Unresolved requests count as successful. */
function retainedAmong(before: Ownership, creates: readonly LoggedCreate[], unresolved: readonly IntentBody[]) {
  const intents = unresolved.filter(({ operation }) => operation !== 'delete');
  const ownership = withFacts(before, [
    ...creates.map(({ fact }) => fact).filter(({ urn }) => !before.model.owned.has(urn)),
    ...intents.map(({ provider_fact }) => ({ ...provider_fact, outcome: 'changed' as const })),
  ]);
  const containment = new Containment(ownership);
  return retainedFromRollback({
    created: creates.map(({ intent, fact }) => ({
      key: fact.urn,
      name: intent.address,
      isProtected: ownership.isProtected({ ...fact, resourceType: fact.resource_type }),
    })),
    uncertain: intents.map(({ urn, address }) => ({ key: urn, name: address })),
    needsOf: (urn) =>
      containment
        .ancestorsOf(ownership.keyOf(urn))
        .flatMap((key) => ownership.resources.get(key) ?? [])
        .map((owned) => owned.urn),
  });
}

async function undo(recovering: Recovering, { intent, fact }: LoggedCreate): Promise<Undone> {
  const access = await accessTo(recovering, fact);
  if ('code' in access) return { kind: 'kept', why: access };
  const { timeoutMs } = recovering.request.settings;
  return await undoCreate(recovering, {
    ...access,
    address: intent.address,
    fact,
    nonce: intent.operation_id,
    timeoutMs,
  });
}

function notUndone({ fact }: LoggedCreate, why: Diagnostic, unresolved: readonly IntentBody[]): Undone {
  const waiting = unresolved.map(({ address }) => address).join(', ');
  const retry = waiting === '' ? null : `infra recover --rollback goes on when ${waiting} is settled.`;
  const hint =
    why.code === 'PROTECTED' ? 'The stack still owns it. Apply protect: false, then infra destroy removes it.' : retry;
  return { kind: 'kept', why: { ...why, detail: `Not undone: ${why.detail}`, urn: fact.urn, hint } };
}

const REFUSALS: readonly string[] = ['CONFLICT', 'NOT_OURS', 'PROTECTED', 'UNSUPPORTED'];

function entryOf({ intent: { urn, address, operation_id }, fact }: LoggedCreate, undone: Undone): RecoverEntry {
  const head = { urn, address, operation_id, resource_id: fact.resource_id ?? null };
  switch (undone.kind) {
    case 'deleted':
      return { ...head, verdict: 'found', hint: null, operation: 'create', happened: true };
    case 'absent':
      return { ...head, verdict: 'not_found', hint: null, operation: 'delete', happened: true };
    case 'kept': {
      const verdict = REFUSALS.includes(undone.why.code) ? 'conflict' : 'unreadable';
      const hint = undone.why.hint ?? 'The stack still owns it. infra destroy removes it once nothing blocks that.';
      return { ...head, verdict, hint, operation: 'delete', happened: false };
    }
    case 'uncertain': {
      const hint = undone.why.hint ?? 'infra recover --rollback tries again.';
      return { ...head, operation_id: undone.nonce, verdict: 'unreadable', hint, operation: 'delete', happened: null };
    }
  }
}
