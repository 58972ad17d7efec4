import { expect, test } from 'vitest';
import type { Block } from '../../../../../src/providers/google/definition/terraform-attributes.ts';
import { terraform } from '../../../../../src/providers/google/services/compute/terraform.ts';
import { reshaped } from '../support/terraform-types.ts';

const CERTIFICATE = 'projects/shop/locations/global/certificates/web';
const TTLS = { default_ttl: 0, client_ttl: 0, max_ttl: 0 };

test.each<[string, Block, Block]>([
  ['firewall', { enable_logging: true, log_config: [] }, { log_config: [{}] }],
  ['firewall', { enable_logging: false, log_config: [] }, { log_config: [] }],
  ['health_check', { http_health_check: [], tcp_health_check: [{ port: 22 }] }, { type: 'TCP' }],
  ['region_health_check', { grpc_tls_health_check: [{ port: 443 }] }, { type: 'GRPC_WITH_TLS' }],
  [
    'target_https_proxy',
    { certificate_manager_certificates: [CERTIFICATE] },
    { ssl_certificates: [`//certificatemanager.googleapis.com/${CERTIFICATE}`] },
  ],
  ['managed_ssl_certificate', {}, { type: 'MANAGED' }],
  ['forwarding_rule', { ip_address: '2001:db8::/96' }, { ip_address: '2001:db8::' }],
  [
    'vpn_tunnel',
    { vpn_gateway: 'g', vpn_gateway_interface: 0, peer_external_gateway_interface: 0 },
    { vpn_gateway_interface: '0', peer_external_gateway_interface: 0 },
  ],
  [
    'router_peer',
    { enable: false, advertised_route_priority: 0 },
    { enable: 'FALSE', advertised_route_priority: null },
  ],
  ['router_peer', { zero_custom_learned_route_priority: true }, { custom_learned_route_priority: '0' }],
  [
    'region_instance_group_manager',
    { distribution_policy_zones: ['z'] },
    { distribution_policy_zones: [{ zone: 'z' }] },
  ],
])('a google_compute_%s with %j is read as %j', (type, values, expected) => {
  expect(reshaped(terraform, `compute_${type}`, values)).toMatchObject(expected);
});

test.each<[string, string, Block, Block]>([
  ['log_config', 'subnetwork', {}, { enable: true }],
  ['iap', 'backend_service', {}, { enabled: true }],
  ['iap', 'backend_service', { enabled: false }, { enabled: false }],
  [
    'cdn_policy',
    'backend_bucket',
    { cache_mode: 'USE_ORIGIN_HEADERS', ...TTLS },
    { default_ttl: null, client_ttl: null, max_ttl: null },
  ],
  ['cdn_policy', 'backend_service', { cache_mode: 'FORCE_CACHE_ALL', ...TTLS }, { ...TTLS, max_ttl: null }],
  ['cdn_policy', 'backend_service', { cache_mode: 'CACHE_ALL_STATIC', ...TTLS }, TTLS],
  ['target_size', 'instance_group_manager', { fixed: 0, percent: 20 }, { fixed: null, percent: 20 }],
  [
    'update_policy',
    'instance_group_manager',
    { max_surge_percent: 20, max_surge_fixed: 0, max_unavailable_fixed: 0 },
    { max_surge_fixed: null, max_unavailable_fixed: 0 },
  ],
])('the block %s of a google_compute_%s with %j is read as %j', (block, type, values, expected) => {
  expect(reshaped(terraform, `compute_${type}`, values, block)).toMatchObject(expected);
});

test.each([
  ['backends.capacityScaler', true],
  ['targetSize', true],
  ['updatePolicy.maxSurge.fixed', true],
  ['timeoutSec', false],
])('a zero at %s is meant: %s', (path, isMeant) => {
  expect(terraform.meantWhenZero?.(path, {})).toBe(isMeant);
});
