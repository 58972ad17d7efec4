import { randomBytes } from 'node:crypto';
import type { JsonObject } from '../../json.ts';
import { ClientFailure, invalidField, notFound } from '../cli/failures.ts';
import type { FlagTypes } from '../cli/flags.ts';
import type { Call, Command } from '../resources/command.ts';
import { newId } from '../world/ids.ts';
import { partOf, storedOf } from '../world/services.ts';
import type { Row } from '../world/state.ts';
import { partList, type Service, serviceCommands, targetIn } from './define.ts';
import { timeAfter } from './operations.ts';

export const ACCOUNT: Service = {
  words: 'iam service-account',
  noun: 'Service account',
  idPrefix: 'aje',
  statuses: ['ACTIVE'],
  hasCloudWideNames: true,
  hasAddLabels: true,
  hasGrants: true,
  settings: { 'expires-at': { type: 'string', path: 'expires_at', only: 'create' } },
  check({ expires_at }) {
    if (Date.parse(String(expires_at)) >= Date.UTC(2106, 0))
      throw invalidField('expires_at', 'The latest year is 2105');
  },
  beforeDelete({ state }, { id }) {
    for (const [resource, bindings] of Object.entries(state.grants))
      state.grants[resource] = bindings.filter(({ subject }) => subject !== `serviceAccount:${id}`);
  },
};

export const OF_ACCOUNT: FlagTypes = { 'service-account-id': 'string', 'service-account-name': 'string' };

interface Keys {
  readonly words: string;
  readonly noun: string;
  /** The account's part that has them. */
  readonly part: string;
  readonly listKey: string;
  /** The second column of their list in text format. */
  readonly column: string;
  readonly createFlags?: FlagTypes;
  readonly required?: readonly string[];
  /** Completes a new key, and gives the response. This is the only time that its private part is shown. */
  readonly issue: (call: Call, key: Row) => JsonObject;
}

const ACCESS_KEYS: Keys = {
  words: 'iam access-key',
  noun: 'Access key',
  part: 'keys',
  listKey: 'access_keys',
  column: 'key_id',
  issue(_call, key) {
    key['key_id'] = `YCAJE${randomBytes(10).toString('hex')}`;
    return { access_key: key, secret: `YC${randomBytes(19).toString('hex')}` };
  },
};

const AUTHORIZED_KEYS: Keys = {
  words: 'iam key',
  noun: 'Key',
  part: 'authorized_keys',
  listKey: 'keys',
  column: 'key_algorithm',
  createFlags: { algorithm: 'string', output: 'string' },
  required: ['output'],
  issue({ flags, host }, key) {
    const algorithm = flags.text('algorithm') ?? 'rsa-2048';
    if (!['rsa-2048', 'rsa-4096'].includes(algorithm)) throw new ClientFailure(`unknown algorithm "${algorithm}"`);
    key['key_algorithm'] = algorithm.toUpperCase().replace('-', '_');
    const answer = { ...key };
    key['public_key'] = pem('PUBLIC');
    const file = JSON.stringify({ ...key, private_key: pem('PRIVATE') }, null, 3);
    try {
      host.writeFile(flags.text('output') ?? '', file);
    } catch {
      throw new ClientFailure(`open ${flags.text('output')}: no such file or directory`);
    }
    return answer;
  },
};

/** Random bytes in the form of a key. Nothing can be signed with them. */
function pem(part: string): string {
  return `-----BEGIN ${part} KEY-----\n${randomBytes(48).toString('base64')}\n-----END ${part} KEY-----\n`;
}

function keyCommands({
  words,
  noun,
  part,
  listKey,
  column,
  createFlags,
  required = [],
  issue,
}: Keys): readonly Command[] {
  return [
    {
      words: `${words} list`,
      flags: { ...OF_ACCOUNT, limit: 'int' },
      columns: ['id', column],
      run: (call) => partList(call, listKey, partOf(targetIn(ACCOUNT, call, 'service-account-'), part)),
    },
    {
      words: `${words} create`,
      flags: { ...OF_ACCOUNT, description: 'string', ...createFlags },
      required,
      isChange: true,
      run(call) {
        const account = targetIn(ACCOUNT, call, 'service-account-');
        const keys = partOf(account, part);
        const key = {
          id: newId('aje'),
          service_account_id: account.id,
          created_at: timeAfter(keys),
          description: call.flags.text('description'),
        };
        keys.push(key);
        return { output: issue(call, key) };
      },
    },
    {
      words: `${words} delete`,
      flags: { id: 'string' },
      isChange: true,
      run({ world, flags, operands }) {
        const id = flags.text('id') ?? operands[0];
        const account = storedOf(world.state, ACCOUNT.words).find((one) =>
          partOf(one, part).some((key) => key['id'] === id),
        );
        if (account === undefined) throw notFound(`${noun} ${id} not found`);
        account.parts[part] = partOf(account, part).filter((key) => key['id'] !== id);
        return { output: undefined };
      },
    },
  ];
}

export const iamCommands: readonly Command[] = [
  ...serviceCommands(ACCOUNT),
  ...[ACCESS_KEYS, AUTHORIZED_KEYS].flatMap(keyCommands),
];
