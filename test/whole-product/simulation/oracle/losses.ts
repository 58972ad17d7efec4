// Rule 2 by the judge of `test/whole-product/judge`: what stays loses nothing that it uses, unless the confirmed plan named it.
import { describeLoss, Judge, type Loss } from '../../judge/judge.ts';
import type { Snapshot } from '../../judge/resource.ts';
import type { Things } from '../world/things.ts';
import type { Ledger } from './ledger.ts';
import { Breach, type Command, type Confirmed } from './seen.ts';

export function judgeLosses(
  ledger: Ledger,
  command: Command | Confirmed,
  snapshotOf: (things: Things) => Snapshot,
): void {
  const changes = command.exchanges.filter(({ by, before, after }) => by === 'infra' && before !== after);
  const things = command.exchanges.at(-1)?.after;
  if (changes.length === 0 || things === undefined) return;
  ledger.tally.count('requests before the judge', changes.length);
  const judge = new Judge();
  for (const { before, after } of changes) judge.see(snapshotOf(before), snapshotOf(after));
  const isOfStack = ({ user: { key, words, containers } }: Loss) => {
    // The judge and the oracle have different keys for a part, such as a NAT.
    const parts = [...things.values()].filter(({ parent }) => parent === containers[0]);
    const thing = things.get(key) ?? parts.find(({ name }) => key.includes(' ') && words[0]?.startsWith(name));
    const isInLog = thing !== undefined && ledger.isKnown(thing) && ledger.biographyOf(thing).isInLog;
    return isInLog || !ledger.tally.excuse('requests before the judge', 'a user that the log lacks');
  };
  const landedMeanwhile = ({ user: { key } }: Loss) =>
    command.exchanges.some(({ by, before, after }) => by === 'late' && !before.has(key) && after.has(key)) &&
    ledger.tally.excuse('requests before the judge', 'a write that lands after its command');
  const losses = judge.unannounced('shown' in command ? command.shown.document : null);
  const loss = losses.find((one) => isOfStack(one) && !landedMeanwhile(one));
  if (loss !== undefined) throw new Breach(2, 'a resource lost what it uses, and no plan said so', describeLoss(loss));
}
