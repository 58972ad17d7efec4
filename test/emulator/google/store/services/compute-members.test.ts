import { expect, test } from 'vitest';
import { LINK, openAny, P, status } from '../support.ts';

test.each([
  [
    'instanceGroups',
    'addInstances',
    'listInstances',
    'removeInstances',
    'instances',
    { instance: `${LINK}/zones/z/instances/vm` },
  ],
  [
    'networkEndpointGroups',
    'attachNetworkEndpoints',
    'listNetworkEndpoints',
    'detachNetworkEndpoints',
    'networkEndpoints',
    { ipAddress: '10.0.0.2', port: 80 },
  ],
  [
    'instanceGroupManagers',
    'createInstances',
    'listPerInstanceConfigs',
    'deletePerInstanceConfigs',
    'instances',
    { name: 'vm' },
  ],
])('the members of %s are added, listed and removed', async (collection, add, list, remove, field, member) => {
  const zone = (await openAny())('compute', `compute/v1/${P}/zones/z`);
  await zone(`POST ${collection}`, { name: 'g' });
  expect(await zone(`POST ${collection}/g/${add}`, { [field]: [member] })).toMatchObject({ status: 'DONE' });
  const [item] = (await zone(`POST ${collection}/g/${list}`)).items;
  expect(item.networkEndpoint ?? item).toMatchObject(member);
  await zone(`POST ${collection}/g/${remove}`, 'name' in member ? { names: ['vm'] } : { [field]: [member] });
  expect(await zone(`POST ${collection}/g/${list}`)).toEqual({});
  expect(await zone(`POST ${collection}/absent/${list}`)).toEqual(status(404));
});
