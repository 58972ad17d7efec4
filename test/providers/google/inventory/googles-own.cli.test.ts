import { expect, test } from 'vitest';
import { reportBeside, stateOf, stored } from '../../../support/scenes/terraform-states.ts';
import { become, firstRun, openOn } from './support/lived-in/first-run.ts';
import { ID, LOCATION, NETWORK, type Project, REGION } from './support/lived-in/project.ts';
import { withPart } from './support/lived-in/tools.ts';

// Google's own work on an imported resource is no drift.

/** Imports the kind on day 0, and reports on day 1. */
async function nextDay(kind: string, addPart: (project: Project, day: number) => void) {
  const { cloud, imported } = await firstRun(await openOn(withPart(addPart, 0)), `--kind ${kind}`);
  await become(cloud, withPart(addPart, 1));
  const { resources } = await cloud.report('drift playbook.yaml');
  return { cloud, playbook: imported.playbook, resources };
}

test("a new limit of Autopilot's is no drift, and a Standard cluster's is", async () => {
  const { cloud, resources } = await nextDay('container.clusters', (project, day) => {
    const resourceLimits = ['cpu', 'nvidia-l4']
      .slice(0, day + 1)
      .map((resourceType) => ({ resourceType, maximum: '9' }));
    const cluster = {
      location: 'us-central1',
      status: 'RUNNING',
      autoscaling: { enableNodeAutoprovisioning: true, resourceLimits },
    };
    for (const id of ['auto', 'standard']) {
      const name = `${LOCATION}/clusters/${id}`;
      const own = { selfLink: `https://container.googleapis.com/v1/${name}`, autopilot: { enabled: id === 'auto' } };
      project.addShort('person', 'container', name, { ...cluster, ...own });
    }
  });
  expect(resources).toMatchObject([{ drift: 'in_sync' }, { drift: 'modified' }]);

  const cluster_autoscaling = [{ enabled: true, resource_limits: [{ resource_type: 'cpu', maximum: 9 }] }];
  const inState = (name: string, enable_autopilot: boolean) =>
    stored(`container_cluster.${name}`, {
      id: `${LOCATION}/clusters/${name}`,
      name,
      project: ID,
      location: 'us-central1',
      enable_autopilot,
      cluster_autoscaling,
    });
  cloud.writeText('tf.json', stateOf([inState('auto', true), inState('standard', false)]));
  const beside = await reportBeside(cloud, 'drift --from-terraform tf.json');
  expect(beside.resources).toMatchObject([{ drift: 'in_sync' }, { drift: 'modified' }]);
});

test("an imported subnet lacks GKE's own range, which goes with its cluster", async () => {
  const { playbook, resources } = await nextDay('compute.subnetworks', (project, day) => {
    const ofGke = { rangeName: `gke-ci-pods-84dab66${day}`, ipCidrRange: '10.112.0.0/14' };
    const own = { rangeName: 'gke-ci-pods-frontend', ipCidrRange: '10.8.0.0/14' };
    const subnet = { network: NETWORK, ipCidrRange: '10.0.0.0/20' };
    project.compute('person', `${REGION}/subnetworks/mixed`, { ...subnet, secondaryIpRanges: [own, ofGke] });
    project.compute('person', `${REGION}/subnetworks/bare`, { ...subnet, secondaryIpRanges: [ofGke] });
  });
  expect(playbook.match(/secondaryIpRanges|gke-ci-[\w-]+/g)).toEqual(['secondaryIpRanges', 'gke-ci-pods-frontend']);
  expect(resources).toMatchObject([{ drift: 'in_sync' }, { drift: 'in_sync' }]);
});
