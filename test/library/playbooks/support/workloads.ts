import { ORG, openCloudInside } from '../../../support/cloud/google.ts';
import { folder, type Step } from '../../../support/cloud/playbooks.ts';

export const named = (step: string, tool = {}) =>
  folder(step, { parent: ORG, display_name: `${step}-{{ workload.shop.env }}-{{ workload.shop.size }}` }, tool);
export const workload = { shop: { env: 'dev', size: 'small' } };

export async function open(defaults = {}, steps: readonly Step[] = [named('shop')]) {
  const cloud = await openCloudInside();
  cloud.write({ steps, workload, defaults });
  cloud.writeText('prod.yaml', 'shop: { env: prod, size: medium }');
  cloud.writeText('size.yaml', 'shop: { size: large }');
  return cloud;
}
