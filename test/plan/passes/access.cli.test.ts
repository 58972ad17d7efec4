import { expect, test } from 'vitest';
import { codesOf, stepAt } from '../../support/cloud/google.ts';
import { openProject } from '../../support/cloud/resources.ts';
import { ANN, BO, BROWSER, byHand, EDITOR, OWNER, one, removal } from '../../support/scenes/authority.ts';

test('a lockout blocks its step in the stream too, although that step was planned before the review', async () => {
  const cloud = await openProject();
  await byHand(cloud, [[OWNER, BO]]);
  const last = removal(OWNER, BO);
  cloud.declare([last]);
  expect(codesOf(stepAt((await cloud.plan()).plan, last.step).diagnostics)).toEqual(['SELF_LOCKOUT']);
  const { stdout } = await cloud.run(['plan', 'playbook.yaml', '--format', 'ndjson']);
  const steps = stdout.split('\n').filter((line) => line.includes('"step_planned"'));
  expect(steps.map((line) => JSON.parse(line).step.change)).toEqual(['blocked']);
});

test("a held gain holds its member's revocation, and nobody else's", async () => {
  const cloud = await openProject();
  cloud.declare([one('ann', EDITOR, ANN), one('bo', EDITOR, BO)]);
  await cloud.applied();
  const gain = one('gain', BROWSER, ANN);
  cloud.declare([{ ...gain, tool: { ...Object(gain['tool']), dry_run: true } }]);
  const { plan } = await cloud.plan('--prune');
  const isHeld = (member: string) => plan.steps.find(({ address }) => address.endsWith(member))?.held !== null;
  expect([isHeld(ANN), isHeld(BO)]).toEqual([true, false]);
});
