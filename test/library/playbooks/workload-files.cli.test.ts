import { join, relative } from 'node:path';
import { expect, test } from 'vitest';
import { expectExit, ORG, TOKEN } from '../../support/cloud/google.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { named, open, workload } from './support/workloads.ts';

const FILES = ['--workload', 'prod.yaml', '--workload', 'size.yaml'];
const INLINE_TOKEN = { auth: { type: 'bearer', token: TOKEN } };

test('workload files merge in order, and a confirmation reads them all again', async () => {
  const cloud = await open();
  const { plan } = await cloud.plan(...FILES);
  const applyDigest = () => cloud.run(['apply', '--confirm', `${plan.digest}`]);
  expectExit(await applyDigest(), 0);
  expect(cloud.folderNamed('shop-prod-large').parent).toBe(ORG);
  cloud.writeText('size.yaml', '[broken');
  expect((await applyDigest()).stderr).toContain('size.yaml:1');
});

test.each(['plan', 'destroy'])(
  'where apply refuses the digest of a %s alone, its hint works as printed',
  async (verb) => {
    const cloud = await open(INLINE_TOKEN, [named('shop', { protect: false }), named('other')]);
    const outside = relative(cloud.folder, join(temporaryFolder(), 'none.yaml'));
    cloud.writeText(outside, '{}');
    const flags = [...FILES, '--workload', outside, '--stack', 'prod', '--target', 'shop'];
    if (verb === 'destroy') await cloud.converge(...flags);
    const { digest } = JSON.parse((await cloud.run([verb, 'playbook.yaml', ...flags, '--format', 'json'])).stdout);
    const hint = (await cloud.fail(['apply', '--confirm', digest])).failure.diagnostics[0]?.hint ?? '';
    expect(hint).toContain(flags.join(' '));
    expectExit(await cloud.run(hint.split(' ').slice(1)), 0);
  },
);

test("prune reads the stack's other playbooks with the workload", async () => {
  const cloud = await open(INLINE_TOKEN);
  cloud.write({ name: 'second', steps: [named('other')], workload }, 'second.yaml');
  cloud.writeText('infra.yaml', 'stack: prod\nplaybooks: [playbook.yaml, second.yaml]');
  await cloud.applied('second.yaml', ...FILES);
  expect((await cloud.plan(...FILES, '--prune')).plan.summary).toMatchObject({ none: 1, delete: 0, undeclared: 0 });
});
