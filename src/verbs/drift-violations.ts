import type { Policies, PolicySubject, Violation } from '../core/policies/findings.ts';
import type { ComparedObservation, Declaration } from '../core/steps/resource.ts';
import { displayObject } from '../core/values/value.ts';

interface Checked extends Pick<PolicySubject, 'urn' | 'stack'> {
  readonly step: string | null;
  readonly declaration: Declaration | null;
}

/** A live resource is held to the policies for creates and for updates. It is its own `oldResource`. */
export function violationsOf(policies: Policies, checked: Checked, seen: ComparedObservation): readonly Violation[] {
  const { urn, stack, step: address, declaration } = checked;
  if (declaration === null || seen.kind !== 'present' || seen.softDeleted === true) return [];
  const findings = policies.judge({
    declaration,
    desired: displayObject(declaration.desired),
    live: seen,
    address,
    stack,
    urn,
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
