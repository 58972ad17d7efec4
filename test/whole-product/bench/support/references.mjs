import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { median, peakOfAll, round, run } from './measure.mjs';

const STEPS = 10_000;
const ROUNDS = 5;
const DEFAULTS = 'project: acme-shop, region: europe-west1, stack: bench, reconcile: enforce';

/** Four steps, two of which refer to another one. */
const groupOf = (id) => [
  [`net_${id}`, 'compute.networks', `name: app-${id}, autoCreateSubnetworks: false`],
  [
    `subnet_${id}`,
    'compute.subnetworks',
    `name: app-${id}, network: "{{ steps.net_${id}.resource.selfLink }}", ipCidrRange: 10.0.0.0/24`,
  ],
  [`topic_${id}`, 'pubsub.topics', `name: app-${id}`],
  [`reader_${id}`, 'pubsub.subscriptions', `name: app-${id}, topic: "{{ steps.topic_${id}.resource.name }}"`],
];

function playbookText() {
  const steps = Array.from({ length: STEPS / 4 }, (_, id) => groupOf(id))
    .flat()
    .map(([step, kind, input]) => `  - step: ${step}\n    action: google.${kind}.ensure\n    input: { ${input} }\n`);
  return `apiVersion: infra/v1\nmetadata: { name: references }\ndefaults: { ${DEFAULTS} }\nworkflow:\n${steps.join('')}`;
}

/** Each reference has a step of its own, so no result is worked out for two of them. */
export async function references({ folder, cli }) {
  writeFileSync(join(folder, 'playbook.yaml'), playbookText());
  const plan = [cli, 'plan', 'playbook.yaml', '--offline', '--no-save', '--format', 'json', '-q'];
  const runs = [];
  while (runs.length < ROUNDS) runs.push(await run(plan, { cwd: folder }));
  const { steps } = JSON.parse(runs[0].stdout);
  if (steps.length !== STEPS) throw new Error(`the plan has ${steps.length} steps`);
  return [
    {
      name: `offline plan, ${STEPS} steps with ${STEPS / 2} references`,
      value: round(median(runs.map(({ ms }) => ms)), 0),
      unit: 'ms',
      memory: peakOfAll(runs),
      atMost: { ofOther: 1.15 },
    },
  ];
}
