import { cpSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { infra, ROOT } from '../support/cli-process.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';

const RELEASED = join(ROOT, 'fixtures/released');
const RELEASES = [
  { release: '0.1.0', rows: 156, settled: ['later.yaml', 'gateway.yaml'] },
  { release: '0.2.0', rows: 195, settled: ['later.yaml', 'gateway.yaml', 'shop.yaml'] },
];

/** A folder as its user left it with that release. */
function leftFolder(release: string): string {
  const cwd = temporaryFolder();
  cpSync(join(RELEASED, release), cwd, { recursive: true });
  cpSync(join(RELEASED, release, 'stored'), join(cwd, '.infra'), { recursive: true });
  return cwd;
}

async function json(cwd: string, ...argv: readonly string[]) {
  const ended = await infra([...argv, '--format', 'json'], { cwd });
  return { code: ended.code, document: JSON.parse(ended.stdout) };
}

const released = (release: string, name: string) =>
  JSON.parse(readFileSync(join(RELEASED, release, `json/${name}.json`), 'utf8'));

test.each(RELEASES)(
  'the event log of $release loads completely and gives the same ownership',
  async ({ release, rows }) => {
    const cwd = leftFolder(release);
    expect(await json(cwd, 'log', 'verify', '--emulator')).toMatchObject({ code: 0, document: { ok: true, rows } });
    const { document } = await json(cwd, 'log', 'owned', '--emulator');
    // Kinds that hold data are protected by now, in older facts too.
    const before = released(release, 'log-owned').owned.map((item: { urn: string }) =>
      item.urn.startsWith('google:sqladmin:') ? { ...item, protected: true } : item,
    );
    expect(document.owned).toEqual(expect.arrayContaining(before.map((item: object) => expect.objectContaining(item))));
  },
);

test.each(RELEASES)(
  'the emulator states of $release open: nothing is left to do there',
  async ({ release, settled }) => {
    const cwd = leftFolder(release);
    for (const playbook of settled) {
      const { code, document } = await json(cwd, 'plan', playbook, '--emulator', '--detailed-exitcode');
      expect([playbook, code, document.summary.none]).toEqual([playbook, 0, document.steps.length]);
    }
  },
);

test.each(RELEASES)('a plan reviewed with $release is applied by its digest alone', async ({ release }) => {
  const cwd = leftFolder(release);
  const { digest, summary } = released(release, 'plan-reviewed');
  const { code, document } = await json(cwd, 'apply', '--emulator', '--confirm', digest);
  expect([code, document.summary.changed]).toEqual([0, summary.create + summary.update + summary.move]);
});

test.each(RELEASES)('a killed run of $release resumes under its digest', async ({ release }) => {
  const cwd = leftFolder(release);
  const { digest } = released(release, 'plan-teams');
  const { code } = await json(cwd, 'apply', '--emulator', '--confirm', digest);
  expect(code).toBe(0);
  const { document } = await json(cwd, 'plan', 'teams.yaml', '--emulator');
  expect(document.summary).toMatchObject({ create: 0, none: 40 });
  expect((await json(cwd, 'recover', '--emulator')).code).toBe(0);
});

test.each([
  ['creates', { changed: 2 }, ['--set', 'queues=[orders,mails,refunds]']],
  ['updates', { changed: 8 }, ['--workload', 'edits.yaml']],
  ['deploy', { changed: 2 }, ['--set', 'tier=db-custom-2-7680', '--set', 'release=v2']],
  ['prune', { deleted: 2 }, ['--set', 'queues=[orders]', '--prune']],
])(
  'the pending plan "%s" of 0.2.0 is applied by its digest, and the next plan is clean',
  async (name, summary, flags) => {
    const cwd = leftFolder('0.2.0');
    const { digest } = released('0.2.0', `plan-${name}`);
    expect(await json(cwd, 'apply', '--emulator', '--confirm', digest)).toMatchObject({
      code: 0,
      document: { summary },
    });
    expect((await json(cwd, 'plan', 'shop.yaml', '--emulator', '--detailed-exitcode', ...flags)).code).toBe(0);
  },
);

test('the generic kinds of 0.2.0 have no drift', async () => {
  const drift = await json(leftFolder('0.2.0'), 'drift', '--stack', 'shop', '--emulator');
  expect(drift).toMatchObject({ code: 0, document: { summary: { in_sync: 13 } } });
});
