import { describe, expect, test } from 'vitest';
import { type Cloud, expectExit } from '../../support/cloud/google.ts';
import { google } from '../../support/cloud/playbooks.ts';
import { openRealisticCloud } from '../../support/cloud/realistic.ts';
import { flat, respond } from '../../support/cloud/responses.ts';
import { copying, rewinding } from '../../support/cloud/shared-set-up.ts';
import { reportBeside, stateOf, stored } from '../../support/scenes/terraform-states.ts';
import { byHand, openShop, SHOP, sent } from '../../support/scenes/watching.ts';
import { declareServices, EVERYTHING, only, openServices, theOne } from '../../support/yandex-services/steps.ts';
import { createYcInside } from '../../support/yc-inside.ts';

const AT = `${SHOP}/locations/europe-west1`;
const EVE = 'user:eve@acme.example';
const VIEWER = 'roles/storage.objectViewer';
const DENIED = { error: { code: 403, status: 'PERMISSION_DENIED', message: 'denied' } };
const DRIFT = 'drift playbook.yaml';

const BUCKET = { name: 'acme-files', project: 'acme-shop', location: 'EU' };
const FILES = google('files', 'storage.buckets.ensure', BUCKET);
const STEPS = [
  FILES,
  google('web', 'run.services.ensure', { name: `${AT}/services/web`, template: { containers: [{ image: 'web' }] } }),
  google('hook', 'cloudfunctions.functions.ensure', {
    name: `${AT}/functions/hook`,
    buildConfig: { runtime: 'nodejs22', source: { storageSource: { bucket: 'acme-files', object: 'v1.zip' } } },
  }),
  google('images', 'artifactregistry.repositories.ensure', { name: `${AT}/repositories/images`, format: 'DOCKER' }),
];
const OPEN = google('open', 'iam.bindings.ensure', { resource: 'gs://acme-files', role: VIEWER, member: 'allUsers' });

const shareBucket = (cloud: Cloud, ...members: readonly string[]) =>
  byHand(cloud, 'ann', 'PUT storage storage/v1/b/acme-files/iam', { bindings: [{ role: VIEWER, members }] });
const reasonsOf = ({ not_checked }: { not_checked: { reason: string }[] }) => not_checked.map(({ reason }) => reason);

describe('on Google, a plain drift', () => {
  const open = rewinding(async () => ({ cloud: await openShop(STEPS) }));

  test.each([
    ['a service', `run v2/${AT}/services/web`, 'roles/run.invoker', 'allUsers'],
    ['a function', `cloudfunctions v2/${AT}/functions/hook`, 'roles/cloudfunctions.invoker', 'allUsers'],
    ["a function's service", `run v2/${AT}/services/hook`, 'roles/run.invoker', 'allUsers'],
    [
      'a repository',
      `artifactregistry v1/${AT}/repositories/images`,
      'roles/artifactregistry.reader',
      'allAuthenticatedUsers',
    ],
  ])('finds %s that somebody has opened, and no named member', async (_, path, role, member) => {
    const { cloud } = await open();
    const share = (...members: string[]) =>
      byHand(cloud, 'ann', `POST ${path}:setIamPolicy`, { policy: { bindings: [{ role, members }] } });
    await share(EVE);
    const quiet = await cloud.report(DRIFT);
    expect([quiet.code, quiet.grants, reasonsOf(quiet)]).toEqual([0, undefined, ['grants']]);
    await share(EVE, member);
    expect(await cloud.report(DRIFT)).toMatchObject({ code: 2, grants: [{ role, member }] });
    expect(sent(cloud, 'acme-shop:getIamPolicy')).toBe(0);
    expect(await cloud.report(`${DRIFT} --target files`)).toMatchObject({ code: 0 });
  });

  test('finds a public bucket without a playbook, until a step declares the grant', async () => {
    const { cloud } = await open();
    await shareBucket(cloud, 'allUsers');
    expect(await cloud.report('drift --stack prod')).toMatchObject({ code: 2, grants: [{ member: 'allUsers' }] });
    expect(flat((await cloud.drift()).stdout)).toMatch(
      /Public access.*allUsers.*declare it in a google\.iam\.bindings\.ensure step, and apply/,
    );
    cloud.declare([...STEPS, OPEN]);
    const declared = await cloud.report(DRIFT);
    expect([declared.summary.untracked, declared.grants]).toEqual([1, undefined]);
    await cloud.applied();
    expect(await cloud.report(DRIFT)).toMatchObject({ code: 0 });
    expect(sent(cloud, 'acme-files/iam')).toBe(1);
  });

  test.each([
    [
      'a predefined ACL',
      [google('files', 'storage.buckets.ensure', BUCKET, { options: { predefinedAcl: 'publicRead' } })],
    ],
    [
      'the step of an entry',
      [FILES, google('all', 'storage.buckets.acl.ensure', { name: 'b/acme-files/acl/allUsers', role: 'READER' })],
    ],
  ])("takes the grant that mirrors %s for the stack's own", async (_, steps) => {
    const cloud = await openShop(steps);
    const bindings = [{ role: 'roles/storage.legacyBucketReader', members: ['allUsers'] }];
    respond(cloud, 'acme-files/iam', 200, { etag: 'CAE=', bindings });
    expect(await cloud.report(DRIFT)).toMatchObject({ code: 0 });
    expect(sent(cloud, 'acme-files/iam')).toBe(1);
  });

  test('lists a refused read as not checked, and exits 4 for it under --grants', async () => {
    const { cloud } = await open();
    respond(cloud, 'acme-files/iam', 403, DENIED);
    const { code, stdout } = await cloud.drift();
    expect([code, flat(stdout)]).toEqual([
      0,
      expect.stringContaining('4 in sync. Not checked: IAM (--grants), public access to acme-files (read refused).'),
    ]);
    expect(stdout).not.toContain('warning');
    const whole = await cloud.report(`${DRIFT} --grants`);
    expect(whole).toMatchObject({ code: 4, diagnostics: [{ code: 'PERMISSION_DENIED', severity: 'error' }] });
    expect(reasonsOf(whole)).toEqual(['unread_policies']);
  });

  test('is incomplete if the read fails otherwise', async () => {
    const { cloud } = await open();
    respond(cloud, 'acme-files/iam', 400, { error: { code: 400, message: 'No.' } });
    expect(await cloud.report(DRIFT)).toMatchObject({
      diagnostics: [{ code: 'GRANTS_UNCHECKED' }],
      not_checked: [{ reason: 'unread_policies', failed: true }, { reason: 'grants' }],
    });
  });

  test('says nothing of the policy of a resource that is gone', async () => {
    const { cloud } = await open();
    await byHand(cloud, 'ann', 'DELETE storage storage/v1/b/acme-files');
    respond(cloud, 'acme-files/iam', 403, DENIED);
    const report = await cloud.report(DRIFT);
    expect([report.code, reasonsOf(report)]).toEqual([2, ['grants']]);
    expect(await cloud.report(`${DRIFT} --grants`)).toMatchObject({ code: 2 });
  });

  test('says nothing of a known public grant while its read is refused, and tells when it is accepted', async () => {
    const { cloud } = await open();
    await shareBucket(cloud, 'allUsers');
    expectExit(await cloud.drift('--out', 'known.json'), 2);
    respond(cloud, 'acme-files/iam', 403, DENIED);
    const refused = await cloud.drift('--known', 'known.json');
    expect([refused.code, refused.stdout.includes('allUsers')]).toEqual([0, false]);
    cloud.emulator.clearFaults();
    cloud.declare([...STEPS, OPEN]);
    await cloud.applied();
    expect(await cloud.report(`${DRIFT} --known known.json`)).toMatchObject({ diagnostics: [{ code: 'NOT_UNDONE' }] });
  });

  test("takes no named member's known grant for revoked or accepted", async () => {
    const { cloud } = await open();
    await shareBucket(cloud, 'allUsers', EVE);
    expectExit(await cloud.drift('--grants', '--out', 'known.json'), 2);
    await shareBucket(cloud, EVE);
    const { code, stdout } = await cloud.drift('--known', 'known.json');
    expect([code, stdout]).toEqual([0, expect.stringContaining('allUsers')]);
    expect(stdout).not.toContain(EVE);
  });

  test('finds a public bucket of a state, unless a state or a stack has the grant', async () => {
    const { cloud } = await open();
    const bucket = stored('storage_bucket.files', { id: 'acme-files', name: 'acme-files', project: 'acme-shop' });
    const grant = { id: `b/acme-files/${VIEWER}/allUsers`, bucket: 'b/acme-files', role: VIEWER, member: 'allUsers' };
    const besideState = (...resources: object[]) => {
      cloud.writeText('tf.json', stateOf(resources));
      return reportBeside(cloud, 'drift --from-terraform tf.json');
    };
    await shareBucket(cloud, 'allUsers', EVE);
    expect(await besideState(bucket)).toMatchObject({
      code: 2,
      grants: [{ member: 'allUsers', terraform: { address: 'google_storage_bucket.files' } }],
    });
    expect((await besideState(bucket, stored('storage_bucket_iam_member.open', grant))).grants).toBeUndefined();
    cloud.declare([...STEPS, OPEN]);
    await cloud.applied();
    expect((await besideState(bucket)).grants).toBeUndefined();
  });
});

describe('the cost of that search', () => {
  test("is one request and no round trip for the README's service", { timeout: 120_000 }, async () => {
    const cloud = await openRealisticCloud({ knobs: { realistic: false }, operationPolls: 0, latencyMs: 100 });
    cloud.useFixture('small-service');
    await cloud.applied();
    const driftOf = async (...flags: readonly string[]) => {
      cloud.resetRequests();
      cloud.clock.roundTrips = 0;
      expectExit(await cloud.drift(...flags), 0);
      return [cloud.clock.roundTrips, sent(cloud, 'services/app:getIamPolicy')];
    };
    expect(await driftOf('--exclude', 'app/service')).toEqual([2, 0]);
    expect(await driftOf()).toEqual([2, 1]);
  });

  test('is no request for a stack of topics', async () => {
    const cloud = await openShop(
      ['a', 'b'].map((id) => google(id, 'pubsub.topics.ensure', { name: `${SHOP}/topics/${id}-events` })),
    );
    expect(await cloud.report(DRIFT)).toMatchObject({ code: 0 });
    expect(cloud.emulator.requests.map(({ path }) => path).sort()).toEqual([
      `/v1/${SHOP}/topics/a-events`,
      `/v1/${SHOP}/topics/b-events`,
    ]);
  });
});

describe('on Yandex Cloud, a plain drift', () => {
  const steps = {
    ...only(EVERYTHING, 'account', 'registry'),
    bucket: ['storage.bucket', { name: 'acme-files' }],
    container: ['serverless.container', { name: 'app', image: 'cr.yandex/x/app:1' }],
    ...only(EVERYTHING, 'function'),
  } as const;
  const open = copying(() => openServices(steps));

  test.each([
    ['serverless container', 'container', 'serverless-containers.containerInvoker'],
    ['serverless function', 'function', 'functions.functionInvoker'],
    ['cloud-registry v0 registry', 'registry', 'cloud-registry.artifacts.puller'],
  ])('finds a public %s, until a step declares the grant', async (words, step, role) => {
    const cloud = await open();
    const { id } = theOne(cloud, words);
    const share = (...subjects: string[]) =>
      cloud.fake.change(({ grants }) => {
        grants[id] = subjects.map((subject) => ({ role, subject }));
      });
    share('userAccount:eve');
    expect(await cloud.report(DRIFT)).toMatchObject({ code: 0 });
    expect(cloud.commands.filter((line) => line.includes('list-access-bindings'))).toHaveLength(3);
    share('userAccount:eve', 'system:allUsers');
    expect(await cloud.report(DRIFT)).toMatchObject({ code: 2, grants: [{ role, member: 'system:allUsers' }] });
    expect(flat((await cloud.drift()).stdout)).toContain('declare it in a yandex.iam.grant.ensure step');
    const grant = { role, subject: 'system:allUsers', [`${step}_dependency`]: step };
    declareServices(cloud, { ...steps, open: ['iam.grant', grant] });
    await cloud.applied();
    expect(await cloud.report(DRIFT)).toMatchObject({ code: 0 });
  });

  test('finds a public bucket by its own fields', async () => {
    const cloud = await open();
    const yc = createYcInside({ stateFile: cloud.fake.stateFile, environment: { HOME: '/nonexistent' } });
    expect((await yc.run('storage bucket update --name acme-files --public-read'.split(' '), 20)).isSuccess).toBe(true);
    expect(await cloud.report(DRIFT)).toMatchObject({ code: 2, summary: { modified: 1 } });
  });

  test('lists a refused read as not checked, and exits 4 for it under --grants', async () => {
    const cloud = await open();
    const action = { kind: 'fail', failure: 'permission_denied' } as const;
    cloud.fake.addFaults({ match: 'serverless function list-access-bindings', action });
    const report = await cloud.report(DRIFT);
    expect([report.code, report.diagnostics, reasonsOf(report)]).toEqual([
      0,
      [],
      expect.arrayContaining(['public_access']),
    ]);
    expect(await cloud.report(`${DRIFT} --grants`)).toMatchObject({ code: 4 });
  });
});
