import { expect, test } from 'vitest';
import { ProviderCatalogues, policyCatalogues, terraformHint } from '../../../src/library/wiring/catalogues.ts';
import { fact } from '../../core/support/facts.ts';

test("Yandex's catalogue is loaded only on demand", async () => {
  const catalogues = new ProviderCatalogues();
  expect([...catalogues.keys()]).toEqual(['google']);
  expect([...(await catalogues.loadAll()).keys()]).toEqual(['google', 'yandex']);
});

test("another tool's fact loses its masked values, and its unknown keys are reported", () => {
  const dropped: string[] = [];
  const foreign = fact('acme-web', { desired: { project_id: 'acme-web', parent: '<masked>', colour: 'red' } });
  const { desired } = new ProviderCatalogues().toOurs(foreign, (key) => dropped.push(key));
  expect(desired).toMatchObject({ project_id: 'acme-web' });
  expect(desired).not.toHaveProperty('parent');
  expect(dropped).toEqual(['colour']);
});

test('a fact of an unknown provider stays as it is', () => {
  const foreign = fact('a', { provider: 'aws', desired: { member: '<masked>' } });
  expect(new ProviderCatalogues().toOurs(foreign)).toBe(foreign);
});

test.each([
  [['google.storage.buckets', 'storage.googleapis.com/Bucket'], ['google']],
  [
    ['google.storage.buckets', 'yandex.vpc.subnet'],
    ['google', 'yandex'],
  ],
  [['*'], ['google', 'yandex']],
])('policies on %j need the catalogues of %j', async (types, providers) => {
  expect([...(await policyCatalogues(types)).keys()]).toEqual(providers);
});

test.each([
  ['google_pubsub_topic', 'google.pubsub.topics.ensure'],
  ['yandex_vpc_network', 'yandex.vpc.network.ensure'],
])("%s is looked up in its own cloud's dictionary", async (type, action) => {
  expect(JSON.stringify(await terraformHint({ type }))).toContain(action);
});
