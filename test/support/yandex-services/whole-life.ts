import { expectExit } from '../cloud/google.ts';
import type { YcCloud } from '../cloud/yandex.ts';
import { declareServices, destroy, edited, type Steps } from './steps.ts';

/** Creates the steps' resources, edits them, and destroys them. */
export async function playLife(
  cloud: YcCloud,
  steps: Steps,
  edits: Parameters<typeof edited>[1],
  exitOfEdit: number,
): Promise<void> {
  declareServices(cloud, steps);
  await cloud.applied();
  declareServices(cloud, edited(steps, edits));
  expectExit(await cloud.converge(), exitOfEdit);
  expectExit(await destroy(cloud), 0);
}
