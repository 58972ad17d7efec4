import { openStacks, type Stacks } from '../../support/cloud/stacks.ts';

export const NAME = 'acme-files';
export const PATH = `/storage/v1/b/${NAME}`;

export async function openStack(stack: string, steps: readonly object[]): Promise<Stacks> {
  const stacks = await openStacks();
  stacks.writeWorkflow(steps);
  await stacks.confirmFlat(`apply --stack ${stack}`);
  return stacks;
}
