// The fake refuses what Yandex's documents rule out, so that a client which sends it fails its tests.
import { expect, test } from 'vitest';
import { copying } from '../../../support/cloud/shared-set-up.ts';
import { NETWORK } from '../../../support/yandex-services/documented.ts';
import { EVERYTHING, edited, only, openServices, stored } from '../../../support/yandex-services/steps.ts';

const STEPS = edited(
  {
    ...NETWORK,
    ...only(EVERYTHING, 'account', 'editor', 'zone', 'pg', 'k8s', 'nodes', 'function', 'nightly', 'targets'),
    beside: ['vpc.subnet', { ...NETWORK['sub']?.[1], name: 'beside', ipv4_cidr: '10.1.0.0/24' }],
    secret: ['lockbox.secret', { name: 'app' }],
  },
  { function: { package_bucket_name: 'code' } },
);
const withServices = copying(() => openServices(STEPS, { operationPolls: 0 }));

const entries = (length: number, text_value: string) =>
  JSON.stringify(Array.from({ length }, (_, at) => ({ key: `k${at}`, text_value })));
const KUBERNETES =
  'managed-kubernetes cluster create --name b --network-id NETWORK --master-location zone=ru-central1-a --service-account-id ACCOUNT --node-service-account-id ACCOUNT';

test.each<[says: string, line: string, last?: string]>([
  ['link-local', 'vpc route-table create --network-id NETWORK --route destination=169.254.1.0/24,next-hop=10.0.0.9'],
  ['must match the pattern', 'dns zone create --name b --zone _tcp.example.'],
  ['Invalid MX', 'dns zone add-records --name inside --record', 'mail 600 MX nonsense'],
  ['Invalid SRV', 'dns zone add-records --name inside --record', 'sip 600 SRV 10 70 host.example.'],
  ['2105', 'iam service-account create --name late --expires-at 2106-01-01T00:00:00Z'],
  ['64 KB', 'lockbox secret add-version --name app --payload', entries(2, 'x'.repeat(33_000))],
  ['32 entries', 'lockbox secret add-version --name app --payload', entries(33, 'x')],
  ['multiple of 93', 'managed-postgresql cluster update --name pg --disk-type network-ssd-io-m3'],
  ['multiple of 93', 'managed-kubernetes node-group update --name nodes --disk-type network-ssd-nonreplicated'],
  ['multiple of 93', 'compute disk create --zone ru-central1-a --type network-ssd-io-m3 --size 100'],
  ['number of cores', 'managed-kubernetes node-group update --name nodes --cores 3'],
  ['private', `${KUBERNETES} --cluster-ipv4-range 100.64.0.0/16`],
  ['overlap', `${KUBERNETES} --cluster-ipv4-range 10.96.0.0/12`],
  ['cron', 'serverless trigger update timer --name nightly --new-cron-expression', '99 0 ? * *'],
  ['same subnet', 'load-balancer target-group add-targets --name web --target subnet-id=BESIDE,address=10.1.0.5'],
])('the fake answers "%s" to %s', async (says, line, last) => {
  const cloud = await withServices();
  const { network, subnet } = cloud.fake.state().resources;
  const words = line
    .replace('NETWORK', Object.keys(network)[0] ?? '')
    .replace('BESIDE', Object.values(subnet).find(({ name }) => name === 'beside')?.id ?? '')
    .replaceAll('ACCOUNT', stored(cloud, 'iam service-account')[0]?.id ?? '')
    .split(' ');
  await expect(cloud.yc(...words, ...(last === undefined ? [] : [last]))).rejects.toThrow(says);
});
