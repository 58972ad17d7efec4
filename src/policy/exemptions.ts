import { mention, sentence } from '../core/command-hints.ts';
import { type Diagnostic, diagnostic } from '../core/diagnostics.ts';
import { didYouMean } from '../core/text/did-you-mean.ts';
import type { Exemption } from '../playbook/config/project.ts';
import { type Policy, policyName } from './policy-file.ts';

interface KnownPolicies {
  readonly ofCaller: readonly Policy[];
  /** Those of infra.yaml that hold in this run. */
  readonly inForce: readonly Policy[];
  /** Those of infra.yaml and all of its stacks. Null if some can't be read. */
  ofEveryStack(): Promise<readonly Policy[] | null>;
}

/** Warns of each exemption whose policy no stack has. Other stacks' files are read only if this run lacks one. */
export async function unknownExemptions(
  exemptions: readonly Exemption[],
  { ofCaller, inForce, ofEveryStack }: KnownPolicies,
): Promise<readonly Diagnostic[]> {
  const unmatchedBy = (policies: readonly Policy[]) => {
    const names = new Set(policies.map(({ name }) => name));
    return exemptions.filter(({ policy }) => !names.has(policy));
  };
  const all = unmatchedBy(inForce).length === 0 ? null : await ofEveryStack();
  if (all === null) return [];
  const names = all.map(({ name }) => name);
  return unmatchedBy(all).map(({ policy, urn }) => {
    const detail = sentence`The exemption of ${mention(urn)} names ${JSON.stringify(policy)}, and infra.yaml has no such policy.`;
    const hint = ofCaller.some(({ name }) => name === policy)
      ? 'No exemption holds for the policies of --policy.'
      : (didYouMean(policyName(policy), names) ?? 'Correct the name, or remove the exemption.');
    return diagnostic('POLICY_UNUSED', detail, { hint });
  });
}
