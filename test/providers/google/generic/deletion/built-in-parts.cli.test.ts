import { describe, expect, it } from 'vitest';
import { codesOf, expectExit, ORG, stepAt } from '../../../../support/cloud/google.ts';
import { google } from '../../../../support/cloud/playbooks.ts';
import { applySteps } from '../../../../support/cloud/resources.ts';
import { declareOrNothing, destroy, openInStages, owned } from '../../../../support/scenes/staged-removals.ts';
import { apex, NS, record, zone } from '../../../../support/scenes/zone-apex.ts';

describe("a record of a zone's apex", () => {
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
