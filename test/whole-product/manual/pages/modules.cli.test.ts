import { expect } from 'vitest';
import { temporaryFolder } from '../../../support/temporary-folder.ts';
import { followPage, type Reader } from '../support/reader.ts';

/** Leaves the page's two files, and an empty cloud. */
async function saveFiles(reader: Reader): Promise<void> {
  await reader.after('Writing modules');
  const files = ['modules/queue.yaml', 'shop.yaml'].map((name) => [name, reader.read(name)] as const);
  reader.folder = temporaryFolder();
  for (const [name, text] of files) reader.write(name, text);
}

// ../../package/library.e2e.test.ts runs "Test a module".
followPage('docs/guides/modules.md', {
  Inputs: saveFiles,
  Outputs: async (reader) => {
    await saveFiles(reader);
    const module = reader.read('modules/queue.yaml').replace(/^outputs:.*/ms, '');
    reader.write('modules/queue.yaml', `${module}workload: { token: made-up }\n${reader.take()}`);
    reader.playbook = 'shop.yaml';
    reader.edit('outputs.topic', 'outputs.token');
    await reader.apply();
    expect(await reader.type('infra output shop.yaml')).not.toContain('made-up');
  },
  'Addresses and order': saveFiles,
  'What a module can do': async (reader) => {
    await saveFiles(reader);
    reader.edit("queue['prod']", 'queue');
    await reader.rest();
    expect(await reader.type('infra plan shop.yaml')).toContain('projects/acme-orders/topics/orders-dev');
  },
});
