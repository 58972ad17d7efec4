// Values that Yandex's documents rule out are refused before any command runs.
import { expect, test } from 'vitest';
import {
  declareServices,
  EVERYTHING,
  edited,
  MACHINE,
  openYcWithKnobs,
} from '../../../support/yandex-services/steps.ts';

const hop = (destination_prefix: string, next_hop_address = '10.0.0.9') => ({ destination_prefix, next_hop_address });
const disks = (length: number) =>
  Array.from({ length }, (_, at) => ({ disk_id: `fhmdisk${at}`, device_name: `data${at}` }));

test.each<[step: string, input: object, says: string]>([
  ['tls', { challenge: 'http' }, '*.shop.example.com needs the DNS check'],
  ['owner', { conn_limit: 5 }, '"conn_limit" must be'],
  ['analyst', { name: 'admin' }, 'is reserved'],
  ['analyst', { name: 'pg_reader' }, 'is reserved'],
  ['db', { name: 'template1' }, 'is reserved'],
  ['db', { lc_ctype: 'en_US.utf8' }, 'is not a locale'],
  ['pg', { disk_type_id: 'network-ssd-io-m3' }, 'a multiple of 93 GiB'],
  ['pg', { disk_type_id: 'local-ssd' }, 'at least 3 hosts'],
  ['sub', { ipv4_cidr: '198.19.0.0/24' }, 'none of the private ranges'],
  ['routes', { static_routes: [hop('10.8.0.0/16'), hop('10.8.0.0/16', '10.0.0.8')] }, 'Two routes lead'],
  ['routes', { static_routes: [hop('169.254.0.0/16')] }, 'link-local'],
  [
    'routes',
    { static_routes: [{ destination_prefix: '10.8.0.0/16', gateway_dependency: 'gateway' }] },
    'a gateway leads',
  ],
  ['zone', { zone: 'com', visibility: 'both' }, 'top-level domain'],
  ['zone', { zone: '_tcp.shop.internal' }, 'only letters'],
  ['web', { data: ['shop.example.com.'] }, 'is no address'],
  ['web', { type: 'AAAA', data: ['2001:db8::1', '2001:DB8:0:0:0:0:0:1'] }, 'another form'],
  ['text', { name: 'web.shop.internal', type: 'CNAME', data: ['a.example.'] }, 'has no other records'],
  ['web', { type: 'MX', data: ['nonsense'] }, 'such as 10 mail.example.com.'],
  ['web', { type: 'MX', data: ['65536 mail.example.com.'] }, 'such as 10 mail.example.com.'],
  ['web', { type: 'SRV', data: ['10 70 host.example.com.'] }, 'such as 10 70 8080'],
  ['web', { type: 'CAA', data: ['issue ca.example.net'] }, 'such as 0 issue'],
  ['web', { type: 'HTTPS', data: ['alpn=h2'] }, 'such as 1 .'],
  ['web', { type: 'CNAME', data: ['two names.'] }, 'a full name'],
  ['nightly', { cron_expression: '99 99 ? * * *' }, '"99" is not valid for the minutes'],
  ['nightly', { cron_expression: '0 0 ? d 1' }, '"d" is not valid for the month'],
  ['nightly', { cron_expression: '0 0 ? * 0' }, '"0" is not valid for the day of week'],
  ['nightly', { cron_expression: '0/0 0 1 * ?' }, '"0/0" is not valid'],
  ['nightly', { cron_expression: '0 ? ? * 1' }, '"?" is not valid for the hours'],
  ['machine', { secondary_disks: disks(8) }, 'at most 7 further disks'],
  ['bucket', { name: 'acme-.files' }, 'each side of a dot'],
  ['bucket', { name: '10.1.3.9' }, 'no IP address'],
  ['registry', { name: 'cr' }, 'at least 3 characters'],
  ['function', { name: 'fn' }, 'at least 3 characters'],
  ['container', { name: 'ui' }, 'at least 3 characters'],
  ['container', { cores: 2, memory_mib: 2048 }, 'at least 4096'],
  ['container', { environment: { A: 'a '.repeat(1100), B: 'b '.repeat(1100) } }, '4 KiB in all'],
  ['account', { expires_at: '2106-01-01T00:00:00Z' }, '2105 at the latest'],
  ['k8s', { cluster_ipv4_range: '100.64.0.0/16' }, 'none of the private ranges'],
  ['k8s', { cluster_ipv4_range: '10.96.0.0/12', service_ipv4_range: '10.100.0.0/16' }, 'overlap'],
  ['nodes', { cores: 3 }, 'cores, not 3'],
  ['nodes', { disk_type_id: 'network-ssd-nonreplicated', disk_size_gib: 64 }, 'a multiple of 93 GiB'],
])('the step %s is refused with %j', async (step, input, says) => {
  const cloud = await openYcWithKnobs();
  declareServices(cloud, edited(step === 'machine' ? MACHINE : EVERYTHING, { [step]: input }));
  const { code, stderr } = await cloud.run(['plan', 'playbook.yaml']);
  expect(stderr.replace(/\s+/g, ' ')).toContain(says);
  expect([code, cloud.commands]).toEqual([3, []]);
});

test('a variable that the cloud sets itself is warned of', async () => {
  const cloud = await openYcWithKnobs();
  declareServices(cloud, {
    app: ['serverless.container', { name: 'app', image: 'cr.yandex/x/app:1', environment: { PORT: 80 } }],
  });
  const { code, stdout, stderr } = await cloud.run(['plan', 'playbook.yaml']);
  expect([code, stdout + stderr]).toEqual([0, expect.stringContaining('sets the variable PORT itself')]);
});

test('the forms of the documents are accepted', async () => {
  const crons = [
    '0/15 10-12 LW JAN-dec ? 2030',
    '* * 15W */2 ?',
    '0,30 3 ? * mon,WED,6#3',
    '0 0 ? * 6L',
    '0 0 L * ? *',
  ];
  const records = {
    MX: ['10 mx.example.com.', '0 .', '20 mx2'],
    SRV: ['10 70 8080 host.example.com.'],
    CAA: ['128 issue "ca.example.net"', '0 issue ";"'],
    HTTPS: ['1 . alpn=h2,h3'],
  };
  const [kind = '', timer] = EVERYTHING['nightly'] ?? [];
  const set = { dns_zone_dependency: 'zone', name: 'mail.shop.internal' };
  const cloud = await openYcWithKnobs();
  declareServices(cloud, {
    ...EVERYTHING,
    ...Object.fromEntries([
      ...crons.map((cron_expression, at) => [`cron${at}`, [kind, { ...timer, name: `cron${at}`, cron_expression }]]),
      ...Object.entries(records).map(([type, data]) => [
        type.toLowerCase(),
        ['dns.record_set', { ...set, type, data }],
      ]),
    ]),
  });
  const { code, stderr } = await cloud.run(['plan', 'playbook.yaml', '--offline']);
  expect([code, stderr]).toEqual([0, expect.not.stringContaining('error[')]);
});
