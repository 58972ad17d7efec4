import { expect, test } from 'vitest';
import { expectExit, ORG, TOKEN } from '../../support/cloud/google.ts';
import { named, open, workload } from './support/workloads.ts';

const FILES = ['--workload', 'prod.yaml', '--workload', 'size.yaml'];
/** A plan does not store a playbook that holds a token. */
const INLINE_TOKEN = { auth: { type: 'bearer', token: TOKEN } };

test('workload files merge in order, and a stored plan keeps them all', async () => {
  const cloud = await open();
  const { plan } = await cloud.plan(...FILES);
  cloud.writeText('size.yaml', '[broken');
  expectExit(await cloud.run(['apply', '--confirm', `${plan.digest}`]), 0);
  expect(cloud.folderNamed('shop-prod-large').parent).toBe(ORG);
  expect((await cloud.run(['plan', 'playbook.yaml', ...FILES])).stderr).toContain('size.yaml:1');
});

test.each(['plan', 'destroy'])(
  'where apply refuses the digest of a %s alone, its hint works as printed',
  async (verb) => {
    const cloud = await open(INLINE_TOKEN, [named('shop', { protect: false }), named('other')]);
    const flags = [...FILES, '--stack', 'prod', '--target', 'shop'];
    if (verb === 'destroy') await cloud.converge(...flags);
    const { digest } = JSON.parse((await cloud.run([verb, 'playbook.yaml', ...flags, '--format', 'json'])).stdout);
    const hint = (await cloud.fail(['apply', '--confirm', digest])).failure.diagnostics[0]?.hint ?? '';
    expect(hint).toContain(flags.join(' '));
    expectExit(await cloud.run(hint.split(' ').slice(1)), 0);
  },
);

test("prune reads the stack's other playbooks with the workload, even if it can't be stored", async () => {
  const cloud = await open(INLINE_TOKEN);
  cloud.write({ name: 'second', steps: [named('other')], workload }, 'second.yaml');
  cloud.writeText('infra.yaml', 'stack: prod\nplaybooks: [playbook.yaml, second.yaml]');
  await cloud.applied('second.yaml', ...FILES);
  expect((await cloud.plan(...FILES, '--prune')).plan.summary).toMatchObject({ none: 1, delete: 0, undeclared: 0 });
});
