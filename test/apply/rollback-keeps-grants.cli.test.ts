import { expect, it } from 'vitest';
import { FOLDER, outcomes } from '../support/cloud/yandex.ts';
import { declareWorkflow, ensure, NET, openConverged, SUB } from '../support/scenes/yandex.ts';

const grant = (role: string, subject = 'userAccount:ajeanna0000000000000') =>
  ensure(role, 'iam.grant', {
    name: undefined,
    role,
    folder_id: FOLDER,
    subject,
  });

it('a rollback keeps the new role of a member who has lost the old one', async () => {
  const cloud = await openConverged([grant('editor'), NET, SUB]);
  declareWorkflow(cloud, [grant('viewer')]);
  cloud.fake.addFaults({ match: 'vpc subnet delete', action: { kind: 'fail', failure: 'unknown_flag' } });
  const { plan } = await cloud.plan('--prune');
  const ends = outcomes(await cloud.apply(plan.digest, '--prune'));
  expect(Object.values(ends)).toContain('deleted');
  expect(ends).toMatchObject({ viewer: 'changed' });
});

it.each(['before', 'after'] as const)(
  'recover --rollback keeps the new role if yc dies %s the revocation',
  async (when) => {
    const cloud = await openConverged([grant('editor')]);
    declareWorkflow(cloud, [grant('viewer'), grant('auditor', 'userAccount:ajeboris000000000000')]);
    const match = 'resource-manager folder remove-access-binding';
    cloud.fake.addFaults({ match, action: { kind: 'exit', when } });
    const { plan } = await cloud.plan('--prune');
    await cloud.apply(plan.digest, '--prune');
    cloud.fake.clearFaults();
    const { document } = await cloud.recover('--rollback');
    expect(document.rolled_back.map(({ address }) => address)).toEqual(['auditor']);
    expect(document.unresolved.map(({ address }) => address)).toContain('viewer');
  },
);

it("the hint for a step's edited role leads to a plan that grants before it revokes", async () => {
  const cloud = await openConverged([grant('editor')]);
  const edited = grant('viewer');
  declareWorkflow(cloud, [{ ...edited, step: 'editor' }]);
  expect((await cloud.plan()).plan.steps[0]?.diagnostics[0]?.hint).toContain('another logical_id');
  declareWorkflow(cloud, [{ step: 'editor', tool: { ...Object(edited['tool']), logical_id: 'viewer' } }]);
  const match = 'resource-manager folder add-access-binding';
  cloud.fake.addFaults({ match, action: { kind: 'fail', failure: 'unknown_flag' } });
  const { plan } = await cloud.plan('--prune');
  expect(plan.summary).toMatchObject({ create: 1, delete: 1 });
  expect(Object.values(outcomes(await cloud.apply(plan.digest, '--prune')))).toEqual(['failed', 'blocked']);
});
