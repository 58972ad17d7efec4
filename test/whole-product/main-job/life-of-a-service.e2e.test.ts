import { readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test, vi } from 'vitest';
import { parse } from 'yaml';
import type { PlanDocument } from '../../support/cloud/contract.ts';
import { type Cloud, expectExit, ORG, openCloudInside, stepAt } from '../../support/cloud/google.ts';
import { changesBetween, expectAsPlanned } from '../../support/cloud/plan-is-true.ts';
import { yamlText } from '../../support/cloud/playbooks.ts';
import { ensureBuilt, ROOT } from '../../support/program/cli-process.ts';

const PROJECT = 'projects/acme-shop';
const APP = `v2/${PROJECT}/locations/europe-west1/services/shop`;
const STRICT = { operationPolls: 2, knobs: { strictResources: true, strictWorkloads: true } };
const DATA_STEPS = ['sql', 'databases', 'secret', 'cluster'];
const DEPLOYED_IMAGE = 'europe-docker.pkg.dev/acme-shop/images/shop:57';

function changesOf({ steps }: Pick<PlanDocument, 'steps'>) {
  return Object.fromEntries(
    steps.filter(({ change }) => change !== 'none').map(({ address, change }) => [address, change]),
  );
}

/** The fixture on a strict emulator. Edits of `playbook` are saved before each command. */
class Shop {
  readonly cloud: Cloud;
  readonly playbook = parse(readFileSync(join(ROOT, 'fixtures/playbooks/web-service/playbook.yaml'), 'utf8'));
  printed = '';

  constructor(cloud: Cloud) {
    this.cloud = cloud;
    Object.assign(this.playbook.defaults, cloud.defaults, { poll: { interval_ms: 10, max_attempts: 500 } });
  }

  tool(name: string) {
    return this.playbook.workflow.find(({ step }: { step: string }) => step === name).tool;
  }

  async infra(verb: string, ...flags: readonly string[]) {
    this.cloud.writeText('playbook.yaml', yamlText(this.playbook));
    const ended = await this.cloud.run([verb, 'playbook.yaml', '--out', 'json=out.json', ...flags]);
    const json = this.cloud.readText('out.json');
    this.printed += ended.stdout + ended.stderr + json;
    const plan: PlanDocument = JSON.parse(json);
    return { ...ended, plan, confirm: ['--confirm', plan.digest ?? ''] };
  }

  async expectClean(): Promise<void> {
    expectExit(await this.infra('plan', '--detailed-exitcode'), 0);
  }

  /** Plans and applies. The cloud must then be what the plan showed, and the next plan clean. */
  async change(...flags: readonly string[]) {
    const before = this.cloud.state;
    const planned = await this.infra('plan', ...flags);
    expectExit(planned, 0);
    expect(this.cloud.state).toEqual(before);
    expectExit(await this.infra('apply', '-q', ...flags, ...planned.confirm), 0);
    const after = this.cloud.state.resources;
    expectAsPlanned(planned.plan.steps, before.resources, after);
    await this.expectClean();
    return { text: planned.stdout, steps: changesOf(planned.plan), cloud: changesBetween(before.resources, after) };
  }

  /** Somebody else's request: a GET, or with a body a PATCH. */
  async google(service: string, path: string, body?: object) {
    const headers = { authorization: 'Bearer someone-else', 'x-forwarded-host': `${service}.googleapis.com` };
    const write = body && { method: 'PATCH', body: JSON.stringify(body) };
    const response = await fetch(`${this.cloud.emulator.url}/${path}`, { headers, ...write });
    expect(response.status).toBe(200);
    return JSON.parse(await response.text());
  }

  async password(version: number): Promise<string> {
    const { payload } = await this.google(
      'secretmanager',
      `v1/${PROJECT}/secrets/db-password/versions/${version}:access`,
    );
    return atob(payload.data);
  }

  get lastUserWrite(): unknown {
    return this.cloud.emulator.requests.findLast(({ method, path }) => method !== 'GET' && path.endsWith('/users'))
      ?.body;
  }
}

async function createFromNothing(shop: Shop): Promise<void> {
  const { steps } = await shop.change();
  expect(Object.values(steps)).toEqual(Array(41).fill('create'));
  expect(shop.cloud.emulator.requests.filter(({ status }) => status === 400 || status === 409)).toEqual([]);
  expect(await shop.password(1)).toMatch(/^[A-Za-z0-9]{32}$/);
  expect(shop.lastUserWrite).toMatchObject({ password: await shop.password(1) });
  const { ipAddresses } = await shop.google('sqladmin', `v1/${PROJECT}/instances/shop`);
  const { template } = await shop.google('run', APP);
  expect(ipAddresses).toEqual([{ type: 'PRIVATE', ipAddress: template.containers[0].env[0].value }]);
  const rule = await shop.google('compute', `compute/v1/${PROJECT}/global/forwardingRules/shop-https`);
  const record = await shop.google('dns', `dns/v1/${PROJECT}/managedZones/shop/rrsets/shop.acme.example./A`);
  expect(record.rrdatas).toEqual([rule.IPAddress]);
}

async function deployByPipeline(shop: Shop): Promise<void> {
  const { template } = await shop.google('run', APP);
  template.containers[0].image = DEPLOYED_IMAGE;
  const deployed = { client: 'gcloud', template: { ...template, revision: 'shop-00002-kax' } };
  await shop.google('run', `${APP}?updateMask=client,template`, deployed);
  await shop.expectClean();
  expectExit(await shop.infra('drift'), 0);
}

async function addSidecar(shop: Shop): Promise<void> {
  shop.tool('app').input.template.containers.unshift({ name: 'metrics', image: 'otel/collector:1' });
  const { steps, cloud, text } = await shop.change();
  expect(steps).toEqual({ app: 'update' });
  expect(text).toContain('otel/collector:1');
  expect(cloud).toEqual({
    'services/shop': {
      'template.containers[metrics].name': 'metrics',
      'template.containers[metrics].image': 'otel/collector:1',
      'template.containers[metrics].resources.cpuIdle': true,
      'template.containers[metrics].resources.limits.cpu': '1000m',
      'template.containers[metrics].resources.limits.memory': '512Mi',
    },
  });
}

async function growDisk(shop: Shop): Promise<void> {
  const operation = await shop.google('sqladmin', `v1/${PROJECT}/instances/shop`, {
    settings: { dataDiskSizeGb: '35' },
  });
  expect(operation.status).toBe('RUNNING');
  await shop.expectClean();
  // Google's own resize is still running, so the update has to wait for it.
  shop.tool('sql').input.settings.dataDiskSizeGb = 50;
  const { steps, cloud } = await shop.change();
  // A resize can't change the instance's address, so the app that uses the address is unchanged.
  expect(steps).toEqual({ sql: 'update' });
  expect(cloud).toEqual({ 'instances/shop': { 'settings.dataDiskSizeGb': '50' } });
}

async function rotatePassword(shop: Shop): Promise<void> {
  shop.tool('password').revision = 2;
  const { steps, cloud } = await shop.change();
  expect(steps).toEqual({ password: 'update', sql_user: 'update', app: 'update' });
  expect(cloud).toEqual({
    'versions/2': 'created',
    '2/payload': 'created',
    'services/shop': { 'template.containers[app].env[DB_PASSWORD].valueSource.secretKeyRef.version': '2' },
  });
  expect(await shop.password(2)).not.toBe(await shop.password(1));
  expect(shop.lastUserWrite).toMatchObject({ password: await shop.password(2) });
}

async function removeField(shop: Shop): Promise<void> {
  shop.tool('app').input.template.scaling = { maxInstanceCount: 10 };
  expect((await shop.change()).cloud).toEqual({ 'services/shop': { 'template.scaling.minInstanceCount': null } });
}

async function resizePool(shop: Shop): Promise<void> {
  shop.tool('pool').input.initialNodeCount = 5;
  const { steps, cloud } = await shop.change();
  expect(steps).toEqual({ pool: 'update' });
  expect(cloud).toEqual({
    'nodePools/workers': { initialNodeCount: 5 },
    'instanceGroupManagers/gke-shop-workers-grp': { targetSize: 5 },
  });
}

async function replacePoolAndGetKilled(shop: Shop): Promise<void> {
  const { cloud } = shop;
  const before = cloud.state.resources;
  shop.tool('pool').input.config.spot = true;
  const blocked = await shop.infra('plan');
  expect(changesOf(blocked.plan)).toEqual({ pool: 'blocked' });
  expect(blocked.stdout).toContain('--replace pool');
  const { plan, confirm } = await shop.infra('plan', '--replace', 'pool');
  expect(changesOf(plan)).toEqual({ pool: 'replace' });

  cloud.resetRequests();
  cloud.emulator.addFault({ method: 'POST', path: '/nodePools', times: 1, action: { kind: 'hang' } });
  const run = cloud.start(['apply', ...confirm]);
  await vi
    .waitFor(() => expect(cloud.writes).toHaveLength(2), { timeout: 30_000 })
    .finally(() => run.child.kill('SIGKILL'));
  expect((await run.ended).signal).toBe('SIGKILL');
  expect(changesBetween(before, cloud.state.resources)['nodePools/workers']).toBe('deleted');

  const locked = await cloud.run(['apply', ...confirm]);
  expectExit(locked, 5);
  expectExit(await cloud.run(['unlock', /infra unlock (\w+)/.exec(locked.stderr)?.[1] ?? '']), 0);
  expectExit(await cloud.run(['apply', ...confirm]), 0);
  expectAsPlanned(plan.steps, before, cloud.state.resources);
  expect(changesBetween(before, cloud.state.resources)['nodePools/workers']).toEqual({ 'config.spot': true });
  await shop.expectClean();
  // A finished replacement does not repeat under its digest.
  await cloud.run(['apply', ...confirm]);
  expect(cloud.writes.map((write) => write.split(' ')[0])).toEqual(['DELETE', 'POST', 'POST']);
}

async function prune(shop: Shop): Promise<void> {
  const balancer = ['https', 'proxy', 'certificate', 'url_map', 'backend', 'endpoints', 'address', 'dns_record'];
  shop.playbook.workflow = shop.playbook.workflow.filter(({ step }: { step: string }) => !balancer.includes(step));
  const { cloud } = await shop.change();
  expect(cloud).toEqual({
    'forwardingRules/shop-https': 'deleted',
    'targetHttpsProxies/shop': 'deleted',
    'sslCertificates/shop': 'deleted',
    'urlMaps/shop': 'deleted',
    'backendServices/shop': 'deleted',
    'networkEndpointGroups/shop': 'deleted',
    'addresses/shop': 'deleted',
    'shop.acme.example./A': 'deleted',
  });
  expect((await shop.google('run', APP)).template.containers[1].image).toBe(DEPLOYED_IMAGE);
}

async function pruneDatabaseByMistake(shop: Shop): Promise<void> {
  const before = shop.cloud.state.resources;
  const { databases } = shop.playbook.workload;
  const forgotten = databases.pop();
  const { plan, confirm } = await shop.infra('plan', '--prune');
  expect(plan.summary).toMatchObject({ delete: 0, held: 1 });
  expectExit(await shop.infra('apply', '--prune', ...confirm), 2);
  expect(shop.cloud.state.resources).toEqual(before);
  databases.push(forgotten);
  await shop.expectClean();
}

async function destroy(shop: Shop): Promise<void> {
  expect((await shop.infra('destroy')).plan.summary).toMatchObject({ delete: 0 });
  shop.tool('project').protect = false;
  await shop.change();
  const guarded = (await shop.infra('destroy')).plan;
  for (const kept of ['sql', 'databases[orders]', 'secret', 'cluster', 'project', 'billing', 'network', 'connection'])
    expect(stepAt(guarded, kept).held, kept).not.toBeNull();

  for (const step of DATA_STEPS) shop.tool(step).protect = false;
  shop.tool('sql').input.settings.deletionProtectionEnabled = false;
  expect((await shop.change()).cloud).toEqual({ 'instances/shop': { 'settings.deletionProtectionEnabled': false } });
  const { plan, confirm } = await shop.infra('destroy');
  // The project takes its contents along.
  expect(changesOf(plan)).toEqual({ project: 'delete' });
  shop.cloud.resetRequests();
  expectExit(await shop.infra('destroy', '-q', ...confirm), 0);
  expect(shop.cloud.writes).toHaveLength(1);
  expect(shop.cloud.projectOf('acme-shop').state).toBe('DELETE_REQUESTED');
  expect(changesOf((await shop.infra('destroy')).plan)).toEqual({});
}

function textOfFiles(folder: string): string {
  const paths = readdirSync(folder, { recursive: true, encoding: 'utf8' }).map((path) => join(folder, path));
  return paths.map((path) => (statSync(path).isFile() ? readFileSync(path, 'utf8') : '')).join('\n');
}

test('every plan in the life of a service is true', { timeout: 240_000 }, async () => {
  await ensureBuilt();
  const shop = new Shop(await openCloudInside(STRICT));
  await createFromNothing(shop);
  await deployByPipeline(shop);
  await addSidecar(shop);
  await growDisk(shop);
  await rotatePassword(shop);
  const passwords = [await shop.password(1), await shop.password(2)];
  await removeField(shop);
  await resizePool(shop);
  await replacePoolAndGetKilled(shop);
  await prune(shop);
  await pruneDatabaseByMistake(shop);
  await destroy(shop);
  const written = shop.printed + textOfFiles(shop.cloud.folder);
  expect([...passwords, ...passwords.map(btoa)].filter((password) => written.includes(password))).toEqual([]);
});

test('in a project that stays, destroy takes the service apart in an order that Google accepts', async () => {
  const cloud = await openCloudInside({ ...STRICT, seed: { projects: [{ projectId: 'acme-shop', parent: ORG }] } });
  const shop = new Shop(cloud);
  shop.playbook.workflow.shift();
  for (const step of DATA_STEPS) shop.tool(step).protect = false;
  shop.tool('sql').input.settings.deletionProtectionEnabled = false;
  await shop.change();
  const { confirm } = await shop.infra('destroy');
  expectExit(await shop.infra('destroy', '-q', ...confirm), 0);
  expect(Object.keys(cloud.state.resources)).toEqual([]);
  expect(cloud.emulator.requests.filter(({ status }) => status === 400 || status === 409)).toEqual([]);
});
