import { expect, test } from 'vitest';
import { memberOf, objectOf } from '../../../../../src/core/values/value.ts';
import { google } from '../../../../support/cloud/playbooks.ts';
import {
  adopt,
  byHand,
  MACHINE,
  machine,
  openShop,
  revert,
  SHOP,
  STEPS,
  setMetadata,
  unmanagedPaths,
} from '../../../../support/scenes/watching.ts';
import { merging } from '../../support/merging.ts';

test('added labels, variables and metadata items go, and the other elements keep their values', async () => {
  const service = `${SHOP}/locations/us-east1/services/app`;
  const app = google('app', 'run.services.ensure', { name: service, template: { containers: [{ image: 'app:1' }] } });
  const cloud = await openShop([...STEPS.slice(0, 1), machine(), app]);
  const withEnv = (...env: object[]) =>
    byHand(cloud, 'ann', `PATCH run v2/${service}`, { template: { containers: [{ image: 'app:1', env }] } });
  const kept = { name: 'KEPT', value: 'canary-1' };
  await withEnv(kept);
  await setMetadata(cloud, { kept: 'canary-2', 'enable-oslogin': 'TRUE' });
  await adopt(cloud);
  await withEnv(kept, { name: 'DEBUG', value: 'canary-3' });
  await setMetadata(cloud, {
    kept: 'canary-2',
    'serial-port-enable': '1',
    'ssh-keys': 'ann:ssh-rsa AAAA',
    added: 'canary-4',
  });
  await byHand(cloud, 'ann', `PATCH cloudresourcemanager v3/${SHOP}?updateMask=labels`, { labels: { mine: 'yes' } });
  const planned = await revert(cloud);
  expect(JSON.stringify(planned) + cloud.readText('.infra/eventlog.jsonl')).not.toContain('canary');
  expect(await unmanagedPaths(cloud)).toEqual([]);
  const { resources } = objectOf(cloud.emulator.snapshot());
  expect(memberOf(resources, `//run/${service}`)).toMatchObject({ template: { containers: [{ env: [kept] }] } });
  expect(memberOf(resources, `//compute/${MACHINE}`)).toMatchObject({
    metadata: {
      items: [
        { key: 'enable-oslogin', value: 'TRUE' },
        { key: 'kept', value: 'canary-2' },
      ],
    },
  });
  expect((await cloud.report('plan playbook.yaml --detailed-exitcode')).code).toBe(0);
});

test.each(['httpLoadBalancing', 'horizontalPodAutoscaling'])(
  'the unset add-on %s is turned on again',
  async (addon) => {
    const name = `${SHOP}/locations/us-east1/clusters/main`;
    const cloud = await openShop([
      ...STEPS.slice(0, 1),
      google('gke', 'container.clusters.ensure', { name, initialNodeCount: 1 }),
    ]);
    await byHand(cloud, 'ann', `POST container v1/${name}:setAddons`, {
      addonsConfig: { [addon]: { disabled: true } },
    });
    expect(await unmanagedPaths(cloud)).toEqual([`addonsConfig.${addon}.disabled`]);
    await revert(cloud);
    expect(await unmanagedPaths(cloud)).toEqual([]);
  },
);

test('a revert does not turn on an add-on that is off while it is unset', async () => {
  const live = { addonsConfig: { cloudRunConfig: { disabled: true } } };
  const { seen } = await merging('container.clusters', {}, live);
  const path = 'addonsConfig.cloudRunConfig.disabled';
  const undone = seen
    .undeclared?.({})
    .undo?.([{ path, keys: path.split('.'), value: null }], { staying: [], remembered: [] });
  expect(undone).toMatchObject([{ sets: { value: null } }]);
});
