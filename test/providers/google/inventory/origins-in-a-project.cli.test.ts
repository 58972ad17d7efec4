import { describe, expect, test } from 'vitest';
import { rewinding } from '../../../support/cloud/shared-set-up.ts';
import { CHANGES_BY_PEOPLE } from './support/lived-in/changes.ts';
import { become, findings, firstRun, importWith, openOn } from './support/lived-in/first-run.ts';
import { shopOn } from './support/lived-in/shop.ts';

/** Only the asset search finds these kinds. */
const NOT_LISTED = /\/(snapshots|resourcePolicies|appengine)\//;

describe.each([
  ['with', true],
  ['without', false],
])('%s the asset search', (_, hasSearch) => {
  const adopted = rewinding(async () => firstRun(await openOn(shopOn(0), hasSearch)));

  test("the first run claims people's resources and the defaults that matter, and nothing else", async () => {
    const { claimed, imported, review } = await adopted();
    const { resources } = shopOn(0);
    const wanted = [...resources]
      .flatMap(([key, { maker }]) => (maker === 'person' || maker === 'safeguard' ? key : []))
      .filter((key) => hasSearch || !NOT_LISTED.test(key))
      .filter((key) => !key.includes('/keys/'));
    // A key's URN does not have its id.
    expect(claimed.filter((key) => key.includes('/keys'))).toHaveLength(1);
    expect(claimed.filter((key) => resources.has(key)).sort()).toEqual(wanted.sort());
    expect(imported.playbook).toContain('Left out: subnets of auto-mode networks (41)');
    const withoutDangers = review.replace(/^Public access \(\d\):.*?\n\n/ms, '');
    expect(withoutDangers.split('\n').length, review).toBeLessThan(claimed.length * 1.25);
  });

  test('drift names the managed resources that the import has left out', async () => {
    const { cloud } = await adopted();
    const unchecked = JSON.stringify((await cloud.report('drift playbook.yaml')).not_checked);
    for (const group of ['GKE', 'functions', 'Eventarc', 'builds', 'App Engine', 'subnets', 'snapshots', 'sinks'])
      expect(unchecked).toContain(group);
  });

  test("a week of Google and the team's tools is no finding, and changes no plan", async () => {
    const { cloud } = await adopted();
    await become(cloud, shopOn(7), hasSearch);
    expect(await findings(cloud)).toEqual([]);
    const { plan } = await cloud.plan();
    expect(plan.steps.filter(({ change }) => change !== 'none')).toEqual([]);
    const diagnostics = [...plan.diagnostics, ...plan.steps.flatMap((step) => step.diagnostics)];
    expect(diagnostics.filter(({ severity }) => severity !== 'note')).toEqual([]);
  });

  test('each of twenty changes by people is one finding', async () => {
    const { cloud } = await adopted();
    const project = shopOn(7);
    for (const change of Object.values(CHANGES_BY_PEOPLE)) change(project);
    await become(cloud, project, hasSearch);
    const found = await findings(cloud);
    expect(Object.keys(CHANGES_BY_PEOPLE).filter((text) => !found.some((line) => line.includes(text)))).toEqual([]);
    expect(found.length, found.join('\n')).toBe(20);
  });
});

test("the first run only reads, and its requests grow no faster than the project's resources", async () => {
  const requestsFor = async (teams: number) => {
    const cloud = await openOn(shopOn(0, teams));
    await importWith(cloud, '--kind all');
    const sent = [...cloud.requests];
    expect(cloud.writes).toEqual([]);
    await cloud.report('adopt playbook.yaml');
    return { requests: sent.length + cloud.requests.length, resources: shopOn(0, teams).resources.size };
  };
  const [small, large] = [await requestsFor(1), await requestsFor(21)];
  expect(small.requests).toBeLessThanOrEqual(240);
  expect(large.requests - small.requests).toBeLessThanOrEqual(1.2 * (large.resources - small.resources));
});
