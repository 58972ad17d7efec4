// A credential on either cloud: the resource that accepts it, the secret that stores it, and a reader that uses it.
import { createHash } from 'node:crypto';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import type { AnyCloud } from '../../../support/cloud/any-cloud.ts';
import { ACCOUNT, type Cloud, ORG, openCloudInside } from '../../../support/cloud/google.ts';
import { FOLDER, type YcCloud } from '../../../support/cloud/yandex.ts';

export type Sort = 'password' | 'key' | 'password from env';

export interface Scene {
  readonly sort: Sort;
  /** `module` is a service or container of the shipped modules, beside their database. */
  readonly reader: 'module' | 'service' | 'job' | 'mount' | 'function' | 'mounting function' | 'container';
}

/** A mistake in the playbook. */
export interface Slips {
  /** The reader names this version, and not the step's result. */
  readonly fixedVersion?: string;
  /** This step keeps the revision before. */
  readonly unrevised?: 'stored' | 'user';
}

/** Passwords are compared by their hashes, and keys by their ids. */
export interface Values {
  readonly accepted: readonly string[];
  readonly stored: string | undefined;
  readonly used: string | undefined;
}

export interface Credential {
  readonly cloud: AnyCloud;
  /** The flags that target a rotation without the reader. */
  readonly targets: readonly string[];
  declare(revision: number, slips?: Slips): void;
  newestVersion(): Promise<string>;
  /** Call it after each command, because a service reads its secret when it is deployed. */
  values(): Promise<Values>;
  /** Refuses the writes of the steps that follow the secret's version, or accepts them again. */
  refuseUsers(isRefused: boolean): void;
  readonly byHand: Readonly<Record<HandEdit, () => Promise<unknown>>>;
}

export type HandEdit =
  'deleteSecret' | 'destroyVersion' | 'disableVersion' | 'addVersion' | 'deleteUser' | 'deleteHolder';

const hash = (text: string) => createHash('sha256').update(text).digest('hex');

const PROJECT = 'projects/acme-shop';
const APIS = 'cloudfunctions compute iam run secretmanager servicenetworking sqladmin'.split(' ');
const STORED = '{{ steps.key.resource.privateKeyData | b64decode }}';

export function openGoogle(): Promise<Cloud> {
  const services = APIS.map((api) => `${api}.googleapis.com`);
  const projects = [{ projectId: 'acme-shop', parent: ORG, billingAccountName: ACCOUNT, services }];
  return openCloudInside({ seed: { projects } });
}

function googleReader(reader: Scene['reader'], version: string): readonly [kind: string, input: object] {
  const named = { secret: 'vault', version };
  const containers = [{ image: 'app:1', env: [{ name: 'PARTNER', valueSource: { secretKeyRef: named } }] }];
  const files = [{ path: 'partner', version }];
  switch (reader) {
    case 'job':
      return ['run.jobs', { template: { template: { containers } } }];
    case 'mount': {
      const mounting = [{ image: 'app:1', volumeMounts: [{ name: 'vault', mountPath: '/vault' }] }];
      const volumes = [{ name: 'vault', secret: { secret: 'vault', items: files } }];
      return ['run.services', { template: { containers: mounting, volumes } }];
    }
    case 'function':
      return [
        'cloudfunctions.functions',
        { serviceConfig: { secretEnvironmentVariables: [{ key: 'PARTNER', ...named }] } },
      ];
    case 'mounting function': {
      const secretVolumes = [{ mountPath: '/vault', secret: 'vault', versions: files }];
      return ['cloudfunctions.functions', { serviceConfig: { secretVolumes } }];
    }
    default:
      return ['run.services', { template: { containers } }];
  }
}

/** The inputs and revisions of the steps `stored` and `user`, which must have one password. */
function passwordSteps(sort: Sort, revision: number, { unrevised }: Slips) {
  const revisionOf = (step: string) => ({ revision: step === unrevised ? revision - 1 : revision });
  const variable = '{{ env.DB_PASSWORD }}';
  return sort === 'password'
    ? { payload: { generate: { length: 32 } }, password: '{{ steps.stored.value }}', stored: { revision }, user: {} }
    : { payload: { data: variable }, password: variable, stored: revisionOf('stored'), user: revisionOf('user') };
}

function googleSteps({ sort, reader }: Scene, revision: number, slips: Slips): readonly object[] {
  if (reader === 'module')
    return [
      { step: 'network', use: 'infra/network' },
      { step: 'db', use: 'infra/postgres', with: { rotation: revision, deletion_protection: false, databases: [] } },
      {
        step: 'app',
        use: 'infra/run-service',
        with: { image: 'app:1', database: '{{ steps.db.outputs.connection }}' },
      },
    ];
  const step = (name: string, kind: string, input: object) => ({ step: name, action: `google.${kind}.ensure`, input });
  const [kind, input] = googleReader(reader, slips.fixedVersion ?? '{{ steps.stored.resource.version }}');
  const vault = step('vault', 'secretmanager.secrets', { name: 'vault', replication: { automatic: {} } });
  const app = step('app', kind, { name: 'app', ...input });
  if (sort === 'key')
    return [
      step('partner', 'iam.serviceAccounts', { name: 'partner' }),
      vault,
      { ...step('key', 'iam.serviceAccounts.keys', { serviceAccount: 'partner' }), revision },
      step('stored', 'secretmanager.secrets.versions', { secret: 'vault', data: STORED }),
      app,
    ];
  const { payload, password, stored, user } = passwordSteps(sort, revision, slips);
  const settings = { edition: 'ENTERPRISE', tier: 'db-custom-1-3840' };
  return [
    step('sql', 'sqladmin.instances', { name: 'main', databaseVersion: 'POSTGRES_16', settings }),
    vault,
    { ...step('stored', 'secretmanager.secrets.versions', { secret: 'vault', ...payload }), ...stored },
    { ...step('user', 'sqladmin.instances.users', { instance: 'main', name: 'app', password }), ...user },
    app,
  ];
}

/** Gives all later commands a password that differs for each revision. */
function exportPassword(cloud: AnyCloud, revision: number): void {
  const env = cloud.env.bind(cloud);
  cloud.env = (extra) => env({ DB_PASSWORD: `made-up-password-${revision}`, ...extra });
  const config = '.config/infra/config.yaml';
  const before = existsSync(join(cloud.folder, config)) ? cloud.readText(config) : '';
  if (!before.includes('expose_env')) cloud.writeText(config, `${before}\nexpose_env: [DB_PASSWORD]\n`, 0o600);
}

/** `keyStep` is the step that stores a key. */
function targetsOf({ sort, reader }: Scene, keyStep: string): readonly string[] {
  if (sort === 'key') return ['--target', keyStep];
  return reader === 'module' ? ['--target', 'db'] : ['--target', 'stored', '--target', 'user'];
}

function writePlaybook(cloud: AnyCloud, defaults: object, workflow: readonly object[]): void {
  const playbook = { apiVersion: 'infra/v1', metadata: { name: 'shop' }, defaults, workflow };
  cloud.writeText('playbook.yaml', JSON.stringify(playbook, null, 1));
}

export function onGoogle(cloud: Cloud, scene: Scene): Credential {
  const { sort, reader } = scene;
  if (sort === 'password from env') exportPassword(cloud, 1);
  const secret = `${PROJECT}/secrets/${reader === 'module' ? 'main-db-password' : 'vault'}`;
  const instance = `${PROJECT}/instances/main`;
  const account = `${PROJECT}/serviceAccounts/partner@acme-shop.iam.gserviceaccount.com`;
  const entries = (pattern: RegExp) => Object.entries(cloud.state.resources).filter(([name]) => pattern.test(name));
  const newest = () => entries(/\/versions\/\d+$/).length;
  const keys = () => entries(/\/keys\/\w+$/).map(([name]) => name.replace(/.*\//, ''));
  const valueAt = (version: unknown) => {
    const [[, payload] = []] = entries(new RegExp(`/versions/${version}/payload$`));
    if (payload === undefined) return undefined;
    const text = Buffer.from(String(payload['data']), 'base64').toString();
    return sort === 'key' ? (/"private_key_id": ?"(\w+)"/.exec(text)?.[1] ?? text) : hash(text);
  };
  const call = (service: string, method: string, path: string, body?: object) =>
    cloud.outOfBand(method, `/v1/${path}`, body, service);
  // The emulator, like Google, returns no password. The user has the last one that was sent.
  let password = valueAt(newest());
  let deployed: { revision: unknown; value: string | undefined } | undefined;
  return {
    cloud,
    targets: targetsOf(scene, 'stored'),
    newestVersion: async () => String(newest()),
    declare: (revision, slips = {}) => {
      if (sort === 'password from env') exportPassword(cloud, revision);
      const place = { stack: 'prod', project: 'acme-shop', region: 'europe-west1', poll: { interval_ms: 1 } };
      writePlaybook(cloud, { ...cloud.defaults, ...place }, googleSteps(scene, revision, slips));
    },
    values: async () => {
      for (const { path, body, status } of cloud.emulator.requests)
        if (path.includes('/users') && status === 200 && Object(body).password) password = hash(Object(body).password);
      const isDeployed = cloud.emulator.requests.some(
        ({ method, path, status }) => method !== 'GET' && /\/functions(\/app)?$/.test(path) && status === 200,
      );
      cloud.resetRequests();
      const [[, app = {}] = []] = entries(
        reader.includes('function') ? /\/functions\/app$/ : /\/(services|jobs)\/app$/,
      );
      const revision = app['latestCreatedRevision'];
      const text = JSON.stringify(app['template'] ?? app['serviceConfig'] ?? null);
      const readsAnew = reader === 'job' || reader.startsWith('mount');
      if (deployed === undefined || readsAnew || isDeployed || revision !== deployed.revision)
        deployed = { revision, value: valueAt(/"version":"(\d+)"/.exec(text)?.[1]) };
      const passwords = entries(/\/users\/app$/).flatMap(() => password ?? []);
      return { accepted: sort === 'key' ? keys() : passwords, stored: valueAt(newest()), used: deployed.value };
    },
    refuseUsers: (isRefused) => {
      cloud.emulator.clearFaults();
      const body = { error: { code: 400, status: 'INVALID_ARGUMENT', message: 'no' } };
      for (const method of isRefused ? ['PUT', 'PATCH'] : [])
        cloud.emulator.addFault({ method, action: { kind: 'respond', status: 400, body } });
    },
    byHand: {
      deleteSecret: () => call('secretmanager', 'DELETE', secret),
      destroyVersion: () => call('secretmanager', 'POST', `${secret}/versions/${newest()}:destroy`, {}),
      disableVersion: () => call('secretmanager', 'POST', `${secret}/versions/${newest()}:disable`, {}),
      addVersion: () => call('secretmanager', 'POST', `${secret}:addVersion`, { payload: { data: btoa('by-hand-1') } }),
      deleteUser: () =>
        sort === 'key'
          ? call('iam', 'DELETE', `${account}/keys/${keys()[0]}`)
          : call('sqladmin', 'DELETE', `${instance}/users?name=app`),
      deleteHolder: () => (sort === 'key' ? call('iam', 'DELETE', account) : call('sqladmin', 'DELETE', instance)),
    },
  };
}

function yandexSteps({ sort, reader }: Scene, revision: number, slips: Slips): readonly object[] {
  const step = (name: string, kind: string, input: object) => ({ step: name, action: `yandex.${kind}.ensure`, input });
  const image = { name: 'shop', image: 'cr.yandex/crpexample/shop:1' };
  const network_id = '{{ steps.network.resource.id }}';
  const hosts = [{ zone_id: 'ru-central1-a', subnet_id: '{{ steps.subnet.resource.id }}' }];
  const db = { name: 'shop', network_id, hosts, deletion_protection: false };
  const subnet = { name: 'shop', network_dependency: 'network', zone_id: 'ru-central1-a', ipv4_cidr: '10.0.0.0/24' };
  const network = [step('network', 'vpc.network', { name: 'shop' }), step('subnet', 'vpc.subnet', subnet)];
  if (reader === 'module')
    return [
      ...network,
      { step: 'db', use: 'infra/yandex-postgres', with: { ...db, rotation: revision } },
      { step: 'app', use: 'infra/yandex-container', with: { ...image, database: '{{ steps.db.outputs.connection }}' } },
    ];
  const [writer, key] = sort === 'key' ? ['key', 'authorized_key'] : ['stored', 'password'];
  const id = '{{ steps.vault.resource.id }}';
  const version_id = slips.fixedVersion ?? `{{ steps.${writer}.resource.version_id }}`;
  const runs = {
    service_account_dependency: 'runner',
    lockbox_variables: [{ environment_variable: 'PARTNER', id, version_id, key }],
  };
  const code = { package_bucket_name: 'acme-code', package_object_name: 'app.zip', package_sha256: 'a'.repeat(64) };
  const reading = [
    step('runner', 'iam.service_account', { name: 'runner' }),
    step('vault', 'lockbox.secret', { name: 'vault' }),
    step('reader', 'iam.grant', {
      role: 'lockbox.payloadViewer',
      service_account_dependency: 'runner',
      lockbox_id: id,
    }),
    reader === 'function'
      ? step('app', 'serverless.function', {
          name: 'shop',
          runtime: 'nodejs22',
          entrypoint: 'app.run',
          ...code,
          ...runs,
        })
      : step('app', 'serverless.container', { ...image, ...runs }),
  ];
  if (sort === 'key') {
    const input = { service_account_dependency: 'partner', lockbox_dependency: 'vault' };
    const partner = step('partner', 'iam.service_account', { name: 'partner' });
    return [partner, { ...step('key', 'iam.authorized_key', input), revision }, ...reading];
  }
  const { payload, password, stored, user } = passwordSteps(sort, revision, slips);
  return [
    ...network,
    step('sql', 'postgresql.cluster', { ...db, version: 16, resource_preset_id: 's3-c2-m8', disk_size_gib: 10 }),
    { ...step('stored', 'lockbox.version', { lockbox_dependency: 'vault', key, ...payload }), ...stored },
    { ...step('user', 'postgresql.user', { cluster_dependency: 'sql', name: 'app', password }), ...user },
    ...reading,
  ];
}

export function onYandex(cloud: YcCloud, scene: Scene): Credential {
  const { sort, reader } = scene;
  if (sort === 'password from env') exportPassword(cloud, 1);
  const list = async (line: string) => Object(await cloud.yc(...line.split(' ')));
  // A delete prints nothing, which `yc` takes for a failure. The check of the values shows whether it has worked.
  const change = (line: string) =>
    list(line).catch((error: Error) => (error.message.includes('ERROR') ? Promise.reject(error) : null));
  const idOf = async (kind: string, name?: string): Promise<string | undefined> =>
    (await list(`${kind} list`)).find((one: { name: string }) => one.name === (name ?? one.name))?.id;
  const secret = async () => `--id ${await idOf('lockbox secret')}`;
  const account = () => idOf('iam service-account', 'partner');
  const keys = async (): Promise<string[]> => {
    const id = await account();
    return id === undefined
      ? []
      : (await list(`iam key list --service-account-id ${id}`)).map((key: { id: string }) => key.id);
  };
  const valueAt = async (flags: string) => {
    const text = (await list(`lockbox payload get ${flags}`).catch(() => null))?.entries[0].text_value;
    return text && (sort === 'key' ? (/"id":"(\w+)"/.exec(text)?.[1] ?? text) : hash(text));
  };
  const current = async () => (await list(`lockbox secret get ${await secret()}`)).current_version.id;
  const destroy = async () =>
    change(`lockbox secret schedule-version-destruction ${await secret()} --version-id ${await current()}`);
  const deployment = async () => {
    if (reader === 'function') {
      const versions = await list(
        `serverless function version list --function-id ${await idOf('serverless function')}`,
      );
      return versions.find((one: { tags?: string[] }) => one.tags?.includes('$latest'));
    }
    const revisions = await list(
      `serverless container revision list --container-id ${await idOf('serverless container')}`,
    );
    return revisions.find((one: { status: string }) => one.status === 'ACTIVE');
  };
  const cluster = () => idOf('managed-postgresql cluster');
  return {
    cloud,
    targets: targetsOf(scene, 'key'),
    newestVersion: current,
    declare: (revision, slips = {}) => {
      if (sort === 'password from env') exportPassword(cloud, revision);
      const place = { settings: { folder_id: FOLDER }, identity: { project: 'acme', owner: 'platform' } };
      const defaults = { stack: 'shop', reconcile: 'enforce', auth: { type: 'yc_profile' }, ...place };
      writePlaybook(cloud, defaults, yandexSteps(scene, revision, slips));
    },
    values: async () => {
      const hashes = JSON.stringify(cloud.fake.state()).matchAll(/"password_sha256":"(\w{64})"/g);
      const [{ id, version_id }] = (await deployment()).secrets;
      return {
        accepted: sort === 'key' ? await keys() : [...hashes].map(([, one]) => String(one)),
        stored: await valueAt(await secret()),
        used: await valueAt(`--id ${id} --version-id ${version_id}`),
      };
    },
    refuseUsers: (isRefused) => {
      cloud.fake.clearFaults();
      const action = { kind: 'fail', failure: { code: 'InvalidArgument', message: 'no' } } as const;
      const deploy = reader === 'function' ? 'function version create' : 'container revision deploy';
      for (const match of isRefused ? ['managed-postgresql user update', `serverless ${deploy}`] : [])
        cloud.fake.addFaults({ match, action });
    },
    byHand: {
      // The fake's own command refuses to delete a secret that a container names.
      deleteSecret: async () => cloud.fake.change(({ services }) => Object.assign(services, { 'lockbox secret': {} })),
      destroyVersion: destroy,
      // Lockbox disables a version only by scheduling its destruction.
      disableVersion: destroy,
      addVersion: async () => {
        const payload = JSON.stringify([
          { key: sort === 'key' ? 'authorized_key' : 'password', text_value: 'by-hand-1' },
        ]);
        return change(`lockbox secret add-version ${await secret()} --payload ${payload}`);
      },
      deleteUser: async () => {
        if (sort === 'key') return change(`iam key delete --id ${(await keys())[0]}`);
        if (reader === 'module') await change(`managed-postgresql database delete app --cluster-id ${await cluster()}`);
        return change(`managed-postgresql user delete app --cluster-id ${await cluster()}`);
      },
      deleteHolder: async () =>
        change(
          sort === 'key'
            ? `iam service-account delete --id ${await account()}`
            : `managed-postgresql cluster delete --id ${await cluster()}`,
        ),
    },
  };
}
