import { type Cloud, ORG, openCloudInside, type Planned, SEED } from '../cloud/google.ts';
import { google, type Step } from '../cloud/playbooks.ts';
import { applySteps, PROJECT } from '../cloud/resources.ts';

export async function openStrictProjectWith(steps: readonly Step[], elapsed = () => 0): Promise<Cloud> {
  const cloud = await openCloudInside({
    seed: { ...SEED, projects: [{ projectId: 'acme-logs', parent: ORG }] },
    knobs: { strictWorkloads: true },
    clock: { now: () => Date.now() + elapsed(), sleep: async () => {} },
  });
  await applySteps(cloud, steps);
  return cloud;
}

export function declareAfresh(cloud: Cloud, steps: readonly Step[]): Cloud {
  cloud.write({ steps, defaults: { stack: 'prod', poll: { interval_ms: 1 } } });
  cloud.resetRequests();
  return cloud;
}

export const edited = async (before: readonly Step[], after: readonly Step[]) =>
  declareAfresh(await openStrictProjectWith(before), after);
export const methodsOf = (cloud: Cloud) => cloud.writes.map((write) => write.split(' ')[0]);
export const found = (plan: Planned['plan'], code: string) =>
  plan.steps.flatMap(({ diagnostics }) => diagnostics.filter((one) => one.code === code));

export const network = google('network', 'compute.networks.ensure', { name: `${PROJECT}/global/networks/main` });
