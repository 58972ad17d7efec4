import { describe, expect, onTestFinished, test } from 'vitest';
import type { Fault } from '../../../../src/emulator/google/options.ts';
import { House } from '../../../support/in-memory/house.ts';
import { playbookOf, type StepMaker } from '../../../support/in-memory/playbooks.ts';
import { ACCOUNTS, google, ORG, openRig, type ProviderRig, RATE_LIMIT, refusal } from '../../support/google-rig.ts';
import { applyIt, STALE, type WriterWorld, writerContract } from '../../support/writer.contract.ts';

const P = 'projects/acme-base';
const BUSY = refusal(409, 'Another operation is in progress.');

type Request = Pick<Fault, 'method' | 'path'>;
type Loop = Omit<WriterWorld, 'providers' | 'delay' | 'loseAnswer' | 'kill' | 'writes'> & {
  readonly requests: { readonly first: Request; readonly second: Request };
};

async function open(): Promise<ProviderRig> {
  const rig = await openRig();
  onTestFinished(() => rig.close());
  return rig;
}

function contract(name: string, loopOf: (rig: ProviderRig) => Loop, wait = RATE_LIMIT): void {
  writerContract(name, async () => {
    const rig = await open();
    const { requests, ...loop } = loopOf(rig);
    return {
      ...loop,
      providers: rig.providers,
      delay: (step, meanwhile) => rig.disturb(requests[step], wait, meanwhile),
      loseAnswer: () => rig.emulator.addFault({ ...requests.second, nth: 1, action: { kind: 'resetAfter' } }),
      kill: () => rig.killAfterNextWrite(),
      writes: () => rig.writes,
    };
  });
}

const TOPIC = `${P}/topics/audit`;
const topic = (labels: Readonly<Record<string, string>>) =>
  google('it', 'pubsub.topics.ensure', { name: TOPIC, labels });
const relabel = (rig: ProviderRig, labels: object) =>
  rig.stranger('PATCH', `/v1/${TOPIC}`, { topic: { labels }, updateMask: 'labels' });
const labelsOf = async (rig: ProviderRig) => (await rig.stranger('GET', `/v1/${TOPIC}`))['labels'];

const topics = (rig: ProviderRig): Loop => ({
  first: topic({ team: 'a', tier: 'low' }),
  second: topic({ team: 'b', tier: 'low' }),
  requests: { first: { method: 'PUT' }, second: { method: 'PATCH' } },
  read: () => labelsOf(rig),
  changed: { team: 'b', tier: 'low' },
  edit: () => relabel(rig, { team: 'a', tier: 'high' }),
  makeNamesake: () => rig.stranger('PUT', `/v1/${TOPIC}`, { labels: { team: 'theirs' } }),
  namesakeCode: 'ALREADY_EXISTS',
});
contract('Writer, under a rate limit', topics);
contract('Writer, on a busy resource', topics, BUSY);

contract('SingleWrite', (rig) => {
  const path = `/v1/${P}/billingInfo`;
  const link = (account: string) =>
    google('it', 'cloudbilling.projects.link', { project_id: 'acme-base', billing_account: account });
  const linkTheirs = () => rig.stranger('PUT', path, { billingAccountName: ACCOUNTS[2] });
  return {
    first: link(ACCOUNTS[0]),
    second: link(ACCOUNTS[1]),
    requests: { first: { method: 'PUT' }, second: { method: 'PUT' } },
    read: async () => (await rig.stranger('GET', path))['billingAccountName'],
    changed: ACCOUNTS[1],
    edit: linkTheirs,
    makeNamesake: linkTheirs,
  };
});

const connections = (rig: ProviderRig): Loop => {
  const path = '/v1/services/servicenetworking.googleapis.com/connections';
  const shared = 'global/networks/shared';
  const network = async () => `${(await rig.stranger('GET', `/v3/${P}`))['name']}/${shared}`;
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
    rig.stranger('POST', path, { network: await network(), reservedPeeringRanges });
  return {
    needs: [google('net', 'compute.networks.ensure', { name: `${P}/${shared}` }), ...['a', 'b', 'c'].map(range)],
    first: connection('a'),
    second: connection('a', 'b'),
    requests: { first: { method: 'POST', path: 'connections' }, second: { method: 'PATCH' } },
    read: async () => (await rig.stranger('GET', `${path}?network=${await network()}`))['connections'],
    changed: [expect.objectContaining({ reservedPeeringRanges: ['a', 'b'] })],
    edit: () => connect('a', 'c'),
    makeNamesake: () => connect('c'),
  };
};
contract('CheckedWrite, under a rate limit', connections);
contract('CheckedWrite, on a busy resource', connections, BUSY);

contract('IAM', (rig) => {
  const service = 'storage.googleapis.com';
  const logs = (...types: string[]) => types.map((logType) => ({ logType }));
  const audit = (...types: string[]) =>
    google('it', 'iam.auditConfigs.ensure', { resource: ORG, service, auditLogConfigs: logs(...types) });
  const policy = () => rig.stranger('POST', `/v3/${ORG}:getIamPolicy`);
  const auditTheirs = async () =>
    rig.stranger('POST', `/v3/${ORG}:setIamPolicy`, {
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
contract('services', (rig) => {
  const input = { project_id: 'acme-base', service_name: 'workflowexecutions.googleapis.com' };
  const enable = (name: string) => () => rig.stranger('POST', `/v1/${P}/services/${name}.googleapis.com:enable`);
  const stateOf = async (name: string) =>
    (await rig.stranger('GET', `/v1/${P}/services/${name}.googleapis.com`))['state'];
  return {
    needs: [google('paid', 'cloudbilling.projects.link', { project_id: 'acme-base', billing_account: ACCOUNTS[0] })],
    first: google('it', 'serviceusage.services.enable', input),
    second: google('it', 'serviceusage.services.disable', input),
    requests: { first: { method: 'POST', path: ':enable' }, second: { method: 'POST', path: ':disable' } },
    read: () => Promise.all(['workflowexecutions', 'workflows'].map(stateOf)),
    changed: ['DISABLED', 'DISABLED'],
    edit: enable('workflows'),
    makeNamesake: enable('workflowexecutions'),
    lostOutcome: 'deleted',
    leftToCloud: { edit: 'SERVICE_HAS_DEPENDENTS', namesake: 'changed' },
  };
});

describe('the other waits of a write', () => {
  const PARTLY = { outcome: 'failed', codes: expect.arrayContaining(['STALE']) };

  async function openHouseWith(...steps: readonly StepMaker[]) {
    const rig = await open();
    const house = new House(rig.providers);
    if (steps.length > 0) await house.applied(playbookOf(steps));
    rig.emulator.resetRequests();
    return { rig, house };
  }

  test.each([
    ['a rate limit', RATE_LIMIT],
    ['a server error', refusal(503, 'Try later.')],
    ['a broken connection', { kind: 'reset' } as const],
  ])("a request that is sent again after %s carries other people's values as they are now", async (_, fault) => {
    const { rig, house } = await openHouseWith(topic({ team: 'a' }));
    rig.disturb({ method: 'PATCH' }, fault, () => relabel(rig, { team: 'a', by: 'hand' }));
    expect((await applyIt(house, [topic({ team: 'b' })])).outcome).toBe('changed');
    expect(await labelsOf(rig)).toEqual({ team: 'b', by: 'hand' });
  });

  test('an edit during the operation is not taken for a field that Google ignored', async () => {
    const { rig, house } = await openHouseWith(topic({ team: 'a', tier: 'low' }));
    rig.afterNextWrite(() => relabel(rig, { team: 'b' }));
    expect((await applyIt(house, [topic({ team: 'b', tier: 'low' })])).codes).toContain('VALUE_NOT_KEPT');
    expect([rig.writes.length, await labelsOf(rig)]).toEqual([1, { team: 'b' }]);
  });

  test('a create without an answer does not update a namesake', async () => {
    const { rig, house } = await openHouseWith();
    rig.disturb({ method: 'PUT' }, { kind: 'reset' }, topics(rig).makeNamesake);
    expect((await applyIt(house, [topic({ team: 'a' })])).outcome).toBe('uncertain');
    expect(await labelsOf(rig)).toEqual({ team: 'theirs' });
    expect((await house.log.read('cloud')).model.owned.size).toBe(0);
  });

  test('a create that Google names makes no second resource after a wait', async () => {
    const { rig, house } = await openHouseWith();
    const path = `/v3/${P}/notificationChannels`;
    rig.disturb({ method: 'POST' }, BUSY, () => rig.stranger('POST', path, { displayName: 'on call' }));
    const channel = google('it', 'monitoring.notificationChannels.ensure', { parent: P, displayName: 'on call' });
    expect(await applyIt(house, [channel])).toEqual(STALE);
    expect([rig.writes, (await house.log.read('cloud')).model.owned.size]).toEqual([[], 0]);
  });

  test('a delete leaves a resource that changed while it was busy', async () => {
    const { rig, house } = await openHouseWith(topic({ team: 'a' }));
    rig.disturb({ method: 'DELETE' }, BUSY, () => relabel(rig, { team: 'theirs' }));
    const report = await house.applied(playbookOf([topic({ team: 'a' })]), { verb: 'destroy' });
    expect(report.steps.map(({ outcome }) => outcome)).toEqual(['refused']);
    expect(await labelsOf(rig)).toEqual({ team: 'theirs' });
  });

  test("the second request of an update leaves an edit that came during the first one's operation", async () => {
    const name = `${P}/zones/europe-west1-b/disks/data`;
    const disk = (sizeGb: number, team: string) =>
      google('it', 'compute.disks.ensure', { name, sizeGb, labels: { team } });
    const { rig, house } = await openHouseWith(disk(10, 'a'));
    const read = () => rig.stranger('GET', `/compute/v1/${name}`);
    let theirs: unknown;
    rig.afterNextWrite(async () => {
      const { sizeGb, labelFingerprint } = await read();
      const isResized = Number(sizeGb) === 20;
      const [method, body] = isResized ? ['setLabels', { labels: {}, labelFingerprint }] : ['resize', { sizeGb: 15 }];
      await rig.stranger('POST', `/compute/v1/${name}/${method}`, body);
      theirs = await read();
    });
    expect(await applyIt(house, [disk(20, 'b')])).toEqual(PARTLY);
    expect([rig.writes.length, await read()]).toEqual([1, theirs]);
  });

  test('a project that somebody moved during its rename stays there', async () => {
    const project = (parent: string, display_name: string) =>
      google('it', 'cloudresourcemanager.projects.ensure', { project_id: 'acme-it', parent, display_name });
    const { rig, house } = await openHouseWith(project(ORG, 'Acme It'));
    rig.afterNextWrite(() => rig.stranger('POST', '/v3/projects/acme-it:move', { destinationParent: 'folders/300' }));
    expect(await applyIt(house, [project('folders/200', 'Acme Other')])).toEqual(PARTLY);
    expect(await rig.stranger('GET', '/v3/projects/acme-it')).toMatchObject({ parent: 'folders/300' });
  });

  test('a secret gets no version on top of one that somebody added during a wait', async () => {
    const name = `${P}/secrets/key`;
    const steps = (revision: string) => [
      google('secret', 'secretmanager.secrets.ensure', { name, replication: { automatic: {} } }),
      google('it', 'secretmanager.secrets.versions.ensure', { secret: name, generate: {}, revision }),
    ];
    const { rig, house } = await openHouseWith(...steps('1'));
    const add = () => rig.stranger('POST', `/v1/${name}:addVersion`, { payload: { data: 'dGhlaXJz' } });
    rig.disturb({ method: 'POST' }, RATE_LIMIT, add);
    expect([await applyIt(house, steps('2')), rig.writes]).toEqual([STALE, []]);
    rig.disturb({ method: 'POST' }, RATE_LIMIT, async () => undefined);
    expect((await applyIt(house, steps('2'))).outcome).toBe('changed');
  });

  test('an upload that is sent again carries the metadata as it is now', async () => {
    const path = '/storage/v1/b/acme-site/o/index.html';
    const steps = (content: string) => [
      google('bucket', 'storage.buckets.ensure', { name: 'acme-site', project: 'acme-base', location: 'US' }),
      google('it', 'storage.buckets.objects.ensure', { bucket: 'acme-site', name: 'index.html', content }),
    ];
    const { rig, house } = await openHouseWith(...steps('old'));
    rig.disturb({ method: 'POST' }, RATE_LIMIT, () => rig.stranger('PATCH', path, { cacheControl: 'no-store' }));
    expect((await applyIt(house, steps('newer'))).outcome).toBe('changed');
    expect(await rig.stranger('GET', path)).toMatchObject({ size: '5', cacheControl: 'no-store' });
  });

  test('a first grant does not overwrite a policy that was set during a wait', async () => {
    const { rig, house } = await openHouseWith(topic({}));
    const unset = { kind: 'respond', status: 200, body: {} } as const;
    rig.emulator.addFault({ path: ':getIamPolicy', action: unset });
    const bindings = [{ role: 'roles/viewer', members: ['user:else@example.com'] }];
    rig.disturb({ path: ':setIamPolicy' }, RATE_LIMIT, () => {
      rig.emulator.clearFaults();
      return rig.stranger('POST', `/v1/${TOPIC}:setIamPolicy`, { policy: { bindings } });
    });
    const input = { resource: `//pubsub.googleapis.com/${TOPIC}`, role: 'roles/editor', member: 'user:it@example.com' };
    expect(await applyIt(house, [google('it', 'iam.bindings.ensure', input)])).toEqual(STALE);
    expect(await rig.stranger('GET', `/v1/${TOPIC}:getIamPolicy`)).toMatchObject({ bindings });
  });
});
