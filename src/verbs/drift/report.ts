import { LEFT_OUT, LONGEST_LOGIN_MS } from '../../core/changes/ignored-by-drift.ts';
import { FORMAT_VERSION } from '../../core/documents/enums.ts';
import type { LeftOut } from '../../core/documents/inventory.ts';
import { countVerdicts, type DriftEntry, type DriftReport } from '../../core/documents/reports.ts';
import { causesOf, type Gap, type GapReason, gapsOf } from '../../core/documents/unchecked-reasons.ts';
import { compareText } from '../../core/graph.ts';
import { secretsGap } from '../../core/secrets/uncompared-secrets.ts';
import { nameInUrn } from '../../core/steps/address.ts';
import type { Check } from './check.ts';
import type { CheckRequest } from './request.ts';

/** The reasons whose words alone don't tell which inputs are meant. */
const OF_INPUTS: readonly GapReason[] = [
  'unrecorded_fields',
  'assigned_values',
  'unsure_fields',
  'newer_members',
  'unreturned_values',
];

interface Unchecked {
  readonly unselected_resources: number;
  /** For each resource or output, the parts that take a result which the run could not compare. */
  readonly unreadResults?: readonly (readonly string[])[];
}

/** Sums the checks up. `resources` are the entries to report. */
export function reportOf(
  request: CheckRequest,
  checks: readonly Check[],
  resources: readonly DriftEntry[],
  { unselected_resources, unreadResults = [] }: Unchecked,
): DriftReport & { readonly gaps: readonly Gap[] } {
  const omissions = omissionsByReason(checks, request.now);
  return {
    format_version: FORMAT_VERSION,
    command: 'drift',
    target: request.target,
    stack: request.stack,
    resources,
    undeclared: [],
    violations: request.policies && checks.flatMap(({ violations }) => violations),
    summary: {
      ...countVerdicts(resources),
      no_baseline: checks.filter(({ lacksBaseline }) => lacksBaseline).length,
    },
    gaps: [
      ...gapsOf({ unselected_resources }),
      ...secretsGap(checks.flatMap(({ uncomparedSecrets }) => uncomparedSecrets)),
      ...gapsOf({ unread_results: unreadResults.length }).map((gap) => ({ ...gap, items: unreadResults.flat() })),
      ...notCheckedAmong(omissions),
    ],
    leftOut: leftOutAmong(omissions),
    diagnostics: checks.flatMap(({ entry, remarks }) => (entry === null ? [] : remarks)),
  };
}

/** The parts of resources that no comparison covered, by the reason. */
type Omissions = ReadonlyMap<string, Check['omissions']>;

/** A part that several checks report counts once. An SSH key that outlasts any login has a reason of its own. */
function omissionsByReason(checks: readonly Check[], now: number): Omissions {
  const all = checks.flatMap(({ omissions }) => omissions);
  const distinct = new Map(all.map((omission, at) => [omission.of ?? at, omission]));
  return Map.groupBy([...distinct.values()], ({ reason, expiresAt = now }): string =>
    expiresAt > now + LONGEST_LOGIN_MS ? 'expiring_keys' : reason,
  );
}

/** The report's "Left out": the parts that `drift` ignores on purpose. */
function leftOutAmong(omissions: Omissions): readonly LeftOut[] {
  return Object.entries(LEFT_OUT).flatMap(([reason, why]) => {
    const what = omissions.get(reason)?.map(({ urn, path }) => `${urn} ${path}`);
    return what === undefined ? [] : { why, what: what.sort(compareText) };
  });
}

/** The report's "Not checked": a count for each reason, with names or causes where the count alone would not help. */
function notCheckedAmong(omissions: Omissions): readonly Gap[] {
  const counts = Object.fromEntries([...omissions].map(([reason, { length }]) => [reason, length]));
  return gapsOf(counts).map((gap) => {
    const parts = omissions.get(gap.reason) ?? [];
    if (gap.reason === 'undeclared_values')
      return { ...gap, items: parts.map(({ urn, step = nameInUrn(urn), path }) => `${step}'s ${path}`) };
    if (gap.failed) return { ...gap, causes: causesOf(parts.map(({ why }) => why)) };
    if (!OF_INPUTS.includes(gap.reason)) return gap;
    return { ...gap, names: [...new Set(parts.map(({ path }) => path))].sort(compareText) };
  });
}
