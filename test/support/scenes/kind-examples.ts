// The examples that `explain` shows for the kinds known in depth.
import type { ExampleStep } from '../../../src/core/documents/reports.ts';
import { explain } from '../../../src/providers/google/describe/explain.ts';
import type { Step } from '../cloud/playbooks.ts';

export const GOOGLE_KINDS = [...(explain('google').facts['known_in_depth'] ?? []), 'google.storage.buckets.objects'];

/** Each step once, though several examples may need it. */
export function distinct(steps: readonly ExampleStep[]): ExampleStep[] {
  return [...new Map(steps.map((step) => [step.step, step])).values()];
}

/** They apply together, and need the variable VPN_SECRET. */
export function googleExamples(): readonly Step[] {
  const steps = distinct(GOOGLE_KINDS.flatMap((kind) => explain(kind).example_steps));
  // The examples name these resources by ids that Google gives.
  const madeBy = (kind: string) => `{{ steps.${kind}.resource.name }}`;
  const text = JSON.stringify(steps)
    .replace(/(tagKeys|tagValues)\/\d+/g, (_, word) => madeBy(`cloudresourcemanager_${word}`))
    .replace(/groups\/01\w+/g, madeBy('cloudidentity_groups'))
    .replace(/accessPolicies\/\d+/g, madeBy('accesscontextmanager_accessPolicies'));
  const range = {
    name: 'projects/acme-net/global/addresses/google-services',
    network: 'projects/acme-net/global/networks/shared',
    addressType: 'INTERNAL',
    purpose: 'VPC_PEERING',
    prefixLength: 16,
  };
  return [...JSON.parse(text), { step: 'range', action: 'google.compute.addresses.ensure', input: range }];
}
