import type { Cloud } from '../cloud/google.ts';
import { google, type Step } from '../cloud/playbooks.ts';
import { PROJECT } from '../cloud/resources.ts';

export const topic = (id: string, needs: string[] = [], labels = {}): Step => ({
  ...google(id, 'pubsub.topics.ensure', { name: `${PROJECT}/topics/${id}-topic`, labels }),
  depends_on: needs,
});
export const write = (cloud: Cloud, ...steps: Step[]) => cloud.write({ defaults: { stack: 'shop' }, steps });
