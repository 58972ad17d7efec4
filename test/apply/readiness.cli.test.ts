import { describe, expect, it } from 'vitest';
import { codesOf, expectExit, ORG, stepAt } from '../support/cloud/google.ts';
import { google, type Step } from '../support/cloud/playbooks.ts';
import { openRealisticCloud, type RealisticCloud } from '../support/cloud/realistic.ts';

const P = 'projects/acme-shop';
const AT = `${P}/locations/europe-west1`;
const MINUTE = 60_000;

function open(knobs = {}) {
  const services = ['run', 'redis', 'pubsub', 'compute', 'firestore', 'alloydb', 'composer'].map(
    (name) => `${name}.googleapis.com`,
  );
  const project = { projectId: 'acme-shop', parent: ORG, services };
  const billingAccountName = 'billingAccounts/0A1B2C-3D4E5F-6A7B8C';
  return openRealisticCloud({ knobs, seed: { projects: [{ ...project, billingAccountName }] } });
}

const write = (cloud: RealisticCloud, ...steps: Step[]) => cloud.write({ defaults: { stack: 'shop' }, steps });
const needing = (other: string, step: Step): Step => ({ ...step, depends_on: [other] });
const containers = (tag: string) => ({ containers: [{ image: `shop/app:${tag}` }] });
const topic = (name: string, labels = {}) =>
  google(name, 'pubsub.topics.ensure', { name: `${P}/topics/${name}`, labels });
const cache = (tool = {}) =>
  google('cache', 'redis.instances.ensure', { name: `${AT}/instances/cache`, tier: 'BASIC', memorySizeGb: 1 }, tool);
const web = (tag: string, fields = {}) =>
  google('web', 'run.services.ensure', { name: `${AT}/services/web`, template: containers(tag), ...fields });
const migrate = (token: string, tag = token, tool = {}) =>
  google(
    'migrate',
    'run.jobs.ensure',
    { name: `${AT}/jobs/migrate`, runExecutionToken: token, template: { template: containers(tag) } },
    tool,
  );

const flat = ({ stdout }: { readonly stdout: string }) => stdout.replace(/\s+/g, ' ');

function respond(cloud: RealisticCloud, path: string, body: object, status = 200) {
  cloud.emulator.addFault({ method: 'GET', path, action: { kind: 'respond', status, body } });
}

async function applyAsText(cloud: RealisticCloud) {
  const { plan } = await cloud.plan();
  return cloud.run(['apply', 'playbook.yaml', '--confirm', plan.digest ?? '']);
}

async function timed<T>(cloud: RealisticCloud, work: () => Promise<T>): Promise<T & { minutes: number }> {
  const started = cloud.clock.now();
  return { ...(await work()), minutes: (cloud.clock.now() - started) / MINUTE };
}

describe('a resource in progress', () => {
  const SLOW = { readySeconds: 3600 };

  it('is awaited after its write, and so are the steps that need it', async () => {
    const cloud = await open(SLOW);
    write(cloud, cache(), needing('cache', topic('events')));
    const applied = await timed(cloud, () => cloud.converge());
    expectExit(applied, 0);
    expect(applied.minutes).toBeGreaterThan(60);
    expect(stepAt(applied.report, 'cache')).toMatchObject({ resource: { state: 'READY' }, diagnostics: [] });
    expect(cloud.requests.findLastIndex((one) => one.includes('/cache'))).toBeLessThan(
      cloud.requests.findIndex((one) => one.startsWith('PUT')),
    );
  });

  it.each([
    ['composer.environments', { config: { softwareConfig: { envVariables: { MODE: 'fast' } } } }],
    ['alloydb.clusters', { labels: { team: 'shop' } }],
  ])('is awaited after an update of %s', async (kind, edit) => {
    const cloud = await open({ readySeconds: 600 });
    const name = `${AT}/${kind.split('.')[1]}/main`;
    write(cloud, google('main', `${kind}.ensure`, { name }));
    await cloud.applied();
    write(cloud, google('main', `${kind}.ensure`, { name, ...edit }));
    const applied = await timed(cloud, () => cloud.converge());
    expectExit(applied, 0);
    expect(applied.minutes).toBeGreaterThan(10);
  });

  it('outlasts a timeout, is named by plan and drift, and is awaited by the same apply again', async () => {
    const cloud = await open(SLOW);
    write(cloud, cache({ timeout: '45m' }));
    const { plan } = await cloud.plan();
    const first = await timed(cloud, () => cloud.apply(plan.digest));
    expectExit(first, 7);
    expect(first.minutes).toBeCloseTo(45, 0);
    expect(codesOf(stepAt(first.report, 'cache').diagnostics)).toEqual(['NOT_READY']);

    const planned = flat(await cloud.run(['plan', 'playbook.yaml']));
    expect(planned).toContain('Its state is CREATING');
    expect(planned).not.toContain('everything is as');
    const drifted = await cloud.drift('--stack', 'shop');
    expectExit(drifted, 0);
    expect(flat(drifted)).toContain('1 not known to be ready');
    const idle = await timed(cloud, () => applyAsText(cloud));
    expect(idle.minutes).toBe(0);
    expect(flat(idle)).toContain('Still open: cache (not ready)');

    const resumed = await cloud.apply(plan.digest);
    expectExit(resumed, 0);
    expect(stepAt(resumed.report, 'cache')).toMatchObject({ resource: { state: 'READY' }, diagnostics: [] });
  });

  it('is awaited for a step with work that needs it through an unchanged step', async () => {
    const cloud = await open();
    write(cloud, web('1'), needing('web', topic('events')));
    await cloud.applied();
    await cloud.outOfBand('POST', '/_emulator/knobs', SLOW);
    await cloud.outOfBand('PATCH', `/v2/${AT}/services/web?updateMask=description`, { description: 'x' }, 'run');
    write(cloud, web('1'), needing('web', topic('events')), needing('events', topic('audit')));
    const applied = await timed(cloud, () => cloud.converge());
    expectExit(applied, 0);
    expect(applied.minutes).toBeGreaterThan(60);
  });

  it('is awaited for a step that reads a member which it still lacks', async () => {
    const cloud = await open(SLOW);
    write(cloud, cache({ timeout: '45m' }));
    expectExit(await cloud.converge(), 7);
    const live = Object(await cloud.outOfBand('GET', `/v1/${AT}/instances/cache`, undefined, 'redis'));
    // The plan and the apply's own plan see no host.
    const action = { kind: 'respond', status: 200, body: { ...live, host: undefined } } as const;
    const hideHost = () => cloud.emulator.addFault({ method: 'GET', path: '/instances/cache', nth: 1, action });
    hideHost();
    write(cloud, cache(), topic('events', { host: "{{ steps.cache.resource.host | replace('.', '-') }}" }));
    const { plan } = await cloud.plan();
    expect(stepAt(plan, 'events').change).toBe('create');
    hideHost();
    const applied = await cloud.apply(plan.digest);
    expectExit(applied, 0);
    expect(stepAt(applied.report, 'events').resource).toMatchObject({
      labels: { host: live.host.replaceAll('.', '-') },
    });
  });

  it('is named by recover', async () => {
    const cloud = await open(SLOW);
    write(cloud, cache({ timeout: '5s' }));
    expectExit(await cloud.converge(), 7);
    cloud.clock.advance(30 * MINUTE);
    const recovered = await cloud.run(['recover', 'playbook.yaml', '--format', 'json']);
    expect(codesOf(JSON.parse(recovered.stdout).diagnostics), recovered.stdout).toContain('NOT_READY');
  });
});

it('reports a state that no rule knows, and does not wait for it', async () => {
  const cloud = await open();
  write(cloud, topic('events'));
  await cloud.applied();
  const body = { name: `${P}/topics/events`, state: 'PONDERING' };
  cloud.emulator.addFault({ method: 'GET', path: '/topics/events', action: { kind: 'respond', status: 200, body } });
  write(cloud, topic('events'), needing('events', topic('audit')));
  const applied = await timed(cloud, () => applyAsText(cloud));
  expectExit(applied, 0);
  expect(applied.minutes).toBeLessThan(1);
  expect(flat(applied)).toContain('events: Its state is PONDERING.');
});

describe('a Firestore TTL', () => {
  const name = `${P}/databases/main/collectionGroups/carts/fields/expires`;
  const database = { name: `${P}/databases/main`, locationId: 'eur3', type: 'FIRESTORE_NATIVE' };
  const steps = [
    google('db', 'firestore.databases.ensure', database),
    google('ttl', 'firestore.databases.collectionGroups.fields.ensure', { name, ttlConfig: {} }),
  ];

  it('is sent in the apply that waits for its database, and has a state of its own', async () => {
    const cloud = await open();
    write(cloud, ...steps);
    const applied = await cloud.converge();
    expectExit(applied, 0);
    expect(stepAt(applied.report, 'ttl').resource).toMatchObject({ ttlConfig: { state: 'ACTIVE' } });
    for (const [state, code] of Object.entries({ CREATING: 'NOT_READY', NEEDS_REPAIR: 'FAILED_STATE' })) {
      cloud.emulator.clearFaults();
      respond(cloud, '/fields/expires', { name, ttlConfig: { state } });
      expect(codesOf(stepAt((await cloud.plan()).plan, 'ttl').diagnostics)).toEqual([code]);
    }
  });
});

it.each([
  [{ lifecycleState: 'UPDATING' }, 'NOT_READY'],
  [{ pscConnectionStatus: 'PENDING' }, 'ACTION_NEEDED'],
  [{ operationalStatus: 'OS_UNPROVISIONED' }, 'ACTION_NEEDED'],
  [{ hostState: 'HOST_MISMATCH' }, 'STATE_UNKNOWN'],
  [{ state: 'JOB_STATE_PAUSED' }, 'OUT_OF_SERVICE'],
])('names a resource with %j', async (state, code) => {
  const cloud = await open();
  write(cloud, topic('events'));
  respond(cloud, '/topics/events', { name: `${P}/topics/events`, ...state });
  expect(codesOf(stepAt((await cloud.plan()).plan, 'events').diagnostics)).toContain(code);
});

it('goes on past a certificate that waits for its DNS record, and names it', async () => {
  const cloud = await open();
  const input = { name: `${P}/global/sslCertificates/site`, type: 'MANAGED', managed: { domains: ['acme.example'] } };
  write(cloud, google('site', 'compute.sslCertificates.ensure', input));
  const applied = await applyAsText(cloud);
  expectExit(applied, 0);
  expect(flat(applied)).toContain('Still open: site (waiting for somebody)');
  expect(codesOf(stepAt((await cloud.plan()).plan, 'site').diagnostics)).toEqual(['ACTION_NEEDED']);
});

describe('pinned traffic', () => {
  const traffic = [{ type: 'TRAFFIC_TARGET_ALLOCATION_TYPE_REVISION', revision: 'web-00001-emu', percent: 100 }];
  const codes = async (cloud: RealisticCloud) => codesOf(stepAt((await cloud.plan()).plan, 'web').diagnostics);

  it('is named as soon as a newer revision is planned, unless the step declares it', async () => {
    const cloud = await open();
    write(cloud, web('1'));
    await cloud.applied();
    await cloud.outOfBand('PATCH', `/v2/${AT}/services/web?updateMask=traffic`, { traffic }, 'run');
    cloud.clock.advance(MINUTE);
    expect(await codes(cloud)).toEqual([]);
    write(cloud, web('2'));
    expect(await codes(cloud)).toEqual(['ACTION_NEEDED']);
    const applied = await applyAsText(cloud);
    expectExit(applied, 0);
    expect(flat(applied)).toContain('gets no traffic, because somebody has pinned web-00001-emu');
    expect(flat(applied)).toContain('Still open: web (waiting for somebody)');
    expect(flat(await cloud.drift('--stack', 'shop'))).toContain('gets no traffic');
    write(cloud, web('2', { traffic }));
    expect(await codes(cloud)).toEqual([]);
  });
});

describe('a job with runExecutionToken', () => {
  const release = (token: string, tag = token) => [migrate(token, tag), needing('migrate', web(tag))];
  const executions = async (cloud: RealisticCloud) => {
    const listed = await cloud.outOfBand('GET', `/v2/${AT}/jobs/migrate/executions`, undefined, 'run');
    return (listed as { executions?: unknown[] }).executions?.length ?? 0;
  };

  async function withFailedMigration() {
    const cloud = await open();
    write(cloud, ...release('1'), needing('migrate', topic('events')));
    await cloud.applied();
    const action = { kind: 'lroErrorAfter', error: { code: 9, message: 'Exit code 1.' } } as const;
    cloud.emulator.addFault({ method: 'PATCH', path: '/jobs/migrate', nth: 1, action });
    write(cloud, ...release('2'), needing('migrate', topic('events')));
    expectExit(await cloud.converge(), 7);
    cloud.resetRequests();
    return cloud;
  }

  it('blocks the steps with work that need a failed execution, until the token changes', async () => {
    const cloud = await withFailedMigration();
    const { plan } = await cloud.plan();
    expect(Object.fromEntries(plan.steps.map(({ address, change }) => [address, change]))).toEqual({
      migrate: 'blocked',
      web: 'blocked',
      events: 'none',
    });
    expect(stepAt(plan, 'migrate').diagnostics).toMatchObject([
      { detail: 'The execution migrate-2 has failed.', hint: expect.stringContaining('runExecutionToken') },
    ]);
    expectExit(await cloud.apply(plan.digest), 5);
    expectExit(await cloud.drift('--stack', 'shop'), 2);
    write(cloud, ...release('2', '3'));
    expectExit(await cloud.converge(), 5);
    expect(cloud.writes).toEqual([]);

    write(cloud, ...release('3'));
    await cloud.applied();
    expect(await executions(cloud)).toBe(3);
  });

  it('blocks the replacement of such a step too', async () => {
    const cloud = await withFailedMigration();
    const { plan } = await cloud.plan('--replace', 'web');
    expect(stepAt(plan, 'web')).toMatchObject({ change: 'blocked', would_call: [] });
    expect(stepAt(plan, 'web').diagnostics[0]?.detail).toContain('depends on migrate');
  });

  it('stays blocked after somebody has run the job by hand', async () => {
    const cloud = await withFailedMigration();
    await cloud.outOfBand('POST', `/v2/${AT}/jobs/migrate:run`, {}, 'run');
    expect(stepAt((await cloud.plan()).plan, 'web').change).toBe('blocked');
  });

  it('deploys nothing while a server error hides the execution', async () => {
    const cloud = await withFailedMigration();
    const job = Object(await cloud.outOfBand('GET', `/v2/${AT}/jobs/migrate`, undefined, 'run'));
    const latestCreatedExecution = { name: 'migrate-by-hand', completionStatus: 'EXECUTION_SUCCEEDED' };
    respond(cloud, '/executions/', { error: { code: 503, status: 'UNAVAILABLE', message: 'Later.' } }, 503);
    respond(cloud, '/jobs/migrate', { ...job, terminalCondition: undefined, latestCreatedExecution });
    write(cloud, migrate('2', '2', { timeout: '1m' }), needing('migrate', web('2')));
    expectExit(await cloud.converge(), 7);
    expect(cloud.writes).toEqual([]);
  });

  it('awaits an execution that has not started', async () => {
    const cloud = await open();
    respond(cloud, '/executions/', { taskCount: 1, conditions: [{ type: 'Started', state: 'CONDITION_PENDING' }] });
    write(cloud, migrate('1', '1', { timeout: '2m' }), needing('migrate', web('1')));
    const { report } = await cloud.converge();
    expect(report.steps.map(({ outcome }) => outcome)).toEqual(['pending', 'blocked']);
  });

  it('goes back to a token that has run, and does not run it again', async () => {
    const cloud = await withFailedMigration();
    write(cloud, ...release('1'));
    await cloud.applied();
    expect(await executions(cloud)).toBe(2);
    expectExit(await cloud.plan('--detailed-exitcode'), 0);
  });

  it('awaits an execution that an earlier apply left running', async () => {
    const cloud = await open({ readySeconds: 600 });
    write(cloud, migrate('1', '1', { timeout: '1m' }), needing('migrate', topic('events')));
    expectExit(await cloud.converge(), 7);
    write(cloud, migrate('1'), needing('migrate', topic('events')));
    const { plan } = await cloud.plan();
    expect(stepAt(plan, 'migrate').diagnostics).toMatchObject([
      { detail: 'The execution migrate-1 is still running.' },
    ]);
    const applied = await timed(cloud, () => cloud.apply(plan.digest));
    expectExit(applied, 0);
    expect(applied.minutes).toBeGreaterThan(8);
    expect(await executions(cloud)).toBe(1);
  });

  it('only names an execution that Google no longer has', async () => {
    const cloud = await open();
    write(cloud, ...release('1'));
    await cloud.applied();
    await cloud.outOfBand('DELETE', `/v2/${AT}/jobs/migrate/executions/migrate-1`, undefined, 'run');
    const planned = await cloud.plan('--detailed-exitcode');
    expectExit(planned, 0);
    expect(stepAt(planned.plan, 'migrate').diagnostics).toMatchObject([
      { code: 'STATE_UNKNOWN', detail: 'Google no longer has the execution migrate-1.' },
    ]);
  });
});

describe('until', () => {
  const until = "{{ resource.labels.open == 'yes' }}";
  const gate = (tool = {}) => google('gate', 'pubsub.topics.ensure', { name: `${P}/topics/gate` }, { until, ...tool });
  const openGate = (cloud: RealisticCloud) =>
    cloud.outOfBand(
      'PATCH',
      `/v1/${P}/topics/gate`,
      { topic: { labels: { open: 'yes' } }, updateMask: 'labels' },
      'pubsub',
    );

  it('waits 30 minutes, fails with the values that it read, and leaves the resource owned', async () => {
    const cloud = await open();
    write(cloud, gate(), needing('gate', topic('events')));
    const applied = await timed(cloud, () => cloud.converge());
    expectExit(applied, 6);
    expect(applied.minutes).toBeCloseTo(30, 0);
    expect(stepAt(applied.report, 'gate')).toMatchObject({
      outcome: 'failed',
      provider_fact: { origin: 'created' },
      diagnostics: [{ code: 'NOT_READY', detail: expect.stringContaining('resource.labels.open is missing') }],
    });
    expect(stepAt(applied.report, 'events').outcome).toBe('blocked');
  });

  it('warns of an unchanged step, and waits again for a step with work', async () => {
    const cloud = await open();
    write(cloud, gate({ timeout: '2m' }));
    expect((await timed(cloud, () => cloud.converge())).minutes).toBeCloseTo(2, 0);
    expect(codesOf(stepAt((await cloud.plan()).plan, 'gate').diagnostics)).toEqual(['NOT_READY']);
    expect(flat(await cloud.drift('--stack', 'shop'))).toContain('resource.labels.open is missing');
    await cloud.applied();

    write(cloud, gate({ timeout: '2m' }), topic('events', { gate: '{{ steps.gate.resource.labels.open }}' }));
    const { plan } = await cloud.plan();
    expectExit(await cloud.apply(plan.digest), 6);
    await openGate(cloud);
    await cloud.applied();
    expect(flat(await cloud.run(['plan', 'playbook.yaml']))).toContain('everything is as');
  });

  it.each([
    ['resource.size > 1', ['NOT_READY']],
    ['resource.size > 1 or resource.name', []],
    ["'a' in resource.zones or resource.name", []],
    ["'a' not in resource.zones", []],
  ])('takes a comparison with a missing member as false: %s', async (condition, codes) => {
    const cloud = await open();
    respond(cloud, '/topics/gate', { name: `${P}/topics/gate` });
    write(cloud, gate({ until: condition }));
    const found = codesOf(stepAt((await cloud.plan()).plan, 'gate').diagnostics);
    expect(found.filter((code) => code === 'NOT_READY')).toEqual(codes);
  });

  it('is covered by the digest', async () => {
    const cloud = await open();
    const digests = new Set<string | null>();
    for (const tool of [{}, { until: 'resource.name' }, { until: undefined }]) {
      write(cloud, gate(tool));
      digests.add((await cloud.plan()).plan.digest);
    }
    expect(digests.size).toBe(3);
  });
});
