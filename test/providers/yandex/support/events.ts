import type { YcCloud } from '../../../support/cloud/yandex.ts';
import { declareServices, type Steps } from '../../../support/yandex-services/steps.ts';

export const BY_HAND = 'by-hand-77ac01';
export const runLine = (cloud: YcCloud, line: string) => cloud.run(line.split(' '));
export const byHand = (cloud: YcCloud, line: string) => cloud.yc(...line.split(' '));

export async function blockedBy(cloud: YcCloud, steps: Steps): Promise<string> {
  declareServices(cloud, steps);
  const blocked = (await cloud.plan()).plan.steps.filter(({ change }) => change === 'blocked');
  return JSON.stringify(blocked.flatMap(({ diagnostics }) => diagnostics));
}
