// Rule 3: after exit 0, a resource that has left the playbook has left the cloud.
import { labelOf, type Things } from '../world/things.ts';
import type { Ledger } from './ledger.ts';
import { Breach, type Confirmed, declaredLabel, stepsOf } from './seen.ts';

/** For an undisturbed apply of whole playbooks that has exited with 0. */
export function judgeRemovals(ledger: Ledger, run: Confirmed, things: Things): void {
  const { stack, files, declared, elsewhere, isOptedOut, shown } = run;
  if (isOptedOut && !shown.argv.includes('--prune')) return;
  const labels = new Set([...declared, ...elsewhere].map(declaredLabel));
  const isGiven = (file: string) => files.length === 0 || files.includes(file);
  for (const thing of run.things.values()) {
    const label = labelOf(thing);
    const authors = [...ledger.filesOf(stack, label)];
    if (labels.has(label) || authors.length === 0 || !authors.every(isGiven) || thing.type === 'api') continue;
    ledger.tally.count('resources that left a playbook');
    if (!things.has(thing.key)) continue;
    const { recordedBy, knownTo, wasGivenUp, wasLetGo, landedAfterRepeat } = ledger.biographyOf(thing);
    if (!recordedBy.has(stack) || wasGivenUp || wasLetGo !== undefined || landedAfterRepeat) continue;
    // A grant or a key has the name of its account, so a rename of that changes its label.
    if (labelOf(things.get(thing.key) ?? thing) !== label) continue;
    // Another stack may declare a shared name without having applied it.
    const isOffered = stepsOf(shown.document).some(
      ({ diagnostics, urn }) =>
        diagnostics.some(({ code }) => code === 'OTHER_STACK') && ledger.labelsOf(urn).has(label),
    );
    if (knownTo.size > 1 || (isOffered && label.endsWith('all')))
      ledger.tally.excuse('resources that left a playbook', 'a resource that stacks share');
    else throw new Breach(3, 'an apply exits with 0, and a resource that left its playbook is live', label);
  }
}
