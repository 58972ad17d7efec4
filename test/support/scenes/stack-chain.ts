import { type Cloud, ORG } from '../cloud/google.ts';
import { google, yamlText } from '../cloud/playbooks.ts';

export const CHAIN_SEED = {
  projects: [
    { projectId: 'acme-chain', parent: ORG, services: ['pubsub.googleapis.com', 'secretmanager.googleapis.com'] },
  ],
};

/**
 * Writes stacks `s0`, `s1` and so on, each with a topic and its subscription. Each needs a result of the one before, for
 * a label of its topic or for the names of both.
 */
export function writeChain(cloud: Cloud, length: number, through: 'labels' | 'names'): void {
  const stacks = Array.from({ length }, (_, at) => {
    const needed = at === 0 ? 'blue' : `{{ needs.s${at - 1}.outputs.colour }}`;
    const name = through === 'names' ? `s${at}-${needed}` : `s${at}-blue`;
    const topic = `projects/acme-chain/topics/${name}`;
    const workflow = [
      google('topic', 'pubsub.topics.ensure', { name: topic, labels: { colour: needed } }),
      google('feed', 'pubsub.subscriptions.ensure', { name: `projects/acme-chain/subscriptions/${name}`, topic }),
    ];
    const outputs = { colour: '{{ steps.topic.resource.labels.colour }}' };
    const playbook = {
      apiVersion: 'infra/v1',
      metadata: { name: `s${at}` },
      defaults: cloud.defaults,
      workflow,
      outputs,
    };
    cloud.writeText(`s${at}.yaml`, yamlText(playbook));
    return [`s${at}`, { playbooks: [`s${at}.yaml`], needs: at === 0 ? [] : [`s${at - 1}`] }];
  });
  cloud.writeText('infra.yaml', yamlText({ stacks: Object.fromEntries(stacks) }));
}
