import type { GoogleEmulatorOptions } from '../../../src/emulator/google/server.ts';
import { type Cloud, openCloudInside } from '../cloud/google.ts';
import { ensureBuilt, expectExit } from '../program/cli-process.ts';
import { FOUNDATION_SEED, foundationPlaybook } from './foundation.ts';

export interface FoundationOptions extends GoogleEmulatorOptions {
  readonly playbook?: (url: string) => string;
}

/** The foundation's organisation, whose operations need a poll, and foundation.yaml. `start` needs no further build. */
export async function openFoundation({
  playbook = foundationPlaybook,
  ...options
}: FoundationOptions = {}): Promise<Cloud> {
  await ensureBuilt();
  const cloud = await openCloudInside({ seed: FOUNDATION_SEED, ...options });
  cloud.writeText('foundation.yaml', playbook(cloud.emulator.url));
  return cloud;
}

/** Stores a plan, forgets its requests, and returns its digest. */
export async function storePlan(cloud: Cloud, file = 'foundation.yaml'): Promise<string> {
  const planned = await cloud.planOf(file);
  expectExit(planned, 0);
  cloud.resetRequests();
  return planned.plan.digest ?? '';
}
