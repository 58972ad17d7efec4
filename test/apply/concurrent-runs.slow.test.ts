import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { startRace } from '../support/cloud/race.ts';
import { BUCKET, PROJECT, SEED, topic } from '../support/scenes/team-project.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';

const step = (name: string, action: string, input: object) => ({
  step: name,
  tool: { kind: 'provider', action: `google.${action}`, input },
});
const grant = (name: string) =>
  step(name, 'cloudresourcemanager.projects.iam.ensure_binding', {
    project_id: PROJECT,
    role: 'roles/viewer',
    member: `user:${name}@example.com`,
  });
const behind = (names: readonly string[], first: object) => ({ ...first, depends_on: names });
const protecting = (one: ReturnType<typeof step>, protect: boolean) => ({ ...one, tool: { ...one.tool, protect } });
const SHARED = topic('shared');
const BY_DEFAULT = step('files', 'storage.buckets.ensure', { project: PROJECT, name: 'acme-files', location: 'EU' });
const FILES = protecting(BY_DEFAULT, false);
const PAGE = step('page', 'storage.buckets.objects.ensure', {
  bucket: 'acme-files',
  name: 'index.html',
  content: 'hi',
});

/** Creates or deletes the topic `shared` behind the log's back. */
function byHand({ url }: { readonly url: string }, method: 'PUT' | 'DELETE') {
  const headers = { authorization: 'Bearer test', 'x-forwarded-host': 'pubsub.googleapis.com' };
  return fetch(`${url}/v1/${SHARED.tool.input.name}`, { method, headers, ...(method === 'PUT' && { body: '{}' }) });
}

interface Result {
  readonly json: { steps: { address: string; outcome: string; diagnostics: { code: string }[] }[] };
}

/** Each step's outcome, or `STALE`. */
function outcomes({ json }: Result) {
  const isStale = ({ code }: { code: string }) => code === 'STALE';
  return Object.fromEntries(
    json.steps.map((one) => [one.address, one.diagnostics.some(isStale) ? 'STALE' : one.outcome]),
  );
}

describe.each([
  ['a log file', () => ({ INFRA_EVENTLOG: join(temporaryFolder(), 'log.jsonl') })],
  ['a shared log', (origin: string) => ({ INFRA_EVENTLOG: `gs://${BUCKET}/log`, STORAGE_EMULATOR_HOST: origin })],
])('two runs on %s', (_name, log) => {
  /** Dev has applied `steps`, and its destroy waits in the delete of the topic `slow`, which goes first. Prod has applied `ofProd`. */
  async function duringDestroy(steps: readonly { step: string }[], ofProd: readonly object[] = []) {
    const { cloud, gate, stack } = await startRace(log);
    const names = steps.map((one) => one.step);
    const dev = stack('dev', [...steps, behind(names, topic('slow'))]);
    expect(await dev.apply()).toMatchObject({ code: 0 });
    if (ofProd.length > 0) expect(await stack('prod', ofProd).apply()).toMatchObject({ code: 0 });
    const held = gate.hold('DELETE', '/topics/slow');
    const destroying = dev.destroy();
    await held.reached;
    const finish = () => {
      held.open();
      return destroying;
    };
    return { cloud, gate, stack, dev, finish };
  }

  test('a resource that another stack has claimed since the plan is not deleted', async () => {
    const { stack, finish } = await duringDestroy([SHARED, topic('own')]);
    const prod = stack('prod', [protecting(SHARED, true)]);
    expect((await prod.apply()).code).toBe(0);
    const destroyed = await finish();
    expect(destroyed.code).toBe(5);
    expect(outcomes(destroyed)).toEqual({ slow: 'deleted', own: 'deleted', shared: 'STALE' });
    expect(outcomes(await prod.apply())).toEqual({ shared: 'noop' });
  });

  test('a route stays if another stack has just protected a resource that needs it', async () => {
    const network = `projects/${PROJECT}/global/networks/main`;
    const route = {
      name: `projects/${PROJECT}/global/routes/out`,
      network,
      destRange: '0.0.0.0/0',
      nextHopIp: '10.0.0.2',
    };
    const { stack, finish } = await duringDestroy([
      step('network', 'compute.networks.ensure', { name: network, autoCreateSubnetworks: true }),
      step('route', 'compute.routes.ensure', route),
    ]);
    const machine = step('machine', 'compute.instances.ensure', {
      name: `projects/${PROJECT}/zones/europe-west1-b/instances/web`,
      machineType: 'zones/europe-west1-b/machineTypes/e2-small',
      disks: [
        { boot: true, initializeParams: { sourceImage: 'projects/debian-cloud/global/images/family/debian-12' } },
      ],
      networkInterfaces: [{ network }],
    });
    expect(await stack('prod', [protecting(machine, true)]).apply()).toMatchObject({ code: 0 });
    expect(outcomes(await finish())).toEqual({ slow: 'deleted', route: 'STALE', network: 'blocked' });
  });

  test('a topic stays if a new, unprotected resource of another stack names it', async () => {
    const { stack, finish } = await duringDestroy([SHARED]);
    const job = step('job', 'cloudscheduler.jobs.ensure', {
      name: `projects/${PROJECT}/locations/europe-west1/jobs/nightly`,
      schedule: '0 2 * * *',
      httpTarget: { uri: `https://pubsub.googleapis.com/v1/${SHARED.tool.input.name}:publish` },
    });
    expect(await stack('prod', [job]).apply()).toMatchObject({ code: 0 });
    expect(outcomes(await finish())).toEqual({ slow: 'deleted', shared: 'STALE' });
  });

  test('two stacks do not both create a resource that Google names', async () => {
    const { gate, stack } = await startRace(log);
    const board = step('board', 'monitoring.dashboards.ensure', {
      parent: `projects/${PROJECT}`,
      displayName: 'Shop',
      gridLayout: { columns: '2' },
    });
    const held = gate.hold('POST', '/dashboards');
    const [first, prod] = [stack('dev', [board]).apply(), stack('prod', [board])];
    await held.reached;
    expect(outcomes(await prod.apply())).toEqual({ board: 'STALE' });
    held.open();
    expect(outcomes(await first)).toEqual({ board: 'changed' });
    expect(outcomes(await prod.apply())).toEqual({ board: 'noop' });
  });

  test('of a batch of grants only the claimed one stays', async () => {
    const { cloud, stack, finish } = await duringDestroy([grant('ann'), grant('bob')]);
    expect((await stack('prod', [grant('ann'), grant('eve')]).apply()).code).toBe(0);
    expect(outcomes(await finish())).toEqual({ slow: 'deleted', ann: 'STALE', bob: 'deleted' });
    expect(JSON.stringify(cloud.snapshot())).toContain('user:ann@');
  });

  test('a container stays if another stack has claimed its contents', async () => {
    const { stack, finish } = await duringDestroy([FILES]);
    expect(await stack('prod', [PAGE]).apply()).toMatchObject({ code: 0 });
    expect(outcomes(await finish())).toEqual({ slow: 'deleted', files: 'STALE' });
  });

  test('contents stay if another stack has protected their container', async () => {
    const { stack, finish } = await duringDestroy([FILES, PAGE]);
    expect(await stack('prod', [protecting(FILES, true)]).apply()).toMatchObject({ code: 0 });
    expect(outcomes(await finish())).toEqual({ slow: 'deleted', page: 'STALE', files: 'blocked' });
  });

  test('a data store is not emptied after another stack has claimed it', async () => {
    const { stack, finish } = await duringDestroy([FILES, PAGE]);
    expect(await stack('prod', [step('files', 'storage.buckets.ensure', FILES.tool.input)]).apply()).toMatchObject({
      code: 0,
    });
    expect(outcomes(await finish())).toEqual({ slow: 'deleted', page: 'STALE', files: 'blocked' });
  });

  test.each([
    ['protected a resource that uses it', [], protecting(FILES, true)],
    ['taken protect: false off a bucket', [FILES], BY_DEFAULT],
  ])('the claim on an API ends, although another stack has %s', async (_, before, bucket) => {
    const api = step('api', 'serviceusage.services.enable', {
      project_id: PROJECT,
      service_name: 'storage.googleapis.com',
    });
    const { stack, finish } = await duringDestroy([api], before);
    expect(await stack('prod', [bucket]).apply()).toMatchObject({ code: 0 });
    expect(outcomes(await finish())).toEqual({ slow: 'deleted', api: 'noop' });
    expect(outcomes(await stack('prod', [api]).apply())).toMatchObject({ api: 'noop' });
  });

  test('claims on other resources stop no delete', async () => {
    const { stack, finish } = await duringDestroy([FILES, PAGE, SHARED, grant('ann')]);
    const project = step('project', 'cloudresourcemanager.projects.ensure', {
      project_id: PROJECT,
      parent: SEED.projects[0]?.parent,
    });
    expect(await stack('prod', [project, protecting(topic('other'), true), grant('eve')]).apply()).toMatchObject({
      code: 0,
    });
    expect((await finish()).code).toBe(0);
  });

  test('a replacement does not delete what another stack has claimed since the plan', async () => {
    const { gate, stack } = await startRace(log);
    await stack('dev', [SHARED]).apply();
    const dev = stack('dev', [topic('first'), behind(['first'], SHARED)]);
    const digest = await dev.plan('--replace', 'shared');
    const held = gate.hold('PUT', '/topics/first');
    const replacing = dev.run('apply', '--confirm', digest);
    await held.reached;
    expect((await stack('prod', [SHARED]).apply()).code).toBe(0);
    held.open();
    expect(outcomes(await replacing)).toEqual({ first: 'changed', shared: 'STALE' });
  });

  test('an authoritative step does not revoke a grant that another stack has claimed since the plan', async () => {
    const { cloud, gate, stack } = await startRace(log);
    const first = stack('old', [grant('ann')]);
    await first.apply();
    const { urn } = (await first.run('log', 'owned')).json.owned[0];
    await first.run('forget', urn, '--confirm', (await first.run('forget', urn)).json.digest);
    const { action, input } = grant('bob').tool;
    const only = { step: 'bob', tool: { kind: 'provider', action, input: { ...input, authoritative: 'roles' } } };
    const held = gate.hold('PUT', '/topics/first');
    const dev = stack('dev', [topic('first'), behind(['first'], only)]);
    const applying = dev.run('apply', '--confirm', await dev.plan('--prune'));
    await held.reached;
    expect((await stack('prod', [grant('ann')]).apply()).code).toBe(0);
    held.open();
    expect(Object.values(outcomes(await applying))).toContain('STALE');
    expect(JSON.stringify(cloud.snapshot())).toContain('user:ann@');
  });

  test('neither adopt nor exec claims a resource while a delete step deletes it', async () => {
    const { cloud, gate, stack } = await startRace(log);
    await byHand(cloud, 'PUT');
    const held = gate.hold('DELETE', '/topics/shared');
    const deleting = stack('dev', [step('shared', 'pubsub.topics.delete', SHARED.tool.input)]).apply();
    await held.reached;
    const prod = stack('prod', [{ ...SHARED, tool: { ...SHARED.tool, dry_run: false } }]);
    const { digest } = (await prod.run('adopt', 'p.yaml')).json;
    expect(outcomes(await prod.run('adopt', 'p.yaml', '--confirm', digest))).toEqual({ shared: 'STALE' });
    expect(await prod.run('exec', 'p.yaml')).toMatchObject({ code: 5, text: expect.stringContaining('is deleting') });
    held.open();
    expect((await deleting).code).toBe(0);
    expect((await prod.run('log', 'owned')).json.owned).toEqual([]);
  });

  test('a create in flight is not called interrupted', async () => {
    const { gate, stack } = await startRace(log);
    const dev = stack('dev', [SHARED]);
    const held = gate.hold('PUT', '/topics/shared');
    const applying = dev.apply();
    await held.reached;
    const [emptied, prod] = [stack('dev', [topic('other')]), stack('prod', [SHARED])];
    for (const one of [dev, emptied, prod])
      for (const argv of [['plan', 'p.yaml', '--prune'], ['destroy', 'p.yaml'], ['drift', 'p.yaml'], ['doctor']])
        expect((await one.run(...argv)).text).not.toMatch(/interrupted|infra recover/i);
    held.open();
    expect((await applying).code).toBe(0);
  });

  test('the record that a resource is gone does not end the claim on its successor', async () => {
    const { cloud, gate, stack } = await startRace(log);
    const dev = stack('dev', [SHARED, behind(['shared'], topic('slow'))]);
    await dev.apply();
    await byHand(cloud, 'DELETE');
    const held = gate.hold('DELETE', '/topics/slow');
    const destroying = dev.destroy();
    await held.reached;
    expect(outcomes(await stack('prod', [SHARED]).apply())).toEqual({ shared: 'changed' });
    held.open();
    expect(outcomes(await destroying)).toEqual({ slow: 'deleted', shared: 'STALE' });
    expect((await dev.run('log', 'owned', '--stack', 'prod')).json.owned).toHaveLength(1);
  });

  test('a delete step is refused if another stack claims its resource after the review', async () => {
    const { cloud, stack } = await startRace(log);
    await byHand(cloud, 'PUT');
    const dev = stack('dev', [step('shared', 'pubsub.topics.delete', SHARED.tool.input)]);
    const digest = await dev.plan();
    expect(outcomes(await stack('prod', [SHARED]).apply())).toEqual({ shared: 'noop' });
    expect((await dev.run('apply', '--confirm', digest)).code).toBe(5);
  });

  test("a claim under the project's number stops a delete under its id", async () => {
    const { cloud, stack, finish } = await duringDestroy([SHARED]);
    const headers = { authorization: 'Bearer test', 'x-forwarded-host': 'cloudresourcemanager.googleapis.com' };
    const { name } = (await (await fetch(`${cloud.url}/v3/projects/${PROJECT}`, { headers })).json()) as {
      name: string;
    };
    const prod = stack('prod', [step('shared', 'pubsub.topics.ensure', { name: `${name}/topics/shared` })]);
    expect(outcomes(await prod.apply())).toEqual({ shared: 'noop' });
    expect(outcomes(await finish())).toEqual({ slow: 'deleted', shared: 'STALE' });
  });

  test('no claim succeeds while a delete is open, and the delete is not settled', async () => {
    const { stack, finish } = await duringDestroy([]);
    const prod = stack('prod', [topic('slow'), topic('other')]);
    const claimed = await prod.apply();
    expect(claimed.code).toBe(5);
    expect(outcomes(claimed)).toEqual({ slow: 'STALE', other: 'changed' });
    expect((await prod.run('log', 'show')).text).not.toContain('NOT_APPLIED');
    expect((await finish()).code).toBe(0);
    expect(outcomes(await prod.apply())).toEqual({ slow: 'changed', other: 'noop' });
  });

  test('a claim that was planned before a delete is not recorded after it', async () => {
    const { gate, stack, finish } = await duringDestroy([SHARED]);
    const prod = stack('prod', [topic('first'), behind(['first'], SHARED)]);
    const held = gate.hold('PUT', '/topics/first');
    const claiming = prod.apply();
    await held.reached;
    expect((await finish()).code).toBe(0);
    held.open();
    expect(outcomes(await claiming)).toEqual({ first: 'changed', shared: 'STALE' });
  });

  test('two stacks that are destroyed at once do not leave a resource to each other', async () => {
    const { gate, stack } = await startRace(log);
    const [dev, prod] = [stack('dev', [SHARED, behind(['shared'], topic('slow'))]), stack('prod', [SHARED])];
    await dev.apply();
    await prod.apply();
    const held = gate.hold('DELETE', '/topics/slow');
    const destroying = dev.destroy();
    await held.reached;
    await prod.destroy();
    held.open();
    await destroying;
    expect((await dev.run('log', 'owned')).json.owned).toHaveLength(1);
  });

  test('a resource that two stacks recreate at once stays owned when the slower stack is destroyed', async () => {
    const { cloud, gate, stack } = await startRace(log);
    const [dev, prod] = [stack('dev', [FILES]), stack('prod', [FILES])];
    await dev.apply();
    await fetch(`${cloud.url}/storage/v1/b/acme-files`, {
      method: 'DELETE',
      headers: { authorization: 'Bearer test' },
    });
    const held = gate.hold('POST', '/storage/v1/b');
    const applying = dev.apply();
    await held.reached;
    expect(outcomes(await prod.apply())).toEqual({ files: 'changed' });
    held.open();
    expect(outcomes(await applying)).toEqual({ files: 'noop' });
    await dev.destroy();
    expect(outcomes(await prod.destroy())).toEqual({ files: 'deleted' });
  });

  test('no verb calls a live run interrupted, or advises to recover it', async () => {
    const { stack, dev, finish } = await duringDestroy([]);
    const prod = stack('prod', [topic('other')]);
    const urn = (await dev.run('log', 'owned')).json.owned[0].urn;
    const plans = [
      await prod.run('plan', 'p.yaml'),
      await dev.run('plan', 'p.yaml'),
      await dev.run('destroy', 'p.yaml'),
    ];
    const others = [
      await dev.run('drift', 'p.yaml'),
      await dev.run('orphans', 'p.yaml'),
      await dev.run('why', urn),
      await dev.run('forget', urn),
      await dev.run('recover', 'p.yaml'),
    ];
    for (const { text } of plans) expect(text).toContain('RUN_IN_PROGRESS');
    for (const { text } of [...plans, ...others]) expect(text).not.toMatch(/interrupted|infra recover/i);
    expect(others.at(-1)?.text).toContain('LOCK_HELD');
    expect((await finish()).code).toBe(0);
  });
});
