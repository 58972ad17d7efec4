import { expect, test } from 'vitest';
import { RULE_BOOK } from '../../../../src/providers/google/actions.ts';

const OLD = {
  'compute.forwardingRules': { IPAddress: 'global/addresses/web', portRange: '443-443' },
  'compute.subnetworks': { network: 'global/networks/main', ipCidrRange: '10.0.0.0/20' },
  'compute.addresses': { address: '10.0.0.5', subnetwork: 'apps' },
};

test.each([
  ['compute.forwardingRules', { IPAddress: 'projects/p/global/addresses/web', portRange: 443 }, true],
  ['compute.forwardingRules', { portRange: null, ports: ['80', '443'] }, true],
  ['compute.forwardingRules', { portRange: null, allPorts: true }, true],
  ['compute.forwardingRules', { portRange: '80' }, false],
  ['compute.forwardingRules', { IPProtocol: 'UDP' }, false],
  ['compute.forwardingRules', { IPAddress: null }, false],
  ['compute.subnetworks', { ipCidrRange: '10.0.15.0/24' }, true],
  ['compute.subnetworks', { ipCidrRange: '10.0.16.0/24' }, false],
  ['compute.subnetworks', { network: 'global/networks/other' }, false],
  ['compute.addresses', {}, true],
  ['compute.addresses', { subnetwork: 'other' }, false],
] as const)('%s with %j clashes: %s', (kind, edit, expected) => {
  const old = { name: 'projects/p/things/old', ...OLD[kind] };
  expect(RULE_BOOK.ofKind(kind).order?.clashes?.(old, { ...old, name: 'projects/p/things/new', ...edit })).toBe(
    expected,
  );
});
