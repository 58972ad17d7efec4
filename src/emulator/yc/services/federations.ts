import { ClientFailure, invalidField, notFound } from '../cli/failures.ts';
import type { Call, Command } from '../resources/command.ts';
import { newId } from '../world/ids.ts';
import { partOf, storedOf } from '../world/services.ts';
import { partList, type Service, serviceCommands, stored, targetIn } from './define.ts';
import { ACCOUNT, OF_ACCOUNT } from './iam.ts';
import { answer } from './operations.ts';

const FEDERATION: Service = {
  words: 'iam workload-identity oidc federation',
  noun: 'Federation',
  idPrefix: 'aje',
  hasAddLabels: true,
  lacksOperations: true,
  defaults: { enabled: true },
  settings: {
    issuer: { type: 'string', path: 'issuer', only: 'create' },
    'jwks-url': { type: 'string', path: 'jwks_url' },
    audiences: { type: 'list', path: 'audiences' },
    disabled: { type: 'bool', path: 'enabled', only: 'create', value: (_, { flags }) => !flags.bool('disabled') },
    disable: { type: 'bool', path: 'enabled', only: 'update', value: () => false },
    enable: { type: 'bool', path: 'enabled', only: 'update', value: () => true },
  },
  check({ issuer, jwks_url, audiences }) {
    checkText('issuer', issuer, 8000);
    checkText('jwks_url', jwks_url, 8000);
    if (!Array.isArray(audiences) || audiences.length === 0 || audiences.length > 100)
      throw invalidField('audiences', 'Number of elements must be in the range 1-100');
    for (const audience of audiences) checkText('audiences', audience, 255);
  },
};

function checkText(field: string, value: unknown, longest: number): void {
  if (!value) throw invalidField(field, 'Field is required');
  if ([...String(value)].length > longest) throw invalidField(field, `Length must be less than or equal to ${longest}`);
}

const CREDENTIAL = 'iam workload-identity federated-credential';
/** The part of a service account that has its credentials. */
const PART = 'federated_credentials';

/** No document says that the cloud refuses a second credential with the same values, so the fake takes it. */
function createCredential(call: Call) {
  const { world, flags } = call;
  const account = targetIn(ACCOUNT, call, 'service-account-');
  const response = {
    id: newId('aje'),
    service_account_id: account.id,
    federation_id: stored(FEDERATION, world, flags.text('federation-id') ?? '').id,
    external_subject_id: flags.text('external-subject-id') ?? '',
    created_at: world.now(),
  };
  checkText('external_subject_id', response.external_subject_id, 1000);
  partOf(account, PART).push(response);
  return { id: response.id, response };
}

function findCredential({ world, flags, operands }: Call) {
  const id = flags.text('id') ?? operands[0];
  if (id === undefined) throw new ClientFailure('federated credential id must be specified');
  for (const account of storedOf(world.state, ACCOUNT.words)) {
    const row = account.parts[PART]?.find((one) => one['id'] === id);
    if (row !== undefined) return { id, account, row };
  }
  throw notFound(`Federated credential ${id} not found`);
}

function deleteCredential(call: Call) {
  const { id, account, row } = findCredential(call);
  account.parts[PART] = partOf(account, PART).filter((one) => one !== row);
  return { id };
}

export const federationCommands: readonly Command[] = [
  ...serviceCommands(FEDERATION),
  {
    words: `${CREDENTIAL} list`,
    flags: { ...OF_ACCOUNT, limit: 'int' },
    columns: ['id', 'external_subject_id'],
    run: (call) => partList(call, PART, targetIn(ACCOUNT, call, 'service-account-').parts[PART] ?? []),
  },
  { words: `${CREDENTIAL} get`, flags: { id: 'string' }, run: (call) => ({ output: findCredential(call).row }) },
  {
    words: `${CREDENTIAL} create`,
    flags: {
      'service-account-id': 'string',
      'federation-id': 'string',
      'external-subject-id': 'string',
      async: 'bool',
    },
    isChange: true,
    run: (call) => answer(call, `${CREDENTIAL} create`, () => createCredential(call)),
  },
  {
    words: `${CREDENTIAL} delete`,
    flags: { id: 'string', async: 'bool' },
    isChange: true,
    run: (call) => answer(call, `${CREDENTIAL} delete`, () => deleteCredential(call)),
  },
];
