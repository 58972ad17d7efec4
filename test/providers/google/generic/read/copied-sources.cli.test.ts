import { describe, expect, it } from 'vitest';
import { type Cloud, stepAt } from '../../../../support/cloud/google.ts';
import { planSteps } from '../../../../support/cloud/outcomes.ts';
import { google, type Step } from '../../../../support/cloud/playbooks.ts';
import { applySteps, openProject, PROJECT } from '../../../../support/cloud/resources.ts';

const SOURCE = { bucket: 'acme-src', object: 'app.zip' };
const bucket = google('bucket', 'storage.buckets.ensure', {
  name: 'acme-src',
  project: PROJECT.replace('projects/', ''),
  location: 'EU',
});
const zip = (content: string) =>
  google('zip', 'storage.buckets.objects.ensure', { bucket: 'acme-src', name: 'app.zip', content });
const hook = (beside = {}, fields = {}) =>
  google(
    'app',
    'cloudfunctions.functions.ensure',
    {
      name: `${PROJECT}/locations/europe-west1/functions/hook`,
      buildConfig: { runtime: 'nodejs22', entryPoint: 'main', source: { storageSource: SOURCE } },
      ...fields,
    },
    beside,
  );
const service = google('app', 'run.services.ensure', {
  name: `${PROJECT}/locations/europe-west1/services/web`,
  template: { containers: [{ image: 'scratch', sourceCode: { cloudStorageSource: SOURCE } }] },
});

async function deployed(app: Step) {
  const cloud = await openProject();
  await applySteps(cloud, [bucket, zip('one'), app]);
  return cloud;
}

async function planned(cloud: Cloud, steps: readonly Step[]) {
  const { change, diagnostics } = stepAt(await planSteps(cloud, steps), 'app');
  return [change, ...diagnostics.map(({ code }) => code)];
}

describe('new content from a step', () => {
  it.each([
    ['function', hook(), /functions\/hook/, []],
    ['service', service, /services\/web/, ['REQUEST_OPTION']],
  ])('deploys a %s again, once', async (_, app, path, notes) => {
    const cloud = await deployed(app);
    const steps = [bucket, zip('two'), app];
    expect(await planned(cloud, steps)).toEqual(['update', 'SOURCE_CHANGED', ...notes]);
    cloud.resetRequests();
    await applySteps(cloud, steps);
    expect(cloud.writes).toEqual([expect.stringMatching(/upload/), expect.stringMatching(path)]);
    expect(await planned(cloud, steps)).toEqual(['none']);
  });

  it.each([
    ['is refused', { kind: 'respond', status: 400, body: { error: { code: 400, message: 'no' } } }],
    ['gets no answer', { kind: 'reset' }],
  ] as const)('is deployed by the next apply if the update %s', async (_, action) => {
    const cloud = await deployed(hook());
    const steps = [bucket, zip('two'), hook()];
    const plan = await planSteps(cloud, steps);
    cloud.emulator.addFault({ method: 'PATCH', action });
    expect((await cloud.apply(plan.digest)).code).toBe(7);
    cloud.emulator.clearFaults();
    expect(await planned(cloud, steps)).toEqual(expect.arrayContaining(['update', 'SOURCE_CHANGED']));
    await applySteps(cloud, steps);
    expect(await planned(cloud, steps)).toEqual(['none']);
  });

  it('is only named for a kind that copies it in its create', async () => {
    const image = google('app', 'compute.images.ensure', {
      name: `${PROJECT}/global/images/base`,
      rawDisk: { source: 'https://storage.googleapis.com/acme-src/app.zip' },
    });
    const cloud = await deployed(image);
    expect(cloud.writes.slice(-2)).toEqual([expect.stringMatching(/upload/), expect.stringMatching(/images/)]);
    expect(await planned(cloud, [bucket, zip('one'), image])).not.toContain('OLDER_SOURCE');
    expect(await planned(cloud, [bucket, zip('two'), image])).toEqual(expect.arrayContaining(['none', 'OLDER_SOURCE']));
  });
});

describe('content that no step of the playbook declares', () => {
  it('is named by plan and drift until a new revision deploys it', async () => {
    const cloud = await deployed(hook());
    await applySteps(cloud, [bucket, zip('two')], { prune: false });
    await applySteps(cloud, [bucket, hook({}, { description: 'edited' })], { prune: false });
    expect(await planned(cloud, [bucket, hook({}, { description: 'edited' })])).toEqual(['none', 'OLDER_SOURCE']);
    expect((await cloud.run(['drift', 'playbook.yaml'])).stdout).toContain('runs older code');
    const revised = [bucket, hook({ revision: 2 }, { description: 'edited' })];
    expect(await planned(cloud, revised)).toEqual(['update']);
    await applySteps(cloud, revised, { prune: false });
    expect(await planned(cloud, revised)).toEqual(['none']);
  });

  it('deploys nothing when a step puts the deployed content back', async () => {
    const cloud = await deployed(hook());
    await applySteps(cloud, [bucket, zip('two')], { prune: false });
    expect(await planned(cloud, [bucket, zip('one'), hook()])).toEqual(['none']);
  });
});
