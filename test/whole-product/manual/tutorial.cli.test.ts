// Follows docs/tutorial.md block by block: it saves the playbook, makes the edits, runs the commands and reads their output.
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { ACCOUNT, ACCOUNT_ID, ORG, SEED } from '../../support/cloud/google.ts';
import { runInfra } from '../../support/program/cli-host.ts';
import { digestIn, expectQuoted, sideOf } from '../../support/program/quoted-output.ts';
import { signIn } from '../../support/scenes/personal-login.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const PAGE = readFileSync(new URL('../../../docs/tutorial.md', import.meta.url), 'utf8');
const TERMINAL = { tty: true, answers: ['yes'] };
const TYPING_MS = 20_000;

type Typed = Pick<Awaited<ReturnType<typeof runInfra>>, 'code' | 'stdout' | 'stderr'>;

/** Line breaks differ by the terminal, and digests by the cloud. */
const comparable = (text: string) =>
  text
    .replace(/\s+/g, ' ')
    .replace(/[0-9a-f]{64}/g, 'DIGEST')
    .trim();

async function follow(folder: string, run: (line: string) => Promise<Typed>): Promise<void> {
  const playbook = join(folder, 'shop.yaml');
  let digest = '';

  async function type(line: string) {
    const [command = '', exit = '0'] = line.split(/ +# exit /);
    const { code, stdout, stderr } = await run(command.replace('DIGEST', digest).replace('infra ', ''));
    expect(code, `${line}\n${stdout}${stderr}`).toBe(Number(exit));
    digest = digestIn(stdout);
    return stdout + stderr;
  }

  for (const [, language, block = ''] of PAGE.matchAll(/```(\w+)\n(.*?)```/gs)) {
    if (language === 'yaml') writeFileSync(playbook, block);
    if (language === 'diff') {
      const text = readFileSync(playbook, 'utf8');
      expect(text).toContain(sideOf(block, '+'));
      writeFileSync(playbook, text.replace(sideOf(block, '+'), sideOf(block, '-')));
    }
    if (language === 'sh') await type(block.trim());
    for (const part of language === 'console' ? block.split(/^\$ /m).slice(1) : []) {
      const [line = '', ...quote] = part.trimEnd().split('\n');
      const printed = await type(line);
      if (quote.length > 0)
        expectQuoted(
          comparable(printed),
          quote
            .flatMap((one) => one.split('…'))
            .map(comparable)
            .join('\n'),
        );
    }
  }

  expect(readFileSync(playbook, 'utf8')).toContain('instances: 10');
  expect((await run('log owned --emulator')).stdout).toContain('0 resources owned, 3 deleted or forgotten');
}

test('the tutorial leads from an empty folder to a service, an edit, drift and destroy', async () => {
  const cwd = temporaryFolder();
  await follow(cwd, (line) => runInfra(line.split(' '), { ...TERMINAL, cwd, home: cwd, env: { NO_COLOR: '1' } }));
});

test.each([
  { parent: ORG, quotaProject: undefined },
  { parent: ORG, quotaProject: 'my-sandbox' },
  { parent: undefined, quotaProject: undefined },
  { parent: undefined, quotaProject: 'my-sandbox' },
  { parent: undefined, quotaProject: 'acme-shop' },
])(
  'a person with the organisation $parent and the quota project $quotaProject meets no error without --emulator',
  async ({ parent, quotaProject }) => {
    const projects = ['acme-shop', 'my-sandbox'].map((projectId) => ({
      projectId,
      billingAccountName: ACCOUNT,
      defaultApis: true,
      ...(parent && { parent }),
    }));
    const roots = parent === undefined ? { organizations: [], billingAccounts: [{ id: ACCOUNT_ID }] } : SEED;
    const { cloud, run } = await signIn({ seed: { ...roots, projects }, quotaProject });
    await follow(cloud.folder, async (line) => {
      cloud.clock.advance(TYPING_MS);
      const typed = await run(line.replace(' --emulator', ''), TERMINAL);
      expect(typed.stdout + typed.stderr).not.toMatch(/error\[\w+\]/);
      return typed;
    });
    expect(cloud.projectOf('acme-shop').state).toBe('ACTIVE');
  },
);
