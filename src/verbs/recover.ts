import { Journal, requireWritable } from '../apply/journal.ts';
import { type Create, type Undone, undoCreates } from '../apply/rollback.ts';
import { revokedSince, whyGainStays } from '../apply/rollback-keeps-grants.ts';
import { editWords, RELEASE } from '../core/advised-edits.ts';
import { advice, type Hint, infra, joinHints, mentionAll } from '../core/command-hints.ts';
import { type Diagnostic, DiagnosticError, detailText, diagnostic, withLead } from '../core/diagnostics.ts';
import { FORMAT_VERSION } from '../core/documents/enums.ts';
import type { RecoverEntry, RecoverReport } from '../core/documents/reports.ts';
import type { ProviderFact } from '../core/log/facts.ts';
import { claimsOn } from '../core/log/fold.ts';
import { isPolicyError, type Policies } from '../core/policies/findings.ts';
import { isUrn } from '../core/steps/address.ts';
import { LANDING_MINUTES } from '../core/steps/creation-mark.ts';
import { readinessWarnings } from '../core/steps/readiness.ts';
import type { IntentBody, LogState, OpenIntent } from '../eventlog/event-log.ts';
import type { HasHistory } from '../eventlog/history.ts';
import { type OwnAuthority, providerRequest, recordedTarget, unknownKind } from '../ownership/cloud-readers.ts';
import { Ownership } from '../ownership/identity/resource-index.ts';
import { soleResource, stepsNamed } from '../ownership/identity/target-selection.ts';
import { Containment } from '../ownership/uses/containment.ts';
import { useGraph } from '../ownership/uses/use-graph.ts';
import type { EnginePorts, RunSettings } from '../plan/engine-ports.ts';
import { factsOfAbandoned } from '../plan/facts/unconfirmed-values.ts';
import { waitForOperation } from '../plan/intents/messages.ts';
import { isCertain, settleIntent } from '../plan/intents/resolve-intent.ts';
import { type IntentEvidence, readEvidence } from '../plan/intents/trace-operation.ts';
import { isOnItsWay } from '../plan/intents/unanswered-creates.ts';
import { forbiddenRollback } from '../plan/policies.ts';
import type { Settlement } from '../plan/step-run.ts';
import type { LifecycleProvider } from '../providers/lifecycle-provider.ts';
import type { Target } from '../providers/read-records.ts';

export interface RecoverRequest {
  readonly target: string;
  /** Null: every stack. */
  readonly stack: string | null;
  /** The steps or URNs whose open intents the user closes by hand. */
  readonly abandon: readonly string[];
  /** Delete what the interrupted runs created, where a nonce proves it. */
  readonly rollback: boolean;
  readonly settings: RunSettings;
  authOf(stack: string, provider: string): OwnAuthority;
  readonly history: HasHistory;
  isEphemeral(stack: string): boolean;
  /** Reads the policies that bind a rollback in these stacks. Throws DiagnosticError. */
  policiesOf(stacks: readonly string[]): Promise<Policies | undefined>;
}

interface Recovering {
  readonly ports: EnginePorts;
  readonly request: RecoverRequest;
  readonly journal: Journal;
  readonly ownership: Ownership;
  readonly policies: Policies | undefined;
}

/** A settlement, with its entry in the report and the read's error, if any. */
type Inspection = Settlement & {
  readonly entry: RecoverEntry;
  readonly why: Diagnostic | null;
  /** Warnings about a resource that exists, but is not ready. */
  readonly warnings: readonly Diagnostic[];
  /** No read shows the create's resource, but it may still appear. */
  readonly staysOpen?: boolean;
};

/**
 * `infra recover`: settles open intents by reading. It records what is certain and reports the rest. It never creates,
 * and deletes only under `--rollback`. Throws DiagnosticError if it can't start.
 */
export async function recover(ports: EnginePorts, request: RecoverRequest): Promise<RecoverReport> {
  requireWritable(ports, 'recover');
  const open = openIntents(await ports.log.read(request.target), request);
  const abandon = request.abandon.map((word) => interruptedUrn(open, word));
  const journal = new Journal(ports, { target: request.target, settings: request.settings, digest: null });
  const stacks = open.map(({ intent }) => intent.stack);
  return await journal.locked(stacks, () => recoverLocked(ports, { ...request, abandon }, journal));
}

function interruptedUrn(open: readonly OpenIntent[], word: string): string {
  const intents = open.map(({ intent }) => intent);
  const named = intents.find(({ urn }) => urn === word) ?? soleResource(stepsNamed(intents, word), word);
  if (named !== undefined) return named.urn;
  const detail = `--abandon ${word}: this step or URN has no unfinished request.`;
  const hint = advice`${infra('recover')} lists the unfinished requests`;
  throw new DiagnosticError([diagnostic('USAGE', detail, { urn: isUrn(word) ? word : null, hint })]);
}

function openIntents(log: LogState, { stack }: RecoverRequest): readonly OpenIntent[] {
  return log.openIntents.filter(({ intent }) => stack === null || intent.stack === stack);
}

async function recoverLocked(ports: EnginePorts, request: RecoverRequest, journal: Journal): Promise<RecoverReport> {
  const log = await journal.read();
  // A stack that had no open intent at the first read is not locked here, and may have started a run since.
  const open = openIntents(log, request).filter(({ isRunning }) => !isRunning);
  // A broken policy must stop the run before it closes an intent: a later rollback starts from the open ones.
  const policies = request.rollback ? await request.policiesOf(open.map(({ intent }) => intent.stack)) : undefined;
  const ownership = new Ownership(ports.catalogues, { ...log.model, isEphemeral: request.isEphemeral });
  journal.watch(log, ownership);
  const recovering: Recovering = { ports, request, journal, ownership, policies };
  const abandoned: RecoverEntry[] = [];
  const inspected: Inspection[] = [];
  for (const one of open) {
    const found = await inspect(recovering, one);
    if (request.abandon.includes(one.intent.urn)) {
      await journal.abandon(one, factsOfAbandoned(ownership, one));
      const hint =
        found.entry.verdict === 'found' ? advice`The resource exists: ${infra('plan')} shows its state.` : null;
      abandoned.push({ ...found.entry, happened: null, hint });
    } else {
      if (!found.staysOpen) await journal.resolveIntents([found]);
      inspected.push(found);
    }
  }

  const unresolved = inspected.filter((one) => !isCertain(one));
  const settled = new Set(inspected.filter(isCertain).map((one) => one.open));
  const inDoubt = log.openIntents.filter((one) => !settled.has(one));
  const undone = request.rollback ? await rollBackInterrupted(recovering, { open, unsure: unresolved, inDoubt }) : [];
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
    unresolved: [...unresolved.map(({ entry }) => entry), ...undoneAs('retained', 'failed', 'uncertain')],
    rolled_back: undoneAs('deleted'),
    abandoned,
    head: await ports.log.head(),
    diagnostics: [
      ...log.diagnostics,
      ...(request.rollback && open.length === 0 ? [nothingToRollBack(request)] : []),
      ...[...resolved, ...unresolved].flatMap(({ warnings }) => warnings),
      ...[...unresolved, ...undone].flatMap(({ why }) => why ?? []),
    ],
  };
}

function nothingToRollBack({ stack }: RecoverRequest): Diagnostic {
  const detail = `There is no interrupted run${stack === null ? '' : ` of stack ${stack}`} to roll back.`;
  return diagnostic('NOTHING_TO_ROLL_BACK', detail, { hint: advice`${infra('destroy')} removes what a stack owns.` });
}

const MAY_STILL_LAND = `It was not created so far. You can apply again. The request may still take effect, so it counts as unfinished until it is ${LANDING_MINUTES} minutes old.`;

/** Reads the resource of an open intent, and says what became of the request and what to do next. */
async function inspect(recovering: Recovering, open: OpenIntent): Promise<Inspection> {
  const { urn, address, operation_id, operation } = open.intent;
  const [settlement, evidence, provider] = await settleByReading(recovering, open);
  const head = { urn, address, operation_id, ...lastSeen(settlement, evidence) };
  const hints = open.answer === undefined ? [] : [`The cloud returned ${open.answer}.`];
  const readiness = evidence.seen.kind === 'present' && operation !== 'delete' ? evidence.seen.readiness : undefined;
  const warnings = readinessWarnings(readiness).map((warning) => ({ ...warning, address, urn }));
  if (isCertain(settlement)) {
    const staysOpen = isOnItsWay({ settlement, provider }, recovering.ports.clock.now());
    const next = staysOpen ? MAY_STILL_LAND : settledHint(settlement, recovering.request);
    const hint = next && joinHints([...hints, next], ' ');
    const isUnderWay =
      [evidence.operationState, evidence.namedState].includes('running') || readiness?.kind === 'in_progress';
    return {
      ...settlement,
      why: null,
      warnings,
      staysOpen,
      entry: { ...head, hint, operation, happened: settlement.verdict === 'done', isUnderWay },
    };
  }
  const answer = evidence.finding ?? evidence.seen;
  if (settlement.verdict === 'hidden')
    hints.push('An apply sends the create again, and the response shows whether the resource exists.');
  if (evidence.operationState === 'running')
    hints.push('Its operation is still running, and the next apply waits for it.');
  if (answer.kind === 'conflict') hints.push(detailText(answer.why));
  const isRunning = evidence.namedState === 'running';
  if (isRunning) hints.push(`Its operation ${open.namedOperation} is still running.`);
  const next = isRunning ? waitForOperation('Recover', abandonCommand(recovering, urn)) : howToCheck(recovering, open);
  const hint = advice`${hints.map((sentence) => `${sentence} `)}${next}`;
  const why = 'why' in answer ? answer.why : null;
  return { ...settlement, why, warnings, entry: { ...head, hint, operation, happened: null } };
}

/** Reads the resource of an open intent, going by the log alone. */
async function settleByReading(
  recovering: Recovering,
  open: OpenIntent,
): Promise<[Settlement, IntentEvidence, LifecycleProvider | null]> {
  const { ownership } = recovering;
  const { stack, provider_fact: fact } = open.intent;
  const access = await accessTo(recovering, fact);
  if ('code' in access) {
    const evidence: IntentEvidence = { seen: { kind: 'unreadable', why: access }, finding: null };
    return [{ open, verdict: 'unresolved', facts: [] }, evidence, null];
  }
  const target = { ...access.target, interrupted: { wasRestarting: open.intent.restarts } };
  const author = { item: { declaration: target.declaration, stack }, ownership };
  const evidence = await readEvidence(open, access.provider, target, author);
  return [settleIntent(author, open, evidence), evidence, access.provider];
}

/** The provider and the target for a fact's resource, or why there are none. */
async function accessTo({ ports, request }: Recovering, fact: ProviderFact): ReturnType<Create['access']> {
  const { urn, provider, stack } = fact;
  const declaration = ports.catalogues.get(provider)?.declarationOf(fact.resource_type, urn, fact.desired) ?? null;
  if (declaration === null) return unknownKind(urn);
  const opened = await ports.pool.open(providerRequest(ports.catalogues, declaration, request.authOf(stack, provider)));
  if (opened.kind === 'unusable') return { ...opened.why, urn };
  const target: Target = {
    ...recordedTarget(declaration, fact.resource_id ?? null, fact.memory),
    purpose: fact.verb === 'delete' ? 'delete' : 'compare',
  };
  return { provider: opened.provider, target, timeoutMs: request.settings.timeoutMs };
}

function lastSeen(
  settlement: Settlement,
  { seen, finding }: IntentEvidence,
): Pick<RecoverEntry, 'verdict' | 'resource_id'> {
  const { intent } = settlement.open;
  const known = intent.provider_fact.resource_id ?? null;
  if (finding !== null) return { verdict: finding.kind, resource_id: finding.kind === 'found' ? finding.id : null };
  // A soft-deleted resource can still be read.
  const isDeleted = intent.operation === 'delete' && settlement.verdict === 'done';
  if (seen.kind === 'absent' || isDeleted) return { verdict: 'not_found', resource_id: known };
  if (seen.kind === 'present') return { verdict: 'found', resource_id: seen.id ?? known };
  return { verdict: 'unreadable', resource_id: known };
}

function settledHint({ open, verdict, facts }: Settlement, { rollback }: RecoverRequest): Hint | null {
  const { operation } = open.intent;
  const kept = advice`It is kept, and the stack owns it. The next apply uses it, and ${infra('destroy')} removes it unless it is protected.`;
  if (operation === 'create' && facts[0]?.origin === 'found')
    return 'It exists, but nothing proves that the run made it. It is recorded as found.';
  if (verdict === 'done') return operation === 'create' && !rollback ? kept : null;
  if (operation === 'delete') return 'It is still there. You can delete it again.';
  if (operation === 'create') return 'It was not created. You can apply again.';
  return 'The change is missing or incomplete. You can apply again.';
}

function howToCheck(recovering: Recovering, { intent, operationName, namedOperation }: OpenIntent): Hint {
  const { urn, operation: change, operation_id: nonce, provider_fact: fact } = intent;
  const catalogue = recovering.ports.catalogues.get(fact.provider);
  const declaration = catalogue?.declarationOf(fact.resource_type, urn, fact.desired);
  const resourceId = fact.resource_id ?? null;
  const operation = namedOperation ?? operationName;
  const lookup = declaration && catalogue?.lookupOf(declaration, { change, nonce, resourceId, operation });
  if (!lookup && operationName)
    return `Its operation ${operationName} may still run: apply the same digest again later.`;
  const command = abandonCommand(recovering, urn);
  return advice`${lookup ? advice`To look: ${lookup}.` : 'Look for it in the cloud.'} When you know that it was never made or is gone: ${command}`;
}

function abandonCommand({ request }: Recovering, urn: string) {
  return infra('recover', ...(request.rollback ? ['--rollback'] : []), '--abandon', urn);
}

/** A create that the log shows as done. */
interface LoggedCreate {
  readonly intent: IntentBody;
  readonly fact: ProviderFact;
}

interface Interrupted {
  readonly open: readonly OpenIntent[];
  /** Those of `open` that are neither settled nor abandoned. */
  readonly unsure: readonly Settlement[];
  /** Every request whose outcome no read has shown, also an abandoned one or another stack's. */
  readonly inDoubt: readonly OpenIntent[];
}

/** `infra recover --rollback`: deletes the resources that the runs behind the `open` intents created in those stacks. */
async function rollBackInterrupted(recovering: Recovering, { open, unsure, inDoubt }: Interrupted) {
  const { history } = recovering.request;
  const unresolved = unsure.map((one) => one.open.intent);
  const all = await createsOf(history, await interruptedRuns(history, open));
  const logged = all.filter(({ fact }) => !unresolved.some(({ urn }) => urn === fact.urn));
  // Without a playbook, dependencies come from the facts. Unresolved requests count as successful.
  const writes = unresolved.filter(({ operation }) => operation !== 'delete');
  const ownership = recovering.ownership.withFacts([
    ...logged.map(({ fact }) => fact).filter(({ urn }) => !recovering.ownership.model.owned.has(urn)),
    ...recovering.journal.facts,
    ...writes.map(({ provider_fact }) => ({ ...provider_fact, outcome: 'changed' as const })),
  ]);
  const containment = new Containment(ownership);
  const graph = useGraph({ ownership, stackRows: [] });
  graph.addCandidates(logged.flatMap(({ fact }) => ownership.entryOf(fact.urn) ?? []));
  const rolesOf = (urn: string) => ownership.ownedAs(urn).flatMap((owned) => graph.usedBy(owned, ['access']));
  const needsOf = (urn: string) =>
    [...containment.ancestorsOf(ownership.keyOf(urn)), ...rolesOf(urn)].flatMap((key) => ownership.urnsOf(key));
  const revoked = await revokedSince(
    history,
    ownership,
    all.map(({ fact }) => fact),
    inDoubt,
  );
  const creates = logged.toReversed().map(
    ({ intent: { address, operation_id: nonce }, fact }): Create => ({
      address,
      fact,
      nonce,
      needs: needsOf(fact.urn),
      access: async () =>
        whyGainStays(ownership, { fact, address }, revoked) ?? accessToDelete(recovering, fact, address),
    }),
  );
  const uncertain = writes.map(({ urn, address }) => ({ address, needs: needsOf(urn) }));
  const results = [];
  for await (const [create, result, [warning = null]] of undoCreates(recovering, { ownership, creates, uncertain })) {
    const undone = result.kind === 'retained' ? notUndone(create, result.why, unresolved) : result;
    results.push({ kind: undone.kind, why: 'why' in undone ? undone.why : warning, entry: entryOf(create, undone) });
  }
  return results;
}

/** Like `accessTo`, unless another stack has claimed the resource, or a policy forbids deleting it as it is now. */
async function accessToDelete(
  recovering: Recovering,
  fact: ProviderFact,
  address: string,
): ReturnType<Create['access']> {
  const { policies, ownership } = recovering;
  const { urn, stack } = fact;
  const claims = ownership.ownedAs(urn).flatMap(claimsOn);
  const coOwner = claims.find((claim) => claim.stack !== stack);
  if (coOwner !== undefined)
    return diagnostic('CONFLICT', `Not undone: stack ${coOwner.stack} owns it too.`, { address, urn });
  const access = await accessTo(recovering, fact);
  if ('code' in access || policies === undefined) return access;
  const seen = await access.provider.openSession().observe(access.target);
  if (seen.kind === 'unreadable') return { ...seen.why, urn };
  // A list may not show a new resource yet. The values of its create then stand for it.
  const live = seen.kind === 'present' ? seen : null;
  const { declaration } = access.target;
  const created = { declaration, desired: declaration.desired, live, address, stack, urn };
  const forbidden = forbiddenRollback(policies, created, ownership.hasTrait(declaration.action, 'losesData'));
  return forbidden === undefined ? access : { ...withLead('Not undone:', forbidden), address, urn };
}

/** Identifies one run in one stack. */
function runOf({ stack, execution_id }: ProviderFact): string {
  return `${execution_id} ${stack}`;
}

/**
 * The runs that left these intents open. An open delete under the digest of the resource's create is an interrupted
 * rollback, so the creating run counts too.
 */
async function interruptedRuns(history: HasHistory, intents: readonly OpenIntent[]): Promise<ReadonlySet<string>> {
  const open = intents.map(({ intent }) => intent);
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
  // A create that follows a delete in the same run is a replacement. Undoing it would leave nothing.
  const deleted = new Set<string>();
  await history.history(({ entry: { item } }) => {
    if (item.kind === 'intent' && item.intent.operation === 'create' && runs.has(runOf(item.intent.provider_fact)))
      intents.set(keyOf(item.intent.provider_fact), item.intent);
    if (item.kind !== 'fact') return;
    const { fact } = item;
    if (fact.verb === 'delete') deleted.add(keyOf(fact));
    const intent = deleted.has(keyOf(fact)) ? undefined : intents.get(keyOf(fact));
    // A fact with another id is about a later resource, so the created one is gone.
    const endsCreate = ({ fact: made }: LoggedCreate) =>
      fact.outcome === 'deleted' ||
      fact.outcome === 'absent' ||
      (fact.resource_id ?? made.resource_id) !== made.resource_id;
    for (const key of [...runs].map((run) => `${run} ${fact.urn}`)) {
      const create = created.get(key);
      if (create !== undefined && endsCreate(create)) created.delete(key);
    }
    if (intent !== undefined && fact.outcome === 'changed' && fact.origin === 'created')
      created.set(keyOf(fact), { intent, fact });
  });
  return [...intents.keys()].flatMap((key) => created.get(key) ?? []);
}

function notUndone({ fact }: Create, why: Diagnostic, unresolved: readonly IntentBody[]): Undone {
  const waiting = mentionAll(unresolved.map(({ address }) => address));
  const retry = waiting === '' ? null : advice`${infra('recover', '--rollback')} goes on when ${waiting} is settled.`;
  const hint =
    why.code === 'PROTECTED'
      ? advice`The stack still owns it. ${infra('destroy')} says where ${editWords(RELEASE)} would end its protection.`
      : retry;
  return { kind: 'retained', why: { ...withLead('Not undone:', why), urn: fact.urn, hint } };
}

const REFUSALS: readonly string[] = ['CONFLICT', 'NOT_OURS', 'PROTECTED', 'STALE', 'UNSUPPORTED'];

function entryOf({ address, nonce, fact }: Create, undone: Undone): RecoverEntry {
  const head = { urn: fact.urn, address, operation_id: nonce, resource_id: fact.resource_id ?? null };
  if (undone.kind === 'deleted') return { ...head, verdict: 'found', hint: null, operation: 'create', happened: true };
  if ('fact' in undone) return { ...head, verdict: 'not_found', hint: null, operation: 'delete', happened: true };
  if (undone.kind === 'uncertain') {
    const hint = undone.why.hint ?? advice`${infra('recover', '--rollback')} tries again.`;
    return {
      ...head,
      operation_id: undone.nonce,
      verdict: 'unreadable',
      hint,
      operation: 'delete',
      happened: null,
    };
  }
  const verdict = REFUSALS.includes(undone.why.code) || isPolicyError(undone.why) ? 'conflict' : 'unreadable';
  const hint =
    undone.why.hint ?? advice`The stack still owns it. ${infra('destroy')} removes it once nothing blocks that.`;
  return { ...head, verdict, hint, operation: 'delete', happened: false };
}
