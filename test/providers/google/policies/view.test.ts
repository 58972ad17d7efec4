import { expect, test } from 'vitest';
import type { ValueObject } from '../../../../src/core/values/value.ts';
import { viewOf } from '../../../../src/providers/google/policies/view.ts';
import { cloudOf, ORG, see } from '../support/cloud.ts';
import { project, seed } from '../support/organization.ts';
import { declared, stepOf } from '../support/steps.ts';

const P = 'projects/acme-web';
const GRANT = { role: 'roles/viewer', member: 'user:ann@acme.example' };

function viewOfNew(kind: string, input: ValueObject) {
  const declaration = declared(stepOf('it', `${kind}.ensure`, input));
  return viewOf({ declaration, desired: declaration.desired, live: null }, true);
}

test.each<[string, ValueObject, string]>([
  ['compute.disks', { name: `${P}/zones/europe-west1-b/disks/data` }, 'europe-west1-b'],
  ['compute.networks', { name: `${P}/global/networks/main` }, 'global'],
  ['storage.buckets', { name: 'acme-files', project: 'acme-web', location: 'EU' }, 'eu'],
  ['pubsub.topics', { name: `${P}/topics/orders` }, ''],
  ['iam.bindings', { resource: `//run.googleapis.com/${P}/locations/us-east1/services/web`, ...GRANT }, 'us-east1'],
])('one of %s with %j has the location "%s"', (kind, input, location) => {
  expect(viewOfNew(kind, input).place()).toEqual({ project: 'acme-web', location });
});

test.each([
  ['compute.networks', `${P}/global/networks/main`, 'main'],
  ['pubsub.topics', `${P}/topics/orders`, `${P}/topics/orders`],
])("a new one of %s has its name in the API's form", (kind, name, shown) => {
  expect(viewOfNew(kind, { name })).toMatchObject({ before: null, after: { name: shown } });
});

test('a grant is a policy with one binding', () => {
  expect(viewOfNew('iam.bindings', { resource: P, ...GRANT }).after).toEqual({
    resource: P,
    bindings: [{ role: GRANT.role, members: [GRANT.member], condition: null }],
  });
});

test("an edited project has the API's field names, and keeps the live values that its step leaves out", async () => {
  const step = project('acme-prod', ORG, { labels: { team: 'shop' } });
  const { declaration, desired, observation } = await see(await cloudOf({ seed }), step);
  if (observation.kind !== 'present') expect.unreachable();
  expect(viewOf({ declaration, desired, live: observation }, false)).toMatchObject({
    before: { parent: 'folders/10', labels: { env: 'prod' } },
    after: { parent: ORG, displayName: 'Acme Prod', labels: { env: 'prod', team: 'shop' } },
  });
});
