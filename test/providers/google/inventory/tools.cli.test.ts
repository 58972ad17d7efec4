import { expect, test } from 'vitest';
import { pipelineSince } from '../../../../src/providers/google/inventory/deploys.ts';
import { become, findings, firstRun, importWith, openOn } from './support/lived-in/first-run.ts';
import { LOCATION, PROJECT, Project } from './support/lived-in/project.ts';
import { addDbt, addFirebase, addPipelines, addRecord, HERITAGE } from './support/lived-in/tools.ts';

function withPart(addPart: (project: Project, day: number) => void, day: number): Project {
  const project = new Project();
  addPart(project, day);
  return project;
}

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
  const { playbook } = await importWith(cloud, '--kind run.jobs --kind run.services');
  expect(playbook).toContain(`migrate:${'1'.repeat(40)}`);
  expect(playbook).not.toContain('0'.repeat(40));
});

test("a plain import pins the image, and drift's hint names each field of the deploy", async () => {
  const { cloud, imported } = await firstRun(await openOn(withPart(addPipelines, 0)), '--kind run.services');
  expect(imported.playbook).not.toContain('create_only');
  await become(cloud, withPart(addPipelines, 1));
  const { stdout } = await cloud.run(['drift', 'playbook.yaml', '--format', 'json']);
  expect(stdout).toContain('create_only: [template.containers.image, buildConfig]');
});

test("Firebase's functions are left out, and naming their kind leaves their code to Firebase", async () => {
  const cloud = await openOn(withPart(addFirebase, 0));
  expect((await importWith(cloud, '--kind all --short')).playbook).toContain(
    "what Firebase's command line deploys (1)",
  );
  await firstRun(cloud, '--kind cloudfunctions.functions --short');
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

function zone(): Project {
  const project = new Project();
  project.addShort('person', 'dns', `${PROJECT}/managedZones/acme`, { dnsName: 'acme.example.', description: 'Shop' });
  const values = { A: '203.0.113.9', AAAA: '2001:db8::1', CNAME: 'lb.example.', MX: '10 mail.example.' };
  const add = (maker: 'person' | 'manager', host: string, type: keyof typeof values, ...entries: string[]) => {
    addRecord(project, maker, host, type, values[type]);
    for (const entry of entries) addRecord(project, 'manager', entry, 'TXT', HERITAGE);
  };
  add('manager', 'old', 'A', 'old');
  add('person', 'old', 'MX');
  add('manager', 'both', 'A', 'both', 'a-both');
  add('person', 'both', 'AAAA');
  add('manager', 'docs', 'CNAME', 'k8s.cname-docs');
  add('manager', 'blog', 'CNAME', 'external-dns-blog');
  add('manager', 'data-www', 'A', 'data-www');
  add('person', 'www', 'A');
  add('manager', 'mail', 'A');
  addRecord(project, 'person', 'mail', 'TXT', HERITAGE, '"v=spf1 -all"');
  addRecord(project, 'manager', '_acme-challenge', 'TXT', '"token"');
  add('person', '_acme-challenge.www', 'CNAME');
  return project;
}

test("of a zone's records, only those that a tool has marked are left out", async () => {
  const { cloud, claimed } = await firstRun(await openOn(zone()));
  const byPeople = [...zone().resources].flatMap(([key, { maker }]) => (maker === 'person' ? key : []));
  expect(claimed.filter((key) => key.startsWith('//dns/')).sort()).toEqual(byPeople.sort());
  expect(await findings(cloud)).toEqual([]);
});

test('an adopted record that external-dns has changed is to be forgotten', async () => {
  const { cloud } = await firstRun(await openOn(zone()), '--kind dns.managedZones.rrsets');
  const project = zone();
  project.set('/both.acme.example./A', 'rrdatas', ['203.0.113.10']);
  await become(cloud, project);
  expect((await cloud.report('drift playbook.yaml')).diagnostics).toContainEqual(
    expect.objectContaining({ code: 'MANAGED_ELSEWHERE', detail: expect.stringContaining('external-dns') }),
  );
});

test("a dataset's tables are counted, until a stack has one of them", async () => {
  const { cloud, imported } = await firstRun(await openOn(withPart(addDbt, 0)));
  expect(imported.playbook).toContain('Left out: tables of datasets (2)');
  await become(cloud, withPart(addDbt, 1));
  const orphans = await cloud.report('orphans playbook.yaml --unmanaged');
  expect(orphans.unmanaged).toEqual([]);
  expect(JSON.stringify(orphans)).toContain('tables of datasets');

  await become(cloud, withPart(addDbt, 0));
  const { claimed } = await firstRun(cloud, '--kind all');
  expect(claimed.filter((key) => key.includes('/tables/'))).toHaveLength(2);
  await become(cloud, withPart(addDbt, 1));
  const { unmanaged } = await cloud.report('orphans playbook.yaml --unmanaged');
  expect(unmanaged).toMatchObject([{ name: expect.stringContaining('tables/refunds') }]);
});
