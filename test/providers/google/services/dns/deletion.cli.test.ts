import { describe, expect, it } from 'vitest';
import { type Cloud, codesOf, expectExit, ORG, openCloudInside, stepAt } from '../../../../support/cloud/google.ts';
import { google, type Step } from '../../../../support/cloud/playbooks.ts';
import { applySteps, PROJECT } from '../../../../support/cloud/resources.ts';

async function openInStages(...stages: readonly (readonly Step[])[]): Promise<Cloud> {
  const seed = {
    organizations: [{ id: '123456789012', displayName: 'acme.example' }],
    projects: [{ projectId: 'acme-logs', parent: ORG }],
  };
  const cloud = await openCloudInside({ operationPolls: 0, knobs: { strictWorkloads: true }, seed });
  for (const steps of stages) await applySteps(cloud, steps);
  cloud.resetRequests();
  return cloud;
}

function declareOrNothing(cloud: Cloud, steps: readonly Step[]): void {
  cloud.write({ steps: [...steps, { step: 'end' }], defaults: { stack: 'prod', poll: { interval_ms: 1 } } });
}

async function destroy(cloud: Cloud, ...flags: readonly string[]) {
  const words = ['destroy', 'playbook.yaml', '--format', 'json', ...flags];
  return await cloud.run([...words, '--confirm', JSON.parse((await cloud.run(words)).stdout).digest]);
}

async function cleanUp(cloud: Cloud) {
  declareOrNothing(cloud, []);
  await cloud.run(['orphans', 'playbook.yaml', '--stack', 'prod', '--plan-destroy', 'clean-up.yaml']);
  cloud.writeText('playbook.yaml', cloud.readText('clean-up.yaml'));
  return await cloud.converge();
}

async function prune(cloud: Cloud, steps: readonly Step[] = []) {
  declareOrNothing(cloud, steps);
  return await cloud.converge('--prune');
}

function destroyPruned(cloud: Cloud) {
  declareOrNothing(cloud, []);
  return destroy(cloud, '--prune');
}

const writesOf = ({ writes }: Cloud) => writes.map((write) => write.replace(/ .*\//, ' '));
const owned = async (cloud: Cloud) => (await cloud.json('log', 'owned')).owned;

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
    declareOrNothing(cloud, [deletePolicy]);
    const { plan } = await cloud.plan();
    const warning = { code: 'UNBINDS', detail: expect.stringContaining('networks/hub') };
    expect(stepAt(plan, 'policy').diagnostics).toMatchObject([warning]);

    await applySteps(cloud, [network, spoke, bound('network', 'spoke')]);
    declareOrNothing(cloud, [deletePolicy]);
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
