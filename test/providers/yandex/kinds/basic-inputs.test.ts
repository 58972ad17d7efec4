// The inputs of the six basic kinds: network, subnet, security group, address, disk and machine.
import { expect, test } from 'vitest';
import { explainYandex } from '../../../../src/providers/yandex/describe/explain.ts';
import { expectRefused, type Refusal } from '../support/gateway.ts';
import {
  address,
  disk,
  firewall,
  gateway,
  instance,
  KEY,
  linked,
  network,
  OUT_RULE,
  SSH_RULE,
  said,
  subnet,
} from '../support/steps.ts';

const REFUSED: readonly Refusal[] = [
  ['a name in upper case', disk({ name: 'Disk' }), 'INVALID_VALUE', 'name'],
  ['a name that ends with a hyphen', network({ name: 'net-' }), 'INVALID_VALUE', 'name'],
  ['a name of 64 characters', network({ name: 'a'.repeat(64) }), 'INVALID_VALUE', 'name'],
  ['no name', network({ name: '' }), 'MISSING_KEY', '"name"'],
  ['a description of 257 characters', network({ description: 'x'.repeat(257) }), 'INVALID_VALUE', '256'],
  ['a description of two lines', network({ description: 'a\nb' }), 'INVALID_VALUE', 'one line'],
  ['an input of another kind', network({ zone_id: 'ru-central1-a' }), 'UNKNOWN_KEY', 'zone_id'],
  ['host bits in a CIDR', subnet({ ipv4_cidr: '10.42.0.1/24' }), 'INVALID_VALUE', 'IPv4 network'],
  ['leading zeros in a CIDR', subnet({ ipv4_cidr: '010.42.0.0/24' }), 'INVALID_VALUE', 'IPv4 network'],
  ['a prefix of /15', subnet({ ipv4_cidr: '10.42.0.0/15' }), 'INVALID_VALUE', '/16 to /28'],
  ['a prefix of /29', subnet({ ipv4_cidr: '10.42.0.0/29' }), 'INVALID_VALUE', '/16 to /28'],
  ['an octet of 256', subnet({ ipv4_cidr: '256.0.0.0/24' }), 'INVALID_VALUE', 'IPv4 network'],
  ['no zone', subnet({ zone_id: 'somewhere' }), 'INVALID_VALUE', 'zone'],
  ['a dependency that is no step', subnet({ network_dependency: 'netwrk' }), 'UNKNOWN_STEP', 'network_dependency'],
  ['a dependency of another kind', subnet({ network_dependency: 'address' }), 'INVALID_VALUE', 'network'],
  ['no rules', firewall({ rules: [] }), 'INVALID_VALUE', '1 to 50'],
  [
    '51 rules',
    firewall({ rules: Array.from({ length: 51 }, (_, at) => ({ ...SSH_RULE, to_port: 100 + at })) }),
    'INVALID_VALUE',
    '50',
  ],
  ['a rule twice', firewall({ rules: [SSH_RULE, SSH_RULE] }), 'INVALID_VALUE', 'twice'],
  ['ports that are reversed', firewall({ rules: [{ ...SSH_RULE, from_port: 23 }] }), 'INVALID_VALUE', 'greater'],
  ['a tcp rule without ports', firewall({ rules: [{ ...OUT_RULE, protocol: 'tcp' }] }), 'MISSING_KEY', 'from_port'],
  ['an icmp rule with ports', firewall({ rules: [{ ...SSH_RULE, protocol: 'icmp' }] }), 'INVALID_VALUE', 'no ports'],
  [
    'an icmp rule with a range of ports',
    firewall({ rules: [{ ...SSH_RULE, protocol: 'icmp' }] }),
    'INVALID_VALUE',
    'no ports',
  ],
  ['a port of 65536', firewall({ rules: [{ ...SSH_RULE, to_port: 65_536 }] }), 'INVALID_VALUE', '65535'],
  ['a rule with host bits', firewall({ rules: [{ ...SSH_RULE, cidr: '192.0.2.1/24' }] }), 'INVALID_VALUE', 'IPv4'],
  [
    'a line break in the description of a rule',
    firewall({ rules: [{ ...SSH_RULE, description: 'a\nb' }] }),
    'INVALID_VALUE',
    'one line',
  ],
  ['a protocol by number', firewall({ rules: [{ ...SSH_RULE, protocol: '6' }] }), 'INVALID_VALUE', 'protocol'],
  ['deletion protection as a text', address({ deletion_protection: 'perhaps' }), 'INVALID_VALUE', 'true or false'],
  ['an address with a size', address({ size_gib: 1 }), 'UNKNOWN_KEY', 'size_gib'],
  ['a disk of 0 GiB', disk({ size_gib: 0 }), 'INVALID_VALUE', '1 to 8192'],
  ['a disk of 8193 GiB', disk({ size_gib: 8193 }), 'INVALID_VALUE', 'to 8192'],
  ['a disk of 10.5 GiB', disk({ size_gib: 10.5 }), 'INVALID_VALUE', 'whole'],
  ['a type of disk that is not offered', disk({ type: 'network-nvme' }), 'INVALID_VALUE', 'network-ssd'],
  ['an image that would be a flag', disk({ image_id: '--help' }), 'INVALID_VALUE', 'id'],
  ['a platform without a fraction', instance({ core_fraction: '' }), 'MISSING_KEY', 'together'],
  ['a platform that is not known', instance({ platform_id: 'standard-v9' }), 'INVALID_VALUE', 'standard-v3'],
  ['a fraction that the platform lacks', instance({ core_fraction: 5 }), 'INVALID_VALUE', 'core fraction'],
  ['cores that the platform lacks', instance({ cores: 18 }), 'INVALID_VALUE', '18 cores'],
  ['memory that the platform lacks', instance({ memory_gib: 3 }), 'INVALID_VALUE', 'GiB of memory'],
  ['much memory for many cores', instance({ cores: 96, memory_gib: 96 * 7 }), 'INVALID_VALUE', 'GiB of memory'],
  ['a machine without a key', instance({ ssh_public_key: '' }), 'MISSING_KEY', 'ssh_public_key'],
  ['a key that is cut off', instance({ ssh_public_key: KEY.slice(0, -4) }), 'INVALID_VALUE', 'SSH key'],
  [
    'a key of another type',
    instance({ ssh_public_key: KEY.replace('ssh-ed25519', 'ssh-rsa') }),
    'INVALID_VALUE',
    'SSH key',
  ],
  ['a private key', instance({ ssh_public_key: '-----BEGIN OPENSSH PRIVATE KEY-----' }), 'INVALID_VALUE', 'SSH key'],
  ['a user with a colon', instance({ ssh_username: 'a:b' }), 'INVALID_VALUE', 'user name'],
  ['user data without its digest', instance({ user_data_file: 'u.json' }), 'MISSING_KEY', 'together'],
  [
    'user data above the playbook',
    instance({ user_data_file: '../u', user_data_sha256: 'a'.repeat(64) }),
    'INVALID_VALUE',
    '".."',
  ],
  [
    'a digest in upper case',
    instance({ user_data_file: 'u', user_data_sha256: 'A'.repeat(64) }),
    'INVALID_VALUE',
    '64',
  ],
  ['a machine in another zone', instance({ zone_id: 'ru-central1-b' }), 'INVALID_VALUE', 'ru-central1-b'],
];

test.each(REFUSED)('%s is refused', (_what, step, code, word) => {
  expectRefused(step, code, word);
});

const ACCEPTED: readonly [what: string, step: ReturnType<typeof network>][] = [
  ['a name of 63 characters', network({ name: 'a'.repeat(63) })],
  ['a prefix of /16', subnet({ ipv4_cidr: '10.42.0.0/16' })],
  ['a prefix of /28', subnet({ ipv4_cidr: '10.42.0.240/28' })],
  ['a rule for one address', firewall({ rules: [{ ...SSH_RULE, cidr: '192.0.2.1/32' }] })],
  ['a rule for icmp', firewall({ rules: [{ direction: 'ingress', protocol: 'icmp', cidr: '0.0.0.0/0' }] })],
  ['numbers as texts', disk({ size_gib: '30' })],
  ['a machine without a platform', instance({ platform_id: '', core_fraction: '' })],
  ['a small machine', instance({ platform_id: 'standard-v2', core_fraction: 5, memory_gib: 0.5 })],
  ['a key with a comment', instance({ ssh_public_key: `${KEY} me@example.com` })],
];

test.each(ACCEPTED)('%s is accepted', (_what, step) => {
  expect(said(linked(gateway(step)).diagnostics)).toBe('');
});

test.each([
  [{ core_fraction: '' }, 'Add core_fraction: 100. The other inputs also allow 50, 20.'],
  [{ core_fraction: '', cores: 8, memory_gib: 8 }, 'Add core_fraction: 100.'],
  [{ core_fraction: '', platform_id: 'standard-v2', memory_gib: 0.5 }, 'Add core_fraction: 5.'],
  [{ core_fraction: '', cores: 3 }, 'Add core_fraction, or remove platform_id.'],
  [{ platform_id: '', core_fraction: 5, memory_gib: 0.5 }, 'Add platform_id: standard-v2.'],
  [{ user_data_file: 'init.yaml' }, 'Add user_data_sha256, with what sha256sum prints for the file.'],
  [{ docker_compose_sha256: 'a'.repeat(64) }, 'Add docker_compose_file, or remove docker_compose_sha256.'],
])('half of a pair, %j, gets the hint: %s', (input, hint) => {
  const { diagnostics } = linked(gateway(instance({ cores: 2, memory_gib: 2, ...input })));
  expect(diagnostics.filter(({ code }) => code === 'MISSING_KEY')).toMatchObject([{ hint }]);
});

test('explain names the other half of a pair', () => {
  expect(JSON.stringify(explainYandex('yandex.compute.instance.platform_id'))).toContain('needs core_fraction');
  expect(JSON.stringify(explainYandex('yandex.compute.instance.core_fraction'))).toContain('needs platform_id');
});
