// Even without `--grants`, `drift` looks for grants to everybody on the checked resources that such a grant opens.

import type { Diagnostic } from '../../core/diagnostics.ts';
import type { DriftEntry, FoundGrants } from '../../core/documents/reports.ts';
import { namedGap } from '../../core/documents/unchecked-reasons.ts';
import type { Owned } from '../../core/log/fold.ts';
import type { Sessions } from '../../ownership/cloud-readers.ts';
import { asWarning, type Checked, type RunQuery, searchGrants, withGrants } from '../watching/grants.ts';
import type { CheckRequest } from './request.ts';

/** With the comparison's `sessions`, the search can run beside it, and each policy is still read once. */
export function findPublicGrants(
  checked: readonly { readonly request: CheckRequest; readonly owned: readonly Owned[] }[],
  query: Pick<RunQuery, 'all' | 'now'>,
  sessions?: Sessions,
): Promise<FoundGrants> {
  const shares = checked.map(({ request, owned }) => ({
    request,
    stack: null,
    mine: owned.filter((one) => request.catalogues.get(one.provider)?.traitsOf(one.resourceType).isOpenedByGrant),
  }));
  return searchGrants(shares, { ...query, leaveOut: null, isOnlyPublic: true }, sessions);
}

/** Adds what the search has found. A resource that is gone or unread, and a declared grant, have entries already. */
export function withPublicGrants(checks: readonly Checked[], found: FoundGrants): readonly Checked[] {
  const entries = checks.flatMap(({ report }) => report.resources);
  const listed = new Set(entries.map(({ urn }) => urn));
  const present = new Set<string | null>(entries.filter(isPresent).map(({ urn }) => urn));
  const grants = found.grants.filter(({ urn, holder }) => present.has(holder) && !listed.has(urn));
  const failures = found.diagnostics.filter(({ urn }) => present.has(urn));
  const { searched = [], sighted, unjudged } = found;
  if (searched.length + failures.length === 0) return checks;
  const diagnostics = failures.filter((one) => !isRefusal(one)).map(asWarning);
  const refused = new Set(failures.filter(isRefusal).flatMap(({ unread }) => unread?.grantsOn ?? []));
  return withGrants(checks, { grants, diagnostics, sighted, unjudged }).map(({ request, report }, at) => ({
    request,
    report: {
      ...report,
      // An empty list would say that all grants were checked.
      grants: report.grants?.length ? report.grants : checks[at]?.report.grants,
      gaps: [...(report.gaps ?? []), ...namedGap('public_access', at === 0 ? [...refused] : [])],
    },
  }));
}

const isPresent = ({ drift }: DriftEntry) => drift === 'in_sync' || drift === 'modified';

const isRefusal = ({ unread }: Diagnostic) => unread?.isDenied === true;
