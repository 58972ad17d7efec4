import { openStacks, type Stacks } from '../cloud/stacks.ts';
import { topicNamed } from './needs.ts';

export const JOBS = topicNamed('jobs', 'jobs');

/** The stack `old` has applied the steps. Then it has left infra.yaml, and its playbook is gone. */
export async function afterRetiring(steps: readonly object[] = [JOBS]): Promise<Stacks> {
  const stacks = await openStacks();
  const entry = (name: string) => `  ${name}: { playbooks: [${name}.yaml], workload: [envs/dev.yaml] }\n`;
  stacks.cloud.writeText('infra.yaml', `stacks:\n${entry('old')}${entry('rest')}`);
  stacks.writeWorkflow(steps, {}, 'old.yaml');
  stacks.writeWorkflow([topicNamed('rest', 'rest')], {}, 'rest.yaml');
  await stacks.confirmFlat('apply --all');
  stacks.cloud.writeText('infra.yaml', `stacks:\n${entry('rest')}`);
  stacks.cloud.writeText('old.yaml', '');
  return stacks;
}

export const ownedBy = async (stacks: Stacks, stack: string) =>
  (await stacks.cloud.json(`log owned --stack ${stack}`)).owned.length;
