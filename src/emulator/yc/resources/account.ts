import { ownEntry } from '../../json.ts';
import { notFound } from '../cli/failures.ts';
import type { Command } from './command.ts';

/** Every command runs as this account. */
export const CALLER_ID = 'ajefakeuser000000001';

export const accountCommands: readonly Command[] = [
  {
    words: 'iam whoami',
    flags: {},
    run: ({ world }) => ({ output: world.knobs.services?.whoami === 'object' ? { id: CALLER_ID } : CALLER_ID }),
  },
  {
    words: 'iam user-account get',
    flags: { id: 'string' },
    run({ world, flags, operands }) {
      const id = flags.text('id') ?? operands[0] ?? '';
      const login = ownEntry(world.knobs.logins ?? {}, id);
      if (login === undefined) throw notFound(`Account ${id} not found`);
      return { output: { id, yandex_passport_user_account: { login } } };
    },
  },
];
