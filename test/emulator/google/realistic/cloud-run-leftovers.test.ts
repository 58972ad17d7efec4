import { expect, test } from 'vitest';
import { PROJECT, startRealistic } from './support.ts';

const SERVICES = `run v2/${PROJECT}/locations/europe-west1/services`;

test("a service's address stays in its subnet for two hours after the service", async () => {
  const { call, finish, wait } = await startRealistic();
  const region = `compute compute/v1/${PROJECT}/regions/europe-west1`;
  const addresses = async () => (await call(`GET ${region}/addresses`)).items ?? [];
  await finish(`POST compute compute/v1/${PROJECT}/global/networks`, { name: 'main', autoCreateSubnetworks: false });
  await finish(`POST ${region}/subnetworks`, {
    name: 'apps',
    network: `${PROJECT}/global/networks/main`,
    ipCidrRange: '10.0.0.0/24',
  });
  const vpcAccess = { networkInterfaces: [{ subnetwork: 'apps' }] };
  await finish(`POST ${SERVICES}?serviceId=web`, { template: { containers: [{ image: 'a' }], vpcAccess } });
  wait(3 * 3600);
  expect(await addresses()).toMatchObject([{ purpose: 'SERVERLESS' }]);
  await finish(`DELETE ${SERVICES}/web`);
  wait(3600);
  expect(await addresses()).toHaveLength(1);
  wait(3600);
  expect(await addresses()).toEqual([]);
});

test("a service's sessions keep its PostgreSQL database, and outlive the service", async () => {
  const { call, finish, wait } = await startRealistic({ knobs: { sessionSeconds: 600 } });
  const instances = `sqladmin v1/${PROJECT}/instances`;
  await finish(`POST ${instances}`, {
    name: 'db',
    databaseVersion: 'POSTGRES_16',
    settings: { tier: 'db-custom-1-3840', edition: 'ENTERPRISE' },
  });
  await finish(`POST ${instances}/db/databases`, { name: 'app' });
  const [{ ipAddress }] = (await call(`GET ${instances}/db`)).ipAddresses;
  const env = [
    { name: 'HOST', value: ipAddress },
    { name: 'DATABASE', value: 'app' },
  ];
  await finish(`POST ${SERVICES}?serviceId=web`, { template: { containers: [{ image: 'a', env }] } });
  const drop = async () => (await finish(`DELETE ${instances}/db/databases/app`)).error;
  expect(JSON.stringify(await drop())).toContain('accessed by other users');
  await finish(`DELETE ${SERVICES}/web`);
  expect(JSON.stringify(await drop())).toContain('accessed by other users');
  wait(600);
  expect(await drop()).toBeUndefined();
});
