import { google, type Step } from '../cloud/playbooks.ts';
import type { RealisticCloud } from '../cloud/realistic.ts';
import { MINUTE, openRealisticShop, P } from './realistic-shop.ts';

export const AT = `${P}/locations/europe-west1`;

export const open = (knobs = {}) =>
  openRealisticShop(['run', 'redis', 'pubsub', 'compute', 'firestore', 'alloydb', 'composer'], knobs);

export const needing = (other: string, step: Step): Step => ({ ...step, depends_on: [other] });
export const containers = (tag: string) => ({ containers: [{ image: `shop/app:${tag}` }] });
export const topic = (name: string, labels = {}) =>
  google(name, 'pubsub.topics.ensure', { name: `${P}/topics/${name}`, labels });
export const web = (tag: string, fields = {}) =>
  google('web', 'run.services.ensure', { name: `${AT}/services/web`, template: containers(tag), ...fields });

export const flat = ({ stdout }: { readonly stdout: string }) => stdout.replace(/\s+/g, ' ');

export function respond(cloud: RealisticCloud, path: string, body: object, status = 200) {
  cloud.emulator.addFault({ method: 'GET', path, action: { kind: 'respond', status, body } });
}

export async function applyAsText(cloud: RealisticCloud) {
  const { plan } = await cloud.plan();
  return cloud.run(['apply', 'playbook.yaml', '--confirm', plan.digest ?? '']);
}

export async function timed<T>(cloud: RealisticCloud, work: () => Promise<T>): Promise<T & { minutes: number }> {
  const started = cloud.clock.now();
  return { ...(await work()), minutes: (cloud.clock.now() - started) / MINUTE };
}
