import { describe, expect, it } from 'vitest';
import { codesOf, expectExit, stepAt } from '../support/cloud/google.ts';
import { google } from '../support/cloud/playbooks.ts';
import { AT, applyAsText, flat, needing, open, respond, timed, topic, web } from '../support/scenes/readiness.ts';
import { MINUTE, P, writeShop } from '../support/scenes/realistic-shop.ts';

const cache = (tool = {}) =>
  google('cache', 'redis.instances.ensure', { name: `${AT}/instances/cache`, tier: 'BASIC', memorySizeGb: 1 }, tool);

describe('a resource in progress', () => {
  const SLOW = { readySeconds: 3600 };

  it('is awaited after its write, and so are the steps that need it', async () => {
    const cloud = await open(SLOW);
    writeShop(cloud, cache(), needing('cache', topic('events')));
    const applied = await timed(cloud, () => cloud.converge());
    expectExit(applied, 0);
    expect(applied.minutes).toBeGreaterThan(60);
    expect(stepAt(applied.report, 'cache')).toMatchObject({ resource: { state: 'READY' }, diagnostics: [] });
    expect(cloud.requests.findLastIndex((one) => one.includes('/cache'))).toBeLessThan(
      cloud.requests.findIndex((one) => one.startsWith('PUT')),
    );
  });

  it.each([
    ['composer.environments', { config: { softwareConfig: { envVariables: { MODE: 'fast' } } } }],
    ['alloydb.clusters', { labels: { team: 'shop' } }],
  ])('is awaited after an update of %s', async (kind, edit) => {
    const cloud = await open({ readySeconds: 600 });
    const name = `${AT}/${kind.split('.')[1]}/main`;
    writeShop(cloud, google('main', `${kind}.ensure`, { name }));
    await cloud.applied();
    writeShop(cloud, google('main', `${kind}.ensure`, { name, ...edit }));
    const applied = await timed(cloud, () => cloud.converge());
    expectExit(applied, 0);
    expect(applied.minutes).toBeGreaterThan(10);
  });

  it('outlasts a timeout, is named by plan and drift, and is awaited by the same apply again', async () => {
    const cloud = await open(SLOW);
    writeShop(cloud, cache({ timeout: '45m' }));
    const { plan } = await cloud.plan();
    const first = await timed(cloud, () => cloud.apply(plan.digest));
    expectExit(first, 7);
    expect(first.minutes).toBeCloseTo(45, 0);
    expect(codesOf(stepAt(first.report, 'cache').diagnostics)).toEqual(['NOT_READY']);

    const planned = flat(await cloud.run(['plan', 'playbook.yaml']));
    expect(planned).toContain('Its state is CREATING');
    expect(planned).not.toContain('Nothing to do');
    const drifted = await cloud.drift('--stack', 'shop');
    expectExit(drifted, 0);
    expect(flat(drifted)).toContain('1 not known to be ready');
    const idle = await timed(cloud, () => applyAsText(cloud));
    expect(idle.minutes).toBe(0);
    expect(flat(idle)).toContain('Needs attention: cache (not ready)');

    const resumed = await cloud.apply(plan.digest);
    expectExit(resumed, 0);
    expect(stepAt(resumed.report, 'cache')).toMatchObject({ resource: { state: 'READY' }, diagnostics: [] });
  });

  it('is awaited for a step with work that needs it through an unchanged step', async () => {
    const cloud = await open();
    writeShop(cloud, web('1'), needing('web', topic('events')));
    await cloud.applied();
    await cloud.outOfBand('POST', '/_emulator/knobs', SLOW);
    await cloud.outOfBand('PATCH', `/v2/${AT}/services/web?updateMask=description`, { description: 'x' }, 'run');
    writeShop(cloud, web('1'), needing('web', topic('events')), needing('events', topic('audit')));
    const applied = await timed(cloud, () => cloud.converge());
    expectExit(applied, 0);
    expect(applied.minutes).toBeGreaterThan(60);
  });

  it('is awaited for a step that reads a member which it still lacks', async () => {
    const cloud = await open(SLOW);
    writeShop(cloud, cache({ timeout: '45m' }));
    expectExit(await cloud.converge(), 7);
    const live = Object(await cloud.outOfBand('GET', `/v1/${AT}/instances/cache`, undefined, 'redis'));
    // The plan and the apply's own plan see no host.
    const action = { kind: 'respond', status: 200, body: { ...live, host: undefined } } as const;
    const hideHost = () => cloud.emulator.addFault({ method: 'GET', path: '/instances/cache', nth: 1, action });
    hideHost();
    writeShop(cloud, cache(), topic('events', { host: "{{ steps.cache.resource.host | replace('.', '-') }}" }));
    const { plan } = await cloud.plan();
    expect(stepAt(plan, 'events').change).toBe('create');
    hideHost();
    const applied = await cloud.apply(plan.digest);
    expectExit(applied, 0);
    expect(stepAt(applied.report, 'events').resource).toMatchObject({
      labels: { host: live.host.replaceAll('.', '-') },
    });
  });

  it('is named by recover', async () => {
    const cloud = await open(SLOW);
    writeShop(cloud, cache({ timeout: '5s' }));
    expectExit(await cloud.converge(), 7);
    cloud.clock.advance(30 * MINUTE);
    const recovered = await cloud.run(['recover', 'playbook.yaml', '--format', 'json']);
    expect(codesOf(JSON.parse(recovered.stdout).diagnostics), recovered.stdout).toContain('NOT_READY');
  });
});

it('reports a state that no rule knows, and does not wait for it', async () => {
  const cloud = await open();
  writeShop(cloud, topic('events'));
  await cloud.applied();
  const body = { name: `${P}/topics/events`, state: 'PONDERING' };
  cloud.emulator.addFault({ method: 'GET', path: '/topics/events', action: { kind: 'respond', status: 200, body } });
  writeShop(cloud, topic('events'), needing('events', topic('audit')));
  const applied = await timed(cloud, () => applyAsText(cloud));
  expectExit(applied, 0);
  expect(applied.minutes).toBeLessThan(1);
  expect(flat(applied)).toContain('events: Its state is PONDERING.');
});

it.each([
  [{ lifecycleState: 'UPDATING' }, 'NOT_READY'],
  [{ pscConnectionStatus: 'PENDING' }, 'ACTION_NEEDED'],
  [{ operationalStatus: 'OS_UNPROVISIONED' }, 'ACTION_NEEDED'],
  [{ hostState: 'HOST_MISMATCH' }, 'STATE_UNKNOWN'],
  [{ state: 'JOB_STATE_PAUSED' }, 'OUT_OF_SERVICE'],
])('names a resource with %j', async (state, code) => {
  const cloud = await open();
  writeShop(cloud, topic('events'));
  respond(cloud, '/topics/events', { name: `${P}/topics/events`, ...state });
  expect(codesOf(stepAt((await cloud.plan()).plan, 'events').diagnostics)).toContain(code);
});

it('goes on past a certificate that waits for its DNS record, and names it', async () => {
  const cloud = await open();
  const input = { name: `${P}/global/sslCertificates/site`, type: 'MANAGED', managed: { domains: ['acme.example'] } };
  writeShop(cloud, google('site', 'compute.sslCertificates.ensure', input));
  const applied = await applyAsText(cloud);
  expectExit(applied, 0);
  expect(flat(applied)).toContain('Needs attention: site (waiting for somebody)');
  expect(codesOf(stepAt((await cloud.plan()).plan, 'site').diagnostics)).toEqual(['ACTION_NEEDED']);
});
