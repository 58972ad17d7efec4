import { ACCOUNT, ORG } from '../cloud/google.ts';
import type { Step } from '../cloud/playbooks.ts';
import { openRealisticCloud, type RealisticCloud } from '../cloud/realistic.ts';

export const P = 'projects/acme-shop';
export const MINUTE = 60_000;

/** The realistic cloud with the project of a shop, which has billing and only these APIs. */
export function openRealisticShop(apis: readonly string[], knobs = {}) {
  const services = apis.map((name) => `${name}.googleapis.com`);
  const project = { projectId: 'acme-shop', parent: ORG, services, billingAccountName: ACCOUNT };
  return openRealisticCloud({ knobs, seed: { projects: [project] } });
}

export const writeShop = (cloud: RealisticCloud, ...steps: Step[]) =>
  cloud.write({ defaults: { stack: 'shop' }, steps });
