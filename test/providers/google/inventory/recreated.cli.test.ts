// An imported playbook must be one that Google accepts in another project.
import { describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import type { JsonObject } from '../../../../src/emulator/json.ts';
import { firstRun, importWith, openOn } from './support/lived-in/first-run.ts';
import { LOCATION, NETWORK, PROJECT, Project, REGION, ZONE } from './support/lived-in/project.ts';

const OFFICE = { enabled: true, cidrBlocks: [{ cidrBlock: '198.51.100.0/24' }] };
const RETURNED = {
  status: 'RUNNING',
  location: 'us-central1',
  network: 'default',
  loggingService: 'logging.googleapis.com/kubernetes',
  monitoringService: 'monitoring.googleapis.com/kubernetes',
  loggingConfig: { componentConfig: { enableComponents: ['SYSTEM_COMPONENTS'] } },
  addonsConfig: { httpLoadBalancing: {}, kubernetesDashboard: { disabled: true } },
  networkConfig: { defaultSnatStatus: {}, serviceExternalIpsConfig: {} },
  masterAuthorizedNetworksConfig: { gcpPublicCidrsAccessEnabled: true },
  shieldedNodes: { enabled: true },
};

function asReturned(): Project {
  const project = new Project();
  const addToGke = (name: string, body: JsonObject) =>
    project.addShort('person', 'container', name, { selfLink: `https://container.googleapis.com/v1/${name}`, ...body });
  addToGke(`${LOCATION}/clusters/standard`, {
    ...RETURNED,
    clusterIpv4Cidr: '10.4.0.0/14',
    releaseChannel: {},
    ipAllocationPolicy: { useIpAliases: true, clusterSecondaryRangeName: 'pods', clusterIpv4CidrBlock: '10.4.0.0/14' },
    masterAuthorizedNetworksConfig: OFFICE,
    controlPlaneEndpointsConfig: { ipEndpointsConfig: { enabled: true, authorizedNetworksConfig: OFFICE } },
  });
  addToGke(`${LOCATION}/clusters/standard/nodePools/default-pool`, {
    status: 'RUNNING',
    initialNodeCount: 2,
    config: { machineType: 'e2-standard-4', windowsNodeConfig: {} },
    networkConfig: { podRange: 'pods', podIpv4CidrBlock: '10.4.0.0/14' },
    autoscaling: { locationPolicy: 'BALANCED' },
  });
  addToGke(`${LOCATION}/clusters/auto`, {
    ...RETURNED,
    autopilot: { enabled: true },
    autoscaling: { enableNodeAutoprovisioning: true, autoscalingProfile: 'OPTIMIZE_UTILIZATION' },
  });
  const config = `${PROJECT}/instanceConfigs/regional-us-central1`;
  for (const [id, size] of Object.entries({
    large: { nodeCount: 2, processingUnits: 2000 },
    small: { processingUnits: 100 },
  }))
    project.add('person', 'spanner', `${PROJECT}/instances/${id}`, {
      config,
      displayName: id,
      state: 'READY',
      ...size,
    });
  const [stable, next] = ['stable', 'next'].map((id) => `${PROJECT}/global/instanceTemplates/${id}`);
  const group = (id: string, versions: readonly { instanceTemplate: string | undefined }[]) =>
    project.compute('person', `${ZONE}/instanceGroupManagers/${id}`, { instanceTemplate: stable, versions });
  group('web', [{ instanceTemplate: stable }]);
  group('canary', [{ instanceTemplate: stable }, { instanceTemplate: next }]);
  const logConfig = { enable: false, metadata: 'INCLUDE_ALL_METADATA' };
  project.compute('person', `${REGION}/subnetworks/web`, { network: NETWORK, ipCidrRange: '10.0.0.0/24', logConfig });
  return project;
}

type Step = { readonly input: { readonly name?: string } };

describe.each(['', '--no-short'])('import --kind all %s', (flag) => {
  test('writes each setting in one form, and is only warned that nothing is adopted yet', async () => {
    const cloud = await openOn(asReturned());
    const { playbook } = await importWith(cloud, `--kind all ${flag}`.trim());
    const inputs = parse(playbook).workflow.map((step: Step & { tool?: Step }) => (step.tool ?? step).input);
    const fieldsOf = (id: string) => JSON.stringify(inputs.find(({ name }: Step['input']) => name?.endsWith(id)));
    expect(fieldsOf('standard')).toMatch(/loggingConfig/);
    expect(fieldsOf('standard')).toMatch(/"channel":"UNSPECIFIED"/);
    expect(fieldsOf('standard')).not.toMatch(/Service"|masterAuthorized|Ipv4Cidr/);
    expect(fieldsOf('default-pool')).not.toMatch(/Cidr|autoscaling/);
    expect(fieldsOf('auto')).not.toMatch(/autoscaling|shieldedNodes|masterAuthorized/);
    expect([fieldsOf('large'), fieldsOf('small')].join().match(/nodeCount|processingUnits/g)).toHaveLength(2);
    expect(playbook.match(/^ +(instanceTemplate|versions):/gm)).toHaveLength(2);
    if (flag === '') expect(playbook).not.toMatch(/\{\}|kubernetesDashboard/);

    const { plan } = await cloud.plan();
    expect(plan.steps.filter(({ change }) => change !== 'none')).toEqual([]);
    const diagnostics = [...plan.diagnostics, ...plan.steps.flatMap((step) => step.diagnostics)];
    expect(diagnostics.filter(({ severity }) => severity !== 'note')).toMatchObject([{ code: 'STACK_NOT_IN_LOG' }]);
  });
});

test('the imported clusters are created again, each with its own pools', async () => {
  const cloud = await openOn(asReturned());
  const { playbook } = await importWith(cloud, '--kind container.clusters');
  cloud.writeText('playbook.yaml', playbook.replace(/(clusters\/|(name|cluster): )(standard|auto)\b/g, '$&-2'));
  await cloud.applied();
  const again = await importWith(cloud, '--kind container.clusters');
  expect(again.playbook.match(/machineType: e2-standard-4/g)).toHaveLength(2);
  expect(again.playbook.match(/nodePools\.ensure/g)).toHaveLength(2);
});

test('the comment names a failed resource, and promises no empty plan', async () => {
  const project = asReturned();
  project.set('clusters/auto', 'status', 'ERROR');
  const { playbook } = await importWith(await openOn(project), '--kind container.clusters --no-short');
  expect(playbook).not.toContain('changes nothing');
  expect(playbook).toMatch(/as failed.*\n(#.*\n)?# +projects\S+clusters\/auto\n/);
  expect(playbook).toContain('# Google reports a failure: status is ERROR.');
});

test('for the removed step of an adopted resource, forget is named before --prune', async () => {
  const project = new Project();
  for (const id of ['orders', 'refunds']) project.add('person', 'pubsub', `${PROJECT}/topics/${id}`);
  const { cloud, imported } = await firstRun(await openOn(project), '--kind pubsub.topics');
  const clearing = imported.playbook.replace('reconcile: enforce', '$&\n  dropped_fields: clear');
  cloud.writeText('playbook.yaml', clearing.replace(/ {2}- step: topic_refunds[\s\S]*/, ''));
  for (const verb of ['plan', 'drift', 'destroy'])
    expect((await cloud.run([verb, 'playbook.yaml'])).stdout).toMatch(/^(?:(?!--prune).)*infra\s+forget.*--prune/s);
  expect((await cloud.report('forget topic_refunds --stack shop')).digest).toMatch(/^\w{64}$/);
});
