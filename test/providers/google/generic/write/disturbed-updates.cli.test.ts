import { describe, expect, it } from 'vitest';
import { type Cloud, expectExit } from '../../../../support/cloud/google.ts';
import { google } from '../../../../support/cloud/playbooks.ts';
import { applySteps, openProject, PROJECT } from '../../../../support/cloud/resources.ts';
import { openWorkload } from '../../../../support/cloud/workloads.ts';

const NAME = `${PROJECT}/topics/events`;
const topic = (fields: object) => [google('it', 'pubsub.topics.ensure', { name: NAME, ...fields })];

/** The topic has these fields from the `nth` read on. */
function answer(cloud: Cloud, nth: number, fields: object): void {
  const action = { kind: 'respond', status: 200, body: { name: NAME, ...fields } } as const;
  cloud.emulator.addFault({ method: 'GET', path: 'topics/events', nth, times: 999, action });
}

async function planned(cloud: Cloud, fields: object) {
  cloud.write({ steps: topic(fields), defaults: { stack: 'prod', poll: { interval_ms: 1, max_attempts: 2 } } });
  return (await cloud.plan()).plan.digest;
}

it.each([
  ['labels', { team: 'theirs' }],
  ['messageRetentionDuration', '900s'],
])("neither learns nor overwrites somebody's change of %s during an update", async (field, theirs) => {
  const cloud = await openProject();
  const first = { labels: { team: 'ours' }, messageRetentionDuration: '600s' };
  const edited = { ...first, schemaSettings: { schema: `${PROJECT}/schemas/orders` } };
  await applySteps(cloud, topic(first));
  const digest = await planned(cloud, edited);
  answer(cloud, 3, { ...edited, [field]: theirs });
  expect((await cloud.apply(digest)).stdout).toContain(`${field} changed during the update`);
  expect(cloud.emulator.requests.filter(({ method }) => method === 'PATCH')).toHaveLength(1);
  expect((await cloud.plan()).plan.steps[0]?.diff).toHaveProperty(field);
});

describe('a spelling after a lost answer', () => {
  const schema = (text: string) => ({ schemaSettings: { firstRevisionId: text } });

  it.each([
    ['new@v2', 'none'],
    ['old', 'update'],
  ])('of an update: the answer %s leaves the change %s', async (answered, change) => {
    const cloud = await openProject();
    await applySteps(cloud, topic(schema('old')));
    const digest = await planned(cloud, schema('new'));
    cloud.emulator.addFault({ method: 'PATCH', action: { kind: 'resetAfter' } });
    answer(cloud, 3, schema(answered));
    await cloud.apply(digest);
    cloud.emulator.clearFaults();
    answer(cloud, 1, schema(answered));
    await cloud.apply(await planned(cloud, schema('new')));
    expect((await cloud.plan()).plan.steps[0]?.change).toBe(change);
  });

  it.each([
    ['NEW\n', 0],
    ['theirs', 5],
  ])('is taken from a read only if it is plainly the sent text: %j', async (answered, exit) => {
    const cloud = await openProject();
    await applySteps(cloud, topic(schema('old')));
    const digest = await planned(cloud, schema('new'));
    cloud.emulator.addFault({ method: 'PATCH', action: { kind: 'resetAfter' } });
    answer(cloud, 3, schema(answered));
    await cloud.apply(digest);
    expectExit(await cloud.run(['apply', 'playbook.yaml', '--confirm', String(digest)]), exit);
    expect((await cloud.plan()).plan.steps[0]?.change).toBe(exit === 0 ? 'none' : 'update');
  });

  it('of a create is learned', async () => {
    const cloud = await openProject();
    const digest = await planned(cloud, schema('new'));
    cloud.emulator.addFault({ method: 'PUT', nth: 1, action: { kind: 'resetAfter' } });
    answer(cloud, 2, schema('NEW'));
    expectExit(await cloud.apply(digest), 0);
    expect((await cloud.plan()).plan.steps[0]?.change).toBe('none');
  });
});

describe('an update of one field in several requests', () => {
  const REFUSAL = { kind: 'respond', status: 400, body: { error: { code: 400, message: 'No.' } } } as const;
  const rule = (priority: number) => ({ priority, action: 'allow', match: { expr: { expression: 'true' } } });

  it('goes on under its digest in the middle of a list', async () => {
    const { cloud, plan } = await openWorkload('compute.securityPolicies', 'global/securityPolicies/edge', {
      rules: [rule(1), rule(5)],
    });
    const { digest } = await plan({ rules: [rule(2), rule(5)] });
    cloud.emulator.addFault({ path: 'removeRule', nth: 1, action: REFUSAL });
    expect((await cloud.apply(digest)).stdout).toContain('REQUEST_REFUSED');
    expectExit(await cloud.apply(digest), 0);
  });

  it('goes on under its digest in the middle of an object', async () => {
    const cluster = 'locations/europe-west1/clusters/prod';
    const { cloud, plan } = await openWorkload(
      'container.clusters.nodePools',
      `${cluster}/nodePools/work`,
      { initialNodeCount: 1, config: { machineType: 'e2-small' } },
      [google('cluster', 'container.clusters.ensure', { name: `${PROJECT}/${cluster}`, initialNodeCount: 1 })],
    );
    const { digest } = await plan({ config: { machineType: 'e2-medium', tags: ['web'] } });
    cloud.emulator.addFault({ method: 'PUT', nth: 2, action: REFUSAL });
    expect((await cloud.apply(digest)).stdout).toContain('REQUEST_REFUSED');
    expectExit(await cloud.apply(digest), 0);
  });
});
