// A credential on either cloud: the resource that accepts it, the secret that stores it, and a service that uses it.
import { createHash } from 'node:crypto';
import type { AnyCloud } from '../../../support/cloud/any-cloud.ts';
import { ACCOUNT, type Cloud, ORG, openCloudInside } from '../../../support/cloud/google.ts';
import { FOLDER, type YcCloud } from '../../../support/cloud/yandex.ts';

export type Sort = 'password' | 'key';

/** Passwords are compared by their hashes, and keys by their ids. */
export interface Values {
  readonly accepted: readonly string[];
  readonly stored: string | undefined;
  readonly used: string | undefined;
}

export interface Credential {
  readonly cloud: AnyCloud;
  /** The step to target for a rotation without the service. */
  readonly source: string;
  declare(revision: number): void;
  /** Call it after each command, because a service reads its secret when it is deployed. */
  values(): Promise<Values>;
  /** Refuses the writes of the steps that follow the secret's version, or accepts them again. */
  refuseUsers(isRefused: boolean): void;
  readonly byHand: Readonly<Record<HandEdit, () => Promise<unknown>>>;
}

export type HandEdit =
  | 'deleteSecret'
  | 'destroyVersion'
  | 'disableVersion'
  | 'addVersion'
  | 'deleteUser'
  | 'deleteHolder';

const hash = (text: string) => createHash('sha256').update(text).digest('hex');

const PROJECT = 'projects/acme-shop';
const APIS = 'compute iam run secretmanager servicenetworking sqladmin'.split(' ');
const STORED = '{{ steps.key.resource.privateKeyData | b64decode }}';

export function openGoogle(): Promise<Cloud> {
  const services = APIS.map((api) => `${api}.googleapis.com`);
  const projects = [{ projectId: 'acme-shop', parent: ORG, billingAccountName: ACCOUNT, services }];
  return openCloudInside({ seed: { projects } });
}

function googleSteps(sort: Sort, revision: number): readonly object[] {
  if (sort === 'password')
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
  const secretKeyRef = { secret: 'vault', version: '{{ steps.stored.resource.version }}' };
  const containers = [{ image: 'app:1', env: [{ name: 'PARTNER', valueSource: { secretKeyRef } }] }];
  return [
    step('partner', 'iam.serviceAccounts', { name: 'partner' }),
    step('vault', 'secretmanager.secrets', { name: 'vault', replication: { automatic: {} } }),
    { ...step('key', 'iam.serviceAccounts.keys', { serviceAccount: 'partner' }), revision },
    step('stored', 'secretmanager.secrets.versions', { secret: 'vault', data: STORED }),
    step('app', 'run.services', { name: 'app', template: { containers } }),
  ];
}

function writePlaybook(cloud: AnyCloud, defaults: object, workflow: readonly object[]): void {
  const playbook = { apiVersion: 'infra/v1', metadata: { name: 'shop' }, defaults, workflow };
  cloud.writeText('playbook.yaml', JSON.stringify(playbook, null, 1));
}

export function onGoogle(cloud: Cloud, sort: Sort): Credential {
  const secret = `${PROJECT}/secrets/${sort === 'key' ? 'vault' : 'main-db-password'}`;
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
    source: sort === 'key' ? 'stored' : 'db',
    declare: (revision) => {
      const place = { stack: 'prod', project: 'acme-shop', region: 'europe-west1', poll: { interval_ms: 1 } };
      writePlaybook(cloud, { ...cloud.defaults, ...place }, googleSteps(sort, revision));
    },
    values: async () => {
      for (const { path, body, status } of cloud.emulator.requests)
        if (path.includes('/users') && status === 200 && Object(body).password) password = hash(Object(body).password);
      cloud.resetRequests();
      const [[, service] = []] = entries(/\/services\/app$/);
      const [revision, text] = [service?.['latestCreatedRevision'], JSON.stringify(service?.['template'] ?? null)];
      if (deployed === undefined || revision !== deployed.revision)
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

function yandexSteps(sort: Sort, revision: number): readonly object[] {
  const step = (name: string, kind: string, input: object) => ({ step: name, action: `yandex.${kind}.ensure`, input });
  const app = { name: 'shop', image: 'cr.yandex/crpexample/shop:1' };
  if (sort === 'password') {
    const network_id = '{{ steps.network.resource.id }}';
    const hosts = [{ zone_id: 'ru-central1-a', subnet_id: '{{ steps.subnet.resource.id }}' }];
    const db = { name: 'shop', network_id, hosts, rotation: revision, deletion_protection: false };
    const subnet = { name: 'shop', network_dependency: 'network', zone_id: 'ru-central1-a', ipv4_cidr: '10.0.0.0/24' };
    return [
      step('network', 'vpc.network', { name: 'shop' }),
      step('subnet', 'vpc.subnet', subnet),
      { step: 'db', use: 'infra/yandex-postgres', with: db },
      { step: 'app', use: 'infra/yandex-container', with: { ...app, database: '{{ steps.db.outputs.connection }}' } },
    ];
  }
  const [id, version_id] = ['{{ steps.vault.resource.id }}', '{{ steps.key.resource.version_id }}'];
  const lockbox_variables = [{ environment_variable: 'PARTNER', id, version_id, key: 'authorized_key' }];
  return [
    step('partner', 'iam.service_account', { name: 'partner' }),
    step('runner', 'iam.service_account', { name: 'runner' }),
    step('vault', 'lockbox.secret', { name: 'vault' }),
    {
      ...step('key', 'iam.authorized_key', { service_account_dependency: 'partner', lockbox_dependency: 'vault' }),
      revision,
    },
    step('reader', 'iam.grant', {
      role: 'lockbox.payloadViewer',
      service_account_dependency: 'runner',
      lockbox_id: id,
    }),
    step('app', 'serverless.container', { ...app, service_account_dependency: 'runner', lockbox_variables }),
  ];
}

export function onYandex(cloud: YcCloud, sort: Sort): Credential {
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
  const cluster = () => idOf('managed-postgresql cluster');
  return {
    cloud,
    source: sort === 'key' ? 'key' : 'db',
    declare: (revision) => {
      const place = { settings: { folder_id: FOLDER }, identity: { project: 'acme', owner: 'platform' } };
      const defaults = { stack: 'shop', reconcile: 'enforce', auth: { type: 'yc_profile' }, ...place };
      writePlaybook(cloud, defaults, yandexSteps(sort, revision));
    },
    values: async () => {
      const hashes = JSON.stringify(cloud.fake.state()).matchAll(/"password_sha256":"(\w{64})"/g);
      const revisions = await list(
        `serverless container revision list --container-id ${await idOf('serverless container')}`,
      );
      const [{ id, version_id }] = revisions.find((one: { status: string }) => one.status === 'ACTIVE').secrets;
      return {
        accepted: sort === 'key' ? await keys() : [...hashes].map(([, one]) => String(one)),
        stored: await valueAt(await secret()),
        used: await valueAt(`--id ${id} --version-id ${version_id}`),
      };
    },
    refuseUsers: (isRefused) => {
      cloud.fake.clearFaults();
      const action = { kind: 'fail', failure: { code: 'InvalidArgument', message: 'no' } } as const;
      for (const match of isRefused ? ['managed-postgresql user update', 'serverless container revision deploy'] : [])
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
        await change(`managed-postgresql database delete app --cluster-id ${await cluster()}`);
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
