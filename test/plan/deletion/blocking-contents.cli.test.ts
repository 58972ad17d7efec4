import { expect, it } from 'vitest';
import { stepAt } from '../../support/cloud/google.ts';
import { FOLDER } from '../../support/cloud/yandex.ts';
import { openYcWithKnobs } from '../../support/yandex-services/steps.ts';
import { review } from '../support/two-playbooks.ts';

it("a delete that another stack's undeclared subnet blocks names the plan of that stack, which prunes it", async () => {
  const cloud = await openYcWithKnobs();
  const defaults = {
    reconcile: 'enforce',
    auth: { type: 'yc_profile' },
    settings: { folder_id: FOLDER },
    identity: { project: 'acme', owner: 'platform' },
  };
  const writePlaybook = (name: string, ...workflow: object[]) =>
    cloud.writeText(`${name}.yaml`, JSON.stringify({ apiVersion: 'infra/v1', metadata: { name }, defaults, workflow }));
  cloud.writeText('infra.yaml', 'stacks: { base: { playbooks: [base.yaml] }, app: { playbooks: [app.yaml] } }');
  const network = (name: string) => ({ step: name, action: 'yandex.vpc.network.ensure', input: { name } });
  writePlaybook('base', network('hub'));
  await cloud.confirm('apply', '--stack', 'base');
  const [network_id] = Object.keys(cloud.fake.state().resources.network);
  const input = { name: 'spoke', network_id, zone_id: 'ru-central1-a', ipv4_cidr: '10.0.0.0/24' };
  writePlaybook('app', network('own'), { step: 'spoke', action: 'yandex.vpc.subnet.ensure', input });
  await cloud.confirm('apply', '--stack', 'app');
  writePlaybook('app', network('own'));
  writePlaybook('base', { step: 'hub', action: 'yandex.vpc.network.delete' });
  const hub = async () => stepAt(await review(cloud, 'plan', '--stack', 'base'), 'hub');
  expect((await hub()).diagnostics[0]?.hint).toMatch(/apply that: `infra plan --stack app`\.$/);
  await cloud.confirm('apply', '--stack', 'app');
  expect((await hub()).change).toBe('delete');
});
