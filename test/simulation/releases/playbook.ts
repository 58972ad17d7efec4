import { stringify } from 'yaml';
import { PROJECT } from '../kinds/google-kind.ts';
import { ACCESS } from '../needs/playbooks.ts';

/** What the team has written. */
export interface Release {
  readonly cloud: 'google' | 'yandex';
  /** Of the image, the migration's token and the labels. */
  version: number;
  /** A new number is a new cache or disk. */
  generation: number;
  timeout: string;
}

export interface Step {
  /** Also the name of its thing. */
  readonly step: string;
  readonly action: string;
  readonly input: object;
  readonly depends_on?: readonly string[];
  readonly until?: string;
}

export const GATE = 'gate0dev';
export const JOB = 'migrate0dev';
export const storeOf = ({ generation }: Release) => `store${generation}dev`;

export function stepsOf(release: Release): Step[] {
  const store = storeOf(release);
  const labels = { version: `v${release.version}` };
  const at = `${PROJECT}/locations/europe-west1`;
  const template = { containers: [{ image: `shop/app:${labels.version}` }] };
  const plain = (step: string, input = {}): Step =>
    release.cloud === 'google'
      ? { step, action: 'google.pubsub.topics.ensure', input: { name: `${PROJECT}/topics/${step}`, ...input } }
      : { step, action: 'yandex.vpc.network.ensure', input: { name: step, ...input } };
  const common = [
    { ...plain(GATE), until: "{{ resource.labels.open == 'yes' }}" },
    { ...plain('user0dev', { labels }), depends_on: [GATE, store] },
  ];
  if (release.cloud === 'yandex') {
    const input = { name: store, zone_id: 'ru-central1-a', size_gib: 10, blank: true };
    return [{ step: store, action: 'yandex.compute.disk.ensure', input }, ...common];
  }
  return [
    {
      step: store,
      action: 'google.redis.instances.ensure',
      input: { name: `${at}/instances/${store}`, tier: 'BASIC', memorySizeGb: 1 },
    },
    {
      step: JOB,
      action: 'google.run.jobs.ensure',
      input: { name: `${at}/jobs/${JOB}`, labels, runExecutionToken: labels.version, template: { template } },
    },
    {
      step: 'web0dev',
      action: 'google.run.services.ensure',
      input: { name: `${at}/services/web0dev`, labels, template },
      depends_on: [JOB],
    },
    ...common,
  ];
}

export function textOf(release: Release): string {
  const defaults = { reconcile: 'enforce', ...ACCESS[release.cloud] };
  const workflow = stepsOf(release).map((step) => ({ ...step, timeout: release.timeout }));
  const playbook = { apiVersion: 'infra/v1', metadata: { name: 'app' }, defaults, workflow };
  return stringify(playbook, { aliasDuplicateObjects: false });
}
