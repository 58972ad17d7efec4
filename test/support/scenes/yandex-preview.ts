import type { YcCloud } from '../cloud/yandex.ts';
import { declareServices, openYcWithKnobs } from '../yandex-services/steps.ts';

const CREDENTIAL = 'credentials: { sandbox: { type: yc_profile } }\nstacks: { shop: { credential: sandbox } }\n';
export const configOf = (ephemeral: boolean) =>
  `stack: shop\nplaybooks: [playbook.yaml]\nstacks: { shop: { ephemeral: ${ephemeral} } }`;
export const LATER = '2031-01-01T00:00:00.000001Z';

export async function openPreview(ephemeral = true): Promise<YcCloud> {
  const cloud = await openYcWithKnobs();
  cloud.writeText('.config/infra/config.yaml', CREDENTIAL);
  cloud.writeText('infra.yaml', configOf(ephemeral));
  return cloud;
}

export function fillBuckets(cloud: YcCloud): void {
  cloud.fake.change(({ services }) => {
    for (const { parts } of Object.values(services['storage bucket'] ?? {})) parts['objects'] = [{ key: 'data.csv' }];
  });
}

export function changeBuckets(cloud: YcCloud, fields: object): void {
  cloud.fake.change(({ services }) => {
    for (const { row } of Object.values(services['storage bucket'] ?? {})) Object.assign(row, fields);
  });
}

export async function withFilledBucket(keys: object = {}, ephemeral = true): Promise<YcCloud> {
  const cloud = await openPreview(ephemeral);
  declareServices(cloud, { files: ['storage.bucket', { name: 'acme-files' }, keys] });
  await cloud.applied();
  fillBuckets(cloud);
  cloud.fake.clearCommands();
  return cloud;
}

export async function destroy(cloud: YcCloud) {
  const line = ['destroy', '--stack', 'shop', '--format', 'json'];
  const { stdout } = await cloud.run(line);
  return { planned: stdout, ...(await cloud.run([...line, '--confirm', JSON.parse(stdout).digest])) };
}
