import { describe, expect, it } from 'vitest';
import { type Cloud, expectExit } from '../../support/cloud/google.ts';
import { google } from '../../support/cloud/playbooks.ts';
import {
  cleanUp,
  declareOrNothing,
  destroy,
  destroyPruned,
  openInStages,
  owned,
  prune,
  writesOf,
} from '../../support/scenes/staged-removals.ts';
import { apex, delegation, NS, zone } from '../../support/scenes/zone-apex.ts';

describe("a record of a zone's apex", () => {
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

  it('keeps its zone if it is protected', async () => {
    const cloud = await openInStages([
      zone,
      google('ns', 'dns.managedZones.rrsets.ensure', { name: NS, ttl: 300 }, { protect: true }),
    ]);
    expectExit(await destroy(cloud), 2);
    expect(cloud.writes).toEqual([]);
  });
});
