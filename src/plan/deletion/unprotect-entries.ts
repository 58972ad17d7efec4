// The entries of `unprotect` that count in a run, and what a plan says of them. ownership/protection/consent.ts has the rule.

import { mention, sentence } from '../../core/command-hints.ts';
import { type Diagnostic, diagnostic } from '../../core/diagnostics.ts';
import { type Owned, saysGone, stackName } from '../../core/log/fold.ts';
import { playbooksIn, type UnprotectEntry } from '../../core/steps/step.ts';
import type { Deletion } from '../../ownership/protection/deletion-candidates.ts';
import { type Level, levelOf, protectionOf } from '../../ownership/protection/protection.ts';
import type { Planning } from '../context.ts';
import { stackOf } from '../declared/in-own-stack.ts';
import { stacksOfPlaybooks } from '../declared/in-playbook.ts';
import type { StepRun } from '../step-run.ts';

type Run = Pick<Planning, 'prepared' | 'ownership'>;

/** The entries of `unprotect`, each for the stacks of its own playbook, even if the run has other stacks. */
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

function nameOf({ ownership }: Run, { stack, urn }: Pick<Owned, 'stack' | 'urn'>): string {
  return `${stack} ${ownership.keyOf(urn)}`;
}

function entryFinder(run: Run): (owned: Owned) => UnprotectEntry | undefined {
  const entries = new Map(entriesOf(run).map((entry) => [nameOf(run, entry), entry]));
  return (owned) => entries.get(nameOf(run, owned));
}

const NEEDS_APPLY = 'A project, folder, group or key is protected until protect: false is applied to its step.';

const GUARDED_CONTAINER = "The cloud's own deletion protection of its container is on.";

const WHY_NO_HELP: Readonly<Record<Level, string | null>> = {
  cloud: "The cloud's own deletion protection is on.",
  applied: 'It has an applied protect: true.',
  written: 'Its step protects it.',
  key: NEEDS_APPLY,
  hierarchy: NEEDS_APPLY,
  data: null,
};

/** A warning for each listed candidate that has a protection which no entry ends. */
export function entriesThatDontHelp(
  run: Run,
  deletion: Pick<Deletion, 'candidates' | 'live'>,
  hasGuardedContainer = (_: Owned) => false,
): readonly Diagnostic[] {
  const { ownership } = run;
  const entryFor = entryFinder(run);
  return deletion.candidates.flatMap(({ owned, step }) => {
    const [entry, live] = [entryFor(owned), deletion.live?.get(ownership.keyOf(owned.urn))];
    if (entry === undefined) return [];
    const level = levelOf(protectionOf(ownership, owned, { live, step }));
    const why = (level && WHY_NO_HELP[level]) ?? (hasGuardedContainer(owned) ? GUARDED_CONTAINER : null);
    if (why === null) return [];
    const detail = sentence`The entry does not help for ${mention(owned.urn)}. ${why}`;
    return diagnostic('UNPROTECT_IGNORED', detail, { urn: owned.urn, source: entry.source });
  });
}

/**
 * An entry that is left in place frees a later resource of its name. So it gets a warning while a step of its stack
 * ensures that resource, and otherwise a note once the stack has deleted it.
 */
export async function leftoverEntries(run: Planning, planned: readonly StepRun[]): Promise<readonly Diagnostic[]> {
  const entries = entriesOf(run);
  if (entries.length === 0) return [];
  const ensurerOf = run.prepared.verb === 'destroy' ? null : await ensurerFinder(run, planned);
  return entries.flatMap((entry) => {
    const { urn, source } = entry;
    const address = ensurerOf?.(entry);
    const more = { urn, source, hint: 'Remove the entry from unprotect.' };
    if (address === undefined)
      return isSpent(run, entry)
        ? diagnostic('UNPROTECT_DONE', sentence`${mention(urn)} is deleted, so its entry can go.`, more)
        : [];
    const detail = sentence`The step ${address} declares ${mention(urn)}. If that step is lost or mistyped, this entry may let a prune delete the resource.`;
    const hint = 'Remove the entry from unprotect, unless you are about to destroy the stack.';
    return diagnostic('UNPROTECT_DECLARED', detail, { ...more, hint });
  });
}

/** Returns a function that gives the address of the step by which a stack ensures a resource, in any of its playbooks. */
async function ensurerFinder(run: Planning, planned: readonly StepRun[]) {
  const { declared } = run.prepared;
  // Only a read gives some steps their URN.
  const urns = new Map(planned.map(({ address, urn }) => [address, urn]));
  const named = [...declared.values()].flatMap(({ step: { address }, spec, stack, declaration }) => {
    const urn = urns.get(address) ?? declaration.urn;
    return spec.kind === 'ensure' && urn !== null
      ? [[nameOf(run, { stack: stackName(stack), urn }), address] as const]
      : [];
  });
  const [given, elsewhere] = [new Map(named), await stackOf(run).ensurers()];
  return ({ urn, stack }: Pick<Owned, 'stack' | 'urn'>) =>
    given.get(nameOf(run, { urn, stack })) ??
    elsewhere(urn).find(({ item, step }) => step.skip === null && (item?.stack ?? stack) === stack)?.step.address;
}

/** Whether the entry's stack has deleted the resource, so that the entry can go. */
function isSpent({ ownership }: Run, { urn, stack }: Pick<Owned, 'stack' | 'urn'>): boolean {
  const { tombstones } = ownership.model;
  const ending = tombstones.get(urn) ?? tombstones.get(ownership.canonicalUrn(urn));
  return ending?.stack === stack && saysGone(ending) && ownership.ownedAs(urn).length === 0;
}
