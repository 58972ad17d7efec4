import { stringify } from 'yaml';
import { PROJECT } from '../kinds/google-kind.ts';
import { FOLDER_ID } from '../kinds/yandex.ts';

/** The needed stack. The names of its things end in `prod`. */
export const BASE = 'prod';
export const DEPENDANTS = ['dev', 'pr1'] as const;

/** The team's playbooks and configuration. */
export interface Repository {
  readonly cloud: 'google' | 'yandex';
  /** The number of the topic or network that the needed stack shares. A new number is a new resource. */
  generation: number;
  /** An output that no step decides. */
  team: string;
  /** The dependants have a subscription to the topic, or a subnet in the network. */
  hasUsers: boolean;
  hasOutputs: boolean;
}

export const ACCESS = {
  google: { auth: { type: 'bearer', token_env: 'INFRA_SIMULATED_TOKEN' } },
  yandex: {
    auth: { type: 'yc_profile' },
    settings: { folder_id: FOLDER_ID },
    identity: { project: 'acme', owner: 'team' },
  },
};

const STACK = '{{ infra.stack }}';
const output = (name: string) => `{{ needs.base.outputs.${name} }}`;

function holder({ cloud }: Repository, step: string, name: string, labels: object) {
  return cloud === 'google'
    ? { step, action: 'google.pubsub.topics.ensure', input: { name: `${PROJECT}/topics/${name}`, labels } }
    : { step, action: 'yandex.vpc.network.ensure', input: { name, labels } };
}

/** It can't move to another source, so each generation has its own. Until that is known, `--all` defers the stack. */
function user({ cloud }: Repository) {
  const head = { step: 'user', loop: { in: [output('generation')], iterator: 'of' } };
  const [name, labels] = [`user{{ iter.of }}${STACK}`, { team: output('team') }];
  if (cloud === 'google') {
    const input = { name: `${PROJECT}/subscriptions/${name}`, topic: output('source'), labels };
    return { ...head, action: 'google.pubsub.subscriptions.ensure', input };
  }
  const ipv4_cidr = '10.{{ iter.of }}.{{ 1 if infra.ephemeral else 2 }}.0/24';
  const input = { name, zone_id: 'ru-central1-a', ipv4_cidr, network_id: output('source'), labels };
  return { ...head, action: 'yandex.vpc.subnet.ensure', input };
}

export function textsOf(repository: Repository): Record<string, string> {
  const { cloud, generation, team, hasUsers, hasOutputs } = repository;
  const defaults = { reconcile: 'enforce', ...ACCESS[cloud] };
  const textOf = (name: string, body: object) =>
    stringify({ apiVersion: 'infra/v1', metadata: { name }, defaults, ...body });
  const step = `shared${generation}`;
  const outputs = {
    source: `{{ steps.${step}.resource.${cloud === 'google' ? 'name' : 'id'} }}`,
    generation: `{{ steps.${step}.resource.labels.generation }}`,
    team,
  };
  const shared = holder(repository, step, `${step}${BASE}`, { generation: String(generation) });
  const own = holder(repository, 'own', `own0${STACK}`, { team: output('team'), generation: output('generation') });
  const dependant = { playbooks: ['app.yaml'], needs: { base: BASE } };
  const stacks = { [BASE]: { playbooks: ['base.yaml'] }, dev: dependant, 'pr*': { ...dependant, ephemeral: true } };
  return {
    'infra.yaml': stringify({ stacks }, { aliasDuplicateObjects: false }),
    'base.yaml': textOf('base', { workflow: [shared], ...(hasOutputs && { outputs }) }),
    'app.yaml': textOf('app', { workflow: [own, ...(hasUsers ? [user(repository)] : [])] }),
  };
}
