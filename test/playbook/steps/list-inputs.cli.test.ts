import { describe, expect, test } from 'vitest';
import { ACCOUNT, ORG } from '../../support/cloud/google.ts';
import { enable, google, grant } from '../../support/cloud/playbooks.ts';
import { addressesOf, errorsOf, openPlaybook } from '../../support/scenes/language.ts';

describe('grants', () => {
  const [A, B, R, S] = ['group:a@acme.example', 'group:b@acme.example', 'roles/browser', 'roles/viewer'] as const;
  const on = (input: object) => ({ steps: [grant('g', { organization: ORG, ...input })] });

  test.each([
    [{ roles: R, members: A }, ['g']],
    [{ role: [R, S, R], member: A }, [`g[${R}]`, `g[${S}]`]],
    [{ role: R, members: [A, B, 'group:A@acme.example'] }, [`g[${A}]`, `g[${B}]`]],
    [{ role: { [A]: R, [B]: [] } }, [`g[${R}][${A}]`]],
    [{ roles: [], member: A }, []],
    [{ members: {} }, []],
  ])('%j', async (input, expected) => {
    expect(await addressesOf(on(input))).toEqual(expected);
  });

  test('have one digest, whichever way round the data is', async () => {
    const cloud = await openPlaybook(on({ roles: [R, S], members: [A, B] }));
    const { plan } = await cloud.plan();
    for (const input of [{ roles: { [B]: [S, R], [A]: [R, S] } }, { members: { [R]: [A, B], [S]: [A, B] } }]) {
      cloud.write(on(input));
      expect((await cloud.plan()).plan.digest).toBe(plan.digest);
    }
    expect((await cloud.apply(plan.digest)).report.summary).toMatchObject({ changed: 4 });
    expect(cloud.writes).toHaveLength(1);
  });

  test('take maps on folders, projects and billing accounts', async () => {
    const roles = { [A]: [R] };
    const billing = google('b', 'cloudbilling.billing_accounts.iam.ensure_binding', {
      billing_account: ACCOUNT,
      roles,
    });
    const steps = [billing, grant('f', { folder: 'folders/1', roles }), grant('p', { project_id: 'acme-web', roles })];
    expect(await addressesOf({ steps })).toEqual(['b', 'f', 'p'].map((name) => `${name}[${R}][${A}]`));
  });

  test.each([
    [{ roles: { [A]: [R] }, member: B }, '"member" can\'t be used beside it'],
    [{ roles: { [R]: [A] } }, 'Write "members" in place of "roles"'],
    [{ members: { [A]: [R] } }, 'Write "roles" in place of "members"'],
    [{ role: R, roles: [S], member: A }, 'INPUT_CONFLICT'],
    [{ roles: [[R]], member: A }, 'flatten'],
    [{ roles: { [A]: null } }, 'null where a name is expected'],
    [{ roles: { 'group:{{ workload.x }}': [R] } }, 'not rendered'],
    [{ roles: [R] }, '"member" is missing'],
  ])('refuse %j', async (input, expected) => {
    expect((await errorsOf(on(input))).split('\n')).toEqual([expect.stringContaining(expected)]);
  });

  test('of a skipped step are still declared, and defaults.prune removes the others', async () => {
    const cloud = await openPlaybook(on({ roles: [R, S], member: A }));
    await cloud.applied();
    const skipped = { ...grant('renamed', { organization: ORG, roles: [R], member: A }), when: false };
    cloud.write({ steps: [skipped], defaults: { prune: true } });
    const deleted = (await cloud.plan()).plan.steps.filter(({ change }) => change === 'delete');
    expect(deleted.map(({ urn }) => urn)).toEqual([`google:iam:binding:${ORG}/${S}/${A}`]);
  });
});

test('services count once, and an empty list gives nothing', async () => {
  const [project_id, dns] = ['acme-web', 'dns.googleapis.com'];
  const steps = [enable('a', { project_id, services: [dns, dns] }), enable('b', { project_id, services: [] })];
  expect(await addressesOf({ steps })).toEqual([`a[${dns}]`]);
  expect(await errorsOf({ steps: [enable('a', { project_id, services: [dns], service: dns })] })).toContain('together');
  expect(await errorsOf({ steps: [enable('a', { project_id, services: dns })] })).toContain('must be a list');
});
