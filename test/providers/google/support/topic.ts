import type { Cloud } from '../../../support/cloud/google.ts';
import { google } from '../../../support/cloud/playbooks.ts';
import { PROJECT } from '../../../support/cloud/resources.ts';

export const TOPIC = `${PROJECT}/topics/audit`;
export const topic = (fields = {}) => [google('it', 'pubsub.topics.ensure', { name: TOPIC, ...fields })];
export const declareWithTwoPolls = (cloud: Cloud, steps: ReturnType<typeof topic>) =>
  cloud.write({ steps, defaults: { stack: 'prod', poll: { interval_ms: 1, max_attempts: 2 } } });
export const runPlan = (cloud: Cloud, ...flags: string[]) => cloud.run(['plan', 'playbook.yaml', ...flags]);
