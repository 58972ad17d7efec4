import { expectExit } from '../cloud/google.ts';
import type { YcCloud } from '../cloud/yandex.ts';
import { SETTINGS } from './settings.ts';
import { declareServices, destroy, edited, type Steps } from './steps.ts';

/** Creates the steps' resources, edits them, and destroys them. */
export async function playLife(cloud: YcCloud, steps: Steps, edits: Parameters<typeof edited>[1]): Promise<void> {
  declareServices(cloud, steps);
  await cloud.applied();
  declareServices(cloud, edited(steps, edits));
  // `yc` can't unset a setting of PostgreSQL, so that edit stays open.
  expectExit(await cloud.converge(), steps === SETTINGS ? 2 : 0);
  expectExit(await destroy(cloud), 0);
}
