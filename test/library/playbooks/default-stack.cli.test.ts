import { expect, test } from 'vitest';
import { openStacks, STACKS, topic } from '../../support/cloud/stacks.ts';

async function devAndProd() {
  const stacks = await openStacks();
  stacks.cloud.writeText('infra.yaml', `${STACKS}stack: dev\n`);
  stacks.writeWorkflow([topic('events-{{ infra.stack }}')]);
  await stacks.cloud.confirm('apply --all');
  return stacks.cloud;
}

test('the commands that drift prints lead to each stack that has drifted', async () => {
  const cloud = await devAndProd();
  const edit = (stack: string) =>
    cloud.outOfBand(
      'PATCH',
      `/v1/projects/acme-dev/topics/events-${stack}`,
      { topic: { labels: { of: 'hand' } }, updateMask: 'labels' },
      'pubsub',
    );
  const commands = async (...flags: string[]) => {
    const { stdout } = await cloud.run(['drift', ...flags]);
    expect(stdout).not.toMatch(/undo leaves|No step enforces/);
    return stdout.match(/(?<=^ +infra ).*/gm);
  };
  const undoProd = 'plan --stack prod';
  await edit('prod');
  expect(await commands()).toEqual([undoProd, 'adopt --stack prod --write']);
  expect(await commands('--all')).toEqual(['plan --all', 'adopt --stack prod --write']);
  const [undo = ''] = (await commands('--target', 'topic')) ?? [];
  expect((await cloud.json(undo)).summary.update).toBe(1);
  await edit('dev');
  expect(await commands()).toEqual(['plan', undoProd, 'adopt --write', 'adopt --stack prod --write']);
});

test("a step's name means the step of the default stack", async () => {
  const cloud = await devAndProd();
  for (const verb of ['show', 'why', 'forget']) {
    const named = async (line: string) => [...new Set(JSON.stringify(await cloud.json(line)).match(/events-\w+/g))];
    expect(await named(`${verb} topic`), verb).toEqual(['events-dev']);
    expect(await named(`${verb} topic --stack prod`), verb).toEqual(['events-prod']);
  }
  expect((await cloud.run(['forget', 'topic'])).stdout).toContain('--stack dev --confirm');
});
