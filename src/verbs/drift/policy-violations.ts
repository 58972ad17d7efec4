import type { DriftReport } from '../../core/documents/reports.ts';
import type { Policies, PolicySubject, Violation } from '../../core/policies/findings.ts';
import { reportFilter } from '../../core/secrets/report-filter.ts';
import type { Declaration, Observation } from '../../core/steps/action-spec.ts';
import type { Catalogues } from '../../core/steps/catalogue.ts';
import { displayObject } from '../../core/values/value.ts';

interface Checked extends Pick<PolicySubject, 'urn' | 'stack'> {
  readonly step: string | null;
  readonly declaration: Declaration | null;
}

interface Judging {
  readonly policies?: Policies | undefined;
  readonly catalogues: Catalogues;
  readonly hidesFreeText?: boolean;
}

/** Judges a live resource by the policies for creates and for updates. It is its own `oldResource`. */
export async function violationsOf(
  { policies, hidesFreeText }: Judging,
  checked: Checked,
  seen: Observation,
): Promise<readonly Violation[]> {
  const { urn, stack, step: address, declaration } = checked;
  if (policies === undefined || declaration === null || seen.kind !== 'present' || seen.softDeleted) return [];
  // A state's resource of a kind that no step can write has no fields to judge.
  if (declaration.action.kind === 'read') return [];
  // A condition may have cut or joined a value, so no field vouches for it.
  const quote = hidesFreeText ? (text: string) => String(reportFilter(undefined, null).value(text)) : undefined;
  return await judged(policies, { declaration, live: seen, address, stack, urn, quote });
}

/** Adds the violations of the grants that no stack owns. Each is judged like the grant of a step. */
export async function withGrantViolations(
  { policies, catalogues }: Judging,
  report: DriftReport,
): Promise<DriftReport> {
  if (policies === undefined) return report;
  const found = (report.grants ?? []).map(async (grant) => {
    const { urn, stack } = grant;
    const declaration = catalogues.get(urn.slice(0, urn.indexOf(':')))?.access.declarationOfGrant(grant);
    return declaration ? await judged(policies, { declaration, live: null, address: null, stack, urn }) : [];
  });
  return { ...report, violations: [...(report.violations ?? []), ...(await Promise.all(found)).flat()] };
}

async function judged(
  policies: Policies,
  subject: Pick<PolicySubject, 'declaration' | 'live' | 'address' | 'stack' | 'urn' | 'quote'>,
): Promise<readonly Violation[]> {
  const { declaration, address, stack, urn } = subject;
  const findings = await policies.judgeInTurns({
    ...subject,
    desired: displayObject(declaration.desired),
    change: 'none',
    methods: ['CREATE', 'UPDATE'],
    isUnread: false,
    dangers: () => [],
  });
  return findings
    .filter(({ verdict }) => verdict !== 'deferred')
    .map(({ policy, description, verdict, severity, why, exempted }) => {
      const code = verdict === 'violated' ? 'POLICY_VIOLATED' : 'POLICY_UNDECIDED';
      return { urn, stack, address, code, policy, description, severity, why, exempted };
    });
}
