import type { PruneObstacle } from '../../core/documents/reports.ts';
import { isMade, type Owned } from '../../core/log/fold.ts';
import { isOfNoetl, type Playbook, playbooksIn } from '../../core/steps/step.ts';
import type { Ownership } from '../../ownership/identity/resource-index.ts';
import { staysEnabled } from '../../ownership/protection/enabled-apis.ts';
import { neededByOpenEdits } from '../../ownership/protection/needed-by-open-edits.ts';
import { isProtected, onlyCopiesAmong, protectionOf, takesWord } from '../../ownership/protection/protection.ts';
import { UseGraph } from '../../ownership/uses/use-graph.ts';
import { Declarations } from '../../plan/declared/in-playbook.ts';

/** Returns a function that says why a plan of these playbooks would hold or skip an orphan. It sends no request. */
export function pruneObstacles(
  ownership: Ownership,
  playbooks: readonly Playbook[],
  orphans: readonly Owned[],
  isEditedQueue: (orphan: Owned) => boolean,
) {
  const ofOpenEdits = namedByOpenEdits(ownership, orphans);
  const parts = playbooks.flatMap(playbooksIn);
  const declarations = new Declarations(ownership, {}).add(parts, new Map());
  const listed = new Set(parts.flatMap(({ unprotect = [] }) => unprotect.map(({ urn }) => ownership.keyOf(urn))));
  const isOnlyCopy = onlyCopiesAmong(ownership, orphans);
  return (orphan: Owned): readonly PruneObstacle[] => {
    const candidate = { owned: orphan, isOfNoetl: isOfNoetl(playbooks, orphan) };
    const protection = protectionOf(ownership, orphan, {
      passesLoose: candidate.isOfNoetl,
      needsConsent: isOnlyCopy(orphan) || isEditedQueue(orphan),
    });
    const hasConsent = listed.has(ownership.keyOf(orphan.urn)) && takesWord(protection, 'prune', 'unprotect');
    const obstacles: PruneObstacle[] = [];
    if (declarations.skippedAuthorsOf(orphan).length > 0) obstacles.push('skipped');
    if (!isMade(orphan) && !staysEnabled({ way: 'prune', ownership }, candidate)) obstacles.push('found');
    if (isProtected(protection) && !hasConsent) obstacles.push('protected');
    if (ofOpenEdits.has(ownership.keyOf(orphan.urn))) obstacles.push('open edit');
    return obstacles;
  };
}

function namedByOpenEdits(ownership: Ownership, orphans: readonly Owned[]): ReadonlySet<string> {
  if (![...ownership.model.owned.values()].some(({ memory }) => memory?.unsent !== undefined)) return new Set();
  // The run's own graph gets its candidates later, with their reads.
  const graph = new UseGraph({ ownership, stackRows: [] });
  graph.addCandidates(orphans);
  const candidates = orphans.map((owned) => ({ owned, name: owned.urn }));
  return new Set(neededByOpenEdits({ ownership, graph, candidates }).flatMap(({ needed }) => needed));
}
