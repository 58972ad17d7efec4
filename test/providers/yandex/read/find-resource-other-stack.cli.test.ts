import { expect, test } from 'vitest';
import { expectExit } from '../../../support/cloud/google.ts';
import type { YcCloud } from '../../../support/cloud/yandex.ts';
import { census, changes, EVERYTHING, only, openServices, type Steps } from '../../../support/yandex-services/steps.ts';
import { ZONE } from '../support/steps.ts';

const STEPS: Steps = {
  ...only(EVERYTHING, 'account', 'editor'),
  store: ['compute.disk', { name: 'store', zone_id: ZONE, blank: true, size_gib: 10 }],
  files: ['storage.bucket', { name: 'files', labels: { team: 'web' } }],
};

async function errorsAfter(cloud: YcCloud, before: string, after: string) {
  cloud.writeText('playbook.yaml', cloud.readText('playbook.yaml').replace(before, after));
  const { plan } = await cloud.plan();
  return plan.steps.flatMap(({ diagnostics }) => diagnostics.filter(({ code }) => code === 'CONFLICT'));
}

test.each(['{}', 'stacks: { live: {} }'])(
  'the hints for a renamed stack lead to its resources (%s)',
  async (settings) => {
    const cloud = await openServices(STEPS);
    const before = census(cloud);
    cloud.writeText('infra.yaml', settings);
    const errors = await errorsAfter(cloud, '"stack": "shop"', '"stack": "live"');
    expect(errors).toHaveLength(3);
    for (const { detail, hint } of errors) {
      expect(detail).toContain('of stack shop');
      const [, words = ''] = /`yc ([^`]+)`.*--take-over shop/.exec(String(hint)) ?? [];
      await cloud.yc(...words.split(' '));
    }
    await cloud.applied('--take-over', 'shop');
    expect([await changes(cloud), census(cloud)]).toEqual([{}, before]);
    expectExit(await cloud.run(['drift', 'playbook.yaml']), 0);
    expect(JSON.stringify((await cloud.json('log', 'owned')).owned)).not.toContain('/shop/');
  },
);

test.each(['shop', 'sh*'])(
  'a stack that infra.yaml lists as %s is named, and no take-over is advised',
  async (entry) => {
    const cloud = await openServices(only(STEPS, 'store'));
    cloud.writeText('shop.yaml', cloud.readText('playbook.yaml'));
    cloud.writeText('infra.yaml', `stacks: { live: {}, '${entry}': { playbooks: [shop.yaml] } }`);
    expect(await errorsAfter(cloud, '"stack": "shop"', '"stack": "live"')).toMatchObject([
      { detail: expect.stringContaining('store of stack shop'), hint: expect.stringMatching(/^Choose/) },
    ]);
  },
);

test.each(['"acme"', '"platform"'])('an edit of %s in identity is told the former one', async (value) => {
  const cloud = await openServices(only(STEPS, 'store'));
  const [error] = await errorsAfter(cloud, value, '"other"');
  expect(error?.hint).toContain('identity: { project: acme, owner: platform }');
});
