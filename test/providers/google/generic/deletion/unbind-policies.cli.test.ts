import { describe, expect, it } from 'vitest';
import { type Cloud, codesOf, expectExit, stepAt } from '../../../../support/cloud/google.ts';
import { google } from '../../../../support/cloud/playbooks.ts';
import { applySteps, PROJECT } from '../../../../support/cloud/resources.ts';
import {
  cleanUp,
  declareOrNothing,
  destroy,
  destroyPruned,
  openInStages,
  prune,
  writesOf,
} from '../../../../support/scenes/staged-removals.ts';

describe.each(['policies', 'responsePolicies'])('a network with one of the DNS %s', (kind) => {
  const [NETWORK, POLICY] = [`${PROJECT}/global/networks/hub`, `${PROJECT}/${kind}/dns`];
  const network = google('network', 'compute.networks.ensure', { name: NETWORK });
  const bound = (...names: readonly string[]) =>
    google('policy', `dns.${kind}.ensure`, {
      name: POLICY,
      networks: names.map((name) => ({ networkUrl: `{{ steps.${name}.resource.selfLink }}` })),
    });
  const deleteNetwork = google('network', 'compute.networks.delete', { name: NETWORK });
  const deletePolicy = google('policy', `dns.${kind}.delete`, { name: POLICY });
  const byDeleteSteps = (cloud: Cloud) => {
    declareOrNothing(cloud, [deleteNetwork, deletePolicy]);
    return cloud.converge();
  };

  it.each([destroy, prune, destroyPruned, cleanUp, byDeleteSteps].map((way) => [way.name, way] as const))(
    'goes after the policy, which is unbound first: %s',
    async (_, way) => {
      const cloud = await openInStages([network, bound('network')]);
      expectExit(await way(cloud), 0);
      expect(writesOf(cloud)).toEqual(['PATCH dns', 'DELETE dns', 'DELETE hub']);
    },
  );

  it('is not deleted while the policy stays, unless the same plan unbinds it', async () => {
    const cloud = await openInStages([network, bound('network')]);
    declareOrNothing(cloud, [deleteNetwork]);
    expect(codesOf(stepAt((await cloud.plan()).plan, 'network').diagnostics)).toContain('IN_USE');
    expectExit(await prune(cloud, [bound()]), 0);
    expect(writesOf(cloud)).toEqual(['PATCH dns', 'DELETE hub']);
  });

  it('is named by the plan that unbinds it, and is not unbound by an older plan', async () => {
    const spoke = google('spoke', 'compute.networks.ensure', { name: `${PROJECT}/global/networks/spoke` });
    const cloud = await openInStages([network, spoke, bound('network')]);
    cloud.declare([deletePolicy], { prune: false });
    const { plan } = await cloud.plan();
    const warning = { code: 'UNBINDS', detail: expect.stringContaining('networks/hub') };
    expect(stepAt(plan, 'policy').diagnostics).toMatchObject([warning]);

    await applySteps(cloud, [network, spoke, bound('network', 'spoke')]);
    cloud.declare([deletePolicy], { prune: false });
    cloud.resetRequests();
    expectExit(await cloud.run(['apply', 'playbook.yaml', '--confirm', plan.digest ?? '']), 5);
    expect(cloud.writes).toEqual([]);
  });

  it('stays if the delete of the unbound policy fails, and the report says what was sent', async () => {
    const cloud = await openInStages([network, bound('network')]);
    const body = { error: { code: 400, message: 'no' } };
    cloud.emulator.addFault({ method: 'DELETE', path: '/dns', action: { kind: 'respond', status: 400, body } });
    expect((await destroy(cloud)).stdout).toContain('PARTLY_DONE');
    cloud.emulator.clearFaults();
    expectExit(await destroy(cloud), 0);
    expect(writesOf(cloud)).toEqual(['PATCH dns', 'DELETE dns', 'DELETE dns', 'DELETE hub']);
  });

  it('lets the policy be replaced, and pruned for one of another name', async () => {
    const cloud = await openInStages([network, bound('network')]);
    await cloud.applied('--replace', 'policy');
    const networks = [{ networkUrl: '{{ steps.network.resource.selfLink }}' }];
    const renamed = google('policy', `dns.${kind}.ensure`, { name: `${POLICY}2`, networks });
    expectExit(await prune(cloud, [network, renamed]), 0);
    const cycle = ['PATCH dns', 'DELETE dns', `POST ${kind}`];
    expect(writesOf(cloud)).toEqual([...cycle, ...cycle]);
  });

  it('keeps the policy for a machine that is kept', async () => {
    const machine = google(
      'machine',
      'compute.instances.ensure',
      {
        name: `${PROJECT}/zones/europe-west1-b/instances/vm`,
        machineType: 'zones/europe-west1-b/machineTypes/e2-small',
        networkInterfaces: [{ network: NETWORK }],
      },
      { protect: true },
    );
    const cloud = await openInStages([network, bound('network'), machine]);
    await destroy(cloud);
    expect(cloud.writes).toEqual([]);
  });
});
