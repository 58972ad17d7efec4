import { expect, test } from 'vitest';
import { google } from '../../../support/cloud/playbooks.ts';
import { bucket, openEmptyShop } from '../../../support/scenes/policies.ts';
import { grant, TOPICS, topic } from '../../../support/scenes/topics-and-grants.ts';

const ending = (text: string) => text.trimEnd().split('\n').slice(-12).join('\n');

test.each(['human', 'markdown'])('a plan in %s ends with the forbidden steps, by policy', async (format) => {
  const cloud = await openEmptyShop();
  cloud.writeText('infra.yaml', 'policies: [infra/baseline]\n');
  cloud.write({ steps: [grant('ann', 'roles/editor'), grant('bob', 'roles/owner'), ...TOPICS] });
  const { code, stdout } = await cloud.run(['plan', 'playbook.yaml', '--format', format]);
  expect([code, ending(stdout)]).toEqual([5, expect.stringContaining('Forbidden by no-basic-role: ann, bob')]);
});

test('a long report ends with the steps that are blocked or held, and adopt lists only its adoptions', async () => {
  const cloud = await openEmptyShop();
  cloud.write({ steps: [bucket('files', {}, { protect: true }), ...TOPICS] });
  await cloud.converge();
  expect(ending((await cloud.run(['destroy', 'playbook.yaml'])).stdout)).toContain('To delete files, ');
  await cloud.outOfBand('PATCH', '/storage/v1/b/acme-files', { labels: { by: 'hand' } });
  const { stdout } = await cloud.run(['adopt', 'playbook.yaml']);
  expect(['acme-files', 'acme-queue'].map((name) => stdout.includes(name))).toEqual([true, false]);
  expect((await cloud.run(['adopt', 'playbook.yaml', '-v'])).stdout).toContain('acme-queue');
  const labelled = TOPICS.map((_, at) => topic(`queue${at}`, { labels: { team: 'web' } }));
  cloud.write({ steps: [bucket('files', { location: 'EU' }), ...labelled] });
  expect(ending((await cloud.run(['plan', 'playbook.yaml'])).stdout)).toMatch(/^Stopped by [A-Z_]+: files$/m);
});

test('a long plan ends with the steps that Google will probably refuse, and a short one does not', async () => {
  const cloud = await openEmptyShop();
  const input = { name: 'projects/acme-shop/global/networkEndpointGroups/web', networkEndpointType: 'SERVERLESS' };
  const group = google('group', 'compute.networkEndpointGroups.ensure', input);
  cloud.write({ steps: [group, ...TOPICS] });
  const long = await cloud.run(['plan', 'playbook.yaml']);
  expect([long.code, ending(long.stdout)]).toEqual([
    0,
    expect.stringContaining('May fail because of PLACE_MISMATCH: group'),
  ]);
  cloud.write({ steps: [group] });
  expect((await cloud.run(['plan', 'playbook.yaml'])).stdout).not.toContain('May fail');
});

test.each([
  ['is blocked', false],
  ['may share them', true],
])('a plan without a stack says so if a stack owns its resources, and it %s', async (_, mayShare) => {
  const cloud = await openEmptyShop();
  if (mayShare) cloud.letStacksShare();
  cloud.write({ steps: [topic('one')], defaults: { stack: 'prod' } });
  await cloud.converge();
  cloud.write({ steps: [topic('one')], defaults: { stack: undefined } });
  expect(ending((await cloud.run(['plan', 'playbook.yaml'])).stdout)).toContain('This run has no stack');
});
