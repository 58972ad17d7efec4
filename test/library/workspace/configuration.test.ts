import { symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import {
  configuredPaths,
  endpointOrigin,
  isEphemeralIn,
  refuseMissedPlaybooks,
} from '../../../src/library/workspace/configuration.ts';
import { configured, folderWith } from '../support/configured.ts';

const withConfig = (text: string) => folderWith({ 'infra.yaml': text, 'a.yaml': '', 'b.yaml': '' });

test("the stack is that of --stack, else infra.yaml's, and its playbooks replace those of the top level", async () => {
  const cwd = withConfig('stack: dev\nplaybooks: ["*.yaml"]\nstacks: { dev: { playbooks: [b.yaml] }, prod: {} }');
  const pathsOf = async (stack: string | null) => configuredPaths(cwd, (await configured(cwd, { stack })).config);
  expect([await pathsOf(null), await pathsOf('prod')]).toEqual([['b.yaml'], ['a.yaml', 'b.yaml']]);
});

test.each([
  ['{ "pr-*": { ephemeral: true } }', '{ "pr-*": { ephemeral: true } }', true],
  ['{ "pr-*": {} }', '{ "pr-*": { ephemeral: true } }', false],
  ['{ "pr-*": { ephemeral: true } }', '{ "pr-*": {} }', false],
  ['{ pr-1: {}, "pr-*": { ephemeral: true } }', '{ "pr-*": { ephemeral: true } }', false],
])('with the stacks %s of --rules-from and %s of its own, pr-1 is ephemeral: %s', async (rules, own, is) => {
  const rulesFrom = join(withConfig(`stacks: ${rules}`), 'infra.yaml');
  const { config } = await configured(withConfig(`stacks: ${own}`), { rulesFrom });
  expect(isEphemeralIn(config)('pr-1')).toBe(is);
});

test('--rules-from may name an infra.yaml that its folder lacks, and no other missing file', async () => {
  const from = (name: string) => configured(withConfig('{}'), { rulesFrom: join(folderWith({}), name) });
  expect((await from('infra.yaml')).config).toMatchObject({ rules: null, notices: [{ code: 'POLICY_UNUSED' }] });
  for (const typo of ['infar.yaml', 'missing/infra.yaml']) await expect(from(typo)).rejects.toThrow(typo);
});

test.each([
  ['c.yaml', '"c.yaml" matches no file'],
  ['"*.yaml"', 'link.yaml is a symbolic link'],
])('playbooks: [%s] is refused, because a missed playbook would be pruned', async (pattern, why) => {
  const cwd = withConfig(`playbooks: [a.yaml, ${pattern}]`);
  symlinkSync('a.yaml', join(cwd, 'link.yaml'));
  await expect(refuseMissedPlaybooks((await configured(cwd, {})).config)).rejects.toThrow(why);
});

test('an origin is an http or https URL without a login', () => {
  expect(endpointOrigin('https://api.test:8443/v1', '--endpoint')).toBe('https://api.test:8443');
  for (const word of ['api.test', 'ftp://api.test', 'https://me@api.test', 'https://:secret@api.test'])
    expect(() => endpointOrigin(word, '--endpoint')).toThrow('USAGE: --endpoint');
});
