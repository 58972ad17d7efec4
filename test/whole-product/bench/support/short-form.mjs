import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { median, peakOfAll, round, run } from './measure.mjs';

const STEPS = 10_000;
const ROUNDS = 5;
const PROJECT = 'projects/acme-shop';
const KEYS = 'project: acme-shop, region: europe-west1, zone: europe-west1-b';

/** Five steps, each with its action, its short input and its long input. */
const groupOf = (id) => [
  [
    'compute.networks',
    `name: ${id}, autoCreateSubnetworks: false`,
    `name: ${PROJECT}/global/networks/${id}, autoCreateSubnetworks: false`,
  ],
  [
    'compute.subnetworks',
    `name: ${id}, network: ${id}, ipCidrRange: 10.0.0.0/24`,
    `name: ${PROJECT}/regions/europe-west1/subnetworks/${id}, network: ${PROJECT}/global/networks/${id}, ipCidrRange: 10.0.0.0/24`,
  ],
  ['compute.disks', `name: ${id}, sizeGb: 10`, `name: ${PROJECT}/zones/europe-west1-b/disks/${id}, sizeGb: 10`],
  ['pubsub.topics', `name: ${id}`, `name: ${PROJECT}/topics/${id}`],
  [
    'pubsub.subscriptions',
    `name: ${id}, topic: ${id}`,
    `name: ${PROJECT}/subscriptions/${id}, topic: ${PROJECT}/topics/${id}`,
  ],
];

function playbookOf(isShort) {
  const steps = Array.from({ length: STEPS / 5 }, (_, index) => groupOf(`app-${index}`))
    .flat()
    .map(
      ([kind, short, long], index) =>
        `  - step: step_${index}\n    action: google.${kind}.ensure\n    input: { ${isShort ? short : long} }\n`,
    );
  const defaults = [...(isShort ? [KEYS] : []), 'stack: bench, reconcile: enforce'].join(', ');
  return `apiVersion: infra/v1\nmetadata: { name: short-form }\ndefaults: { ${defaults} }\nworkflow:\n${steps.join('')}`;
}

/** Short names must cost no time: the `--against` checkout plans the same steps with full names. */
export async function shortForm({ folder, cli, isOther }) {
  writeFileSync(join(folder, 'playbook.yaml'), playbookOf(!isOther));
  const plan = [cli, 'plan', 'playbook.yaml', '--offline', '--no-save', '--format', 'json', '-q'];
  const runs = [];
  while (runs.length < ROUNDS) runs.push(await run(plan, { cwd: folder }));
  const { steps } = JSON.parse(runs[0].stdout);
  if (steps.length !== STEPS) throw new Error(`the plan has ${steps.length} steps`);
  return [
    {
      name: `offline plan, ${STEPS} short steps`,
      value: round(median(runs.map(({ ms }) => ms)), 0),
      unit: 'ms',
      memory: peakOfAll(runs),
      note: isOther ? 'with full names' : undefined,
      atMost: { ofOther: 1 },
    },
  ];
}
