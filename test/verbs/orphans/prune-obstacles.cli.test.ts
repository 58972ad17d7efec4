import { expect, test } from 'vitest';
import { openProject } from '../../support/cloud/resources.ts';

const topic = (name: string, keys = '') =>
  `{ step: ${name}, ${keys}action: google.pubsub.topics.ensure, input: { name: ${name} } }`;
const BUCKET = '{ step: files, action: google.storage.buckets.ensure, input: { name: acme-files, location: EU } }';

test('orphans promises only the deletes that its plan has, and names the way to the others', async () => {
  const cloud = await openProject();
  const auth = '{ type: bearer, token_env: INFRA_TEST_TOKEN }';
  const declare = (steps: readonly string[], unprotect = '') =>
    cloud.writeText(
      'playbook.yaml',
      `apiVersion: infra/v1
metadata: { name: shop }
defaults: { stack: prod, project: acme-logs, reconcile: enforce, endpoint: "${cloud.emulator.url}", auth: ${auth} }
unprotect: [${unprotect}]
workflow: [${[topic('stays'), ...steps].join(', ')}]`,
    );
  const advice = async () => (await cloud.run(['orphans', 'playbook.yaml'])).stdout.replace(/\s+/g, ' ');
  await cloud.outOfBand('PUT', '/v1/projects/acme-logs/topics/older', {}, 'pubsub');
  declare([topic('older'), topic('idle'), topic('plain'), BUCKET]);
  await cloud.applied();

  declare([topic('idle', 'when: false, '), topic('plain')]);
  const text = await advice();
  expect(text).toMatch(/skips idle\..*enabled.*holds older .*--include-found.*holds files \(protected\)/);
  expect(text).not.toContain('apply this plan');

  declare([topic('idle', 'enabled: false, ')], '"google:storage:buckets:b/acme-files"');
  expect(await advice()).toMatch(/\. A plan holds older [^.]*\. To delete the other orphans/);
  expect(await advice()).not.toContain('skips');
  await cloud.applied('--prune', '--include-found');
  expect(await advice()).toContain('No orphans');
});
