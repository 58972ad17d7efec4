import { expect, test } from 'vitest';
import { codesOf } from '../../support/cloud/google.ts';
import { rewinding } from '../../support/cloud/shared-set-up.ts';
import { openStacks, STACKS, Stacks, topic } from '../../support/cloud/stacks.ts';
import { openYcCloudInside } from '../../support/cloud/yandex.ts';

const WARNING = 'WORKLOAD_OF_OTHER_STACK';

const applied = rewinding(async () => {
  const stacks = await openStacks();
  stacks.cloud.writeText('infra.yaml', `stack: dev\n${STACKS}`);
  stacks.writeWorkflow([topic('of-{{ infra.stack }}')]);
  await stacks.confirmFlat('apply --all');
  return stacks.cloud;
});

test('orphans without a stack keeps to the default one, and names the others', async () => {
  const stacks = new Stacks(await applied());
  stacks.writeWorkflow([topic('of-{{ infra.stack }}', { enabled: "{{ infra.stack == 'dev' }}" })]);
  for (const line of ['orphans', 'orphans app.yaml']) {
    const { code, output } = await stacks.runFlat(line);
    expect([code, output]).toEqual([0, expect.stringContaining('Not checked: prod (--all)')]);
  }
  expect(await stacks.cloud.report('orphans --all')).toMatchObject({ code: 2, not_checked: [] });
  for (const line of ['orphans --stack dev', 'orphans --stacks dev'])
    expect(await stacks.cloud.report(line)).toMatchObject({ code: 0, not_checked: [] });
});

test("a plan ends with a warning if --workload gives it another stack's file", async () => {
  const stacks = new Stacks(await applied());
  const { code, output } = await stacks.runFlat('plan app.yaml --workload ./envs/../envs/prod.yaml --set project=x');
  expect([code, output]).toEqual([0, expect.stringMatching(/assigns \S+ to stack "prod", but .* to stack "dev"/)]);
  const ofDev = await stacks.runFlat('plan --stack prod --workload envs/dev.yaml');
  expect(ofDev.output).toContain('to stacks "dev" and "pr-*", but');
});

test("a stack's own file, and one that no stack has, get no warning", async () => {
  const cloud = await applied();
  cloud.writeText('more.yaml', 'size: 2\n');
  const lines = ['--workload envs/dev.yaml', '--stack pr-7 --workload envs/dev.yaml', '--workload more.yaml'];
  for (const flags of lines) expect(codesOf((await cloud.json(`plan ${flags}`)).diagnostics)).not.toContain(WARNING);
});

test("an environment's file is that of its stacks", async () => {
  const cloud = await applied();
  cloud.writeText('envs/live.yaml', 'size: 2\n');
  const environments =
    'environments:\n  live: { stacks: [prod], workload: [envs/live.yaml] }\n  test: { stacks: [dev] }\n';
  cloud.writeText('infra.yaml', `stack: dev\n${STACKS}${environments}`);
  const codes = async (flags: string) => codesOf((await cloud.json(`plan ${flags}`)).diagnostics);
  expect(await codes('--workload envs/live.yaml')).toContain(WARNING);
  expect(await codes('--stack prod --workload envs/live.yaml')).not.toContain(WARNING);
});

test('on Yandex Cloud, both name the other stack too', async () => {
  const cloud = await openYcCloudInside();
  const { stack } = (await cloud.applied()).steps[0] ?? {};
  cloud.writeText('other.yaml', 'size: 2\n');
  const stacks = `{ ${stack}: {}, other: { workload: [other.yaml] } }`;
  cloud.writeText('infra.yaml', `stack: ${stack}\nplaybooks: [playbook.yaml]\nstacks: ${stacks}\n`);
  expect((await cloud.json('orphans')).not_checked).toMatchObject([{ reason: 'other_stacks', count: 1 }]);
  expect(codesOf((await cloud.json('plan --workload other.yaml')).diagnostics)).toContain(WARNING);
});
