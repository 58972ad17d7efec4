import { advice, type Hint, infra, mention, sentence } from '../../core/command-hints.ts';
import { blockedBy, type Diagnostic, diagnostic, resourceList } from '../../core/diagnostics.ts';
import { LANDING_MINUTES } from '../../core/steps/creation-mark.ts';
import { jsonEquals } from '../../core/values/value.ts';
import type { OpenIntent } from '../../eventlog/event-log.ts';
import type { StepRun } from '../step-run.ts';
import { mayStillLand } from './unanswered-creates.ts';

/**
 * The error for a step that can't be decided because of an earlier run's request without a recorded outcome. Any step
 * gets it if no read could tell whether that request took effect. A delete step also gets it if an earlier create or
 * update may still be running, or if the resource of an earlier create is not visible. Otherwise null.
 */
export function unsettledIntent({ settlement, kind, item }: StepRun): Diagnostic | null {
  if (settlement === null || settlement.verdict === 'done' || settlement.verdict === 'not_applied') return null;
  const { open, verdict, doubt, namedState } = settlement;
  const hint = advice`\`${infra('recover')}\` shows what is known about the request, and how to check it.`;
  if (verdict === 'unresolved' || (verdict === 'hidden' && kind === 'delete')) {
    if (open.isRunning)
      return diagnostic('OUTCOME_UNKNOWN', sentence`${runningRequest(open)}.`, { hint: WAIT_FOR_RUN });
    const named = sentence`${earlierRequest(open)}. Its operation ${String(open.namedOperation)}`;
    if (namedState === 'running') {
      return diagnostic('OUTCOME_UNKNOWN', sentence`${named} is still running.`, {
        hint: waitForOperation('Plan', infra('recover', '--abandon', open.intent.urn)),
        operation: open.namedOperation,
      });
    }
    const detail =
      namedState === 'succeeded'
        ? sentence`${named} has succeeded, but no read shows its effect yet.`
        : sentence`${earlierRequest(open)}, and a read does not show whether the request succeeded.`;
    return diagnostic('OUTCOME_UNKNOWN', detail, { hint: doubt?.hint ?? abandonHint(item, open) ?? hint });
  }
  if (verdict !== 'pending' || kind !== 'delete' || open.intent.operation === 'delete') return null;
  const detail = `${stillRunning(open)}. The resource can't be deleted until it ends.`;
  return diagnostic('OUTCOME_UNKNOWN', detail, {
    hint: open.isRunning ? WAIT_FOR_RUN : hint,
    operation: open.operationName,
  });
}

/** Adds `--stack` to the hint's `recover` commands if another stack sent the request. */
export function forSender({ settlement, stack }: StepRun, found: Diagnostic): Diagnostic {
  const sender = settlement?.open.intent.stack ?? stack;
  const { hint } = found;
  if (sender === stack || hint === null || typeof hint === 'string') return found;
  const parts = hint.flatMap((part) => {
    const isRecover = typeof part !== 'string' && 'verb' in part && part.verb === 'recover';
    return isRecover ? infra('recover', '--stack', sender, ...part.words) : part;
  });
  return { ...found, hint: parts };
}

/** The hint while the operation that a write's error named is still running. */
export function waitForOperation(verb: 'Plan' | 'Destroy' | 'Recover', abandon: ReturnType<typeof infra>): Hint {
  return advice`${verb} again when it has ended. If it never does: ${abandon}`;
}

/**
 * The hint for an open create that only a person can settle: a command to look for the resource, and `recover
 * --abandon`. Null for other requests, and if the provider has no such command.
 */
function abandonHint(
  { catalogue }: StepRun['item'],
  { intent, operationName, namedOperation }: OpenIntent,
): Hint | null {
  const { urn, operation: change, operation_id: nonce, provider_fact: fact } = intent;
  const declaration = change === 'create' ? catalogue.declarationOf(fact.resource_type, urn, fact.desired) : null;
  const operation = namedOperation ?? operationName;
  const lookup = declaration && catalogue.lookupOf(declaration, { change, nonce, resourceId: null, operation });
  if (!lookup) return null;
  return advice`To look: ${lookup}. If it appears, plan again. When you know that it was never made: ${infra('recover', '--abandon', urn)}`;
}

/**
 * The error for a step that wants another write than an earlier run's operation, which may still be running on its
 * resource. For example, the step was edited since that request. Empty if the step asks for the same write.
 */
export function whyOtherOperation(run: StepRun): readonly Diagnostic[] {
  const { settlement, change } = run;
  // Of a replacement, only the delete can meet the operation.
  if (settlement?.verdict !== 'pending' || ['none', 'blocked', 'replace'].includes(change)) return [];
  const { intent, operationName: operation } = settlement.open;
  // An interrupted restart is `pending` but has no operation. It blocks nothing, because any update finishes the
  // restart.
  if (operation === null) return [];
  const isSameWay = (intent.operation === 'delete') === (change === 'delete');
  if (isSameWay && jsonEquals(intent.provider_fact.desired, run.declared)) return [];
  const hint = settlement.open.isRunning
    ? WAIT_FOR_RUN
    : advice`Plan again when it has ended, or find out how it ended with \`${infra('recover')}\`.`;
  const detail = `${stillRunning(settlement.open)}, and the step has changed since.`;
  return [forSender(run, blockedBy('open_request', detail, { hint, operation }))];
}

/**
 * The error for a prune that chose its resource by a claim which the settlement of an interrupted create has since
 * replaced: the live resource only counts as found. Empty for any other step.
 */
export function whyOnlyFound(run: StepRun, includeFound: boolean): readonly Diagnostic[] {
  const { settlement, item, change } = run;
  if (settlement === null || !item.isPruned || change !== 'delete' || includeFound) return [];
  const { open, facts } = settlement;
  if (open.intent.operation !== 'create' || !facts.some(({ origin }) => origin === 'found')) return [];
  if (open.isRunning) return [diagnostic('NOT_OURS', sentence`${runningRequest(open)}.`, { hint: WAIT_FOR_RUN })];
  const detail = sentence`${earlierRequest(open)}, and nothing shows that it made the live resource.`;
  return [
    forSender(run, diagnostic('NOT_OURS', detail, { hint: advice`Run \`${infra('recover')}\`, then plan again.` })),
  ];
}

const MADE_BY_OTHERS = 'The live resource was created at another time, so it does not count as made by this stack';
const DIFFERS = 'The live resource differs from that request, and the confirmed run records it as it is';

export function noteOpenIntent(run: StepRun): void {
  if (run.settlement === null) return;
  const { open, verdict, facts } = run.settlement;
  const isCreate = open.intent.operation === 'create';
  const isOthers = run.settlement.verdict === 'not_applied' && run.settlement.isOthers;
  // `runningNotes` tells of it.
  if (open.isRunning) return;
  const isSentAgain = (open.intent.operation === 'delete') === (run.kind === 'delete');
  // An update or a delete may have taken effect in part, so only a create is said to have had no effect.
  const [shown, next] = isCreate
    ? ['A read shows no effect', 'so the request is sent again']
    : ['A read shows that it is not complete', 'so the rest is planned again'];
  const recorded = mayStillLand(run)
    ? `and a confirmed run records that once the request is ${LANDING_MINUTES} minutes old`
    : 'and the confirmed run records that';
  const finding = {
    done: 'A read shows that it was done, and the confirmed run records that',
    not_applied: isCreate && facts.length > 0 ? DIFFERS : `${shown}, ${isSentAgain ? next : recorded}`,
    hidden: 'The resource is absent or hidden, so the request is sent again to find out',
    pending: `Its ${operationText(open)} may still be running, and is resumed`,
    unresolved: 'The outcome is unknown',
  }[verdict];
  const detail = sentence`${earlierRequest(open)}. ${isOthers ? MADE_BY_OTHERS : finding}.`;
  run.note(diagnostic('OPEN_INTENT', detail, { urn: open.intent.urn }));
}

/**
 * The start of a sentence that says why an intent is open, such as "an earlier run was interrupted while trying to
 * create this resource".
 */
export function earlierRequest({ intent, answer }: OpenIntent, resource = 'this resource'): Hint {
  const attempt = sentence`${intent.operation} ${mention(resource)}`;
  if (answer === undefined) return sentence`an earlier run was interrupted while trying to ${attempt}`;
  return sentence`an earlier run got the error ${answer} while trying to ${attempt}`;
}

export const WAIT_FOR_RUN = 'Wait until that run has ended, and try again.';

/** Like `earlierRequest`, for an intent whose stack is locked by a live run. */
export function runningRequest({ intent }: OpenIntent, resource = 'this resource'): Hint {
  return sentence`stack ${intent.stack} has a running command, and its request to ${intent.operation} ${mention(resource)} has no outcome yet`;
}

/**
 * Tells of the open requests of running stacks: a warning for each request about a resource in `planned`, and for the
 * other requests one note a stack.
 */
export function runningNotes(open: readonly OpenIntent[], planned: (urn: string) => boolean): readonly Diagnostic[] {
  const running = open.filter(({ isRunning }) => isRunning);
  const warnings = running
    .filter(({ intent }) => planned(intent.urn))
    .map((one) => {
      const { urn } = one.intent;
      const detail = sentence`${runningRequest(one, urn)}. This plan may be out of date soon.`;
      return diagnostic('RUN_IN_PROGRESS', detail, { urn, severity: 'warning', hint: WAIT_FOR_RUN });
    });
  const others = running.map(({ intent }) => intent).filter(({ urn }) => !planned(urn));
  const notes = [...Map.groupBy(others, ({ stack }) => stack)].map(([stack, intents]) => {
    const requests = resourceList(intents.map(({ operation, urn }) => sentence`${operation} ${mention(urn)}`));
    return diagnostic(
      'RUN_IN_PROGRESS',
      sentence`Stack ${stack} has a running command. Its unfinished requests: ${requests}.`,
    );
  });
  return [...warnings, ...notes];
}

function stillRunning(open: OpenIntent): string {
  return `the ${operationText(open)} of ${open.isRunning ? 'a running command' : 'an earlier run'} (${open.intent.operation}) may still be under way`;
}

function operationText({ operationName }: OpenIntent): string {
  return `operation ${operationName ?? ''}`.trimEnd();
}
