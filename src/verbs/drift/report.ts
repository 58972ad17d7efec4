import { LEFT_OUT, LONGEST_LOGIN_MS } from '../../core/changes/ignored-by-drift.ts';
import { FORMAT_VERSION } from '../../core/documents/enums.ts';
import type { LeftOut } from '../../core/documents/inventory.ts';
import { countVerdicts, type DriftEntry, type DriftReport } from '../../core/documents/reports.ts';
import { causesOf, type Gap, type GapReason, gapsOf } from '../../core/documents/unchecked-reasons.ts';
import { compareText, groupBy } from '../../core/graph.ts';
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
  const { gaps, leftOut } = countOmissions(
    checks.flatMap(({ omissions }) => omissions),
    request.now,
  );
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
      ...gaps,
    ],
    leftOut,
    diagnostics: checks.flatMap(({ entry, remarks }) => (entry === null ? [] : remarks)),
  };
}

/** Sorts the parts that no comparison covered into "Not checked" and "Left out". */
function countOmissions(
  omissions: Check['omissions'],
  now: number,
): { readonly gaps: readonly Gap[]; readonly leftOut: readonly LeftOut[] } {
  const distinct = new Map(omissions.map((omission, at) => [omission.of ?? at, omission]));
  const groups = groupBy([...distinct.values()], ({ reason, expiresAt = now }): string =>
    expiresAt > now + LONGEST_LOGIN_MS ? 'expiring_keys' : reason,
  );
  const leftOut = Object.entries(LEFT_OUT).flatMap(([reason, why]) => {
    const what = groups.get(reason)?.map(({ urn, path }) => `${urn} ${path}`);
    return what === undefined ? [] : { why, what: what.sort(compareText) };
  });
  const counted = gapsOf(Object.fromEntries([...groups].map(([reason, { length }]) => [reason, length])));
  const pathsOf = (reason: GapReason) => [...new Set(groups.get(reason)?.map(({ path }) => path))].sort(compareText);
  const items = (groups.get('undeclared_values') ?? []).map(
    ({ urn, step = nameInUrn(urn), path }) => `${step}'s ${path}`,
  );
  const gaps = counted.map((gap) => {
    if (gap.reason === 'undeclared_values') return { ...gap, items };
    if (gap.failed) return { ...gap, causes: causesOf(groups.get(gap.reason)?.map(({ why }) => why) ?? []) };
    return OF_INPUTS.includes(gap.reason) ? { ...gap, names: pathsOf(gap.reason) } : gap;
  });
  return { gaps, leftOut };
}
