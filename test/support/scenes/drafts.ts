// Small playbooks in flow style, as a new user writes them.
import { type Cloud, ORG, openCloudInside } from '../cloud/google.ts';

export function ensure(step: string, kind: string, input: string, keys = ''): string {
  return `step: ${step}, ${keys && `${keys}, `}action: google.${kind}.ensure, input: { ${input} }`;
}

export const topic = (step: string, input: string, keys = '') => ensure(step, 'pubsub.topics', input, keys);

export function writeDraft(cloud: Cloud, steps: readonly string[], rootKeys = ''): void {
  const access = `endpoint: "${cloud.emulator.url}", auth: { type: bearer, token_env: INFRA_TEST_TOKEN }`;
  const defaults = `defaults: { stack: shop, reconcile: enforce, project: acme-shop, region: europe-west1, ${access} }`;
  const head = ['apiVersion: infra/v1', 'metadata: { name: shop }', defaults, rootKeys, 'workflow:'];
  cloud.writeText('playbook.yaml', [...head, ...steps.map((step) => `  - { ${step} }`)].join('\n'));
}

export async function openDraft(steps: readonly string[], rootKeys = ''): Promise<Cloud> {
  const organizations = [{ id: '123456789012', displayName: 'acme.example' }];
  const cloud = await openCloudInside({ seed: { organizations, projects: [{ projectId: 'acme-shop', parent: ORG }] } });
  writeDraft(cloud, steps, rootKeys);
  return cloud;
}
