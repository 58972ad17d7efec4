import { describe, expect, test } from 'vitest';
import { type Cloud, codesOf, expectExit, stepAt } from '../../../support/cloud/google.ts';
import { confirmed, driftDocument, owned } from '../../../support/cloud/ownership.ts';
import { google } from '../../../support/cloud/playbooks.ts';
import { openProject } from '../../../support/cloud/resources.ts';
import { rewinding } from '../../../support/cloud/shared-set-up.ts';
import { ANN, access, BO, byHand, EDITOR, live, OWNER, one, removal } from '../../../support/scenes/authority.ts';

const JO = 'user:jo@acme.example';
const JOANNA = 'user:joanna.lee@acme.example';
const ROBERT = 'user:robert@acme.example';

const withAliases = rewinding(async () => {
  const cloud = await openProject();
  const addressAliases = ['jo@acme.example=joanna.lee@acme.example', 'bo@acme.example=robert@acme.example'];
  await cloud.outOfBand('POST', '/_emulator/knobs', { addressAliases });
  return cloud;
});

const other = google('topic', 'pubsub.topics.ensure', { name: 'projects/acme-logs/topics/orders' });

async function applyAccess(cloud: Cloud, steps: Parameters<Cloud['declare']>[0], ...flags: readonly string[]) {
  cloud.declare(steps);
  const ended = await cloud.converge(...flags);
  expectExit(ended, 0);
  return ended.report;
}

const expectClean = async (cloud: Cloud) => expectExit(await cloud.plan('--detailed-exitcode', '--prune'), 0);

describe('the deleted form of a member', () => {
  const ACCOUNT = '/v1/projects/acme-logs/serviceAccounts';
  const EMAIL = 'partner@acme-logs.iam.gserviceaccount.com';
  const PARTNER = `serviceAccount:${EMAIL}`;

  test.each([
    ['a prune', [other], ['--prune']],
    ['a delete step', [removal(OWNER, PARTNER)], []],
    ['an authoritative step', [access({ [OWNER]: [] })], []],
    ['a destroy', null, []],
  ])('goes with its grant by %s, as the plan shows', async (_, steps, flags) => {
    const cloud = await withAliases();
    await cloud.outOfBand('POST', ACCOUNT, { accountId: 'partner' }, 'iam');
    await applyAccess(cloud, [one('partner', OWNER, PARTNER)]);
    await byHand(cloud, [[EDITOR, PARTNER]]);
    await cloud.outOfBand('DELETE', `${ACCOUNT}/${EMAIL}`, undefined, 'iam');
    if (steps !== null) cloud.declare(steps);
    expect((await cloud.run([steps === null ? 'destroy' : 'plan', 'playbook.yaml', ...flags])).stdout).toContain(
      `deleted:${PARTNER}`,
    );
    expectExit(
      steps === null ? (await confirmed(cloud, 'destroy', 'playbook.yaml')).done : await cloud.converge(...flags),
      0,
    );
    expect(live(cloud)).toEqual([expect.stringContaining(`${EDITOR} deleted:`)]);
    expect(JSON.stringify((await owned(cloud)).document)).not.toContain(EMAIL);
  });
});

describe('an alias', () => {
  test('is reported with its stored address, and that grant is owned', async () => {
    const cloud = await withAliases();
    const { diagnostics } = stepAt(await applyAccess(cloud, [one('jo', EDITOR, JO)]), 'jo');
    expect(diagnostics).toMatchObject([{ code: 'MEMBER_ALIAS', detail: expect.stringContaining(JOANNA) }]);
    expect(cloud.writes).toHaveLength(1);
    await expectClean(cloud);
    expectExit(await driftDocument(cloud, '--grants', 'playbook.yaml'), 0);
    cloud.declare([other]);
    expect(codesOf((await cloud.plan('--prune')).plan.steps.flatMap((step) => step.diagnostics))).toEqual([
      'MEMBER_FORMS_GO',
    ]);
    await applyAccess(cloud, [other], '--prune');
    expect(live(cloud)).toEqual([]);
  });

  test('only finds a grant that the stored address had, which then outlasts the stack', async () => {
    const cloud = await withAliases();
    await byHand(cloud, [[EDITOR, JOANNA]]);
    expect(JSON.stringify(await applyAccess(cloud, [one('jo', EDITOR, JO)]))).toContain(JOANNA);
    await expectClean(cloud);
    await confirmed(cloud, 'destroy', 'playbook.yaml');
    expect(live(cloud)).toEqual([`${EDITOR} ${JOANNA}`]);
  });

  test("claims no address if several members had the role, and so removes nobody's grant", async () => {
    const cloud = await withAliases();
    await byHand(
      cloud,
      [ANN, JOANNA].map((member) => [EDITOR, member] as const),
    );
    expect(JSON.stringify(await applyAccess(cloud, [one('jo', EDITOR, JO)]))).toContain(`one of ${ANN}`);
    await confirmed(cloud, 'destroy', 'playbook.yaml', '--include-found');
    expect(live(cloud)).toHaveLength(2);
  });

  test('hands its grant over to a step that names the stored address', async () => {
    const cloud = await withAliases();
    await applyAccess(cloud, [one('jo', EDITOR, JO)]);
    cloud.resetRequests();
    await applyAccess(cloud, [one('jo', EDITOR, JOANNA)], '--prune');
    expect(cloud.writes).toEqual([]);
    await expectClean(cloud);
    expectExit((await confirmed(cloud, 'destroy', 'playbook.yaml')).done, 0);
    expect(live(cloud)).toEqual([]);
  });

  test('may stand beside its stored address, which keeps the grant when the alias goes', async () => {
    const cloud = await withAliases();
    await applyAccess(cloud, [one('joanna', EDITOR, JOANNA)]);
    await applyAccess(cloud, [one('joanna', EDITOR, JOANNA), one('jo', EDITOR, JO)]);
    await expectClean(cloud);
    await applyAccess(cloud, [one('joanna', EDITOR, JOANNA)], '--prune', '--include-found');
    expect(live(cloud)).toEqual([`${EDITOR} ${JOANNA}`]);
  });

  test('is told from another in the same write, and an authoritative step allows its stored address', async () => {
    const cloud = await withAliases();
    await applyAccess(cloud, [access({ [EDITOR]: [JO, BO, ANN] })]);
    expect(live(cloud)).toEqual([ANN, JOANNA, ROBERT].map((member) => `${EDITOR} ${member}`));
    await expectClean(cloud);
    await applyAccess(cloud, [access({ [EDITOR]: [BO, ANN] })]);
    expect(live(cloud)).toEqual([ANN, ROBERT].map((member) => `${EDITOR} ${member}`));
    await expectClean(cloud);
  });

  test('undoes the removal of its stored address, and says so', async () => {
    const cloud = await withAliases();
    await byHand(cloud, [[EDITOR, JOANNA]]);
    cloud.declare([access({ [EDITOR]: [JO] })]);
    const { report } = await cloud.converge();
    expect(report.steps.map(({ outcome, diagnostics }) => [outcome, ...codesOf(diagnostics)])).toEqual([
      ['noop', 'MEMBER_ALIAS'],
      ['failed', 'MEMBER_ALIAS'],
    ]);
    await expectClean(cloud);
  });
});
