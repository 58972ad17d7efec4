import { type Cloud, ORG, openCloudInside } from '../../support/cloud/google.ts';
import { folder } from '../../support/cloud/playbooks.ts';

export const urn = (name: string) => `google:cloudresourcemanager:folder:${ORG}/${name}`;

/** A stack owns two folders; the second was then removed from the playbook. */
export async function withOrphan(): Promise<Cloud> {
  const cloud = await openCloudInside();
  const [one, two] = ['one', 'two'].map((name) => folder(name, { parent: ORG, display_name: name }));
  cloud.write({ defaults: { stack: 'prod' }, steps: [one, two].flatMap((step) => step ?? []) });
  await cloud.applied();
  cloud.write({ defaults: { stack: 'prod' }, steps: [one].flatMap((step) => step ?? []) });
  cloud.resetRequests();
  return cloud;
}
