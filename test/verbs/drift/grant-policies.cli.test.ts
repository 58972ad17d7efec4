import { expect, test } from 'vitest';
import { yamlText } from '../../support/cloud/playbooks.ts';
import { openEmptyShop, PROJECT } from '../../support/scenes/policies.ts';
import { grant } from '../../support/scenes/topics-and-grants.ts';

test('drift --grants judges the grants that it finds, and calls an exempt one no error', async () => {
  const cloud = await openEmptyShop();
  cloud.write({ steps: [grant('stranger', 'roles/editor')] }, 'other.yaml');
  const { digest } = await cloud.json('plan', 'other.yaml', '--eventlog', 'o.jsonl');
  await cloud.run(['apply', 'other.yaml', '--eventlog', 'o.jsonl', '--confirm', digest]);
  cloud.write({ steps: [grant('own', 'roles/browser')] });
  await cloud.converge();
  const driftExempting = (exempt: object[], ...flags: string[]) => {
    cloud.writeText('infra.yaml', yamlText({ policies: ['infra/baseline'], exempt }));
    return cloud.run(['drift', 'playbook.yaml', '--grants', ...flags]);
  };
  const { violations } = JSON.parse((await driftExempting([], '--format', 'json')).stdout);
  const urn = `google:iam:binding:projects/${PROJECT}/roles/editor/group:stranger@acme.example`;
  expect(violations).toMatchObject([{ urn, policy: 'no-basic-role', address: null, exempted: null }]);
  const { stdout } = await driftExempting([{ policy: 'no-basic-role', urn, reason: 'The old deployer.' }]);
  expect(stdout).toContain('1 exempt from a policy');
  expect(stdout).not.toMatch(/error|violation/i);
});
