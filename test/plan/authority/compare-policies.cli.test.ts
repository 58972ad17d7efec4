import { describe, expect, test } from 'vitest';
import { codesOf, expectExit, stepAt } from '../../support/cloud/google.ts';
import { google } from '../../support/cloud/playbooks.ts';
import { openProject } from '../../support/cloud/resources.ts';
import { rewinding } from '../../support/cloud/shared-set-up.ts';
import {
  AGENT,
  ANN,
  access,
  BO,
  BROWSER,
  byHand,
  EDITOR,
  EVE,
  LOOKALIKE,
  live,
  OWNER,
  one,
  removal,
  removals,
  setBucketPolicy,
} from '../../support/scenes/authority.ts';
import { findings } from '../../support/scenes/grant-findings.ts';

const emptyProject = rewinding(() => openProject());

const COMPUTE = 'serviceAccount:1001-compute@developer.gserviceaccount.com';

const pam = (days: number) => ({
  title: 'Created by: PAM',
  expression: `request.time < timestamp("${new Date(Date.now() + days * 86_400_000).toISOString()}")`,
});

async function withGooglesGrants() {
  const cloud = await emptyProject();
  await byHand(cloud, [
    [OWNER, ANN],
    [EDITOR, AGENT],
    [OWNER, AGENT],
    [EDITOR, COMPUTE],
    [BROWSER, BO, pam(1)],
    [BROWSER, EVE, pam(30)],
  ]);
  cloud.declare([access({ [OWNER]: [ANN] }, 'policy')]);
  return cloud;
}

const NOT_KEPT = [`${BROWSER} ${EVE}`, `${EDITOR} ${COMPUTE}`, `${OWNER} ${AGENT}`];

describe("Google's own grants", () => {
  test('are kept, counted, and listed under -v', async () => {
    const cloud = await withGooglesGrants();
    expect(removals(await cloud.plan())).toEqual(NOT_KEPT);
    const [short, long] = [
      await cloud.run(['plan', 'playbook.yaml']),
      await cloud.run(['plan', 'playbook.yaml', '-v']),
    ];
    expect(short.stdout).toContain('2 kept by authoritative steps');
    expect(short.stdout).not.toContain(BO);
    expect(long.stdout).toContain(`${EDITOR} for ${AGENT} on projects/acme-logs`);
  });

  test('go by remove_binding, in the same write', async () => {
    const cloud = await withGooglesGrants();
    cloud.declare([access({ [OWNER]: [ANN] }, 'policy'), removal(EDITOR, AGENT)]);
    await cloud.applied();
    expect(cloud.writes).toHaveLength(1);
    expect(live(cloud)).toEqual([`${BROWSER} ${BO}`, `${OWNER} ${ANN}`]);
  });

  test('are left out by drift and import, which count them', async () => {
    const cloud = await withGooglesGrants();
    cloud.declare([one('ann', OWNER, ANN)]);
    await cloud.converge();
    expect(await findings(cloud, '--grants')).toMatchObject({
      code: 2,
      grants: NOT_KEPT,
      leftOut: [{ count: 1 }, { count: 1 }],
    });
    const { url } = cloud.emulator;
    cloud.writeText(
      '.config/infra/config.yaml',
      'credentials:\n  reader: { type: bearer, token_env: INFRA_TEST_TOKEN }\n',
    );
    const imported = await cloud.run([
      'import',
      '--no-short',
      '--from',
      'projects/acme-logs',
      '--kind',
      'binding',
      '--credential',
      'reader',
      '--endpoint',
      url,
    ]);
    expectExit(imported, 0);
    expect(imported.stdout).toMatch(/Left out.*service agents[\s\S]*roles\/editor for serviceAccount:service-1001/);
    expect(imported.stdout).toMatch(/Left out.*Privileged Access Manager/);
  });
});

describe('an account that is only named like an agent', () => {
  async function withLookalike() {
    const cloud = await emptyProject();
    await byHand(cloud, [
      [EDITOR, LOOKALIKE],
      [EDITOR, EVE],
    ]);
    return cloud;
  }

  test('blocks the step and its dependants, and is a finding', async () => {
    const cloud = await withLookalike();
    cloud.declare([access({ [EDITOR]: [ANN] }), { ...one('later', BROWSER, BO), depends_on: ['access'] }]);
    const applied = await cloud.converge();
    expectExit(applied, 5);
    expect(applied.report.steps.map(({ diagnostics }) => codesOf(diagnostics))).toEqual([
      ['UNKNOWN_AGENT'],
      ['BLOCKED'],
    ]);
    expect(cloud.writes).toEqual([]);
    expect((await findings(cloud)).grants).toContain(`${EDITOR} ${LOOKALIKE}`);
  });

  test.each([
    ['declared', one('it', EDITOR, LOOKALIKE), [`${EDITOR} ${LOOKALIKE}`]],
    ['named in remove_binding', removal(EDITOR, LOOKALIKE), []],
  ])('blocks nothing once it is %s', async (_, step, left) => {
    const cloud = await withLookalike();
    cloud.declare([access({ [EDITOR]: [] }), step]);
    await cloud.applied();
    expect(live(cloud)).toEqual(left);
  });

  test('blocks no step that does not cover its role', async () => {
    const cloud = await withLookalike();
    cloud.declare([access({ [BROWSER]: [ANN] })]);
    await cloud.applied();
    expect((await findings(cloud, '--grants')).grants).toContain(`${EDITOR} ${LOOKALIKE}`);
  });
});

describe('a bucket', () => {
  const bucket = google(
    'bucket',
    'storage.buckets.ensure',
    { name: 'acme-audit', project: 'acme-logs', location: 'US' },
    { protect: true },
  );
  const onBucket = google('access', 'iam.bindings.ensure', {
    resource: 'gs://acme-audit',
    authoritative: 'policy',
    members: {},
  });

  test.each([
    ['its step names', [bucket, onBucket]],
    ['a read tells', [onBucket]],
  ])('keeps only the default grants of its own project, which %s', async (_, steps) => {
    const cloud = await emptyProject();
    cloud.declare([bucket]);
    await cloud.converge();
    const [owner, reader] = ['roles/storage.legacyBucketOwner', 'roles/storage.legacyBucketReader'];
    const [own, theirs] = ['acme-logs', 'their-project'].map((id) => cloud.projectOf(id).name.replace('projects/', ''));
    await setBucketPolicy(cloud, 'acme-audit', [
      [owner, 'projectOwner:acme-logs'],
      [reader, `projectViewer:${own}`],
      [owner, 'projectViewer:acme-logs'],
      [owner, 'projectOwner:their-project'],
      [reader, `projectViewer:${theirs}`],
    ]);
    cloud.declare(steps, { prune: false });
    expect(removals(await cloud.plan())).toEqual([
      `${owner} projectOwner:their-project`,
      `${owner} projectViewer:acme-logs`,
      `${reader} projectViewer:${theirs}`,
    ]);
    await cloud.applied();
    expect(removals(await cloud.plan())).toEqual([]);
  });

  test('is not for an ephemeral stack that has adopted it', async () => {
    const cloud = await emptyProject();
    cloud.writeText('infra.yaml', 'playbooks: [playbook.yaml]\nstacks:\n  pr-1: { ephemeral: true }\n');
    await cloud.outOfBand('POST', '/storage/v1/b?project=acme-logs', { name: 'acme-audit' }, 'storage');
    await setBucketPolicy(cloud, 'acme-audit', [['roles/storage.objectViewer', EVE]]);
    const adopted = google('bucket', 'storage.buckets.ensure', {
      name: 'acme-audit',
      project: 'acme-logs',
      location: 'US',
    });
    cloud.write({ steps: [adopted] });
    const adopt = ['adopt', 'playbook.yaml', '--stack', 'pr-1', '--format', 'json'];
    expectExit(await cloud.run([...adopt, '--confirm', JSON.parse((await cloud.run(adopt)).stdout).digest]), 0);
    cloud.write({ steps: [adopted, onBucket] });
    expect(removals(await cloud.plan('--stack', 'pr-1'))).toEqual([]);
  });

  test('is for an ephemeral stack only if that stack created it', async () => {
    const cloud = await emptyProject();
    cloud.writeText('infra.yaml', 'playbooks: [playbook.yaml]\nstacks:\n  pr-1: { ephemeral: true }\n');
    const own = google('bucket', 'storage.buckets.ensure', {
      name: 'acme-audit',
      project: 'acme-logs',
      location: 'US',
    });
    cloud.write({ steps: [own, onBucket] });
    await cloud.applied('--stack', 'pr-1');
    await setBucketPolicy(cloud, 'acme-audit', [['roles/storage.objectViewer', EVE]]);
    cloud.write({ steps: [own, onBucket, access({ [BROWSER]: [ANN] }, 'roles', {}, 'of_project')] });
    const planned = await cloud.plan('--stack', 'pr-1');
    expect(removals(planned)).toEqual([`roles/storage.objectViewer ${EVE}`]);
    expect(codesOf(stepAt(planned.plan, `of_project[${BROWSER}][${ANN}]`).diagnostics)).toEqual(['NOT_OURS']);
  });
});
