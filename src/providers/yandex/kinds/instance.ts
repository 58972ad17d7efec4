import * as z from 'zod/mini';
import { type Diagnostic, diagnostic, shortList } from '../../../core/diagnostics.ts';
import type { InputProblem } from '../../../core/steps/action-spec.ts';
import {
  displayObject,
  type JsonObject,
  listAt,
  objectOf,
  omit,
  textAt,
  type ValueObject,
} from '../../../core/values/value.ts';
import { runsAs } from '../../kit/access-widening.ts';
import { type DangerRule, externalAddress, opensWith, restricts } from '../../kit/dangers.ts';
import { asStatic, booleanField, choiceField, listField, numberField, problem, textField } from '../../kit/inputs.ts';
import { stepDiagnostic } from '../../kit/linking.ts';
import { PLACEHOLDERS } from '../../kit/placeholders.ts';
import { added, DESCRIPTION, defineKind, dependency, idList, liveReferences, reference, ZONE } from '../define-kind.ts';
import type { PlannedUpdate, Update } from '../inputs/change-modes.ts';
import { itemNaming, objectsAt, setField, sorted, switchField, without } from '../inputs/fields.ts';
import { bareSshKey, digestRule, ipv4Rule, matches, pathRule, sshKeyRule, usernameRule } from '../inputs/formats.ts';
import { clearedTo, staysOpen } from '../inputs/if-removed.ts';
import { publicFamilyOf } from '../inputs/images.ts';
import {
  COMPOSE_FLAG,
  COMPOSE_ITEM,
  liveOptions,
  metadataOptionsField,
  optionFlags,
  optionUpdateFlags,
  switchItems,
  USUAL_METADATA_OPTIONS,
  WATCHED_SETTINGS,
  withoutUsualOptions,
} from '../inputs/machine-settings.ts';
import { computeName } from '../inputs/names.ts';
import { checkDiskCount, checkMachineSize, MACHINE_PLATFORM_IDS, MACHINE_SUMMARY } from '../inputs/platforms.ts';
import type { CreateExtras, LinkedStep, Words } from '../kind-types.ts';
import { AUTO_DELETED } from '../live-resource.ts';
import { MACHINE_HOOKS, restartWarning } from '../machine/comparison.ts';
import { COMPOSE_OFFSETS, PASS_SECRET_ID, VARIABLES, variablesField } from '../machine/file-variables.ts';
import { keptLogins, lastLoginLost, sendsUserData } from '../machine/logins.ts';
import {
  ADD_ADDRESS,
  ADDRESS_FIELDS,
  addressCommands,
  FIRST_INTERFACE,
  gainsAddress,
} from '../machine/public-address.ts';
import { pairsArgument, properties, repeated } from '../yc/flag-values.ts';
import { base, bool, GIB, id, int, ipv4, listOf, statusOf, word } from '../yc/response-schemas.ts';
import { address } from './address.ts';
import { disk } from './disk.ts';
import { securityGroup } from './security-group.ts';
import { serviceAccount } from './service-account.ts';
import { subnet } from './subnet.ts';

const DEFAULT_USER = 'ubuntu';
const STATUSES = [
  'PROVISIONING',
  'RUNNING',
  'STOPPING',
  'STOPPED',
  'STARTING',
  'RESTARTING',
  'UPDATING',
  'ERROR',
  'CRASHED',
  'DELETING',
];
const SSH_KEY = { rule: sshKeyRule, normalize: (key: string) => bareSshKey(key) ?? key };

/** The cloud adds its own domain to a host name without dots. */
const INTERNAL_DOMAIN = /^([^.]+)\.[a-z-]+\d\.internal$/;
const withoutDomain = (name: string) => name.replace(/\.$/, '').replace(INTERNAL_DOMAIN, '$1');

const hostnameRule = matches(
  /^(?=.{1,253}$)[a-z]([-_a-z0-9]{0,61}[a-z0-9])?(\.[a-z0-9]([-_a-z0-9]{0,61}[a-z0-9])?)*$/,
  '%s must have 1 to 63 lower-case letters, digits, "-" and "_" between its dots, start with a letter and end with a letter or digit.',
  /[-_a-z0-9.]/,
);
const deviceRule = matches(
  /^[a-z][-_a-z0-9]{0,19}$/,
  'The device name %s must have 1 to 20 lower-case letters, digits, "-" and "_", and start with a letter.',
  /[-_a-z0-9]/,
);
const SECONDARY_DISK = itemNaming('secondary_disks', 'disk', [
  textField('device_name', { required: true, rule: deviceRule }),
]);

const ADDRESS_LOST = diagnostic(
  'ADDRESS_LOST',
  'The machine is stopped, and has lost its dynamic public address. It gets another one when it starts.',
  {
    hint: 'To keep one address, reserve it and name it by address_dependency.',
  },
);

/** The value is the number of keys. A machine without a baseline may have the one that its step sent. */
const gainsSshKey: DangerRule = {
  kind: 'public-access',
  needsBothSides: true,
  find: (_, [before], [after]) =>
    Number(after?.value ?? 0) > Number(before?.value ?? 1) ? ['the machine has a further SSH key'] : [],
};

const attached = z.object({ disk_id: id, auto_delete: bool, device_name: z._default(word, '') });
const natRow = z.object({
  address: z.optional(ipv4),
  dns_records: listOf(z.object({ fqdn: z._default(z.string(), '') })),
});
const nic = z.object({
  subnet_id: id,
  security_group_ids: listOf(id),
  primary_v4_address: z.optional(z.object({ address: z._default(ipv4, ''), one_to_one_nat: z.optional(natRow) })),
});
const row = z.object({
  ...base,
  zone_id: word,
  platform_id: z._default(word, ''),
  status: z.optional(word),
  fqdn: z._default(z.string().check(z.regex(/^[\w.-]{0,255}$/)), ''),
  resources: z.object({ memory: int, cores: int, core_fraction: z._default(int, 0), gpus: z._default(int, 0) }),
  metadata_options: z._default(z.record(z.string(), z.unknown()), {}),
  local_disks: listOf(z.unknown()),
  boot_disk: z.optional(attached),
  secondary_disks: listOf(attached),
  network_interfaces: listOf(nic),
  service_account_id: z._default(id, ''),
  scheduling_policy: z.optional(z.object({ preemptible: bool })),
});

export const instance = defineKind({
  kind: 'instance',
  service: 'compute',
  noun: 'machine',
  dangers: {
    nat: externalAddress,
    address_id: gainsAddress,
    security_group_id: restricts(),
    security_group_ids: restricts(),
    service_account_id: runsAs,
    serial_port: opensWith(true),
    'metadata.ssh-keys': gainsSshKey,
    'metadata.serial-port-enable': opensWith(true),
  },
  plural: 'machines',
  data: 'lost',
  roles: { read: 'auditor', prefixes: ['compute'] },
  isMachine: true,
  order: { inventory: 1, import: 6, delete: 1 },
  fields: [
    ZONE,
    {
      input: textField('hostname', { rule: hostnameRule, normalize: withoutDomain }),
      change: 'replace',
      flag: '--hostname',
      onlyIfSet: true,
    },
    {
      input: choiceField('platform_id', MACHINE_PLATFORM_IDS),
      knownIds: MACHINE_PLATFORM_IDS,
      candidates: [...new Set(['standard-v3', ...MACHINE_PLATFORM_IDS])],
      change: 'restart',
      flag: '--platform',
      ifRemoved: staysOpen('unknown'),
    },
    {
      input: numberField('core_fraction', { min: 5, max: 100 }),
      candidates: [100, 50, 20, 5],
      change: 'restart',
      flag: '--core-fraction',
      ifRemoved: clearedTo(100),
    },
    { input: numberField('cores', { required: true, min: 2, max: 288 }), change: 'restart', flag: '--cores' },
    {
      input: numberField('memory_gib', { required: true, min: 0.5, max: 4608, step: 0.25 }),
      change: 'restart',
      flag: (gib) => ['--memory', Number(gib) % 1 > 0 ? `${Number(gib) * 1024}M` : `${gib}G`],
    },
    {
      ...dependency('boot_disk', disk, 'replace'),
      flag: (diskId) => ['--use-boot-disk', properties({ 'disk-id': diskId, 'auto-delete': false })],
    },
    reference('subnet', subnet, 'stop', { required: true }),
    { ...reference('security_group', securityGroup, 'in place'), ifRemoved: staysOpen('access', '') },
    added({ ...idList('security_group', 'in place', 0), ifRemoved: staysOpen('access', []) }),
    // Under `nat: true`, no update swaps a reserved address for a dynamic one.
    { ...dependency('address', address, 'public address', { required: false }), ifRemoved: staysOpen('unsendable') },
    { input: booleanField('nat'), change: 'public address', onlyIfSet: true },
    { input: textField('ssh_username', { rule: usernameRule }), change: 'create only' },
    { input: textField('ssh_public_key', SSH_KEY), change: 'create only' },
    { input: listField(textField('ssh_public_keys', SSH_KEY), { min: 1, max: 50 }), change: 'create only' },
    { input: textField('user_data_file', { isStatic: true, rule: pathRule }), change: null },
    {
      input: textField('user_data_sha256', { isStatic: true, rule: digestRule }),
      change: 'create only',
      pinsFile: true,
    },
    added(DESCRIPTION),
    added({
      ...reference('service_account', serviceAccount, 'in place', { flag: '--service-account-id' }),
      ifRemoved: clearedTo(''),
    }),
    added({ ...switchField('preemptible', '--preemptible'), change: 'restart' }),
    added({ input: textField('ipv4_address', { rule: ipv4Rule }), change: 'interface' }),
    added({
      input: setField(SECONDARY_DISK, { min: 0, max: 15 }),
      change: 'in place',
      isSetAfterCreate: attachesLater,
      flag: (_, desired) =>
        repeated('--attach-disk', attachesLater(desired) ? [] : objectsAt(desired, 'secondary_disks'), (one) =>
          properties({ 'disk-id': one['disk_id'], 'device-name': one['device_name'], 'auto-delete': false }),
        ),
      updateFlag: () => [],
      ifRemoved: staysOpen('data', []),
    }),
    added({
      input: numberField('gpus', { min: 0, max: 8 }),
      change: 'restart',
      flag: '--gpus',
      usual: 0,
      ifRemoved: staysOpen('limit', 0),
    }),
    added({ input: booleanField('os_login'), change: 'in place', ifRemoved: staysOpen('protection', false) }),
    added({ input: booleanField('serial_port'), change: 'in place', ifRemoved: clearedTo(false) }),
    added({
      input: metadataOptionsField,
      change: 'in place',
      comparesDeclaredKeys: true,
      flag: (_, desired) => optionFlags(objectOf(desired['metadata_options'])),
      updateFlag: (_, _changed, { desired, otherSettings }) => optionUpdateFlags(desired, otherSettings),
      ifRemoved: clearedTo(liveOptions(USUAL_METADATA_OPTIONS), { why: 'access', isRisky: (_, isOn) => isOn === true }),
    }),
    { input: textField('docker_compose_file', { isStatic: true, rule: pathRule }), change: null },
    added({
      input: textField('docker_compose_sha256', { isStatic: true, rule: digestRule }),
      change: 'in place',
      pinsFile: true,
      ifRemoved: staysOpen('data', ''),
    }),
    added({ input: asStatic(variablesField), change: 'in files', secretHint: PASS_SECRET_ID }),
    { input: asStatic(booleanField('allow_restart')), change: null },
  ],
  peers: { list: 'secondary_disks', input: 'disk_dependency', field: 'disk_id', kind: disk },
  effects: [
    {
      sort: 'restart',
      fields: ['docker_compose_sha256'],
      consequence: 'recreates the changed containers, and deletes those that the file no longer has',
    },
  ],
  naming: { rule: computeName },
  input: {
    hasWideLabels: true,
    hiddenNoun: 'SSH key, SSH user or user data',
    derivedKeys: [COMPOSE_OFFSETS],
    together: [
      ['platform_id', 'core_fraction'],
      ['user_data_file', 'user_data_sha256'],
      ['docker_compose_file', 'docker_compose_sha256'],
    ],
    neededToCreate: ['ssh_public_key', 'ssh_public_keys', 'user_data_file', 'os_login'],
    // Recorded, so that a public address that somebody adds later shows as drift.
    defaults: (values) => ('address_dependency' in values || 'nat' in values ? {} : { nat: false }),
    check: (values) => [...contradictions(values), ...checkMachineSize(values), ...checkDiskCount(values)],
  },
  results: {
    outputs: ['ipv4_address'],
    stable: { ipv4_address: [] },
    examples: ({ ip, values }) => ({ public_addresses: values['nat'] === false ? [] : [ip] }),
  },
  links: {
    check: (machines) => machines.flatMap(ignoredCompose),
    isInOneNetwork: true,
    claims: (desired) => [
      ...diskIdsOf(desired).map((diskId) => `the disk ${diskId}`),
      ...(desired['address_id'] ? [`the address ${desired['address_id']}`] : []),
    ],
  },
  uses: {
    noUse: { 'application.cloudbackup.backup_id': 'history' },
    further: ['kms_key', 'dns_zone', 'lockbox_secret', 'lockbox_version'],
    // A node's account is a setting of its cluster.
    blocking: ({ uses, madeFor, fields }) =>
      madeFor?.kind === 'kubernetes_node_group' ? uses.filter((one) => one !== fields['service_account_id']) : uses,
  },
  health: { readyStatus: 'RUNNING' },
  create: {
    flags: (desired, extras) => [...interfaceFlags(desired, extras), ...metadataFlags(desired, extras)],
    notes: (target, replaces) => [...unusedUsername(target.desired), ...keptLogins(target, replaces)],
  },
  update: {
    commands: updateCommands,
    notes: (update) => [
      ...detachedWhileRunning(update),
      ...strandedGpus(update),
      ...lastLoginLost(update),
      ...restartWarning(update),
    ],
  },
  traits: {
    takesOthersAlong: true,
    hasLooseProtection: true,
    emptiedOnTheWay: ADDRESS_FIELDS,
    restrictedFields: ['metadata'],
    passesDataOn: ({ actual, resource }, desired) =>
      actual['boot_disk_id'] === desired['boot_disk_id'] &&
      ![AUTO_DELETED, 'local_disks'].some((key) => key in objectOf(resource)),
  },
  watching: {
    summary: MACHINE_SUMMARY,
    settings: WATCHED_SETTINGS,
    assignedInputs: (desired) => (desired['nat'] === true && !('address_id' in desired) ? ['address_id'] : []),
  },
  import: {
    input: (input, linked) =>
      omit(withoutUsualOptions(input), ['ipv4_address', ...(linked.includes('address_id') ? ['nat'] : [])]),
  },
  hooks: MACHINE_HOOKS,
  row,
  live: (found) => {
    const interfaces = found.network_interfaces;
    const [first] = interfaces;
    const nat = first?.primary_v4_address?.one_to_one_nat;
    const groupId = found.labels['managed-kubernetes-node-group-id'];
    const takenAlong = [found.boot_disk, ...found.secondary_disks].flatMap((one) =>
      one?.auto_delete ? one.disk_id : [],
    );
    return {
      status: statusOf(found.status, STATUSES),
      zoneId: found.zone_id,
      publicAddresses: interfaces.flatMap((item) => item.primary_v4_address?.one_to_one_nat?.address ?? []),
      nat: nat && { ip: nat.address ?? '', dnsNames: nat.dns_records.map(({ fqdn }) => fqdn) },
      warnings: found.status === 'STOPPED' && nat !== undefined && nat.address === undefined ? [ADDRESS_LOST] : [],
      madeFor: groupId ? { kind: 'kubernetes_node_group', id: groupId } : undefined,
      partIds: found.boot_disk === undefined ? takenAlong : [found.boot_disk.disk_id, ...takenAlong],
      importNotes: importNotes(found),
      outputs: {
        ipv4_address: first?.primary_v4_address?.address ?? '',
        ...(takenAlong.length > 0 && { [AUTO_DELETED]: takenAlong }),
        ...(found.local_disks.length > 0 && { local_disks: found.local_disks.length }),
      },
      fields: {
        zone_id: found.zone_id,
        hostname: found.fqdn.endsWith('.auto.internal') ? '' : withoutDomain(found.fqdn),
        platform_id: found.platform_id,
        core_fraction: found.resources.core_fraction,
        cores: found.resources.cores,
        memory_gib: found.resources.memory / GIB,
        gpus: found.resources.gpus,
        metadata_options: liveOptions(found.metadata_options),
        boot_disk_id: found.boot_disk?.disk_id ?? '',
        subnet_id: first?.subnet_id ?? '',
        ...liveReferences('security_group', first?.security_group_ids ?? []),
        nat: nat !== undefined,
        description: found.description,
        service_account_id: found.service_account_id,
        preemptible: found.scheduling_policy?.preemptible ?? false,
        ipv4_address: first?.primary_v4_address?.address ?? '',
        secondary_disks: sorted(found.secondary_disks.map(({ disk_id, device_name }) => ({ disk_id, device_name }))),
      },
    };
  },
});

function diskIdsOf(desired: JsonObject): readonly string[] {
  const further = objectsAt(desired, 'secondary_disks').map((one) => textAt(one, 'disk_id'));
  return [textAt(desired, 'boot_disk_id'), ...further].filter((diskId) => diskId !== '');
}

/**
 * A create takes at most three further disks. Their order depends on ids that a plan lacks, so the create gets all or
 * none.
 */
function attachesLater(desired: ValueObject): boolean {
  return listAt(desired, 'secondary_disks').length > 3;
}

/**
 * Changes the address while the machine still runs. Then stops it if it must, changes it and its disks, and starts it
 * again if this plan or an interrupted one stopped it.
 */
function updateCommands(step: Update): readonly Words[] {
  const { id: machineId, changed, actual, update, changes, status, restarts } = step;
  const command = (verb: string, ...flags: Words) => ['compute', 'instance', verb, '--id', machineId, ...flags];
  const live = objectsAt(actual, 'secondary_disks');
  const wanted = 'secondary_disks' in changed ? objectsAt(changed, 'secondary_disks') : live;
  const [items, groups] = [switchItems(changed), groupsIn(changed)];
  const stops = restarts && changes('restart') && status === 'RUNNING';
  const ofGroups = groups === undefined ? [] : [command('update-network-interface', ...groupFlags(groups))];
  const ofAddress = addressCommands(step).map(([verb = '', ...flags]) => command(verb, ...flags));
  // A new address must never meet the old security groups.
  const addsAddress = ofAddress.some((words) => words.includes(ADD_ADDRESS));
  return [
    ...(addsAddress ? ofGroups : []),
    ...ofAddress,
    ...(stops ? [command('stop')] : []),
    ...update,
    ...without(live, wanted).map((one) => command('detach-disk', '--disk-id', String(one['disk_id']))),
    ...without(wanted, live).map((one) =>
      command('attach-disk', '--disk-id', String(one['disk_id']), '--device-name', String(one['device_name'])),
    ),
    ...(addsAddress ? [] : ofGroups),
    ...(items.length === 0 ? [] : [command('add-metadata', '--metadata', pairsArgument(items))]),
    ...('docker_compose_sha256' in changed ? [command('update-container', ...COMPOSE_FLAG)] : []),
    ...(stops || (restarts && status !== 'RUNNING') ? [command('start')] : []),
  ];
}

function groupsIn(values: JsonObject): readonly string[] | undefined {
  const groups = values['security_group_ids'] ?? values['security_group_id'];
  return groups === undefined ? undefined : [groups].flat().map(String);
}

function groupFlags(groups: readonly string[]): Words {
  const flags = groups.length === 0 ? ['--clear-security-groups'] : repeated('--security-group-id', groups, String);
  return [...FIRST_INTERFACE, ...flags];
}

/** The cloud would refuse this update only after the machine has been stopped. */
function strandedGpus({ live, desired, changed }: PlannedUpdate): readonly Diagnostic[] {
  if (!changed.includes('platform_id') || 'gpus' in desired || !live.fields['gpus']) return [];
  const detail = 'The machine has GPUs, which stay unless the step declares gpus, and the new platform has none.';
  return [diagnostic('UNSUPPORTED', detail, { hint: 'Add gpus: 0.' })];
}

function detachedWhileRunning({ live, desired, changed, changes }: PlannedUpdate): readonly Diagnostic[] {
  const keepsRunning = live.status === 'RUNNING' && !changes('restart');
  if (!keepsRunning || !changed.includes('secondary_disks')) return [];
  const wanted = objectsAt(displayObject(desired), 'secondary_disks');
  const devices = without(objectsAt(live.fields, 'secondary_disks'), wanted).map((one) => textAt(one, 'device_name'));
  if (devices.length === 0) return [];
  const detail = `The update detaches ${shortList(devices)} while the machine runs. That can damage the data of a mounted disk.`;
  const hint = 'Unmount the disk before you apply, or stop the machine.';
  return [diagnostic('INTERRUPTS', detail, { hint, inReport: { edits: ['secondary_disks'] } })];
}

function interfaceFlags(desired: JsonObject, { publicAddress }: CreateExtras): Words {
  const isReserved = 'address_id' in desired;
  const groups = groupsIn(desired) ?? [];
  const settings = properties({
    'subnet-id': desired['subnet_id'],
    'ipv4-address': desired['ipv4_address'],
    'nat-ip-version': isReserved || desired['nat'] === true ? 'ipv4' : undefined,
    'nat-address': isReserved
      ? (publicAddress ?? PLACEHOLDERS.publicAddress(String(desired['address_id'])))
      : undefined,
    'security-group-ids': groups.length === 0 ? undefined : groups,
  });
  return ['--network-interface', settings];
}

/** Public images read only the first key of `ssh-keys`, so `ssh_public_keys` go into the user data as well. */
function metadataFlags(desired: JsonObject, { paths }: CreateExtras): Words {
  const { user_data_file = PLACEHOLDERS.userData, docker_compose_file = PLACEHOLDERS.composeFile } = paths ?? {};
  const key = desired['ssh_public_key'] ?? listAt(desired, 'ssh_public_keys')[0];
  const user = desired['ssh_username'] ?? DEFAULT_USER;
  const items = [...(key === undefined ? [] : [['ssh-keys', `${user}:${key}`] as const]), ...switchItems(desired)];
  const files = [
    ...(sendsUserData(desired) ? [['user-data', user_data_file] as const] : []),
    ...('docker_compose_sha256' in desired ? [[COMPOSE_ITEM, docker_compose_file] as const] : []),
  ];
  return [
    ...(items.length === 0 ? [] : ['--metadata', pairsArgument(items)]),
    ...(files.length === 0 ? [] : ['--metadata-from-file', pairsArgument(files)]),
  ];
}

function unusedUsername(desired: ValueObject): readonly Diagnostic[] {
  const user = textAt(desired, 'ssh_username');
  if (user === '' || user === DEFAULT_USER || 'ssh_public_keys' in desired) return [];
  const detail = `ssh_username does not create ${user} here: public images give ssh_public_key to their default user, such as ${DEFAULT_USER}.`;
  const hint = `To have cloud-init create ${user}, write the key as a list: ssh_public_keys: [<key>].`;
  return [diagnostic('SSH_LOGIN', detail, { severity: 'note', hint })];
}

function contradictions(values: ValueObject): readonly InputProblem[] {
  const conflict = (key: string, detail: string) => [problem([key], detail, 'INPUT_CONFLICT', 'Keep one of them.')];
  if (values['nat'] === false && 'address_dependency' in values)
    return conflict('nat', '"nat: false" means no public address, but "address_dependency" names one.');
  if ('ssh_public_key' in values && 'ssh_public_keys' in values)
    return conflict('ssh_public_key', '"ssh_public_key" and "ssh_public_keys" are both given.');
  if (
    Object.keys(values[VARIABLES] ?? {}).length > 0 &&
    !('user_data_file' in values || 'docker_compose_file' in values)
  )
    return [
      problem(
        [VARIABLES],
        `"${VARIABLES}" has no file to fill.`,
        'MISSING_KEY',
        'Add user_data_file or docker_compose_file.',
      ),
    ];
  return [];
}

function importNotes({ boot_disk, network_interfaces }: z.infer<typeof row>): readonly string[] {
  const interfaces = network_interfaces.length;
  return [
    'infra does not read SSH keys and user data, so none is declared: resource_id says which machine it is.',
    'To let infra create it again one day, add ssh_public_key and remove resource_id.',
    ...(boot_disk?.auto_delete === true ? ['Its boot disk is deleted together with it (auto_delete).'] : []),
    ...(interfaces < 2 ? [] : [`It has ${interfaces} network interfaces; this step declares the first one.`]),
  ];
}

const COMPOSE_FAMILY = 'container-optimized-image';

/** An image of one's own may be made from that family, so only the other public ones are known to ignore the file. */
function ignoredCompose({ step, values, needs }: LinkedStep): readonly Diagnostic[] {
  const boot = needs.get('boot_disk_id');
  if (boot === undefined || !('docker_compose_file' in values)) return [];
  const family = publicFamilyOf(boot.values);
  if (family === '' || family.startsWith(COMPOSE_FAMILY)) return [];
  const detail = `The boot disk has the image family ${family}, which does not run a Compose file.`;
  const hint = `Set image_family: ${COMPOSE_FAMILY} in the step ${boot.step.address}. If that disk exists, this needs a new one, without its data.`;
  return [stepDiagnostic(step, problem(['docker_compose_file'], detail, 'COMPOSE_IGNORED', hint))];
}
