import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { ACCOUNT, type Cloud, codesOf, expectExit, ORG, stepAt } from '../../support/cloud/google.ts';
import {
  account,
  expectSettled,
  key,
  keyInSecret,
  liveKeys,
  secret,
  storedKey,
  version,
} from '../../support/cloud/keys.ts';
import { google } from '../../support/cloud/playbooks.ts';
import { openRealisticCloud } from '../../support/cloud/realistic.ts';
import { applySteps, openProject, PROJECT } from '../../support/cloud/resources.ts';
import { Stacks } from '../../support/cloud/stacks.ts';
import {
  declareServices,
  openServices,
  type Steps,
  settled,
  theOne,
  writesOf,
} from '../../support/yandex-services/steps.ts';

describe("Google's old key", () => {
  const user = google('user', 'pubsub.topics.ensure', {
    name: `${PROJECT}/topics/user`,
    labels: { version: "v{{ steps.version.resource.name | split('/') | last }}" },
  });

  async function beforeRotation(next = storedKey(2)) {
    const cloud = await openProject();
    await applySteps(cloud, [...storedKey(1), user]);
    cloud.declare([...next, user]);
    cloud.resetRequests();
    return { cloud, old: keyInSecret(cloud) };
  }

  function refuseUser({ emulator }: Cloud): void {
    const body = { error: { code: 400, status: 'INVALID_ARGUMENT', message: 'no' } };
    emulator.addFault({ method: 'PATCH', path: '/topics/user', action: { kind: 'respond', status: 400, body } });
  }

  it('stays while its user fails, and goes after the user when the same plan is confirmed again', async () => {
    const { cloud, old } = await beforeRotation();
    const { plan } = await cloud.plan();
    refuseUser(cloud);
    for (const _ of [1, 2]) {
      const { report } = await cloud.apply(plan.digest);
      expect(codesOf(stepAt(report, 'key').diagnostics)).toContain('KEY_STAYS');
      expect(liveKeys(cloud)).toEqual([old, keyInSecret(cloud)]);
    }
    cloud.emulator.clearFaults();
    cloud.resetRequests();
    expectExit(await cloud.apply(plan.digest), 0);
    expect(cloud.writes.map((write) => write.split(' ')[0])).toEqual(['PATCH', 'DELETE']);
    await expectSettled(cloud);
  });

  async function openTimedCloud() {
    const services = ['iam', 'secretmanager'].map((api) => `${api}.googleapis.com`);
    const projects = [{ projectId: 'acme-logs', parent: ORG, billingAccountName: ACCOUNT, services }];
    const cloud = await openRealisticCloud({ seed: { projects } });
    const secondsToApply = async (revision: number, exitCode = 0) => {
      cloud.write({ steps: storedKey(revision), defaults: { stack: 'prod' } });
      const start = cloud.clock.now();
      expectExit(await cloud.converge(), exitCode);
      return (cloud.clock.now() - start) / 1000;
    };
    await secondsToApply(1);
    await cloud.clock.timing.sleep(3_600_000);
    return { cloud, secondsToApply };
  }

  describe('after its version got no response, the next version', () => {
    async function afterLostRequest() {
      const { cloud, secondsToApply } = await openTimedCloud();
      cloud.emulator.addFault({ path: ':addVersion', action: { kind: 'reset' } });
      await secondsToApply(2, 7);
      cloud.emulator.clearFaults();
      vi.useFakeTimers({ toFake: ['Date'], now: cloud.clock.now() });
      onTestFinished(() => void vi.useRealTimers());
      return { cloud, secondsToApply };
    }

    it('waits until that one can no longer arrive', async () => {
      const { cloud, secondsToApply } = await afterLostRequest();
      expect(await secondsToApply(2)).toBeGreaterThan(240);
      await expectSettled(cloud);
    });

    it('does not wait if that one has arrived', async () => {
      const { cloud, secondsToApply } = await afterLostRequest();
      const body = { payload: { data: 'e30=' } };
      await cloud.outOfBand('POST', `/v1/${PROJECT}/secrets/partner:addVersion`, body, 'secretmanager');
      await cloud.clock.timing.sleep(30_000);
      expect(await secondsToApply(2)).toBeLessThan(90);
    });

    it('does not wait an hour later', async () => {
      const { secondsToApply } = await afterLostRequest();
      vi.setSystemTime(Date.now() + 3_600_000);
      expect(await secondsToApply(2)).toBeLessThan(90);
    });
  });

  it('goes only once the new key is a minute old', async () => {
    const { cloud, secondsToApply } = await openTimedCloud();
    const seconds = await secondsToApply(2);
    expect(seconds).toBeGreaterThanOrEqual(60);
    expect(seconds).toBeLessThan(90);
    await expectSettled(cloud);
  });

  it("stays for a user whose step is gone, until the hint's prune has deleted that", async () => {
    const { cloud, old } = await beforeRotation();
    cloud.declare(storedKey(2));
    const { report } = await cloud.converge();
    const { hint } = stepAt(report, 'key').diagnostics.find(({ code }) => code === 'KEY_STAYS') ?? {};
    expect(hint).toContain('prune it in its stack: `infra plan playbook.yaml`');
    expect(liveKeys(cloud)).toContain(old);
    await cloud.applied();
    await cloud.applied();
    await expectSettled(cloud);
  });

  it('stays for a user that the run leaves out, as the plan says', async () => {
    const { cloud, old } = await beforeRotation();
    for (const _ of [1, 2]) {
      const { plan } = await cloud.plan('--exclude', 'user');
      expect(codesOf(stepAt(plan, 'key').diagnostics)).toContain('KEY_STAYS');
      expectExit(await cloud.apply(plan.digest, '--exclude', 'user'), 0);
      expect(liveKeys(cloud)).toContain(old);
    }
    await cloud.applied();
    await expectSettled(cloud);
  });

  it('stays for a user that a condition skips', async () => {
    const { cloud, old } = await beforeRotation();
    cloud.declare([...storedKey(2), { ...user, when: false }]);
    for (const _ of [1, 2]) {
      const { plan } = await cloud.plan();
      expect(codesOf(stepAt(plan, 'key').diagnostics)).toContain('KEY_STAYS');
      expectExit(await cloud.apply(plan.digest), 0);
      expect(liveKeys(cloud)).toContain(old);
    }
    cloud.declare([...storedKey(2), user]);
    await cloud.applied();
    await expectSettled(cloud);
  });

  async function beforeRotationInBase() {
    const stacks = new Stacks(await openProject());
    const { cloud } = stacks;
    const listed = 'base: { playbooks: [base.yaml] }, app: { playbooks: [app.yaml], needs: [base] }';
    cloud.writeText('infra.yaml', `stacks: { ${listed} }\n`);
    const outputs = { version: "v{{ steps.version.resource.name | split('/') | last }}" };
    const labels = { version: '{{ needs.base.outputs.version }}' };
    stacks.writeWorkflow([google('user', 'pubsub.topics.ensure', { name: `${PROJECT}/topics/user`, labels })]);
    stacks.writeWorkflow(storedKey(1), { outputs }, 'base.yaml');
    for (const stack of ['base', 'app']) await stacks.confirmFlat(`apply --stack ${stack}`);
    stacks.writeWorkflow(storedKey(2), { outputs }, 'base.yaml');
    return stacks;
  }

  it("goes after the hint's prune in the stack of a user whose step is gone", async () => {
    const stacks = await beforeRotationInBase();
    stacks.writeWorkflow([google('other', 'pubsub.topics.ensure', { name: `${PROJECT}/topics/other` })]);
    const report = await stacks.confirmFlat('apply --stack base');
    const [, flags] = /prune it in its stack: `?infra plan (--stack app(?: --prune)?)/.exec(report) ?? [];
    expect(flags).toBe('--stack app');
    await stacks.confirmFlat(`apply ${flags}`);
    await stacks.confirmFlat('apply --stack base');
    expect(liveKeys(stacks.cloud)).toEqual([keyInSecret(stacks.cloud)]);
  });

  it.each([
    ['each stack alone', ['apply --stack app', 'apply --stack base']],
    ['both stacks together', ['apply --all']],
  ])("stays for another stack's user until that has the new key: %s", async (_, lines) => {
    const stacks = await beforeRotationInBase();
    const { cloud } = stacks;
    for (const _ of [1, 2]) {
      expect((await stacks.runFlat('plan --stack base')).output).toMatch(
        /KEY_STAYS.*topics\/user" \(from step user, stack app\)/,
      );
      await stacks.confirmFlat('apply --stack base');
      expect(liveKeys(cloud)).toHaveLength(2);
    }
    for (const line of lines) await stacks.confirmFlat(line);
    expect(liveKeys(cloud)).toEqual([keyInSecret(cloud)]);
  });

  it('is pruned only after the user of its successor, however often that fails', async () => {
    const other = google('other', 'iam.serviceAccounts.ensure', { project: 'acme-logs', account_id: 'vendor' });
    const moved = key(1, { parent: '{{ steps.other.resource.name }}' });
    const { cloud, old } = await beforeRotation([account, other, secret, moved, version()]);
    refuseUser(cloud);
    for (const _ of [1, 2]) await cloud.converge('--prune');
    await cloud.converge('--prune', '--exclude', 'user');
    expect(liveKeys(cloud)).toContain(old);
    cloud.emulator.clearFaults();
    await cloud.applied('--prune');
    await expectSettled(cloud);
  });
});

describe("Yandex's old key", () => {
  const variable = {
    environment_variable: 'KEY',
    id: '{{ steps.secret.resource.id }}',
    version_id: '{{ steps.key.resource.version_id }}',
    key: 'secret_access_key',
  };
  const robot = { service_account_dependency: 'robot' };
  const steps = (revision: number): Steps => ({
    robot: ['iam.service_account', { name: 'robot' }],
    secret: ['lockbox.secret', { name: 'keys' }],
    reader: ['iam.grant', { lockbox_dependency: 'secret', role: 'lockbox.payloadViewer', ...robot }],
    key: ['iam.access_key', { ...robot, lockbox_dependency: 'secret' }, { revision }],
    user: [
      'serverless.container',
      { name: 'web', image: 'cr.yandex/crpexample/shop:1', ...robot, lockbox_variables: [variable] },
    ],
  });
  const ORDER = /revision deploy|access-key (create|delete)/g;

  it('goes after the deployment of its user, also in a later run, and is not replaced', async () => {
    const cloud = await openServices(steps(1));
    declareServices(cloud, steps(2));
    await settled(cloud);
    expect(String(writesOf(cloud)).match(ORDER)).toEqual(['access-key create', 'revision deploy', 'access-key delete']);

    declareServices(cloud, steps(3));
    const partial = await cloud.plan('--exclude', 'user');
    expectExit(await cloud.apply(partial.plan.digest, '--exclude', 'user'), 0);
    expect(theOne(cloud, 'iam service-account').parts['keys']).toHaveLength(2);
    cloud.fake.clearCommands();
    await settled(cloud);
    expect(String(writesOf(cloud)).match(ORDER)).toEqual(['revision deploy', 'access-key delete']);

    const { plan } = await cloud.plan('--replace', 'key');
    expect(codesOf(stepAt(plan, 'key').diagnostics)).toContain('NOT_REPLACEABLE');
  });
});
