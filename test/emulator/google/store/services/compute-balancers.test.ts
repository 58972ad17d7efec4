import { expect, test } from 'vitest';
import { LINK, open, refused, STRICT } from '../support.ts';

test('a forwarding rule answers its address as a number and its port as a range', async () => {
  const { compute } = await open();
  for (const name of ['a', 'b']) await compute('POST global/addresses', { name });
  await compute('POST global/forwardingRules', { name: 'r', IPAddress: 'global/addresses/b', portRange: '443' });
  expect(await compute('PATCH global/forwardingRules/r', { portRange: '80' })).toEqual(refused('portRange'));
  expect(await compute('GET global/forwardingRules/r')).toMatchObject({
    IPAddress: '203.0.113.11',
    portRange: '443-443',
  });
});

test('the setters of a global proxy have no `global` in their path', async () => {
  const { compute } = await open();
  await compute('POST global/targetHttpsProxies', { name: 'p' });
  await compute('POST targetHttpsProxies/p/setUrlMap', { urlMap: 'global/urlMaps/m' });
  expect(await compute('GET global/targetHttpsProxies/p')).toMatchObject({ urlMap: `${LINK}/global/urlMaps/m` });
});

test.each([
  ['vpc-sc', undefined],
  ['regions/us-west1/serviceAttachments/db', undefined],
  ['regions/us-west1/targetPools/web', 'EXTERNAL'],
])('a forwarding rule to %s has the scheme %s', async (target, scheme) => {
  const { compute } = await open(STRICT);
  await compute('POST global/forwardingRules', { name: 'it', target, loadBalancingScheme: '', IPProtocol: 'tcp' });
  const { loadBalancingScheme, IPProtocol } = await compute('GET global/forwardingRules/it');
  expect([loadBalancingScheme, IPProtocol]).toEqual([scheme, 'TCP']);
});

test('a health check gets the port of its protocol, unless it takes the port from elsewhere', async () => {
  const { compute } = await open();
  await compute('POST global/healthChecks', { name: 'a', httpsHealthCheck: {} });
  await compute('POST global/healthChecks', { name: 'b', httpsHealthCheck: { portSpecification: 'USE_SERVING_PORT' } });
  const ports = ['a', 'b'].map(async (id) => (await compute(`GET global/healthChecks/${id}`)).httpsHealthCheck.port);
  expect(await Promise.all(ports)).toEqual([443, undefined]);
});

test.each([
  ['sslCertificates', { certificate: 'public', privateKey: 'hunter2' }],
  ['backendServices', { iap: { enabled: true, oauth2ClientSecret: 'hunter2' } }],
])('a read of %s never has the secret', async (collection, fields) => {
  const { compute } = await open();
  await compute(`POST global/${collection}`, { name: 'it', ...fields });
  const live = await compute(`GET global/${collection}/it`);
  expect(live.name).toBe('it');
  expect(JSON.stringify(live)).not.toContain('hunter2');
});
