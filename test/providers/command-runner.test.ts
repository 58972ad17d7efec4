import { inspect } from 'node:util';
import { expect, test } from 'vitest';
import { type CommandParts, CommandResult } from '../../src/providers/command-runner.ts';

const resultOf = (parts: Partial<CommandParts> = {}) =>
  new CommandResult({ end: 'exited', exitCode: 0, stdout: 'canary-out', stderr: 'canary-err', elapsedMs: 1, ...parts });

test('a result gives its output only to whoever asks for it', () => {
  const result = resultOf();
  expect([result.stdout, result.stderr]).toEqual(['canary-out', 'canary-err']);
  expect(`${result} ${JSON.stringify(result)} ${inspect(result, { showHidden: true, getters: true })}`).not.toContain(
    'canary',
  );
});

test('only a command that exits with 0 by itself has succeeded', () => {
  const results = [resultOf(), resultOf({ exitCode: 1 }), resultOf({ end: 'overflow' })];
  expect(results.map(({ isSuccess }) => isSuccess)).toEqual([true, false, false]);
});
