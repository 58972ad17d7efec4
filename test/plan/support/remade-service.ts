import { onTestFinished, vi } from 'vitest';
import { openStacks, type Stacks } from '../../support/cloud/stacks.ts';

const PARENT = 'projects/acme-dev/locations/europe-west1';
const template = (tag: string) => ({ containers: [{ image: `acme/web:${tag}` }] });
export const web = (tag = '1') => ({
  step: 'web',
  action: 'google.run.services.ensure',
  input: { name: `${PARENT}/services/web`, template: template(tag) },
});

export const make = ({ cloud }: Stacks) =>
  cloud.outOfBand('POST', `/v2/${PARENT}/services?serviceId=web`, { template: template('1') }, 'run');
export const remove = ({ cloud }: Stacks) => cloud.outOfBand('DELETE', `/v2/${PARENT}/services/web`, undefined, 'run');
export const makeAgain = (stacks: Stacks) => remove(stacks).then(() => make(stacks));

export async function openWeb(before?: (stacks: Stacks) => Promise<unknown>): Promise<Stacks> {
  const stacks = await openStacks();
  await before?.(stacks);
  stacks.writeWorkflow([web()]);
  await stacks.confirmFlat('apply --stack dev');
  return stacks;
}

export async function deletesOf(stacks: Stacks, line: string, code = 0): Promise<number> {
  stacks.cloud.resetRequests();
  await stacks.confirmFlat(line, code);
  return stacks.cloud.writes.filter((request) => request.includes('DELETE')).length;
}

export function skipMinutes(minutes: number): void {
  vi.useFakeTimers({ toFake: ['Date'], now: Date.now() + minutes * 60_000, shouldAdvanceTime: true });
  onTestFinished(() => void vi.useRealTimers());
}
