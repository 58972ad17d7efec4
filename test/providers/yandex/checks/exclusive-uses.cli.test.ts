import { expect, test } from 'vitest';
import { inConsole, planned } from '../../../support/yandex-services/documented.ts';
import { declareServices, openServices, type Steps, specFor } from '../../../support/yandex-services/steps.ts';

function gateways(hosts: Readonly<Record<string, string>>): Steps {
  const steps = Object.entries(hosts).map(([name, host]) => {
    const domains = [{ domain: `${host}.shop.example`, certificate_dependency: 'tls' }];
    return [name, ['serverless.api_gateway', { name, spec: specFor('/', 'd4eexample'), domains }]];
  });
  return {
    tls: ['certificatemanager.certificate', { name: 'tls', domains: ['*.shop.example'] }],
    ...Object.fromEntries(steps),
  };
}

test("a domain's holder is named, and only a holder that keeps it blocks a step", async () => {
  const cloud = await openServices(gateways({ one: 'a' }), { operationPolls: 0 });
  expect(await planned(cloud, 'one', '--replace', 'one')).toMatch(/^replace/);
  declareServices(cloud, gateways({ one: 'b', two: 'a' }));
  expect(await planned(cloud, 'two')).toMatch(/^create/);
  declareServices(cloud, gateways({ two: 'a' }));
  expect(await planned(cloud, 'two')).toMatch(/^create.*DELETES_FIRST/s);
  expect(await planned(cloud, 'two', '--no-prune')).toMatch(/^blocked\n.*one \(\w+\) has the domain a.shop.example/s);

  inConsole(cloud, 'serverless api-gateway', ({ row }) => Object.assign(row, { labels: { 'infra-owner': 'others' } }));
  expect(await planned(cloud, 'two', '--prune')).toMatch(/^blocked\n.*free the domain a.shop.example there/s);
});
