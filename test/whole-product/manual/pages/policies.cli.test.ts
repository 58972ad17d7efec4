import { expect } from 'vitest';
import { followPage } from '../support/reader.ts';
import { bucket } from '../support/steps.ts';

const FIRST = 'Forbidding changes with policies';

const GMAIL = `
- step: role
  action: google.cloudresourcemanager.projects.iam.ensure_binding
  input: { project_id: acme-shop, role: roles/browser, member: "user:eve@gmail.com" }
- step: team
  action: google.cloudidentity.groups.ensure
  input:
    parent: customers/C01234567
    groupKey: { id: support@acme.example }
    labels: { cloudidentity.googleapis.com/groups.discussion_forum: "" }
- step: member
  action: google.cloudidentity.groups.memberships.ensure
  input: { parent: "{{ steps.team.resource.name }}", preferredMemberKey: { id: eve@gmail.com } }
`;

const verdictsIn = (output: string) => output.match(/^Forbidden by .*/gm)?.sort();

followPage('docs/guides/policies.md', {
  [FIRST]: (reader) => reader.add(bucket('website')),
  'Allow an exception': (reader) => {
    reader.now = () => Date.parse('2027-01-01');
    return reader.after(FIRST);
  },
  'Write your own': async (reader) => {
    reader.add(bucket('uploads', 'location: US'));
    await reader.rest();
    expect(verdictsIn(await reader.type('infra plan shop.yaml # exit 5'))).toEqual(['Forbidden by eu-only: uploads']);
  },
  // unprotected-data.cli.test.ts tries `keep-data`.
  'Policies to start from': async (reader) => {
    await reader.after(FIRST);
    reader.write('infra.yaml', 'policies: [policies/*.yaml]\n');
    reader.add(bucket('uploads', 'location: US') + GMAIL);
    await reader.next();
    expect(verdictsIn(await reader.type('infra plan shop.yaml # exit 5'))).toEqual([
      'Forbidden by europe-only: uploads',
      'Forbidden by no-gmail-grants: role',
      'Forbidden by no-gmail-members: member',
      'Forbidden by nothing-public: public',
    ]);
  },
  "If a policy can't be decided": async (reader) => {
    reader.add(bucket('bare') + bucket('labelled', 'location: EU, labels: { cost-center: shop }'));
    await reader.next();
    const plan = await reader.type('infra plan shop.yaml --policy policies # exit 5');
    expect(verdictsIn(plan)).toEqual(['Forbidden by cost-center: bare']);
    expect(plan).not.toContain('POLICY_UNDECIDED');
  },
});
