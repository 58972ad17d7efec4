import { type Cloud, expectExit, ORG, openCloudInside } from '../cloud/google.ts';

export const BUCKET = '/storage/v1/b/acme-assets';
export const OTHER_BUCKET = '/storage/v1/b/acme-backups';

export function playbook(cloud: Cloud, steps: string, workload = '{}'): string {
  const defaults = JSON.stringify({ ...cloud.defaults, stack: 'prod' });
  return `# The shop's storage.
apiVersion: infra/v1
metadata: { name: shop }
defaults: ${defaults}
workload: ${workload}
workflow:
  - step: project
    action: google.cloudresourcemanager.projects.ensure
    input: { project_id: acme-shop, parent: ${ORG}, displayName: 'The shop' }  # as on the invoice
  - step: apis
    action: google.serviceusage.services.enable
    input: { project_id: acme-shop, services: [storage.googleapis.com, pubsub.googleapis.com] }
${steps}`;
}

export function bucket(name: string, fields: string): string {
  return `  - step: ${name}
    action: google.storage.buckets.ensure
    input: { name: acme-${name}, project: acme-shop, location: EU, ${fields} }
`;
}

export async function openAppliedFiles(
  files: (cloud: Cloud) => Record<string, string>,
  ...flags: string[]
): Promise<Cloud> {
  const cloud = await openCloudInside();
  for (const [path, text] of Object.entries(files(cloud))) cloud.writeText(path, text);
  await cloud.applied(...flags);
  return cloud;
}

export async function adopt(cloud: Cloud, ...flags: string[]) {
  const ended = await cloud.run(['adopt', 'playbook.yaml', '--write', '--format', 'json', ...flags]);
  return { ...ended, document: JSON.parse(ended.stdout) };
}

export async function reviewAndWrite(cloud: Cloud, ...flags: string[]) {
  const review = await adopt(cloud, ...flags);
  const done = await adopt(cloud, ...flags, '--confirm', review.document.digest);
  expectExit(done, 0);
  return done.document.write;
}
