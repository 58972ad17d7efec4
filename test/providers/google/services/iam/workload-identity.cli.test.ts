import { expect, it } from 'vitest';
import { google } from '../../../../support/cloud/playbooks.ts';
import { applySteps, openProject } from '../../../../support/cloud/resources.ts';

it("prints no workforce provider's client secret, and sends it", async () => {
  const name = 'locations/global/workforcePools/staff/providers/okta';
  const oidc = { issuerUri: 'https://acme.example', clientSecret: { value: { plainText: 'made-up-value' } } };
  const step = google('okta', 'iam.workforcePools.providers.ensure', { name, oidc });
  const { plan, writes } = await applySteps(await openProject(), [step]);
  expect(writes).toMatchObject([{ body: { oidc } }]);
  expect(JSON.stringify(plan)).not.toContain('made-up-value');
});
