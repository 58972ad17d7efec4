// A delete step waives the default protection and the needs of others, but no `protect: true` inside its resource.
import { describe, expect, it } from 'vitest';
import { type Cloud, expectExit, stepAt } from '../../support/cloud/google.ts';
import { google, type Step } from '../../support/cloud/playbooks.ts';
import { applySteps, openProject, PROJECT } from '../../support/cloud/resources.ts';
import { planned } from '../../support/yandex-services/documented.ts';
import * as yandex from '../../support/yandex-services/steps.ts';

const EMAIL = 'runner@acme-logs.iam.gserviceaccount.com';
const account = (verb: string) =>
  google('runner', `iam.serviceAccounts.${verb}`, { name: `${PROJECT}/serviceAccounts/${EMAIL}` });
const service = (serviceAccount?: string, tool = {}) => {
  const template = { serviceAccount, containers: [{ image: 'acme/web:1' }] };
  return google('web', 'run.services.ensure', { name: `${PROJECT}/locations/us-west2/services/web`, template }, tool);
};

async function planOf(cloud: Cloud, steps: readonly Step[], defaults = {}) {
  cloud.write({ steps, defaults: { stack: 'prod', ...defaults } });
  return (await cloud.plan()).plan;
}

it("is held while another stack's protected service lies in its project", async () => {
  const cloud = await openProject();
  await applySteps(cloud, [service(undefined, { protect: true })]);
  const removal = google('old', 'cloudresourcemanager.projects.delete', { project_id: 'acme-logs' });
  const plan = await planOf(cloud, [removal], { stack: 'platform' });
  expect(stepAt(plan, 'old')).toMatchObject({
    held: 'protected',
    diagnostics: expect.arrayContaining([expect.objectContaining({ detail: expect.stringContaining('services/web') })]),
  });
  cloud.resetRequests();
  await cloud.apply(plan.digest);
  expect(cloud.writes).toEqual([]);
});

describe('the users of its resource', () => {
  async function warningsOf(steps: readonly Step[], defaults = {}) {
    const cloud = await openProject();
    await applySteps(cloud, [account('ensure'), service(EMAIL)]);
    const plan = await planOf(cloud, [account('delete'), ...steps], defaults);
    expectExit(await cloud.apply(plan.digest), 0);
    return stepAt(plan, 'runner').diagnostics.filter(({ code }) => code === 'IN_USE');
  }

  it('are named by their steps', async () => {
    expect(await warningsOf([service(EMAIL)])).toMatchObject([
      {
        severity: 'warning',
        detail: expect.stringMatching(/^These resources still use it: web \(\S+services\/web\)\.$/),
      },
    ]);
  });

  it('are named by their URNs if they have no step', async () => {
    expect(await warningsOf([], { prune: false })).toMatchObject([
      { detail: expect.stringMatching(/services\/web \(stack prod\)/) },
    ]);
  });

  it('are not named if the plan prunes them', async () => {
    expect(await warningsOf([])).toEqual([]);
  });

  it('are not named if the plan points them elsewhere', async () => {
    expect(await warningsOf([service('other@acme-logs.iam.gserviceaccount.com')])).toEqual([]);
  });
});

describe('on Yandex', () => {
  const secret = ['lockbox.secret', { name: 'app' }] as const;
  const entry = { lockbox_dependency: 'secret', key: 'password', generate: {} };

  async function plannedDelete(steps: yandex.Steps, name: string, ...flags: string[]): Promise<string> {
    const cloud = await yandex.openServices(steps);
    const [kind = ''] = steps[name] ?? [];
    yandex.declareServices(cloud, { [name]: [kind, {}, { action: `yandex.${kind}.delete` }] });
    return await planned(cloud, name, ...flags);
  }

  it('is held while an entry of its secret is protected', async () => {
    const steps = { secret, password: ['lockbox.version', entry, { protect: true }] } as const;
    expect(await plannedDelete(steps, 'secret')).toMatch(/PROTECTED: It contains \S+password/);
  });

  it('deletes a secret whose entries have only their default protection', async () => {
    const shown = await plannedDelete({ secret, password: ['lockbox.version', entry] }, 'secret');
    expect(shown).toMatch(/^delete/);
    expect(shown).not.toMatch(/PROTECTED|IN_USE/);
  });

  it('names the cluster that uses its subnet', async () => {
    const steps = yandex.only(yandex.EVERYTHING, 'net', 'gateway', 'routes', 'sub', 'pg');
    expect(await plannedDelete(steps, 'sub', '--no-prune')).toMatch(
      /IN_USE: These resources still use it: \S+pg \(stack shop\)/,
    );
  });
});
