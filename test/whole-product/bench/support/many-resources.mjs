import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { withEmulator } from './emulated.mjs';
import { round, run } from './measure.mjs';
import { resourcesIn, seedOfProjects } from './playbooks.mjs';

const PROJECTS = Array.from({ length: 20 }, (_, index) => `bench-project-${index}`);
export const EACH = 20;
export const KINDS = {
  'pubsub.topics': { name: 'projects/$project/topics/$id', labels: { team: 'web' } },
  'secretmanager.secrets': { name: 'projects/$project/secrets/$id', replication: { automatic: {} } },
  'compute.addresses': { name: 'projects/$project/regions/us-east1/addresses/$id', description: 'bench' },
  'artifactregistry.repositories': { name: 'projects/$project/locations/us-east1/repositories/$id', format: 'DOCKER' },
  'cloudkms.keyRings': { name: 'projects/$project/locations/us-east1/keyRings/$id' },
};
const RESOURCES = PROJECTS.length * EACH * Object.keys(KINDS).length;

/** The requests that a plan and a drift check send for 2,000 generic resources that are as declared. */
export async function manyResources({ folder, cli, isOther }) {
  if (isOther) return [];
  return await withEmulator({ folder }, seedOfProjects(PROJECTS), 0, async ({ origin, requests, env }) => {
    writeFileSync(join(folder, 'resources.yaml'), resourcesIn(origin, PROJECTS, EACH, KINDS));
    const infra = async (...args) => {
      const { ms, stdout } = await run([cli, ...args, 'resources.yaml', '--format', 'json', '-q'], {
        cwd: folder,
        env,
      });
      return { ms, result: JSON.parse(stdout), sent: (await requests()).total };
    };
    await infra('apply', '--confirm', (await infra('plan')).result.digest);
    const figureOf = async (verb, unchanged) => {
      const { ms, result, sent } = await infra(verb);
      if (result.summary[unchanged] !== RESOURCES) throw new Error(`${verb} found ${JSON.stringify(result.summary)}`);
      return {
        name: `${verb} of 2,000 generic resources of five kinds in 20 projects`,
        value: sent,
        unit: 'requests',
        atMost: { value: 200 },
        note: `${round(ms / 1000, 1)} s`,
      };
    };
    return [await figureOf('plan', 'none'), await figureOf('drift', 'in_sync')];
  });
}
