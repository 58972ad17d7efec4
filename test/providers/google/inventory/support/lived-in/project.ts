// A project as the console, gcloud and Google's own services leave it. Names, labels and descriptions follow Google's
// guides and the API responses that GoogleCloudPlatform/gcpdiag has recorded. Nothing here imports infra's rules.
import type { EmulatorSeed } from '../../../../../../src/emulator/google/options.ts';
import type { Json, JsonObject } from '../../../../../../src/emulator/json.ts';

export const ID = 'acme-shop';
export const NUMBER = '418273645501';
export const PROJECT = `projects/${ID}`;
export const LOCATION = `${PROJECT}/locations/us-central1`;
export const REGION = 'regions/us-central1';
export const ZONE = 'zones/us-central1-a';
export const DEFAULT_ACCOUNT = `${NUMBER}-compute@developer.gserviceaccount.com`;

export const link = (path: string) => `https://www.googleapis.com/compute/v1/${PROJECT}/${path}`;
export const NETWORK = link('global/networks/default');

/** Who made a resource. A `safeguard` is a default of Google's on which the project's safety depends. */
export type Maker = 'person' | 'safeguard' | 'default' | 'manager' | 'data';

export class Project {
  /** By `//service/name`. */
  readonly resources = new Map<string, { readonly maker: Maker; body: JsonObject }>();
  readonly #bindings = new Map<string, JsonObject[]>();

  add(maker: Maker, service: string, name: string, body: JsonObject = {}): void {
    this.resources.set(`//${service}/${name}`, { maker, body: { name, ...body } });
  }

  /** For the APIs whose `name` is only the id. */
  addShort(maker: Maker, service: string, name: string, body: JsonObject = {}): void {
    this.add(maker, service, name, { name: name.replace(/.*\//, ''), ...body });
  }

  /** Returns the resource's link. */
  compute(maker: Maker, path: string, body: JsonObject = {}): string {
    this.addShort(maker, 'compute', `${PROJECT}/${path}`, { selfLink: link(path), ...body });
    return link(path);
  }

  firewall(maker: Maker, name: string, source: string, body: JsonObject = {}): void {
    const allowed = 'denied' in body ? undefined : [{ IPProtocol: 'tcp' }];
    const usual = { network: NETWORK, direction: 'INGRESS', priority: 1000, logConfig: { enable: false } };
    this.compute(maker, `global/firewalls/${name}`, { ...usual, sourceRanges: [source], allowed, ...body });
  }

  /** A machine with its boot disk. */
  machine(maker: Maker, name: string, body: JsonObject = {}): string {
    const path = `${ZONE}/instances/${name}`;
    const disk = { sizeGb: '20', status: 'READY', users: [link(path)], labels: body['labels'] };
    const source = this.compute(maker === 'person' ? 'safeguard' : maker, `${ZONE}/disks/${name}`, disk);
    return this.compute(maker, path, {
      status: 'RUNNING',
      machineType: link(`${ZONE}/machineTypes/e2-medium`),
      disks: [{ boot: true, autoDelete: true, source, deviceName: name, index: 0, mode: 'READ_WRITE' }],
      networkInterfaces: [{ name: 'nic0', network: NETWORK, networkIP: '10.128.0.2' }],
      ...body,
    });
  }

  bucket(maker: Maker, name: string, body: JsonObject = {}): void {
    const usual = { projectNumber: NUMBER, location: 'US', storageClass: 'STANDARD' };
    this.addShort(maker, 'storage', `b/${name}`, { ...usual, ...body });
    this.grant(`//storage/b/${name}`, 'roles/storage.legacyBucketOwner', `projectOwner:${ID}`);
  }

  /** Google rotates an account's own key. */
  account(maker: Maker, email: string, day: number): void {
    const name = `${PROJECT}/serviceAccounts/${email}`;
    this.add(maker, 'iam', name, { email, projectId: ID });
    this.add('default', 'iam', `${name}/keys/5f1c0de${day}`, { keyType: 'SYSTEM_MANAGED' });
  }

  grant(resource: string, role: string, member: string): void {
    this.#bindings.set(resource, [...(this.#bindings.get(resource) ?? []), { role, members: [member] }]);
  }

  /** Sets a field, by its dotted path, of the resource whose name has this ending. */
  set(ending: string, path: string, value: Json): void {
    const [, resource] = [...this.resources].find(([key]) => key.endsWith(ending)) ?? [];
    if (resource === undefined) throw new Error(`the project has no ${ending}`);
    resource.body = withField(resource.body, path.split('.'), value);
  }

  /** Only the APIs that have a resource are on. */
  get seed(): EmulatorSeed {
    const services = new Set([...this.resources.keys()].map((key) => `${key.split('/')[2]}.googleapis.com`));
    return {
      projects: [{ projectId: ID, number: NUMBER, defaultApis: true, services: [...services] }],
      resources: Object.fromEntries([...this.resources].map(([key, { body }]) => [key, body])),
      policies: [...this.#bindings].map(([resource, bindings]) => ({ resource, policy: { bindings } })),
    };
  }
}

function withField(body: JsonObject, [key = '', ...rest]: readonly string[], value: Json): JsonObject {
  return { ...body, [key]: rest.length === 0 ? value : withField((body[key] ?? {}) as JsonObject, rest, value) };
}
