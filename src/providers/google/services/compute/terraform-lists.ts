// Terraform's types that write one element of another resource's list.
import { lastId } from '../../../../core/text/last-part.ts';
import { valueAt } from '../../../../core/value-paths.ts';
import { type Json, listOf, memberOf, objectOf, omit } from '../../../../core/values/value.ts';
import type { Attributes } from '../../definition/terraform-attributes.ts';
import type { Joining, ListWriter, ParentListRule } from '../../definition/terraform-rules.ts';
import { isDefaultRule } from './security-policy.ts';

const ruleOfPolicy = (holder: string, list: string): Joining => ({
  holder,
  holderIn: 'security_policy',
  list,
  key: 'priority',
  blockOf: (rule) => omit(rule, ['id', 'project', 'region', 'security_policy', 'deletion_policy', 'timeouts']),
});

export const JOININGS = {
  compute_security_policy_rule: ruleOfPolicy('compute_security_policy', 'rule'),
  compute_region_security_policy_rule: ruleOfPolicy('compute_region_security_policy', 'rules'),
  compute_attached_disk: {
    holder: 'compute_instance',
    holderIn: 'instance',
    list: 'attached_disk',
    key: 'source',
    blockOf: ({ disk = null, device_name = null, mode = null, interface: bus = null }) => ({
      source: disk,
      device_name,
      mode,
      interface: bus,
    }),
  },
} satisfies Record<string, Joining>;

const ZONE = 'projects/{project}/zones/{zone}';
const REGION = 'projects/{project}/regions/{region}';
const MACHINE = `${ZONE}/instances/{instance}`;
const MACHINES = ['compute_instance', 'compute_instance_from_template'] as const;

const byName = (link: Json | undefined) => lastId(String(link));

/** `parent` is a template over the part's attributes, here and below. */
function joining({ list, blockOf }: Joining, parent: string): ListWriter {
  return { asParent: (part) => ({ id: part.fill(parent), [list]: [blockOf(part.values)] }) };
}

function allowsEverybody(rule: Json): string | null {
  const { action, preview, priority = 0 } = objectOf(rule);
  const isOpen = action === 'allow' && !preview && listOf(valueAt(rule, 'match.config.srcIpRanges')).includes('*');
  return isOpen ? `rule ${priority} allows every address` : null;
}

const deniesByDefault = (rule: Json) => isDefaultRule(rule) && memberOf(rule, 'action') !== 'allow';

const rules = (type: keyof typeof JOININGS, place: string): ParentListRule => ({
  parents: [JOININGS[type].holder],
  path: 'rules',
  keyOf: (rule) => String(memberOf(rule, 'priority') ?? 0),
  isOwn: isDefaultRule,
  // Without any `rule` block, the default rule is Google's, which allows.
  ofParent: (policy) => (listOf(policy[JOININGS[type].list]).some(deniesByDefault) ? { isInline: true } : {}),
  opens: allowsEverybody,
  writers: { [type]: joining(JOININGS[type], `${place}/securityPolicies/{security_policy}`) },
});

const resourcePolicies = (type: string, parents: ParentListRule['parents'], parent: string): ParentListRule => ({
  parents,
  path: 'resourcePolicies',
  keyOf: byName,
  writers: { [type]: { asParent: (part) => ({ id: part.fill(parent), resource_policies: [part.need('name')] }) } },
});

const asNat = (part: Attributes) => ({ ...omit(part.values, ['id', 'router_nat']), name: part.need('router_nat') });

function keyOfEndpoint(endpoint: Json): string {
  const { fqdn, ipAddress, instance, port } = objectOf(endpoint);
  return `${fqdn || ipAddress || byName(instance)}:${port ?? 0}`;
}

/** `noun` is the type of one endpoint, without `compute_`. */
function endpoints(noun: string, place: string): ParentListRule {
  const asParent = (part: Attributes) => {
    const { fqdn = null, ip_address = null, instance = null, port = null, network_endpoints: all } = part.values;
    return {
      id: part.fill(`${place}/networkEndpointGroups/{${noun}_group}`),
      network_endpoints: all === undefined ? [{ fqdn, ip_address, instance: ip_address ? null : instance, port }] : all,
    };
  };
  const writers = {
    [`compute_${noun}`]: { asParent },
    ...(place === ZONE && { compute_network_endpoints: { asParent } }),
  };
  return { parents: [`compute_${noun}_group`], path: 'networkEndpoints', keyOf: keyOfEndpoint, writers };
}

export const PARENT_LISTS: readonly ParentListRule[] = [
  rules('compute_security_policy_rule', 'projects/{project}/global'),
  rules('compute_region_security_policy_rule', REGION),
  {
    parents: MACHINES,
    path: 'disks',
    keyOf: (disk) => byName(memberOf(disk, 'source')),
    isOwn: (disk) => memberOf(disk, 'boot') === true || memberOf(disk, 'type') === 'SCRATCH',
    writers: { compute_attached_disk: joining(JOININGS.compute_attached_disk, MACHINE) },
  },
  resourcePolicies('compute_resource_policy_attachment', MACHINES, MACHINE),
  resourcePolicies('compute_disk_resource_policy_attachment', ['compute_disk'], `${ZONE}/disks/{disk}`),
  resourcePolicies('compute_region_disk_resource_policy_attachment', ['compute_region_disk'], `${REGION}/disks/{disk}`),
  {
    parents: ['compute_instance_group'],
    path: 'instances',
    keyOf: byName,
    writers: {
      compute_instance_group_membership: {
        asParent: (part) => ({
          id: part.fill(`${ZONE}/instanceGroups/{instance_group}`),
          instances: [part.fill(MACHINE)],
        }),
      },
    },
  },
  {
    parents: ['compute_instance_group'],
    path: 'namedPorts',
    // The part is meant for groups that Terraform does not manage, such as GKE's.
    isInline: true,
    keyOf: (port) => `${memberOf(port, 'name')}:${memberOf(port, 'port')}`,
    writers: {
      compute_instance_group_named_port: {
        asParent: (part) => ({
          id: part.fill(`${ZONE}/instanceGroups/{group}`),
          named_port: [{ name: part.need('name'), port: part.take('port') }],
        }),
      },
    },
  },
  endpoints('network_endpoint', ZONE),
  endpoints('region_network_endpoint', REGION),
  endpoints('global_network_endpoint', 'projects/{project}/global'),
  ...['natIps', 'drainNatIps'].map(
    (path): ParentListRule => ({
      parents: ['compute_router_nat'],
      path,
      keyOf: byName,
      ofParent: (nat) => ({ isInline: listOf(nat['initial_nat_ips']).length === 0 }),
      writers: { compute_router_nat_address: { asParent: asNat } },
    }),
  ),
];
