import { expect, test } from 'vitest';
import { google } from '../support/cloud/playbooks.ts';
import { byHand, FIREWALL, openShop } from '../support/scenes/watching.ts';

const SSH = { IPProtocol: 'tcp', ports: ['22'] };

test('adopt --write marks the value that causes a danger, whichever field the danger names', async () => {
  const rule = { name: FIREWALL, description: 'a', sourceRanges: ['0.0.0.0/0'], allowed: [SSH] };
  const cloud = await openShop([google('web', 'compute.firewalls.ensure', rule)]);
  const widened = { description: 'b', allowed: [{ ...SSH, ports: ['22', '80'] }] };
  await byHand(cloud, 'ann', `PATCH compute compute/v1/${FIREWALL}`, widened);
  expect((await cloud.report('adopt playbook.yaml --write')).write.values).toMatchObject([
    { path: 'description', dangers: [] },
    { path: 'allowed[0].ports', dangers: ['public-access'] },
  ]);
  await byHand(cloud, 'ann', `PATCH compute compute/v1/${FIREWALL}`, { allowed: [{ IPProtocol: 'all' }] });
  expect((await cloud.run(['adopt', 'playbook.yaml', '--write'])).stdout).toContain('Public access (1)');
});
