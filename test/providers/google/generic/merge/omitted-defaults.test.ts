import { expect, test } from 'vitest';
import { withValue } from '../../../../../src/core/value-paths.ts';
import type { Json } from '../../../../../src/core/values/value.ts';
import { verdictOn } from '../../services/support/verdicts.ts';

test.each<[string, string, Json, Json]>([
  ['sqladmin.instances', 'settings.edition', 'ENTERPRISE', 'ENTERPRISE_PLUS'],
  ['sqladmin.instances', 'settings.availabilityType', 'ZONAL', 'REGIONAL'],
  ['sqladmin.instances', 'settings.connectorEnforcement', 'NOT_REQUIRED', 'REQUIRED'],
  ['sqladmin.instances', 'settings.replicationLagMaxSeconds', 31536000, 600],
  [
    'sqladmin.instances',
    'settings.ipConfiguration.serverCaMode',
    'GOOGLE_MANAGED_INTERNAL_CA',
    'GOOGLE_MANAGED_CAS_CA',
  ],
  ['compute.networks', 'mtu', 1460, 1500],
  ['compute.routers', 'bgp.keepaliveInterval', 20, 30],
  ['compute.routers.nats', 'udpIdleTimeoutSec', 30, 60],
  ['compute.autoscalers', 'autoscalingPolicy.cpuUtilization.predictiveMethod', 'NONE', 'OPTIMIZE_AVAILABILITY'],
  ['compute.targetHttpsProxies', 'quicOverride', 'NONE', 'ENABLE'],
  ['compute.vpnGateways', 'stackType', 'IPV4_ONLY', 'IPV4_IPV6'],
  ['compute.vpnGateways', 'gatewayIpVersion', 'IPV4', 'IPV6'],
  ['dns.managedZones', 'visibility', 'public', 'private'],
  ['file.instances', 'protocol', 'NFS_V3', 'NFS_V4_1'],
])('an older resource of %s that lacks %s has the default %j, and not %j', async (kind, path, usual, other) => {
  const only = (value: Json) => withValue({}, path.split('.'), value);
  expect(await verdictOn(kind, only(usual), {})).toBe('same');
  expect(await verdictOn(kind, only(other), {})).not.toBe('same');
  expect(await verdictOn(kind, only(usual), only(other))).not.toBe('same');
});
