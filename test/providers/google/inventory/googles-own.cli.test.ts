import { expect, test } from 'vitest';
import { become, findings, firstRun, openOn } from './support/lived-in/first-run.ts';
import { LOCATION, NETWORK, type Project, REGION } from './support/lived-in/project.ts';
import { withPart } from './support/lived-in/tools.ts';

// Google's own work on an imported resource is no drift.

/** Imports the kind on day 0, and reports on day 1. */
async function nextDay(kind: string, addPart: (project: Project, day: number) => void) {
  const { cloud, imported } = await firstRun(await openOn(withPart(addPart, 0)), `--kind ${kind} --short`);
  await become(cloud, withPart(addPart, 1));
  return { playbook: imported.playbook, found: await findings(cloud) };
}

test("a new limit of Autopilot's is no drift, and a Standard cluster's is", async () => {
  const { found } = await nextDay('container.clusters', (project, day) => {
    const resourceLimits = ['cpu', 'nvidia-l4']
      .slice(0, day + 1)
      .map((resourceType) => ({ resourceType, maximum: '9' }));
    const cluster = { status: 'RUNNING', autoscaling: { enableNodeAutoprovisioning: true, resourceLimits } };
    project.addShort('person', 'container', `${LOCATION}/clusters/auto`, { ...cluster, autopilot: { enabled: true } });
    project.addShort('person', 'container', `${LOCATION}/clusters/standard`, cluster);
  });
  expect(found).toEqual([expect.stringMatching(/standard modified/)]);
});

test("an imported subnet lacks GKE's own range, which goes with its cluster", async () => {
  const { playbook, found } = await nextDay('compute.subnetworks', (project, day) => {
    const ofGke = { rangeName: `gke-ci-pods-84dab66${day}`, ipCidrRange: '10.112.0.0/14' };
    const own = { rangeName: 'gke-ci-pods-frontend', ipCidrRange: '10.8.0.0/14' };
    const subnet = { network: NETWORK, ipCidrRange: '10.0.0.0/20' };
    project.compute('person', `${REGION}/subnetworks/mixed`, { ...subnet, secondaryIpRanges: [own, ofGke] });
    project.compute('person', `${REGION}/subnetworks/bare`, { ...subnet, secondaryIpRanges: [ofGke] });
  });
  expect(playbook.match(/secondaryIpRanges|gke-ci-[\w-]+/g)).toEqual(['secondaryIpRanges', 'gke-ci-pods-frontend']);
  expect(found).toEqual([]);
});
