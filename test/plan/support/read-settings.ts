import type { Cloud } from '../../support/cloud/google.ts';
import { google, grant, type Step } from '../../support/cloud/playbooks.ts';
import { PROJECT, shop } from '../../support/scenes/late-values.ts';

export const NAME = `projects/${PROJECT}/topics/settings`;
export const MEMBER = 'group:web@acme.example';
export const LABELS = { project: PROJECT, role: 'publisher' };
export const SEEN = google('seen', 'pubsub.topics.describe', { name: NAME });
export const READ = {
  project_id: '{{ steps.seen.resource.labels.project }}',
  role: 'roles/pubsub.{{ steps.seen.resource.labels.role | lower }}',
};
export const ACCESS = grant('access', { ...READ, member: MEMBER });

export async function withSettings(...steps: readonly Step[]): Promise<Cloud> {
  const cloud = await shop(SEEN, ...steps);
  await cloud.outOfBand('PUT', `/v1/${NAME}`, { labels: LABELS }, 'pubsub');
  return cloud;
}
