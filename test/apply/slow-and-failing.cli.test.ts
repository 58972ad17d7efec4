import { describe, expect, it } from 'vitest';
import { codesOf, expectExit, ORG, stepAt } from '../support/cloud/google.ts';
import { enable, google, type Step } from '../support/cloud/playbooks.ts';
import { openRealisticCloud, type RealisticCloud } from '../support/cloud/realistic.ts';

const P = 'projects/acme-shop';
const SERVICE = `${P}/locations/europe-west1/services/app`;
const INSTANCE = `${P}/instances/main`;
const APP = 'app-run@acme-shop.iam.gserviceaccount.com';
const MINUTE = 60_000;

function open(knobs = {}) {
  const services = ['iam', 'run', 'secretmanager', 'sqladmin', 'orgpolicy'].map((name) => `${name}.googleapis.com`);
  const project = { projectId: 'acme-shop', parent: ORG, services };
  const billingAccountName = 'billingAccounts/0A1B2C-3D4E5F-6A7B8C';
  return openRealisticCloud({ knobs, seed: { projects: [{ ...project, billingAccountName }] } });
}

const write = (cloud: RealisticCloud, ...steps: Step[]) => cloud.write({ defaults: { stack: 'shop' }, steps });

const service = (container = {}, template = {}) =>
  google('service', 'run.services.ensure', {
    name: SERVICE,
    template: { containers: [{ name: 'app', image: 'shop/app:1', ...container }], ...template },
  });

const account = google('account', 'iam.serviceAccounts.ensure', { project: 'acme-shop', account_id: 'app-run' });
const secret = [
  google('secret', 'secretmanager.secrets.ensure', { name: `${P}/secrets/key`, replication: { automatic: {} } }),
  google('version', 'secretmanager.secrets.versions.ensure', { secret: `${P}/secrets/key`, generate: { length: 32 } }),
  google('reads', 'iam.bindings.ensure', {
    resource: `//secretmanager.googleapis.com/${P}/secrets/key`,
    role: 'roles/secretmanager.secretAccessor',
    member: `serviceAccount:${APP}`,
  }),
];
const reading = (id: string, serviceAccount = APP) =>
  service(
    { env: [{ name: 'KEY', valueSource: { secretKeyRef: { secret: id, version: 'latest' } } }] },
    { serviceAccount },
  );

const instance = (settings = {}) =>
  google('instance', 'sqladmin.instances.ensure', {
    name: INSTANCE,
    region: 'europe-west1',
    databaseVersion: 'POSTGRES_16',
    settings: { tier: 'db-custom-1-3840', ...settings },
  });

function failNext(cloud: RealisticCloud, method: string, path: string) {
  const action = { kind: 'lroErrorAfter', error: { code: 13, message: 'An internal error occurred.' } } as const;
  cloud.emulator.addFault({ method, path, nth: 1, action });
}

async function applyAsText(cloud: RealisticCloud) {
  const { plan } = await cloud.plan();
  const started = cloud.clock.now();
  const ended = await cloud.run(['apply', 'playbook.yaml', '--confirm', plan.digest ?? '']);
  return { ...ended, minutes: (cloud.clock.now() - started) / MINUTE };
}

describe('patience', () => {
  it('outlasts a grant that needs seven minutes, says why, and asks for a new revision', async () => {
    const cloud = await open({ grantSeconds: 415 });
    write(cloud, account, ...secret, reading('key'));
    const applied = await applyAsText(cloud);
    expectExit(applied, 0);
    expect(applied.stderr).toMatch(/waiting up to 7 min for the new grant of roles\/secretmanager.secretAccessor/);
    expect(cloud.emulator.requests.some(({ query }) => query['forceNewRevision']?.[0] === 'true')).toBe(true);
    expectExit(await cloud.plan('--detailed-exitcode'), 0);
  });

  it('ends after seven minutes, and the same command goes on later', async () => {
    const cloud = await open({ grantSeconds: 900 });
    write(cloud, account, ...secret, reading('key'));
    const { plan } = await cloud.plan();
    const first = await cloud.apply(plan.digest);
    expectExit(first, 7);
    expect(stepAt(first.report, 'service').duration_ms / MINUTE).toBeLessThan(9);
    cloud.clock.advance(10 * MINUTE);
    expectExit(await cloud.apply(plan.digest), 0);
    expectExit(await cloud.plan('--detailed-exitcode'), 0);
  });

  it.each([
    ['secret', reading('kye')],
    ['account', reading('key', APP.replace('run', 'rum'))],
  ])('is not spent on a misspelt %s', async (_, step) => {
    const cloud = await open();
    write(cloud, account, ...secret, { ...step, depends_on: ['reads', 'version'] });
    const { report, code } = await cloud.converge();
    expect(code).toBe(7);
    expect(stepAt(report, 'service').duration_ms).toBeLessThan(MINUTE);
  });

  it.each([
    [0, 0],
    [11, 7],
  ])('counts a grant that an earlier run made %i minutes ago (exit %i)', async (minutes, code) => {
    const cloud = await open({ grantSeconds: minutes === 0 ? 200 : 3600 });
    write(cloud, account, ...secret);
    await cloud.applied();
    cloud.clock.advance(minutes * MINUTE);
    write(cloud, account, ...secret, reading('key'));
    const applied = await applyAsText(cloud);
    expectExit(applied, code);
    expect(applied.minutes > 1).toBe(minutes === 0);
  });

  it('holds for the reads after a new API, but not in a plan or in drift', async () => {
    const cloud = await open();
    const pubsub = enable('api', { project_id: 'acme-shop', service_name: 'pubsub.googleapis.com' });
    const topic = google('topic', 'pubsub.topics.ensure', { name: `${P}/topics/events` });
    write(cloud, pubsub);
    await cloud.applied();
    write(cloud, pubsub, topic);
    const before = cloud.clock.now();
    expect(codesOf(stepAt((await cloud.plan()).plan, 'topic').diagnostics)).toContain('API_DISABLED');
    await cloud.report('drift --stack shop playbook.yaml');
    expect(cloud.clock.now()).toBe(before);

    const other = await open();
    write(other, pubsub, topic, google('topics', 'pubsub.topics.list', { parent: P }, {}, { depends_on: ['api'] }));
    await other.applied();
  });

  it("writes one parent's policies one at a time", async () => {
    const cloud = await open();
    const policy = (constraint: string) =>
      google(constraint.replace('.', '_'), 'orgpolicy.policies.ensure', {
        resource: ORG,
        constraint,
        spec: { rules: [{ enforce: true }] },
      });
    write(cloud, ...['compute.requireOsLogin', 'sql.restrictPublicIp', 'compute.disableSerialPortAccess'].map(policy));
    await cloud.applied();
    expect(cloud.emulator.requests.filter(({ status }) => status === 409)).toEqual([]);
  });
});

describe('a failed operation', () => {
  it('leaves a service that is owned, drifts, and is repaired by the next plan', async () => {
    const cloud = await open();
    write(cloud, service());
    failNext(cloud, 'POST', '/services\\?');
    expectExit(await cloud.converge(), 7);
    const failed = { drift: 'modified', why: expect.stringContaining('Ready condition is false') };
    expect(await cloud.report('drift --stack shop playbook.yaml')).toMatchObject({ code: 2, resources: [failed] });
    const destroy = await cloud.run(['destroy', 'playbook.yaml', '--format', 'json']);
    expect(JSON.parse(destroy.stdout).summary.delete).toBe(1);

    const step = stepAt((await cloud.plan()).plan, 'service');
    expect(step).toMatchObject({
      change: 'update',
      would_call: [{ url: expect.stringContaining('forceNewRevision') }],
    });
    expect(codesOf(step.diagnostics)).toEqual(['FAILED_STATE', 'REQUEST_OPTION']);
    await cloud.applied();
    expect((await cloud.report('drift --stack shop playbook.yaml')).code).toBe(0);
  });

  it('records the values that Google kept, so that a reverted playbook removes them', async () => {
    const cloud = await open();
    const env = [{ name: 'MODE', value: 'live' }];
    write(cloud, service({ env }));
    await cloud.applied();
    write(cloud, service({ env: [...env, { name: 'BREAKS', value: 'it' }] }));
    failNext(cloud, 'PATCH', '/services/app');
    expectExit(await cloud.converge(), 7);
    write(cloud, service({ env }));
    await cloud.applied();
    expect(JSON.stringify(cloud.state)).toContain('MODE');
    expect(JSON.stringify(cloud.emulator.requests.findLast(({ method }) => method === 'PATCH')?.body)).not.toContain(
      'BREAKS',
    );
  });

  it('leaves an instance that blocks its step until it is replaced', async () => {
    const cloud = await open();
    const unprotected = (settings = {}) => ({
      ...instance(settings),
      tool: { ...(instance(settings)['tool'] as object), protect: false },
    });
    write(cloud, instance());
    failNext(cloud, 'POST', '/instances');
    expectExit(await cloud.converge(), 7);
    const planned = await cloud.plan('--detailed-exitcode');
    expectExit(planned, 2);
    const why = { code: 'FAILED_STATE', detail: expect.stringContaining('state is FAILED') };
    expect(stepAt(planned.plan, 'instance')).toMatchObject({ change: 'blocked', diagnostics: [why] });
    expectExit(await cloud.converge('--replace', 'instance'), 5);
    write(cloud, unprotected());
    const recorded = await cloud.converge();
    expectExit(recorded, 5);
    expect(stepAt(recorded.report, 'instance')).toMatchObject({ outcome: 'blocked', record: 'protect' });

    write(cloud, unprotected({ tier: 'db-custom-2-7680' }));
    const edited = await applyAsText(cloud);
    expect(edited.code).toBe(6);
    expect(edited.minutes).toBeLessThan(1);
    await cloud.applied('--replace', 'instance');
  });

  it('leaves the question of ownership open while the resource is unreadable', async () => {
    const cloud = await open();
    write(cloud, service());
    const { plan } = await cloud.plan();
    failNext(cloud, 'POST', '/services\\?');
    const body = { error: { code: 400, message: 'Not now.' } };
    // The apply reads the service once before its create, and twice after.
    const action = { kind: 'respond', status: 400, body } as const;
    cloud.emulator.addFault({ method: 'GET', path: '/services/app$', nth: 2, times: 2, action });
    expect(stepAt((await cloud.apply(plan.digest)).report, 'service').outcome).toBe('uncertain');
    await cloud.applied();
    const destroy = await cloud.run(['destroy', 'playbook.yaml', '--format', 'json']);
    expect(JSON.parse(destroy.stdout).summary.delete).toBe(1);
  });

  it('claims nothing where nothing was left', async () => {
    const cloud = await open();
    write(cloud, service());
    cloud.emulator.addFault({
      method: 'POST',
      nth: 1,
      action: { kind: 'lroError', error: { code: 13, message: 'no' } },
    });
    expectExit(await cloud.converge(), 6);
    expect(cloud.rows.filter(({ type }) => type === 'provider.fact')).toEqual([]);
  });
});

it('goes on past the databases of a stopped instance, and says that they were not checked', async () => {
  const cloud = await open();
  const database = (name: string) =>
    google(name, 'sqladmin.instances.databases.ensure', { name: `${INSTANCE}/databases/${name}` });
  const using = (image: string) => service({ image, env: [{ name: 'DB', value: '{{ steps.app.resource.name }}' }] });
  write(cloud, instance(), database('app'), using('shop/app:1'));
  await cloud.applied();
  await cloud.outOfBand('PATCH', `/v1/${INSTANCE}`, { settings: { activationPolicy: 'NEVER' } });
  cloud.clock.advance(30 * MINUTE);
  const idle = await cloud.run(['plan', 'playbook.yaml']);
  expect(idle.stdout).toContain('1 not checked');
  expect(idle.stdout).not.toContain('everything is as');

  write(cloud, instance(), database('app'), database('reports'), using('shop/app:2'));
  const { report } = await cloud.converge();
  expect(report.steps.map(({ address, outcome }) => `${address} ${outcome}`).sort()).toEqual([
    'app noop',
    'instance noop',
    'reports blocked',
    'service changed',
  ]);
  expect(stepAt(report, 'app').diagnostics).toMatchObject([{ code: 'INSTANCE_STOPPED', severity: 'warning' }]);
  expect((await cloud.report('drift --stack shop playbook.yaml')).resources).toContainEqual(
    expect.objectContaining({ drift: 'unchecked' }),
  );
});

it('blocks the users and databases that a plan would change after it has stopped their instance', async () => {
  const cloud = await open();
  const database = (name: string) =>
    google(name, 'sqladmin.instances.databases.ensure', { name: `${INSTANCE}/databases/${name}` });
  const user = (name: string, parent = INSTANCE) =>
    google(name, 'sqladmin.instances.users.ensure', { name: `${parent}/users/${name}`, type: 'CLOUD_IAM_USER' });
  write(cloud, instance(), database('app'), user('old'));
  await cloud.applied();

  const byResult = user('new', `${P}/instances/{{ steps.instance.resource.name }}`);
  write(cloud, instance({ activationPolicy: 'NEVER' }), database('app'), database('reports'), byResult);
  const { plan } = await cloud.plan('--prune');
  const changes = plan.steps.map(({ change, diagnostics }) => `${change} ${codesOf(diagnostics)}`.trim());
  expect(changes.sort()).toEqual([...Array(3).fill('blocked INSTANCE_STOPPED'), 'none', 'update']);

  write(cloud, instance({ activationPolicy: 'ALWAYS' }), database('app'), database('reports'), byResult);
  await cloud.applied('--prune');
  write(cloud, instance({ activationPolicy: 'NEVER' }), database('app'), database('reports'), byResult);
  await cloud.applied();
});
