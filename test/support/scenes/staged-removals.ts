import { type Cloud, ORG, openCloudInside } from '../cloud/google.ts';
import type { Step } from '../cloud/playbooks.ts';
import { applySteps } from '../cloud/resources.ts';

export async function openInStages(...stages: readonly (readonly Step[])[]): Promise<Cloud> {
  const seed = {
    organizations: [{ id: '123456789012', displayName: 'acme.example' }],
    projects: [{ projectId: 'acme-logs', parent: ORG }],
  };
  const cloud = await openCloudInside({ knobs: { strictWorkloads: true }, seed });
  for (const steps of stages) await applySteps(cloud, steps);
  cloud.resetRequests();
  return cloud;
}

export function declareOrNothing(cloud: Cloud, steps: readonly Step[]): void {
  cloud.write({ steps: [...steps, { step: 'end' }], defaults: { stack: 'prod', poll: { interval_ms: 1 } } });
}

export async function destroy(cloud: Cloud, ...flags: readonly string[]) {
  const words = ['destroy', 'playbook.yaml', '--format', 'json', ...flags];
  return await cloud.run([...words, '--confirm', JSON.parse((await cloud.run(words)).stdout).digest]);
}

export async function cleanUp(cloud: Cloud) {
  declareOrNothing(cloud, []);
  await cloud.run(['orphans', 'playbook.yaml', '--stack', 'prod', '--plan-destroy', 'clean-up.yaml']);
  cloud.writeText('playbook.yaml', cloud.readText('clean-up.yaml'));
  return await cloud.converge();
}

export async function prune(cloud: Cloud, steps: readonly Step[] = []) {
  declareOrNothing(cloud, steps);
  return await cloud.converge('--prune');
}

export function destroyPruned(cloud: Cloud) {
  declareOrNothing(cloud, []);
  return destroy(cloud, '--prune');
}

export const writesOf = ({ writes }: Cloud) => writes.map((write) => write.replace(/ .*\//, ' '));
export const owned = async (cloud: Cloud) => (await cloud.json('log', 'owned')).owned;
