import { named, type TerraformRules } from '../../definition/terraform-rules.ts';

export const terraform: TerraformRules = {
  types: {
    dns_managed_zone: named('dns.managedZones', 'projects/{project}/managedZones/{name}', {
      computed: ['managed_zone_id', 'name_servers'],
    }),
    dns_record_set: named(
      'dns.managedZones.rrsets',
      'projects/{project}/managedZones/{managed_zone}/rrsets/{name}/{type}',
      { rename: { wrr: 'wrr.items', geo: 'geo.items', enable_geo_fencing: 'geo.enableFencing' } },
    ),
  },
};
