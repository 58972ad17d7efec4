import type { ImportRule } from '../../definition/terraform-rules.ts';
import { idsIn } from '../../tables/names.ts';

export const IMPORTS: Readonly<Record<string, ImportRule>> = {
  'compute.firewallPolicies': ({ name }) => ({ type: policyType(name), id: name }),
  'compute.firewallPolicies.rules': ({ name }) => ({
    type: `${policyType(name)}_rule`,
    id: isRegional(name) ? name.replace(/\/rules(?=\/\d+$)/, '') : name,
  }),
  'compute.networks.peerings': ({ name }) => {
    const ids = idsIn(name, 'projects/*/global/networks/*/peerings/*');
    return ids && { type: 'compute_network_peering', id: ids.join('/') };
  },
  'compute.sslCertificates': ({ name, variant }) => {
    if (isRegional(name)) return { type: 'compute_region_ssl_certificate', id: name };
    if (variant === undefined) return null;
    return {
      type: variant.type === 'MANAGED' ? 'compute_managed_ssl_certificate' : 'compute_ssl_certificate',
      id: name,
    };
  },
};

function isRegional(name: string): boolean {
  return name.split('/')[2] === 'regions';
}

function policyType(name: string): string {
  if (!name.startsWith('projects/')) return 'compute_firewall_policy';
  return isRegional(name) ? 'compute_region_network_firewall_policy' : 'compute_network_firewall_policy';
}
