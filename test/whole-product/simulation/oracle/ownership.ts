// Rule 6, judged by the documents of `log owned` and `log show`.
import type { Diagnostic } from '@stateless-infra/infra';
import { labelOf, type Thing, type Things } from '../world/things.ts';
import type { Excuse } from './exceptions.ts';
import type { Biography, Ledger } from './ledger.ts';
import { Breach, type Command, partsOf } from './seen.ts';

export interface Owned {
  readonly owned?: readonly { readonly urn: string; readonly resource_id: string | null }[];
}

export interface Rows {
  readonly rows?: readonly {
    readonly type: string;
    readonly global_sequence: number;
    readonly recorded_at: string;
    readonly intent_sequence?: number;
    readonly status?: string;
    readonly provider_fact?: {
      readonly urn: string;
      readonly stack: string;
      readonly memory?: { readonly keys?: { readonly older: readonly string[] } };
    };
  }[];
}

/** The things that a stack made and that `log owned` lacks. */
export function unlisted(ledger: Ledger, things: Things, { owned = [] }: Owned): Thing[] {
  const made = [...things.values()].filter((thing) => {
    const [kind, { maker, wasGivenUp }] = [ledger.kindOf(thing), ledger.biographyOf(thing)];
    return kind !== undefined && maker !== 'console' && !wasGivenUp;
  });
  ledger.tally.count('owned resources', made.length);
  return made.filter((thing) => !owned.some(({ urn }) => ledger.mayName(urn, labelOf(thing))));
}

/** A crash can part a `done` outcome from its fact, so only both together close an intent. */
export function openIntents({ rows = [] }: Rows) {
  return rows.filter(({ type, global_sequence, provider_fact }, index) => {
    if (type !== 'provider.intent') return false;
    const later = rows.slice(index + 1);
    const endedAs = (status: string) =>
      later.some((row) => row.intent_sequence === global_sequence && row.status === status);
    const hasFact = () =>
      later.some((row) => row.type === 'provider.fact' && row.provider_fact?.urn === provider_fact?.urn);
    return !(endedAs('failed') || endedAs('abandoned') || (endedAs('done') && hasFact()));
  });
}

export function judgeUnlisted(ledger: Ledger, things: readonly Thing[], rows: Rows): void {
  const open = openIntents(rows).map(({ provider_fact }) => provider_fact?.urn ?? '');
  for (const thing of things.filter((one) => !open.some((urn) => ledger.mayName(urn, labelOf(one))))) {
    const excuse = ledger.kindOf(thing)?.rotates
      ? 'one of several under a name'
      : whyUnowned(ledger.biographyOf(thing));
    if (excuse === undefined)
      throw new Breach(6, 'a resource that a stack made is neither owned nor in an open intent', labelOf(thing));
    ledger.tally.excuse('owned resources', excuse);
  }
}

function whyUnowned(biography: Biography): Excuse | undefined {
  const { meetsUnansweredCreate, wasLetGo, landedAfterRepeat, hollowlyDeletedBy } = biography;
  const leftDeleteOpen = hollowlyDeletedBy?.exitCode === null || hollowlyDeletedBy?.exitCode === 7;
  if (leftDeleteOpen) return 'a delete that succeeds without effect';
  if (meetsUnansweredCreate && wasLetGo === 'by the preview') return 'a resource that differs from its step';
  if (wasLetGo === 'by a cut take-over') return 'a take-over that a crash cuts in two';
  if (wasLetGo === 'with its container') return 'a container that is recreated during an apply';
  if (wasLetGo === 'before it landed') return 'a create that lands after five minutes';
  return landedAfterRepeat ? 'a create that lands after its repeat' : undefined;
}

/**
 * `said` are the speaker's diagnostics about an interrupted run. They mean the intents that were open at its start:
 * it may have closed those since, and opened its own.
 */
export function judgeLiveRun(alive: Command, speaker: Command, said: readonly Diagnostic[], { rows = [] }: Rows): void {
  const open = openIntents({ rows: rows.filter(({ recorded_at }) => Date.parse(recorded_at) <= speaker.startedAt) });
  const mayHaveOpened = (command: Command, { recorded_at, provider_fact }: (typeof open)[number]) =>
    partsOf(command).some(({ stack }) => stack === provider_fact?.stack) && Date.parse(recorded_at) > command.startedAt;
  // A colleague's apply that was killed meanwhile had its stack's lock, so those intents are its own.
  const killed = alive.overlapped.filter((one) => one !== speaker && 'shown' in one && one.exitCode === null);
  const isAlive = (intent: (typeof open)[number]) =>
    mayHaveOpened(alive, intent) && !killed.some((one) => mayHaveOpened(one, intent));
  for (const { urn, detail } of said) {
    const meant = open.filter(
      ({ provider_fact }) => provider_fact?.urn === urn || detail.includes(`${provider_fact?.urn},`),
    );
    if (meant.length > 0 && meant.every(isAlive))
      throw new Breach(3, 'a run that is alive is called interrupted', detail);
  }
}
