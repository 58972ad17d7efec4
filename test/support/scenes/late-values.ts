import type { PlanDocument } from '../cloud/contract.ts';
import { type Cloud, ORG, openCloudInside } from '../cloud/google.ts';
import { google, grant, type Step } from '../cloud/playbooks.ts';

export const PROJECT = 'acme-shop';
export const RUNNER = `runner@${PROJECT}.iam.gserviceaccount.com`;
export const ROLE = 'roles/pubsub.publisher';
export const URI = 'steps.backend.resource.uri';

export const serviceName = (id: string) => `projects/${PROJECT}/locations/us-west2/services/${id}`;

export function backend(image = 'acme/backend:1', more: object = {}): Step {
  const template = { serviceAccount: RUNNER, containers: [{ image }] };
  return google('backend', 'run.services.ensure', { name: serviceName('backend'), template, ...more });
}

export function proxy(value: string, name = 'BACKEND'): Step {
  const containers = [{ image: 'acme/proxy:1', env: [{ name, value }] }];
  return google('proxy', 'run.services.ensure', { name: serviceName('proxy'), template: { containers } });
}

export const publisher = (member: string, step = 'publishes') =>
  grant(step, { project_id: PROJECT, role: ROLE, member });

/** A project with its APIs and the account `RUNNER`, none of which the playbook owns. */
export async function shop(...steps: readonly Step[]): Promise<Cloud> {
  const services = ['run', 'iam', 'pubsub', 'secretmanager', 'storage'].map((name) => `${name}.googleapis.com`);
  const cloud = await openCloudInside({ seed: { projects: [{ projectId: PROJECT, parent: ORG, services }] } });
  await cloud.outOfBand('POST', `/v1/projects/${PROJECT}/serviceAccounts`, { accountId: 'runner' }, 'iam');
  cloud.write({ steps });
  return cloud;
}

export function changesOf({ steps }: Pick<PlanDocument, 'steps'>): Readonly<Record<string, string>> {
  return Object.fromEntries(steps.map(({ address, change }) => [address, change]));
}

export async function liveService(cloud: Cloud, id: string) {
  const live = await cloud.outOfBand('GET', `/v2/${serviceName(id)}`, undefined, 'run');
  return live as { uri: string; uid: string; template: { containers: { env: { value: string }[] }[] } };
}

export async function liveVariable(cloud: Cloud): Promise<string | undefined> {
  return (await liveService(cloud, 'proxy')).template.containers[0]?.env[0]?.value;
}

/** The cloud refuses each such write until the faults are cleared. */
export function refuse({ emulator }: Cloud, method: string, path: string): void {
  const body = { error: { code: 400, status: 'FAILED_PRECONDITION', message: 'not now' } };
  emulator.addFault({ method, path, action: { kind: 'respond', status: 400, body } });
}

export const TOPIC = `projects/${PROJECT}/topics/events`;
export const topic = (input: object) => google('topic', 'pubsub.topics.ensure', { name: TOPIC, ...input });
