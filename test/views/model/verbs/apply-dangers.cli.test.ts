import { expect, it } from 'vitest';
import type { DangerLine } from '../../../../src/views/model/danger-kinds.ts';
import { withPlannedDangersCounted } from '../../../../src/views/model/verbs/apply.ts';
import { view } from '../../../../src/views/model/view.ts';
import { google } from '../../../support/cloud/playbooks.ts';
import { openProjectWith, PROJECT } from '../../../support/cloud/resources.ts';

const topic = (id: string) => google(id, 'pubsub.topics.ensure', { name: `${PROJECT}/topics/${id}` });

/** The output of an apply that prunes two topics. */
async function pruned(flags: readonly string[], refused?: string) {
  const cloud = await openProjectWith(['one', 'two', 'kept'].map(topic));
  cloud.declare([topic('kept')]);
  const digest = await cloud.digestOf('apply playbook.yaml --prune');
  const action = { kind: 'respond', status: 400, body: { error: { code: 400, message: 'No.' } } } as const;
  if (refused) cloud.emulator.addFault({ method: 'DELETE', path: `/v1/${PROJECT}/topics/${refused}`, action });
  return { cloud, ...(await cloud.run(['apply', 'playbook.yaml', '--prune', '--confirm', digest, ...flags])) };
}

it("counts the plan's dangers after a successful --confirm, and lists them in a file", async () => {
  const { cloud, stdout } = await pruned(['--out', 'human=result.txt']);
  expect(stdout).toContain('As planned: deletions (2).');
  expect(stdout).not.toContain('Deletions (');
  expect(cloud.readText('result.txt')).toContain('Deletions (2)');
});

it('lists them with -v, and after a failure', async () => {
  expect((await pruned(['-v'])).stdout).toContain('Deletions (2)');
  expect((await pruned([], 'two')).stdout).toContain('Deletions (1)');
});

it('lists a danger that the plan could not show', () => {
  const line = (kind: DangerLine['kind']): DangerLine => ({ kind, name: 'it', text: kind, parts: [], source: null });
  const report = view({
    dangers: [line('public-access'), line('role-gained')],
    plannedDangers: () => [line('role-gained')],
  });
  expect(withPlannedDangersCounted(report)).toMatchObject({
    dangers: [{ kind: 'public-access' }],
    closing: ['As planned: roles gained (1).'],
  });
});
