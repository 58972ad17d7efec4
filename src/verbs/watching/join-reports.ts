// `drift` and `orphans` check each stack of `--all` and `--stacks` by itself, and then join the reports.

import { distinctBy, distinctJson } from '../../core/distinct.ts';
import type { LeftOut } from '../../core/documents/inventory.ts';
import type { DriftReport, DriftSummary, OrphansReport } from '../../core/documents/reports.ts';
import { type Gap, isIncomplete } from '../../core/documents/unchecked-reasons.ts';
import { stackPrefix } from '../../core/steps/address.ts';
import { mapMembers } from '../../core/values/value.ts';

export function joinDrift(stacks: readonly string[], first: DriftReport, others: readonly DriftReport[]): DriftReport {
  const all = [first, ...others];
  const total = (_: number, key: string) =>
    all.reduce((sum, { summary }) => sum + summary[key as keyof DriftSummary], 0);
  return {
    ...first,
    stack: null,
    stacks,
    resources: all.flatMap(({ resources }) => resources),
    undeclared: all.flatMap(({ undeclared }) => undeclared),
    prunesByDefault: all.every(({ prunesByDefault }) => prunesByDefault),
    summary: mapMembers(first.summary, total) as DriftSummary,
    gaps: joinGaps(all.map(({ stack, gaps = [] }) => ({ gaps: gaps.map((gap) => withStackInSteps(gap, stack)) }))),
    leftOut: joinLeftOut(all.flatMap(({ leftOut = [] }) => leftOut)),
    uncomparedSecrets: all.flatMap(({ uncomparedSecrets = [] }) => uncomparedSecrets),
    unallowed: all.flatMap(({ unallowed = [] }) => unallowed),
    sighted: all.flatMap(({ sighted = [] }) => sighted),
    unjudged: all.flatMap(({ unjudged = [] }) => unjudged),
    endedEdits: [...new Set(all.flatMap(({ endedEdits = [] }) => endedEdits))],
    playbookSteps: all.flatMap(({ playbookSteps = [] }) => playbookSteps),
    violations: first.violations && all.flatMap(({ violations = [] }) => violations),
    grants: all.some(({ grants }) => grants)
      ? distinctBy(
          all.flatMap(({ grants = [] }) => grants),
          ({ urn }) => urn,
        )
      : undefined,
    diagnostics: distinctJson(all.flatMap(({ diagnostics }) => diagnostics)),
  };
}

/** One report for all the stacks. `first` has searched for unmanaged resources and grants on behalf of all. */
export function joinOrphans(
  stacks: readonly string[],
  first: OrphansReport,
  others: readonly OrphansReport[],
): OrphansReport {
  const all = [first, ...others];
  return {
    ...first,
    stack: null,
    stacks,
    orphans: all.flatMap(({ orphans }) => orphans),
    conflicts: distinctJson(all.flatMap(({ conflicts }) => conflicts)),
    aliases: distinctJson(all.flatMap(({ aliases }) => aliases)),
    sighted: all.flatMap(({ sighted = [] }) => sighted),
    gaps: joinGaps(all),
    diagnostics: distinctJson(all.flatMap(({ diagnostics }) => diagnostics)),
  };
}

/** Puts the stack before the steps that the gap names. Two stacks may have a step of the same name. */
function withStackInSteps(gap: Gap, stack: string | null): Gap {
  const prefix = stackPrefix(stack ?? undefined);
  const prefixed = (steps: readonly string[] = []) => steps.map((one) => (one.startsWith(prefix) ? one : prefix + one));
  return gap.reason === 'secrets' ? { ...gap, names: prefixed(gap.names), unset: prefixed(gap.unset) } : gap;
}

/** Adds up the reports' gaps by reason. The stacks share the log, so its gaps count once. */
function joinGaps(reports: readonly { readonly gaps?: readonly Gap[] }[]): readonly Gap[] {
  const all = reports.flatMap(({ gaps = [] }) => gaps);
  return [...Map.groupBy(all, ({ reason }) => reason)].map(([reason, gaps]) => {
    const names = [...new Set(gaps.flatMap((gap) => gap.names ?? []))];
    const unset = gaps.flatMap((gap) => gap.unset ?? []);
    const items = gaps.flatMap((gap) => gap.items ?? []);
    const causes = [...new Set(gaps.flatMap((gap) => gap.causes ?? []))];
    const linked = gaps.reduce((sum, gap) => sum + (gap.linked ?? 0), 0);
    const isOfLog = reason === 'no_log' || reason === 'unread_log';
    const count = isOfLog ? 1 : gaps.reduce((sum, gap) => sum + gap.count, 0);
    return {
      reason,
      count,
      failed: isIncomplete(gaps),
      ...(causes.length > 0 && { causes }),
      ...(linked > 0 && { linked }),
      ...(names.length > 0 && { names }),
      ...(unset.length > 0 && { unset }),
      ...(items.length > 0 && { items }),
    };
  });
}

/**
 * Joins the lists by reason. An entry of two lists counts once. Within one list a repeated entry counts, as for two
 * login keys of a machine.
 */
export function joinLeftOut(all: readonly LeftOut[]): readonly LeftOut[] {
  return [...Map.groupBy(all, ({ why }) => why)].map(([why, lists]) => {
    const listed = new Set<string>();
    const what = lists.flatMap((list) => {
      const fresh = list.what.filter((entry) => !listed.has(entry));
      for (const entry of fresh) listed.add(entry);
      return fresh;
    });
    const ofPipeline = distinctJson(lists.flatMap((list) => list.ofPipeline ?? []));
    return { why, what, ...(ofPipeline.length > 0 && { ofPipeline }) };
  });
}
