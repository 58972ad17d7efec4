import { describe, expect, it } from 'vitest';
import { type Cloud, expectExit, ORG, stepAt } from '../../../../support/cloud/google.ts';
import { google } from '../../../../support/cloud/playbooks.ts';
import { openRealisticCloud } from '../../../../support/cloud/realistic.ts';
import { openProject, PROJECT } from '../../../../support/cloud/resources.ts';
import { rewinding } from '../../../../support/cloud/shared-set-up.ts';

const GROUP = `${PROJECT}/zones/europe-west1-b/instanceGroupManagers/web`;
const URL = `/compute/v1/${GROUP}`;
const PROACTIVE = { updatePolicy: { type: 'PROACTIVE' } };

/** Each release has a template, an account and a grant of its own. */
function declareRelease(cloud: Cloud, release: number, fields = {}, tool = {}): void {
  const email = `release-${release}@acme-logs.iam.gserviceaccount.com`;
  const instanceTemplate = `${PROJECT}/global/instanceTemplates/web-${release}`;
  const steps = [
    google('account', 'iam.serviceAccounts.ensure', { project: 'acme-logs', account_id: `release-${release}` }),
    google('grant', 'cloudresourcemanager.projects.iam.ensure_binding', {
      project_id: 'acme-logs',
      role: 'roles/logging.logWriter',
      member: `serviceAccount:${email}`,
    }),
    google('template', 'compute.instanceTemplates.ensure', {
      name: instanceTemplate,
      properties: { serviceAccounts: [{ email }] },
    }),
    google(
      'group',
      'compute.instanceGroupManagers.ensure',
      { name: GROUP, targetSize: 3, versions: [{ instanceTemplate }], ...fields },
      tool,
    ),
  ];
  cloud.write({ steps, defaults: { stack: 'prod' } });
}

async function release(cloud: Cloud, number: number, fields = {}, tool = {}) {
  declareRelease(cloud, number, fields, tool);
  const { code, report } = await cloud.converge('--prune');
  const deleted = report.steps.filter(({ outcome }) => outcome === 'deleted').length;
  return { code, deleted, told: stepAt(report, 'group').diagnostics.map((one) => one.code) };
}

const open = rewinding(async () => {
  const cloud = await openProject();
  expect(await release(cloud, 1)).toEqual({ code: 0, deleted: 0, told: [] });
  return { cloud };
});

describe('a roll-out that waits for a person', () => {
  const WAITING = { code: 0, deleted: 0, told: ['ACTION_NEEDED'] };

  it('is named by plan, apply and drift, until a revert ends it', async () => {
    const { cloud } = await open();
    declareRelease(cloud, 2);
    expect(stepAt((await cloud.plan()).plan, 'group').diagnostics).toMatchObject([{ code: 'ACTION_NEEDED' }]);
    await cloud.applied();
    const drift = await cloud.run(['drift', 'playbook.yaml']);
    expectExit(drift, 0);
    expect(drift.stdout + drift.stderr).toContain('ACTION_NEEDED');
    expect((await release(cloud, 1)).told).toEqual([]);
  });

  it('is not claimed of a revert, whose leftovers the next prune deletes', async () => {
    const { cloud } = await open();
    await release(cloud, 2);
    declareRelease(cloud, 1);
    const report = JSON.stringify((await cloud.converge('--prune')).report);
    expect(report).not.toMatch(/has not reached|its own warning/);
    expect(await release(cloud, 1)).toEqual({ code: 0, deleted: 3, told: [] });
  });

  it('keeps what the machines of each earlier release use, until they are updated', async () => {
    const { cloud } = await open();
    for (const number of [2, 2, 3, 3]) expect(await release(cloud, number)).toEqual(WAITING);
    await cloud.outOfBand('POST', `${URL}/applyUpdatesToInstances`, { allInstances: true });
    expect(await release(cloud, 3)).toEqual({ code: 0, deleted: 6, told: [] });
  });

  it("is also one of a single machine's configuration", async () => {
    const { cloud } = await open();
    const perInstanceConfigs = ['web-a', 'web-b'].map((name) => ({ name, preservedState: { metadata: { name } } }));
    await cloud.outOfBand('POST', `${URL}/updatePerInstanceConfigs`, { perInstanceConfigs });
    await cloud.outOfBand('POST', `${URL}/applyUpdatesToInstances`, {
      instances: ['zones/europe-west1-b/instances/web-a'],
    });
    const drift = await cloud.run(['drift', 'playbook.yaml']);
    expectExit(drift, 0);
    expect(drift.stdout + drift.stderr).toContain('per-instance');
    declareRelease(cloud, 1, PROACTIVE);
    expect(stepAt((await cloud.plan()).plan, 'group').dangers).toEqual(['stopped-workload']);
    await cloud.applied();
    expect((await release(cloud, 1, PROACTIVE)).told).toEqual([]);
  });

  it('is also one of the settings for all machines', async () => {
    const { cloud } = await open();
    const settings = { allInstancesConfig: { properties: { metadata: { mode: 'fast' } } } };
    await release(cloud, 1, settings);
    expect(await release(cloud, 1, settings)).toEqual(WAITING);
    const status = { versionTarget: { isReached: true }, allInstancesConfig: { effective: false } };
    expect(await cloud.outOfBand('GET', URL)).toMatchObject({ status });
    await cloud.outOfBand('POST', `${URL}/applyUpdatesToInstances`, { allInstances: true });
    expect((await release(cloud, 1, settings)).told).toEqual([]);
  });

  it('ends with a rolling policy', async () => {
    const { cloud } = await open();
    await release(cloud, 2);
    expect(await release(cloud, 2, PROACTIVE)).toEqual({ code: 0, deleted: 3, told: ['INTERRUPTS'] });
  });

  it('keeps nothing for a group without machines', async () => {
    const { cloud } = await open();
    expect(await release(cloud, 2, { targetSize: 0 })).toEqual({ code: 0, deleted: 3, told: [] });
  });
});

describe('a roll-out that Google drives', () => {
  const UNFINISHED = { code: 7, deleted: 0, told: ['INTERRUPTS', 'NOT_READY'] };

  it('is awaited before the prune, up to the time limit', async () => {
    const services = ['compute.googleapis.com', 'iam.googleapis.com'];
    const seed = { projects: [{ projectId: 'acme-logs', parent: ORG, services }] };
    const cloud = await openRealisticCloud({ seed, knobs: { readySeconds: 380 } });
    expect((await release(cloud, 1, PROACTIVE)).code).toBe(0);
    expect(await release(cloud, 2, PROACTIVE)).toEqual({ code: 0, deleted: 3, told: ['INTERRUPTS'] });
    declareRelease(cloud, 3, PROACTIVE, { timeout: '150s' });
    const { plan } = await cloud.plan('--prune');
    const unfinished = await cloud.apply(plan.digest, '--prune');
    expect(unfinished).toMatchObject({ code: 7, report: { summary: { pending: 1, deleted: 0 } } });
    const { stdout } = await cloud.plan('--prune');
    expect(stdout).toContain('Wait until that roll-out has ended. Then prune again.');
    expect(stdout).not.toContain('elsewhere');
    expect(await cloud.apply(plan.digest, '--prune')).toMatchObject({ code: 7, report: { summary: { deleted: 0 } } });
    expect(await cloud.apply(plan.digest, '--prune')).toMatchObject({ code: 0, report: { summary: { deleted: 3 } } });
  });

  it('is not over while the last machine is unhealthy, which delays no other update', async () => {
    const { cloud } = await open();
    await cloud.outOfBand('PATCH', URL, { status: { isStable: false } });
    const brief = { poll: { max_attempts: 3, interval_ms: 1 } };
    expect((await release(cloud, 1, PROACTIVE, brief)).code).toBe(0);
    expect(await release(cloud, 2, PROACTIVE, brief)).toEqual(UNFINISHED);
    expect((await release(cloud, 2, PROACTIVE, brief)).deleted).toBe(0);
  });
});
