import * as z from 'zod/mini';
import type { InputProblem } from '../../../core/steps/action-spec.ts';
import { overlaps } from '../../../core/values/cidr.ts';
import { type Json, type JsonObject, textAt, type ValueObject } from '../../../core/values/value.ts';
import { runsAs } from '../../kit/access-widening.ts';
import { externalAddress, protects, restricts } from '../../kit/dangers.ts';
import { choiceField, numberField, problem, textField } from '../../kit/inputs.ts';
import { added, DESCRIPTION, defineKind, liveReferences, reference, references } from '../define-kind.ts';
import { itemNaming, KUBERNETES_VERSION, objectsAt, setField, sorted, switchField } from '../inputs/fields.ts';
import { ipv4Network, privateCidrRule, zoneRule } from '../inputs/formats.ts';
import {
  liveMaintenance,
  liveMasterLogging,
  MASTER_LOGGING,
  maintenancePolicy,
  masterLoggingRow,
  masterMaintenanceRow,
  minorOf,
} from '../inputs/kubernetes.ts';
import { settingAt } from '../inputs/watched-settings.ts';
import type { Words } from '../kind-types.ts';
import { properties, repeated } from '../yc/flag-values.ts';
import { base, freeText, id, int, listOf, statusOf, word } from '../yc/response-schemas.ts';
import { kmsKey } from './kms-key.ts';
import { network } from './network.ts';
import { securityGroup } from './security-group.ts';
import { serviceAccount } from './service-account.ts';
import { subnet } from './subnet.ts';

const STATUSES = ['PROVISIONING', 'RUNNING', 'RECONCILING', 'STOPPING', 'STOPPED', 'DELETING', 'STARTING'];
const USUAL_MASK = 24;

const row = z.object({
  ...base,
  status: z.optional(word),
  health: z._default(word, ''),
  network_id: id,
  service_account_id: id,
  node_service_account_id: id,
  release_channel: z._default(word, ''),
  kms_provider: z.optional(z.object({ key_id: z._default(id, '') })),
  ip_allocation_policy: z.optional(
    z.object({
      cluster_ipv4_cidr_block: freeText,
      service_ipv4_cidr_block: freeText,
      node_ipv4_cidr_mask_size: z.optional(int),
    }),
  ),
  network_policy: z.optional(z.object({ provider: z._default(word, '') })),
  cilium: z.optional(z.object({})),
  master: z.object({
    version: z._default(word, ''),
    etcd_cluster_size: z.optional(int),
    locations: listOf(z.object({ zone_id: word, subnet_id: z._default(id, '') })),
    security_group_ids: listOf(id),
    maintenance_policy: z.optional(masterMaintenanceRow),
    master_logging: z.optional(masterLoggingRow),
    endpoints: z.optional(z.object({ internal_v4_endpoint: freeText, external_v4_endpoint: freeText })),
  }),
});

const LOCATION = itemNaming('master_locations', 'subnet', [textField('zone_id', { required: true, rule: zoneRule })]);

export const kubernetesCluster = defineKind({
  kind: 'kubernetes_cluster',
  service: 'kubernetes',
  command: ['managed-kubernetes', 'cluster'],
  noun: 'Kubernetes cluster',
  dangers: {
    public_ip: externalAddress,
    security_group_id: restricts(),
    security_group_ids: restricts(),
    service_account_id: runsAs,
    node_service_account_id: runsAs,
    'master_logging.audit_enabled': protects(),
  },
  plural: 'Kubernetes clusters',
  data: 'protected',
  roles: { read: 'auditor', prefixes: ['k8s'] },
  fields: [
    DESCRIPTION,
    reference('network', network, 'replace', { required: true, flag: '--network-id' }),
    {
      input: setField(LOCATION, { required: true, min: 1, max: 3 }),
      change: 'by hand',
      flag: (_, desired) => locationFlags(desired),
    },
    { ...switchField('public_ip', '--public-ip'), change: 'replace' },
    {
      ...KUBERNETES_VERSION,
      refusal: (to, from) => KUBERNETES_VERSION.refusal?.(to, from) ?? skippedVersion(to, from),
    },
    {
      input: choiceField('release_channel', ['rapid', 'regular', 'stable']),
      change: 'replace',
      flag: '--release-channel',
    },
    reference('service_account', serviceAccount, 'in place', { required: true, flag: '--service-account-id' }),
    reference('node_service_account', serviceAccount, 'in place', {
      required: true,
      flag: '--node-service-account-id',
    }),
    ...references('security_group', securityGroup, '--security-group-ids'),
    reference('kms_key', kmsKey, 'replace', { flag: '--kms-key-id' }),
    {
      input: textField('cluster_ipv4_range', { rule: privateCidrRule }),
      change: 'replace',
      flag: '--cluster-ipv4-range',
    },
    {
      input: textField('service_ipv4_range', { rule: privateCidrRule }),
      change: 'replace',
      flag: '--service-ipv4-range',
    },
    maintenancePolicy('auto_upgrade'),
    MASTER_LOGGING,
    added({
      input: numberField('node_ipv4_cidr_mask_size', { min: 24, max: 28 }),
      change: 'replace',
      usual: USUAL_MASK,
      flag: '--node-ipv4-mask-size',
    }),
    added({
      input: choiceField('network_policy_provider', ['calico', 'cilium'], { normalize: (name) => name.toLowerCase() }),
      change: 'replace',
      flag: (provider) => [provider === 'cilium' ? '--cilium' : '--enable-network-policy'],
    }),
  ],
  effects: [
    {
      sort: 'restart',
      fields: ['version'],
      consequence: "takes the cluster's only master down during the upgrade",
      holdsFor: (_, { before }) => Number(before['master_count']) < 2,
    },
    { sort: 'irreversible', fields: ['version'] },
  ],
  peers: { list: 'master_locations', input: 'subnet_dependency', field: 'subnet_id', kind: subnet },
  input: { check: checkRanges },
  results: {
    outputs: ['internal_endpoint', 'external_endpoint'],
    examples: () => ({ internal_endpoint: 'https://10.0.0.3' }),
  },
  links: { isInOneNetwork: true },
  requests: { isSlow: true, replacesLabels: true },
  traits: { isContainer: true },
  watching: {
    summary: 'version {version}',
    settings: {
      master_scale_policy: settingAt('master.scale_policy'),
      workload_identity_federation: settingAt('workload_identity_federation.enabled'),
    },
  },
  row,
  live: ({ master, ip_allocation_policy: ranges, ...found }) => {
    const { network_id, service_account_id, node_service_account_id } = found;
    const { internal_v4_endpoint: inside = '', external_v4_endpoint: outside = '' } = master.endpoints ?? {};
    const keyId = found.kms_provider?.key_id ?? '';
    return {
      status: statusOf(found.status, STATUSES),
      health: found.health,
      outputs: { internal_endpoint: inside, external_endpoint: outside },
      // One location may have three masters.
      running: { master_count: master.etcd_cluster_size || master.locations.length },
      fields: {
        description: found.description,
        network_id,
        master_locations: sorted(master.locations),
        public_ip: outside !== '',
        version: master.version,
        release_channel: found.release_channel.toLowerCase(),
        service_account_id,
        node_service_account_id,
        ...liveReferences('security_group', master.security_group_ids),
        kms_key_id: keyId,
        cluster_ipv4_range: ranges?.cluster_ipv4_cidr_block ?? '',
        service_ipv4_range: ranges?.service_ipv4_cidr_block ?? '',
        ...liveMaintenance(master.maintenance_policy),
        master_logging: liveMasterLogging(master.master_logging, found.folder_id),
        node_ipv4_cidr_mask_size: ranges?.node_ipv4_cidr_mask_size || USUAL_MASK,
        network_policy_provider: found.cilium ? 'cilium' : (found.network_policy?.provider.toLowerCase() ?? ''),
      },
    };
  },
});

function skippedVersion(desired: Json, actual: Json): string | null {
  const next = minorOf(actual) + 1;
  return minorOf(desired) > next ? `rises by one minor version at a time: apply "1.${next}" first` : null;
}

function checkRanges(values: ValueObject): readonly InputProblem[] {
  const [pods, services] = ['cluster_ipv4_range', 'service_ipv4_range'].map((key) => ipv4Network(textAt(values, key)));
  const detail = 'The ranges of the pods and of the services overlap.';
  return pods && services && overlaps(pods, services) ? [problem(['service_ipv4_range'], detail)] : [];
}

function locationFlags(desired: JsonObject): Words {
  return repeated('--master-location', objectsAt(desired, 'master_locations'), (one) =>
    properties({ zone: one['zone_id'], 'subnet-id': one['subnet_id'] }),
  );
}
