import { advice, infra, sentence } from '../core/command-hints.ts';
import { causeOf, type Diagnostic, diagnostic, withLead } from '../core/diagnostics.ts';
import { closureOf } from '../core/graph.ts';
import type { ProviderFact } from '../core/log/facts.ts';
import { urnsOfStack } from '../core/log/fold.ts';
import { phrase, phraseSentence } from '../core/steps/reason-phrases.ts';
import { addressInStack } from '../core/steps/step.ts';
import type { Json } from '../core/values/value.ts';
import type { Ownership } from '../ownership/identity/resource-index.ts';
import type { Dependant } from '../ownership/protection/deletion-candidates.ts';
import type { Reason } from '../ownership/protection/retention-reason.ts';
import { type UseGraph, useGraph, userName } from '../ownership/uses/use-graph.ts';
import { wayPast } from '../plan/advice/past-protection.ts';
import { planDeletions } from '../plan/deletion/deletion-planner.ts';
import { lossWarning } from '../plan/deletion/remaining-users.ts';
import { hasEdge } from '../plan/graph/edges.ts';
import { isGone } from '../plan/intents/verdicts.ts';
import { forbiddenRollback } from '../plan/policies.ts';
import type { LoggedIntent, StepRun } from '../plan/step-run.ts';
import type { LifecycleProvider } from '../providers/lifecycle-provider.ts';
import type { Target } from '../providers/read-records.ts';
import type { WriteResult } from '../providers/write-records.ts';
import { conclude, type Execution } from './execution-state.ts';
import { SentRequests } from './unsent-writes.ts';

/**
 * In each stack where a write failed, deletes the resources that this run created, newest first. That applies only to a
 * provider that stores a create's nonce on the resource (`recovery`); the failures and creates of other providers are
 * ignored. Protected resources stay, with the resources that they need. Nothing is deleted under `--no-rollback`, after
 * a second interrupt, after `--timeout`, or once a removal has relied on the new resources. Returns a
 * diagnostic for each stack whose rollback is incomplete.
 */
export async function rollBack(execution: Execution): Promise<readonly Diagnostic[]> {
  if (!execution.prepared.options.rollback) return [];
  const incomplete: Diagnostic[] = [];
  // A stack is undone before those that it needs.
  const selected = [...(execution.prepared.playbook.selectedStacks ?? [])];
  const stopped = [...execution.stoppedStacks.keys()].sort((a, b) => selected.indexOf(b) - selected.indexOf(a));
  for (const stack of stopped) {
    const created = [...execution.steps.values()]
      .filter((run) => run.stack === stack && run.provider?.recovery !== undefined)
      .filter(({ change, end }) => change === 'create' && end?.outcome === 'changed')
      .filter((run): run is StepRun & { intent: LoggedIntent } => run.intent !== null)
      .sort((a, b) => b.intent.sequence - a.intent.sequence);
    if (whyNoRollback(execution, stack) !== null) created.reverse();
    else await undoSteps(execution, created);
    const kept = created.filter(({ end }) => end?.outcome !== 'rolled_back');
    if (kept.length > 0) incomplete.push(incompleteRollback(execution, stack, kept));
  }
  return incomplete;
}

/** Why nothing of the stack may be undone: the run was aborted, or has removed old resources already. Else null. */
function whyNoRollback({ abort, steps }: Execution, stack: string): string | null {
  if (abort.aborted) return 'the run was stopped';
  const isOfStack = (address: string) => steps.get(address)?.stack === stack;
  const waitedForStack = ({ address, item }: StepRun) =>
    (isOfStack(address) && hasEdge(item, 'phaseOne')) || item.declaration.successors?.some(isOfStack);
  const isRemoved = (run: StepRun) => run.endedAs('deleted', 'uncertain', 'pending') && waitedForStack(run);
  return [...steps.values()].some(isRemoved) ? 'the resources that the new ones replace may be gone' : null;
}

/**
 * Deletes the resources of the `created` steps again, in the given order, and gives each step its new outcome. A
 * resource stays if an unfinished step or another stack needs it.
 */
async function undoSteps(execution: Execution, created: readonly StepRun[]): Promise<void> {
  const runs = [...execution.steps.values()];
  const edges = new Map(runs.map(({ address, item }) => [address, item.dependsOn]));
  const needsOf = (address: string) =>
    [...closureOf(edges.get(address) ?? [], edges)].flatMap((one) => execution.steps.get(one)?.end?.fact?.urn ?? []);
  const creates = created.flatMap((run) => {
    const { address, item, end, intent, provider, target } = run;
    if (end?.fact == null || intent === null || provider === null) return [];
    const made = {
      declaration: item.declaration,
      desired: run.desired,
      live: null,
      address,
      stack: run.stack,
      urn: end.fact.urn,
    };
    const losesData = run.ownership.hasTrait(item.spec, 'losesData');
    const access = async () =>
      forbiddenRollback(execution.ports.policies, made, losesData) ?? {
        provider,
        target,
        timeoutMs: item.step.timeoutMs,
      };
    return [
      {
        run,
        end,
        address,
        loggedAddress: addressInStack(item.step),
        fact: end.fact,
        resource: end.resource,
        nonce: intent.nonce,
        needs: needsOf(address),
        access,
      },
    ];
  });
  // A resource that did not get ready stays, and so do the resources that it needs.
  const isUnready = (run: StepRun) => run.endedAs('failed') && run.end?.isReadAnew === true;
  const unsettled = runs.filter(
    (run) => run.kind === 'ensure' && (run.endedAs('uncertain', 'pending') || isUnready(run)),
  );
  const uncertain = unsettled.map(({ address }) => ({ address, needs: needsOf(address) }));
  const isOfOtherStack = ({ item }: StepRun) => item.step.selectedStack !== created[0]?.item.step.selectedStack;
  const built = runs.filter((run) => run.kind === 'ensure' && isOfOtherStack(run) && run.endedAs('changed'));
  const staying = built.map(({ address }) => ({ address, needs: needsOf(address) }));
  const ownership = created[0]?.ownership.withFacts(runs.flatMap(({ end }) => end?.fact ?? []));
  if (ownership === undefined) return;
  for await (const [{ run, end }, undone, warnings] of undoCreates(execution, {
    ownership,
    creates,
    uncertain,
    staying,
  })) {
    if ('fact' in undone)
      conclude(execution, run, {
        ...end,
        outcome: 'rolled_back',
        fact: undone.fact,
        diagnostics: [...end.diagnostics, ...warnings],
      });
    else {
      const reason = withLead('Made by this run and not undone:', undone.why);
      const outcome = undone.kind === 'uncertain' ? 'uncertain' : end.outcome;
      conclude(execution, run, { ...end, outcome, diagnostics: [...end.diagnostics, reason] });
    }
  }
}

function incompleteRollback(execution: Execution, stack: string, kept: readonly StepRun[]): Diagnostic {
  const { steps } = execution;
  const cause = whyNoRollback(execution, stack);
  const why = cause === null ? '' : `, because ${cause}`;
  const detail = `A step failed in stack ${stack}, and the rollback is incomplete${why}. Kept: ${kept.map(({ address }) => address).join(', ')}.`;
  const hint = [...steps.values()].some(({ end }) => end?.outcome === 'uncertain')
    ? advice`${infra('recover', '--rollback')} continues the rollback. To keep the resources instead, run ${infra('recover')} and apply again.`
    : advice`Apply again to go on, or remove the resources with \`${infra('destroy')}\`.`;
  return diagnostic('ROLLBACK_INCOMPLETE', detail, { hint });
}

/** A successful create that a rollback may undo. It belongs to this run or to an interrupted run. */
export interface Create {
  readonly address: string;
  /** The address for the log, if that is another one. */
  readonly loggedAddress?: string;
  readonly fact: ProviderFact;
  readonly nonce: string;
  /** The resource as its create returned it, if this run made it. */
  readonly resource?: Json | undefined;
  /** The URNs of the resources that it needs, directly or indirectly. */
  readonly needs: readonly string[];
  /**
   * The provider and the `Target` with which to delete the resource, or a diagnostic that says why it can't be deleted.
   */
  access(): Promise<{ provider: LifecycleProvider; target: Target; timeoutMs: number | null } | Diagnostic>;
}

interface Rollback<T extends Create> {
  /** It has the facts of the creates. */
  readonly ownership: Ownership;
  /** The creates to undo, newest first. */
  readonly creates: readonly T[];
  /** The creates and updates whose outcome is unknown. Their resources may exist, so the rollback keeps their needs. */
  readonly uncertain: readonly Pick<Create, 'address' | 'needs'>[];
  /** The writes of the run's other stacks. The rollback keeps their needs too. */
  readonly staying?: readonly Pick<Create, 'address' | 'needs'>[];
}

export type Undone =
  /** The resource is gone. `absent` means that it was gone already, so no delete was sent. */
  | { readonly kind: 'deleted' | 'absent'; readonly fact: ProviderFact }
  /** The resource stays. `retained`: it is protected, or a kept resource needs it. `failed`: its delete failed. */
  | { readonly kind: 'retained' | 'failed'; readonly why: Diagnostic }
  /** The delete was sent, and its outcome is unknown. Its intent stays open in the log under this nonce. */
  | { readonly kind: 'uncertain'; readonly why: Diagnostic; readonly nonce: string };

type Recorder = Pick<Execution, 'ports' | 'journal'>;

/**
 * Deletes the created resources one by one, and yields each create with its result, and a warning if it had users.
 * A rollback keeps protected resources. It also keeps every resource that a kept resource, or a write with an uncertain outcome, depends on.
 */
export async function* undoCreates<T extends Create>(recorder: Recorder, rollback: Rollback<T>) {
  const { ownership, creates, uncertain, staying = [] } = rollback;
  const keysOf = (urns: readonly string[]) => urns.map((urn) => ownership.keyOf(urn));
  const candidates = creates.flatMap(({ address, fact, needs }) => {
    const owned = ownership.entryOf(fact.urn);
    return owned === null ? [] : { owned, name: address, step: { protect: null, needs: keysOf(needs) } };
  });
  const users = uncertain.map(
    ({ address, needs }): Dependant => ({
      name: phrase('verbatim', `${address}, whose outcome is uncertain`),
      needs: keysOf(needs),
    }),
  );
  for (const { address, needs } of staying) users.push({ name: phrase('user_stays', address), needs: keysOf(needs) });
  const graph = useGraph({ ownership, stackRows: [] });
  if (ownership.resources.size > candidates.length) await addLiveNames(graph, rollback);
  const judge = () => planDeletions({ way: 'rollback', ownership, graph, candidates, staying: { users } });
  let { outcomes } = await judge();
  const others = [...ownership.model.owned.values()].filter((one) => !candidates.some(({ owned }) => owned === one));
  const warningsOf = ({ fact: { urn }, address }: Create) => {
    const losers = others.filter((one) => graph.usesOf(one).some(({ key }) => key === ownership.keyOf(urn)));
    return losers.length === 0
      ? []
      : [
          {
            ...lossWarning(
              'use',
              losers.map((one) => userName(one)),
            ),
            urn,
            address,
          },
        ];
  };
  for (const create of creates) {
    const outcome = outcomes.get(create.address);
    const undone =
      outcome?.kind === 'keep'
        ? retained(ownership, create, outcome.reason)
        : await undoCreate(recorder, create, ownership);
    if (undone.kind === 'failed' || undone.kind === 'uncertain') {
      users.push({ name: phrase('user_kept', create.address), needs: keysOf(create.needs) });
      ({ outcomes } = await judge());
    }
    yield [create, undone, undone.kind === 'deleted' ? warningsOf(create) : []] as const;
  }
}

/**
 * Tells the graph the URLs and addresses of the created resources. A resource that stays may name them so, and no fact
 * has them.
 */
async function addLiveNames(graph: UseGraph, { ownership, creates }: Rollback<Create>): Promise<void> {
  for (const create of creates) {
    const owned = ownership.entryOf(create.fact.urn);
    if (owned === null || !ownership.catalogueOf(owned.urn)?.uses.hasLiveNames(owned.resourceType)) continue;
    const access = create.resource == null ? await create.access() : null;
    if (access === null) graph.addCandidates([{ ...owned, live: create.resource }]);
    else if (!('code' in access)) graph.addRead(owned, await access.provider.openSession().observe(access.target));
  }
}

/** The result for a created resource that the rollback keeps, with the `reason` in words. */
function retained(ownership: Ownership, { fact }: Create, reason: Reason): Undone {
  const { kind, why } = reason;
  const owned = ownership.entryOf(fact.urn);
  const hint = owned && reason.obstacle && wayPast({ ownership }, reason, { way: 'rollback', owned })?.hint;
  const code = kind === 'protected' ? 'PROTECTED' : 'CONFLICT';
  return { kind: 'retained', why: diagnostic(code, sentence`it is ${phraseSentence(why)}.`, { hint: hint ?? null }) };
}

/**
 * Deletes a created resource, if the cloud still has the create's nonce on it. The log records the delete under the
 * digest of the create.
 */
async function undoCreate({ ports, journal }: Recorder, create: Create, { model }: Ownership): Promise<Undone> {
  const { address } = create;
  const access = await create.access();
  if ('code' in access) return { kind: 'failed', why: access };
  const { provider, timeoutMs } = access;
  const { protect: _protect, origin: _origin, renamed_from: _from, ...created } = create.fact;
  const id = created.resource_id;
  if (provider.recovery === undefined || id === undefined) {
    const detail = `${address}: nothing in the cloud proves which run made it, so it is not undone.`;
    return { kind: 'failed', why: diagnostic('UNSUPPORTED', detail) };
  }
  const fact = journal.stamp({ ...created, verb: 'delete', outcome: 'planned' });
  const nonce = ports.randomHex(16);
  const intent = { address: create.loggedAddress ?? address, operation: 'delete', nonce, fact } as const;
  const intents = await journal.intend([intent]).catch(causeOf);
  if ('code' in intents) return { kind: 'failed', why: intents };

  ports.emit({ type: 'step_progress', address, message: 'undoing what the run made' });
  const target: Target = {
    ...access.target,
    resourceId: id,
    purpose: 'delete',
    stackUrns: () => urnsOfStack(model, fact.stack),
  };
  const requests = new SentRequests();
  const hooks = { onRequest: requests.count };
  const claimed = await provider.recovery.rollBack(target, { id, nonce: create.nonce }, timeoutMs, hooks);
  let result = await requests.checkDelete(claimed, async () => {
    const seen = await provider.openSession().observe(target);
    return isGone(seen) === true || (seen.kind === 'present' && seen.id !== id);
  });
  // No later apply resumes the operation of a rollback. So an unfinished operation is logged as uncertain, not as
  // pending.
  if (result.kind === 'pending') result = { kind: 'uncertain', why: { ...result.why, operation: result.operation } };

  const undone = undoneBy(result, fact, nonce);
  const facts = 'fact' in undone ? [undone.fact] : [];
  const conclusions = intents.map(({ sequence }) => ({ sequence, result, facts }));
  const failure = await journal.conclude(conclusions).then(() => null, causeOf);
  return failure === null ? undone : { kind: 'uncertain', why: failure, nonce };
}

function undoneBy(result: WriteResult, fact: ProviderFact, nonce: string): Undone {
  if (result.kind === 'done') return { kind: 'deleted', fact: { ...fact, outcome: 'deleted' } };
  if (result.kind === 'noop') return { kind: 'absent', fact: { ...fact, outcome: 'absent' } };
  if (result.kind === 'uncertain') return { kind: 'uncertain', why: result.why, nonce };
  return { kind: 'failed', why: result.why };
}
