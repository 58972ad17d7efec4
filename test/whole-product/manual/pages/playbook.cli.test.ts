import { expect } from 'vitest';
import { expectToWorkAsTyped, followPage, type Reader } from '../support/reader.ts';
import { topic } from '../support/steps.ts';

const afterFirst = (reader: Reader) => reader.after('Playbooks');

/** The section's steps can be formatted and applied, and then plan no change. */
async function expectToApply(reader: Reader): Promise<void> {
  await reader.rest();
  await reader.type('infra fmt shop.yaml');
  await reader.apply();
  await reader.type('infra plan shop.yaml --detailed-exitcode');
}

async function applyAfterFirst(reader: Reader): Promise<void> {
  await afterFirst(reader);
  await expectToApply(reader);
}

followPage('docs/reference/playbook.md', {
  'Short names': expectToApply,
  'Global, regional or zonal': expectToApply,
  Environment: (reader) => {
    reader.env = { STRIPE_KEY: 'madeup', LOG_LEVEL: 'debug', OTHER: 'x' };
    return afterFirst(reader);
  },
  Loops: expectToApply,
  'Nested loops': expectToApply,
  Conditions: async (reader) => {
    await afterFirst(reader);
    await reader.apply(topic('debug'));
  },
  Grants: expectToApply,
  'Give a group access to a bucket or another resource': expectToApply,
  References: applyAfterFirst,
  'Data sources': expectToApply,
  Order: applyAfterFirst,
  'Folder paths': async (reader) => {
    const action = 'google.cloudresourcemanager.folders.ensure';
    await reader.apply(`
- { step: web, action: ${action}, input: { parent: organizations/123456789012, display_name: web } }
- { step: apps, action: ${action}, input: { parent: "{{ steps.web.resource.name }}", display_name: apps } }`);
    await expectToApply(reader);
  },
  'Data files': expectToApply,
  Filesets: (reader) => {
    for (const name of ['index.html', 'main.js.map', '.env']) reader.write(`public/${name}`, 'text');
    return expectToApply(reader);
  },
  'Ignore files': async (reader) => {
    await reader.after('Filesets');
    reader.write('public/.gitignore', 'key.json\n');
    reader.write('public/key.json', '{}');
    await reader.rest();
    expect(await reader.type('infra plan shop.yaml')).not.toContain('key.json');
  },
  'infra.yaml': async (reader) => {
    await afterFirst(reader);
    await reader.rest();
    // The sources have no release's number.
    reader.edit('>=0.19', '>=0.0.0-0', 'infra.yaml');
    await reader.type('infra validate');
  },
  'Default labels': async (reader) => {
    await expectToWorkAsTyped(reader);
    for (const step of ['orders', 'uploads', 'db'])
      expect(await reader.type(`infra show ${step} --emulator`)).toContain('cost-center: retail');
    expect(await reader.type('infra show uploads --emulator')).toContain('data: personal');
  },
  'Refuse a resource without labels': async (reader) => {
    await reader.after('Default labels');
    await expectToWorkAsTyped(reader);
    reader.edit('team: shop, ', '');
    await reader.type('infra plan shop.yaml --offline --policy team-label.yaml # exit 5');
  },
});
