import { describe, expect, onTestFinished, test } from 'vitest';
import type { Fault } from '../../src/emulator/google/options.ts';
import { House } from '../support/in-memory/house.ts';
import { playbookOf, type StepMaker } from '../support/in-memory/playbooks.ts';
import { ACCOUNTS, google, ORG, RATE_LIMIT, refusal, type Site, siteOf } from './google-site.ts';
import { applyIt, STALE, type WriterWorld, writerContract } from './writer.contract.ts';

const P = 'projects/acme-base';
const BUSY = refusal(409, 'Another operation is in progress.');

type Request = Pick<Fault, 'method' | 'path'>;
type Loop = Omit<WriterWorld, 'providers' | 'delay' | 'loseAnswer' | 'kill' | 'writes'> & {
  readonly requests: { readonly first: Request; readonly second: Request };
};

async function open(): Promise<Site> {
  const site = await siteOf();
  onTestFinished(() => site.close());
  return site;
}

function contract(name: string, loopOf: (site: Site) => Loop, wait = RATE_LIMIT): void {
  writerContract(name, async () => {
    const site = await open();
    const { requests, ...loop } = loopOf(site);
    return {
      ...loop,
      providers: site.providers,
      delay: (step, meanwhile) => site.disturb(requests[step], wait, meanwhile),
      loseAnswer: () => site.emulator.addFault({ ...requests.second, nth: 1, action: { kind: 'resetAfter' } }),
      kill: () => site.killAfterNextWrite(),
      writes: () => site.writes,
    };
  });
}

const TOPIC = `${P}/topics/audit`;
const topic = (labels: Readonly<Record<string, string>>) =>
  google('it', 'pubsub.topics.ensure', { name: TOPIC, labels });
const relabel = (site: Site, labels: object) =>
  site.stranger('PATCH', `/v1/${TOPIC}`, { topic: { labels }, updateMask: 'labels' });
const labelsOf = async (site: Site) => (await site.stranger('GET', `/v1/${TOPIC}`))['labels'];

const topics = (site: Site): Loop => ({
  first: topic({ team: 'a', tier: 'low' }),
  second: topic({ team: 'b', tier: 'low' }),
  requests: { first: { method: 'PUT' }, second: { method: 'PATCH' } },
  read: () => labelsOf(site),
  changed: { team: 'b', tier: 'low' },
  edit: () => relabel(site, { team: 'a', tier: 'high' }),
  makeNamesake: () => site.stranger('PUT', `/v1/${TOPIC}`, { labels: { team: 'theirs' } }),
});
contract('Writer, under a rate limit', topics);
contract('Writer, on a busy resource', topics, BUSY);

contract('SingleWrite', (site) => {
  const path = `/v1/${P}/billingInfo`;
  const link = (account: string) =>
    google('it', 'cloudbilling.projects.link', { project_id: 'acme-base', billing_account: account });
  const linkTheirs = () => site.stranger('PUT', path, { billingAccountName: ACCOUNTS[2] });
  return {
    first: link(ACCOUNTS[0]),
    second: link(ACCOUNTS[1]),
    requests: { first: { method: 'PUT' }, second: { method: 'PUT' } },
    read: async () => (await site.stranger('GET', path))['billingAccountName'],
    changed: ACCOUNTS[1],
    edit: linkTheirs,
    makeNamesake: linkTheirs,
  };
});

const connections = (site: Site): Loop => {
  const path = '/v1/services/servicenetworking.googleapis.com/connections';
  const shared = 'global/networks/shared';
  const network = async () => `${(await site.stranger('GET', `/v3/${P}`))['name']}/${shared}`;
  const connection = (...reservedPeeringRanges: string[]) =>
    google(
      'it',
      'servicenetworking.services.connections.ensure',
      { network: `${P}/${shared}`, reservedPeeringRanges },
      { dependsOn: ['a', 'b', 'c'] },
    );
  const range = (id: string) =>
    google(id, 'compute.addresses.ensure', { name: `${P}/global/addresses/${id}`, purpose: 'VPC_PEERING' });
  const connect = async (...reservedPeeringRanges: string[]) =>
    site.stranger('POST', path, { network: await network(), reservedPeeringRanges });
  return {
    needs: [google('net', 'compute.networks.ensure', { name: `${P}/${shared}` }), ...['a', 'b', 'c'].map(range)],
    first: connection('a'),
    second: connection('a', 'b'),
    requests: { first: { method: 'POST', path: 'connections' }, second: { method: 'PATCH' } },
    read: async () => (await site.stranger('GET', `${path}?network=${await network()}`))['connections'],
    changed: [expect.objectContaining({ reservedPeeringRanges: ['a', 'b'] })],
    edit: () => connect('a', 'c'),
    makeNamesake: () => connect('c'),
  };
};
contract('CheckedWrite, under a rate limit', connections);
contract('CheckedWrite, on a busy resource', connections, BUSY);

contract('IAM', (site) => {
  const service = 'storage.googleapis.com';
  const logs = (...types: string[]) => types.map((logType) => ({ logType }));
  const audit = (...types: string[]) =>
    google('it', 'iam.auditConfigs.ensure', { resource: ORG, service, auditLogConfigs: logs(...types) });
  const policy = () => site.stranger('POST', `/v3/${ORG}:getIamPolicy`);
  const auditTheirs = async () =>
    site.stranger('POST', `/v3/${ORG}:setIamPolicy`, {
      policy: { ...(await policy()), auditConfigs: [{ service, auditLogConfigs: logs('ADMIN_READ', 'DATA_WRITE') }] },
      updateMask: 'auditConfigs,etag',
    });
  const set = { method: 'POST', path: ':setIamPolicy' };
  return {
    first: audit('ADMIN_READ'),
    second: audit('ADMIN_READ', 'DATA_READ'),
    requests: { first: set, second: set },
    read: async () => (await policy())['auditConfigs'],
    changed: [{ service, auditLogConfigs: logs('ADMIN_READ', 'DATA_READ') }],
    edit: auditTheirs,
    makeNamesake: auditTheirs,
  };
});

// A service has no values. The edit that a disable could undo is a new service that depends on it.
contract('services', (site) => {
  const input = { project_id: 'acme-base', service_name: 'workflowexecutions.googleapis.com' };
  const enable = (name: string) => () => site.stranger('POST', `/v1/${P}/services/${name}.googleapis.com:enable`);
  const stateOf = async (name: string) =>
    (await site.stranger('GET', `/v1/${P}/services/${name}.googleapis.com`))['state'];
  return {
    needs: [google('paid', 'cloudbilling.projects.link', { project_id: 'acme-base', billing_account: ACCOUNTS[0] })],
    first: google('it', 'serviceusage.services.enable', input),
    second: google('it', 'serviceusage.services.disable', input),
    requests: { first: { method: 'POST', path: ':enable' }, second: { method: 'POST', path: ':disable' } },
    read: () => Promise.all(['workflowexecutions', 'workflows'].map(stateOf)),
    changed: ['DISABLED', 'DISABLED'],
    edit: enable('workflows'),
    makeNamesake: enable('workflowexecutions'),
    leftToCloud: { edit: 'SERVICE_HAS_DEPENDENTS', namesake: 'changed' },
  };
});

describe('the other waits of a write', () => {
  const PARTLY = { outcome: 'failed', codes: expect.arrayContaining(['STALE']) };

  async function given(...steps: readonly StepMaker[]) {
    const site = await open();
    const house = new House(site.providers);
    if (steps.length > 0) await house.applied(playbookOf(steps));
    site.emulator.resetRequests();
    return { site, house };
  }

  test.each([
    ['a rate limit', RATE_LIMIT],
    ['a server error', refusal(503, 'Try later.')],
    ['a broken connection', { kind: 'reset' } as const],
  ])("a request that is sent again after %s carries other people's values as they are now", async (_, fault) => {
    const { site, house } = await given(topic({ team: 'a' }));
    site.disturb({ method: 'PATCH' }, fault, () => relabel(site, { team: 'a', by: 'hand' }));
    expect((await applyIt(house, [topic({ team: 'b' })])).outcome).toBe('changed');
    expect(await labelsOf(site)).toEqual({ team: 'b', by: 'hand' });
  });

  test('an edit during the operation is not taken for a field that Google ignored', async () => {
    const { site, house } = await given(topic({ team: 'a', tier: 'low' }));
    site.afterNextWrite(() => relabel(site, { team: 'b' }));
    expect((await applyIt(house, [topic({ team: 'b', tier: 'low' })])).codes).toContain('VALUE_NOT_KEPT');
    expect([site.writes.length, await labelsOf(site)]).toEqual([1, { team: 'b' }]);
  });

  test('a create without an answer does not update a namesake', async () => {
    const { site, house } = await given();
    site.disturb({ method: 'PUT' }, { kind: 'reset' }, topics(site).makeNamesake);
    expect((await applyIt(house, [topic({ team: 'a' })])).outcome).toBe('uncertain');
    expect(await labelsOf(site)).toEqual({ team: 'theirs' });
    expect((await house.log.read('cloud')).model.owned.size).toBe(0);
  });

  test('a create that Google names makes no second resource after a wait', async () => {
    const { site, house } = await given();
    const path = `/v3/${P}/notificationChannels`;
    site.disturb({ method: 'POST' }, BUSY, () => site.stranger('POST', path, { displayName: 'on call' }));
    const channel = google('it', 'monitoring.notificationChannels.ensure', { parent: P, displayName: 'on call' });
    expect(await applyIt(house, [channel])).toEqual(STALE);
    expect([site.writes, (await house.log.read('cloud')).model.owned.size]).toEqual([[], 0]);
  });

  test('a delete leaves a resource that changed while it was busy', async () => {
    const { site, house } = await given(topic({ team: 'a' }));
    site.disturb({ method: 'DELETE' }, BUSY, () => relabel(site, { team: 'theirs' }));
    const report = await house.applied(playbookOf([topic({ team: 'a' })]), { verb: 'destroy' });
    expect(report.steps.map(({ outcome }) => outcome)).toEqual(['refused']);
    expect(await labelsOf(site)).toEqual({ team: 'theirs' });
  });

  test("the second request of an update leaves an edit that came during the first one's operation", async () => {
    const name = `${P}/zones/europe-west1-b/disks/data`;
    const disk = (sizeGb: number, team: string) =>
      google('it', 'compute.disks.ensure', { name, sizeGb, labels: { team } });
    const { site, house } = await given(disk(10, 'a'));
    const read = () => site.stranger('GET', `/compute/v1/${name}`);
    let theirs: unknown;
    site.afterNextWrite(async () => {
      const { sizeGb, labelFingerprint } = await read();
      const isResized = Number(sizeGb) === 20;
      const [method, body] = isResized ? ['setLabels', { labels: {}, labelFingerprint }] : ['resize', { sizeGb: 15 }];
      await site.stranger('POST', `/compute/v1/${name}/${method}`, body);
      theirs = await read();
    });
    expect(await applyIt(house, [disk(20, 'b')])).toEqual(PARTLY);
    expect([site.writes.length, await read()]).toEqual([1, theirs]);
  });

  test('a project that somebody moved during its rename stays there', async () => {
    const project = (parent: string, display_name: string) =>
      google('it', 'cloudresourcemanager.projects.ensure', { project_id: 'acme-it', parent, display_name });
    const { site, house } = await given(project(ORG, 'Acme It'));
    site.afterNextWrite(() => site.stranger('POST', '/v3/projects/acme-it:move', { destinationParent: 'folders/300' }));
    expect(await applyIt(house, [project('folders/200', 'Acme Other')])).toEqual(PARTLY);
    expect(await site.stranger('GET', '/v3/projects/acme-it')).toMatchObject({ parent: 'folders/300' });
  });

  test('a secret gets no version on top of one that somebody added during a wait', async () => {
    const name = `${P}/secrets/key`;
    const steps = (revision: string) => [
      google('secret', 'secretmanager.secrets.ensure', { name, replication: { automatic: {} } }),
      google('it', 'secretmanager.secrets.versions.ensure', { secret: name, generate: {}, revision }),
    ];
    const { site, house } = await given(...steps('1'));
    const add = () => site.stranger('POST', `/v1/${name}:addVersion`, { payload: { data: 'dGhlaXJz' } });
    site.disturb({ method: 'POST' }, RATE_LIMIT, add);
    expect([await applyIt(house, steps('2')), site.writes]).toEqual([STALE, []]);
    site.disturb({ method: 'POST' }, RATE_LIMIT, async () => undefined);
    expect((await applyIt(house, steps('2'))).outcome).toBe('changed');
  });

  test('an upload that is sent again carries the metadata as it is now', async () => {
    const path = '/storage/v1/b/acme-site/o/index.html';
    const steps = (content: string) => [
      google('bucket', 'storage.buckets.ensure', { name: 'acme-site', project: 'acme-base' }),
      google('it', 'storage.buckets.objects.ensure', { bucket: 'acme-site', name: 'index.html', content }),
    ];
    const { site, house } = await given(...steps('old'));
    site.disturb({ method: 'POST' }, RATE_LIMIT, () => site.stranger('PATCH', path, { cacheControl: 'no-store' }));
    expect((await applyIt(house, steps('newer'))).outcome).toBe('changed');
    expect(await site.stranger('GET', path)).toMatchObject({ size: '5', cacheControl: 'no-store' });
  });

  test('a first grant does not overwrite a policy that was set during a wait', async () => {
    const { site, house } = await given(topic({}));
    const unset = { kind: 'respond', status: 200, body: {} } as const;
    site.emulator.addFault({ path: ':getIamPolicy', action: unset });
    const bindings = [{ role: 'roles/viewer', members: ['user:else@example.com'] }];
    site.disturb({ path: ':setIamPolicy' }, RATE_LIMIT, () => {
      site.emulator.clearFaults();
      return site.stranger('POST', `/v1/${TOPIC}:setIamPolicy`, { policy: { bindings } });
    });
    const input = { resource: `//pubsub.googleapis.com/${TOPIC}`, role: 'roles/editor', member: 'user:it@example.com' };
    expect(await applyIt(house, [google('it', 'iam.bindings.ensure', input)])).toEqual(STALE);
    expect(await site.stranger('GET', `/v1/${TOPIC}:getIamPolicy`)).toMatchObject({ bindings });
  });
});
