import { expect, test } from 'vitest';
import { LINK, open, STRICT } from '../support.ts';

test('an internal address, a forwarding rule and a machine get addresses of their subnet', async () => {
  const { compute } = await open();
  const [region, zone] = ['regions/europe-west1', 'zones/europe-west1-b'];
  const subnetwork = `${region}/subnetworks/apps`;
  await compute(`POST ${region}/subnetworks`, { name: 'apps', ipCidrRange: '172.16.4.64/26' });
  await compute(`POST ${region}/addresses`, { name: 'a', addressType: 'INTERNAL', subnetwork });
  await compute(`POST ${region}/forwardingRules`, { name: 'r', loadBalancingScheme: 'INTERNAL', subnetwork });
  await compute(`POST ${zone}/instances`, { name: 'm', networkInterfaces: [{ subnetwork: `${LINK}/${subnetwork}` }] });
  expect(await compute(`GET ${region}/addresses/a`)).toMatchObject({ address: '172.16.4.66' });
  expect(await compute(`GET ${region}/forwardingRules/r`)).toMatchObject({ IPAddress: '172.16.4.67' });
  expect(await compute(`GET ${zone}/instances/m`)).toMatchObject({ networkInterfaces: [{ networkIP: '172.16.4.68' }] });
});

test('setPrivateIpGoogleAccess with an empty body turns the access off', async () => {
  const { compute } = await open(STRICT);
  const subnets = 'regions/europe-west1/subnetworks';
  await compute(`POST ${subnets}`, { name: 'apps', privateIpGoogleAccess: true });
  await compute(`POST ${subnets}/apps/setPrivateIpGoogleAccess`, {});
  expect(await compute(`GET ${subnets}/apps`)).toMatchObject({ privateIpGoogleAccess: false });
});

test('any other setter with an empty body clears its field', async () => {
  const { compute } = await open(STRICT);
  await compute('POST global/targetSslProxies', { name: 'edge', sslPolicy: 'global/sslPolicies/modern' });
  await compute('POST global/targetSslProxies/edge/setSslPolicy', {});
  const { name, sslPolicy } = await compute('GET global/targetSslProxies/edge');
  expect([name, sslPolicy]).toEqual(['edge', undefined]);
});

test('a disk has the image that its family had at the create', async () => {
  const { compute } = await open(STRICT);
  const disks = 'zones/europe-west1-b/disks';
  await compute('POST global/images', { name: 'one', family: 'web' });
  await compute(`POST ${disks}`, { name: 'own', sourceImage: 'global/images/family/web' });
  await compute('POST global/images', { name: 'two', family: 'web' });
  await compute(`POST ${disks}/own/resize`, { sizeGb: '20' });
  const sourceImage = 'projects/debian-cloud/global/images/family/debian-12';
  await compute(`POST ${disks}`, { name: 'public', sourceImage });
  expect((await compute(`GET ${disks}`)).items).toMatchObject([
    { sizeGb: '20', sourceImage: expect.stringMatching(/acme-web\/global\/images\/one$/) },
    { sourceImage: expect.stringMatching(/debian-cloud\/global\/images\/debian-12-v\d+$/) },
  ]);
});
