import { expect, test } from 'vitest';
import type { JsonObject } from '../../../../../src/core/values/value.ts';
import { googleCatalogue } from '../../../../../src/providers/google/catalogue.ts';
import type { Cloud } from '../../../../support/cloud/google.ts';
import { google } from '../../../../support/cloud/playbooks.ts';
import { byHand, FIREWALL, machine, openShop, setMetadata } from '../../../../support/scenes/watching.ts';

const DENY = { sourceRanges: ['0.0.0.0/0'], denied: [{ IPProtocol: 'all' }] };
const SSH = { IPProtocol: 'tcp', ports: ['22'] };

async function dangersIn(cloud: Cloud) {
  const { resources } = await cloud.report('drift playbook.yaml');
  const fields: { path: string; danger: string | null }[] = resources[0].unmanaged_fields;
  return Object.fromEntries(fields.map(({ path, danger }) => [path, danger]));
}

test('a deny rule that yields to others, or covers fewer machines, is dangerous', async () => {
  const cloud = await openShop([google('deny', 'compute.firewalls.ensure', { name: FIREWALL, ...DENY })]);
  await byHand(cloud, 'ann', `PATCH compute compute/v1/${FIREWALL}`, { priority: 65535, targetTags: ['nobody'] });
  expect(await dangersIn(cloud)).toEqual({ priority: 'protection-off', targetTags: 'protection-off' });
});

test.each<[JsonObject, JsonObject, boolean]>([
  [{}, { priority: 10 }, false],
  [{}, { sourceRanges: ['10.0.0.0/8'] }, true],
  [{ sourceRanges: ['10.1.0.0/16'] }, { sourceRanges: ['10.0.0.0/8'] }, false],
  [{}, { sourceTags: ['web'] }, false],
  [{}, { destinationRanges: ['10.0.0.1'] }, true],
  [{ targetTags: ['a'] }, { targetTags: ['a', 'b'] }, false],
  [{ targetTags: ['a'] }, { targetTags: [] }, false],
  [{ targetTags: ['a', 'b'] }, { targetTags: ['a'] }, true],
  [{}, { denied: [SSH] }, true],
  [{ denied: [SSH] }, { denied: [{ ...SSH, ports: ['22', '23'] }] }, false],
  [{ denied: [SSH] }, { denied: [{ IPProtocol: 'tcp' }] }, false],
])('a deny rule with %j that gets %j denies less: %s', (had, gets, isDangerous) => {
  const dangers = googleCatalogue.dangersOf('compute.firewalls', { ...DENY, ...had }, { ...DENY, ...had, ...gets });
  expect(dangers.map(({ kind }) => kind)).toEqual(isDangerous ? ['protection-off'] : []);
});

test("a machine's opened serial console and its lost OS Login are dangerous", async () => {
  const cloud = await openShop([machine()]);
  const set = async (values: Record<string, string>) => {
    await setMetadata(cloud, values);
    return dangersIn(cloud);
  };
  const [serial, login] = ['metadata.items[serial-port-enable]', 'metadata.items[enable-oslogin]'];
  const opened = { 'serial-port-enable': 'true', 'enable-oslogin': 'false' };
  const both = { [serial]: 'public-access', [login]: 'protection-off' };
  expect(await set({ ...opened, note: 'a' })).toEqual({ ...both, 'metadata.items[note]': null });
  expect(await set({ 'serial-port-enable': '0', 'enable-oslogin': 'TRUE' })).toEqual({ [serial]: null, [login]: null });
  await cloud.report(`adopt playbook.yaml --confirm ${(await cloud.report('adopt playbook.yaml')).digest}`);
  expect(await set(opened)).toEqual(both);
  expect(await set({})).toEqual({ [serial]: null, [login]: 'protection-off' });
});
