import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { openStacks, type Stacks } from '../cloud/stacks.ts';

/** A folder without infra.yaml. */
export async function openPlainFolder(): Promise<Stacks> {
  const stacks = await openStacks();
  remove(stacks, 'infra.yaml');
  return stacks;
}

export function remove({ cloud }: Stacks, path: string): void {
  rmSync(join(cloud.folder, path), { recursive: true });
}

/** A topic that has its step's name. */
export function queue(name: string, team = 'web') {
  return {
    step: name,
    action: 'google.pubsub.topics.ensure',
    input: { name: `projects/acme-dev/topics/${name}`, labels: { team } },
  };
}
