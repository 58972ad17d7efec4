import { describe, expect, it } from 'vitest';
import { type Cloud, stepAt } from '../../support/cloud/google.ts';
import { google } from '../../support/cloud/playbooks.ts';
import { openProjectWith, PROJECT } from '../../support/cloud/resources.ts';
import { declareAfresh, edited, found } from '../../support/scenes/successors.ts';

describe('a managed group', () => {
  const ZONE = `${PROJECT}/zones/europe-west1-b`;
  const group = (name: string, step = 'group') =>
    google(step, 'compute.instanceGroupManagers.ensure', {
      name: `${ZONE}/instanceGroupManagers/${name}`,
      targetSize: 1,
    });
  const backend = (name: string) =>
    google('backend', 'compute.backendServices.ensure', {
      name: `${PROJECT}/global/backendServices/web`,
      backends: [{ group: `${ZONE}/instanceGroups/${name}` }],
    });
  const OLD = `google:compute:instanceGroupManagers:${ZONE}/instanceGroupManagers/old`;
  const warnings = async (cloud: Cloud, ...flags: string[]) =>
    found((await cloud.plan(...flags)).plan, 'SUCCESSOR_NOT_READY');
  const hint = expect.stringContaining('list both groups');

  it.each(['group', 'renamed'])(
    'warns before it is deleted or leaves its backend for that of step %s',
    async (step) => {
      const cloud = declareAfresh(await openProjectWith([group('old'), backend('old')]), [
        group('new', step),
        backend('new'),
      ]);
      expect(await warnings(cloud, '--prune')).toMatchObject([{ address: OLD, hint }]);
      expect(await warnings(cloud, '--no-prune')).toMatchObject([{ address: 'backend', hint }]);
    },
  );

  it('is no predecessor of an unrelated group', async () => {
    const cloud = declareAfresh(await openProjectWith([group('old')]), [group('new', 'other')]);
    expect(await warnings(cloud, '--prune')).toEqual([]);
  });
});

describe('a managed certificate', () => {
  const certificate = (name: string, step = 'certificate', domain = `${name}.acme.example`) =>
    google(step, 'compute.sslCertificates.ensure', {
      name: `${PROJECT}/global/sslCertificates/${name}`,
      type: 'MANAGED',
      managed: { domains: [domain] },
    });
  const proxy = (...steps: string[]) =>
    google('proxy', 'compute.targetHttpsProxies.ensure', {
      name: `${PROJECT}/global/targetHttpsProxies/site`,
      sslCertificates: steps.map((step) => `{{ steps.${step}.resource.selfLink }}`),
    });
  const BEFORE = [certificate('old'), proxy('certificate')];
  const hint = expect.stringContaining('list both certificates');

  it.each([[[]], [['--replace', 'certificate']]])('with a new domain under %j advises listing both', async (flags) => {
    const cloud = await edited(BEFORE, [certificate('old', 'certificate', 'api.acme.example'), proxy('certificate')]);
    const { change, diagnostics } = stepAt((await cloud.plan(...flags)).plan, 'certificate');
    expect(change).toBe('blocked');
    expect(diagnostics).toContainEqual(expect.objectContaining({ hint }));
    expect(diagnostics.filter((one) => one.hint?.includes('--prune'))).toEqual([]);
  });
});
