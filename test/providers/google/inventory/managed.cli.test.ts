import { expect, test } from 'vitest';
import { omit } from '../../../../src/core/values/value.ts';
import { codesOf } from '../../../support/cloud/google.ts';
import { google } from '../../../support/cloud/playbooks.ts';
import { disable } from '../../../support/cloud/responses.ts';
import { adopt, openShop, rewriteMemory, SHOP } from '../../../support/scenes/watching.ts';
import { become, discover, findings, firstRun, importWith, openOn } from './support/lived-in/first-run.ts';
import { addCluster } from './support/lived-in/kubernetes.ts';
import { ID, LOCATION, NETWORK, NUMBER, PROJECT, Project, REGION, ZONE } from './support/lived-in/project.ts';
import { shopOn } from './support/lived-in/shop.ts';

function clusterOn(day: number): Project {
  const project = new Project();
  addCluster(project, day, 'apps', 'person');
  project.firewall('safeguard', 'default-allow-ssh', '0.0.0.0/0');
  return project;
}

const stepsOf = (playbook: string) => playbook.replace(/^#.*\n/gm, '');

test('--kind all leaves out what a cluster manages, and naming the kind brings it in', async () => {
  const cloud = await openOn(clusterOn(0));
  const all = stepsOf((await importWith(cloud, '--kind all --no-short')).playbook);
  expect(all).toMatch(/default-allow-ssh[\s\S]*nodePools\/default-pool/);
  expect(all).not.toContain('gke-apps');
  const named = stepsOf((await importWith(cloud, '--kind all --kind compute.firewalls')).playbook);
  expect(named).toContain('gke-apps-f26e689e-all');
  expect(named).not.toContain('compute.disks');
  const inventory = await discover(cloud, 'inventory --kind all');
  expect(JSON.stringify(inventory.resources)).not.toContain('gke-apps');
  expect(inventory.not_searched).toContainEqual(expect.stringContaining('other resources manage'));
});

test('an adopted resource of a cluster is to be forgotten, and a prune names the cluster', async () => {
  const kinds = '--kind compute.disks --kind compute.firewalls';
  const { cloud, imported } = await firstRun(await openOn(clusterOn(0)), kinds);
  await become(cloud, clusterOn(1));
  const toForget = (name: string) =>
    expect.objectContaining({ code: 'MANAGED_ELSEWHERE', hint: expect.stringMatching(`infra forget .*${name}`) });
  for (const verb of ['drift', 'plan'])
    expect((await cloud.report(`${verb} playbook.yaml`)).diagnostics).toContainEqual(toForget('disks/gke-apps'));

  // Each import has a name of its own, and this one takes the place of the first.
  const name = /import-projects-[\w-]+/;
  const { playbook } = await importWith(cloud);
  cloud.writeText('playbook.yaml', playbook.replace(name, name.exec(imported.playbook)?.[0] ?? ''));
  expect((await cloud.report('orphans playbook.yaml')).diagnostics).toContainEqual(toForget('f26e689e-all'));
  const { stdout } = await cloud.run(['plan', 'playbook.yaml']);
  expect(stdout).toContain('infra forget');
  expect(stdout.replaceAll('destroy and prunes will leave it', '')).not.toContain('--prune');
  const { steps } = await cloud.report('plan playbook.yaml --prune');
  const rule = steps.find(({ address }: { address: string }) => address.endsWith('f26e689e-all'));
  expect(JSON.stringify(rule.dangers)).toContain('managed-elsewhere');
  expect(JSON.stringify(rule.diagnostics)).toContain('the GKE cluster apps');

  const { hint } = (await cloud.report('plan playbook.yaml')).diagnostics.at(-1);
  const forget = hint.replace(/.*infra (?=forget)/, '');
  expect((await cloud.report(forget.replace(' --stack shop', ''))).code).toBe(3);
  const confirm = `${forget} --confirm ${(await cloud.report(forget)).digest}`;
  expect([(await cloud.report(confirm)).code, (await cloud.report(confirm)).code]).toEqual([0, 0]);
  expect((await cloud.report('log owned')).owned).toMatchObject([{ urn: expect.stringContaining('allow-ssh') }]);
});

test('drift names the parts of an adopted cluster that it does not read', async () => {
  const { cloud } = await firstRun(await openOn(clusterOn(0)), '--kind container.clusters --no-short');
  const unchecked = async () => JSON.stringify((await cloud.report('drift playbook.yaml')).not_checked);
  expect(await unchecked()).toContain("GKE's nodes");
  expect(await unchecked()).not.toContain('default-pool');
  const name = `${PROJECT}/locations/us-central1-a/clusters/apps`;
  cloud.writeText('.infra/eventlog.jsonl', '');
  cloud.write({ steps: [google('apps', 'container.clusters.ensure', { name })] });
  await adopt(cloud);
  expect(await unchecked()).toContain('default-pool');
});

test("a function's new source is drift until it is adopted, and infra's own deployment is none", async () => {
  const { cloud } = await firstRun(await openOn(shopOn(0)), '--kind cloudfunctions.functions');
  const project = shopOn(0);
  project.set(`${LOCATION}/functions/export`, 'buildConfig.source.storageSource.generation', '2');
  await become(cloud, project);
  const driftReport = () => cloud.report('drift playbook.yaml');
  const [exported] = (await driftReport()).resources;
  expect(exported).toMatchObject({ drift: 'modified', unmanaged_fields: [{ danger: 'new-code' }] });
  await adopt(cloud, '--write');
  expect((await driftReport()).code).toBe(0);
  cloud.writeText('playbook.yaml', cloud.readText('playbook.yaml').replace('function-source.zip', 'next.zip'));
  await cloud.applied();
  expect((await driftReport()).code).toBe(0);
});

test('a step that has the text of a managed certificate survives its renewal', async () => {
  const cloud = await openOn(shopOn(0));
  const name = `${PROJECT}/global/sslCertificates/api`;
  const { certificate, type } = shopOn(0).resources.get(`//compute/${name}`)?.body ?? {};
  cloud.write({ steps: [google('api', 'compute.sslCertificates.ensure', { name, type, certificate })] });
  await adopt(cloud);
  await become(cloud, shopOn(7));
  expect((await cloud.plan()).plan.steps).toMatchObject([{ change: 'none' }]);
  expect((await cloud.report('drift playbook.yaml')).code).toBe(0);
});

test("look-alikes are people's, and so is a new account that the search lacks", async () => {
  const project = new Project();
  project.compute('person', 'global/networks/shop', { autoCreateSubnetworks: false });
  project.compute('person', `${REGION}/subnetworks/shop`, { network: NETWORK.replace('default', 'shop') });
  project.compute('person', `${ZONE}/disks/gke-notes`, { description: 'See kubernetes.io/docs' });
  project.compute('person', 'global/snapshots/volume', { labels: { 'goog-gke-volume': '' } });
  project.firewall('person', 'k8s-webhooks', '10.0.0.0/8');
  project.machine('person', 'web-test', { labels: { 'goog-terraform-provisioned': 'true' } });
  project.bucket('person', 'dataflow-staging-acme');
  project.add('person', 'pubsub', `${PROJECT}/topics/eventarc-input`);
  const { cloud, claimed } = await firstRun(await openOn(project));
  expect(claimed).toEqual(expect.arrayContaining([...project.resources.keys()]));

  project.account('person', `contractor@${ID}.iam.gserviceaccount.com`, 0);
  await become(cloud, project);
  cloud.emulator.addFault({ path: 'searchAllResources', action: { kind: 'respond', status: 200, body: {} } });
  expect(await findings(cloud)).toEqual([expect.stringContaining('contractor@')]);
});

test("a managed bucket whose policy can't be read is named", async () => {
  const project = new Project();
  const { cloud } = await firstRun(await openOn(project), '--kind project --no-short');
  project.bucket('manager', `${ID}_cloudbuild`);
  await become(cloud, project);
  cloud.deny('_cloudbuild/iam');
  const { diagnostics } = await cloud.report('orphans playbook.yaml --unmanaged');
  expect(codesOf(diagnostics)).toEqual(['PARTIAL_SEARCH']);
});

test("drift names a function's code that no baseline has, until the function is updated", async () => {
  const { cloud } = await firstRun(await openOn(shopOn(0)), '--kind cloudfunctions.functions');
  rewriteMemory(cloud, (memory) => ({
    ...memory,
    baseline: omit(memory.baseline ?? {}, ['buildConfig.source.storageSource']),
  }));
  expect(await cloud.drift()).toMatchObject({
    code: 0,
    stdout: expect.stringMatching(/Not checked: .*code of 1 function/),
  });
  cloud.writeText('playbook.yaml', cloud.readText('playbook.yaml').replace('function-source.zip', 'next.zip'));
  await cloud.applied();
  expect(await cloud.drift()).toMatchObject({ code: 0, stdout: expect.not.stringContaining('code of') });
});

test("a person's machine keeps its network, even if it is named like a node", async () => {
  const project = clusterOn(0);
  project.compute('safeguard', 'global/networks/default', { autoCreateSubnetworks: true });
  project.machine('person', 'gke-bastion');
  const { cloud } = await firstRun(await openOn(project), '--kind compute.networks --no-short');
  const { stdout } = await cloud.run(['destroy', 'playbook.yaml']);
  expect(stdout).toContain('gke-bastion');
  expect(stdout).not.toContain('gke-apps');
});

test("if no API tells the project's number, a resource that is named by it still counts once", async () => {
  const project = new Project();
  const secret = { name: `projects/${NUMBER}/secrets/maps`, replication: { automatic: {} } };
  project.add('person', 'secretmanager', `${PROJECT}/secrets/maps`, secret);
  const cloud = await openOn(project);
  const paths = {
    serviceusage: '^/v1/projects/[^/]+/services',
    cloudresourcemanager: '^/v[13]/projects/[^/:]+(:getIamPolicy)?$',
  };
  for (const [api, path] of Object.entries(paths)) {
    const metadata = { service: `${api}.googleapis.com`, consumer: 'projects/990011223344' };
    const details = [{ '@type': 'type.googleapis.com/google.rpc.ErrorInfo', reason: 'SERVICE_DISABLED', metadata }];
    const body = { error: { code: 403, status: 'PERMISSION_DENIED', message: 'It is disabled.', details } };
    cloud.emulator.addFault({ path, action: { kind: 'respond', status: 403, body } });
  }
  const { claimed, imported } = await firstRun(cloud);
  expect(claimed.filter((key) => key.includes('/secrets/'))).toEqual([...project.resources.keys()]);
  expect(imported.diagnostics).toMatchObject([{ code: 'API_DISABLED', hint: expect.stringContaining('990011223344') }]);
  expect((await findings(cloud)).join()).not.toContain('secrets');
});

test("one command has the APIs of all unread resources, if the caller's own project lacks them", async () => {
  const project = new Project();
  const names = {
    cloudtasks: `${LOCATION}/queues/mail`,
    workflows: `${LOCATION}/workflows/sync`,
    monitoring: `${PROJECT}/dashboards/1`,
  };
  for (const [api, name] of Object.entries({ ...names, pubsub: `${PROJECT}/topics/orders` }))
    project.add('person', api, name, { name });
  const cloud = await openOn(project);
  disable(cloud, '/dashboards', 'monitoring.googleapis.com', NUMBER);
  for (const [api, path] of Object.entries({ cloudtasks: '/queues', workflows: '/workflows', iam: '/serviceAccounts' }))
    disable(cloud, path, `${api}.googleapis.com`, '990011223344');
  const { diagnostics } = await importWith(cloud, '--kind all --no-short');
  const commands = JSON.stringify(diagnostics)
    .replaceAll('.googleapis.com', '')
    .match(/gcloud services enable [^"]+/g);
  expect(commands).toEqual(['gcloud services enable iam cloudtasks workflows --project=990011223344']);
});

test('the automatic backups of an adopted instance leave a clean drift whole', async () => {
  const settings = { tier: 'db-custom-1-3840', backupConfiguration: { enabled: true } };
  const instance = { name: `${SHOP}/instances/main`, region: REGION, databaseVersion: 'POSTGRES_15', settings };
  const cloud = await openShop([google('db', 'sqladmin.instances.ensure', instance)]);
  cloud.writeText('.infra/eventlog.jsonl', '');
  await adopt(cloud);
  const { not_checked } = await cloud.report('drift playbook.yaml --grants');
  expect(not_checked).toMatchObject([{ text: expect.stringContaining('automatic backups'), routine: true }]);
  expect((await cloud.run(['drift', 'playbook.yaml', '--grants'])).stdout).toContain('No drift: 1 in sync.');
});
