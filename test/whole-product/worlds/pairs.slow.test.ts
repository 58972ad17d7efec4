import { execa } from 'execa';
import { expect, test } from 'vitest';
import { ROOT } from '../../support/program/cli-process.ts';
import { FRUGAL_COLLECTOR } from '../../support/runner/node-flags.ts';
import { accessWorlds } from './access/table.ts';
import { consentWorlds } from './consent/table.ts';
import { allWorlds, coverOfPairs, nameOf } from './table.ts';

/** In a process of its own: a world replaces `Date`, and the bundle the network. */
function worlds(...args: string[]) {
  return execa(process.execPath, [...FRUGAL_COLLECTOR, 'scripts/checks/worlds.mjs', ...args], {
    cwd: ROOT,
    all: true,
    reject: false,
  });
}

test('pairs of choices pass in small worlds', { timeout: 900_000 }, async () => {
  const names = [...coverOfPairs(allWorlds()), ...coverOfPairs(accessWorlds()), ...coverOfPairs(consentWorlds())].map(
    nameOf,
  );
  const { exitCode, all } = await worlds('--pairs', '--brief', ...names);
  expect(all).toContain(`${names.length} worlds, 0 failed`);
  expect(exitCode).toBe(0);
});

test('a story has the playbooks, the commands, the writes and the output', async () => {
  const { all } = await worlds('--story', 'prune/same-playbook/address/moving/first');
  expect(all).toMatch(/--- base\.yaml.*\$ infra plan --stack base --prune.*> DELETE \S+addresses\/blue.*\[exit 0\]/s);
});

test('a use that only a live value or the serving revision shows orders the delete', { timeout: 300_000 }, async () => {
  const names = ['destroy/same-playbook/live-value/failing/first', 'prune/other-stack/nat/crashing/retry'];
  expect((await worlds('--brief', ...names)).all).toContain('2 worlds, 0 failed');
});
