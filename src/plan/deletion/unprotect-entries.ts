// The entries of `unprotect` that count in a run. ownership/consent.ts has the rule.

import type { Owned } from '../../core/log/fold.ts';
import { playbooksIn, type UnprotectEntry } from '../../core/steps/step.ts';
import type { Planning } from '../context.ts';
import { stacksOfPlaybooks } from '../declared/in-playbook.ts';

type Run = Pick<Planning, 'prepared' | 'ownership'>;

/** An entry speaks only for the stacks of its playbook, also in a run that has other stacks. */
function entriesOf({ prepared: { playbook, options } }: Run): readonly (UnprotectEntry & { stack: string })[] {
  return playbooksIn(playbook).flatMap((part) => {
    const { unprotect = [] } = part;
    const stacks = unprotect.length === 0 ? [] : [...stacksOfPlaybooks([part], options)];
    return stacks.flatMap((stack) => unprotect.map((entry) => ({ ...entry, stack })));
  });
}

/** Returns a test for whether a playbook of the resource's stack lists it under `unprotect`. */
export function listedInUnprotect(run: Run): (owned: Owned) => boolean {
  const nameOf = ({ stack, urn }: Pick<Owned, 'stack' | 'urn'>) => `${stack} ${run.ownership.keyOf(urn)}`;
  const listed = new Set(entriesOf(run).map(nameOf));
  return (owned) => listed.has(nameOf(owned));
}
