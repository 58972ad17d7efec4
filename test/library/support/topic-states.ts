import { type Cloud, ORG, openCloudInside } from '../../support/cloud/google.ts';
import { reportBeside, stateOf, stored } from '../../support/scenes/terraform-states.ts';

export const SHOP = 'projects/acme-shop';
const TOPICS = ['a', 'b', 'c'];
export const topic = (id: string) => stored(`pubsub_topic.${id}`, { id: `${SHOP}/topics/${id}`, name: id });
export const having = (ids: string, version = {}) => stateOf([...ids].map(topic), version);

export async function openShop() {
  const resources = Object.fromEntries(TOPICS.map((id) => [`//pubsub/${SHOP}/topics/${id}`, {}]));
  const projects = [{ projectId: 'acme-shop', number: '4200', parent: ORG }];
  const cloud = await openCloudInside({ seed: { projects, resources } });
  await cloud.outOfBand('POST', '/storage/v1/b?project=acme-shop', { name: 'acme-tfstate' }, 'storage');
  return cloud;
}

export async function read(cloud: Cloud, sources: string, input = '') {
  const flags = sources.split(' ').map((source) => `--from-terraform ${source}`);
  const report = await reportBeside(cloud, `orphans --unmanaged ${flags.join(' ')}`, input);
  const unmanaged: { name: string }[] = report.unmanaged ?? [];
  return {
    code: report.code,
    states: report.states,
    owned: TOPICS.filter((id) => report.managed > 0 && !unmanaged.some(({ name }) => name.endsWith(`/${id}`))).join(''),
    said: report.diagnostics.map(({ code, detail }: Record<string, string>) => `${code}: ${detail}`),
  };
}
