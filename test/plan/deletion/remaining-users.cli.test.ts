import { expect, it } from 'vitest';
import { stepAt } from '../../support/cloud/google.ts';
import { google } from '../../support/cloud/playbooks.ts';
import { applySteps, openProject, PROJECT } from '../../support/cloud/resources.ts';
import { account, declareAfresh, emailOf, service, topic, topicUrn } from '../../support/scenes/users-of-topics.ts';

it('only warns of a preview that merely mentions a pruned resource', async () => {
  const cloud = await openProject();
  cloud.writeText('infra.yaml', 'stacks: { prod: {}, "pr-*": { ephemeral: true } }\n');
  await applySteps(cloud, [topic('old'), account('web-old'), topic('stays')]);
  cloud.write({
    steps: [service('web', `${PROJECT}/topics/old`, {}, { serviceAccount: emailOf('web-old') })],
    defaults: { stack: 'pr-1' },
  });
  await cloud.applied('--stack', 'pr-1');
  declareAfresh(cloud, [topic('stays')]);
  const { plan } = await cloud.plan('--prune');
  expect(stepAt(plan, topicUrn('old'))).toMatchObject({
    held: null,
    diagnostics: [
      { code: 'CONTENTS_GO' },
      { code: 'IN_USE', detail: expect.stringContaining('services/web (stack pr-1)') },
    ],
  });
  expect(plan.steps.filter(({ held }) => held !== null).map(({ urn }) => urn)).toEqual([
    expect.stringContaining('web-old'),
  ]);
});

it('names the bucket whose key is changed and pruned in one plan, or in two', async () => {
  const cloud = await openProject();
  const RING = `${PROJECT}/locations/europe/keyRings/main`;
  const key = (id: string) =>
    google(
      id,
      'cloudkms.keyRings.cryptoKeys.ensure',
      { name: `${RING}/cryptoKeys/${id}`, purpose: 'ENCRYPT_DECRYPT' },
      { protect: false },
    );
  const withKey = (id: string) => [
    google('ring', 'cloudkms.keyRings.ensure', { name: RING }),
    key(id),
    google('files', 'storage.buckets.ensure', {
      project: 'acme-logs',
      name: 'acme-files',
      location: 'EU',
      encryption: { defaultKmsKeyName: `${RING}/cryptoKeys/${id}` },
    }),
  ];
  await applySteps(cloud, withKey('old'));
  declareAfresh(cloud, withKey('new'));
  expect((await cloud.plan('--prune')).stdout).toContain('their older data may still be: files (');
  await cloud.applied('--no-prune');
  expect((await cloud.plan('--prune')).stdout).toContain('their older data may still be: files (');
});
