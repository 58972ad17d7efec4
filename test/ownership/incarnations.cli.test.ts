// A claim is on one incarnation of a resource, also if the resource holds no data or was only found.
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { bucket, openStacks, type Stacks, topic } from '../support/cloud/stacks.ts';

const PARENT = 'projects/acme-dev/locations/europe-west1';
const template = (tag: string) => ({ containers: [{ image: `acme/web:${tag}` }] });
const web = (tag = '1') => ({
  step: 'web',
  action: 'google.run.services.ensure',
  input: { name: `${PARENT}/services/web`, template: template(tag) },
});

const make = ({ cloud }: Stacks) =>
  cloud.outOfBand('POST', `/v2/${PARENT}/services?serviceId=web`, { template: template('1') }, 'run');
const remove = ({ cloud }: Stacks) => cloud.outOfBand('DELETE', `/v2/${PARENT}/services/web`, undefined, 'run');
const makeAgain = (stacks: Stacks) => remove(stacks).then(() => make(stacks));

async function openWeb(before?: (stacks: Stacks) => Promise<unknown>): Promise<Stacks> {
  const stacks = await openStacks();
  await before?.(stacks);
  stacks.write([web()]);
  await stacks.confirm('apply --stack dev');
  return stacks;
}

async function deletesOf(stacks: Stacks, line: string, code = 0): Promise<number> {
  stacks.cloud.resetRequests();
  await stacks.confirm(line, code);
  return stacks.cloud.writes.filter((request) => request.includes('DELETE')).length;
}

function skipMinutes(minutes: number): void {
  vi.useFakeTimers({ toFake: ['Date'], now: Date.now() + minutes * 60_000, shouldAdvanceTime: true });
  onTestFinished(() => void vi.useRealTimers());
}

describe('a service that somebody made again under its name', () => {
  test('is kept as declared, and deleted only after the adopt that the plan prints', async () => {
    const stacks = await openWeb();
    await makeAgain(stacks);
    stacks.write([web('2')]);
    expect(await stacks.confirm('apply --stack dev')).toContain('1 changed');
    expect(await deletesOf(stacks, 'apply --stack dev --replace web --include-found', 5)).toBe(0);
    const [{ change, diagnostics }] = (await stacks.json('plan --stack dev')).steps;
    expect([change, diagnostics[0].code]).toEqual(['none', 'NAMESAKE']);
    await stacks.confirm(diagnostics[0].hint.replace(/.*infra (?=adopt)/, ''));
    expect(await deletesOf(stacks, 'destroy --stack dev')).toBe(1);
  });

  test.each([
    ['made', undefined],
    ['found', make],
  ])('is left under --include-found if the stack %s the first', async (_, before) => {
    const stacks = await openWeb(before);
    await makeAgain(stacks);
    expect(await deletesOf(stacks, 'destroy --stack dev --include-found')).toBe(0);
  });

  test.each(['apply --stack dev --prune', 'destroy --stack dev --prune'])('is left by %s', async (line) => {
    const stacks = await openWeb();
    await makeAgain(stacks);
    stacks.write([topic('jobs')]);
    expect(await deletesOf(stacks, line)).toBe(0);
  });

  test('blocks a delete step', async () => {
    const stacks = await openWeb();
    await makeAgain(stacks);
    stacks.write([{ step: 'web', action: 'google.run.services.delete', input: { name: web().input.name } }]);
    const { steps } = await stacks.json('plan --stack dev');
    expect(steps).toMatchObject([{ change: 'blocked', diagnostics: [{ code: 'NAMESAKE' }] }]);
  });

  test('is deleted if the fact has no mark, for which no plan records one', async () => {
    const stacks = await openWeb();
    const { digest } = await stacks.json('plan --stack dev');
    stacks.rewriteFacts(({ creation_mark: _mark, ...fact }) => fact);
    await makeAgain(stacks);
    expect(await stacks.json('plan --stack dev')).toMatchObject({ digest, steps: [{ record: null, diagnostics: [] }] });
    expect(await deletesOf(stacks, 'destroy --stack dev')).toBe(1);
  });
});

test("a record in a zone that somebody made again is left by destroy, unless the stack's apply made it there", async () => {
  const stacks = await openStacks();
  const zones = '/dns/v1/projects/acme-dev/managedZones';
  const zone = { name: 'main', dnsName: 'acme.example.', description: 'Shop' };
  const record = (host: string) => ({ name: `${host}.acme.example.`, type: 'A', ttl: 60, rrdatas: ['192.0.2.1'] });
  const recordStep = (host: string) => ({
    step: host,
    action: 'google.dns.managedZones.rrsets.ensure',
    input: { project: 'acme-dev', zone: 'main', ...record(host) },
  });
  const zoneStep = { step: 'zone', action: 'google.dns.managedZones.ensure', input: { project: 'acme-dev', ...zone } };
  stacks.write([zoneStep, recordStep('www')]);
  await stacks.confirm('apply --stack dev');
  await stacks.cloud.outOfBand('DELETE', `${zones}/main/rrsets/www.acme.example./A`, undefined, 'dns');
  await stacks.cloud.outOfBand('DELETE', `${zones}/main`, undefined, 'dns');
  await stacks.cloud.outOfBand('POST', zones, zone, 'dns');
  await stacks.cloud.outOfBand('POST', `${zones}/main/rrsets`, record('www'), 'dns');
  stacks.write([zoneStep, recordStep('www'), recordStep('api')]);
  await stacks.confirm('apply --stack dev');
  expect(await deletesOf(stacks, 'destroy --stack dev')).toBe(1);
  expect(stacks.cloud.writes.join()).toContain('api.acme.example');
});

test('a service account that somebody made again is left by destroy', async () => {
  const stacks = await openStacks();
  const name = 'projects/acme-dev/serviceAccounts/worker@acme-dev.iam.gserviceaccount.com';
  stacks.write([{ step: 'worker', action: 'google.iam.serviceAccounts.ensure', input: { name } }]);
  await stacks.confirm('apply --stack dev');
  await stacks.cloud.outOfBand('DELETE', `/v1/${name}`, undefined, 'iam');
  await stacks.cloud.outOfBand('POST', '/v1/projects/acme-dev/serviceAccounts', { accountId: 'worker' }, 'iam');
  expect(await deletesOf(stacks, 'destroy --stack dev')).toBe(0);
});

test('a service that the stack found is deleted under --include-found', async () => {
  expect(await deletesOf(await openWeb(make), 'destroy --stack dev --include-found')).toBe(1);
});

describe('after a create without a response, a service as declared', () => {
  async function madeAfter(minutes: number): Promise<Stacks> {
    const stacks = await openWeb();
    stacks.cutAfterCreateIntent();
    skipMinutes(minutes);
    await makeAgain(stacks);
    return stacks;
  }

  test("is the stack's if it was created within five minutes", async () => {
    expect(await deletesOf(await madeAfter(4), 'destroy --stack dev')).toBe(1);
  });

  test('is left by destroy if it was created later', async () => {
    expect(await deletesOf(await madeAfter(6), 'destroy --stack dev', 2)).toBe(0);
  });

  test('counts as found if it was created later, so --include-found deletes it', async () => {
    expect(await deletesOf(await madeAfter(6), 'destroy --stack dev --include-found')).toBe(1);
  });

  test('is recorded as found by the next apply, and as that very service', async () => {
    const stacks = await madeAfter(6);
    expect((await stacks.json('plan --stack dev')).steps[0].diagnostics[0].detail).toContain('created at another time');
    await stacks.confirm('apply --stack dev');
    expect(
      stacks.cloud.rows.flatMap((row) => (row['type'] === 'provider.fact' ? [row['provider_fact']] : [])),
    ).toMatchObject([{ origin: 'found' }]);
    await makeAgain(stacks);
    expect(await deletesOf(stacks, 'destroy --stack dev --include-found')).toBe(0);
  });
});

describe('a resource that an interrupted create may have made again, and that somebody has edited', () => {
  const PROJECT = 'projects/acme-dev';
  const channel = {
    step: 'channel',
    action: 'google.monitoring.notificationChannels.ensure',
    input: { parent: PROJECT, displayName: 'ops', type: 'email', description: 'ours' },
  };
  const sink = {
    step: 'sink',
    action: 'google.logging.sinks.ensure',
    input: { name: `${PROJECT}/sinks/audit`, destination: 'storage.googleapis.com/logs', description: 'ours' },
  };
  const lastFact = ({ cloud }: Stacks) =>
    Object(cloud.rows.findLast((row) => row['type'] === 'provider.fact')).provider_fact;

  describe.each([
    ['that Google names', channel, 'monitoring', 'v3'],
    ['with a mark', sink, 'logging', 'v2'],
  ])('of a kind %s', (_, step, service, version) => {
    async function edited() {
      const stacks = await openStacks();
      const send = (method: string, id: string, body?: object) =>
        stacks.cloud.outOfBand(method, `/${version}/${id}`, body, service);
      stacks.write([step]);
      await stacks.confirm('apply --stack dev');
      await send('DELETE', lastFact(stacks).resource_id);
      await stacks.confirm('apply --stack dev');
      const id = lastFact(stacks).resource_id;
      stacks.cutLastRow();
      stacks.cutLastRow();
      await send('PATCH', `${id}?updateMask=description`, { description: 'edited' });
      return { stacks, id };
    }

    test.each(['destroy --stack dev', 'recover --stack dev', 'apply --stack dev'])('is found by %s', async (line) => {
      const { stacks, id } = await edited();
      if (line.startsWith('recover')) await stacks.run(line);
      else expect(await deletesOf(stacks, line, line.startsWith('destroy') ? 2 : 0)).toBe(0);
      expect(lastFact(stacks)).toMatchObject({ verb: 'ensure', resource_id: id, origin: 'found' });
      expect(await deletesOf(stacks, 'destroy --stack dev --include-found')).toBe(1);
    });

    test('is not replaced', async () => {
      const { stacks } = await edited();
      expect((await stacks.json(`plan --stack dev --replace ${step.step}`)).steps).toMatchObject([
        { change: 'blocked' },
      ]);
    });

    test("is not pruned on the strength of the earlier resource's claim", async () => {
      const { stacks } = await edited();
      stacks.write([web()]);
      const { change, diagnostics } = (await stacks.json('plan --stack dev --prune')).steps.at(-1);
      expect([change, diagnostics[0]?.hint]).toEqual(['blocked', expect.stringContaining('infra recover')]);
      await stacks.run('recover --stack dev');
      expect(await deletesOf(stacks, 'apply --stack dev --prune', 2)).toBe(0);
    });
  });
});

test('a delete step that meets a namesake names the forget of each stack that claims the old resource', async () => {
  const stacks = await openWeb();
  await stacks.confirm('apply --stack prod');
  await makeAgain(stacks);
  stacks.write([{ step: 'web', action: 'google.run.services.delete', input: { name: web().input.name } }]);
  const [{ hint }] = (await stacks.json('plan --stack dev')).steps[0].diagnostics;
  for (const [, line] of hint.matchAll(/infra (forget [^,]*)/g)) await stacks.confirm(line);
  expect(await deletesOf(stacks, 'apply --stack dev')).toBe(1);
});

describe('a bucket that is created anew by a step without protect', () => {
  const deleteByHand = ({ cloud }: Stacks) => cloud.outOfBand('DELETE', '/storage/v1/b/acme-dev');

  test.each([
    ['a destroy', (stacks: Stacks) => stacks.confirm('destroy --stack dev'), ''],
    ['a delete by hand', deleteByHand, ''],
    ['--replace', async () => undefined, ' --replace bucket'],
  ])('has its default protection after %s', async (_way, end, flags) => {
    const stacks = await openStacks();
    stacks.write([bucket(undefined, { protect: false })]);
    await stacks.confirm('apply --stack dev');
    await end(stacks);
    stacks.write([bucket()]);
    expect(await stacks.confirm(`apply --stack dev${flags}`)).not.toContain('PROTECTION_UNCHANGED');
    expect((await stacks.json('plan --stack dev')).steps).toMatchObject([{ record: null, diagnostics: [] }]);
    expect(await deletesOf(stacks, 'destroy --stack dev', 2)).toBe(0);
  });

  test('keeps the earlier protect: false if an earlier release has created it', async () => {
    const stacks = await openStacks();
    stacks.write([bucket(undefined, { protect: false })]);
    await stacks.confirm('apply --stack dev');
    await deleteByHand(stacks);
    stacks.write([bucket()]);
    await stacks.confirm('apply --stack dev');
    stacks.rewriteFacts(({ default_protection: _reset, ...fact }) => fact);
    expect(await deletesOf(stacks, 'destroy --stack dev')).toBe(1);
  });
});

describe("somebody else's bucket with the name of one that the stack has deleted", () => {
  const makeByHand = ({ cloud }: Stacks) =>
    cloud.outOfBand('POST', '/storage/v1/b?project=acme-dev', {
      name: 'acme-dev',
      location: 'EU',
      versioning: { enabled: true },
    });

  async function destroyed(): Promise<Stacks> {
    const stacks = await openStacks();
    stacks.write([bucket(undefined, { protect: false })]);
    await stacks.confirm('apply --stack dev');
    await stacks.confirm('destroy --stack dev');
    stacks.write([bucket()]);
    return stacks;
  }

  test.each(['apply', 'adopt'])('does not inherit protect: false by %s', async (verb) => {
    const stacks = await destroyed();
    await makeByHand(stacks);
    expect(await stacks.confirm(`${verb} --stack dev`)).not.toContain('PROTECTION_UNCHANGED');
    expect(await deletesOf(stacks, 'destroy --stack dev --include-found', 2)).toBe(0);
  });

  test('does not inherit it from an interrupted create', async () => {
    const stacks = await destroyed();
    await stacks.confirm('apply --stack dev');
    stacks.cutLastRow();
    stacks.cutLastRow();
    await stacks.cloud.outOfBand('DELETE', '/storage/v1/b/acme-dev');
    skipMinutes(10);
    await makeByHand(stacks);
    await stacks.confirm('apply --stack dev');
    expect(await deletesOf(stacks, 'destroy --stack dev --include-found', 2)).toBe(0);
  });
});

test('a topic that is created anew does not inherit protect: true', async () => {
  const stacks = await openStacks();
  stacks.write([topic('news', { protect: true })]);
  await stacks.confirm('apply --stack dev');
  await stacks.cloud.outOfBand('DELETE', '/v1/projects/acme-dev/topics/news', undefined, 'pubsub');
  stacks.write([topic('news')]);
  await stacks.confirm('apply --stack dev');
  expect(await deletesOf(stacks, 'destroy --stack dev')).toBe(1);
});

test('a create whose resource was deleted before a run saw its operation end names the way out', async () => {
  const stacks = await openStacks({ operationPolls: 3 });
  stacks.write([{ ...web(), poll: { max_attempts: 1, interval_ms: 1 } }]);
  await stacks.confirm('apply --stack dev', 7);
  const operation = Object(stacks.cloud.rows.at(-1)).operation_name;
  for (let polls = 0; polls < 3; polls += 1) await stacks.cloud.outOfBand('GET', `/${operation}`, undefined, 'run');
  const deletion = Object(await remove(stacks)).name;
  for (let polls = 0; polls < 3; polls += 1) await stacks.cloud.outOfBand('GET', `/v2/${deletion}`, undefined, 'run');
  stacks.write([web()]);
  const [, abandon = ''] = /infra (recover .*?--abandon \S+)/.exec(await stacks.confirm('apply --stack dev', 7)) ?? [];
  expect((await stacks.run(abandon)).code).toBe(0);
  expect(await stacks.confirm('apply --stack dev')).toContain('1 changed');
});
