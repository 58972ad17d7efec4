import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { compare } from './measure.mjs';
import { NO_SLOWER } from './report.mjs';

const USES = 1000;
const LOOP = 'loop: { in: "{{ workload.projects }}", iterator: project }';

/** Ten topics in each project, from one module and from ten loops. */
export async function modules({ folder, cli }) {
  const projects = Array.from({ length: USES }, (_, index) => `acme-project-${index}`);
  const root = `workload: { projects: [${projects.join(', ')}] }\ndefaults: { stack: bench, reconcile: enforce }`;
  const write = (name, keys, steps) => {
    const workflow = steps.map((step) => `  - { ${step} }\n`).join('');
    writeFileSync(
      join(folder, name),
      `apiVersion: infra/v1\nmetadata: { name: bench }\n${keys}\nworkflow:\n${workflow}`,
    );
  };
  const looped = topics('iter.project').map((step) => `${step}, ${LOOP}`);
  write('loops.yaml', root, looped);
  write('topics.yaml', 'inputs: { project: { type: string } }', topics('workload.project'));
  write('uses.yaml', root, [`step: topics, ${LOOP}, use: ./topics.yaml, with: { project: "{{ iter.project }}" }`]);
  const plan = (file) => [cli, 'plan', file, '--offline', '--no-save', '--format', 'json', '-q'];
  const measured = await compare(plan('uses.yaml'), plan('loops.yaml'), 7, { cwd: folder });
  const name = `offline plan, ${USES} uses of a ten-step module`;
  return [
    { name, unit: 'ms', ...measured, against: 'the same steps from loops', atMost: { ...NO_SLOWER, ratio: 1.3 } },
  ];
}

function topics(project) {
  return Array.from({ length: 10 }, (_, index) => {
    const name = `projects/{{ ${project} }}/topics/topic-${index}`;
    return `step: topic_${index}, action: google.pubsub.topics.ensure, input: { name: "${name}" }`;
  });
}
