import { expect, test } from 'vitest';
import { expectExit } from '../../support/cloud/google.ts';
import { FOLDER, type YcCloud } from '../../support/cloud/yandex.ts';
import { changes } from '../../support/scenes/several-stacks.ts';
import { openYcWithKnobs } from '../../support/yandex-services/steps.ts';

const DEFAULTS = {
  provider: 'yandex',
  reconcile: 'enforce',
  auth: { type: 'yc_profile' },
  settings: { folder_id: FOLDER },
  identity: { project: 'acme', owner: 'platform' },
};

const step = (name: string, kind: string, input: object, keys: object = {}) => ({
  step: name,
  action: `yandex.vpc.${kind}.ensure`,
  input,
  ...keys,
});
const subnet = (name: string, range: string, network: object) =>
  step(name, 'subnet', { name: `${name}-{{ infra.stack }}`, zone_id: 'ru-central1-a', ipv4_cidr: range, ...network });

async function openNetwork(more: readonly object[] = []): Promise<YcCloud> {
  const cloud = await openYcWithKnobs();
  const write = (name: string, workflow: readonly object[], top: object = {}) =>
    cloud.writeText(
      `${name}.yaml`,
      JSON.stringify({ apiVersion: 'infra/v1', metadata: { name }, defaults: DEFAULTS, workflow, ...top }),
    );
  cloud.writeText(
    'infra.yaml',
    'stacks:\n  net: { playbooks: [net.yaml] }\n  app: { playbooks: [app.yaml], needs: [net] }\n',
  );
  write('net', [step('network', 'network', { name: 'shared' }), ...more], {
    outputs: { id: '{{ steps.network.resource.id }}' },
  });
  write('app', [
    step('network', 'network', { name: 'own' }),
    subnet('inner', '10.1.0.0/24', { network_dependency: 'network' }),
    subnet('outer', '10.2.0.0/24', { network_id: '{{ needs.net.outputs.id }}' }),
  ]);
  return cloud;
}

test("a step's name means the step of its own stack, and no label has the prefix", async () => {
  const cloud = await openNetwork();
  const { steps } = await cloud.confirm('apply --all');
  expect(steps.find(({ address }: { address: string }) => address === 'app:inner')).toMatchObject({
    depends_on: ['app:network'],
    provider_fact: { step: 'inner', desired: { labels: { 'infra-stack': 'app', 'infra-resource': 'inner' } } },
  });
  for (const stack of ['net', 'app']) expectExit(await cloud.run(['plan', '--stack', stack, '--detailed-exitcode']), 0);
  expect(Object.values(changes(await cloud.confirm('destroy --all')))).toEqual(Array(4).fill('deleted'));
});

test("destroy --all deletes an account after another stack's container that runs as it", async () => {
  const cloud = await openNetwork();
  const write = (name: string, action: string, input: object, top: object = {}) => {
    const workflow = [{ step: 'it', action: `yandex.${action}.ensure`, input: { name: 'shop', ...input } }];
    const playbook = { apiVersion: 'infra/v1', metadata: { name }, defaults: DEFAULTS, workflow, ...top };
    cloud.writeText(`${name}.yaml`, JSON.stringify(playbook));
  };
  write('net', 'iam.service_account', {}, { outputs: { id: '{{ steps.it.resource.id }}' } });
  write('app', 'serverless.container', {
    image: 'cr.yandex/x/app:1',
    service_account_id: '{{ needs.net.outputs.id }}',
  });
  await cloud.confirm('apply --all');
  expect(changes(await cloud.confirm('destroy --all'))).toEqual({ 'app:it': 'deleted', 'net:it': 'deleted' });
});

test("a stack's rollback keeps what another stack has built on", async () => {
  const cloud = await openNetwork([step('gateway', 'gateway', { name: 'failing' }, { depends_on: ['network'] })]);
  cloud.fake.addFaults({ match: 'vpc gateway create', action: { kind: 'fail', failure: 'unknown_flag' } });
  expect(changes(await cloud.json('apply --all --confirm', (await cloud.json('plan --all')).digest))).toMatchObject({
    'net:gateway': 'failed',
    'net:network': 'changed',
    'app:outer': 'changed',
  });
});
