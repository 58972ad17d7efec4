import { randomBytes } from 'node:crypto';
import { notFound } from '../cli/failures.ts';
import type { FlagTypes } from '../cli/flags.ts';
import type { Command } from '../resources/command.ts';
import { newId } from '../world/ids.ts';
import { partOf, storedOf } from '../world/services.ts';
import { timeAfter } from './changes.ts';
import { partList, type Service, serviceCommands, targetIn } from './define.ts';

export const ACCOUNT: Service = {
  words: 'iam service-account',
  noun: 'Service account',
  idPrefix: 'aje',
  statuses: ['ACTIVE'],
  hasAddLabels: true,
  hasGrants: true,
  settings: { 'expires-at': { type: 'string', path: 'expires_at', only: 'create' } },
  beforeDelete({ state }, { id }) {
    for (const [resource, bindings] of Object.entries(state.grants))
      state.grants[resource] = bindings.filter(({ subject }) => subject !== `serviceAccount:${id}`);
  },
};

const OF_ACCOUNT: FlagTypes = { 'service-account-id': 'string', 'service-account-name': 'string' };

export const iamCommands: readonly Command[] = [
  ...serviceCommands(ACCOUNT),
  {
    words: 'iam access-key list',
    flags: { ...OF_ACCOUNT, limit: 'int' },
    columns: ['id', 'key_id'],
    run: (call) => partList(call, 'access_keys', partOf(targetIn(ACCOUNT, call, 'service-account-'), 'keys')),
  },
  {
    words: 'iam access-key create',
    flags: { ...OF_ACCOUNT, description: 'string' },
    isChange: true,
    run(call) {
      const account = targetIn(ACCOUNT, call, 'service-account-');
      const keys = partOf(account, 'keys');
      const key = {
        id: newId('aje'),
        service_account_id: account.id,
        created_at: timeAfter(keys),
        description: call.flags.text('description'),
        key_id: `YCAJE${randomBytes(10).toString('hex')}`,
      };
      keys.push(key);
      // The only time that the secret is shown.
      return { output: { access_key: key, secret: `YC${randomBytes(19).toString('hex')}` } };
    },
  },
  {
    words: 'iam access-key delete',
    flags: { id: 'string' },
    isChange: true,
    run({ world, flags, operands }) {
      const id = flags.text('id') ?? operands[0];
      const account = storedOf(world.state, ACCOUNT.words).find((one) =>
        partOf(one, 'keys').some((key) => key['id'] === id),
      );
      if (account === undefined) throw notFound(`Access key ${id} not found`);
      account.parts['keys'] = partOf(account, 'keys').filter((key) => key['id'] !== id);
      return { output: undefined };
    },
  },
];
