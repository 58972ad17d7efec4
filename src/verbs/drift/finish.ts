// The last stages of `infra drift`, against the log or against Terraform's states.
import type { DriftReport } from '../../core/documents/reports.ts';
import { markKnownDrift } from '../../core/news/known-findings.ts';
import { withDriftAuthors } from '../watching/authors.ts';
import type { Checked } from '../watching/grants.ts';
import { joinDrift } from '../watching/join-reports.ts';
import type { WatchOptions } from '../watching/owned-report-parts.ts';
import { withGrantViolations } from './policy-violations.ts';
import type { CheckRequest } from './request.ts';

/**
 * Judges the grants by the policies, marks what is known, asks for the authors, and joins the reports of several
 * stacks. The result still has its secrets. `hide` makes the report as people get it, and so as an earlier one was.
 */
export async function finishDrift(
  { known, authorSearch, ignoreLength, strict = false, stacks }: WatchOptions & Pick<CheckRequest, 'stacks'>,
  checks: readonly Checked[],
  hide?: (report: DriftReport) => DriftReport,
): Promise<DriftReport> {
  const judged = await Promise.all(
    checks.map(async ({ request, report }) => ({ request, report: await withGrantViolations(request, report) })),
  );
  // Stacks may share a resource, so its findings in all of them decide whether it is news.
  const [one, ...more] = judged.map(({ report }) => report);
  const whole = known && one && !hide ? joinDrift([], one, more) : undefined;
  const [first, ...others] = await Promise.all(
    judged.map(({ request, report }) => {
      const marked = known ? markKnownDrift(report, known, strict, { shown: hide?.(report) ?? report, whole }) : report;
      return authorSearch ? withDriftAuthors(request, marked, authorSearch.onWaiting) : marked;
    }),
  );
  if (first === undefined) throw new TypeError('drift has checked no stack');
  return { ...(stacks ? joinDrift(stacks.toSorted(), first, others) : first), ignoreLength };
}
