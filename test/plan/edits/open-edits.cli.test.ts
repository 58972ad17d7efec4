import { describe, expect, it } from 'vitest';
import { stepAt } from '../../support/cloud/google.ts';
import { google } from '../../support/cloud/playbooks.ts';
import { openProject, openProjectWith, PROJECT } from '../../support/cloud/resources.ts';
import { openIn, openInPlan, unsentOf } from '../../support/scenes/open-edits.ts';
import { named } from '../../support/scenes/unsent-edits.ts';
import { DISK, declareWorkflow, ensure, MACHINE, NET, openConverged, SUB } from '../../support/scenes/yandex.ts';

describe('a line that leaves a step on Yandex Cloud', () => {
  const IP = ensure('ip', 'vpc.address', { zone_id: MACHINE.zone_id });
  const bucket = (input = {}) => [ensure('it', 'storage.bucket', { name: 'acme-files', ...input })];
  const machine = (input = {}) => [
    NET,
    SUB,
    ensure('boot', 'compute.disk', DISK),
    ensure('it', 'compute.instance', { ...MACHINE, ...input }),
  ];

  it.each([
    ['acl', bucket, 'public-read-write', 'private'],
    ['serial_port', machine, true, false],
  ])('is open while %s is a danger, until the step declares a value', async (key, steps, open, closed) => {
    const cloud = await openConverged(steps({ [key]: open }));
    declareWorkflow(cloud, steps());
    expect(openIn((await cloud.converge()).report)).toEqual([key]);
    expect(await openInPlan(cloud)).toEqual([key]);
    declareWorkflow(cloud, steps({ [key]: closed }));
    expect(openIn(await cloud.applied())).toEqual([]);
    expect(unsentOf(cloud)).toBeUndefined();
  });

  it('leaves no public address in silence', async () => {
    const cloud = await openConverged(machine({ nat: true }));
    declareWorkflow(cloud, machine());
    const { report } = await cloud.converge();
    const isPublic = JSON.stringify(await cloud.yc('compute', 'instance', 'list')).includes('one_to_one_nat');
    expect(openIn(report)).toEqual(isPublic ? ['nat'] : []);
  });

  it('ends once somebody has closed the bucket by hand', async () => {
    const cloud = await openConverged(bucket({ acl: 'public-read' }));
    declareWorkflow(cloud, bucket());
    expect(stepAt((await cloud.converge()).report, 'it').diagnostics).toMatchObject([
      { detail: expect.stringMatching(/^acl: .* still has public-read\. .*public-access/) },
    ]);
    await cloud.yc('storage', 'bucket', 'update', '--name', 'acme-files', '--acl', 'private');
    expect(await openInPlan(cloud)).toEqual([]);
    expect((await cloud.drift()).code).toBe(0);
    await cloud.applied();
    expect((await cloud.drift()).code).toBe(0);
    await cloud.yc('storage', 'bucket', 'update', '--name', 'acme-files', '--acl', 'public-read');
    expect((await cloud.drift()).code).toBe(2);
  });

  it('is named by the adoption that accepts it', async () => {
    const cloud = await openConverged(bucket({ acl: 'public-read' }));
    declareWorkflow(cloud, bucket());
    await cloud.converge();
    const { stdout } = await cloud.run(['adopt', 'playbook.yaml', '--target', 'it']);
    expect(stdout.replace(/\s+/g, ' ')).toMatch(/acl: .*public-access.*The adoption accepts that/);
    await cloud.confirm('adopt playbook.yaml --target it');
    expect(await openInPlan(cloud)).toEqual([]);
    expect((await cloud.drift()).code).toBe(0);
  });

  it('is open beside another edit of its step, and after one', async () => {
    const cloud = await openConverged(machine({ serial_port: true }));
    for (const team of ['shop', 'data']) {
      declareWorkflow(cloud, machine({ labels: { team } }));
      expect(openIn((await cloud.converge()).report)).toEqual(['serial_port']);
    }
    await cloud.yc('compute', 'instance', 'add-metadata', '--name', 'it', '--metadata', 'serial-port-enable=0');
    expect(openIn(await cloud.applied())).toEqual([]);
    expect((await cloud.drift()).code).toBe(0);
  });

  it('warns once beside another edit if it is no danger', async () => {
    const cloud = await openConverged(machine({ os_login: false, hostname: 'web' }));
    declareWorkflow(cloud, machine({ os_login: false, labels: { team: 'shop' } }));
    expect(stepAt(await cloud.applied(), 'it').diagnostics).toContainEqual(
      expect.objectContaining({ code: 'EDIT_NOT_SENT' }),
    );
  });

  it.each([
    ['grants for acl', bucket({ acl: 'public-read' }), bucket({ grants: [] })],
    ['a reserved address for nat', [IP, ...machine({ nat: true })], [IP, ...machine({ address_dependency: 'ip' })]],
    ['nat for a reserved address', [IP, ...machine({ address_dependency: 'ip' })], [IP, ...machine({ nat: false })]],
  ])('is not open if another input takes its place: %s', async (_, before, after) => {
    const cloud = await openConverged(before);
    declareWorkflow(cloud, after);
    expect(openIn(await cloud.applied())).toEqual([]);
  });

  it('is named by an adoption that comes before its apply', async () => {
    const cloud = await openConverged(bucket({ acl: 'public-read' }));
    declareWorkflow(cloud, bucket());
    expect((await cloud.run(['adopt', 'playbook.yaml'])).stdout).toContain('The cloud still has public-read.');
  });

  it('is named while its step is skipped', async () => {
    const cloud = await openConverged(bucket({ acl: 'public-read' }));
    declareWorkflow(cloud, bucket());
    await cloud.converge();
    declareWorkflow(cloud, [{ ...bucket()[0], when: false }]);
    const { code, stdout } = await cloud.run(['plan', 'playbook.yaml', '--detailed-exitcode']);
    expect({ code, stdout }).toEqual({ code: 2, stdout: expect.stringContaining('EDIT_OPEN') });
    expect(stdout).not.toContain('Nothing to do');
  });

  it('is not open if its value is no danger', async () => {
    const cloud = await openConverged(machine({ serial_port: false }));
    declareWorkflow(cloud, machine());
    expect(openIn(await cloud.applied())).toEqual([]);
  });
});

describe('an option', () => {
  const bucket = (options: object, input = {}) => [
    google(
      'it',
      'storage.buckets.ensure',
      { name: 'acme-site', location: 'EU', ...input },
      { options: { project: 'acme-logs', ...options } },
    ),
  ];
  const LABEL = { labels: { team: 'shop' } };

  it('that decides access is open until a request has it', async () => {
    const cloud = await openProjectWith(bucket({ predefinedAcl: 'private' }));
    cloud.declare(bucket({ predefinedAcl: 'projectPrivate' }));
    expect(openIn((await cloud.converge()).report)).toEqual(['options.predefinedAcl']);
    cloud.declare(bucket({ predefinedAcl: 'projectPrivate' }, LABEL));
    expect(openIn(await cloud.applied())).toEqual([]);
    expect(unsentOf(cloud)).toBeUndefined();
  });

  it('is open once removed if it was a danger, also beside an update', async () => {
    const cloud = await openProjectWith(bucket({ predefinedAcl: 'publicRead' }));
    cloud.declare(bucket({}, LABEL));
    expect(openIn((await cloud.converge()).report)).toEqual(['options.predefinedAcl']);
  });

  it('ends once the read shows its effect', async () => {
    const cloud = await openProjectWith(bucket({ predefinedAcl: 'publicRead' }));
    cloud.declare(bucket({}));
    await cloud.converge();
    const iamConfiguration = { uniformBucketLevelAccess: { enabled: true } };
    await cloud.outOfBand('PATCH', '/storage/v1/b/acme-site', { iamConfiguration });
    expect(await openInPlan(cloud)).toEqual([]);
  });

  it.each([
    ['a removed one that was no danger', { predefinedAcl: 'private' }, {}],
    ['one that only steers', {}, { enableObjectRetention: false }],
  ])('warns once if it is %s', async (_, before, after) => {
    const cloud = await openProjectWith(bucket(before));
    cloud.declare(bucket(after));
    expect(await named(cloud)).toHaveLength(1);
    expect(openIn(await cloud.applied())).toEqual([]);
    expect(await named(cloud)).toEqual([]);
  });

  it.each([
    ['is open once removed with the account that it names', [], ['options.serviceAccountName']],
    ['is not if the account stays', ['loader'], []],
  ])('%s', async (_, staying, open) => {
    const account = (id: string) => google(id, 'iam.serviceAccounts.ensure', { name: id });
    const input = {
      displayName: 'Nightly',
      location: 'europe-west1',
      dataSourceId: 'scheduled_query',
      params: { query: 'SELECT 1' },
    };
    const transfer = (tool = {}) => google('it', 'bigquerydatatransfer.transferConfigs.ensure', input, tool);
    const defaults = { project: 'acme-logs', prune: true };
    const options = { serviceAccountName: '{{ steps.loader.resource.email }}' };
    const cloud = await openProjectWith([account('loader'), transfer({ options })], defaults);
    cloud.declare([...staying.map(account), transfer()], defaults);
    expect(openIn((await cloud.converge()).report)).toEqual(open);
    cloud.declare([transfer()], defaults);
    await cloud.converge();
    expect(cloud.writes).toEqual([]);
  });
});

it('a secret that is sent with its object is not called unsent', async () => {
  const web = (iap: object) => [
    google('it', 'compute.backendServices.ensure', { name: `${PROJECT}/global/backendServices/web`, iap }),
  ];
  const cloud = await openProjectWith(web({ enabled: false }));
  cloud.writeText('.config/infra/config.yaml', 'expose_env: [CLIENT_SECRET]', 0o600);
  cloud.declare(web({ enabled: true, oauth2ClientId: 'shop', oauth2ClientSecret: '{{ env.CLIENT_SECRET }}' }));
  const { stdout } = await cloud.run(['plan', 'playbook.yaml'], { CLIENT_SECRET: 'made-up-secret-0000' });
  expect(stdout).toContain('1 to change');
  expect(stdout).not.toMatch(/EDIT_/);
});

it('a revert that removes a first revision sends the secret again', async () => {
  const cloud = await openProject();
  cloud.writeText('.config/infra/config.yaml', 'expose_env: [CLIENT_SECRET]', 0o600);
  const iap = { enabled: true, oauth2ClientId: 'shop', oauth2ClientSecret: '{{ env.CLIENT_SECRET }}' };
  const web = (tool = {}) => [
    google('it', 'compute.backendServices.ensure', { name: `${PROJECT}/global/backendServices/web`, iap }, tool),
  ];
  const run = (...argv: readonly string[]) => cloud.run(argv, { CLIENT_SECRET: 'made-up-secret-0000' });
  cloud.declare(web({ revision: 2 }));
  const { digest } = JSON.parse((await run('plan', 'playbook.yaml', '--format', 'json')).stdout);
  expect((await run('apply', 'playbook.yaml', '--confirm', digest)).code).toBe(0);
  cloud.declare(web());
  const { stdout } = await run('plan', 'playbook.yaml');
  expect(stdout).toContain('revision: 2 → (removed)');
  expect(stdout).not.toContain('EDIT_');
});

describe('a clear that the cloud takes and ignores', () => {
  const TOPIC = `${PROJECT}/topics/jobs`;
  const NAME = `${PROJECT}/subscriptions/reader`;
  const steps = (fields = {}) => [
    google('jobs', 'pubsub.topics.ensure', { name: TOPIC }),
    google('it', 'pubsub.subscriptions.ensure', { name: NAME, topic: TOPIC, ...fields }),
  ];

  it.each([
    ['a value other than the default', { ackDeadlineSeconds: 45 }, 'ackDeadlineSeconds'],
    ["a map's entry", { labels: { team: 'shop' } }, 'labels.team'],
  ])('is open if it leaves %s, and is not sent again', async (_, fields, path) => {
    const cloud = await openProject();
    cloud.declare(steps(fields), { dropped_fields: 'clear' });
    await cloud.applied();
    cloud.emulator.addFault({
      method: 'PATCH',
      path: `/v1/${NAME}`,
      action: { kind: 'respond', status: 200, body: { name: NAME } },
    });
    cloud.declare(steps(), { dropped_fields: 'clear' });
    const { code, report } = await cloud.converge();
    expect({ code, open: openIn(report) }).toEqual({ code: 2, open: [path] });
    cloud.resetRequests();
    expect(openIn((await cloud.converge()).report)).toEqual([path]);
    expect(cloud.writes).toEqual([]);
  });

  it.each([
    ['sourceRanges', { sourceRanges: ['10.0.0.0/8', '172.16.0.0/12'] }],
    ['allowed', { allowed: [{ IPProtocol: 'tcp' }, { IPProtocol: 'udp' }] }],
  ])('is open if it leaves an element of %s, until a new revision removes it', async (path, wider) => {
    const input = {
      name: `${PROJECT}/global/firewalls/web`,
      network: `${PROJECT}/global/networks/main`,
      sourceRanges: ['10.0.0.0/8'],
      allowed: [{ IPProtocol: 'tcp' }],
    };
    const rule = (fields = {}, tool = {}) => [
      google('net', 'compute.networks.ensure', { name: input.network, autoCreateSubnetworks: false }),
      google('it', 'compute.firewalls.ensure', { ...input, ...fields }, tool),
    ];
    const cloud = await openProjectWith(rule(wider));
    const done = { kind: 'compute#operation', name: 'operation-1', status: 'DONE' };
    cloud.emulator.addFault({
      method: 'PATCH',
      path: '/firewalls/web',
      nth: 1,
      action: { kind: 'respond', status: 200, body: done },
    });
    cloud.declare(rule());
    expect(await cloud.converge().then(({ code, report }) => [code, openIn(report)])).toEqual([2, [path]]);
    cloud.resetRequests();
    expect(openIn((await cloud.converge()).report)).toEqual([path]);
    expect(cloud.writes).toEqual([]);
    cloud.declare(rule({}, { revision: 2 }));
    expect(openIn(await cloud.applied())).toEqual([]);
    expect(await cloud.outOfBand('GET', `/compute/v1/${input.name}`)).toMatchObject({ [path]: Object(input)[path] });
  });
});

describe("an empty map that leaves a step opens no edit for somebody else's entry", () => {
  it('on Google', async () => {
    const name = `${PROJECT}/topics/jobs`;
    const topic = (fields = {}) => [google('it', 'pubsub.topics.ensure', { name, ...fields })];
    const cloud = await openProjectWith(topic({ labels: {} }));
    const edit = { topic: { labels: { team: 'data' } }, updateMask: 'labels' };
    await cloud.outOfBand('PATCH', `/v1/${name}`, edit, 'pubsub');
    cloud.declare(topic());
    expect(await openInPlan(cloud)).toEqual([]);
  });

  it('on Yandex Cloud', async () => {
    const network = (input = {}) => [ensure('it', 'vpc.network', input)];
    const cloud = await openConverged(network({ labels: {} }));
    await cloud.yc('vpc', 'network', 'add-labels', '--name', 'it', '--labels', 'team=data');
    declareWorkflow(cloud, network());
    expect(await openInPlan(cloud)).toEqual([]);
  });
});
