import { describe, expect, it } from 'vitest';
import { codesOf, expectExit, ORG, stepAt } from '../support/cloud/google.ts';
import { enable, google } from '../support/cloud/playbooks.ts';
import { MINUTE, P, writeShop } from '../support/scenes/realistic-shop.ts';
import { applyAsText, open, service } from '../support/scenes/slow-shop.ts';

const APP = 'app-run@acme-shop.iam.gserviceaccount.com';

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

describe('the retry budget', () => {
  it('outlasts a grant that needs seven minutes, says why, and asks for a new revision', async () => {
    const cloud = await open({ grantSeconds: 415 });
    writeShop(cloud, account, ...secret, reading('key'));
    const applied = await applyAsText(cloud);
    expectExit(applied, 0);
    expect(applied.stderr).toMatch(/waiting up to 7 min for the new grant of roles\/secretmanager.secretAccessor/);
    expect(cloud.emulator.requests.some(({ query }) => query['forceNewRevision']?.[0] === 'true')).toBe(true);
    expectExit(await cloud.plan('--detailed-exitcode'), 0);
  });

  it('outlasts the grant of a run that was killed before it recorded that', async () => {
    const cloud = await open();
    writeShop(cloud, account, ...secret.slice(0, 2));
    await cloud.applied();
    writeShop(cloud, account, ...secret);
    await cloud.applied();
    const rows = cloud.readText('.infra/eventlog.jsonl').split('\n');
    const intent = rows.findLastIndex((row) => row.includes('"operation":"create"'));
    cloud.writeText('.infra/eventlog.jsonl', `${rows.slice(0, intent + 1).join('\n')}\n`);
    writeShop(cloud, account, ...secret, reading('key'));
    expectExit(await cloud.converge(), 0);
  });

  it('ends after seven minutes, and the same command goes on later', async () => {
    const cloud = await open({ grantSeconds: 900 });
    writeShop(cloud, account, ...secret, reading('key'));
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
    writeShop(cloud, account, ...secret, { ...step, depends_on: ['reads', 'version'] });
    const { report, code } = await cloud.converge();
    expect(code).toBe(7);
    expect(stepAt(report, 'service').duration_ms).toBeLessThan(MINUTE);
  });

  it('is not spent on a new resource that this run has deleted', async () => {
    const cloud = await open();
    const name = `${P}/datasets/costs`;
    const access = [{ role: 'READER', userByEmail: 'bo@acme.example' }];
    const api = enable('api', { project_id: 'acme-shop', service: 'bigquery.googleapis.com' });
    // The grant of a dataset's only owner is removed after the dataset.
    const owner = { resource: `//bigquery.googleapis.com/${name}`, role: 'roles/bigquery.dataOwner' };
    writeShop(
      cloud,
      api,
      google('costs', 'bigquery.datasets.ensure', { name, access }, { protect: false }),
      google('owner', 'iam.bindings.ensure', { ...owner, member: 'user:ann@acme.example' }),
    );
    await cloud.applied();
    writeShop(cloud, api);
    const start = cloud.clock.now();
    await cloud.applied('--prune');
    expect(cloud.writes.at(-1)).toBe(`DELETE /bigquery/v2/${name}`);
    expect(cloud.clock.now() - start).toBeLessThan(MINUTE);
  });

  it.each([
    [0, 0],
    [11, 7],
  ])('counts a grant that an earlier run made %i minutes ago (exit %i)', async (minutes, code) => {
    const cloud = await open({ grantSeconds: minutes === 0 ? 200 : 3600 });
    writeShop(cloud, account, ...secret);
    await cloud.applied();
    cloud.clock.advance(minutes * MINUTE);
    writeShop(cloud, account, ...secret, reading('key'));
    const applied = await applyAsText(cloud);
    expectExit(applied, code);
    expect(applied.minutes > 1).toBe(minutes === 0);
  });

  it('holds for the reads after a new API, but not in a plan or in drift', async () => {
    const cloud = await open();
    const pubsub = enable('api', { project_id: 'acme-shop', service_name: 'pubsub.googleapis.com' });
    const topic = google('topic', 'pubsub.topics.ensure', { name: `${P}/topics/events` });
    writeShop(cloud, pubsub);
    await cloud.applied();
    writeShop(cloud, pubsub, topic);
    const before = cloud.clock.now();
    expect(codesOf(stepAt((await cloud.plan()).plan, 'topic').diagnostics)).toContain('API_DISABLED');
    await cloud.report('drift --stack shop playbook.yaml');
    expect(cloud.clock.now()).toBe(before);

    const other = await open();
    writeShop(other, pubsub, topic, google('topics', 'pubsub.topics.list', { parent: P }, {}, { depends_on: ['api'] }));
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
    writeShop(
      cloud,
      ...['compute.requireOsLogin', 'sql.restrictPublicIp', 'compute.disableSerialPortAccess'].map(policy),
    );
    await cloud.applied();
    expect(cloud.emulator.requests.filter(({ status }) => status === 409)).toEqual([]);
  });
});
