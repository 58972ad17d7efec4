// A policy reads what Google will hold after the write, and dangers judge the same.
import { expect, it } from 'vitest';
import type { Cloud } from '../../../support/cloud/google.ts';
import { google, type Step } from '../../../support/cloud/playbooks.ts';
import { ensure, findings, openEmptyShop, PROJECT, policy, setPolicies } from '../../../support/scenes/policies.ts';

const region = 'europe-west1';
const IP_ENDPOINTS = 'resource.controlPlaneEndpointsConfig.ipEndpointsConfig';
const service = (input: object, container: object = {}, tool = {}) =>
  ensure(
    'web',
    'run.services',
    { region, template: { containers: [{ image: 'gcr.io/acme/web', ...container }] }, ...input },
    tool,
  );
const cluster = (step: string, input: object) =>
  ensure(step, 'container.clusters', { location: region, initialNodeCount: 1, ...input });
const database = (step: string, settings: object, tool = {}) =>
  ensure(
    step,
    'sqladmin.instances',
    { databaseVersion: 'MYSQL_8_0', settings: { tier: 'db-f1-micro', ...settings } },
    tool,
  );
const airflow = (step: string, config: object) => ensure(step, 'composer.environments', { location: region, config });
const firewall = (input: object, port: string, tool = {}) =>
  ensure('ssh', 'compute.firewalls', { allowed: [{ IPProtocol: 'tcp', ports: [port] }], ...input }, tool);

/** Each condition becomes a `DENY` with its key as the name. */
async function judged(cloud: Cloud, kind: string, conditions: Record<string, string>, ...flags: string[]) {
  setPolicies(
    cloud,
    Object.entries(conditions).map(([name, condition]) => policy(name, `google.${kind}`, condition)),
  );
  return (await cloud.plan(...flags)).plan;
}

async function shopWith(steps: readonly Step[], workload = {}): Promise<Cloud> {
  const cloud = await openEmptyShop();
  cloud.write({ steps, workload });
  return cloud;
}

async function dangersOf(cloud: Cloud, ...flags: string[]) {
  const { plan } = await cloud.plan(...flags);
  return Object.fromEntries(plan.steps.map(({ address, dangers }) => [address, dangers]));
}

it("gives a create Google's defaults, and can't tell the values that Google picks", async () => {
  const cloud = await shopWith([service({})]);
  const conditions = {
    open: "resource.ingress == 'INGRESS_TRAFFIC_ALL'",
    unset: 'has(resource.ingress) || has(resource.uri) || has(resource.terminalCondition.state)',
    empty: "resource.description != '' || resource.invokerIamDisabled",
    number: 'resource.template.scaling.maxInstanceCount > 10',
    output: "resource.terminalCondition.message == 'x'",
    picked: "resource.template.serviceAccount.endsWith('@developer.gserviceaccount.com')",
    needless: "resource.uri == '' && resource.description == 'x'",
  };
  const plan = await judged(cloud, 'run.services', conditions);
  expect(findings(plan)).toEqual([
    'web UNDECIDED number',
    'web UNDECIDED output',
    'web UNDECIDED picked',
    'web VIOLATED open',
  ]);
  expect(plan.steps[0]?.diagnostics).toContainEqual(
    expect.objectContaining({
      hint: expect.stringContaining('Declare template.scaling.maxInstanceCount in the step.'),
    }),
  );
  expect(findings((await cloud.plan('--offline')).plan)).toEqual([
    'web VIOLATED open',
    'web deferred number',
    'web deferred output',
    'web deferred picked',
  ]);
});

it('gives an update the default of a field that it clears, and the live value of one that it keeps', async () => {
  const tool = { dropped_fields: 'clear', create_only: ['description'] };
  const cloud = await shopWith([service({ ingress: 'INGRESS_TRAFFIC_INTERNAL_ONLY', description: 'old' }, {}, tool)]);
  await cloud.applied();
  cloud.write({ steps: [service({ description: 'new' }, {}, tool)] });
  const plan = await judged(cloud, 'run.services', {
    opened: "resource.ingress == 'INGRESS_TRAFFIC_ALL' && oldResource.ingress != resource.ingress",
    kept: "resource.description != 'old' || resource.uid == ''",
    number: 'resource.scaling.manualInstanceCount > 0',
  });
  expect(findings(plan)).toEqual(['web VIOLATED opened']);
});

it('gives a create the default of an enum that it declares as unspecified', async () => {
  const cloud = await shopWith([service({ ingress: 'INGRESS_TRAFFIC_UNSPECIFIED' })]);
  const conditions = { open: "resource.ingress == 'INGRESS_TRAFFIC_ALL'", unset: '!has(resource.ingress)' };
  expect(findings(await judged(cloud, 'run.services', conditions))).toEqual(['web VIOLATED open']);
});

it('gives an Autopilot cluster the data path of its own mode', async () => {
  const cloud = await shopWith([
    ensure('auto', 'container.clusters', { location: region, autopilot: { enabled: true } }),
    cluster('plain', {}),
  ]);
  const legacy = "resource.networkConfig.datapathProvider == 'LEGACY_DATAPATH'";
  expect(findings(await judged(cloud, 'container.clusters', { legacy }))).toEqual(['plain VIOLATED legacy']);
});

it("gives an Autopilot cluster its project's workload pool, before and after the create", async () => {
  const cloud = await shopWith([
    ensure('auto', 'container.clusters', { location: region, autopilot: { enabled: true } }),
    cluster('plain', {}),
  ]);
  const pool = `resource.workloadIdentityConfig.workloadPool == '${PROJECT}.svc.id.goog'`;
  expect(findings(await judged(cloud, 'container.clusters', { lacks: `!(${pool})` }))).toEqual([
    'plain VIOLATED lacks',
  ]);
  setPolicies(cloud, [policy('never', 'google.container.clusters', 'false')]);
  await cloud.applied();
  setPolicies(cloud, [policy('lacks', 'google.container.clusters', `!(${pool})`)]);
  expect(await cloud.json('drift playbook.yaml')).toMatchObject({ violations: [{ address: 'plain' }] });
});

it('tells that a database whose step lacks ipv4Enabled is public, in an update and in drift', async () => {
  const steps = (team: string) => [
    database('open', { userLabels: { team } }),
    database('closed', { userLabels: { team }, ipConfiguration: { ipv4Enabled: false } }),
  ];
  const cloud = await shopWith(steps('shop'));
  await cloud.applied();
  cloud.write({ steps: steps('web') });
  const address = 'resource.settings.ipConfiguration.ipv4Enabled';
  expect(findings(await judged(cloud, 'sqladmin.instances', { address }))).toEqual(['open VIOLATED address']);
  cloud.write({ steps: steps('shop') });
  expect(await cloud.json('drift playbook.yaml')).toMatchObject({ violations: [{ address: 'open' }] });
});

it('reports an ipv4Enabled that somebody turns on, although it is the default of a create', async () => {
  const cloud = await shopWith([database('db', {})]);
  const closed = { tier: 'db-f1-micro', ipConfiguration: { ipv4Enabled: false } };
  const found = { name: 'acme-db', databaseVersion: 'MYSQL_8_0', settings: closed };
  await cloud.outOfBand('POST', `/v1/projects/${PROJECT}/instances`, found, 'sqladmin');
  await cloud.applied();
  expect(JSON.stringify(await cloud.json('drift playbook.yaml'))).not.toContain('ipv4Enabled');
  const settings = { ipConfiguration: { ipv4Enabled: true } };
  await cloud.outOfBand('PATCH', `/v1/projects/${PROJECT}/instances/acme-db`, { settings }, 'sqladmin');
  expect(JSON.stringify(await cloud.json('drift playbook.yaml'))).toContain('ipv4Enabled');
});

it('shares no result between resources whose defaults differ', async () => {
  const cloud = await shopWith([
    ensure('a', 'sqladmin.instances', { databaseVersion: 'POSTGRES_15', settings: { tier: 'db-f1-micro' } }),
    ensure('b', 'sqladmin.instances', { databaseVersion: 'POSTGRES_16', settings: { tier: 'db-f1-micro' } }),
  ]);
  const plan = await judged(cloud, 'sqladmin.instances', { plus: "resource.settings.edition == 'ENTERPRISE_PLUS'" });
  expect(findings(plan)).toEqual(['b VIOLATED plus']);
});

it("can't tell a secret that the write sends, and only warns of one that it keeps", async () => {
  const workload = { office: '0.0.0.0/0' };
  const hidden = { sourceRanges: ['{{ workload.office | secret }}'] };
  const cloud = await shopWith([firewall(hidden, '22')], workload);
  expect(findings((await cloud.plan('--policy', 'infra/baseline')).plan)).toEqual(['ssh UNDECIDED no-open-ports']);
  await cloud.applied();
  cloud.write({ steps: [firewall({ ...hidden, description: 'SSH' }, '22')], workload });
  const { code, plan } = await cloud.plan('--policy', 'infra/baseline');
  expect([code, findings(plan)]).toEqual([0, ['ssh undecided no-open-ports']]);
});

it("can't tell whether a new secret lets the public in", async () => {
  const workload = { office: '0.0.0.0/0' };
  const range = '{{ workload.office | secret }}';
  const networks = { ipConfiguration: { ipv4Enabled: false, authorizedNetworks: [{ value: range }] } };
  const steps = [
    firewall({ sourceRanges: [range] }, '22'),
    ensure('block', 'compute.firewalls', { denied: [{ IPProtocol: 'all' }], sourceRanges: [range] }),
    ensure('later', 'compute.firewalls', { allowed: [{ IPProtocol: 'tcp' }], sourceRanges: ['10.0.0.0/8'] }),
    database('db', networks),
  ];
  const cloud = await shopWith(steps, workload);
  const conditions = {
    open: "'public-access' in step.dangers",
    loss: "step.dangers.exists(one, one == 'data-loss')",
  };
  expect(findings(await judged(cloud, '*', conditions))).toEqual(['db UNDECIDED open', 'ssh UNDECIDED open']);
  await judged(cloud, '*', { never: 'false' });
  await cloud.applied();
  const later = ensure('later', 'compute.firewalls', {
    allowed: [{ IPProtocol: 'tcp' }],
    sourceRanges: ['10.0.0.0/8', range],
  });
  cloud.write({
    steps: [...steps.slice(0, 2), later, database('db', { ...networks, userLabels: { team: 'shop' } })],
    workload,
  });
  expect(findings(await judged(cloud, '*', conditions))).toEqual(['later UNDECIDED open']);
});

it("only warns of another's hidden variable in a list that the write sends", async () => {
  const cloud = await shopWith([service({})]);
  await cloud.applied();
  const containers = [{ image: 'gcr.io/acme/web', env: [{ name: 'TOKEN', value: 'theirs' }] }];
  await cloud.outOfBand(
    'PATCH',
    `/v2/projects/${PROJECT}/locations/${region}/services/acme-web`,
    { template: { containers } },
    'run',
  );
  cloud.write({ steps: [service({}, { image: 'gcr.io/acme/web:2' })] });
  const plan = await judged(cloud, 'run.services', {
    value: "resource.template.containers.exists(one, one.env.exists(variable, variable.value == 'x'))",
  });
  expect(findings(plan)).toEqual(['web undecided value']);
});

it('keeps the applied values that Google never returns, in a plan and in drift', async () => {
  const disks = [
    { boot: true, initializeParams: { sourceImage: 'projects/debian-cloud/global/images/family/debian-12' } },
  ];
  const machine = (team: string) =>
    ensure('vm', 'compute.instances', {
      zone: `${region}-b`,
      machineType: 'e2-small',
      labels: { team },
      disks,
      networkInterfaces: [{}],
    });
  const cloud = await shopWith([machine('shop')]);
  await cloud.applied();
  const path = `/compute/v1/projects/${PROJECT}/zones/${region}-b/instances/acme-vm`;
  const live = JSON.stringify(await cloud.outOfBand('GET', path), (key, value) =>
    key === 'initializeParams' ? undefined : value,
  );
  await cloud.outOfBand('PUT', path, JSON.parse(live));
  expect(JSON.stringify(await cloud.outOfBand('GET', path))).not.toContain('initializeParams');
  cloud.write({ steps: [machine('web')] });
  const image = "resource.disks.exists(disk, disk.initializeParams.sourceImage.contains('debian'))";
  expect(findings(await judged(cloud, 'compute.instances', { image }))).toEqual(['vm VIOLATED image']);
  expect(await cloud.json('drift playbook.yaml')).toMatchObject({ violations: [{ policy: 'image' }] });
});

it('reads a setting in its other spelling', async () => {
  const networks = { enabled: true, cidrBlocks: [{ cidrBlock: '0.0.0.0/0' }] };
  const cloud = await shopWith([
    cluster('newer', {
      controlPlaneEndpointsConfig: {
        ipEndpointsConfig: { authorizedNetworksConfig: networks, enablePublicEndpoint: false },
      },
    }),
    cluster('older', { privateClusterConfig: { enablePrivateEndpoint: true } }),
    cluster('plain', {}),
  ]);
  const plan = await judged(cloud, 'container.clusters', {
    open: "resource.masterAuthorizedNetworksConfig.cidrBlocks.exists(block, block.cidrBlock == '0.0.0.0/0')",
    byOlder: '!resource.privateClusterConfig.enablePrivateEndpoint',
    byNewer: `${IP_ENDPOINTS}.enablePublicEndpoint`,
  });
  expect(findings(plan)).toEqual(['newer VIOLATED open', 'plain VIOLATED byNewer', 'plain VIOLATED byOlder']);
});

it("judges a rule in its own step with its policy's name", async () => {
  const rule = (name: string) =>
    google(name, 'compute.firewallPolicies.rules.ensure', {
      policy: `projects/${PROJECT}/global/firewallPolicies/${name}`,
      priority: 10,
      action: 'allow',
      match: { srcIpRanges: ['0.0.0.0/0'], layer4Configs: [{ ipProtocol: 'tcp' }] },
    });
  const cloud = await shopWith([rule('prod-edge'), rule('dev-edge')]);
  const closed = "resource.name.startsWith('prod-') && resource.rules.exists(rule, rule.direction == 'INGRESS')";
  expect(findings(await judged(cloud, 'compute.firewallPolicies', { closed }, '--offline'))).toEqual([
    'prod-edge VIOLATED closed',
  ]);
});

it("can't tell the location of a resource in several places", async () => {
  const replicas = [{ location: region }, { location: 'us-east1' }];
  const cloud = await shopWith([
    ensure('key', 'secretmanager.secrets', { replication: { userManaged: { replicas } } }),
  ]);
  const plan = await judged(cloud, '*', { place: "step.location == 'us-east1'", other: "step.stack == 'other'" });
  expect(findings(plan)).toEqual(['key UNDECIDED place']);
});

it('flags a public address that a create gets by default', async () => {
  const cloud = await shopWith([
    database('open', {}),
    database('closed', { ipConfiguration: { ipv4Enabled: false } }),
    cluster('plain', {}),
    cluster('older', { privateClusterConfig: { enablePrivateEndpoint: true } }),
    cluster('by-dns', { controlPlaneEndpointsConfig: { ipEndpointsConfig: { enabled: false } } }),
  ]);
  const expected = { open: ['public-access'], closed: [], plain: ['public-access'], older: [], 'by-dns': [] };
  expect(await dangersOf(cloud, '--offline')).toEqual(expected);
});

it("flags Composer's web server if a create omits its ranges, or an update clears them", async () => {
  const office = { webServerNetworkAccessControl: { allowedIpRanges: [{ value: '198.51.100.0/24' }] } };
  const nobody = { webServerNetworkAccessControl: { allowedIpRanges: [] } };
  const cloud = await shopWith([airflow('open', {}), airflow('office', office), airflow('nobody', nobody)]);
  expect(await dangersOf(cloud, '--offline')).toEqual({ open: ['public-access'], office: [], nobody: [] });
  cloud.write({ steps: [airflow('cleared', office), airflow('emptied', office)] });
  await cloud.applied();
  cloud.write({ steps: [airflow('cleared', { webServerNetworkAccessControl: null }), airflow('emptied', nobody)] });
  expect(await dangersOf(cloud)).toEqual({ cleared: ['public-access'], emptied: [] });
});

it('flags the address of a Workbench instance, but no update of a resource that had its address by default', async () => {
  const bench = (step: string, gceSetup: object) =>
    ensure(step, 'notebooks.instances', { location: `${region}-b`, gceSetup });
  const cloud = await shopWith([bench('open', {}), bench('closed', { disablePublicIp: true }), database('db', {})]);
  expect(await dangersOf(cloud, '--offline')).toEqual({ open: ['public-access'], closed: [], db: ['public-access'] });
  await cloud.applied();
  const declared = { disablePublicIp: false, metadata: { team: 'shop' } };
  const db = database('db', { ipConfiguration: { ipv4Enabled: true } });
  cloud.write({ steps: [bench('open', declared), bench('closed', declared), db] });
  expect(await dangersOf(cloud)).toEqual({ open: [], closed: ['public-access'], db: [] });
});

it('judges an update by the live values under create_only, and by the default of a cleared address', async () => {
  const steps = (port: string, ipv4Enabled: boolean | null) => [
    firewall({ sourceRanges: ['10.0.0.0/8'] }, port, { create_only: ['sourceRanges'] }),
    database(
      'flags',
      { userLabels: { port }, backupConfiguration: { enabled: true } },
      { create_only: ['settings.backupConfiguration'] },
    ),
    database('address', { ipConfiguration: { ipv4Enabled } }),
  ];
  const cloud = await shopWith(steps('443', false));
  await cloud.applied();
  await cloud.outOfBand('PATCH', `/compute/v1/projects/${PROJECT}/global/firewalls/acme-ssh`, {
    sourceRanges: ['0.0.0.0/0'],
  });
  await cloud.outOfBand(
    'PATCH',
    `/v1/projects/${PROJECT}/instances/acme-flags`,
    { settings: { backupConfiguration: { enabled: false } } },
    'sqladmin',
  );
  cloud.write({ steps: steps('22', null) });
  expect(await dangersOf(cloud)).toEqual({ ssh: ['public-access'], flags: [], address: ['public-access'] });
});

const zone = `${region}-b`;
const IS_DEFAULT = "endsWith('-compute@developer.gserviceaccount.com')";
const machine = (serviceAccounts: readonly object[]) => ({ machineType: 'e2-small', serviceAccounts });

it.each([
  ['compute.instances', { zone, ...machine([{ email: 'default' }]) }, 'serviceAccounts[0].email'],
  ['compute.instances', { zone, ...machine([{ scopes: [] }]) }, 'serviceAccounts[0].email'],
  ['compute.instanceTemplates', { properties: machine([{ email: 'default' }]) }, 'properties.serviceAccounts[0].email'],
  ['cloudfunctions.functions', { location: region }, 'buildConfig.serviceAccount'],
  ['workflows.workflows', { location: region }, 'serviceAccount'],
  ['eventarc.triggers', { location: region }, 'serviceAccount'],
  ['composer.environments', { location: region }, 'config.nodeConfig.serviceAccount'],
  ['batch.jobs', { location: region }, 'allocationPolicy.serviceAccount.email'],
])('does not pass %s that leave their account to Google', async (kind, input, field) => {
  const cloud = await shopWith([ensure('it', kind, input)]);
  const plan = await judged(cloud, kind, { account: `resource.${field}.${IS_DEFAULT}` });
  expect(findings(plan)).toEqual(['it UNDECIDED account']);
});

it("reads GKE's default account as Google's own constraints do", async () => {
  const cloud = await shopWith([cluster('it', {})]);
  const plan = await judged(cloud, 'container.clusters', {
    account: "resource.nodeConfig.serviceAccount == 'default'",
  });
  expect(findings(plan)).toEqual(['it VIOLATED account']);
});

it.each([
  [`flow@${PROJECT}.iam.gserviceaccount.com`, ['role-gained', 'dropped-field']],
  [`projects/${PROJECT}/serviceAccounts/4200-compute@developer.gserviceaccount.com`, ['dropped-field']],
])('judges a workflow that goes from %s to the default account', async (serviceAccount, dangers) => {
  const flow = (input: object) => [
    ensure('it', 'workflows.workflows', { location: region, ...input }, { dropped_fields: 'clear' }),
  ];
  const cloud = await shopWith(flow({ serviceAccount }));
  await cloud.applied();
  cloud.write({ steps: flow({}) });
  expect(await dangersOf(cloud)).toEqual({ it: dangers });
});

it("derives a new database's type and SSL mode from its other fields", async () => {
  const cloud = await shopWith([
    database('main', { ipConfiguration: { requireSsl: true } }),
    ensure('copy', 'sqladmin.instances', { masterInstanceName: 'other', settings: { tier: 'db-f1-micro' } }),
  ]);
  const plan = await judged(cloud, 'sqladmin.instances', {
    replica: "resource.instanceType == 'READ_REPLICA_INSTANCE'",
    plain: "resource.settings.ipConfiguration.sslMode == 'ALLOW_UNENCRYPTED_AND_ENCRYPTED'",
  });
  expect(findings(plan)).toEqual(['copy VIOLATED plain', 'copy VIOLATED replica']);
});

it("reads a new resource's zone or region from its name", async () => {
  const cloud = await shopWith([
    ensure('near', 'compute.disks', { zone }),
    ensure('far', 'compute.disks', { zone: 'us-east1-b' }),
    google('wide', 'compute.disks.ensure', { name: `projects/${PROJECT}/regions/us-east1/disks/wide` }),
  ]);
  const conditions = {
    zonal: "resource.zone.contains('/zones/us-')",
    regional: "resource.region.endsWith('/us-east1')",
  };
  expect(findings(await judged(cloud, 'compute.disks', conditions))).toEqual([
    'far VIOLATED zonal',
    'wide VIOLATED regional',
  ]);
});

it('offers has() for a field of a feature that the step lacks', async () => {
  const egress = "resource.template.vpcAccess.egress == 'ALL_TRAFFIC'";
  const plan = await judged(await shopWith([service({})]), 'run.services', { egress });
  expect(JSON.stringify(plan.steps[0]?.diagnostics)).toContain(
    'only for resources with template.vpcAccess, test for that with has()',
  );
});
