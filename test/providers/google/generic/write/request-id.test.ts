import { expect, it } from 'vitest';
import { apply, applyBatch, type Cloud, cloudOf, make, ORG, see, sent } from '../../support/cloud.ts';
import { stepOf } from '../../support/steps.ts';

const NETWORKS = 'projects/acme-logs/global/networks';
const UUID = /^[\da-f]{8}-[\da-f]{4}-4[\da-f]{3}-[89ab][\da-f]{3}-[\da-f]{12}$/;

const open = () => cloudOf({ operationPolls: 0, seed: { projects: [{ projectId: 'acme-logs', parent: ORG }] } });
const network = (name: string, verb = 'ensure') =>
  stepOf(name, `compute.networks.${verb}`, { name: `${NETWORKS}/${name}`, autoCreateSubnetworks: false });
const idsOf = (cloud: Cloud) => sent(cloud, 'POST', /networks$/).flatMap(({ query }) => query['requestId'] ?? []);

it('gives each create of a run its own valid UUID', async () => {
  const cloud = await open();
  const results = await applyBatch(cloud, [network('shop'), network('office')]);
  expect(results.map(({ kind }) => kind)).toEqual(['done', 'done']);
  expect([...new Set(idsOf(cloud))]).toEqual([expect.stringMatching(UUID), expect.stringMatching(UUID)]);
});

it('keeps the id when it repeats a create whose answer was lost', async () => {
  const cloud = await open();
  cloud.emulator.addFault({ method: 'POST', nth: 1, action: { kind: 'resetAfter' } });
  expect((await apply(cloud, network('shop')))?.kind).toBe('done');
  const [first, ...later] = idsOf(cloud);
  expect(later).toEqual([first]);
});

it('takes a new id after an operation that failed, because Google would repeat the failure', async () => {
  const cloud = await open();
  const error = { code: 9, message: 'Another operation is in progress.' };
  cloud.emulator.addFault({ method: 'POST', nth: 1, action: { kind: 'lroError', error } });
  expect((await apply(cloud, network('shop')))?.kind).toBe('done');
  expect(new Set(idsOf(cloud)).size).toBe(2);
});

it('makes a deleted resource again in a later run', async () => {
  const cloud = await open();
  await make(cloud, network('shop'));
  await make(cloud, network('shop', 'delete'));
  expect((await apply(cloud, network('shop'), { nonce: '1'.repeat(32) }))?.kind).toBe('done');
});

it('has the emulator answer a known id with the first operation, and make nothing', async () => {
  const cloud = await open();
  const create = async (name: string) => {
    const url = `${cloud.emulator.url}/compute/v1/${NETWORKS}?requestId=5b1c2f0e-6f0a-4c57-9d53-0f6f4f1f7a11`;
    const headers = { authorization: 'Bearer any' };
    return (await fetch(url, { method: 'POST', headers, body: JSON.stringify({ name }) })).json();
  };
  const first = await create('shop');
  expect(await create('office')).toEqual(first);
  expect((await see(cloud, network('shop'))).observation.kind).toBe('present');
  expect((await see(cloud, network('office'))).observation.kind).toBe('absent');
});
