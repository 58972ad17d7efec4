import { describe, expect, test } from 'vitest';
import { codesOf, expectExit } from '../../support/cloud/google.ts';
import { google } from '../../support/cloud/playbooks.ts';
import { copying, rewinding } from '../../support/cloud/shared-set-up.ts';
import type { YcCloud } from '../../support/cloud/yandex.ts';
import { byHand, MACHINE, machine, openShop, SHOP } from '../../support/scenes/watching.ts';
import {
  changes,
  declareServices,
  EVERYTHING,
  edited,
  only,
  openServices,
  settled,
  theOne,
} from '../../support/yandex-services/steps.ts';

describe('on Google', () => {
  const standing = rewinding(() => openShop([machine()]));

  test.each([
    ['INVALID', 2, 'FAILED_STATE'],
    ['UNAVAILABLE', 2, 'FAILED_STATE'],
    ['TERMINATED', 0, 'OUT_OF_SERVICE'],
  ])('drift tells of the status %s, which blocks no plan', async (status, code, warning) => {
    const cloud = await standing();
    const body = { ...((await cloud.outOfBand('GET', `/compute/v1/${MACHINE}`)) as object), status };
    cloud.emulator.addFault({ method: 'GET', path: 'instances/vm$', action: { kind: 'respond', status: 200, body } });
    expect(await cloud.report('drift playbook.yaml')).toMatchObject({
      code,
      diagnostics: [{ code: warning, detail: expect.stringContaining(status) }],
    });
    expect((await cloud.plan()).plan.steps).toMatchObject([{ change: 'none' }]);
  });

  test('a plan and an apply name a stopped resource, and a destroy does not mind it', async () => {
    const cloud = await standing();
    const body = { ...((await cloud.outOfBand('GET', `/compute/v1/${MACHINE}`)) as object), status: 'TERMINATED' };
    cloud.emulator.addFault({ method: 'GET', path: 'instances/vm$', action: { kind: 'respond', status: 200, body } });
    const planned = await cloud.run(['plan', 'playbook.yaml']);
    expectExit(planned, 0);
    expect(planned.stdout).toContain('1 stopped or disabled');
    const { plan } = await cloud.plan();
    const applied = await cloud.run(['apply', 'playbook.yaml', '--confirm', plan.digest ?? '']);
    expect(applied.stdout).toContain('Needs attention: vm (stopped or disabled)');
    expect((await cloud.run(['destroy', 'playbook.yaml'])).stdout).not.toContain('OUT_OF_SERVICE');
  });

  test("drift tells of a secret's version that somebody has added", async () => {
    const secret = `${SHOP}/secrets/key`;
    const cloud = await openShop([
      google('key', 'secretmanager.secrets.ensure', { name: secret, replication: { automatic: {} } }),
      google('value', 'secretmanager.secrets.versions.ensure', { secret, generate: {} }),
    ]);
    await byHand(cloud, 'ann', `POST secretmanager v1/${secret}:addVersion`, { payload: { data: 'eA==' } });
    expect(codesOf((await cloud.report('drift playbook.yaml')).diagnostics)).toEqual(['NEWER_VERSION']);
  });
});

async function driftFindings(cloud: YcCloud, ...flags: string[]) {
  const { code, stdout } = await cloud.run(['drift', 'playbook.yaml', '--format', 'json', ...flags]);
  const found = JSON.parse(stdout);
  return { code, ...found, findings: found.resources.filter((one: { drift: string }) => one.drift !== 'in_sync') };
}

function setMembers(cloud: YcCloud, words: string, members: object): void {
  cloud.fake.change(({ services }) => {
    for (const { row } of Object.values(services[words] ?? {})) Object.assign(row, members);
  });
}

describe('on Yandex', () => {
  const CERTIFICATE = 'certificate-manager certificate';
  const CLUSTER = 'managed-postgresql cluster';
  const standing = copying(() =>
    openServices(
      {
        ...only(EVERYTHING, 'net', 'gateway', 'routes', 'sub', 'pg', 'kms'),
        tls: ['certificatemanager.certificate', { name: 'shop', domains: ['shop.example.com'] }],
      },
      { operationPolls: 0 },
    ),
  );

  test('a certificate that will never be issued drifts and blocks its step, until it is replaced', async () => {
    const cloud = await standing();
    setMembers(cloud, CERTIFICATE, { status: 'INVALID' });
    expect(await driftFindings(cloud)).toMatchObject({
      code: 2,
      findings: [{ why: expect.stringContaining('INVALID') }],
    });
    expect(await changes(cloud)).toEqual({ tls: 'blocked' });
    await cloud.applied('--replace', 'tls');
    expect(await changes(cloud)).toEqual({});
    expectExit(await cloud.run(['drift', 'playbook.yaml']), 0);
  });

  test.each([
    [CERTIFICATE, { status: 'RENEWAL_FAILED' }, 2, 'FAILED_STATE'],
    [CERTIFICATE, { status: 'REVOKED' }, 2, 'FAILED_STATE'],
    [CLUSTER, { health: 'DEAD' }, 2, 'FAILED_STATE'],
    [CLUSTER, { health: 'DEAD', status: 'STOPPED' }, 0, 'OUT_OF_SERVICE'],
    ['kms symmetric-key', { status: 'INACTIVE' }, 0, 'OUT_OF_SERVICE'],
  ])('drift tells of a %s with %j, which blocks no plan', async (words, members, code, warning) => {
    const cloud = await standing();
    setMembers(cloud, CERTIFICATE, { status: 'ISSUED' });
    setMembers(cloud, words, members);
    expect(await driftFindings(cloud)).toMatchObject({ code, diagnostics: [{ code: warning }] });
    expect(await changes(cloud)).toEqual({});
  });
});

describe("a Lockbox secret's entries", () => {
  const steps = only(EVERYTHING, 'account', 'kms', 'secret', 'password', 'key');
  const standing = copying(() => openServices(steps));
  const addVersion = (cloud: YcCloud, entries: object[]) =>
    cloud.yc(
      'lockbox',
      'secret',
      'add-version',
      '--id',
      theOne(cloud, 'lockbox secret').id,
      '--payload',
      JSON.stringify(entries),
    );

  test.each([
    ['password', 'password'],
    ['secret_access_key', 'key'],
  ])('a version without %s is drift and a warning of the plan, and a new revision mends it', async (entry, step) => {
    const cloud = await standing();
    expect(await driftFindings(cloud, '--strict')).toMatchObject({ code: 0, not_checked: [{ reason: 'grants' }] });
    await addVersion(cloud, [{ key: entry }]);
    expect(await driftFindings(cloud)).toMatchObject({ code: 2, findings: [{ why: expect.stringContaining(entry) }] });
    const { plan } = await cloud.plan();
    expect(plan.steps.find(({ address }) => address === step)).toMatchObject({
      change: 'none',
      diagnostics: expect.arrayContaining([expect.objectContaining({ code: 'ENTRY_LOST' })]),
    });
    expect((await cloud.run(['plan', 'playbook.yaml'])).stdout).toMatch(/^Plan: |^Left alone: /m);
    declareServices(cloud, edited(steps, { [step]: { revision: 2 } }));
    await settled(cloud);
  });

  test("the values that a stranger's version may have replaced are not checked", async () => {
    const cloud = await standing();
    await addVersion(cloud, [{ key: 'password', text_value: 'theirs' }]);
    expect(await driftFindings(cloud)).toMatchObject({
      code: 0,
      not_checked: [{ reason: 'foreign_versions', count: 3 }, { reason: 'grants' }],
    });
  });
});
