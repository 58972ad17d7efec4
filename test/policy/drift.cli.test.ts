import { expect, it } from 'vitest';
import { bucket, openProject, policy, setPolicies } from '../support/scenes/policies.ts';

it('judges the live resources, by the policies of their stacks', async () => {
  const cloud = await openProject();
  cloud.write({ steps: [bucket('logs')], defaults: { stack: 'prod' } });
  await cloud.converge();
  const violationsUnder = async (more: object, config: object = {}) => {
    const rule = policy('no-temp', 'google.storage.buckets', "'temp' in resource.labels", more);
    setPolicies(cloud, [rule], { policies: [], stacks: { prod: { policies: ['policies/all.yaml'] } }, ...config });
    const { code, stdout } = await cloud.run(['drift', 'playbook.yaml', '--format', 'json']);
    return [code, JSON.parse(stdout).violations];
  };
  expect(await violationsUnder({})).toEqual([0, []]);
  await cloud.outOfBand('PATCH', '/storage/v1/b/acme-logs', { labels: { temp: 'yes' } });
  const violation = { urn: 'google:storage:buckets:b/acme-logs', code: 'POLICY_VIOLATED', policy: 'no-temp' };
  expect(await violationsUnder({})).toMatchObject([2, [violation]]);
  for (const format of ['human', 'ndjson', 'markdown', 'sarif'])
    expect((await cloud.run(['drift', 'playbook.yaml', '--format', format])).stdout).toContain('About no-temp.');
  expect(await violationsUnder({ severity: 'warning' })).toMatchObject([0, [violation]]);
  const exempt = [{ policy: 'no-temp', urn: '*', reason: 'A trial.' }];
  expect(await violationsUnder({}, { exempt })).toMatchObject([0, [{ ...violation, exempted: 'A trial.' }]]);
});
