import { ownEntry } from '../../json.ts';
import { notFound } from '../cli/failures.ts';
import type { Command } from './command.ts';

export const accountCommands: readonly Command[] = [
  {
    words: 'iam whoami',
    flags: {},
    run: ({ world: { knobs, caller } }) => ({
      output: knobs.services?.whoami === 'object' ? { id: caller.id } : caller.id,
    }),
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
