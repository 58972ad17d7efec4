import { describe, expect, test } from 'vitest';
import { bootstrap } from '../../providers/google/support/pipeline.ts';
import { openYandexPull } from '../../support/ci/yandex-job.ts';
import { codesOf, expectExit, stepAt } from '../../support/cloud/google.ts';
import { PROJECT } from '../../support/cloud/resources.ts';
import { copying, rewinding } from '../../support/cloud/shared-set-up.ts';
import { FOLDER } from '../../support/cloud/yandex.ts';
import { declareServices, MACHINE } from '../../support/yandex-services/steps.ts';
import {
  googleDraft,
  makeAll,
  ON_GOOGLE,
  ON_YANDEX,
  openGoogle,
  openYandex,
  write,
  yandexDraft,
} from './support/changes.ts';

const [google, yandex] = [rewinding(openGoogle), copying(openYandex)];

describe('a planner and an applier with different rights get one digest', () => {
  test('on Google', async () => {
    const cloud = await openGoogle();
    await bootstrap(cloud);
    const draft = googleDraft(cloud);
    await makeAll(ON_GOOGLE, draft, cloud);
    write(cloud, draft);
    const line = ['plan', '--stack', 'prod', '--no-save', '--format', 'json', ...draft.flags];
    const plan = JSON.parse((await cloud.run(line, { INFRA_TEST_TOKEN: 'planner' })).stdout);
    expect(plan.summary).toMatchObject({
      blocked: 0,
      delete: 3,
      replace: 2,
    });
    expectExit(await cloud.apply(plan.digest, ...draft.flags), 0);
  });

  async function openJobs() {
    const { cloud, ci, yc, accounts } = await openYandexPull();
    const grant = (account: string, role: string) =>
      yc(
        `resource-manager folder add-access-binding --id ${FOLDER} --role ${role} --subject serviceAccount:${account}`,
      );
    await grant(accounts.plan, 'serverless-containers.viewer');
    await grant(accounts.apply, 'admin');
    const planAndApply = async (...flags: readonly string[]) => {
      const command = ['--', 'playbook.yaml', ...flags].join(' ');
      const planned = await ci(`plan ${command}`);
      const applied = await ci(`apply --confirm ${/Digest: (\w{64})/.exec(planned.output)?.[1]} ${command}`);
      expect([planned.code, applied.code], planned.output + applied.output).toEqual([0, 0]);
      return { planned: planned.output, applied: applied.output };
    };
    return { cloud, planAndApply };
  }

  test('on Yandex', async () => {
    const { cloud, planAndApply } = await openJobs();
    const draft = yandexDraft();
    write(cloud, draft);
    await planAndApply();
    await makeAll(ON_YANDEX, draft, cloud);
    write(cloud, draft);
    expect((await planAndApply(...draft.flags)).planned).toMatch(/editor for serviceAccount/);
  });

  test("on Yandex, if only the applier sees a replaced machine's metadata", async () => {
    const { cloud, planAndApply } = await openJobs();
    declareServices(cloud, MACHINE);
    await planAndApply();
    await cloud.yc('compute', 'instance', 'add-metadata', '--name', 'machine', '--metadata', 'theirs=1');
    expect((await planAndApply('--replace', 'machine')).planned).not.toContain('theirs');
  });
});

describe('a read of losses that fails blocks its step', () => {
  test.each([
    ['spare', 'topics/spare:getIamPolicy', 'grants'],
    ['account', `${PROJECT}:getIamPolicy`, 'roles'],
    ['sales', 'datasets/sales/tables', 'data'],
  ])('on Google: %s', async (step, path, what) => {
    const cloud = await google();
    const draft = googleDraft(cloud);
    if (step === 'sales') delete draft.steps['sales'];
    else draft.flags.push('--replace', step);
    write(cloud, draft);
    const reviewed = (await cloud.plan('--no-save', ...draft.flags)).plan;
    expect(reviewed.summary.blocked).toBe(0);
    const body = { error: { code: 403, status: 'PERMISSION_DENIED', message: 'no' } };
    cloud.emulator.addFault({ path, action: { kind: 'respond', status: 403, body } });
    const blocked = (await cloud.plan(...draft.flags)).plan.steps.filter(({ change }) => change === 'blocked');
    expect(blocked.flatMap(({ diagnostics }) => diagnostics)).toContainEqual(
      expect.objectContaining({ code: 'PERMISSION_DENIED', detail: expect.stringContaining(`which ${what} would go`) }),
    );
    cloud.resetRequests();
    const { failure } = await cloud.fail(['apply', 'playbook.yaml', '--confirm', `${reviewed.digest}`, ...draft.flags]);
    expect([codesOf(failure.diagnostics), cloud.writes]).toEqual([['PERMISSION_DENIED'], []]);
  });

  test('on Yandex', async () => {
    const cloud = await yandex();
    cloud.fake.addFaults({
      match: 'resource-manager folder list-access-bindings',
      action: { kind: 'fail', failure: 'permission_denied' },
    });
    const { change, diagnostics } = stepAt((await cloud.plan('--replace', 'account')).plan, 'account');
    expect([change, codesOf(diagnostics)]).toEqual(['blocked', ['PERMISSION_DENIED']]);
  });
});

test('a refusal names the new loss', async () => {
  const cloud = await google();
  const { digest } = (await cloud.plan('--replace', 'account')).plan;
  await ON_GOOGLE['a role that a replaced account loses']?.byHand?.(cloud);
  const { failure } = await cloud.fail(['apply', '--confirm', `${digest}`]);
  const now = 'roles/storage.admin for serviceAccount:deployer@acme-logs.iam.gserviceaccount.com';
  expect(failure.differences).toEqual([{ address: 'account', field: 'loses', then: '(none)', now }]);
});

test('a plan names the roles that a replaced Google account has in its project', async () => {
  const cloud = await google();
  await ON_GOOGLE['a role that a replaced account loses']?.byHand?.(cloud);
  const { diagnostics } = stepAt(await cloud.applied('--replace', 'account'), 'account');
  const lost = diagnostics.filter(({ code }) => code === 'GRANTS_LOST');
  expect(lost.map(({ detail }) => detail.match(/roles\/[\w.]+/g))).toEqual([['roles/storage.admin']]);
});

test('a protection that an apply would return moves the digest', async () => {
  const cloud = await google();
  const draft = googleDraft(cloud);
  const reviewed = await cloud.digestOf('apply playbook.yaml');
  write(cloud, {
    ...draft,
    steps: { ...draft.steps, same: { ...draft.steps['same'], input: { name: 'same' }, protect: false } },
  });
  await cloud.applied();
  write(cloud, draft);
  expect(await cloud.digestOf('apply playbook.yaml')).not.toBe(reviewed);
});
