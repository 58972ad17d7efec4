import { expect, test } from 'vitest';
import { pipelineSince } from '../../../../src/providers/google/inventory/deploy-pipelines.ts';
import { become, findings, firstRun, importWith, openOn } from './support/lived-in/first-run.ts';
import { LOCATION, type Project } from './support/lived-in/project.ts';
import { addFirebase, addPipelines, withPart } from './support/lived-in/tools.ts';

test('a short import leaves the deploys to their pipelines, and an edit rolls none back', async () => {
  const { cloud, imported } = await firstRun(await openOn(withPart(addPipelines, 0)));
  expect(imported.playbook.match(/(?<=# Deployed by )[^.]+/g).sort()).toEqual([
    'Cloud Build',
    'Cloud Deploy',
    'GitHub Actions',
    'GitHub Actions',
  ]);
  const project = withPart(addPipelines, 1);
  project.set('services/storefront', 'ingress', 'INGRESS_TRAFFIC_ALL');
  await become(cloud, project);
  expect(await findings(cloud)).toEqual([expect.stringMatching(/storefront modified/)]);

  cloud.writeText('playbook.yaml', imported.playbook.replace(/^( +)template:$/m, '$1labels: { team: db }\n$&'));
  await cloud.applied();
  for (const edited of ['jobs/migrate', 'services/storefront']) {
    expect(cloud.writes).toContain(`PATCH /v2/${LOCATION}/${edited}`);
  }
  const { playbook } = await importWith(cloud, '--kind run.jobs --kind run.services --no-short');
  expect(playbook).toContain(`migrate:${'1'.repeat(40)}`);
  expect(playbook).not.toContain('0'.repeat(40));
});

test("a service account's deploy with plain gcloud is a pipeline's, unlike a person's or another tool's", async () => {
  const account = 'deployer@acme-shop.iam.gserviceaccount.com';
  const addServices = (project: Project, day: number) => {
    const add = (id: string, client: string, lastModifier: string) =>
      project.add('person', 'run', `${LOCATION}/services/${id}`, {
        client,
        lastModifier,
        template: { containers: [{ image: `gcr.io/acme-shop/api:${day}` }] },
      });
    add('ci', 'gcloud', account);
    add('by-hand', 'gcloud', 'ann@acme.example');
    add('other-tool', 'terraform', account);
  };
  const { cloud, imported } = await firstRun(await openOn(withPart(addServices, 0)), '--kind run.services');
  expect(imported.playbook).toContain('# Deployed by a service account with gcloud.');
  await become(cloud, withPart(addServices, 1));
  expect((await findings(cloud)).map((line) => line.replace(/.*\//, '')).sort()).toEqual([
    'acme-shop unmanaged',
    'by-hand modified template',
    'other-tool modified template',
  ]);
});

test("a plain import pins the image, and drift's hint names each field of the deploy", async () => {
  const { cloud, imported } = await firstRun(await openOn(withPart(addPipelines, 0)), '--kind run.services --no-short');
  expect(imported.playbook).not.toContain('create_only');
  await become(cloud, withPart(addPipelines, 1));
  const { stdout } = await cloud.run(['drift', 'playbook.yaml', '--format', 'json']);
  expect(stdout).toContain('create_only: [template.containers.image, buildConfig]');
});

test("Firebase's functions are left out, and naming their kind leaves their code to Firebase", async () => {
  const cloud = await openOn(withPart(addFirebase, 0));
  expect((await importWith(cloud, '--kind all')).playbook).toContain("what Firebase's command line deploys (1)");
  await firstRun(cloud, '--kind cloudfunctions.functions');
  await become(cloud, withPart(addFirebase, 1));
  const { resources } = await cloud.report('drift playbook.yaml');
  expect(resources).toMatchObject([
    { urn: expect.stringContaining(`${LOCATION}/functions/welcome`), drift: 'in_sync' },
  ]);
});

test.each([
  ['a new commit', { 'managed-by': 'github-actions', 'commit-sha': 'a' }, { 'commit-sha': 'b' }, 'GitHub Actions'],
  ['the first deploy', {}, { 'managed-by': 'github-actions' }, 'GitHub Actions'],
  ['a deploy by hand, which keeps the labels', { 'managed-by': 'github-actions', 'commit-sha': 'a' }, {}, null],
  ['a deploy by gcloud', {}, { 'deployment-tool': 'cli-gcloud' }, null],
])("whether a pipeline's mark is new: %s", (_, labels, changed, pipeline) => {
  expect(pipelineSince({ labels }, { labels: { ...labels, ...changed } })).toBe(pipeline);
});

test('a short import leaves a variable with the deployed commit to the pipeline, and no other', async () => {
  const addService = (project: Project, day: number) => {
    const commit = `3f9a1c${day}`;
    const env = [
      { name: 'GIT_SHA', value: commit },
      { name: 'SCHEMA', value: 'abcdef1' },
    ];
    project.add('person', 'run', `${LOCATION}/services/ci`, {
      labels: { 'managed-by': 'github-actions' },
      template: { containers: [{ image: `gcr.io/acme-shop/api:main-${commit}`, env }] },
    });
  };
  const { cloud, imported } = await firstRun(await openOn(withPart(addService, 0)), '--kind run.services');
  expect(imported.playbook.match(/containers\.env\[\w+\]/g)).toEqual(['containers.env[GIT_SHA]']);
  await become(cloud, withPart(addService, 1));
  expect(await findings(cloud)).toEqual([expect.stringMatching(/acme-shop unmanaged/)]);
});
