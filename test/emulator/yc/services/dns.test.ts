import { expect, test } from 'vitest';
import { openFake } from './support.ts';

async function withZone() {
  const { done, refusal } = await openFake();
  await done('dns zone create --name main --zone acme.example. --public-visibility');
  const all = async () => (await done('dns zone list-records --name main')).record_sets;
  const change = async (verb: string, record: string) => {
    await done(`dns zone ${verb}-records --name main --record`, record);
    return (await all()).slice(2);
  };
  return { all, change, refusal };
}

test('a zone comes with NS and SOA, and a set keeps its first TTL until its last value goes', async () => {
  const { all, change } = await withZone();
  expect(await all()).toMatchObject([{ type: 'NS' }, { type: 'SOA' }]);
  await change('add', 'www 60 A 10.0.0.1');
  expect(await change('add', 'www 300 A 10.0.0.2')).toMatchObject([
    { name: 'www.acme.example.', ttl: '60', data: ['10.0.0.1', '10.0.0.2'] },
  ]);
  expect(await change('replace', 'www 300 A 10.0.0.3')).toMatchObject([{ ttl: '60', data: ['10.0.0.3'] }]);
  expect(await change('delete', 'www A 10.0.0.3')).toEqual([]);
});

test('an IPv6 address comes back with eight groups, and a long string in pieces', async () => {
  const { change } = await withZone();
  await change('add', 'www AAAA 2001:0db8::1');
  expect(await change('add', `www TXT "${'a'.repeat(255)}b"`)).toMatchObject([
    { data: ['2001:db8:0:0:0:0:0:1'] },
    { data: [`"${'a'.repeat(255)}" "b"`] },
  ]);
});

test('a record lies in its zone, and a CNAME stands alone', async () => {
  const { change } = await withZone();
  await expect(change('add', 'www.notacme.example. A 10.0.0.1')).rejects.toThrow('not in the zone');
  await change('add', 'www A 10.0.0.1');
  await expect(change('add', 'www CNAME web.acme.example.')).rejects.toThrow('conflicts');
});

test("a network's own zones come and go with it", async () => {
  const { done, refusal } = await openFake();
  await done('vpc network create --name main');
  const zones = await done('dns zone list');
  expect(zones).toHaveLength(2);
  expect(await refusal(`dns zone delete --id ${zones[0].id}`)).toContain('belongs to the network');
  await done('vpc network delete --name main');
  expect(await done('dns zone list')).toEqual([]);
});
