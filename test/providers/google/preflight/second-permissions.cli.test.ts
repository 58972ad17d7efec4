import { describe, expect, it } from 'vitest';
import { ORG, TOKEN } from '../../../support/cloud/google.ts';
import { google } from '../../../support/cloud/playbooks.ts';
import { given, openAs, PROJECT, preflight, questionsOf } from './support/preflight.ts';

const network = google('network', 'compute.networks.ensure', { project: 'acme-web', name: 'main' });
const RULE = { project: 'acme-web', name: 'ssh' };
const rule = (range: string) =>
  google('it', 'compute.firewalls.ensure', {
    ...RULE,
    network: 'main',
    sourceRanges: [range],
    allowed: [{ IPProtocol: 'tcp' }],
  });
const zone = google('zone', 'dns.managedZones.ensure', { project: 'acme-web', name: 'main', dnsName: 'acme.example.' });
const RECORD = { project: 'acme-web', zone: 'main', name: 'www.acme.example.', type: 'A' };
const record = (ttl: number) =>
  google('it', 'dns.managedZones.rrsets.ensure', { ...RECORD, ttl, rrdatas: ['192.0.2.1'] });
const services = ['compute', 'dns', 'run'].map((name) => `${name}.googleapis.com`);
const SEED = { projects: [{ projectId: 'acme-web', parent: ORG, services }] };

it.each([
  ['compute.networks.updatePolicy', 'update', [network, rule('10.0.0.0/16')], rule('10.1.0.0/16')],
  [
    'compute.networks.updatePolicy',
    'delete',
    [network, rule('10.0.0.0/16')],
    google('it', 'compute.firewalls.delete', RULE),
  ],
  ['dns.changes.create', 'update', [zone, record(60)], record(300)],
  ['dns.changes.create', 'delete', [zone, record(60)], google('it', 'dns.managedZones.rrsets.delete', RECORD)],
])('%s is also needed for the %s', async (permission, change, before, step) => {
  const cloud = await openAs({ lacks: [permission] }, SEED);
  await given(cloud, before);
  const { plan } = await preflight(cloud, [step]);
  expect(plan.steps).toMatchObject([{ change, preflight: { answer: 'no', missing: [permission] } }]);
  const [call] = plan.steps[0]?.would_call ?? [];
  const { method, url, body } = call as { method: string; url: string; body?: object };
  const headers = { authorization: `Bearer ${TOKEN}` };
  const refused = await fetch(url, { method, headers, body: body ? JSON.stringify(body) : null });
  expect([refused.status, await refused.text()]).toEqual([403, expect.stringContaining(permission)]);
});

it('a new image needs two small roles, though the playbook does not name the account', async () => {
  const cloud = await openAs({ lacks: ['run.services.update', 'iam.serviceAccounts.actAs'] });
  const name = `${PROJECT}/locations/europe-west1/services/web`;
  const web = (image: string) => google('web', 'run.services.ensure', { name, template: { containers: [{ image }] } });
  const account = google('robot', 'iam.serviceAccounts.ensure', { project: 'acme-web', account_id: 'the-robot' });
  await given(cloud, [account]);
  const template = { containers: [{ image: 'web:1' }], serviceAccount: 'the-robot@acme-web.iam.gserviceaccount.com' };
  await fetch(`${cloud.emulator.url}/v2/${PROJECT}/locations/europe-west1/services?serviceId=web`, {
    method: 'POST',
    headers: { authorization: 'Bearer someone-else', 'x-forwarded-host': 'run.googleapis.com' },
    body: JSON.stringify({ template }),
  });
  const { first } = await preflight(cloud, [web('web:2')]);
  const roles = ['roles/run.developer', 'roles/iam.serviceAccountUser'];
  expect(first).toMatchObject({ answer: 'no', role: roles[0], roles });
  const { stdout } = await cloud.run(['plan', 'playbook.yaml', '--preflight']);
  expect(stdout.replace(/\s+/g, ' ')).toContain(`(${roles.join(', ')})`);
});

it("switching a service's check of invokers needs the right to set its policy, and a new image does not", async () => {
  const cloud = await openAs({ lacks: ['run.services.setIamPolicy'] }, SEED);
  const name = `${PROJECT}/locations/europe-west1/services/web`;
  const web = (image: string, more = {}) =>
    google('web', 'run.services.ensure', { name, template: { containers: [{ image }] }, ...more });
  const open = { invokerIamDisabled: true };
  const refused = { answer: 'no', missing: ['run.services.setIamPolicy'], role: 'roles/run.admin' };
  expect((await preflight(cloud, [web('web:1', open)])).first).toMatchObject(refused);
  expect((await preflight(cloud, [web('web:1', { invokerIamDisabled: false })])).answers).toEqual({ web: 'yes' });
  await given(cloud, [web('web:1', open)]);
  expect((await preflight(cloud, [web('web:2', open)])).answers).toEqual({ web: 'yes' });
  expect((await preflight(cloud, [web('web:1', { invokerIamDisabled: false })])).first).toMatchObject(refused);
});

describe('a tag binding', () => {
  const tags = [
    google('key', 'cloudresourcemanager.tagKeys.ensure', { parent: ORG, shortName: 'environment' }),
    google('value', 'cloudresourcemanager.tagValues.ensure', {
      parent: '{{ steps.key.resource.name }}',
      shortName: 'prod',
    }),
  ];
  const binding = google('it', 'cloudresourcemanager.tagBindings.ensure', {
    parent: '//cloudresourcemanager.googleapis.com/folders/10',
    tagValue: '{{ steps.value.resource.name }}',
  });

  it("needs a permission on the tag's value", async () => {
    const cloud = await openAs({
      permissions: ['resourcemanager.*'],
      lacks: ['resourcemanager.tagValueBindings.create'],
    });
    await given(cloud, tags);
    const { answers, reasons, hints } = await preflight(cloud, [...tags, binding]);
    expect(answers).toMatchObject({ it: 'no' });
    expect(reasons).toEqual([expect.stringMatching(/tagValueBindings\.create is missing on .*tagValues\/\d+/)]);
    expect(hints).toEqual([expect.stringMatching(/tags values add-iam-policy-binding tagValues\/\d+ .*tagUser$/)]);
    expect(questionsOf(cloud)).toHaveLength(2);
  });

  it('needs another on the tagged resource', async () => {
    const cloud = await openAs({ lacks: ['resourcemanager.hierarchyNodes.createTagBinding'] });
    await given(cloud, tags);
    const { reasons } = await preflight(cloud, [...tags, binding]);
    expect(reasons).toEqual([
      'resourcemanager.hierarchyNodes.createTagBinding is missing on folders/10. roles/resourcemanager.tagUser has it.',
    ]);
  });

  it('of a value that the plan creates is asked of the organisation', async () => {
    const { answers } = await preflight(await openAs(), [...tags, binding]);
    expect(answers).toEqual({ key: 'yes', value: 'yes', it: 'yes' });
  });
});
