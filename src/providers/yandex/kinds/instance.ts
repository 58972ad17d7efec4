import * as z from 'zod/mini';
import { type Diagnostic, diagnostic } from '../../../core/diagnostics.ts';
import type { InputProblem } from '../../../core/steps/resource.ts';
import { type JsonObject, listAt, omit, textAt, type ValueObject } from '../../../core/values/value.ts';
import { externalAddress } from '../../kit/dangers.ts';
import { booleanField, choiceField, listField, numberField, problem, textField } from '../../kit/inputs.ts';
import { stepDiagnostic } from '../../kit/linking.ts';
import { bareSshKey, digestRule, pathRule, slugRule, sshKeyRule, usernameRule } from '../inputs/formats.ts';
import { genericProblem, PLATFORM_IDS, platformProblem } from '../inputs/platforms.ts';
import { type CreateExtras, defineKind, dependency, type LinkedStep, type Words, ZONE } from '../kind.ts';
import { base, bool, GIB, id, int, ipv4, listOf, statusOf, word } from '../yc/answers.ts';
import { address } from './address.ts';
import { disk } from './disk.ts';
import { securityGroup } from './security-group.ts';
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

const attached = z.object({ disk_id: id, auto_delete: bool });
const nic = z.object({
  subnet_id: id,
  security_group_ids: listOf(id),
  primary_v4_address: z.optional(z.object({ one_to_one_nat: z.optional(z.object({ address: z.optional(ipv4) })) })),
});
const row = z.object({
  ...base,
  zone_id: word,
  platform_id: z._default(word, ''),
  status: z.optional(word),
  fqdn: z._default(z.string().check(z.regex(/^[\w.-]{0,255}$/)), ''),
  resources: z.object({ memory: int, cores: int, core_fraction: z._default(int, 0) }),
  boot_disk: z.optional(attached),
  secondary_disks: listOf(attached),
  network_interfaces: listOf(nic),
});

export const instance = defineKind({
  kind: 'instance',
  service: 'compute',
  noun: 'machine',
  dangers: { nat: externalAddress, address_id: externalAddress },
  losesData: true,
  plural: 'machines',
  order: { inventory: 1, import: 6, delete: 1 },
  readyStatus: 'RUNNING',
  hiddenNoun: 'SSH key, SSH user or user data',
  fields: [
    ZONE,
    { input: textField('hostname', { rule: slugRule }), change: 'replace', flag: '--hostname', onlyIfSet: true },
    { input: choiceField('platform_id', PLATFORM_IDS), change: 'stop', flag: '--platform' },
    { input: numberField('core_fraction', { min: 5, max: 100 }), change: 'stop', flag: '--core-fraction' },
    { input: numberField('cores', { required: true, min: 2, max: 288 }), change: 'stop', flag: '--cores' },
    {
      input: numberField('memory_gib', { required: true, min: 0.5, max: 4608, step: 0.25 }),
      change: 'stop',
      flag: (gib) => ['--memory', Number(gib) % 1 > 0 ? `${Number(gib) * 1024}M` : `${gib}G`],
    },
    {
      ...dependency('boot_disk', disk, 'replace'),
      flag: (diskId) => ['--use-boot-disk', `disk-id=${diskId},auto-delete=false`],
    },
    dependency('subnet', subnet, 'stop'),
    dependency('security_group', securityGroup, 'interface', { required: false }),
    dependency('address', address, 'interface', { required: false }),
    { input: booleanField('nat'), change: 'interface', onlyIfSet: true },
    { input: textField('ssh_username', { rule: usernameRule }), change: 'create only' },
    { input: textField('ssh_public_key', SSH_KEY), change: 'create only' },
    { input: listField(textField('ssh_public_keys', SSH_KEY), { min: 1, max: 50 }), change: 'create only' },
    { input: textField('user_data_file', { isStatic: true, rule: pathRule }), change: null },
    { input: textField('user_data_sha256', { isStatic: true, rule: digestRule }), change: 'create only' },
  ],
  together: [
    ['platform_id', 'core_fraction'],
    ['user_data_file', 'user_data_sha256'],
  ],
  neededToCreate: ['ssh_public_key', 'ssh_public_keys', 'user_data_file'],
  // Recorded, so that a public address that somebody adds later shows as drift.
  defaults: (values) => ('address_dependency' in values || 'nat' in values ? {} : { nat: false }),
  check: (values) => [...contradictions(values), ...checkSize(values)],
  checkLinks: (machines) => machines.flatMap(checkNetwork),
  createFlags: (desired, extras) => [...interfaceFlags(desired, extras), ...metadataFlags(desired, extras)],
  createNotes: unusedUsername,
  forImport: (input, linked) => (linked.includes('address_id') ? omit(input, ['nat']) : input),
  row,
  live: (found) => {
    const interfaces = found.network_interfaces;
    const [first] = interfaces;
    const diskIds = [found.boot_disk, ...found.secondary_disks].flatMap((item) => item?.disk_id ?? []);
    return {
      status: statusOf(found.status, STATUSES),
      zoneId: found.zone_id,
      publicAddresses: interfaces.flatMap((item) => item.primary_v4_address?.one_to_one_nat?.address ?? []),
      uses: [...diskIds, ...interfaces.flatMap((item) => [item.subnet_id, ...item.security_group_ids])],
      importNotes: importNotes(found),
      fields: {
        zone_id: found.zone_id,
        hostname: found.fqdn.endsWith('.auto.internal') ? '' : found.fqdn.replace(/\.[^.]+\.internal\.?$/, ''),
        platform_id: found.platform_id,
        core_fraction: found.resources.core_fraction,
        cores: found.resources.cores,
        memory_gib: found.resources.memory / GIB,
        boot_disk_id: found.boot_disk?.disk_id ?? '',
        subnet_id: first?.subnet_id ?? '',
        security_group_id: [...(first?.security_group_ids ?? [])].sort().join(','),
        nat: first?.primary_v4_address?.one_to_one_nat !== undefined,
      },
    };
  },
});

function interfaceFlags(desired: JsonObject, { publicAddress }: CreateExtras): Words {
  const isReserved = 'address_id' in desired;
  const properties = [`subnet-id=${desired['subnet_id']}`];
  if (isReserved || desired['nat'] === true) properties.push('nat-ip-version=ipv4');
  if (isReserved) properties.push(`nat-address=${publicAddress}`);
  if ('security_group_id' in desired) properties.push(`security-group-ids=[${desired['security_group_id']}]`);
  return ['--network-interface', properties.join(',')];
}

/** Public images read only the first key of `ssh-keys`, so `ssh_public_keys` go into the user data as well. */
function metadataFlags(desired: JsonObject, { userDataPath }: CreateExtras): Words {
  const key = desired['ssh_public_key'] ?? listAt(desired, 'ssh_public_keys')[0];
  return [
    ...(key === undefined ? [] : ['--metadata', `ssh-keys=${desired['ssh_username'] ?? DEFAULT_USER}:${key}`]),
    ...(userDataPath === null ? [] : ['--metadata-from-file', `user-data=${userDataPath}`]),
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
  return [];
}

function checkSize(values: ValueObject): readonly InputProblem[] {
  const { cores, memory_gib: memory, core_fraction: fraction, platform_id: platform } = values;
  if (typeof cores !== 'number' || typeof memory !== 'number') return [];
  let found = platform === undefined && fraction === undefined ? genericProblem(cores, memory) : null;
  if (typeof platform === 'string' && typeof fraction === 'number')
    found = platformProblem({ platform, fraction, cores, memory, zone: textAt(values, 'zone_id') || null });
  return found === null ? [] : [problem([found.key], found.detail)];
}

function checkNetwork({ step, needs }: LinkedStep): readonly Diagnostic[] {
  const [range, group] = [needs.get('subnet_id'), needs.get('security_group_id')];
  const [one, other] = [range, group].map((item) => item?.needs.get('network_id')?.step.address);
  if (one === undefined || other === undefined || one === other) return [];
  const detail = `${range?.step.address} is in the network ${one}, but ${group?.step.address} is in ${other}.`;
  return [stepDiagnostic(step, problem(['security_group_dependency'], detail))];
}

function importNotes({ boot_disk, secondary_disks, network_interfaces }: z.infer<typeof row>): readonly string[] {
  const [disks, interfaces] = [secondary_disks.length, network_interfaces.length];
  return [
    'infra does not read SSH keys and user data, so none is declared: resource_id says which machine it is.',
    'To let infra create it again one day, add ssh_public_key and remove resource_id.',
    ...(boot_disk?.auto_delete === true ? ['Its boot disk is deleted together with it (auto_delete).'] : []),
    ...(disks === 0 ? [] : [`It has ${disks} more disk(s) than its boot disk, which this step leaves alone.`]),
    ...(interfaces < 2 ? [] : [`It has ${interfaces} network interfaces; this step declares the first one.`]),
  ];
}
