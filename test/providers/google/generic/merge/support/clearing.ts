import { rmSync } from 'node:fs';
import { valueAt } from '../../../../../../src/core/value-paths.ts';
import { type Json, objectOf } from '../../../../../../src/core/values/value.ts';
import { type Cloud, codesOf, expectExit, stepAt } from '../../../../../support/cloud/google.ts';
import { google } from '../../../../../support/cloud/playbooks.ts';
import { applySteps, openProject, PROJECT } from '../../../../../support/cloud/resources.ts';
import { adopt } from '../../../../../support/scenes/watching.ts';

export const CLEAR = { dropped_fields: 'clear' };

const CLUSTER = `${PROJECT}/locations/us-east1-b/clusters/main`;
const GROUP = `${PROJECT}/zones/us-east1-b/instanceGroups/blue`;
const cluster = { name: CLUSTER, initialNodeCount: 1 };

/** A kind's action, the least input of a step, the API's path of that resource, and the steps that it needs. */
function kind(action: string, input: Record<string, Json>, url: string, ...needs: ReturnType<typeof google>[]) {
  return { action, input, url: url.replace('*', String(input['name'])), needs };
}

const ofCompute = (collection: string, input: Record<string, Json> = {}, place = 'global') =>
  kind(`compute.${collection}`, { name: `${PROJECT}/${place}/${collection}/it`, ...input }, '/compute/v1/*');

export const KINDS = {
  firewall: ofCompute('firewalls', { allowed: [{ IPProtocol: 'tcp' }], sourceRanges: ['10.0.0.0/8'] }),
  backend: ofCompute('backendServices', { backends: [{ group: GROUP }] }),
  cdn: ofCompute('backendBuckets', { bucketName: 'site', enableCdn: true }),
  route: ofCompute('routes', {
    network: 'global/networks/default',
    destRange: '10.9.0.0/24',
    nextHopGateway: `${PROJECT}/global/gateways/default-internet-gateway`,
  }),
  subnet: ofCompute('subnetworks', { network: 'global/networks/n', ipCidrRange: '10.1.0.0/24' }, 'regions/us-east1'),
  machine: ofCompute(
    'instances',
    {
      machineType: 'zones/us-east1-b/machineTypes/e2-small',
      disks: [
        { boot: true, initializeParams: { sourceImage: 'projects/debian-cloud/global/images/family/debian-12' } },
      ],
      networkInterfaces: [{ network: 'global/networks/default' }],
    },
    'zones/us-east1-b',
  ),
  bucket: kind('storage.buckets', { name: 'acme-files', project: 'acme-logs', location: 'US' }, '/storage/v1/b/*'),
  repository: kind(
    'artifactregistry.repositories',
    {
      name: `${PROJECT}/locations/us-east1/repositories/images`,
      format: 'DOCKER',
      cleanupPolicies: { old: { id: 'old', action: 'DELETE', condition: { olderThan: '86400s' } } },
    },
    '/v1/*',
  ),
  cluster: kind('container.clusters', cluster, '/v1/*'),
  pool: kind(
    'container.clusters.nodePools',
    { name: `${CLUSTER}/nodePools/work`, initialNodeCount: 1 },
    '/v1/*',
    google('cluster', 'container.clusters.ensure', cluster),
  ),
  sql: kind(
    'sqladmin.instances',
    { name: `${PROJECT}/instances/db`, databaseVersion: 'POSTGRES_15', settings: { tier: 'db-f1-micro' } },
    '/v1/*',
  ),
  service: kind(
    'run.services',
    { name: `${PROJECT}/locations/us-east1/services/web`, template: { containers: [{ image: 'web' }] } },
    '/v2/*',
  ),
  transfer: kind(
    'bigquerydatatransfer.transferConfigs',
    { parent: `${PROJECT}/locations/us`, displayName: 'it', dataSourceId: 'scheduled_query' },
    '',
  ),
  network: ofCompute('networks'),
  share: kind(
    'file.instances',
    { name: `${PROJECT}/locations/us-east1-b/instances/home`, tier: 'BASIC_HDD', networks: [{ network: 'default' }] },
    '/v1/*',
  ),
  workers: kind('cloudbuild.workerPools', { name: `${PROJECT}/locations/us-east1/workerPools/it` }, '/v1/*'),
  subscription: kind(
    'pubsub.subscriptions',
    { name: `${PROJECT}/subscriptions/it`, topic: `${PROJECT}/topics/t` },
    '/v1/*',
    google('topic', 'pubsub.topics.ensure', { name: `${PROJECT}/topics/t` }),
  ),
};

export const codesIn = ({ diagnostics }: { readonly diagnostics: readonly { code: string }[] }) => codesOf(diagnostics);

export const backendWith = (members: object) => ({ backends: [{ group: GROUP, ...members }] });

/** One resource under the step `it`, in a playbook with `dropped_fields: clear`. */
export class Scene {
  readonly cloud: Cloud;
  readonly #kind: (typeof KINDS)[keyof typeof KINDS];

  private constructor(cloud: Cloud, name: keyof typeof KINDS) {
    this.cloud = cloud;
    this.#kind = KINDS[name];
  }

  /** An `adopted` resource was made with `fields` by somebody else. */
  static async open(name: keyof typeof KINDS, fields: object = {}, origin = 'created'): Promise<Scene> {
    const scene = new Scene(await openProject(), name);
    await scene.apply(fields);
    if (origin === 'created') return scene;
    rmSync(scene.cloud.logFile);
    await adopt(scene.cloud);
    return scene;
  }

  #steps(fields: object, keys: object) {
    const { action, input, needs } = this.#kind;
    return [...needs, google('it', `${action}.ensure`, { ...input, ...fields }, { ...keys })];
  }

  edit(fields: object, keys = {}): void {
    this.cloud.declare(this.#steps(fields, keys), { ...CLEAR, poll: { interval_ms: 1, max_attempts: 2 } });
  }

  async plan(fields: object, keys = {}) {
    this.edit(fields, keys);
    return stepAt((await this.cloud.plan()).plan, 'it');
  }

  /** Also checks that the next plan has no change. Returns the bodies of the writes. */
  async apply(fields: object, keys = {}): Promise<readonly unknown[]> {
    const { writes } = await applySteps(this.cloud, this.#steps(fields, keys), CLEAR);
    return writes.map(({ body }) => body);
  }

  /** Applies an edit that stays open. Returns the bodies of the writes. */
  async applyOpen(fields: object): Promise<readonly unknown[]> {
    this.edit(fields);
    this.cloud.resetRequests();
    expectExit(await this.cloud.converge(), 2);
    return this.cloud.emulator.requests.filter(({ method }) => method !== 'GET').map(({ body }) => body);
  }

  async live(path: string): Promise<Json | undefined> {
    return valueAt(objectOf(await this.#call('GET')), path);
  }

  byHand(patch: object, suffix = '', method = 'PATCH'): Promise<unknown> {
    return this.#call(method, patch, suffix);
  }

  /** Google accepts the next update, and does nothing. */
  async ignoreNextUpdate(): Promise<void> {
    const body = { ...objectOf(await this.#call('GET')), kind: 'compute#operation', status: 'DONE' };
    this.cloud.emulator.addFault({
      method: 'PATCH',
      path: '/it',
      times: 1,
      action: { kind: 'respond', status: 200, body },
    });
  }

  #call(method: string, body?: object, suffix = ''): Promise<unknown> {
    const { url, action } = this.#kind;
    return this.cloud.outOfBand(method, url + suffix, body, action.replace(/\..*/, ''));
  }
}
