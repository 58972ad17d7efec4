import { expect, it } from 'vitest';
import { expectExit, ORG } from '../support/cloud/google.ts';
import { documentOf, whySchema } from '../support/cloud/ownership.ts';
import { folder, project } from '../support/cloud/playbooks.ts';
import { FOLDER, openFolderAndProject } from './support/folder-and-project.ts';

it('why tells the history of a resource under every name that it had', async () => {
  const cloud = await openFolderAndProject();
  cloud.write({
    defaults: { stack: 'prod' },
    steps: [
      folder('one', { parent: ORG, display_name: 'two', was: { display_name: 'one' } }),
      project('web', { project_id: 'acme-web', parent: '{{ steps.one.resource.name }}' }),
    ],
  });
  await cloud.applied();
  const renamed = `google:cloudresourcemanager:folder:${ORG}/two`;
  const { document, ...ended } = await documentOf(cloud, whySchema, 'why', renamed);
  expectExit(ended, 0);
  const old = await documentOf(cloud, whySchema, 'why', FOLDER);
  expect(old.document.history).toEqual(document.history);
  expect(document.history.length).toBeGreaterThanOrEqual(6);
  const human = await cloud.run(['why', renamed]);
  expect(human.stdout).toContain('renamed from folder "one"');
  const unknown = await documentOf(cloud, whySchema, 'why', 'google:nothing');
  expectExit(unknown, 0);
  expect(unknown.document.history).toEqual([]);
});
