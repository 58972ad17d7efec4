import { ownEntry } from '../../json.ts';
import { notFound } from '../cli/failures.ts';
import type { Command } from './command.ts';

/** Every operation is by this account. */
export const CALLER_ID = 'ajefakeuser000000001';

function getAccount(
  group: string,
  find: (id: string, logins: Readonly<Record<string, string>>) => string | undefined,
): Command {
  return {
    words: `iam ${group} get`,
    flags: { id: 'string' },
    run({ world, flags, operands }) {
      const id = flags.text('id') ?? operands[0] ?? '';
      const login = find(id, world.knobs.logins ?? {});
      if (login === undefined) throw notFound(`Account ${id} not found`);
      return { output: { id, yandex_passport_user_account: { login } } };
    },
  };
}

export const accountCommands: readonly Command[] = [
  getAccount('user-account', (id, logins) => ownEntry(logins, id)),
  getAccount('service-account', () => undefined),
];
