import { join } from 'node:path';
import { expect, test } from 'vitest';
import type { Flags } from '../../../src/library/flags.ts';
import { openPolicies } from '../../../src/library/run/policies.ts';
import { EU_ONLY } from '../../support/scenes/policies.ts';
import { configured, folderWith } from '../support/configured.ts';

const FILES = { 'sound.yaml': EU_ONLY, 'broken.yaml': '# nothing\n' };

async function opened(infraYaml: string, stacks: readonly string[], flags: Partial<Flags> = {}) {
  const { request, config } = await configured(folderWith({ ...FILES, 'infra.yaml': infraYaml }), flags);
  return openPolicies(Object(request), config, stacks);
}

test.each([
  'stacks: { dev: {}, prod: { policies: [FILE] } }',
  'stacks: { dev: {}, "pro*": { policies: [FILE] } }',
  'stacks: { dev: {}, prod: {} }\nenvironments: { live: { stacks: [prod], policies: [FILE] } }',
])('only a run of prod reads the policies of: %s', async (config) => {
  const [sound, broken] = [config.replace('FILE', 'sound.yaml'), config.replace('FILE', 'broken.yaml')];
  expect(await opened(broken, ['dev'])).toEqual({ policies: undefined, notices: [] });
  await expect(opened(broken, ['dev', 'prod'])).rejects.toThrow('POLICY_INVALID');
  expect((await opened(sound, ['prod'])).policies).toBeDefined();
});

test('every run reads the policies of the top level and of --policy', async () => {
  await expect(opened('policies: [broken.yaml]', [])).rejects.toThrow('POLICY_INVALID');
  await expect(opened('{}', [], { policies: ['broken.yaml'] })).rejects.toThrow('POLICY_INVALID');
});

test("under --rules-from the other file's policies hold, and a broken one of the change fails at once", async () => {
  const rulesFrom = join(folderWith({ ...FILES, 'infra.yaml': 'policies: [sound.yaml]' }), 'infra.yaml');
  expect((await opened('{}', [], { rulesFrom })).policies).toBeDefined();
  await expect(opened('policies: [broken.yaml]', [], { rulesFrom })).rejects.toThrow('POLICY_INVALID');
});

test('only an exemption that has ended gets a warning', async () => {
  const exempt = ['2020-01-01', '2999-01-01'].map((until) => ({ policy: 'eu-only', urn: '*', reason: 'Old.', until }));
  const { notices } = await opened(JSON.stringify({ policies: ['sound.yaml'], exempt }), []);
  expect(notices).toMatchObject([{ code: 'POLICY_UNUSED', detail: expect.stringContaining('ended on 2020-01-01') }]);
});
