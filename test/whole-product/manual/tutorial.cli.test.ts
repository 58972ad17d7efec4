// Follows docs/tutorial.md block by block: it saves the playbook, makes the edits, runs the commands and reads their output.
import { expect, test } from 'vitest';
import { ACCOUNT, ACCOUNT_ID, ORG, SEED } from '../../support/cloud/google.ts';
import { signIn } from '../../support/scenes/personal-login.ts';
import { asItStands, type Reader, wholePage } from './support/reader.ts';

const TERMINAL = { tty: true, answers: ['yes'] };
const TYPING_MS = 20_000;

async function follow(prepare: (reader: Reader) => void): Promise<void> {
  const reader = wholePage('docs/tutorial.md');
  reader.addsEmulatorFlag = false;
  prepare(reader);
  await reader.rest();
  expect(reader.read('shop.yaml')).toContain('instances: 10');
  expect(await reader.type('infra log owned --emulator')).toContain('0 resources owned, 3 deleted or forgotten');
}

test('the tutorial leads from an empty folder to a service, an edit, drift and destroy', () => follow(asItStands));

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
    await follow((reader) =>
      reader.moveTo(cloud, async (words) => {
        cloud.clock.advance(TYPING_MS);
        const typed = await run(words.join(' ').replace(' --emulator', ''), TERMINAL);
        expect(typed.stdout + typed.stderr).not.toMatch(/error\[\w+\]/);
        return typed;
      }),
    );
    expect(cloud.projectOf('acme-shop').state).toBe('ACTIVE');
  },
);
