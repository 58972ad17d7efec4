import { expect } from 'vitest';
import { type Cloud, ORG, stepAt } from '../cloud/google.ts';
import { google, project, type Step } from '../cloud/playbooks.ts';
import { applySteps, openProject, PROJECT } from '../cloud/resources.ts';

const CODES = ['EDIT_NOT_SENT', 'PROTECTION_UNCHANGED'];
export const topic = (fields = {}, tool = {}) =>
  google('it', 'pubsub.topics.ensure', { name: `${PROJECT}/topics/audit`, ...fields }, tool);
export const service = (containers: readonly object[], path = 'template.containers.image') =>
  google(
    'it',
    'run.services.ensure',
    { name: `${PROJECT}/locations/us-west2/services/web`, template: { containers } },
    { create_only: [path] },
  );
export const app = (image: string, more = {}) => ({ name: 'app', image, ports: [{ containerPort: 80 }], ...more });
export const data = (input = {}, tool = {}) => project('it', { project_id: 'acme-data', parent: ORG, ...input }, tool);

export async function edited(before: readonly Step[], after: readonly Step[]): Promise<Cloud> {
  const cloud = await openProject();
  await applySteps(cloud, before);
  expect(await named(cloud)).toEqual([]);
  cloud.write({ steps: after, defaults: { stack: 'prod', poll: { interval_ms: 1 } } });
  return cloud;
}

export async function named(cloud: Cloud) {
  return stepAt((await cloud.plan()).plan, 'it').diagnostics.filter(({ code }) => CODES.includes(code));
}
