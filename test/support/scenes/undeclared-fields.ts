import type { Cloud } from '../cloud/google.ts';
import { google } from '../cloud/playbooks.ts';
import { byHand, FIREWALL } from './watching.ts';

export const ssh = (more: object = {}, tool = {}) =>
  google(
    'ssh',
    'compute.firewalls.ensure',
    {
      name: FIREWALL,
      allowed: [{ IPProtocol: 'tcp', ports: ['22'] }],
      sourceTags: ['bastion'],
      ...more,
    },
    tool,
  );
export const bucket = google('files', 'storage.buckets.ensure', {
  name: 'acme-files',
  project: 'acme-shop',
  location: 'US',
});

export const patchFirewall = (cloud: Cloud, body: object) =>
  byHand(cloud, 'ann', `PATCH compute compute/v1/${FIREWALL}`, body);
export const open = (cloud: Cloud) => patchFirewall(cloud, { sourceRanges: ['0.0.0.0/0'] });
export const OPENED = {
  path: 'sourceRanges',
  before: null,
  actual: ['0.0.0.0/0'],
  danger: 'public-access',
  verdict: 'drift',
};

export async function driftWithFields(cloud: Cloud, flags = '') {
  const { code, resources, ...rest } = await cloud.report(`drift playbook.yaml ${flags}`.trim());
  const fields = resources.flatMap((one: { unmanaged_fields: object[] }) => one.unmanaged_fields);
  return { code, verdicts: resources.map((one: { drift: string }) => one.drift), fields, ...rest };
}
