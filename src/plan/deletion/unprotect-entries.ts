// The entries of `unprotect` that count in a run, and what a plan says of them. ownership/consent.ts has the rule.

import { mention, sentence } from '../../core/command-hints.ts';
import { type Diagnostic, diagnostic } from '../../core/diagnostics.ts';
import { type Owned, saysGone } from '../../core/log/fold.ts';
import { playbooksIn, type UnprotectEntry } from '../../core/steps/step.ts';
import type { Deletion } from '../../ownership/deletion-candidates.ts';
import { type Level, levelOf, protectionOf } from '../../ownership/protection.ts';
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
  const entryFor = entryFinder(run);
  return (owned) => entryFor(owned) !== undefined;
}

function entryFinder(run: Run): (owned: Owned) => UnprotectEntry | undefined {
  const nameOf = ({ stack, urn }: Pick<Owned, 'stack' | 'urn'>) => `${stack} ${run.ownership.keyOf(urn)}`;
  const entries = new Map(entriesOf(run).map((entry) => [nameOf(entry), entry]));
  return (owned) => entries.get(nameOf(owned));
}

const NEEDS_APPLY = 'A project, folder, group or key is protected until protect: false is applied to its step.';

const WHY_NO_HELP: Readonly<Record<Level, string | null>> = {
  cloud: "The cloud's own deletion protection is on.",
  applied: 'It has an applied protect: true.',
  written: 'Its step protects it.',
  key: NEEDS_APPLY,
  hierarchy: NEEDS_APPLY,
  data: null,
};

/** A warning for each listed candidate that has a protection which no entry ends. */
export function entriesThatDontHelp(run: Run, deletion: Pick<Deletion, 'candidates' | 'live'>): readonly Diagnostic[] {
  const { ownership } = run;
  const entryFor = entryFinder(run);
  return deletion.candidates.flatMap(({ owned, step }) => {
    const [entry, live] = [entryFor(owned), deletion.live?.get(ownership.keyOf(owned.urn))];
    if (entry === undefined) return [];
    const level = levelOf(protectionOf(ownership, owned, { live, step }));
    const why = level && WHY_NO_HELP[level];
    if (why === null) return [];
    const detail = sentence`The entry does not help for ${mention(owned.urn)}. ${why}`;
    return diagnostic('UNPROTECT_IGNORED', detail, { urn: owned.urn, source: entry.source });
  });
}

/** A note for each entry whose resource its stack has deleted. Left in place, it would free a later one of that name. */
export function spentEntries(run: Run): readonly Diagnostic[] {
  const { ownership } = run;
  const { tombstones } = ownership.model;
  return entriesOf(run).flatMap(({ urn, stack, source }) => {
    const ending = tombstones.get(urn) ?? tombstones.get(ownership.canonicalUrn(urn));
    if (ending?.stack !== stack || !saysGone(ending) || ownership.ownedAs(urn).length > 0) return [];
    const detail = sentence`${mention(urn)} is deleted, so its entry can go.`;
    return diagnostic('UNPROTECT_DONE', detail, { urn, source, hint: 'Remove the entry from unprotect.' });
  });
}
