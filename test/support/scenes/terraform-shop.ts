// A shop in the cloud, and its resources as Terraform's state has them.
import type { Cloud } from '../cloud/google.ts';
import { google } from '../cloud/playbooks.ts';
import { stored } from './terraform-states.ts';
import { byHand, FIREWALL, machine, openShop, SHOP, STEPS } from './watching.ts';

export const DRIFT = 'drift --from-terraform tf.json';
export const SERVICE = `${SHOP}/locations/europe-west1/services/web`;
export const FUNCTION = `${SHOP}/locations/europe-west1/functions/hook`;
export const ANN = 'user:ann@acme.example';
export const BOB = 'user:bob@acme.example';
export const KEY = 'ann:ssh-ed25519 AAAA ann';
export const MARKS = { 'managed-by': 'github-actions', 'commit-sha': 'aaa' };
export const ARCHIVE = { bucket: 'acme-files', object: 'v1.zip' };

export const sensitive = (...names: string[]) => ({
  sensitive_attributes: names.map((value) => [{ type: 'get_attr', value }]),
});
export const firewall = (values = {}, instance = {}) =>
  stored(
    'compute_firewall.ssh',
    {
      id: FIREWALL,
      allow: [{ protocol: 'tcp', ports: [] }],
      source_ranges: ['10.0.0.0/8'],
      description: '',
      ...values,
    },
    instance,
  );
export const bucket = (values = {}) =>
  stored('storage_bucket.files', { id: 'acme-files', project: 'acme-shop', labels: { team: 'web' }, ...values });
export const topic = (id: string, instance = {}, mode = 'managed') =>
  stored(`pubsub_topic.${id}`, { id: `${SHOP}/topics/${id}` }, instance, mode);
export const grant = (form: string, values: object, instance = {}) =>
  stored(
    `secret_manager_secret_iam_${form}.readers`,
    { project: 'acme-shop', secret_id: `${SHOP}/secrets/key`, ...values },
    instance,
  );
export const service = (values = {}, instance = {}) =>
  stored(
    'cloud_run_v2_service.web',
    {
      id: SERVICE,
      labels: null,
      effective_labels: MARKS,
      template: [{ containers: [{ image: 'gcr.io/acme/web:1', env: [] }] }],
      ...values,
    },
    instance,
  );

/** The cloud of which the states above speak. */
export const openStoredShop = () =>
  openShop([
    ...STEPS,
    machine({ metadata: { items: [{ key: 'ssh-keys', value: KEY }] } }),
    google('web', 'run.services.ensure', {
      name: SERVICE,
      labels: MARKS,
      template: { containers: [{ image: 'gcr.io/acme/web:1' }] },
    }),
    google('hook', 'cloudfunctions.functions.ensure', {
      name: FUNCTION,
      buildConfig: { runtime: 'nodejs22', entryPoint: 'hook', source: { storageSource: ARCHIVE } },
    }),
  ]);

export const editFirewall = (cloud: Cloud, fields: object) =>
  byHand(cloud, 'ann', `PATCH compute compute/v1/${FIREWALL}`, fields);
export const setPolicy = (cloud: Cloud, ...bindings: object[]) =>
  byHand(cloud, 'bob', `POST secretmanager v1/${SHOP}/secrets/key:setIamPolicy`, { policy: { version: 3, bindings } });
export const gapsOf = (report: { not_checked: { reason: string; count: number }[] }) =>
  Object.fromEntries(report.not_checked.map(({ reason, count }) => [reason, count]));
export const membersOf = (report: { grants?: { member: string }[] }) => report.grants?.map(({ member }) => member);
