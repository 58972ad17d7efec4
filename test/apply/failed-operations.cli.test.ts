import { describe, expect, it } from 'vitest';
import { objectOf, textAt } from '../../src/core/values/value.ts';
import { codesOf, expectExit, stepAt } from '../support/cloud/google.ts';
import { google } from '../support/cloud/playbooks.ts';
import type { RealisticCloud } from '../support/cloud/realistic.ts';
import { MINUTE, P, writeShop } from '../support/scenes/realistic-shop.ts';
import { applyAsText, INSTANCE, instance, open, service } from '../support/scenes/slow-shop.ts';

function failNext(cloud: RealisticCloud, method: string, path: string) {
  const action = { kind: 'lroErrorAfter', error: { code: 13, message: 'An internal error occurred.' } } as const;
  cloud.emulator.addFault({ method, path, nth: 1, action });
}

describe('a failed operation', () => {
  it('leaves a service that is owned, drifts, and is repaired by the next plan', async () => {
    const cloud = await open();
    writeShop(cloud, service());
    failNext(cloud, 'POST', '/services\\?');
    expectExit(await cloud.converge(), 7);
    const failed = { drift: 'modified', why: expect.stringContaining('Ready condition is false') };
    expect(await cloud.report('drift --stack shop playbook.yaml')).toMatchObject({ code: 2, resources: [failed] });
    const destroy = await cloud.run(['destroy', 'playbook.yaml', '--format', 'json']);
    expect(JSON.parse(destroy.stdout).summary.delete).toBe(1);

    const step = stepAt((await cloud.plan()).plan, 'service');
    expect(step).toMatchObject({
      change: 'update',
      would_call: [{ url: expect.stringContaining('forceNewRevision') }],
    });
    expect(codesOf(step.diagnostics)).toEqual(['FAILED_STATE', 'REQUEST_OPTION']);
    await cloud.applied();
    expect((await cloud.report('drift --stack shop playbook.yaml')).code).toBe(0);
  });

  it("needs a new review if the repair would overwrite somebody's edit", async () => {
    const cloud = await open();
    writeShop(cloud, service());
    const { digest } = (await cloud.plan()).plan;
    failNext(cloud, 'POST', '/services\\?');
    expectExit(await cloud.apply(digest), 7);
    failNext(cloud, 'PATCH', '/services/app');
    const template = { containers: [{ name: 'app', image: 'shop/app:theirs' }] };
    await cloud.outOfBand('PATCH', `/v2/${P}/locations/europe-west1/services/app`, { template }, 'run');
    cloud.clock.advance(10 * MINUTE);
    expectExit(await cloud.run(['apply', 'playbook.yaml', '--confirm', String(digest)]), 5);
    expect(cloud.writes).toEqual([]);
  });

  it('records the values that Google kept, so that a reverted playbook removes them', async () => {
    const cloud = await open();
    const env = [{ name: 'MODE', value: 'live' }];
    writeShop(cloud, service({ env }));
    await cloud.applied();
    writeShop(cloud, service({ env: [...env, { name: 'BREAKS', value: 'it' }] }));
    failNext(cloud, 'PATCH', '/services/app');
    expectExit(await cloud.converge(), 7);
    writeShop(cloud, service({ env }));
    await cloud.applied();
    expect(JSON.stringify(cloud.state)).toContain('MODE');
    expect(JSON.stringify(cloud.emulator.requests.findLast(({ method }) => method === 'PATCH')?.body)).not.toContain(
      'BREAKS',
    );
  });

  it('leaves an instance that blocks its step until it is replaced', async () => {
    const cloud = await open();
    const unprotected = (settings = {}) => ({
      ...instance(settings),
      tool: { ...(instance(settings)['tool'] as object), protect: false },
    });
    writeShop(cloud, instance());
    failNext(cloud, 'POST', '/instances');
    expectExit(await cloud.converge(), 7);
    const planned = await cloud.plan('--detailed-exitcode');
    expectExit(planned, 2);
    const why = { code: 'FAILED_STATE', detail: expect.stringContaining('state is FAILED') };
    expect(stepAt(planned.plan, 'instance')).toMatchObject({ change: 'blocked', diagnostics: [why] });
    expectExit(await cloud.converge('--replace', 'instance'), 5);
    writeShop(cloud, unprotected());
    const recorded = await cloud.converge();
    expectExit(recorded, 5);
    expect(stepAt(recorded.report, 'instance')).toMatchObject({ outcome: 'blocked', record: 'protect' });

    const instances = [`${P.replace('projects/', '')}:europe-west1:main`];
    const user = service({}, { volumes: [{ name: 'cloudsql', cloudSqlInstance: { instances } }] });
    writeShop(cloud, user);
    await cloud.applied('--eventlog', 'other.jsonl');
    writeShop(cloud, unprotected(), user);
    expect(stepAt((await cloud.plan('--replace', 'instance')).plan, 'instance').change).toBe('blocked');

    writeShop(cloud, unprotected({ tier: 'db-custom-2-7680' }));
    const edited = await applyAsText(cloud);
    expect(edited.code).toBe(6);
    expect(edited.minutes).toBeLessThan(1);
    await cloud.applied('--replace', 'instance');
  });

  it('leaves the question of ownership open while the resource is unreadable', async () => {
    const cloud = await open();
    writeShop(cloud, service());
    const { plan } = await cloud.plan();
    failNext(cloud, 'POST', '/services\\?');
    const body = { error: { code: 400, message: 'Not now.' } };
    // The apply reads the service once before its create, and twice after.
    const action = { kind: 'respond', status: 400, body } as const;
    cloud.emulator.addFault({ method: 'GET', path: '/services/app$', nth: 2, times: 2, action });
    expect(stepAt((await cloud.apply(plan.digest)).report, 'service').outcome).toBe('uncertain');
    await cloud.applied();
    const destroy = await cloud.run(['destroy', 'playbook.yaml', '--format', 'json']);
    expect(JSON.parse(destroy.stdout).summary.delete).toBe(1);
  });

  it('claims nothing where nothing was left', async () => {
    const cloud = await open();
    writeShop(cloud, service());
    cloud.emulator.addFault({
      method: 'POST',
      nth: 1,
      action: { kind: 'lroError', error: { code: 13, message: 'no' } },
    });
    expectExit(await cloud.converge(), 6);
    expect(cloud.rows.filter(({ type }) => type === 'provider.fact')).toEqual([]);
  });
});

describe('a failed operation that may have set a password', () => {
  const [FIRST, SECOND] = ['made-up-password-one', 'made-up-password-two'];
  const secret = (name: string, data: string) => [
    google(name, 'secretmanager.secrets.ensure', { name: `${P}/secrets/${name}`, replication: { automatic: {} } }),
    google(`${name}_version`, 'secretmanager.secrets.versions.ensure', { parent: `${P}/secrets/${name}`, data }),
  ];
  const usePassword = (cloud: RealisticCloud, name: string) => {
    const input = { name: `${INSTANCE}/users/app`, password: `{{ steps.${name}_version.value }}` };
    const user = google('user', 'sqladmin.instances.users.ensure', input);
    writeShop(cloud, instance(), ...secret('first', FIRST), ...secret('second', SECOND), user);
  };
  const sentPassword = ({ emulator }: RealisticCloud) =>
    textAt(objectOf(emulator.requests.findLast(({ method }) => method === 'PUT')?.body), 'password');

  async function afterFailedRotation() {
    const cloud = await open();
    usePassword(cloud, 'first');
    await cloud.applied();
    usePassword(cloud, 'second');
    const { digest } = (await cloud.plan()).plan;
    failNext(cloud, 'PUT', '/users');
    return { cloud, digest, failed: await cloud.apply(digest) };
  }

  it('is uncertain, and a reverted playbook sends the former password again', async () => {
    const { cloud, failed } = await afterFailedRotation();
    usePassword(cloud, 'first');
    await cloud.applied();
    expect(sentPassword(cloud)).toBe(FIRST);
    expect(stepAt(failed.report, 'user').outcome).toBe('uncertain');
    expect(stepAt((await cloud.plan()).plan, 'user').change).toBe('none');
  });

  it('is repeated under the same digest', async () => {
    const { cloud, digest } = await afterFailedRotation();
    cloud.resetRequests();
    expectExit(await cloud.apply(digest), 0);
    expect(sentPassword(cloud)).toBe(SECOND);
  });
});
