import { openStacks, type Stacks } from '../cloud/stacks.ts';

export const LOG = '.infra/eventlog.jsonl';

export const NEEDS = `stacks:
  base: { playbooks: [base.yaml] }
  app: { playbooks: [app.yaml], needs: { shared: base } }
  "pr-*": { playbooks: [app.yaml], needs: { shared: base }, ephemeral: true }
`;

export const topicNamed = (step: string, name: string, input: object = {}, keys: object = {}) => ({
  step,
  action: 'google.pubsub.topics.ensure',
  input: { name: `projects/acme-dev/topics/${name}`, ...input },
  ...keys,
});

export const EVENTS = topicNamed('events', 'events');
export const OUTPUTS = { topic: '{{ steps.events.resource.name }}', team: 'blue' };

/** Its name and its topic both come from the needed stack. */
export const SUBSCRIPTION = {
  step: 'inbox',
  action: 'google.pubsub.subscriptions.ensure',
  input: {
    name: 'projects/acme-dev/subscriptions/{{ infra.stack }}-{{ needs.shared.outputs.team }}',
    topic: '{{ needs.shared.outputs.topic }}',
  },
};

export function writeBase(stacks: Stacks, outputs: object = OUTPUTS, steps: readonly object[] = [EVENTS]): void {
  stacks.writeWorkflow(steps, { outputs }, 'base.yaml');
}

/** `base` has a topic, and `app` a subscription to it. The stacks in `applied` are applied. */
export async function openNeeds(...applied: readonly string[]): Promise<Stacks> {
  const stacks = await openStacks();
  stacks.cloud.writeText('infra.yaml', NEEDS);
  writeBase(stacks);
  stacks.writeWorkflow([SUBSCRIPTION]);
  for (const stack of applied) await stacks.confirmFlat(`apply --stack ${stack}`);
  return stacks;
}

/** The outputs in the newest row that publishes any. */
export function published({ cloud }: Stacks): unknown {
  const rows = cloud.readText(LOG).trimEnd().split('\n');
  return rows.map((row) => JSON.parse(row)).findLast(({ type }) => type === 'stack.outputs')?.outputs;
}
