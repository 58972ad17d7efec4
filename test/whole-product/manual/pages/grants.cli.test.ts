import { expect } from 'vitest';
import { followPage } from '../support/reader.ts';
import { topic } from '../support/steps.ts';

const FIRST = 'Grants, groups and revocations';

const grantToEve = (role: string) => `
- step: eve
  action: google.cloudresourcemanager.projects.iam.ensure_binding
  input: { project_id: acme-shop, role: ${role}, member: "user:eve@acme.example" }
`;

followPage('docs/reference/grants.md', {
  [FIRST]: (reader) => reader.apply(reader.take()),
  'What a member may do': (reader) => reader.after(FIRST),
  "Remove a person's access": (reader) => reader.after(FIRST),
  'Authoritative grants': async (reader) => {
    // A forgotten grant is like one that somebody made by hand.
    await reader.apply(grantToEve('roles/editor'));
    await reader.type('infra forget eve');
    await reader.type('infra forget eve --confirm DIGEST');
    reader.removeStep('eve');
  },
  'Give a role to these members and nobody else': async (reader) => {
    await reader.apply(
      '- { step: sales, action: google.bigquery.datasets.ensure, input: { name: sales, location: EU } }',
    );
    await reader.next();
    expect(await reader.type('infra plan shop.yaml')).toContain('1 to create, 0 to change, 1 to delete');
    await reader.type('infra apply --confirm DIGEST');
  },
  Groups: (reader) => reader.apply(reader.take()),
  Lockout: async (reader) => {
    await reader.apply(grantToEve('roles/owner') + topic('orders'));
    reader.removeStep('eve');
  },
});
