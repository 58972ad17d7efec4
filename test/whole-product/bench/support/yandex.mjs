import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { round, run } from './measure.mjs';

export const FOLDER = 'b1gexamplefolder0001';
const inNetwork = { network_dependency: 'vpc_network_0' };

/** By kind: how many there are, and the input of each. */
const RESOURCES = {
  'vpc.network': [1, (name) => ({ name })],
  'vpc.subnet': [40, (name, at) => ({ name, ...inNetwork, zone_id: 'ru-central1-a', ipv4_cidr: `10.0.${at}.0/24` })],
  'iam.service_account': [40, (name) => ({ name })],
  'iam.grant': [
    30,
    (_, at) => ({ role: 'viewer', service_account_dependency: `iam_service_account_${at}`, folder_id: FOLDER }),
  ],
  'lockbox.secret': [32, (name) => ({ name })],
  'lockbox.version': [5, (_, at) => ({ lockbox_dependency: `lockbox_secret_${at}`, key: 'password', generate: {} })],
  'dns.zone': [2, (name, at) => ({ name, zone: `z${at}.example.com`, visibility: 'public' })],
  'dns.record_set': [
    40,
    (name, at) => ({
      dns_zone_dependency: `dns_zone_${at % 2}`,
      name: `${name}.z${at % 2}.example.com`,
      type: 'A',
      data: ['10.0.0.1'],
    }),
  ],
  'storage.bucket': [5, (name) => ({ name })],
  'serverless.container': [5, (name) => ({ name, image: 'cr.yandex/x/app:1' })],
};

/** The folder has grants, five secrets have versions, two zones have records, and five containers have revisions. */
const PARENTS = 1 + 5 + 2 + 5;
/** Only `get` shows a bucket's tags. */
const GETS = 5;

/** Counts the processes of `yc` that a plan of 200 live resources starts. */
export async function yandex({ folder, cli, isOther }) {
  if (isOther) return [];
  const [work, tools] = ['work', 'tools'].map((name) => join(folder, name));
  for (const path of [work, tools]) mkdirSync(path, { mode: 0o700 });
  const state = join(tools, 'state.json');
  const installed = await run([cli, 'emulator', 'yc', '--folder', join(tools, 'bin'), '--state', state], { cwd: work });
  const infra = async (...words) => {
    const args = [cli, ...words, 'playbook.yaml', '--format', 'json', '-q'];
    const { ms, stdout } = await run(args, { cwd: work, env: { INFRA_YC: installed.stdout.trim() } });
    return { ms, ...JSON.parse(stdout) };
  };
  const started = () => readFileSync(`${state}.commands.jsonl`, 'utf8').match(/"event":"start"/g).length;
  writeFileSync(join(work, 'playbook.yaml'), playbook());
  await infra('apply', '--confirm', (await infra('plan')).digest);

  const before = started();
  const { steps, ms } = await infra('plan');
  if (steps.some(({ change }) => change !== 'none')) throw new Error('the second plan has changes');
  return [
    {
      name: `plan of ${steps.length} Yandex resources`,
      value: started() - before,
      unit: 'processes of yc',
      atMost: { value: Object.keys(RESOURCES).length + PARENTS + GETS },
      note: `${round(ms / 1000, 1)} s`,
    },
  ];
}

export function playbook(mostOfAKind = Number.POSITIVE_INFINITY) {
  const workflow = Object.entries(RESOURCES).flatMap(([kind, [length, inputOf]]) =>
    Array.from({ length: Math.min(length, mostOfAKind) }, (_, at) => {
      const step = `${kind.replace('.', '_')}_${at}`;
      return { step, action: `yandex.${kind}.ensure`, input: inputOf(step.replaceAll('_', '-'), at) };
    }),
  );
  const defaults = {
    provider: 'yandex',
    stack: 'bench',
    reconcile: 'enforce',
    auth: { type: 'yc_profile' },
    settings: { folder_id: FOLDER },
    identity: { project: 'acme', owner: 'platform' },
  };
  return JSON.stringify({ apiVersion: 'infra/v1', metadata: { name: 'bench' }, defaults, workflow });
}
