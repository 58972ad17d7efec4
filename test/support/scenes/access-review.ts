import { type Cloud, codesOf } from '../cloud/google.ts';
import { BO, BROWSER, one } from './authority.ts';

export const ORG_ADMIN = 'roles/resourcemanager.organizationAdmin';
export const CUSTOM = 'projects/acme-logs/roles/keeper';
export const browser = one('browser', BROWSER, BO);
type Steps = Awaited<ReturnType<Cloud['plan']>>['plan']['steps'];

/** The codes of each blocked step. */
export const blocks = ({ steps }: { readonly steps: Steps }) =>
  steps.filter(({ change }) => change === 'blocked').flatMap(({ diagnostics }) => codesOf(diagnostics));

export async function applyAccess(cloud: Cloud, steps: Parameters<Cloud['declare']>[0], ...flags: readonly string[]) {
  cloud.declare(steps);
  await cloud.applied(...flags);
}

export async function blocksOf(cloud: Cloud, steps: Parameters<Cloud['declare']>[0], ...flags: readonly string[]) {
  cloud.declare(steps);
  return blocks((await cloud.plan(...flags)).plan);
}
