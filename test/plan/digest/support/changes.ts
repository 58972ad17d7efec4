// An applied playbook on each cloud, and the changes that alter what its next apply sends, destroys or records.

import { accountOf, PERSON } from '../../../providers/google/support/pipeline.ts';
import type { AnyCloud } from '../../../support/cloud/any-cloud.ts';
import { type Cloud, ORG, openCloudInside, TOKEN } from '../../../support/cloud/google.ts';
import { PROJECT } from '../../../support/cloud/resources.ts';
import { FOLDER, type YcCloud } from '../../../support/cloud/yandex.ts';
import { openYcWithKnobs, stored } from '../../../support/yandex-services/steps.ts';

type Keys = Record<string, unknown>;

export interface Draft {
  name: string;
  defaults: Keys;
  steps: Record<string, Keys & { input: Keys }>;
  flags: string[];
}

export interface Change<C> {
  readonly edit?: (draft: Draft) => void;
  readonly byHand?: (cloud: C) => unknown;
  /** The change without which this one alters nothing. */
  readonly given?: string;
  /** It would keep other changes from altering anything, so it is never beside them. */
  readonly isAlone?: true;
}

export type Changes<C> = Readonly<Record<string, Change<C>>>;

export function write(cloud: AnyCloud, { name, defaults, steps }: Draft, order = Object.keys(steps)): void {
  const workflow = order.map((step) => ({ step, ...steps[step] }));
  cloud.writeText('playbook.yaml', JSON.stringify({ apiVersion: 'infra/v1', metadata: { name }, defaults, workflow }));
}

export async function makeAll<C>(changes: Changes<C>, draft: Draft, cloud: C): Promise<void> {
  for (const { edit, byHand } of Object.values(changes).filter(({ isAlone }) => !isAlone)) {
    edit?.(draft);
    await byHand?.(cloud);
  }
}

const input = (step: string, values: Keys) => (draft: Draft) => Object.assign(draft.steps[step]?.input ?? {}, values);
const keys = (step: string, values: Keys) => (draft: Draft) => Object.assign(draft.steps[step] ?? {}, values);
const without = (step: string) => (draft: Draft) => delete draft.steps[step];
const replacing = (step: string) => (draft: Draft) => draft.flags.push('--replace', step);

/** Both playbooks have the steps `edited`, `same` and `other`. */
const ON_BOTH: Changes<AnyCloud> = {
  'an update': { edit: input('edited', { labels: { team: 'new' } }) },
  "an update's value": { given: 'an update', edit: input('edited', { labels: { team: 'newer' } }) },
  'a protection': { edit: keys('same', { protect: true }) },
  'a protection that is lifted': { edit: keys('other', { protect: false }) },
  'a dependency': { edit: keys('same', { depends_on: ['other'] }) },
  "the playbook's name": { isAlone: true, given: 'an update', edit: (draft) => Object.assign(draft, { name: 'new' }) },
};

const topic = (name: string, more = {}) => ({ action: 'google.pubsub.topics.ensure', input: { name, ...more } });
const TOPICS = `/v1/${PROJECT}/topics`;

const grantingTo = (account: string) => (cloud: Cloud) => {
  const members = [`serviceAccount:${account}@acme-logs.iam.gserviceaccount.com`];
  const bindings = [...(cloud.policyOf(PROJECT)?.bindings ?? []), { role: 'roles/storage.admin', members }];
  return cloud.outOfBand('POST', `/v3/${PROJECT}:setIamPolicy`, { policy: { bindings } });
};

export function googleDraft(cloud: Cloud): Draft {
  const steps = {
    edited: topic('edited', { labels: { team: 'old' } }),
    same: topic('same'),
    other: topic('other'),
    spare: topic('spare'),
    account: { action: 'google.iam.serviceAccounts.ensure', input: { account_id: 'deployer' } },
    viewer: {
      action: 'google.iam.bindings.ensure',
      input: { resource: '{{ steps.edited.resource }}', role: 'roles/pubsub.viewer', member: 'user:ann@acme.example' },
    },
    leaver: { action: 'google.iam.serviceAccounts.ensure', input: { account_id: 'leaver' } },
    secret: {
      action: 'google.secretmanager.secrets.ensure',
      protect: false,
      input: { name: 'old', replication: { automatic: {} } },
    },
    sales: {
      action: 'google.bigquery.datasets.ensure',
      protect: false,
      input: { name: 'sales', location: 'EU' },
      options: { deleteContents: true },
    },
  };
  const defaults = { ...cloud.defaults, stack: 'prod', project: 'acme-logs', reconcile: 'enforce' };
  return { name: 'shop', defaults, steps, flags: ['--prune'] };
}

export async function openGoogle(): Promise<Cloud> {
  const tokens = { [TOKEN]: PERSON, 'someone-else': PERSON, planner: accountOf('plan') };
  const cloud = await openCloudInside({ tokens, seed: { projects: [{ projectId: 'acme-logs', parent: ORG }] } });
  // Otherwise the change of the stack would be blocked.
  cloud.letStacksShare();
  write(cloud, googleDraft(cloud));
  await cloud.applied();
  return cloud;
}

export const ON_GOOGLE: Changes<Cloud> = {
  ...ON_BOTH,
  'a create': { edit: (draft) => Object.assign(draft.steps, { fresh: topic('fresh') }) },
  "a create's value": { given: 'a create', edit: input('fresh', { messageRetentionDuration: '600s' }) },
  'a live value that an update overwrites': {
    given: 'an update',
    byHand: (cloud) =>
      cloud.outOfBand('PATCH', `${TOPICS}/edited`, { topic: { labels: { team: 'theirs' } }, updateMask: 'labels' }),
  },
  'the stack': { isAlone: true, edit: (draft) => Object.assign(draft.defaults, { stack: 'new' }) },
  'a guard': { edit: keys('other', { guard: { require_org: ORG } }) },
  'an authority': { edit: input('viewer', { authoritative: 'roles' }) },
  'a prune': { edit: without('sales') },
  'a table that a prune takes along': {
    given: 'a prune',
    byHand: (cloud) =>
      cloud.outOfBand('POST', `/bigquery/v2/${PROJECT}/datasets/sales/tables`, {
        tableReference: { projectId: 'acme-logs', datasetId: 'sales', tableId: 'orders' },
      }),
  },
  'a replacement': { edit: replacing('spare') },
  'a grant that a replacement ends': {
    given: 'a replacement',
    byHand: (cloud) =>
      cloud.outOfBand('POST', `${TOPICS}/spare:setIamPolicy`, {
        policy: { bindings: [{ role: 'roles/pubsub.viewer', members: ['user:bo@acme.example'] }] },
      }),
  },
  'a setting that a replacement resets': {
    given: 'a replacement',
    byHand: (cloud) =>
      cloud.outOfBand('PATCH', `${TOPICS}/spare`, {
        topic: { messageRetentionDuration: '900s' },
        updateMask: 'messageRetentionDuration',
      }),
  },
  "an account's replacement": { edit: replacing('account') },
  'a role that a replaced account loses': { given: "an account's replacement", byHand: grantingTo('deployer') },
  "an account's prune": { edit: without('leaver') },
  'a role that a pruned account loses': { given: "an account's prune", byHand: grantingTo('leaver') },
  "a secret's prune": { edit: without('secret') },
  'a version that a pruned secret loses': {
    given: "a secret's prune",
    byHand: (cloud) => cloud.outOfBand('POST', `/v1/${PROJECT}/secrets/old:addVersion`, { payload: { data: 'eA==' } }),
  },
};

const yandex = (kind: string, values: Keys) => ({ action: `yandex.${kind}.ensure`, input: values });

export function yandexDraft(): Draft {
  const steps = {
    edited: yandex('logging.group', { name: 'edited', labels: { team: 'old' } }),
    same: yandex('vpc.network', { name: 'same' }),
    other: yandex('lockbox.secret', { name: 'other' }),
    spare: yandex('serverless.container', { name: 'spare', image: 'cr.yandex/x/app:1' }),
    account: yandex('iam.service_account', { name: 'deployer' }),
    leaver: yandex('iam.service_account', { name: 'leaver' }),
    secret: { ...yandex('lockbox.secret', { name: 'secret' }), protect: false },
    old: yandex('vpc.gateway', { name: 'old' }),
  };
  const defaults = {
    provider: 'yandex',
    stack: 'shop',
    reconcile: 'enforce',
    auth: { type: 'yc_profile' },
    settings: { folder_id: FOLDER },
    identity: { project: 'acme', owner: 'platform' },
  };
  return { name: 'shop', defaults, steps, flags: ['--prune'] };
}

export async function openYandex(): Promise<YcCloud> {
  const cloud = await openYcWithKnobs();
  write(cloud, yandexDraft());
  await cloud.applied();
  return cloud;
}

const idOf = (cloud: YcCloud, words: string, name: string) =>
  stored(cloud, words).find((one) => one.row['name'] === name)?.id ?? '';
const granting =
  (place: (cloud: YcCloud) => string, grant: (cloud: YcCloud) => { role: string; subject: string }) =>
  (cloud: YcCloud) => {
    const [id, added] = [place(cloud), grant(cloud)];
    cloud.fake.change(({ grants }) => void Object.assign(grants, { [id]: [...(grants[id] ?? []), added] }));
  };

export const ON_YANDEX: Changes<YcCloud> = {
  ...ON_BOTH,
  'a create': { edit: (draft) => Object.assign(draft.steps, { fresh: yandex('vpc.network', { name: 'fresh' }) }) },
  "a create's value": { given: 'a create', edit: input('fresh', { description: 'new' }) },
  'a prune': { edit: without('old') },
  'a replacement': { edit: replacing('spare') },
  'a grant that a replacement ends': {
    given: 'a replacement',
    byHand: granting(
      (cloud) => idOf(cloud, 'serverless container', 'spare'),
      () => ({ role: 'viewer', subject: 'group:ajeteam' }),
    ),
  },
  "an account's replacement": { edit: replacing('account') },
  'a setting that a replacement resets': {
    given: "an account's replacement",
    byHand: (cloud) =>
      cloud.yc(
        'iam',
        'service-account',
        'update',
        '--id',
        idOf(cloud, 'iam service-account', 'deployer'),
        '--description',
        'ours',
      ),
  },
  'a role that a replaced account loses': {
    given: "an account's replacement",
    byHand: granting(
      () => FOLDER,
      (cloud) => ({ role: 'editor', subject: `serviceAccount:${idOf(cloud, 'iam service-account', 'deployer')}` }),
    ),
  },
  "an account's prune": { edit: without('leaver') },
  'a role that a pruned account loses': {
    given: "an account's prune",
    byHand: granting(
      () => FOLDER,
      (cloud) => ({ role: 'editor', subject: `serviceAccount:${idOf(cloud, 'iam service-account', 'leaver')}` }),
    ),
  },
  "a secret's prune": { edit: without('secret') },
  'a version that a pruned secret loses': {
    given: "a secret's prune",
    byHand: (cloud) =>
      cloud.yc(
        'lockbox',
        'secret',
        'add-version',
        '--id',
        idOf(cloud, 'lockbox secret', 'secret'),
        '--payload',
        '[{"key":"a","text_value":"b"}]',
      ),
  },
};
