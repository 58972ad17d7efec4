import { type Advice, advice, type Hint, infra, mention, PLAYBOOK, sentence } from '../../core/command-hints.ts';
import { type Diagnostic, diagnostic } from '../../core/diagnostics.ts';
import { hasPendingWrite } from '../../core/documents/plan.ts';
import { stackPrefix } from '../../core/steps/address.ts';
import type { Planning } from '../context.ts';
import type { VerbOptions } from '../engine-ports.ts';
import { StepGraph } from '../graph/step-graph.ts';
import { isByAuthority } from '../prepare/link-steps.ts';
import { prunesUndeclared } from '../prepare/prepare.ts';
import { showStep } from '../show-step.ts';
import type { StepRun } from '../step-run.ts';
import type { Collision } from './name-collisions.ts';

// Some resources can't exist together, such as a CNAME and an A record of the same name. The old resource must then be
// deleted before the new resource is written.

/**
 * Reorders the plan so that an old resource is deleted before the write that collides with it, as a CNAME before an A
 * record of the same name, and notes that on the write. The write gets a warning instead if the plan does not delete
 * the old resource, if that delete would lose data, or if it waits for the write. A write that depends on the delete
 * already is left alone. Returns the steps whose dependencies changed, and the `blocks` of the replacements: they get an
 * error in place of the warning, because their create would fail after their delete.
 */
export function resolveCollisions(context: Planning, graph: StepGraph, collisions: readonly Collision[]) {
  const reordered = new Set<StepRun>();
  const blocks = new Map<StepRun, readonly Diagnostic[]>();
  for (const [write, all] of Map.groupBy(collisions, ({ write }) => write)) {
    const open = all.filter(({ old }) => !write.item.dependsOn.includes(old.deletion?.address ?? ''));
    const warnings = open.flatMap((collision) => whyNotFirst(context, graph, collision) ?? []);
    if (write.deletion === null) for (const warning of warnings) write.note(warning);
    else if (warnings.length > 0)
      blocks.set(
        write,
        warnings.map((one) => ({ ...one, severity: 'error' })),
      );
    // If one colliding resource stays, the cloud will refuse the write anyway. Don't delete the others for nothing.
    if (warnings.length > 0) continue;
    for (const { old, clash } of open) {
      if (old.deletion !== null && graph.addDependencies(write, [old.deletion.address]).length > 0) {
        // The delete also waits for the write's dependencies. So the old resource stays if a failed dependency would
        // keep the new resource from being written.
        graph.addDependencies(old.deletion, write.item.dependsOn);
        const detail = sentence`It can't exist together with ${mention(old.urn)}, which is deleted first. ${clash.reason} Neither serves in between.`;
        write.note(diagnostic('DELETES_FIRST', detail));
        reordered.add(write).add(old.deletion);
      }
    }
  }
  return { reordered, blocks };
}

/**
 * The warning for a collision whose `old` resource will still exist when `write` is sent: the plan does not delete it,
 * its delete would lose data, or its delete waits for `write`. Null if the old resource can be deleted first.
 */
function whyNotFirst({ prepared, ownership }: Planning, graph: StepGraph, { write, old, clash }: Collision) {
  const { urn, deletion } = old;
  const warning = (why: Hint, hint: Hint) => {
    const detail = sentence`It can't exist together with ${mention(urn)}, ${why}. ${clash.reason}`;
    return diagnostic('CONFLICT', detail, { severity: 'warning', hint });
  };
  const byItself = (first: string) => {
    const going = deletion === null ? [] : deletedWith(deletion, graph.runs);
    const way =
      deletion === null || deletion.item.isPruned
        ? pruneAlone([...new Set([urn, ...going.map(({ address }) => address)])], prepared.options)
        : infra('plan', PLAYBOOK, ...going.flatMap(({ address }) => ['--target', address]));
    return advice`Change the new resource so that both can exist. Or ${first}delete the old one in a plan of its own: ${way}`;
  };
  if (deletion === null) {
    const owned = ownership.entryOf(urn);
    const hasData = clash.losesData || (owned !== null && ownership.holdsData(owned));
    const way = prunesUndeclared(prepared) ? DESPITE_PRUNE : WITH_PRUNE;
    return warning('which this plan does not delete', hasData ? byItself(SAVE) : way);
  }
  const data = clash.losesData ? deletion : deletedWith(deletion, graph.runs).find(losesData);
  if (data !== undefined)
    return warning(
      sentence`which is not deleted first, because ${data === deletion ? 'it' : mention(data.urn ?? data.address)} holds data`,
      byItself(SAVE),
    );
  const waitsForWrite = graph.upTo([deletion]).has(write.address);
  return waitsForWrite ? warning('whose delete waits for this step', byItself('')) : null;
}

const SAVE = 'save the data, and ';
const WITH_PRUNE = 'With --prune, the old resource is deleted first, unless the plan says that it stays.';
const DESPITE_PRUNE =
  'Change the new resource so that both can exist. Or let the old one go first: a plan of the whole playbook deletes it, or says why it stays.';

/**
 * The `infra plan` command that prunes only the resources with these URNs. That plan selects no step that creates a
 * successor, so the deletes wait for nothing.
 */
export function pruneAlone(urns: readonly string[], { reconcile, includeFound }: VerbOptions): Advice {
  const permits = [
    ...(reconcile === null ? [] : ['--reconcile', reconcile]),
    ...(includeFound ? ['--include-found'] : []),
  ];
  return infra('plan', PLAYBOOK, '--prune', ...urns.flatMap((urn) => ['--target', urn]), ...permits);
}

/** The `infra plan` command that selects only this step, or the authoritative step that asks for this removal. */
export function planAlone({ address, item }: StepRun, { reconcile }: VerbOptions): Advice {
  const step = isByAuthority(item) ? stackPrefix(item.step.selectedStack) + item.step.name : address;
  return infra('plan', PLAYBOOK, '--target', step, ...(reconcile === null ? [] : ['--reconcile', reconcile]));
}

/**
 * The step `deletion`, the delete steps that must run before it, such as those of its contents and users, and the steps
 * whose resources the cloud deletes together with any of these.
 */
function deletedWith(deletion: StepRun, runs: readonly StepRun[]): readonly StepRun[] {
  const deletes = runs.filter(({ kind }) => kind === 'delete');
  const first = new StepGraph(deletes).upTo([deletion]);
  const goes = ({ address, item: { verdict } }: StepRun) =>
    first.has(verdict?.kind === 'within' ? verdict.container : address);
  return [deletion, ...deletes.filter((run) => run !== deletion && goes(run))];
}

/**
 * Whether a delete step loses data. True if the delete will be sent and its resource is a data store, which some kinds
 * are even when empty. Also true if the plan shows the danger `data-loss` for the step.
 */
export function losesData(run: StepRun): boolean {
  const { item, ownership, live } = run;
  if (hasPendingWrite(run) && ownership.holdsData(item.spec, live?.resource)) return true;
  return showStep(run).dangers.some(({ kind }) => kind === 'data-loss');
}
