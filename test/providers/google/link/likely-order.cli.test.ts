import { describe, expect, it } from 'vitest';
import type { PlannedStep } from '../../../support/cloud/contract.ts';
import { ORG, stepAt } from '../../../support/cloud/google.ts';
import { planSteps } from '../../../support/cloud/outcomes.ts';
import { google, type Step, yamlText } from '../../../support/cloud/playbooks.ts';
import { applySteps, openProject, PROJECT } from '../../../support/cloud/resources.ts';

const ID = 'acme-logs';
const DEFAULTS = { project: ID, region: 'europe-west1' };
const EMAIL = `worker@${ID}.iam.gserviceaccount.com`;
const PROJECT_ID = '{{ steps.project.resource.projectId }}';
const NUMBER = '{{ steps.project.resource.projectNumber }}';

const project = google('project', 'cloudresourcemanager.projects.describe', {});
const web = (template = {}) =>
  google('web', 'run.services.ensure', { name: 'web', template: { containers: [{ image: 'hello' }], ...template } });
const grant = (resource: string, member = 'group:team@acme.example') =>
  google('grant', 'iam.bindings.ensure', { resource, role: 'roles/run.invoker', member });
const onWeb = (id: string) => grant(`//run.googleapis.com/projects/${id}/locations/europe-west1/services/web`);
const topic = (id: string) => google('topic', 'pubsub.topics.ensure', { name: `projects/${id}/topics/events` });
const api = google('api', 'serviceusage.services.enable', { service: 'pubsub.googleapis.com' });

async function offlinePlan(steps: readonly Step[], files: Record<string, object> = {}) {
  const cloud = await openProject();
  for (const [name, content] of Object.entries(files)) cloud.writeText(name, yamlText(content));
  cloud.declare(steps, DEFAULTS);
  const { plan } = await cloud.plan('--offline');
  return plan;
}

const dependenciesOf = async (address: string, steps: readonly Step[], files = {}) =>
  stepAt(await offlinePlan(steps, files), address).depends_on;

describe('a reference orders steps as its value would', () => {
  const network = 'projects/acme-logs/global/networks/main';

  it.each<[string, string, string, readonly Step[]]>([
    ['a grant after its resource', 'grant', 'web', [project, web(), onWeb(PROJECT_ID)]],
    ['the same behind a filter', 'grant', 'web', [project, web(), onWeb(PROJECT_ID.replace(' }}', ' | lower }}'))]],
    ['a topic after its API', 'topic', 'api', [project, api, topic(PROJECT_ID)]],
    [
      "the same with a billing link's project",
      'topic',
      'api',
      [
        google('billing', 'cloudbilling.projects.link', { billing_account: '0A1B2C-3D4E5F-6A7B8C' }),
        api,
        topic('{{ steps.billing.resource.projectId }}'),
      ],
    ],
    [
      "a subscription after a topic that has a NAT's name",
      'reader',
      'topic',
      [
        google('nat', 'compute.routers.nats.describe', { router: 'main', name: 'egress' }),
        google('topic', 'pubsub.topics.ensure', { name: `${PROJECT}/topics/{{ steps.nat.resource.name }}` }),
        google('reader', 'pubsub.subscriptions.ensure', { name: 'reader', topic: 'egress' }),
      ],
    ],
    [
      "a peering after its API, if its network's name is a result too",
      'peering',
      'api',
      [
        project,
        google('api', 'serviceusage.services.enable', { service: 'servicenetworking.googleapis.com' }),
        google('network', 'compute.networks.ensure', { name: `${PROJECT}/global/networks/${PROJECT_ID}` }),
        google('peering', 'servicenetworking.services.connections.ensure', {
          network: '{{ steps.network.resource.name }}',
          reservedPeeringRanges: ['peers'],
        }),
      ],
    ],
    [
      'a read after its API',
      'read',
      'api',
      [project, api, google('read', 'pubsub.topics.describe', { name: `projects/${PROJECT_ID}/topics/other` })],
    ],
    [
      'a step that writes the name out, after the one that takes it from a result',
      'reader',
      'topic',
      [
        project,
        topic(PROJECT_ID),
        google('reader', 'pubsub.subscriptions.ensure', { name: 'reader', topic: `${PROJECT}/topics/events` }),
      ],
    ],
    [
      "a service after its account's grant",
      'web',
      'grant',
      [
        google('account', 'iam.serviceAccounts.describe', { name: `${PROJECT}/serviceAccounts/${EMAIL}` }),
        grant(PROJECT, '{{ steps.account.resource.member }}'),
        web({ serviceAccount: '{{ steps.account.resource.email }}' }),
      ],
    ],
    [
      'a database after its peering',
      'db',
      'peering',
      [
        google('net', 'compute.networks.describe', { name: 'main' }),
        google('peering', 'servicenetworking.services.connections.ensure', { network, reservedPeeringRanges: ['sql'] }),
        google('db', 'sqladmin.instances.ensure', {
          name: 'db',
          databaseVersion: 'POSTGRES_16',
          settings: { tier: 'db-f1-micro', ipConfiguration: { privateNetwork: '{{ steps.net.resource.selfLink }}' } },
        }),
      ],
    ],
    [
      "a step after the resource that another step's field names",
      'second',
      'topic',
      [
        topic(ID),
        google('first', 'pubsub.subscriptions.ensure', { name: 'first', topic: `${PROJECT}/topics/events` }),
        google('second', 'pubsub.subscriptions.ensure', { name: 'second', topic: '{{ steps.first.resource.topic }}' }),
      ],
    ],
    [
      "a grant after a bucket that has the project's number in its name",
      'grant',
      'bucket',
      [
        project,
        google('bucket', 'storage.buckets.ensure', { name: `${NUMBER}-files`, location: 'EU' }),
        grant(`//storage.googleapis.com/projects/_/buckets/${NUMBER}-files`),
      ],
    ],
  ])('%s', async (_, address, needed, steps) => {
    expect(await dependenciesOf(address, steps)).toContain(needed);
  });

  it("through a loop's element", async () => {
    const topics = google(
      'topic',
      'pubsub.topics.ensure',
      { name: 'projects/{{ iter.owner.id }}/topics/events' },
      {},
      { loop: { in: [{ name: 'main', id: PROJECT_ID }], iterator: 'owner' } },
    );
    const { steps } = await offlinePlan([project, api, topics]);
    expect(steps.find(({ step }) => step === 'topic')?.depends_on).toContain('api');
  });

  it("through a module's input", async () => {
    const part = {
      apiVersion: 'infra/v1',
      metadata: { name: 'part' },
      inputs: { id: { type: 'string' } },
      workflow: [
        {
          step: 'topic',
          action: 'google.pubsub.topics.ensure',
          input: { name: 'projects/{{ workload.id }}/topics/t1x' },
        },
      ],
    };
    const use = { step: 'part', use: './part.yaml', with: { id: PROJECT_ID } } as unknown as Step;
    expect(await dependenciesOf('part/topic', [project, api, use], { 'part.yaml': part })).toContain('api');
  });

  it('and one apply creates a service and its grant, without a warning', async () => {
    const cloud = await openProject();
    cloud.declare([project, web(), onWeb(PROJECT_ID)], DEFAULTS);
    expect(stepAt((await cloud.plan()).plan, 'grant').diagnostics).toEqual([]);
    await cloud.applied();
  });
});

describe('that order is soft', () => {
  it('it is left out where it would close a cycle', async () => {
    const first = { ...web(), depends_on: ['grant'] };
    const plan = await offlinePlan([project, first, onWeb(PROJECT_ID)]);
    expect(stepAt(plan, 'grant').depends_on).toEqual(['project']);
  });

  it('the digest does not cover it', async () => {
    const cloud = await openProject();
    await applySteps(cloud, [
      google('api', 'serviceusage.services.enable', { project_id: ID, service: 'pubsub.googleapis.com' }),
    ]);
    cloud.declare([project, api, topic(PROJECT_ID)], DEFAULTS);
    const { plan } = await cloud.plan();
    expect(stepAt(plan, 'topic').depends_on).toEqual(['api', 'project']);
    const stored = JSON.parse(cloud.readText(`.infra/plans/${plan.digest}.json`));
    expect(JSON.stringify(stored)).toContain('"depends_on":["project"]');
  });

  it('a likely value is not shown', async () => {
    const read = google('project', 'cloudresourcemanager.projects.describe', { project_id: 'acme-elsewhere' });
    const plan = await offlinePlan([read, topic(PROJECT_ID)]);
    expect(JSON.stringify(stepAt(plan, 'topic'))).not.toContain('acme-elsewhere');
  });
});

describe('new code is deployed', () => {
  const owner = google('project', 'cloudresourcemanager.projects.describe', { project_id: ID });
  const bucket = (name: string) => google('bucket', 'storage.buckets.ensure', { name, project: ID, location: 'EU' });
  const zip = (inBucket: string, content: string) =>
    google('zip', 'storage.buckets.objects.ensure', { bucket: inBucket, name: 'v1/code/app.zip', content });
  const hook = (storageSource: object) =>
    google('hook', 'cloudfunctions.functions.ensure', {
      name: `${PROJECT}/locations/europe-west1/functions/hook`,
      buildConfig: { runtime: 'nodejs22', entryPoint: 'main', source: { storageSource } },
    });
  const OF_BUCKET = '{{ steps.bucket.resource.name }}';
  const OF_UPLOAD = { bucket: '{{ steps.zip.resource.bucket }}', object: '{{ steps.zip.resource.name }}' };
  const byName = { bucket: OF_BUCKET, object: 'v1/code/app.zip' };

  it.each<[string, (content: string) => readonly Step[]]>([
    ["the bucket's step", (content) => [bucket('acme-src'), zip('acme-src', content), hook(byName)]],
    ["the upload's step", (content) => [bucket('acme-src'), zip(OF_BUCKET, content), hook(OF_UPLOAD)]],
    [
      "a bucket's step that is named by the project's number",
      (content) => [owner, bucket(`src-${NUMBER}`), zip(OF_BUCKET, content), hook(byName)],
    ],
    [
      "a bucket's step that is named by a value that only a read has",
      (content) => [
        owner,
        bucket('src-{{ steps.project.resource.state | lower }}'),
        zip(OF_BUCKET, content),
        hook(byName),
      ],
    ],
  ])('if the function takes its source from %s', async (_, stepsWith) => {
    const cloud = await openProject();
    await applySteps(cloud, stepsWith('one'));
    const { change, diagnostics } = stepAt(await planSteps(cloud, stepsWith('two')), 'hook');
    expect([change, ...diagnostics.map(({ code }) => code)]).toEqual(['update', 'SOURCE_CHANGED']);
    cloud.resetRequests();
    await cloud.slow.applied();
    expect(cloud.writes).toEqual([expect.stringMatching(/upload/), expect.stringMatching(/functions\/hook/)]);
    expect(stepAt((await cloud.plan()).plan, 'hook').change).toBe('none');
  });

  it('if the upload makes the object again, so that the plan does not know its results', async () => {
    const cloud = await openProject();
    const stepsWith = (content: string) => [bucket('acme-src'), zip('acme-src', content), hook(OF_UPLOAD)];
    await applySteps(cloud, stepsWith('one'));
    await cloud.outOfBand('DELETE', '/storage/v1/b/acme-src/o/v1%2Fcode%2Fapp.zip');
    const { unknown, diagnostics } = stepAt(await planSteps(cloud, stepsWith('two')), 'hook');
    expect([...unknown, ...diagnostics.map(({ code }) => code)]).toEqual(['buildConfig', 'SOURCE_CHANGED']);
    cloud.resetRequests();
    await cloud.applied();
    expect(cloud.writes).toEqual([expect.stringMatching(/upload/), expect.stringMatching(/functions\/hook/)]);
  });
});

describe('a name that starts with a result', () => {
  const named = (name: string, more = {}) => google('events', 'pubsub.topics.ensure', { name, ...more });
  const planned = async (steps: readonly Step[], existing: readonly Step[] = []) => {
    const cloud = await openProject();
    if (existing.length > 0) await applySteps(cloud, existing);
    cloud.declare(steps, DEFAULTS);
    return stepAt((await cloud.plan()).plan, 'events');
  };

  it.each([
    [`${PROJECT_ID}-events`, /topics\/acme-logs-events$/],
    ['{{ steps.project.resource.projectId | upper }}-events', /topics\/ACME-LOGS-events$/],
  ])('%s takes the project of defaults', async (name, urn) => {
    expect(await planned([project, named(name)])).toMatchObject({ change: 'create', urn: expect.stringMatching(urn) });
  });

  it('stays a full name if its value is one', async () => {
    const read = google('read', 'pubsub.topics.describe', { name: `${PROJECT}/topics/events` });
    const { urn } = await planned([read, named('{{ steps.read.resource.name }}-dead')], [topic(ID)]);
    expect(urn).toMatch(/:projects\/acme-logs\/topics\/events-dead$/);
  });

  it("keeps the project of a Compute resource of the step's own kind", async () => {
    const read = google('read', 'compute.networks.describe', { name: 'projects/acme-host/global/networks/main' });
    const name = '{{ steps.read.resource.name }}-two';
    const steps = [
      read,
      google('same', 'compute.networks.ensure', { name }),
      google('other', 'compute.routers.ensure', { name, network: 'main' }),
    ];
    const plan = await offlinePlan(steps);
    expect(stepAt(plan, 'same').desired).toMatchObject({ name: '(known after apply: read.resource.selfLink)-two' });
    expect(stepAt(plan, 'other').desired).toMatchObject({
      name: `${PROJECT}/regions/europe-west1/routers/(known after apply: read.resource.name)-two`,
    });
  });

  it('is told to write its project in the input, if only the cloud knows its form', async () => {
    const name = '{{ steps.project.resource.state }}-events';
    const { change, diagnostics } = await planned([project, named(name)]);
    expect([change, diagnostics[0]?.hint]).toEqual([
      'blocked',
      expect.stringMatching(/^write project: \S+ in the input/),
    ]);
    expect((await planned([project, named(name, { project: ID })])).change).toBe('create');
  });
});

it("creates a peering that refers to its network's name, if that name is a result too", async () => {
  const cloud = await openProject();
  const network = '{{ steps.network.resource.name }}';
  const range = { name: 'peers', network, addressType: 'INTERNAL', purpose: 'VPC_PEERING', prefixLength: 20 };
  cloud.declare(
    [
      google('bucket', 'storage.buckets.ensure', { name: 'acme-files', location: 'EU' }),
      google('network', 'compute.networks.ensure', {
        name: '{{ steps.bucket.resource.name }}',
        autoCreateSubnetworks: false,
      }),
      google('range', 'compute.addresses.ensure', range),
      google('peering', 'servicenetworking.services.connections.ensure', { network, reservedPeeringRanges: ['peers'] }),
    ],
    DEFAULTS,
  );
  expect(stepAt(await cloud.applied(), 'peering').outcome).toBe('changed');
  expect((await cloud.plan('--detailed-exitcode')).code).toBe(0);
});

it('destroy lets a resource go with its project, if it waits for that and takes the id from a third step', async () => {
  const cloud = await openProject();
  const name = 'projects/{{ steps.account.resource.projectId }}/topics/events';
  cloud.declare(
    [
      google('project', 'cloudresourcemanager.projects.ensure', { project_id: 'acme-new', parent: ORG }),
      google('account', 'iam.serviceAccounts.ensure', { project: 'acme-new', name: 'worker' }),
      google('topic', 'pubsub.topics.ensure', { name }, {}, { depends_on: ['project'] }),
    ],
    { protect: false },
  );
  await cloud.applied();
  expect(stepAt<PlannedStep>(await cloud.json('destroy playbook.yaml'), 'topic').change).toBe('none');
});

it('destroy lets a resource go with the project that it refers to', async () => {
  const cloud = await openProject();
  const owner = google('project', 'cloudresourcemanager.projects.ensure', { project_id: 'acme-new', parent: ORG });
  const account = google('account', 'iam.serviceAccounts.ensure', { project: 'acme-new', name: 'worker' });
  const input = { name: 'projects/{{ steps.account.resource.projectId }}/topics/events', labels: { of: NUMBER } };
  cloud.declare([owner, account, google('topic', 'pubsub.topics.ensure', input)], { protect: false });
  await cloud.applied();
  expect(stepAt<PlannedStep>(await cloud.json('destroy playbook.yaml'), 'topic').change).toBe('none');
});
