import { expect, it } from 'vitest';
import { ORG, stepAt } from '../../../../support/cloud/google.ts';
import { folder, google } from '../../../../support/cloud/playbooks.ts';
import { applySteps, openProject, PROJECT } from '../../../../support/cloud/resources.ts';
import { database } from '../support/database.ts';

const topic = (fields = {}, tool = {}) =>
  google('it', 'pubsub.topics.ensure', { name: `${PROJECT}/topics/audit`, ...fields }, tool);

it.each([
  ['lables:', 'did you mean "labels"', topic({ lables: { a: 'b' } })],
  ['encodng:', 'did you mean "encoding"', topic({ schemaSettings: { encodng: 'JSON' } })],
  ['encoding:', 'did you mean "JSON"', topic({ schemaSettings: { encoding: 'JSN' } })],
  ['state:', 'output only', topic({ state: 'ACTIVE' })],
  ['labels:', 'must be a map', topic({ labels: 'a' })],
  ['messageRetentionDuration:', 'such as 86400s', topic({ messageRetentionDuration: '1d' })],
  ['name:', 'projects/{project}/topics/{topic}', topic({ name: `${PROJECT}/topic/audit` })],
  ['name:', 'is not a name', topic({ name: `${PROJECT}/topics/..` })],
  ['name:', 'wildcard', topic({ name: 'projects/-/topics/audit' })],
  ['version:', 'beside "input"', topic({ version: 'v1' })],
  ['version:', 'must be one of v1', topic({}, { version: 'v9' })],
  ['force:', 'option "force"', topic({}, { options: { force: true } })],
  ['- lables', 'did you mean "labels"', topic({}, { create_only: ['lables'] })],
  [
    '- messageTransforms',
    'write messageTransforms.disabled',
    topic({}, { create_only: ['messageTransforms[0].disabled'] }),
  ],
  ['name:', 'needs "project"', google('it', 'storage.buckets.ensure', { name: 'b/logs' })],
  ['rootPassword:', 'must come from the environment', database('in-plain-text')],
  [
    'action:',
    'did you mean "google.pubsub.topics.ensure"',
    google('it', 'pubsub.topic.ensure', { name: `${PROJECT}/topics/audit` }),
  ],
  ['version:', 'takes no "version"', folder('it', { parent: ORG, display_name: 'team' }, { version: 'v1' })],
])('refuses a mistake offline, at the line of `%s`: %s', async (line, message, step) => {
  const cloud = await openProject();
  cloud.write({ steps: [step] });
  const { failure } = await cloud.fail(['plan', 'playbook.yaml', '--offline']);
  expect(failure.diagnostics.map(({ detail, hint }) => `${detail} ${hint}`)).toEqual([
    expect.stringContaining(message),
  ]);
  expect(cloud.readText('playbook.yaml').split('\n')[(failure.diagnostics[0]?.source?.line ?? 0) - 1]).toContain(line);
});

it.each([
  ['dns.managedZones', 'projects/p1/managedZones/z', {}, 'dns.googleapis.com/dns/v1/projects/p1/managedZones'],
  [
    'compute.sslPolicies',
    'projects/p1/regions/r/sslPolicies/s',
    { version: 'beta' },
    'compute.googleapis.com/compute/beta/projects/p1/regions/r/sslPolicies',
  ],
  [
    'osconfig.guestPolicies',
    'projects/p1/guestPolicies/g',
    {},
    'osconfig.googleapis.com/v1beta/projects/p1/guestPolicies?guestPolicyId=g',
  ],
  [
    'aiplatform.featurestores',
    'projects/p1/locations/us-east1/featurestores/f',
    { options: { force: true } },
    'us-east1-aiplatform.googleapis.com/v1/projects/p1/locations/us-east1/featurestores?featurestoreId=f',
  ],
  ['storage.buckets', 'b/logs', { options: { project: 'p1' } }, 'storage.googleapis.com/storage/v1/b?project=p1'],
])('chooses the host, version and options of %s', async (kind, name, tool, url) => {
  const cloud = await openProject();
  cloud.write({ steps: [google('it', `${kind}.ensure`, { name }, tool)], defaults: { endpoint: undefined } });
  expect(stepAt((await cloud.plan('--offline')).plan, 'it').would_call).toMatchObject([{ url: `https://${url}` }]);
});

it('sends a create_only field once and never compares it', async () => {
  const cloud = await openProject();
  const step = (messageRetentionDuration: string) =>
    topic({ messageRetentionDuration }, { create_only: ['messageRetentionDuration'] });
  expect((await applySteps(cloud, [step('600s')])).writes).toMatchObject([
    { body: { messageRetentionDuration: '600s' } },
  ]);
  expect((await applySteps(cloud, [step('900s')])).writes).toEqual([]);
});
