import { describe, expect, test } from 'vitest';
import { bucket, openStacks, type Stacks } from '../../support/cloud/stacks.ts';
import { topicNamed } from '../../support/scenes/needs.ts';

const JOBS = topicNamed('jobs', 'jobs');

/** The stack `old` has applied the steps. Then it has left infra.yaml, and its playbook is gone. */
async function afterRetiring(steps: readonly object[] = [JOBS]): Promise<Stacks> {
  const stacks = await openStacks();
  const entry = (name: string) => `  ${name}: { playbooks: [${name}.yaml], workload: [envs/dev.yaml] }\n`;
  stacks.cloud.writeText('infra.yaml', `stacks:\n${entry('old')}${entry('rest')}`);
  stacks.write(steps, {}, 'old.yaml');
  stacks.write([topicNamed('rest', 'rest')], {}, 'rest.yaml');
  await stacks.confirm('apply --all');
  stacks.cloud.writeText('infra.yaml', `stacks:\n${entry('rest')}`);
  stacks.cloud.writeText('old.yaml', '');
  return stacks;
}

const ownedBy = async (stacks: Stacks, stack: string) => (await stacks.json(`log owned --stack ${stack}`)).owned.length;

describe('destroy --retired', () => {
  test('deletes from the log, by the command that it prints', async () => {
    const stacks = await afterRetiring();
    expect((await stacks.run('destroy --stack old')).output).toContain('infra destroy --stack old --retired');
    const { output } = await stacks.run('destroy --stack old --retired');
    const [command = ''] = /(?<=infra )destroy .* --confirm \w+/.exec(output) ?? [];
    expect((await stacks.run(command)).code, output).toBe(0);
    expect([await ownedBy(stacks, 'old'), await ownedBy(stacks, 'rest')]).toEqual([0, 1]);
  });

  test('works for an environment of a playbook that the other stacks still use', async () => {
    const stacks = await openStacks();
    stacks.write([topicNamed('jobs', 'jobs-{{ workload.project }}')]);
    await stacks.confirm('apply --all');
    stacks.cloud.writeText('infra.yaml', 'playbooks: [app.yaml]\nstacks:\n  prod: { workload: [envs/prod.yaml] }\n');
    await stacks.confirm('destroy --stack dev --retired');
    expect([await ownedBy(stacks, 'dev'), await ownedBy(stacks, 'prod')]).toEqual([0, 1]);
  });

  test('takes nothing from a playbook that would still declare the resource', async () => {
    const stacks = await openStacks();
    stacks.write([topicNamed('jobs', 'jobs-{{ infra.stack }}')]);
    await stacks.confirm('apply --all');
    stacks.cloud.writeText('infra.yaml', 'playbooks: [app.yaml]\nstacks:\n  prod: {}\n');
    await stacks.confirm('destroy --stack dev --retired');
    expect(await ownedBy(stacks, 'dev')).toBe(0);
  });

  test('keeps what is protected, and what another stack declares', async () => {
    const stacks = await afterRetiring([JOBS, topicNamed('mail', 'mail'), bucket()]);
    stacks.write([topicNamed('rest', 'rest'), JOBS], {}, 'rest.yaml');
    const output = await stacks.confirm('destroy --stack old --retired', 2);
    expect(output).toContain('list the stack in infra.yaml again, give its step protect: false');
    expect(output).toContain('declared by stack "rest"');
    expect(await ownedBy(stacks, 'old')).toBe(2);
  });

  test('refuses a listed stack, an unknown one, and a run without a stack', async () => {
    const stacks = await afterRetiring();
    for (const [flags, words] of [
      ['--stack rest', 'still has the stack rest'],
      ['--stack odl', 'does not know a stack "odl"'],
      ['--all', 'takes --stack and no playbook'],
      ['rest.yaml --stack old', 'takes --stack and no playbook'],
    ] as const)
      expect(await stacks.run(`destroy ${flags} --retired`)).toEqual({
        code: 3,
        output: expect.stringContaining(words),
      });
  });
});

test('forget gives up a whole stack under one digest, and touches no resource', async () => {
  const stacks = await afterRetiring([JOBS, topicNamed('mail', 'mail'), bucket()]);
  const sent = stacks.cloud.emulator.requests.length;
  const { digest: stale } = await stacks.json('forget --stack old');
  const mail = 'forget google:pubsub:topics:projects/acme-dev/topics/mail';
  await stacks.run(`${mail} --confirm ${(await stacks.json(mail)).digest}`);
  expect((await stacks.run(`forget --stack old --confirm ${stale}`)).output).toContain('DIGEST_STALE');

  const { digest, urns } = await stacks.json('forget --stack old');
  expect(urns).toHaveLength(2);
  for (const _ of ['first', 'repeated'])
    expect(await stacks.json(`forget --stack old --confirm ${digest}`)).toMatchObject({ forgotten: true, urns });
  expect([await ownedBy(stacks, 'old'), await ownedBy(stacks, 'rest')]).toEqual([0, 1]);
  expect(stacks.cloud.emulator.requests).toHaveLength(sent);
  expect((await stacks.run('forget --stack old')).output).toContain('owns nothing');
  expect((await stacks.run('forget')).code).toBe(3);
});
