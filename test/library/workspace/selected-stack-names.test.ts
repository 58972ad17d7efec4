import { expect, test } from 'vitest';
import type { Flags } from '../../../src/library/flags.ts';
import { selectedNames } from '../../../src/library/workspace/selected-stack-names.ts';
import { configured, folderWith } from '../support/configured.ts';

const CONFIG = `playbooks: [app.yaml]
environments: { prod: { stacks: [app, db] } }
stacks:
  app: { needs: [net] }
  db: {}
  net: {}
  "pr-*": { ephemeral: true }
`;

async function selected(flags: Partial<Flags>, files: Record<string, string> = { 'infra.yaml': CONFIG }) {
  const { request, config } = await configured(folderWith(files), flags);
  return selectedNames(request.flags, config);
}

test('--all selects no pattern, and --env the stacks of its environment beside those of --stacks', async () => {
  expect((await selected({ all: true })).toSorted()).toEqual(['app', 'db', 'net']);
  expect((await selected({ environments: ['prod'] })).toSorted()).toEqual(['app', 'db']);
  expect(await selected({ environments: ['prod'], stacks: ['net', 'db'] })).toHaveLength(3);
});

test('a needed stack comes first, whatever the order of --stacks', async () => {
  expect(await selected({ stacks: ['app', 'net'] })).toEqual(['net', 'app']);
});

test.each<[Partial<Flags>, string, string]>([
  [{ stacks: ['app', 'nett'] }, 'STACK_NOT_NAMED', 'did you mean "net"'],
  [{ stacks: ['pr-1'] }, 'STACK_NOT_NAMED', 'run that stack alone'],
  [{ environments: ['prd'] }, 'CONFIG_INVALID', 'did you mean "prod"'],
  [{ environments: ['net'] }, 'CONFIG_INVALID', 'give --stack net'],
])('%j is refused as %s: %s', async (flags, code, hint) => {
  await expect(selected(flags)).rejects.toMatchObject({ diagnostics: [{ code, hint: expect.stringContaining(hint) }] });
});

test('a selection of nothing is an error', async () => {
  await expect(selected({ all: true }, {})).rejects.toThrow('--all selects nothing. There is no infra.yaml');
  await expect(selected({ all: true }, { 'infra.yaml': 'playbooks: [app.yaml]' })).rejects.toThrow('names no stack');
});
