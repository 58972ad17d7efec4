import { expect, it } from 'vitest';
import { ORG } from '../../support/cloud/google.ts';
import { google, grant } from '../../support/cloud/playbooks.ts';
import { openProjectWith, PROJECT } from '../../support/cloud/resources.ts';

const topic = (step: string, id = step) => google(step, 'pubsub.topics.ensure', { name: `${PROJECT}/topics/${id}` });
const STEPS = [
  topic('orders'),
  grant('agency', { organization: ORG, role: 'roles/viewer', member: 'group:agency@acme.example' }),
];
const skipped = [...STEPS, topic('never')].map((step) => ({ ...step, when: '{{ false }}' }));

it('names the owned resources of skipped steps, and warns of a grant', async () => {
  const cloud = await openProjectWith(STEPS);
  const found = async (...flags: string[]) =>
    (await cloud.plan(...flags)).plan.diagnostics.filter(({ code }) => code === 'SKIPPED_BUT_OWNED');
  cloud.declare([...skipped, topic('other')]);
  expect(await found()).toMatchObject([
    {
      address: 'agency',
      severity: 'warning',
      detail: expect.stringMatching(/agency@.*same condition under `enabled`/),
    },
    {
      address: 'orders',
      severity: 'note',
      detail: expect.stringMatching(/topics\/orders.*same condition under `enabled`/),
    },
  ]);
  expect(await found('--target', 'other')).toEqual([]);
  for (const format of ['human', 'human --brief', 'markdown', 'html', 'sarif', 'junit', 'github', 'ndjson', 'dot']) {
    const { stdout, stderr } = await cloud.run(['plan', 'playbook.yaml', '--format', ...format.split(' ')]);
    expect(stdout + stderr, format).toMatch(/topics\/orders/);
  }

  cloud.declare([...skipped, topic('instead', 'orders')]);
  expect(await found()).toMatchObject([{ address: 'agency' }]);
});

it('leaves out no resource of a long loop', async () => {
  const ids = [...'abcdefghijkl'].map((letter) => `topic-${letter}`);
  const all = { ...topic('all', '{{ iter.id }}'), loop: { in: ids, iterator: 'id' } };
  const cloud = await openProjectWith([all]);
  cloud.declare([{ ...all, when: '{{ false }}' }, topic('other')]);
  const note = (await cloud.plan()).plan.diagnostics.find(({ code }) => code === 'SKIPPED_BUT_OWNED');
  expect(note?.detail.match(/topic-\w/g)).toEqual(ids);
});
