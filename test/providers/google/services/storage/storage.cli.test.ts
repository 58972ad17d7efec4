import { describe, expect, it } from 'vitest';
import { stepAt } from '../../../../support/cloud/google.ts';
import { google } from '../../../../support/cloud/playbooks.ts';
import { applySteps, openProject, PROJECT } from '../../../../support/cloud/resources.ts';

describe('a field that leaves a notification', () => {
  const steps = (fields: object) => [
    google('bucket', 'storage.buckets.ensure', { project: 'acme-logs', name: 'acme-up', location: 'US' }),
    google('note', 'storage.buckets.notificationConfigs.ensure', {
      parent: 'b/acme-up',
      topic: `${PROJECT}/topics/up`,
      ...fields,
    }),
  ];

  async function edited(first: object, second: object) {
    const cloud = await openProject();
    await applySteps(cloud, steps(first));
    cloud.write({ steps: steps(second), defaults: { stack: 'prod' } });
    return cloud;
  }

  it.each([
    [{ object_name_prefix: 'in/' }, {}],
    [{ custom_attributes: { team: 'shop' } }, { custom_attributes: null }],
  ])('makes a new one from %j to %j', async (first, second) => {
    const cloud = await edited(first, second);
    await cloud.applied('--prune');
    const live = await cloud.outOfBand('GET', '/storage/v1/b/acme-up/notificationConfigs');
    expect(live).toMatchObject({ items: [expect.not.objectContaining(first)] });
  });

  it('is named if it is no filter', async () => {
    const cloud = await edited({ custom_attributes: { team: 'shop' } }, {});
    const warning = { code: 'FIELD_DROPPED', detail: expect.stringContaining('custom_attributes') };
    expect(stepAt((await cloud.plan()).plan, 'note').diagnostics).toContainEqual(expect.objectContaining(warning));
  });
});
