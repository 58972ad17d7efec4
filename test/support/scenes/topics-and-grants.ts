import { google, type Step, yamlText } from '../cloud/playbooks.ts';
import { ensure, openEmptyShop, PROJECT } from './policies.ts';

export const topic = (step: string, input: object = {}) => ensure(step, 'pubsub.topics', input);
export const TOPICS = Array.from({ length: 12 }, (_, at) => topic(`queue${at}`));
export const grant = (step: string, role: string) =>
  google(step, 'iam.bindings.ensure', { resource: `projects/${PROJECT}`, role, member: `group:${step}@acme.example` });

export async function openTwoStacks(steps: readonly Step[]) {
  const cloud = await openEmptyShop();
  for (const stack of ['dev', 'prod']) cloud.writeText(`${stack}.yaml`, `prefix: ${stack}\nteam: web\n`);
  const stacks = { dev: { workload: ['dev.yaml'] }, prod: { workload: ['prod.yaml'] } };
  cloud.writeText('infra.yaml', yamlText({ playbooks: ['playbook.yaml'], stacks }));
  cloud.write({ steps, defaults: { stack: undefined } });
  return cloud;
}

export const ofStack = (step: string, name = step, more = {}) =>
  topic(step, { name: `{{ workload.prefix }}-${name}`, ...more });
