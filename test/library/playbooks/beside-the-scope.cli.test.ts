import { expect, test } from 'vitest';
import { codesOf } from '../../support/cloud/google.ts';
import { rewinding } from '../../support/cloud/shared-set-up.ts';
import { openStacks, STACKS, Stacks, topic } from '../../support/cloud/stacks.ts';
import { openYcCloudInside } from '../../support/cloud/yandex.ts';

const WARNING = 'WORKLOAD_OF_OTHER_STACK';

const applied = rewinding(async () => {
  const stacks = await openStacks();
  stacks.cloud.writeText('infra.yaml', `stack: dev\n${STACKS}`);
  stacks.writeWorkflow([topic('of-{{ infra.stack }}')], { workload: { project: 'acme-dev' } });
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

test("a plan or an apply is refused if --workload gives it another stack's file", async () => {
  const stacks = new Stacks(await applied());
  const { code, output } = await stacks.runFlat('plan app.yaml --workload ./envs/../envs/prod.yaml --set project=x');
  const said = /--stack may be missing: infra.yaml assigns \S+ to stack "prod", but .* to stack "dev"/;
  expect([code, output]).toEqual([5, expect.stringMatching(said)]);
  const ofDev = await stacks.runFlat(`apply --stack prod --workload envs/dev.yaml --prune --confirm ${'0'.repeat(64)}`);
  expect([ofDev.code, ofDev.output]).toEqual([5, expect.stringMatching(/may be wrong.* "dev" and "pr-\*", but/)]);
  stacks.cloud.writeText('infra.yaml', STACKS.replace('[envs/prod.yaml]', '[envs/dev.yaml, envs/prod.yaml]'));
  expect((await stacks.runFlat('plan --stack prod --workload envs/dev.yaml --set project=acme-prod')).code).toBe(0);
});

test.each(['plan --stack pr-7', 'destroy --stack dev'])("%s only warns of another stack's file", async (line) => {
  const { diagnostics } = await (await applied()).json(`${line} --workload envs/prod.yaml`);
  expect(codesOf(diagnostics)).toContain(WARNING);
  expect(codesOf(diagnostics)).not.toContain('MIX_UP');
});

test("a stack's own file, and one that no stack has, get no warning", async () => {
  const cloud = await applied();
  cloud.writeText('more.yaml', 'size: 2\n');
  const lines = ['--workload envs/dev.yaml', '--stack pr-7 --workload envs/dev.yaml', '--workload more.yaml'];
  for (const flags of lines) {
    const { code, diagnostics } = await cloud.report(`plan ${flags}`);
    expect([code, codesOf(diagnostics).includes(WARNING)]).toEqual([0, false]);
  }
});

test("an environment's file is that of its stacks", async () => {
  const cloud = await applied();
  cloud.writeText('envs/live.yaml', 'size: 2\n');
  const environments =
    'environments:\n  live: { stacks: [prod], workload: [envs/live.yaml] }\n  test: { stacks: [dev] }\n';
  cloud.writeText('infra.yaml', `stack: dev\n${STACKS}${environments}`);
  const codes = async (flags: string) => codesOf((await cloud.json(`plan ${flags}`)).diagnostics);
  expect(await codes('--workload envs/live.yaml')).toContain('MIX_UP');
  expect(await codes('--stack prod --workload envs/live.yaml')).not.toContain('MIX_UP');
});

test("on Yandex Cloud, both name the other stack too, and NoETL's playbook only gets the warning", async () => {
  const cloud = await openYcCloudInside();
  const { stack } = (await cloud.applied()).steps[0] ?? {};
  cloud.writeText('other.yaml', 'size: 2\n');
  const stacks = `{ ${stack}: {}, other: { workload: [other.yaml] } }`;
  cloud.writeText('infra.yaml', `stack: ${stack}\nplaybooks: [playbook.yaml]\nstacks: ${stacks}\n`);
  expect((await cloud.json('orphans')).not_checked).toMatchObject([{ reason: 'other_stacks', count: 1 }]);
  expect(codesOf((await cloud.json('plan --workload other.yaml')).diagnostics)).toContain(WARNING);
});
