// A step whose resource is identified by a read step, which must wait for a write of the same plan.
import { expect, test } from 'vitest';
import { ORG } from '../../support/cloud/google.ts';
import { openStacks } from '../../support/cloud/stacks.ts';
import { changes, FOLDER, OUTPUTS } from '../../support/scenes/several-stacks.ts';

const LIST = { step: 'top', action: 'google.cloudresourcemanager.folders.list', input: { parent: ORG } };
const TEAMS = "(steps.top.resource.folders | selectattr('displayName', 'eq', 'teams') | first).name";
const GRANT = {
  step: 'grant',
  action: 'google.cloudresourcemanager.folders.iam.ensure_binding',
  input: { folder: `{{ ${TEAMS} }}`, role: 'roles/viewer', member: 'group:ops@acme.example' },
};
const NAMED = {
  step: 'topic',
  action: 'google.pubsub.topics.ensure',
  input: { name: `projects/acme-dev/topics/of-{{ ${TEAMS} | replace('folders/', '') }}` },
};
const PLAIN = { ...NAMED, input: { name: 'projects/acme-dev/topics/{{ infra.stack }}' } };

/** Each stack has the playbook of its name. */
async function open(needs: Readonly<Record<string, readonly string[]>>) {
  const stacks = await openStacks();
  const entries = Object.entries(needs).map(([name, list]) => [name, { playbooks: [`${name}.yaml`], needs: list }]);
  stacks.cloud.writeText('infra.yaml', JSON.stringify({ stacks: Object.fromEntries(entries) }));
  return stacks;
}

test.each([
  ["a grant's folder", ['org'], OUTPUTS, GRANT],
  ['a name', ['org'], {}, NAMED],
  ['a name, without needs', [], {}, NAMED],
])("a read of another stack's new resource that decides %s defers the stack", async (_, app, outputs, step) => {
  const stacks = await open({ app, org: [], web: ['app'] });
  stacks.writeWorkflow([FOLDER], outputs, 'org.yaml');
  stacks.writeWorkflow([LIST, step]);
  stacks.writeWorkflow([PLAIN], {}, 'web.yaml');
  const plan = await stacks.cloud.json('plan --all');
  expect(changes(plan)).toEqual({ 'org:folder': 'create' });
  expect(plan.deferred).toEqual([
    { stack: 'app', reason: expect.stringContaining('only after the apply of org.') },
    { stack: 'web', reason: 'It needs the stack app, which is deferred.' },
  ]);
  for (const selection of ['', '--all '])
    expect(await stacks.runFlat(`apply ${selection}--confirm ${plan.digest}`)).toMatchObject({ code: 2 });
  expect(stacks.cloud.writes).toHaveLength(1);
  await stacks.confirmFlat('apply --all');
  expect(await stacks.runFlat('plan --all --detailed-exitcode')).toMatchObject({ code: 0 });
});

test('a read whose input is an unknown output defers the stack too', async () => {
  const stacks = await open({ org: [], app: ['org'] });
  stacks.writeWorkflow([FOLDER], OUTPUTS, 'org.yaml');
  const read = { ...LIST, input: { parent: '{{ needs.org.outputs.folder }}' } };
  stacks.writeWorkflow([read, GRANT]);
  expect(await stacks.cloud.json('plan --all')).toMatchObject({ deferred: [{ stack: 'app' }] });
});

test("a read that waits only for its own stack blocks the step, because no other stack's apply would help", async () => {
  const stacks = await open({ org: [], app: ['org'] });
  stacks.writeWorkflow([FOLDER], OUTPUTS, 'org.yaml');
  await stacks.confirmFlat('apply --stack org');
  const parent = '{{ needs.org.outputs.folder }}';
  stacks.writeWorkflow([{ ...FOLDER, input: { ...FOLDER.input, parent } }, { ...LIST, input: { parent } }, GRANT]);
  const plan = await stacks.cloud.json('plan --all');
  expect([plan.deferred, changes(plan)['app:grant']]).toEqual([[], 'blocked']);
});

test('a stack is not deferred until the apply of a stack that needs it', async () => {
  const stacks = await open({ app: [], org: ['app'] });
  stacks.writeWorkflow([LIST, GRANT]);
  stacks.writeWorkflow([FOLDER], {}, 'org.yaml');
  const plan = await stacks.cloud.json('plan --all');
  expect([plan.deferred, changes(plan)]).toMatchObject([[], { 'app:grant': 'blocked', 'org:folder': 'create' }]);
});
