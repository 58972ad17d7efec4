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
      (thing) => ledger.kindOf(thing) !== undefined && !owned.some(({ urn }) => mayName(ledger, urn, labelOf(thing))),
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
  const forgotten = labels.find((label) => !open.some((urn) => mayName(ledger, urn, label)));
  if (forgotten !== undefined)
    throw new Breach(6, 'a resource that a stack made is neither owned nor in an open intent', forgotten);
}

/** A URN with a late value may have been in no document yet. It still names its collection. */
function mayName(ledger: Ledger, urn: string, label: string): boolean {
  const labels = ledger.labelsOf(urn);
  const [, collection = ''] = /(\w+) /.exec(label) ?? [];
  return labels.size > 0 ? labels.has(label) : urn.includes(collection === 'grant' ? 'binding' : collection);
}
