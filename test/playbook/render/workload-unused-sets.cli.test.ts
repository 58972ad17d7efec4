import { expect, test } from 'vitest';
import { openStacks, topic } from '../../support/cloud/stacks.ts';
import { openPlainFolder, queue } from '../../support/scenes/everyday.ts';

const REFUSED = { code: 3, output: expect.stringMatching(/error\[UNUSED_VARIABLE\].*workload\.nmae/) };
const NAMED = [[topic('{{ workload.name }}')], { workload: { name: 'orders' } }] as const;

test.each(['plan', 'exec', 'destroy', 'validate', 'drift', 'orphans', 'graph'])(
  '%s refuses a --set that no playbook has or reads, and sends nothing',
  async (verb) => {
    const folder = await openPlainFolder();
    folder.writeWorkflow(...NAMED);
    const ended = await folder.runFlat(`${verb} app.yaml --stack prod --set workload.nmae=mails`);
    expect([ended, folder.cloud.requests]).toEqual([REFUSED, []]);
    expect(ended.output).toContain('did you mean "name"');
  },
);

test('one playbook of the run is enough, and a key of a file only warns', async () => {
  const folder = await openPlainFolder();
  folder.writeWorkflow([topic("{{ workload.name | default('orders') }}")]);
  folder.writeWorkflow([queue('mails')], {}, 'other.yaml');
  await folder.confirmFlat('apply other.yaml app.yaml --stack prod --set name=refunds');
  expect((await folder.runFlat('orphans other.yaml app.yaml --stack prod --set name=refunds')).code).toBe(0);
  folder.cloud.writeText('more.yaml', 'nmae: a\n');
  const warned = { code: 0, output: expect.stringContaining('warning[UNUSED_VARIABLE]') };
  expect(await folder.runFlat('validate app.yaml --stack prod --workload more.yaml')).toEqual(warned);
});

test('a --set of the last apply stops no report once its variable has gone, but a typed one does', async () => {
  const folder = await openPlainFolder();
  folder.writeWorkflow(...NAMED);
  await folder.confirmFlat('apply app.yaml --stack prod --set name=mails');
  folder.writeWorkflow([topic('mails')]);
  for (const line of ['drift', 'orphans', 'graph']) {
    expect((await folder.runFlat(line)).code, line).toBe(0);
    expect(await folder.runFlat(`${line} --set nmae=a`), line).toEqual(REFUSED);
  }
  // This one is for the new playbook. The last applied one only lends its auth.
  expect((await folder.runFlat('import projects/acme-dev/topics/mails --stack prod --set kind=mails')).code).toBe(0);
});

test('validate of all stacks refuses only a --set that none of them takes', async () => {
  const stacks = await openStacks();
  stacks.cloud.writeText('infra.yaml', 'stacks: { app: { playbooks: [app.yaml] }, net: { playbooks: [net.yaml] } }\n');
  stacks.writeWorkflow(...NAMED);
  stacks.writeWorkflow([queue('mails')], {}, 'net.yaml');
  expect((await stacks.runFlat('validate --set name=a')).code).toBe(0);
  expect(await stacks.runFlat('validate --set nmae=a')).toEqual(REFUSED);
});
