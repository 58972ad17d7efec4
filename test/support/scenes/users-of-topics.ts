import type { Cloud } from '../cloud/google.ts';
import { google, type Step } from '../cloud/playbooks.ts';
import { PROJECT } from '../cloud/resources.ts';

export const topic = (id: string, tool = {}) =>
  google(id, 'pubsub.topics.ensure', { name: `${PROJECT}/topics/${id}` }, tool);
export const topicUrn = (id: string) => `google:pubsub:topics:${PROJECT}/topics/${id}`;
export const serviceName = (id: string) => `${PROJECT}/locations/europe-west1/services/${id}`;
export const emailOf = (id: string) => `${id}@acme-logs.iam.gserviceaccount.com`;
export const account = (id: string) =>
  google(id, 'iam.serviceAccounts.ensure', { project: 'acme-logs', account_id: id });

export function service(id: string, peer: string, tool = {}, more = {}): Step {
  const containers = [{ image: 'shop/app', args: [`--peer=${peer}`] }];
  return google(id, 'run.services.ensure', { name: serviceName(id), template: { containers, ...more } }, tool);
}

export function declareAfresh(cloud: Cloud, steps: readonly Step[], stack = 'prod'): void {
  cloud.write({ steps, defaults: { stack, poll: { interval_ms: 1 } } });
  cloud.resetRequests();
}

export const deletes = (cloud: Cloud) =>
  cloud.writes.filter((one) => one.startsWith('DELETE')).map((one) => /([\w-]+)(\?.*)?$/.exec(one)?.[1]);
