import { google, type Step } from '../../support/cloud/playbooks.ts';
import { applySteps, openProject, PROJECT } from '../../support/cloud/resources.ts';
import type { Ended } from '../../support/program/cli-process.ts';

export const linesOf = ({ stdout, stderr }: Ended) => (stderr + stdout).trimEnd().split('\n');
export const digestIn = ({ stdout }: Ended) => /Digest: (\w+)/.exec(stdout)?.[1] ?? '';
export const topic = (id: string, more = {}) =>
  google(id, 'pubsub.topics.ensure', { name: `${PROJECT}/topics/${id}`, ...more });

export function topics(ids: readonly string[]): Step {
  const name = `${PROJECT}/topics/{{ iter.id }}`;
  return { ...google('queues', 'pubsub.topics.ensure', { name }), loop: { in: ids, iterator: 'id' } };
}
export const numbered = (prefix: string, length: number) => Array.from({ length }, (_, index) => `${prefix}${index}`);

export async function edited(before: readonly Step[], after: readonly Step[], defaults = {}) {
  const cloud = await openProject();
  await applySteps(cloud, before);
  cloud.write({ steps: after, defaults: { stack: 'prod', ...defaults } });
  return cloud;
}

export const REFUSAL = {
  kind: 'respond',
  status: 400,
  body: { error: { code: 400, status: 'FAILED_PRECONDITION', message: 'Refused.' } },
} as const;
