import type { Cloud } from '../cloud/google.ts';
import { google, grant, type Step } from '../cloud/playbooks.ts';
import { PROJECT } from '../cloud/resources.ts';

export const SERVICE = `${PROJECT}/locations/europe-west1/services/app`;
export const EMAIL = 'app-run@acme-logs.iam.gserviceaccount.com';
const FREE = { protect: false };
const account = (id = 'app-run') => google(id, 'iam.serviceAccounts.ensure', { project: 'acme-logs', account_id: id });
export const role = (name: string, member = `serviceAccount:${EMAIL}`) =>
  grant(name, { project_id: 'acme-logs', role: `roles/${name}`, member });
export const secret = (id: string) =>
  google(
    id,
    'secretmanager.secrets.ensure',
    { name: `${PROJECT}/secrets/${id}`, replication: { automatic: {} } },
    FREE,
  );
const version = (id: string) =>
  google(`${id}_value`, 'secretmanager.secrets.versions.ensure', { secret: `${PROJECT}/secrets/${id}`, generate: {} });
export const topic = google('topic', 'pubsub.topics.ensure', { name: `${PROJECT}/topics/unrelated` });

/** It has no `depends_on`, so its fact has none either, like those of early releases. */
export function service(reads: string, tool = {}, more = {}, fields = {}): Step {
  const env = [{ name: 'KEY', valueSource: { secretKeyRef: { secret: reads, version: 'latest' } } }];
  const template = { serviceAccount: EMAIL, containers: [{ name: 'app', image: 'shop/app', env }], ...more };
  return google('app', 'run.services.ensure', { name: SERVICE, template, ...fields }, tool);
}

export const STAYING = [account(), secret('new'), version('new'), role('editor')];
export const NEEDED = [secret('old'), version('old'), role('viewer')];
export const UNRELATED = [topic, role('browser', 'user:ann@acme.example')];
export const PINS_OLD = {
  traffic: [{ type: 'TRAFFIC_TARGET_ALLOCATION_TYPE_REVISION', revision: 'app-old', percent: 100 }],
};

export function declareAfresh(cloud: Cloud, ...steps: Step[]): void {
  cloud.write({ steps, defaults: { stack: 'prod', poll: { interval_ms: 1, max_attempts: 20 } } });
  cloud.resetRequests();
}

export function refuseOnce(cloud: Cloud, method: string, path: string): void {
  const body = { error: { code: 400, status: 'INVALID_ARGUMENT', message: 'no' } };
  cloud.emulator.addFault({ method, path, nth: 1, action: { kind: 'respond', status: 400, body } });
}

export const liveNames = (cloud: Cloud) => Object.keys(cloud.state.resources).join(' ');

/** The last part of each URN that the plan would really delete. */
export function deletedBy({ plan }: Awaited<ReturnType<Cloud['plan']>>): string[] {
  const deletions = plan.steps.filter(({ change, held }) => change === 'delete' && !held);
  return deletions.map(({ urn }) => urn?.split('/').at(-1) ?? '').sort();
}
