import { describe, expect, it } from 'vitest';
import { type Cloud, stepAt } from '../../support/cloud/google.ts';
import { google } from '../../support/cloud/playbooks.ts';
import { PROJECT } from '../../support/cloud/resources.ts';
import { declareAfresh, edited, found, openStrictProjectWith } from '../../support/scenes/successors.ts';

const HOUR = 3_600_000;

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
  const OLD = `google:compute:sslCertificates:${PROJECT}/global/sslCertificates/old`;
  const warnings = async (cloud: Cloud, ...flags: string[]) =>
    found((await cloud.plan(...flags)).plan, 'SUCCESSOR_NOT_READY');
  const hint = expect.stringContaining('list both certificates');

  it.each(['certificate', 'renamed'])(
    'warns before it is deleted or leaves its proxy for that of step %s',
    async (step) => {
      const cloud = await edited(BEFORE, [certificate('new', step), proxy(step)]);
      expect(await warnings(cloud, '--prune')).toMatchObject([{ address: OLD, hint }]);
      expect(await warnings(cloud, '--no-prune')).toMatchObject([{ address: 'proxy', hint }]);
    },
  );

  it('goes without a warning once the listed successor is active', async () => {
    let elapsed = 0;
    const cloud = await openStrictProjectWith(BEFORE, () => elapsed);
    const next = certificate('new', 'next');
    declareAfresh(cloud, [certificate('old'), next, proxy('certificate', 'next')]);
    expect(await warnings(cloud, '--prune')).toEqual([]);
    await cloud.applied('--prune');
    declareAfresh(cloud, [next, proxy('next')]);
    expect(await warnings(cloud, '--prune')).toHaveLength(1);
    elapsed = HOUR;
    expect(await warnings(cloud, '--prune')).toEqual([]);
  });

  it('is no predecessor of an unrelated certificate', async () => {
    expect(await warnings(await edited([certificate('old')], [certificate('new', 'other')]), '--prune')).toEqual([]);
  });

  it('is no predecessor of the certificate of another domain in its loop', async () => {
    const sites = (...names: string[]) => [
      { ...certificate('{{ iter.site }}'), loop: { in: names, iterator: 'site' } },
    ];
    expect(await warnings(await edited(sites('staging', 'www'), sites('www')), '--prune')).toEqual([]);
  });

  it.each([[[]], [['--replace', 'certificate']]])('with a new domain under %j advises listing both', async (flags) => {
    const cloud = await edited(BEFORE, [certificate('old', 'certificate', 'api.acme.example'), proxy('certificate')]);
    const { change, diagnostics } = stepAt((await cloud.plan(...flags)).plan, 'certificate');
    expect(change).toBe('blocked');
    expect(diagnostics).toContainEqual(expect.objectContaining({ hint }));
    expect(diagnostics.filter((one) => one.hint?.includes('--prune'))).toEqual([]);
  });
});
