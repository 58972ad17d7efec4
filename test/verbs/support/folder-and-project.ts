import { type Cloud, ORG, openCloudInside } from '../../support/cloud/google.ts';
import { documentOf, verifySchema } from '../../support/cloud/ownership.ts';
import { folder, project } from '../../support/cloud/playbooks.ts';

export const FOLDER = `google:cloudresourcemanager:folder:${ORG}/one`;
export const PROJECT = 'google:cloudresourcemanager:project:acme-web';

export async function openFolderAndProject(): Promise<Cloud> {
  const cloud = await openCloudInside();
  return await cloud.given({
    defaults: { stack: 'prod' },
    steps: [
      folder('one', { parent: ORG, display_name: 'one' }),
      project('web', { project_id: 'acme-web', parent: '{{ steps.one.resource.name }}' }),
    ],
  });
}

export const verify = (cloud: Cloud, ...argv: readonly string[]) =>
  documentOf(cloud, verifySchema, 'log', 'verify', ...argv);
