import { type Advice, infra, PLAYBOOK } from '../../core/advice.ts';
import { diagnostic } from '../../core/diagnostics.ts';
import { hasPendingWrite } from '../../core/documents/plan.ts';
import { closureOf, groupBy } from '../../core/graph.ts';
import type { Owned } from '../../core/log/fold.ts';
import { displayObject, type Json, objectOf } from '../../core/values/value.ts';
import type { VerbOptions } from '../ports.ts';
import { graphOf } from '../prepare/link.ts';
import type { StepRun } from '../step-run.ts';

// Some resources can't exist together, such as a CNAME and an A record of one name. The old one then has to go first.

/** Runs each delete before the writes that clash with its resource. Returns the steps whose dependencies changed. */
export function deleteClashingFirst(runs: readonly StepRun[]): ReadonlySet<StepRun> {
  const reordered = new Set<StepRun>();
  const writes = writesByType(runs);
  for (const old of runs.filter((run) => run.change === 'delete' && hasPendingWrite(run))) {
    const recorded = { ...objectOf(old.recorded), ...displayObject(old.desired) };
    // The cloud may spell a value differently, such as an address by its number.
    const spellings = [recorded, { ...recorded, ...objectOf(old.live?.resource), name: recorded['name'] ?? null }];
    const clashing = (writes.get(old.item.spec.resourceType) ?? []).filter((run) =>
      spellings.some((values) => clashes(run, values)),
    );
    if (clashing.length === 0) continue;
    const later = clashing.filter((run) => addDependencies(runs, run, [old.address]).length > 0);
    // The old resource stays if the new one could not follow it.
    const needed = later.flatMap(({ item }) => item.dependsOn);
    addDependencies(runs, old, needed);
    for (const run of later) {
      const detail = `It can't exist together with ${old.urn}, which is deleted first. Neither serves in between.`;
      run.note(diagnostic('DELETES_FIRST', detail));
      reordered.add(run).add(old);
    }
  }
  return reordered;
}

/** Warns of writes that clash with an undeclared resource which this plan leaves in place. */
export function warnOfClashes(runs: readonly StepRun[], undeclared: readonly Owned[]): void {
  if (undeclared.length === 0) return;
  const writes = writesByType(runs);
  const deletes = runs.filter(({ kind, held, change }) => kind === 'delete' && held === null && change !== 'blocked');
  const going = new Set(deletes.map(({ urn }) => urn));
  for (const old of undeclared.filter(({ urn }) => !going.has(urn)))
    for (const run of (writes.get(old.resourceType) ?? []).filter((one) => clashes(one, old.lastDesired))) {
      const detail = `It can't exist together with ${old.urn}, which this plan does not delete.`;
      const hint = 'With --prune, the old resource is deleted first, unless the plan says that it stays.';
      run.note(diagnostic('CONFLICT', detail, { severity: 'warning', hint }));
    }
}

/** The plan that deletes only these undeclared resources. It selects no successor, so they wait for none. */
export function pruneAlone(urns: readonly string[], { reconcile, includeFound }: VerbOptions): Advice {
  const permits = [
    ...(reconcile === null ? [] : ['--reconcile', reconcile]),
    ...(includeFound ? ['--include-found'] : []),
  ];
  return infra('plan', PLAYBOOK, '--prune', ...urns.flatMap((urn) => ['--target', urn]), ...permits);
}

function writesByType(runs: readonly StepRun[]): ReadonlyMap<string, readonly StepRun[]> {
  const canClash = ({ item: { catalogue, spec } }: StepRun) => catalogue.clashOf?.(spec.resourceType) !== undefined;
  const writes = runs.filter((run) => run.kind === 'ensure' && hasPendingWrite(run) && canClash(run));
  return groupBy(writes, ({ item }) => item.spec.resourceType);
}

function clashes({ item: { catalogue, spec }, desired }: StepRun, old: Json): boolean {
  return catalogue.clashOf?.(spec.resourceType)?.(objectOf(old), displayObject(desired)) === true;
}

/** Adds them as soft dependencies, and returns those that close no circle. */
function addDependencies(runs: readonly StepRun[], run: StepRun, wanted: readonly string[]): readonly string[] {
  const { dependsOn, soft = [] } = run.item;
  const edges = graphOf(runs.map(({ item }) => item));
  const added = [...new Set(wanted)].filter(
    (one) => !dependsOn.includes(one) && !closureOf([one], edges).has(run.address),
  );
  run.item = { ...run.item, dependsOn: [...dependsOn, ...added].sort(), soft: [...soft, ...added] };
  return added;
}
