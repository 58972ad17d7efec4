import { describe, expect, test } from 'vitest';
import { bucket, openStacks } from '../../support/cloud/stacks.ts';
import { topicNamed } from '../../support/scenes/needs.ts';
import { afterRetiring, JOBS, ownedBy } from '../../support/scenes/retired-stack.ts';

describe('destroy --retired', () => {
  test('deletes from the log, by the command that it prints', async () => {
    const stacks = await afterRetiring();
    expect((await stacks.runFlat('destroy --stack old')).output).toContain('infra destroy --stack old --retired');
    const { output } = await stacks.runFlat('destroy --stack old --retired');
    const [command = ''] = /(?<=infra )destroy .* --confirm \w+/.exec(output) ?? [];
    expect((await stacks.runFlat(command)).code, output).toBe(0);
    expect([await ownedBy(stacks, 'old'), await ownedBy(stacks, 'rest')]).toEqual([0, 1]);
  });

  test('works for an environment of a playbook that the other stacks still use', async () => {
    const stacks = await openStacks();
    stacks.writeWorkflow([topicNamed('jobs', 'jobs-{{ workload.project }}')]);
    await stacks.confirmFlat('apply --all');
    stacks.cloud.writeText('infra.yaml', 'playbooks: [app.yaml]\nstacks:\n  prod: { workload: [envs/prod.yaml] }\n');
    await stacks.confirmFlat('destroy --stack dev --retired');
    expect([await ownedBy(stacks, 'dev'), await ownedBy(stacks, 'prod')]).toEqual([0, 1]);
  });

  test('takes nothing from a playbook that would still declare the resource', async () => {
    const stacks = await openStacks();
    stacks.writeWorkflow([topicNamed('jobs', 'jobs-{{ infra.stack }}')]);
    await stacks.confirmFlat('apply --all');
    stacks.cloud.writeText('infra.yaml', 'playbooks: [app.yaml]\nstacks:\n  prod: {}\n');
    await stacks.confirmFlat('destroy --stack dev --retired');
    expect(await ownedBy(stacks, 'dev')).toBe(0);
  });

  test('keeps what is protected, and what another stack declares', async () => {
    const stacks = await afterRetiring([JOBS, topicNamed('mail', 'mail'), bucket()]);
    stacks.writeWorkflow([topicNamed('rest', 'rest'), JOBS], {}, 'rest.yaml');
    const output = await stacks.confirmFlat('destroy --stack old --retired', 2);
    expect(output).toContain('list the stack in infra.yaml again, write protect: false in the step');
    expect(output).toContain('declared by stack "rest"');
    expect(await ownedBy(stacks, 'old')).toBe(2);
    expect(stacks.cloud.readText('.infra/eventlog.jsonl')).not.toContain('offered_to');
  });

  test('refuses a listed stack, an unknown one, and a run without a stack', async () => {
    const stacks = await afterRetiring();
    for (const [flags, words] of [
      ['--stack rest', 'still has the stack rest'],
      ['--stack odl', 'does not know a stack "odl"'],
      ['--all', 'takes --stack and no playbook'],
      ['rest.yaml --stack old', 'takes --stack and no playbook'],
    ] as const)
      expect(await stacks.runFlat(`destroy ${flags} --retired`)).toEqual({
        code: 3,
        output: expect.stringContaining(words),
      });
  });
});
