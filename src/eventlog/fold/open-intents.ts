import type { IntentBody, OpenIntent, OutcomeBody } from '../event-log.ts';

/** Tracks intents without a final outcome. */
export function startOpenIntents(from: readonly OpenIntent[] = []) {
  const open = new Map<number, OpenIntent>();
  const byUrn = new Map<string, Set<number>>();
  const put = (one: OpenIntent): void => {
    open.set(one.sequence, one);
    const { urn } = one.intent;
    byUrn.getOrInsertComputed(urn, () => new Set()).add(one.sequence);
  };
  const close = ({ sequence, intent: { urn } }: OpenIntent): void => {
    open.delete(sequence);
    const others = byUrn.get(urn);
    others?.delete(sequence);
    if (others?.size === 0) byUrn.delete(urn);
  };
  /** A crash can separate a `done` outcome from its fact, so only both together close the intent. */
  const record = (one: OpenIntent, recorded: 'outcome' | 'fact'): void => {
    if (one.recorded === null) put({ ...one, recorded });
    else if (one.recorded !== recorded) close(one);
  };
  for (const one of from) put(one);
  return {
    intent(sequence: number, intent: IntentBody, target: string, loggedAt: number | null = null): void {
      put({ sequence, intent, target, loggedAt, recorded: null, operationName: null, namedOperation: null });
    },
    outcome({ intent_sequence, status, operation_name, answer }: OutcomeBody): void {
      const one = open.get(intent_sequence);
      if (one === undefined) return;
      if (status === 'done') record(one, 'outcome');
      else if (status === 'uncertain')
        put({ ...one, namedOperation: operation_name ?? one.namedOperation, ...(answer && { answer }) });
      else if (status === 'pending') put({ ...one, operationName: operation_name ?? one.operationName });
      else close(one);
    },
    fact(urn: string): void {
      if (byUrn.size === 0) return;
      for (const sequence of byUrn.get(urn) ?? []) {
        const one = open.get(sequence);
        if (one !== undefined) record(one, 'fact');
      }
    },
    list: (): readonly OpenIntent[] => [...open.values()],
  };
}
