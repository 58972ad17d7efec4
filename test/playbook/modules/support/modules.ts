import type { Cloud } from '../../../support/cloud/google.ts';
import type { Step } from '../../../support/cloud/playbooks.ts';
import { yamlText } from '../../../support/cloud/playbooks.ts';
import { openProject, PROJECT } from '../../../support/cloud/resources.ts';

export const TEXT = { type: 'string' };

export function topic(step: string, id: string, labels = {}): Step {
  return { step, action: 'google.pubsub.topics.ensure', input: { name: `${PROJECT}/topics/${id}`, labels } };
}

export function use(step: string, given: unknown = { id: step }, more = {}): Step {
  return { step, use: './queue.yaml', with: given, ...more };
}

export const LOOPED = use('queue', { id: '{{ iter.tier }}' }, { loop: { in: ['dev', 'prod'], iterator: 'tier' } });

export const QUEUE = {
  inputs: { id: TEXT, note: { ...TEXT, default: 'none' } },
  workflow: [
    topic('topic', '{{ workload.id }}'),
    topic('dead', '{{ workload.id }}-dead', { note: "{{ workload.note | split('/') | last }}" }),
  ],
  outputs: { topic: '{{ steps.topic.resource.name }}' },
};

export function writeModule(cloud: Cloud, parts: object, file = 'queue.yaml'): void {
  cloud.writeText(file, yamlText({ apiVersion: 'infra/v1', metadata: { name: 'test' }, ...parts }));
}

interface RootKeys {
  readonly defaults?: object;
  readonly [key: string]: unknown;
}

export function writeCaller(cloud: Cloud, workflow: readonly Step[], more: RootKeys = {}): void {
  const defaults = { ...cloud.defaults, stack: 'prod', poll: { interval_ms: 1 }, ...more.defaults };
  writeModule(cloud, { workflow, ...more, defaults }, 'playbook.yaml');
}

/** A project with playbook.yaml, and queue.yaml with these changes. */
export async function openCaller(workflow: readonly Step[], more: RootKeys = {}, module = {}): Promise<Cloud> {
  const cloud = await openProject();
  writeCaller(cloud, workflow, more);
  writeModule(cloud, { ...QUEUE, ...module });
  return cloud;
}

/** One key of each planned step, by address. */
export async function planned(
  cloud: Cloud,
  key: 'change' | 'depends_on' | 'input' | 'stack' | 'urn',
  ...flags: string[]
) {
  const { plan } = await cloud.plan(...flags);
  return Object.fromEntries(plan.steps.map((step) => [step.address, step[key]]));
}
