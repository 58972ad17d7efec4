import { expect, test } from 'vitest';
import { liveSteps, plan, project, resource, state, translate } from '../../../support/scenes/terraform.ts';

// An imported step has no literal that Google gave to the first environment, or its comment says so.

const P = `projects/${project}`;

test("--live does not send a trigger's id", async () => {
  const id = `${P}/locations/global/triggers/ci`;
  const [step] = await liveSteps([resource('cloudbuild_trigger.ci', { id, trigger_id: '3f2a' })], { name: 'ci' });
  expect(step?.tool).toEqual({ action: 'google.cloudbuild.triggers.ensure', input: { name: id } });
});

const STORE = 'locations/global/collections/default_collection/dataStores/docs';
const ENGINE = `${STORE}/siteSearchEngine`;
const site = (name: string, type: string) =>
  resource(`discovery_engine_target_site.${name}`, {
    id: `projects/42/${ENGINE}/targetSites/${name}`,
    project,
    location: 'global',
    data_store_id: 'docs',
    provided_uri_pattern: `acme.example/${name}/*`,
    type,
  });

test('a resource that Google names has its parent, under the id of its project', async () => {
  const input = { parent: `${P}/${STORE}`, providedUriPattern: 'acme.example/a/*', type: 'INCLUDE' };
  const { inputs, partial, held } = await translate(state(site('a', 'INCLUDE'), site('b', 'EXCLUDE')));
  expect([inputs['a'], partial, held]).toEqual([input, [], []]);
  const [step] = await liveSteps([site('a', 'INCLUDE')], { type: 'INCLUDE' });
  expect([step?.tool['input'], step?.lacks]).toEqual([input, []]);
});

test('resources that only their names tell apart keep those, and are partial', async () => {
  const sites = [site('a', 'INCLUDE'), site('b', 'INCLUDE')];
  const input = { name: `${P}/${ENGINE}/targetSites/a`, providedUriPattern: 'acme.example/a/*', type: 'INCLUDE' };
  const { inputs, partial } = await translate(state(...sites));
  expect([inputs['a'], partial]).toEqual([input, sites.map(({ address }) => address)]);
  const [step] = await liveSteps(sites, { type: 'INCLUDE' });
  expect([step?.tool['input'], step?.lacks]).toEqual([input, [expect.stringContaining('Google gave this name')]]);
});

test('a resource that Google does not list keeps its name, and is partial', async () => {
  const id = `${P}/locations/europe-west1/folders/3f2a`;
  const [step] = await liveSteps([resource('dataform_folder.x', { id, display_name: 'x' })], { displayName: 'x' });
  expect([step?.tool['input'], step?.lacks?.length]).toEqual([{ name: id, displayName: 'x' }, 1]);
});

test('a name that the configuration chose stays', async () => {
  const id = `${P}/sites/shop`;
  const site = resource('firebase_hosting_site.x', { id, project, site_id: 'shop' });
  expect(await translate(state(site))).toMatchObject({ inputs: { x: { name: id } }, held: [], partial: [] });
});

const ACCOUNT = 'bqcx-42@gcp-sa-bigquery-condel.iam.gserviceaccount.com';
const member = `serviceAccount:${ACCOUNT}`;
const role = 'roles/storage.objectViewer';
const connection = (name: string) =>
  resource(`bigquery_connection.${name}`, {
    id: `${P}/locations/US/connections/${name}`,
    cloud_resource: [{ service_account_id: ACCOUNT }],
  });
const DATABASE = resource('sql_database_instance.db', {
  id: 'db',
  project,
  name: 'db',
  service_account_email_address: ACCOUNT,
});

test.each([
  [connection('lake'), 'steps.lake.resource.cloudResource.serviceAccountId'],
  [DATABASE, 'steps.db.resource.serviceAccountEmailAddress'],
])('a grant refers to the account that Google gave to $address', async (owner, result) => {
  const after = { depends_on: [owner.address] };
  const { inputs, held } = await translate(
    state(
      connection('other'),
      owner,
      resource('project_iam_member.one', { project, role, member }, after),
      resource('storage_bucket_iam_binding.all', { bucket: 'b/acme-files', role, members: [member] }, after),
    ),
  );
  const late = `serviceAccount:{{ ${result} }}`;
  expect([inputs['one']?.['member'], inputs['all']?.['members'], held]).toEqual([late, [late], []]);
});

test('a grant refers to a result that is a whole member', async () => {
  const id = `${P}/locations/europe-west1/instances/cache`;
  const cache = resource('redis_instance.cache', { id, persistence_iam_identity: member });
  const grant = resource('project_iam_member.one', { project, role, member }, { depends_on: [cache.address] });
  const { inputs } = await translate(state(cache, grant));
  expect(inputs['one']?.['member']).toBe('{{ steps.cache.resource.persistenceIamIdentity }}');
});

test('a grant that its resource waits for names the account itself', async () => {
  const grant = resource('project_iam_member.one', { project, role, member });
  const { inputs } = await translate(state(grant, { ...DATABASE, depends_on: [grant.address] }));
  expect(inputs['one']?.['member']).toBe(member);
});

test('a clone comes over as a plain instance, and is partial', async () => {
  const clone = { ...DATABASE, values: { ...DATABASE.values, clone: [{ source_instance_name: 'main' }] } };
  const note = 'Left out: clone, which gave the resource its first contents. A new one starts empty.';
  expect(await translate(state(clone))).toMatchObject({
    held: [],
    partial: [clone.address],
    text: expect.stringContaining(note),
  });
  expect(await liveSteps([clone], { name: 'db' })).toMatchObject([{ lacks: [note] }]);
});

test('a clone that does not exist yet is held', async () => {
  const values = { project, name: 'db', clone: [{ source_instance_name: 'main' }] };
  expect((await translate(plan(resource('sql_database_instance.db', values)))).held).toEqual(['db']);
});

test("a machine refers to its template, without the first one's unique id", async () => {
  const link = `https://www.googleapis.com/compute/v1/${P}/global/instanceTemplates/base?uniqueId=42`;
  const { text } = await translate(
    state(
      resource('compute_instance_template.base', { project, name: 'base', machine_type: 'e2-small' }),
      resource('compute_instance_from_template.vm', {
        project,
        zone: 'us-central1-c',
        name: 'vm',
        source_instance_template: link,
      }),
    ),
  );
  expect(text).toContain('sourceInstanceTemplate: "{{ steps.base.resource.selfLink }}"');
});
