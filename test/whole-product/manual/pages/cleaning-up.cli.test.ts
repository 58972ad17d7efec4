import { expect } from 'vitest';
import { leaving } from '../../../support/scenes/old-project.ts';
import { inConsole } from '../support/clouds.ts';
import { followPage, type Reader } from '../support/reader.ts';

async function oldProject(reader: Reader): Promise<void> {
  await reader.apply(`
- { step: project, action: google.cloudresourcemanager.projects.ensure, input: { project_id: acme-shop } }
- step: checkout
  action: google.run.services.ensure
  input:
    name: checkout
    template: { containers: [{ image: app, env: [{ name: TARGET, value: projects/acme-shop/topics/legacy }] }] }
`);
  await inConsole(reader, async (cloud) => {
    await leaving(cloud).disk('old-pg', { labels: { owner: 'bob' } });
    await leaving(cloud).topic('legacy');
  });
}

followPage('docs/guides/cleaning-up.md', {
  'Find unmanaged resources': async (reader) => {
    await oldProject(reader);
    await reader.rest();
    expect(reader.read('orphans.html')).toMatch(/2000 GB pd-ssd.*bob@acme\.example/s);
  },
  'Delete unmanaged resources': async (reader) => {
    await oldProject(reader);
    await reader.rest();
    const left = await reader.type('infra orphans shop.yaml --unmanaged # exit 2');
    expect(left).toMatch(/Unmanaged \(1\)\s+\S+topics\/legacy/);
  },
  'Delete what no playbook declares any more': async (reader) => {
    await oldProject(reader);
    reader.removeStep('checkout');
  },
});
