import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { median, round, run } from './measure.mjs';

const ROUNDS = 21;
const BUILT_IN = ['cloudresourcemanager.folders', { parent: 'organizations/123456789012', display_name: 'team' }];
/** A small API table and a large one. */
const GENERIC = [
  ['pubsub.topics', { name: 'projects/acme-logs/topics/audit', labels: { team: 'sec' } }],
  ['compute.networks', { name: 'projects/acme-net/global/networks/shared', autoCreateSubnetworks: false }],
];

/** What an offline plan of one generic step takes beyond a plan of one folder. */
export async function genericStep({ folder, cli }) {
  const plan = async ([kind, input]) => {
    const workflow = [{ step: 'one', tool: { kind: 'provider', action: `google.${kind}.ensure`, input } }];
    const file = join(folder, 'one-step.yaml');
    writeFileSync(
      file,
      JSON.stringify({ apiVersion: 'infra/v1', kind: 'Playbook', metadata: { name: 'one' }, workflow }),
    );
    return (await run([cli, 'plan', file, '--offline', '--no-save'], { cwd: folder })).ms;
  };
  const figures = [];
  for (const step of GENERIC) {
    const extra = [];
    for (let index = 0; index < ROUNDS; index += 1) extra.push((await plan(step)) - (await plan(BUILT_IN)));
    figures.push({
      name: `offline plan, extra time for ${step[0]}`,
      value: round(median(extra), 1),
      unit: 'ms',
      atMost: { value: 15 },
    });
  }
  return figures;
}
