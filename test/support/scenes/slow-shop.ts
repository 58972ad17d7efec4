import { ORG } from '../cloud/google.ts';
import { google, type Step } from '../cloud/playbooks.ts';
import { openRealisticCloud, type RealisticCloud } from '../cloud/realistic.ts';

export const P = 'projects/acme-shop';
const SERVICE = `${P}/locations/europe-west1/services/app`;
export const INSTANCE = `${P}/instances/main`;
export const MINUTE = 60_000;

export function open(knobs = {}) {
  const services = ['iam', 'run', 'secretmanager', 'sqladmin', 'orgpolicy'].map((name) => `${name}.googleapis.com`);
  const project = { projectId: 'acme-shop', parent: ORG, services };
  const billingAccountName = 'billingAccounts/0A1B2C-3D4E5F-6A7B8C';
  return openRealisticCloud({ knobs, seed: { projects: [{ ...project, billingAccountName }] } });
}

export const write = (cloud: RealisticCloud, ...steps: Step[]) => cloud.write({ defaults: { stack: 'shop' }, steps });

export const service = (container = {}, template = {}) =>
  google('service', 'run.services.ensure', {
    name: SERVICE,
    template: { containers: [{ name: 'app', image: 'shop/app:1', ...container }], ...template },
  });

export const instance = (settings = {}) =>
  google('instance', 'sqladmin.instances.ensure', {
    name: INSTANCE,
    region: 'europe-west1',
    databaseVersion: 'POSTGRES_16',
    settings: { tier: 'db-custom-1-3840', ...settings },
  });

export async function applyAsText(cloud: RealisticCloud) {
  const { plan } = await cloud.plan();
  const started = cloud.clock.now();
  const ended = await cloud.run(['apply', 'playbook.yaml', '--confirm', plan.digest ?? '']);
  return { ...ended, minutes: (cloud.clock.now() - started) / MINUTE };
}
