// One team's world on each cloud, which either its playbook or its Terraform state describes.
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import type { AnyCloud } from '../cloud/any-cloud.ts';
import type { Cloud } from '../cloud/google.ts';
import { google } from '../cloud/playbooks.ts';
import { FOLDER, type YcCloud } from '../cloud/yandex.ts';
import { openServices, theOne } from '../yandex-services/steps.ts';
import { addDefaults, changing, LOGIN_KEY } from './project-defaults.ts';
import { SERVICE } from './terraform-shop.ts';
import { READER, stateOf, stored } from './terraform-states.ts';
import { byHand, openShop, SHOP } from './watching.ts';

export const APP = 'shop-app@acme-shop.iam.gserviceaccount.com';

export const databaseUrl = (host: string) => `postgres://shop:canary-7q2e4b9c@${host}.canary.internal/shop`;

const containerOn = (host: string) => ({
  image: 'gcr.io/acme/web:1',
  env: [{ name: 'DATABASE_URL', value: databaseUrl(host) }],
});

/** Terraform's mark on the first element's attribute in each of these blocks. */
const markOn = (...names: readonly string[]) => ({
  sensitive_attributes: [
    names.flatMap((value, at) => [
      ...(at === 0 ? [] : [{ type: 'index', value: { value: 0, type: 'number' } }]),
      { type: 'get_attr', value },
    ]),
  ],
});

export async function grantOnProject(cloud: Cloud, person: string, role: string, member: string): Promise<void> {
  const bindings = [...(cloud.policyOf(SHOP)?.bindings ?? []), { role, members: [member] }];
  await byHand(cloud, person, `POST cloudresourcemanager v3/${SHOP}:setIamPolicy`, { policy: { bindings } });
}

export function pointServiceAt(cloud: Cloud, host: string): Promise<void> {
  return byHand(cloud, 'bob', `PATCH run v2/${SERVICE}?updateMask=template`, {
    template: { containers: [containerOn(host)] },
  });
}

/** An old project, which the team does not own and ignores. It has Google's defaults, its founder's role, and the key of a login. */
export async function openGoogleTeam(): Promise<Cloud> {
  const cloud = await openShop([
    google('app', 'iam.serviceAccounts.ensure', { project: 'acme-shop', name: 'shop-app' }),
    google('orders', 'pubsub.topics.ensure', { name: `${SHOP}/topics/orders` }),
    google('web', 'run.services.ensure', { name: SERVICE, template: { containers: [{ image: 'gcr.io/acme/web:1' }] } }),
  ]);
  cloud.writeText('infra.yaml', 'ignore: [{ urn: "google:cloudresourcemanager:project:acme-shop", reason: theirs }]');
  await addDefaults(cloud);
  await changing(cloud, 'ann').metadata({ 'enable-oslogin': 'TRUE', 'ssh-keys': LOGIN_KEY });
  await grantOnProject(cloud, 'ann', 'roles/owner', 'user:founder@acme.example');
  return cloud;
}

/** Gives the world to Terraform. Returns the words of a check. */
export async function googleBesideState(cloud: Cloud): Promise<string> {
  await pointServiceAt(cloud, 'prod');
  const [project, account] = ['acme-shop', `${SHOP}/serviceAccounts/${APP}`];
  cloud.writeText('.config/infra/config.yaml', READER);
  writeState(cloud, [
    stored('service_account.app', { id: account, name: account, project, account_id: 'shop-app', email: APP }),
    stored('pubsub_topic.orders', { id: `${SHOP}/topics/orders` }),
    stored(
      'cloud_run_v2_service.web',
      { id: SERVICE, template: [{ containers: [containerOn('prod')] }] },
      markOn('template', 'containers', 'env'),
    ),
  ]);
  return `--from-terraform tf --credential reader --endpoint ${cloud.emulator.url}`;
}

function writeState(cloud: AnyCloud, resources: readonly object[]): void {
  for (const path of ['.infra', 'playbook.yaml']) rmSync(join(cloud.folder, path), { recursive: true });
  cloud.writeText('tf/main.tfstate', stateOf(resources));
}

const IMAGE = 'cr.yandex/x/app:1';

export async function grantOnFolder(cloud: YcCloud, role: string, user: string): Promise<void> {
  const line = `resource-manager folder add-access-binding --id ${FOLDER} --role ${role} --subject userAccount:${user}`;
  // The command prints nothing but its progress.
  await expect(cloud.yc(...line.split(' '))).rejects.toThrow('done');
}

export async function pointContainerAt(cloud: YcCloud, host: string): Promise<void> {
  const [container, account] = ['serverless container', 'iam service-account'].map((words) => theOne(cloud, words).id);
  const line = `serverless container revision deploy --container-id ${container} --image ${IMAGE} --service-account-id ${account}`;
  await cloud.yc(...line.split(' '), '--environment', `DATABASE_URL=${databaseUrl(host)}`);
}

/** An old folder, with its founder's role. */
export async function openYandexTeam(): Promise<YcCloud> {
  const cloud = await openServices(
    {
      account: ['iam.service_account', { name: 'app' }],
      container: ['serverless.container', { name: 'app', image: IMAGE, service_account_dependency: 'account' }],
    },
    { operationPolls: 0 },
  );
  await grantOnFolder(cloud, 'admin', 'ajefounder0000000001');
  return cloud;
}

export async function yandexBesideState(cloud: YcCloud): Promise<string> {
  await pointContainerAt(cloud, 'prod');
  const [container, account] = ['serverless container', 'iam service-account'].map((words) => theOne(cloud, words).id);
  const yandex = (type: string, attributes: object, instance = {}) => ({
    mode: 'managed',
    type: `yandex_${type}`,
    name: 'app',
    instances: [{ attributes: { folder_id: FOLDER, ...attributes }, ...instance }],
  });
  const image = [{ url: IMAGE, environment: { DATABASE_URL: databaseUrl('prod') } }];
  writeState(cloud, [
    yandex('iam_service_account', { id: account, name: 'app' }),
    yandex(
      'serverless_container',
      {
        id: container,
        name: 'app',
        memory: 128,
        cores: 1,
        execution_timeout: '3s',
        service_account_id: account,
        image,
      },
      markOn('image', 'environment'),
    ),
  ]);
  return '--from-terraform tf --credential yc_profile';
}
