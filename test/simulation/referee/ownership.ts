// Rule 6, judged by the documents of `log owned` and `log show`.
import { labelOf, type Things } from '../world/things.ts';
import type { Ledger } from './ledger.ts';
import { Breach } from './seen.ts';

export interface Owned {
  readonly owned?: readonly { readonly urn: string; readonly resource_id: string | null }[];
}

export interface Rows {
  readonly rows?: readonly {
    readonly type: string;
    readonly global_sequence: number;
    readonly intent_sequence?: number;
    readonly status?: string;
    readonly provider_fact?: { readonly urn: string };
  }[];
}

/** The labels of the things that a stack made and that `log owned` lacks. */
export function unlisted(ledger: Ledger, things: Things, { owned = [] }: Owned): string[] {
  return [...things.values()]
    .filter(
      (thing) => ledger.kindOf(thing) !== undefined && !owned.some(({ urn }) => ledger.mayName(urn, labelOf(thing))),
    )
    .filter((thing) => {
      const { maker, wasGivenUp } = ledger.biographyOf(thing);
      return maker !== 'console' && !wasGivenUp && !ledger.kindOf(thing)?.rotates;
    })
    .map(labelOf);
}

export function judgeUnlisted(ledger: Ledger, labels: readonly string[], { rows = [] }: Rows): void {
  const isClosedBy = (intent: (typeof rows)[number], row: (typeof rows)[number]) =>
    row.type === 'provider.fact'
      ? row.global_sequence > intent.global_sequence && row.provider_fact?.urn === intent.provider_fact?.urn
      : row.intent_sequence === intent.global_sequence && (row.status === 'failed' || row.status === 'abandoned');
  const open = rows
    .filter((intent) => intent.type === 'provider.intent' && !rows.some((row) => isClosedBy(intent, row)))
    .map(({ provider_fact }) => provider_fact?.urn ?? '');
  const isGivenUpAsFound = (label: string) =>
    ledger.unanswered.has(label) &&
    ledger.givenUpByPreview.has(label) &&
    ledger.excuse('an unanswered create that differs');
  const isHalfTaken = (label: string) =>
    ledger.cutTakeOvers.has(label) && ledger.excuse('a take-over that a crash cuts in two');
  const forgotten = labels
    .filter((label) => !open.some((urn) => ledger.mayName(urn, label)))
    .find((label) => !isGivenUpAsFound(label) && !isHalfTaken(label));
  if (forgotten !== undefined)
    throw new Breach(6, 'a resource that a stack made is neither owned nor in an open intent', forgotten);
}
