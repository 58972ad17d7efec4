import { expect, test } from 'vitest';
import { unknownOf, type Value } from '../../../../src/core/values/value.ts';
import { linked, stepOf } from '../support/steps.ts';

const HOST = 'projects/acme-host/global/networks/shared';
const OWN = 'projects/acme-shop/global/networks/shared';
const NAME_OF_FIRST = unknownOf([{ address: 'net0', path: 'resource.name' }]);

function errorsOf(network: Value, declaredAs: readonly string[], verb = 'ensure') {
  const networks = declaredAs.map((name, at) =>
    stepOf(`net${at}`, `compute.networks.${verb}`, {
      name,
      ...(verb === 'ensure' && { autoCreateSubnetworks: false }),
    }),
  );
  const commonKeys = { project: 'acme-shop', region: 'us-east1' };
  const router = stepOf('it', 'compute.routers.ensure', { name: 'egress', network }, { commonKeys });
  return linked([...networks, router]).diagnostics.filter(({ code }) => code === 'PLACE_CONFLICT');
}

test.each<[string, Value, string[]]>([
  ['a short name that the playbook declares only in another project', 'shared', [HOST]],
  ["the name of another project's step, even if the step's own project has a namesake", NAME_OF_FIRST, [HOST, OWN]],
])('%s is refused', (_, network, declaredAs) => {
  expect(errorsOf(network, declaredAs)).toMatchObject([
    { address: 'it', hint: expect.stringContaining(`write network: ${HOST}`) },
  ]);
});

test.each<[string, Value, string[], string?]>([
  ['a full name', OWN, [HOST]],
  ['a short name that no step declares', 'other', [HOST]],
  ["a short name that is declared in the step's own project too", 'shared', [HOST, OWN]],
  ["the name of a step in the step's own project", NAME_OF_FIRST, [OWN, HOST]],
  ['a short name whose namesake is only deleted', 'shared', [HOST], 'delete'],
])('%s is accepted', (_, network, declaredAs, verb) => {
  expect(errorsOf(network, declaredAs, verb)).toEqual([]);
});

test.each<[string, string, Record<string, Value>]>([
  ['network', 'compute.routers', { name: 'projects/acme-shop/regions/us-east1/routers/out', network: 'shared' }],
  ['network', 'compute.firewalls', { name: 'projects/acme-shop/global/firewalls/ssh', network: NAME_OF_FIRST }],
  ['router', 'compute.routers.nats', { project: 'acme-shop', region: 'us-east1', router: 'egress', name: 'all' }],
])('a misplaced %s is refused in a step of %s that takes no key of place', (key, kind, input) => {
  const egress = { name: 'projects/acme-host/regions/us-east1/routers/egress', network: HOST };
  const { diagnostics } = linked([
    stepOf('net0', 'compute.networks.ensure', { name: HOST, autoCreateSubnetworks: false }),
    stepOf('router', 'compute.routers.ensure', egress),
    stepOf('it', `${kind}.ensure`, input),
  ]);
  expect(diagnostics.filter(({ code }) => code === 'PLACE_CONFLICT')).toMatchObject([
    { address: 'it', hint: expect.stringContaining(`write ${key}: projects/acme-host/`) },
  ]);
});
