import { describe, expect, test } from 'vitest';
import { infra } from '../../support/program/cli-process.ts';
import { json, leftFolder, released } from './left-folder.ts';

const RELEASES = [
  { release: '0.1.0', rows: 156, settled: ['later.yaml', 'gateway.yaml'] },
  { release: '0.2.0', rows: 195, settled: ['later.yaml', 'gateway.yaml', 'shop.yaml'] },
  { release: '0.3.0', rows: 195, settled: ['later.yaml', 'gateway.yaml', 'shop.yaml'] },
  { release: '0.4.0', rows: 192, settled: ['later.yaml', 'gateway.yaml', 'shop.yaml'] },
  { release: '0.5.0', rows: 192, settled: ['later.yaml', 'gateway.yaml', 'shop.yaml'] },
  { release: '0.6.0', rows: 192, settled: ['later.yaml', 'gateway.yaml', 'shop.yaml'] },
  { release: '0.7.0', rows: 192, settled: ['later.yaml', 'gateway.yaml', 'shop.yaml'] },
];
const WITH_GENERIC_KINDS = ['0.2.0', '0.3.0', '0.4.0', '0.5.0', '0.6.0', '0.7.0'];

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

test.each(RELEASES)(
  'a plan reviewed with $release is applied by the built program, by its digest alone',
  async ({ release }) => {
    const cwd = leftFolder(release);
    const { digest, summary } = released(release, 'plan-reviewed');
    const { code, stdout } = await infra(['apply', '--emulator', '--confirm', digest, '--format', 'json'], { cwd });
    expect([code, JSON.parse(stdout).summary.changed]).toEqual([0, summary.create + summary.update + summary.move]);
  },
);

test.each(RELEASES)('a killed run of $release resumes under its digest', async ({ release }) => {
  const cwd = leftFolder(release);
  const { digest } = released(release, 'plan-teams');
  const { code } = await json(cwd, 'apply', '--emulator', '--confirm', digest);
  expect(code).toBe(0);
  const { document } = await json(cwd, 'plan', 'teams.yaml', '--emulator');
  expect(document.summary).toMatchObject({ create: 0, none: 40 });
  expect((await json(cwd, 'recover', '--emulator')).code).toBe(0);
});

describe.each(WITH_GENERIC_KINDS)('%s', (release) => {
  test.each([
    ['creates', { changed: 2 }, ['--set', 'queues=[orders,mails,refunds]']],
    ['updates', { changed: 8 }, ['--workload', 'edits.yaml']],
    ['deploy', { changed: 2 }, ['--set', 'tier=db-custom-2-7680', '--set', 'release=v2']],
    ['prune', { deleted: 2 }, ['--set', 'queues=[orders]', '--prune']],
  ])('the pending plan "%s" is applied by its digest, and the next plan is clean', async (name, summary, flags) => {
    const cwd = leftFolder(release);
    const { digest } = released(release, `plan-${name}`);
    expect(await json(cwd, 'apply', '--emulator', '--confirm', digest)).toMatchObject({
      code: 0,
      document: { summary },
    });
    expect((await json(cwd, 'plan', 'shop.yaml', '--emulator', '--detailed-exitcode', ...flags)).code).toBe(0);
  });

  test('the generic kinds have no drift', async () => {
    const drift = await json(leftFolder(release), 'drift', '--stack', 'shop', '--emulator');
    expect(drift).toMatchObject({ code: 0, document: { summary: { in_sync: 13 } } });
  });
});
