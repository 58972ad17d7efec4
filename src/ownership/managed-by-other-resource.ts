// A stack may have adopted a resource that another one manages, such as the disk of a cluster's node. The manager
// replaces it at will and still needs it, so the stack should give it up, and neither restore nor delete it.
import { advice, infra } from '../core/command-hints.ts';
import { type Diagnostic, diagnostic, shortList } from '../core/diagnostics.ts';
import { compareText } from '../core/graph.ts';
import { type Owned, wasTakenOver } from '../core/log/fold.ts';
import type { Json } from '../core/values/value.ts';
import type { Ownership } from './identity/resource-index.ts';

export interface Claim {
  readonly owned: Owned;
  /** The live resource, if the run has read it. It has more of the cloud's marks than the log. */
  readonly live?: Json | undefined;
}

/**
 * Pairs each claim that the stack has taken over with its provider's test for who manages the resource. Without such a
 * claim, that code is not loaded.
 */
async function withJudges({ catalogues, model }: Ownership, claims: readonly Claim[]) {
  const takenOver = claims.filter(({ owned }) => wasTakenOver(owned));
  const groups = [...Map.groupBy(takenOver, ({ owned }) => owned.provider)].map(async ([provider, own]) => {
    const judge = await catalogues.get(provider)?.deletion.originsAmong([...model.owned.values()]);
    return judge ? own.map((claim) => ({ ...claim, judge })) : [];
  });
  return (await Promise.all(groups)).flat();
}

/** The words for the manager of each claimed resource that has one. */
export async function managersOf(ownership: Ownership, claims: readonly Claim[]): Promise<ReadonlyMap<Owned, string>> {
  const managers = new Map<Owned, string>();
  for (const { owned, live, judge } of await withJudges(ownership, claims)) {
    const manager = await judge.managerOf(owned, live ?? null);
    if (manager !== null) managers.set(owned, manager);
  }
  return managers;
}

/** The sorts of resources that an import has left out beside these, and that `drift` does not read. */
export async function unwatchedBeside(ownership: Ownership, claims: readonly Claim[]): Promise<readonly string[]> {
  const words = (await withJudges(ownership, claims)).flatMap(({ owned, judge }) => judge.unwatchedBeside(owned) ?? []);
  return [...new Set(words)].sort(compareText);
}

/** One warning for each stack, with the command that gives its managed resources up. */
export function forgetAdvice(managers: ReadonlyMap<Owned, string>): readonly Diagnostic[] {
  return [...Map.groupBy(managers, ([{ stack }]) => stack)].map(([stack, own]) => {
    const urns = own.map(([{ urn }]) => urn).sort(compareText);
    const counts = [...Map.groupBy(own, ([, manager]) => manager)].map(
      ([manager, { length }]) => `${manager} (${length})`,
    );
    const detail = `Stack ${JSON.stringify(stack)} owns resources that are managed by ${shortList(counts)}.`;
    const hint = advice`Remove any step of theirs, and stop managing them. This deletes nothing: ${infra('forget', ...urns, '--stack', stack)}`;
    return diagnostic('MANAGED_ELSEWHERE', detail, { hint });
  });
}
