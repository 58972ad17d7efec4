// `infra destroy --stack` of an ephemeral or retired stack: a prune of all that the log gives to it.

import { advice, infra, sentence } from '../../core/command-hints.ts';
import { blockedFailure, type Diagnostic, diagnostic } from '../../core/diagnostics.ts';
import { foldFacts, type Owned } from '../../core/log/fold.ts';
import type { OpenIntent } from '../../eventlog/event-log.ts';
import { readSessions } from '../../ownership/cloud-readers.ts';
import { readOwned } from '../../ownership/protection/live-protection.ts';
import type { Planning } from '../../plan/context.ts';
import { findUndeclared } from '../../plan/declared/undeclared-resources.ts';
import { pruneSteps } from '../../plan/deletion/prune.ts';
import { earlierRequest, runningRequest, WAIT_FOR_RUN, waitForOperation } from '../../plan/intents/messages.ts';
import { fulfilledFact, settleIntent } from '../../plan/intents/resolve-intent.ts';
import { searchWrite } from '../../plan/intents/trace-operation.ts';
import { linkRemovals } from '../../plan/prepare/delete-steps.ts';
import { type Settlement, StepRun } from '../../plan/step-run.ts';

export async function intendDestroyFromLog(base: Planning, stack: string): Promise<Planning> {
  const { ports, prepared } = base;
  const settledBefore = await settleInterruptedWrites(base, stack);
  const ownership = base.ownership.withFacts([...settledBefore.values()].flatMap(({ facts }) => facts));
  // The playbook has no steps and no name, so each of the stack's facts counts as this playbook's.
  const names = new Set([...ownership.model.owned.values()].map(({ playbook }) => playbook ?? ''));
  const playbooks = [...names].map((name) => ({ ...prepared.playbook, name }));
  const query = { playbooks, resolved: new Map(), options: prepared.options };
  const all = await findUndeclared({ catalogues: ports.catalogues }, ownership, query);
  const planning = { ...base, ownership, settledBefore };
  const { steps, diagnostics } = await pruneSteps(planning, all, []);
  const items = new Map(steps.map((item) => [item.step.address, item]));
  const notes = [...diagnostics.map(asError), ...(await ownedElsewhere(base, stack))];
  return {
    ...planning,
    prepared: {
      ...prepared,
      stacks: [stack],
      steps: items,
      declared: items,
      order: [...items.keys()],
      diagnostics: [...prepared.diagnostics, ...notes],
    },
  };
}

/** Makes a warning an error: a resource without a step would be left behind by a destroy that reports success. */
function asError(found: Diagnostic): Diagnostic {
  return { ...found, severity: 'error' };
}

/**
 * Finds out, by URN, what became of the stack's open creates and updates. A cancelled job may have made a resource
 * without recording it.
 */
async function settleInterruptedWrites(planning: Planning, stack: string): Promise<ReadonlyMap<string, Settlement>> {
  const open = [...planning.openIntents.values()].filter(
    ({ intent }) => intent.provider_fact.stack === stack && intent.operation !== 'delete',
  );
  const settlements = await Promise.all(open.map((one) => settleByReading(planning, one)));
  return new Map(settlements.map((settlement) => [settlement.open.intent.urn, settlement]));
}

async function settleByReading(planning: Planning, open: OpenIntent): Promise<Settlement> {
  const intended = [...foldFacts([fulfilledFact(open, null)]).owned.values()];
  const lenderOf = ({ provider }: Owned) =>
    planning.prepared.playbook.defaults?.find((one) => one.provider === provider);
  const [removal] = linkRemovals(planning.prepared, intended, (owned) => lenderOf(owned) ?? {}).removals;
  const declaration = removal && planning.ownership.declarationOf(removal.owned);
  if (removal === undefined || declaration == null) throw unsettled(open);
  const opened = await planning.open(removal.item);
  if (opened.kind === 'unusable') throw unsettled(open);
  const run = new StepRun({ ...removal.item, spec: declaration.action, declaration }, planning.ownership);
  const search = await searchWrite(open, opened.provider, run);
  const reader = { owned: removal.owned, open: async () => opened };
  const seen = search.seen ?? (await readOwned(planning.ownership, reader, readSessions()));
  const settlement = seen && settleIntent(run, open, { ...search, seen });
  if (settlement === null || settlement.verdict === 'pending' || settlement.verdict === 'unresolved')
    throw unsettled(open, search.namedState === 'running');
  return settlement;
}

function unsettled(open: OpenIntent, isNamedRunning = false) {
  if (open.isRunning)
    return blockedFailure(
      'open_request',
      sentence`${runningRequest(open, open.intent.urn)}. Nothing was sent.`,
      WAIT_FOR_RUN,
    );
  if (isNamedRunning) {
    const running = sentence`${earlierRequest(open, open.intent.urn)}. Its operation ${String(open.namedOperation)} is still running. Nothing was sent.`;
    return blockedFailure(
      'open_request',
      running,
      waitForOperation('Destroy', infra('recover', '--abandon', open.intent.urn)),
    );
  }
  const detail = sentence`${earlierRequest(open, open.intent.urn)}, and no read tells yet what became of it. Nothing was sent.`;
  return blockedFailure('open_request', detail, advice`Run \`${infra('recover')}\`, then destroy again.`);
}

/**
 * A diagnostic for each other endpoint at which the stack owns resources. Without a playbook, the run may look at the
 * wrong one.
 */
async function ownedElsewhere({ ports, prepared }: Planning, stack: string): Promise<readonly Diagnostic[]> {
  const found: Diagnostic[] = [];
  for (const target of (await ports.log.read(prepared.target)).targets.filter((one) => one !== prepared.target)) {
    const { owned } = (await ports.log.read(target)).model;
    if ([...owned.values()].some((one) => one.stack === stack))
      found.push(diagnostic('OTHER_TARGET', `Stack ${stack} also owns resources at ${target}, which stay.`));
  }
  return found;
}
