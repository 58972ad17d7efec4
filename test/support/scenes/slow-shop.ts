import { google } from '../cloud/playbooks.ts';
import type { RealisticCloud } from '../cloud/realistic.ts';
import { MINUTE, openRealisticShop, P } from './realistic-shop.ts';

const SERVICE = `${P}/locations/europe-west1/services/app`;
export const INSTANCE = `${P}/instances/main`;

export const open = (knobs = {}) => openRealisticShop(['iam', 'run', 'secretmanager', 'sqladmin', 'orgpolicy'], knobs);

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
    settings: { edition: 'ENTERPRISE', tier: 'db-custom-1-3840', ...settings },
  });

export async function applyAsText(cloud: RealisticCloud) {
  const { plan } = await cloud.plan();
  const started = cloud.clock.now();
  const ended = await cloud.run(['apply', 'playbook.yaml', '--confirm', plan.digest ?? '']);
  return { ...ended, minutes: (cloud.clock.now() - started) / MINUTE };
}
