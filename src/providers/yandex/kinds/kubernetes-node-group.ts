import * as z from 'zod/mini';
import { type Diagnostic, diagnostic } from '../../../core/diagnostics.ts';
import { gainsKey } from '../../../core/secrets/ssh-key-lists.ts';
import { sshFingerprint } from '../../../core/secrets/ssh-keys.ts';
import { type Json, type JsonObject, mapAt, referencesIn, textAt } from '../../../core/values/value.ts';
import { widening } from '../../kit/access-widening.ts';
import { externalAddress, restricts } from '../../kit/dangers.ts';
import type { EditEffect, EditedValue, UpdateSides } from '../../kit/edit-effects.ts';
import {
  accepted,
  booleanField,
  choiceField,
  numberField,
  objectField,
  problem,
  rejected,
  textField,
} from '../../kit/inputs.ts';
import { stepDiagnostic } from '../../kit/linking.ts';
import type { Target } from '../../read-records.ts';
import { DESCRIPTION, defineKind, reference } from '../define-kind.ts';
import type { PlannedUpdate, UpdatedStep } from '../inputs/change-modes.ts';
import { gibField, KUBERNETES_VERSION, sorted, switchField } from '../inputs/fields.ts';
import { quoted, zoneRule } from '../inputs/formats.ts';
import { clearedTo, staysOpen } from '../inputs/if-removed.ts';
import {
  CONTAINER_RUNTIME,
  DEPLOY_POLICY,
  deployPolicyRow,
  liveMaintenance,
  maintenancePolicy,
  minorOf,
  nodeMaintenanceRow,
} from '../inputs/kubernetes.ts';
import {
  liveNodes,
  NODE_FIELDS,
  nodeCommands,
  nodesRow,
  nodeTemplateRow,
  WATCHED_SETTINGS,
} from '../inputs/kubernetes-nodes.ts';
import {
  checkLocations,
  LOCATIONS,
  liveLocations,
  subnetsOf,
  withImportedLocations,
} from '../inputs/node-locations.ts';
import { checkDiskStep, checkSize, MACHINE_SUMMARY, PLATFORM_IDS, STEPPED_TYPES } from '../inputs/platforms.ts';
import { settingsLost } from '../inputs/undeclared-deploy-settings.ts';
import type { KindDefinition, LinkedStep, Words } from '../kind-types.ts';
import type { Live } from '../live-resource.ts';
import { properties } from '../yc/flag-values.ts';
import { base, bool, GIB, id, int, listOf, statusOf, word } from '../yc/response-schemas.ts';
import { kubernetesCluster } from './kubernetes-cluster.ts';
import { securityGroup } from './security-group.ts';
import { subnet } from './subnet.ts';

const COMMAND = ['managed-kubernetes', 'node-group'];
const STATUSES = ['PROVISIONING', 'RUNNING', 'RECONCILING', 'STOPPING', 'STOPPED', 'DELETING', 'STARTING'];
/** The cloud has no fixed maximum, only a quota that starts at 200. */
const NODES = { min: 0, max: 1000 };
const SIZE = { ...NODES, required: true };

/** The nodes form an instance group, and follow its rules of updates. By those, a new name restarts no machine. */
const EFFECTS: readonly EditEffect[] = [
  {
    sort: 'rollout',
    fields: [
      'version',
      'platform_id',
      'cores',
      'core_fraction',
      'memory_gib',
      'disk_size_gib',
      'disk_type_id',
      'preemptible',
      'container_runtime',
      'network_acceleration_type',
      'ssh_username',
      'ssh_public_key',
    ],
    consequence: 'recreates or restarts every node of the group, and evicts its pods',
    hint: "The group's deploy_policy says how many nodes go at a time.",
    holdsFor: mayHaveNodes,
  },
  {
    sort: 'rollout',
    fields: ['node_taints'],
    consequence: 'deletes all nodes of the group before the new ones are added',
    hint: 'Make sure that other groups have room for its pods.',
    holdsFor: mayHaveNodes,
  },
  {
    sort: 'rollout',
    fields: ['security_group_id', 'nat'],
    consequence: 'may recreate or restart every node of the group',
    hint: "The group's deploy_policy says how many nodes go at a time.",
    holdsFor: mayHaveNodes,
  },
  { sort: 'irreversible', fields: ['version'] },
];
/** Yandex allows one version less than Kubernetes itself. */
const MOST_VERSIONS_BEHIND = 2;

const DISK_TYPES = ['network-ssd', 'network-hdd', 'network-nvme', ...STEPPED_TYPES];

/** Not a choice field, because older baselines have only the fingerprint of the type. */
function diskTypeRule(type: string): string | null {
  return DISK_TYPES.includes(type) ? null : `${quoted(type)} is none of the disk types ${DISK_TYPES.join(', ')}.`;
}

const AUTO_SCALE = objectField(
  'auto_scale',
  ['min', 'max', 'initial'].map((key) => numberField(key, SIZE)),
  (sizes, path) => {
    const { min, max, initial } = sizes;
    const isUnordered = Number(min) > Number(initial) || Number(initial) > Number(max);
    return isUnordered ? rejected(path, '"initial" must lie between "min" and "max".') : accepted(sizes);
  },
);

const GAINS_SSH_KEY = widening(
  (_, had, has) => (has.some((key) => !had.includes(key)) ? ['the nodes have a new SSH key'] : []),
  'public-access',
);

/** The field only counts several keys, and `other_ssh_keys` judges those. */
const EXCHANGES_SSH_KEY = widening((_, [had = ''], [has = '']) => {
  const isCount = [had, has].some((key) => key !== '' && sshFingerprint(String(key)) === null);
  return !isCount && gainsKey(String(had), String(has)) ? ['the nodes have a new SSH key'] : [];
}, 'public-access');

const size = z._default(int, 0);
const row = z.object({
  ...base,
  folder_id: z._default(id, ''),
  cluster_id: id,
  status: z.optional(word),
  node_version: z._default(word, ''),
  instance_group_id: z.optional(id),
  version_info: z.optional(z.object({ current_version: z.optional(word) })),
  allocation_policy: z.object({ locations: listOf(z.object({ zone_id: word, subnet_id: z._default(id, '') })) }),
  scale_policy: z.object({
    fixed_scale: z.optional(z.object({ size })),
    auto_scale: z.optional(z.object({ min_size: size, max_size: size, initial_size: size })),
  }),
  maintenance_policy: z.optional(nodeMaintenanceRow),
  deploy_policy: z.optional(deployPolicyRow),
  ...nodesRow,
  node_template: z.object({
    ...nodeTemplateRow,
    container_runtime_settings: z.optional(z.object({ type: z._default(word, '') })),
    platform_id: word,
    resources_spec: z.object({ memory: int, cores: int, core_fraction: z._default(int, 100) }),
    boot_disk_spec: z.object({ disk_type_id: z._default(word, ''), disk_size: int }),
    scheduling_policy: z.optional(z.object({ preemptible: bool })),
    network_interface_specs: listOf(
      z.object({
        subnet_ids: listOf(id),
        security_group_ids: listOf(id),
        primary_v4_address_spec: z.optional(z.object({ one_to_one_nat_spec: z.optional(z.object({})) })),
      }),
    ),
  }),
});

/** A change of the nodes' template makes the cloud recreate them one by one. */
export const kubernetesNodeGroup = defineKind({
  kind: 'kubernetes_node_group',
  service: 'kubernetes',
  command: COMMAND,
  noun: 'node group',
  dangers: {
    nat: externalAddress,
    security_group_id: restricts(),
    ssh_public_key: EXCHANGES_SSH_KEY,
    other_ssh_keys: GAINS_SSH_KEY,
  },
  plural: 'node groups',
  data: 'none',
  roles: { read: 'auditor', prefixes: ['k8s'] },
  scope: { through: 'cluster_id' },
  fields: [
    DESCRIPTION,
    reference('cluster', kubernetesCluster, 'replace', { required: true, flag: '--cluster-id' }),
    {
      input: textField('zone_id', { rule: zoneRule }),
      change: 'replace',
      flag: (zone) => ['--location', `zone=${zone}`],
    },
    reference('subnet', subnet, 'replace', { required: true }),
    LOCATIONS,
    {
      ...reference('security_group', securityGroup, 'in place'),
      updateFlag: (_id, _changed, step) => newInterface(step),
      ifRemoved: staysOpen('access', ''),
    },
    {
      input: booleanField('nat'),
      change: 'in place',
      updateFlag: (_, changed, step) => ('security_group_id' in changed ? [] : newInterface(step)),
      ifRemoved: clearedTo(false),
    },
    {
      input: choiceField('platform_id', PLATFORM_IDS),
      knownIds: PLATFORM_IDS,
      change: 'in place',
      flag: '--platform',
      ifRemoved: staysOpen('unknown'),
    },
    { input: numberField('cores', { required: true, min: 2, max: 288 }), change: 'in place', flag: '--cores' },
    {
      input: numberField('core_fraction', { min: 5, max: 100 }),
      change: 'in place',
      flag: '--core-fraction',
      ifRemoved: clearedTo(100),
    },
    gibField('memory_gib', '--memory', 'in place', { required: true, min: 1, max: 4608 }),
    {
      ...gibField('disk_size_gib', '--disk-size', 'in place', { min: 30, max: 4096 }),
      ifRemoved: staysOpen('unknown'),
    },
    {
      input: textField('disk_type_id', { rule: diskTypeRule }),
      knownIds: DISK_TYPES,
      change: 'in place',
      flag: '--disk-type',
      ifRemoved: staysOpen('unknown'),
    },
    switchField('preemptible', '--preemptible'),
    KUBERNETES_VERSION,
    {
      input: numberField('fixed_size', NODES),
      change: 'in place',
      flag: '--fixed-size',
      refusal: otherScaling,
      isReplacedIfRefused: true,
    },
    {
      input: AUTO_SCALE,
      change: 'in place',
      flag: (_, desired) => autoScaleFlags(desired),
      refusal: otherScaling,
      isReplacedIfRefused: true,
    },
    maintenancePolicy('auto_upgrade', 'auto_repair'),
    DEPLOY_POLICY,
    CONTAINER_RUNTIME,
    ...NODE_FIELDS,
  ],
  peers: { list: 'locations', input: 'subnet_dependency', field: 'subnet_id', kind: subnet },
  effects: EFFECTS,
  input: {
    hasWideLabels: true,
    together: [['ssh_username', 'ssh_public_key']],
    oneOf: [
      ['zone_id', 'locations'],
      ['fixed_size', 'auto_scale'],
    ],
    check: (values) => [
      ...checkLocations(values),
      ...checkSize(values),
      ...checkDiskStep('disk_type_id', values['disk_type_id'], values['disk_size_gib']),
    ],
  },
  links: {
    check: (groups) => groups.flatMap(farFromDeclaredMaster),
    obstacle: farFromLiveMaster,
    isInOneNetwork: true,
  },
  uses: { noUse: { instance_group_id: 'part' }, further: ['dns_zone'] },
  requests: { isSlow: true, replacesLabels: true },
  create: { flags: interfaceFlags },
  update: { commands: (change) => [...change.update, ...nodeCommands(COMMAND, change)], notes: lostWithInterface },
  watching: {
    madeKinds: ['instance_group'],
    summary: `size {fixed_size}, ${MACHINE_SUMMARY}`,
    settings: WATCHED_SETTINGS,
  },
  import: { fields: withImportedLocations },
  row,
  live: ({ node_template: template, scale_policy: scale, ...found }) => {
    const [nic] = template.network_interface_specs;
    const [subnets, groups] = [nic?.subnet_ids ?? [], nic?.security_group_ids ?? []];
    const auto = scale.auto_scale;
    const { 'ssh-keys': _keys, ...nodeMetadata } = template.metadata;
    return {
      nodeMetadata,
      status: statusOf(found.status, STATUSES),
      partIds: found.instance_group_id === undefined ? [] : [found.instance_group_id],
      fields: {
        description: found.description,
        cluster_id: found.cluster_id,
        zone_id: sorted(found.allocation_policy.locations.map((one) => one.zone_id)).join(','),
        subnet_id: sorted(subnets).join(','),
        locations: liveLocations(found.allocation_policy.locations, subnets),
        security_group_id: sorted(groups).join(','),
        nat: nic?.primary_v4_address_spec?.one_to_one_nat_spec !== undefined,
        platform_id: template.platform_id,
        cores: template.resources_spec.cores,
        core_fraction: template.resources_spec.core_fraction,
        memory_gib: template.resources_spec.memory / GIB,
        disk_size_gib: template.boot_disk_spec.disk_size / GIB,
        disk_type_id: template.boot_disk_spec.disk_type_id,
        preemptible: template.scheduling_policy?.preemptible ?? false,
        version: found.version_info?.current_version ?? found.node_version,
        fixed_size: scale.fixed_scale?.size ?? '',
        auto_scale: auto === undefined ? '' : { min: auto.min_size, max: auto.max_size, initial: auto.initial_size },
        ...liveMaintenance(found.maintenance_policy),
        deploy_policy: found.deploy_policy ?? '',
        container_runtime: template.container_runtime_settings?.type.toLowerCase() ?? '',
        ...liveNodes(found, template),
      },
    };
  },
});

function interfaceFlags(values: JsonObject): Words {
  const { security_group_id: groupId, nat, ipv6_address: ipv6 } = values;
  return [
    '--network-interface',
    properties({
      subnets: subnetsOf(values),
      'ipv4-address': nat === true ? 'nat' : 'auto',
      'ipv6-address': ipv6 ?? undefined,
      'security-group-ids': groupId && [groupId],
    }),
  ];
}

/** The flag replaces the whole interface, so it repeats the live values that the step does not declare. */
function newInterface({ otherSettings, actual, desired }: UpdatedStep): Words {
  return interfaceFlags({ ...otherSettings, ...actual, ...desired });
}

function lostWithInterface({ live: { watchedSettings = {} }, changed }: PlannedUpdate): readonly Diagnostic[] {
  const isSent = changed.includes('nat') || changed.includes('security_group_id');
  return settingsLost(['dns_records', 'further_interfaces'].filter((key) => isSent && watchedSettings[key]));
}

function mayHaveNodes(_: EditedValue, { before }: UpdateSides): boolean {
  return before['fixed_size'] !== 0;
}

/** Why nodes of this version can't work with that master, or null. */
function skewOf(nodes: string, master: string): string | null {
  const behind = minorOf(master) - minorOf(nodes);
  if (!(behind < 0 || behind > MOST_VERSIONS_BEHIND)) return null;
  return `Nodes of ${nodes} don't fit a master of ${master}: they may be up to ${MOST_VERSIONS_BEHIND} minor versions older than it, and never newer. The cloud may refuse them.`;
}

function farFromDeclaredMaster({ step, values, needs }: LinkedStep): readonly Diagnostic[] {
  const master = textAt(needs.get('cluster_id')?.values ?? {}, 'version');
  const detail = skewOf(textAt(values, 'version'), master);
  if (detail === null) return [];
  return [
    {
      ...stepDiagnostic(step, problem(['version'], detail, 'INVALID_VALUE', `version: "${master}"`)),
      severity: 'warning',
    },
  ];
}

/** For a cluster that the step names by its id, or whose step declares no version. */
async function farFromLiveMaster(
  { declaration, desired, peers = [] }: Target,
  live: Live | null,
  list: (kind: KindDefinition) => Promise<readonly Live[]>,
): Promise<Diagnostic | null> {
  const version = textAt(desired, 'version');
  const ofCluster = peers.filter(({ action }) => action.resourceType === kubernetesCluster.kind);
  const isDeclared = ofCluster.some((one) => declaration.needs.includes(one.address) && 'version' in one.desired);
  if (version === '' || version === live?.fields['version'] || isDeclared) return null;
  const [awaited] = referencesIn(desired['cluster_id'] ?? null);
  const planned = ofCluster.find(({ address }) => address === awaited?.address)?.desired;
  const master = planned ?? (await list(kubernetesCluster)).find((one) => one.id === desired['cluster_id'])?.fields;
  const detail = skewOf(version, textAt(master ?? {}, 'version'));
  return detail === null ? null : diagnostic('CONFLICT', detail, { severity: 'warning' });
}

function otherScaling(_desired: Json, actual: Json): string | null {
  return actual === '' ? "can't be set, because a group's type of scaling is immutable" : null;
}

function autoScaleFlags(desired: JsonObject): Words {
  const { min, max, initial } = mapAt(desired, 'auto_scale');
  return ['--auto-scale', properties({ min, max, initial })];
}
