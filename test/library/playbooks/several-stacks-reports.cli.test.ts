import { expect, onTestFinished, test, vi } from 'vitest';
import { JsonlLog } from '../../../src/eventlog/file/jsonl-file.ts';
import { ended } from '../../support/ci/pull.ts';
import { FOLDER, OUTPUTS, openOrganisation, PROJECT, topic } from '../../support/scenes/several-stacks.ts';

const short = ({ stack, urn }: { stack: string; urn: string }) => `${stack} ${urn.replace(/.*[/:]/, '')}`;

test('drift checks each selected stack against its own playbooks', async () => {
  const stacks = await openOrganisation();
  await stacks.confirm('apply --all');
  expect(await stacks.run('drift --all')).toMatchObject(ended(0, 'dev: 2 in sync org: 1 in sync prod: 2 in sync'));
  await stacks.cloud.outOfBand('DELETE', '/v1/projects/acme-prod/topics/events');
  expect(await stacks.json('drift --all')).toMatchObject({
    stack: null,
    stacks: ['dev', 'org', 'prod'],
    summary: { in_sync: 4, missing: 1 },
  });
  expect(await stacks.run('drift --all')).toMatchObject(ended(2, 'prod: 1 in sync, 1 missing'));
  expect(await stacks.run('drift --stacks org,dev')).toMatchObject({ code: 0 });
  expect((await stacks.json('drift --all --target dev:events')).resources.map(short)).toEqual(['dev events']);
  expect(await stacks.run('drift --all --target events')).toMatchObject(ended(3, 'UNKNOWN_STEP'));
});

test('orphans lists those of each stack', async () => {
  const stacks = await openOrganisation([PROJECT, topic('events'), topic('old')]);
  await stacks.confirm('apply --all');
  expect(await stacks.run('orphans --all')).toMatchObject(ended(0, 'No orphans'));
  stacks.write([PROJECT, topic('events')]);
  expect((await stacks.json('orphans --all')).orphans.map(short)).toEqual(['dev old', 'prod old']);
  expect(await stacks.run('orphans --all --unmanaged')).toMatchObject(
    ended(2, 'dev: 1 orphan org: 0 orphans prod: 1 orphan'),
  );
  expect(await stacks.run('orphans --all --plan-destroy x.yaml')).toMatchObject(ended(3, 'one stack at a time'));
});

test('a report of unmanaged resources does not end in a count of no orphans', async () => {
  const stacks = await openOrganisation();
  await stacks.confirm('apply --all');
  await stacks.cloud.outOfBand('PUT', '/v1/projects/acme-prod/topics/by-hand', {});
  const { output } = await stacks.run('orphans --all --unmanaged');
  expect(output).toContain('by-hand');
  expect(output).not.toContain('0 orphans');
});

test('orphans needs no published output for a stack that owns nothing', async () => {
  const looped = topic(
    'each',
    '{{ iter.one }}',
    {},
    { loop: { in: ['{{ needs.org.outputs.team }}'], iterator: 'one' } },
  );
  const below = {
    ...FOLDER,
    input: { display_name: 'of {{ infra.stack }}', parent: '{{ needs.org.outputs.folder }}' },
  };
  const stacks = await openOrganisation([PROJECT, looped, below]);
  expect(await stacks.run('orphans --all')).toMatchObject({ code: 0 });
  await stacks.confirm('apply --all');
  await stacks.confirm('destroy --all');
  expect(await stacks.run('orphans --all --unmanaged')).toMatchObject(ended(0, 'dev: 0 orphans'));
});

test('orphans does not guess at a stack that owns resources and lacks an output', async () => {
  const stacks = await openOrganisation();
  await stacks.confirm('apply --all');
  stacks.write([FOLDER], { outputs: { ...OUTPUTS.outputs, later: 'events' } }, 'org.yaml');
  stacks.write([PROJECT, topic('events', '{{ needs.org.outputs.later }}')]);
  expect(await stacks.run('orphans --all')).toMatchObject(ended(3, 'OUTPUT_NOT_PUBLISHED'));
});

test('graph draws the stacks and their needs, before any is applied', async () => {
  const stacks = await openOrganisation();
  expect(await stacks.run('graph --all')).toMatchObject(ended(0, 'n_org -> n_dev; n_org -> n_prod;'));
  expect(await stacks.run('graph --all --format mermaid')).toMatchObject(ended(0, 'n_org --> n_dev'));
  expect((await stacks.json('graph --all')).stacks).toContainEqual({
    stack: 'dev',
    needs: ['org'],
    playbooks: ['app.yaml'],
  });
  expect(stacks.cloud.requests).toEqual([]);
});

test.each(['drift', 'orphans', 'destroy', 'graph'])('%s --all refuses the flags of one stack', async (verb) => {
  const stacks = await openOrganisation();
  for (const flag of ['--stack dev', '--set a=1', '--workload envs/dev.yaml'])
    expect(await stacks.run(`${verb} --all ${flag}`)).toMatchObject(ended(3, "can't be used with --all"));
});

test('a plan folds the log once, although it plans the outputs of a needed stack ahead', async () => {
  const stacks = await openOrganisation();
  await stacks.confirm('apply --all');
  const read = vi.spyOn(JsonlLog.prototype, 'read');
  onTestFinished(() => read.mockRestore());
  expect(await stacks.run('plan --all --detailed-exitcode')).toMatchObject({ code: 0 });
  expect(read).toHaveBeenCalledTimes(1);
});

test('completion offers the lasting stacks, and addresses with their stack', async () => {
  const { cloud } = await openOrganisation();
  const offered = async (line: string) => (await cloud.run(['completion', 'bash', '--', ...line.split(' ')])).stdout;
  expect(await offered('plan --stacks org,')).toMatch(/^org,dev\b.*\norg,prod\b/m);
  expect(await offered('plan --stacks org,prod --target ')).toMatch(/org:folder.*prod:events/s);
});

test('a plan that is not stored whole names the flag that confirms it', async () => {
  const stacks = await openOrganisation([topic('events')]);
  stacks.cloud.writeText('envs/dev.yaml', 'project: acme-dev\ndb_password: correct-horse-battery\n');
  for (const [line, next] of [
    ['plan --all', 'apply --all'],
    ['destroy --stacks org,dev', 'destroy --stacks org,dev'],
  ]) {
    const { digest } = await stacks.json(line ?? '');
    expect((await stacks.run(`apply --confirm ${digest}`)).output).toContain(`infra ${next} --confirm ${digest}`);
    expect(stacks.cloud.readText(`.infra/plans/${digest}.json`)).not.toContain('correct-horse');
  }
});
