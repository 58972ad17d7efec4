import type { PruneObstacle } from '../../core/documents/reports.ts';
import { isMade, type Owned } from '../../core/log/fold.ts';
import { type Playbook, playbooksIn } from '../../core/steps/step.ts';
import type { Ownership } from '../../ownership/identity/resource-index.ts';
import { isProtected, protectionOf, takesWord } from '../../ownership/protection/protection.ts';
import { Declarations } from '../../plan/declared/in-playbook.ts';

/** Returns a function that says why a plan of these playbooks would hold or skip an orphan. It sends no request. */
export function pruneObstacles(ownership: Ownership, playbooks: readonly Playbook[]) {
  const parts = playbooks.flatMap(playbooksIn);
  const declarations = new Declarations(ownership, {}).add(parts, new Map());
  const listed = new Set(parts.flatMap(({ unprotect = [] }) => unprotect.map(({ urn }) => ownership.keyOf(urn))));
  return (orphan: Owned): readonly PruneObstacle[] => {
    const protection = protectionOf(ownership, orphan);
    const hasConsent = listed.has(ownership.keyOf(orphan.urn)) && takesWord(protection, 'prune', 'unprotect');
    const obstacles: PruneObstacle[] = [];
    if (declarations.skippedAuthorsOf(orphan).length > 0) obstacles.push('skipped');
    if (!isMade(orphan)) obstacles.push('found');
    if (isProtected(protection) && !hasConsent) obstacles.push('protected');
    return obstacles;
  };
}
