import { expect, it } from 'vitest';
import { google } from '../../../../support/cloud/playbooks.ts';
import { openProject, PROJECT } from '../../../../support/cloud/resources.ts';

const CLUSTER = `${PROJECT}/locations/europe-west1/clusters/prod`;
const limits = { minNodeCount: 0, maxNodeCount: 5 };
const cidrBlocks = [{ cidrBlock: '192.0.2.0/24' }];

async function hintsFor(kind: string, ...inputs: readonly object[]): Promise<string[]> {
  const cloud = await openProject();
  cloud.write({ steps: inputs.map((input, at) => google(`s${at}`, `${kind}.ensure`, { ...input })) });
  const { code, stdout } = await cloud.run(['plan', 'playbook.yaml', '--offline']);
  expect(code).toBe(0);
  return [...stdout.matchAll(/hint: (Add enabled: true to [\w./-]+)/g)].map(([, hint = '']) => hint).sort();
}

it.each([
  [limits, ['Add enabled: true to autoscaling']],
  [{ ...limits, enabled: true }, []],
  [{ ...limits, enabled: false }, []],
  [null, []],
])("a node pool's autoscaling %j gets the hints %j", async (autoscaling, hints) => {
  expect(await hintsFor('container.clusters.nodePools', { name: `${CLUSTER}/nodePools/web`, autoscaling })).toEqual(
    hints,
  );
});

it("warns of a cluster's blocks that only Terraform turns on by itself", async () => {
  const nodePools = [{ name: 'a' }, { name: 'b', autoscaling: limits }];
  expect(
    await hintsFor(
      'container.clusters',
      { name: CLUSTER, nodePools, masterAuthorizedNetworksConfig: { cidrBlocks } },
      { name: `${CLUSTER}-2`, masterAuthorizedNetworksConfig: { enabled: true, cidrBlocks } },
    ),
  ).toEqual(['Add enabled: true to autoscaling', 'Add enabled: true to masterAuthorizedNetworksConfig']);
});
