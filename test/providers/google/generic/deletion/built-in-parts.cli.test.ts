import { describe, expect, it } from 'vitest';
import { type Cloud, codesOf, expectExit, ORG, stepAt } from '../../../../support/cloud/google.ts';
import { google } from '../../../../support/cloud/playbooks.ts';
import { applySteps, PROJECT } from '../../../../support/cloud/resources.ts';
import {
  cleanUp,
  declareOrNothing,
  destroy,
  destroyPruned,
  openInStages,
  owned,
  prune,
  writesOf,
} from './support/removals.ts';

describe("a record of a zone's apex", () => {
  const zone = google('zone', 'dns.managedZones.ensure', {
    project: 'acme-logs',
    name: 'acme',
    dnsName: 'acme.example.',
  });
  const record = (step: string, type: string, name = 'acme.example.', more = {}) =>
    google(step, 'dns.managedZones.rrsets.ensure', {
      project: 'acme-logs',
      zone: 'acme',
      name,
      type,
      ttl: 300,
      ...more,
    });
  const NS = `${PROJECT}/managedZones/acme/rrsets/acme.example./NS`;
  const apex = [record('ns', 'NS'), record('soa', 'SOA')];
  const delegation = record('eu', 'NS', 'eu.acme.example.', { rrdatas: ['ns.example.net.'] });

  it.each(['acme.example.', '{{ steps.zone.resource.dnsName }}'])(
    'is updated in a new zone, named %s',
    async (name) => {
      const cloud = await openInStages();
      const { plan, writes } = await applySteps(cloud, [
        zone,
        record('ns', 'NS', name, { zone: '{{ steps.zone.resource.name }}' }),
        record('soa', 'SOA', name),
      ]);
      expect(writes.map(({ method }) => method)).toEqual(['POST', 'PATCH', 'PATCH']);
      expect(JSON.stringify(plan.steps.slice(1))).not.toContain('POST');
    },
  );

  describe.each([
    ['with its zone', [[zone, ...apex, delegation]]],
    ['later', [[zone], [zone, ...apex, delegation]]],
  ])('that was declared %s', (_, stages) => {
    const withFound = (cloud: Cloud) => destroy(cloud, '--include-found');

    it.each([destroy, withFound, prune, destroyPruned, cleanUp].map((way) => [way.name, way] as const))(
      'goes with the zone, unlike a delegation: %s',
      async (_name, way) => {
        const cloud = await openInStages(...stages);
        expectExit(await way(cloud), 0);
        expect(writesOf(cloud)).toEqual(['DELETE NS', 'DELETE acme']);
        if (way !== cleanUp) expect(await owned(cloud)).toEqual([]);
      },
    );

    it('stays while the zone stays, and can be forgotten', async () => {
      const cloud = await openInStages(...stages);
      declareOrNothing(cloud, [zone, delegation]);
      const ended = await cloud.converge('--prune', '--include-found');
      expectExit(ended, 2);
      expect(ended.stdout).toContain('infra forget');
      expect(cloud.writes).toEqual([]);
    });
  });

  it("is not mistaken for the delegation of a new zone in its parent's zone", async () => {
    const child = google('child', 'dns.managedZones.ensure', {
      project: 'acme-logs',
      name: 'eu',
      dnsName: 'eu.acme.example.',
    });
    const rrdatas = '{{ steps.child.resource.nameServers }}';
    const steps = [zone, child, record('eu', 'NS', '{{ steps.child.resource.dnsName }}', { rrdatas })];
    const { plan } = await applySteps(await openInStages(), steps);
    expect(JSON.stringify(stepAt(plan, 'eu'))).toContain('POST');
  });

  it('keeps its zone if it is protected', async () => {
    const cloud = await openInStages([
      zone,
      google('ns', 'dns.managedZones.rrsets.ensure', { name: NS, ttl: 300 }, { protect: true }),
    ]);
    expectExit(await destroy(cloud), 2);
    expect(cloud.writes).toEqual([]);
  });

  it('is refused by the plan of a delete step or a replacement', async () => {
    const cloud = await openInStages([zone, ...apex]);
    expect(stepAt((await cloud.plan('--replace', 'ns')).plan, 'ns').change).toBe('blocked');
    declareOrNothing(cloud, [google('ns', 'dns.managedZones.rrsets.delete', { name: NS })]);
    expect(codesOf(stepAt((await cloud.plan()).plan, 'ns').diagnostics)).toEqual(['UNSUPPORTED']);
  });
});

it("a folder's built-in log bucket goes with the folder, as the records of an apex go with their zone", async () => {
  const folder = google(
    'folder',
    'cloudresourcemanager.folders.ensure',
    { parent: ORG, display_name: 'team' },
    { protect: false },
  );
  const name = '{{ steps.folder.resource.name }}/locations/global/buckets/_Default';
  const cloud = await openInStages(
    [folder],
    [folder, google('logs', 'logging.buckets.ensure', { name, retentionDays: 60 }, { protect: false })],
  );
  expectExit(await destroy(cloud), 0);
  expect(cloud.writes).toHaveLength(1);
  expect(await owned(cloud)).toEqual([]);
});
