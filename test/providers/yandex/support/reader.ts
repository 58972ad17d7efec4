import { CommandResult, type CommandRunner } from '../../../../src/providers/command-runner.ts';
import { createYandexReader } from '../../../../src/providers/yandex/provider.ts';
import { FOLDER } from './steps.ts';

export const SETTINGS = { folderId: FOLDER, commandTimeout: 45, mutationTimeout: 300, inventoryLimit: 10_000 };
export const PLACE = { folder: null, allowed: [], uid: null, tempFolder: '/tmp' };
export const CANARY = 'canary-11aa';

/** A runner that answers from a table of command words, and keeps what it was asked. */
export function answering(answers: Readonly<Record<string, string>>, exitCode = 0, stderr = '') {
  const asked: (readonly string[])[] = [];
  const runner: CommandRunner = {
    run: (command) => {
      asked.push(command);
      const words = command
        .slice(
          0,
          command.findIndex((word) => word.startsWith('--')),
        )
        .join(' ');
      const stdout = exitCode === 0 ? (answers[words || String(command[0])] ?? '[]') : '';
      return Promise.resolve(new CommandResult({ end: 'exited', exitCode, stdout, stderr, elapsedMs: 1 }));
    },
  };
  const reader = createYandexReader({ runner, settings: SETTINGS, profile: 'p', files: PLACE });
  return { asked, reader };
}

export const NET = { id: 'enp00000000000000001', folder_id: FOLDER, name: 'net' };
