import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { withEmulator } from './emulated.mjs';
import { round, run } from './measure.mjs';
import { resourcesIn, seedOfProjects } from './playbooks.mjs';

const PROJECTS = Array.from({ length: 20 }, (_, index) => `bench-project-${index}`);
const MOST_MB = 500;

export const topicsNamed = (prefix) => ({ 'pubsub.topics': { name: `projects/$project/topics/${prefix}-$id` } });

/** One loop's 5,000 topics get new names, so `--prune` deletes 5,000 topics that each wait for 5,000 creates. */
export function rename({ folder, cli }, each = 250) {
  const count = PROJECTS.length * each;
  return withEmulator({ folder }, seedOfProjects(PROJECTS), 0, async ({ origin, env }) => {
    const infra = (...words) =>
      run([cli, ...words, 'topics.yaml', '--prune', '--format', 'json', '-q'], { cwd: folder, env });
    const converge = async (prefix) => {
      writeFileSync(join(folder, 'topics.yaml'), resourcesIn(origin, PROJECTS, each, topicsNamed(prefix)));
      const plan = await infra('plan');
      return { plan, apply: await infra('apply', '--confirm', JSON.parse(plan.stdout).digest) };
    };
    await converge('old');
    const { plan, apply } = await converge('new');
    const { summary } = JSON.parse(apply.stdout);
    if (summary.changed !== count || summary.deleted !== count)
      throw new Error(`the apply ended with ${JSON.stringify(summary)}`);
    const figureOf = (name, { ms, memory }) => ({ name, value: round(ms / 1000, 1), unit: 's', memory });
    return [
      { ...figureOf(`plan that renames ${count} topics with --prune`, plan), atMost: { memory: MOST_MB } },
      figureOf('its apply', apply),
    ];
  });
}
