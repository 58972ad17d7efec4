// KMS, Lockbox and Certificate Manager.
import { X509Certificate } from 'node:crypto';
import { isList, isObject, type JsonObject, objectAt, objectsAt } from '../../json.ts';
import { ClientFailure, invalid, notFound, precondition } from '../cli/failures.ts';
import { type Call, type Command, TARGET } from '../resources/command.ts';
import { newId } from '../world/ids.ts';
import { partOf } from '../world/services.ts';
import type { Row, Stored } from '../world/state.ts';
import { edit, partList, type Service, serviceCommands, targetIn } from './define.ts';
import { choice, duration, fileAt, idOf, NEGATABLE_PROTECTION } from './flag-values.ts';
import { timeAfter } from './operations.ts';

export const KEY: Service = {
  words: 'kms symmetric-key',
  longestDescription: 1024,
  noun: 'Symmetric key',
  idPrefix: 'abj',
  statuses: ['ACTIVE'],
  hasGrants: true,
  allowsSameNames: true,
  settings: {
    'default-algorithm': choice('default_algorithm', [
      'aes-128',
      'aes-192',
      'aes-256',
      'aes-256-hsm',
      'gost-r-3412-2015-k',
    ]),
    'rotation-period': duration('rotation_period'),
    ...NEGATABLE_PROTECTION,
  },
  defaults: { default_algorithm: 'AES_128' },
  // Yandex's how-to turns the rotation off by an update without this flag.
  afterSettings({ flags }, { row }) {
    if (!flags.has('rotation-period')) row['rotation_period'] = undefined;
  },
  created: rotate,
};

/** A version keeps the algorithm that was its key's default when it was made. */
function rotate(_: Call, { id, row }: Stored): void {
  const algorithm = row['default_algorithm'];
  row['primary_version'] = { id: newId('abj'), key_id: id, status: 'ACTIVE', algorithm, primary: true };
}

export const SECRET: Service = {
  words: 'lockbox secret',
  longestDescription: 1024,
  noun: 'Secret',
  idPrefix: 'e6q',
  statuses: ['ACTIVE'],
  hasGrants: true,
  allowsSameNames: true,
  settings: { 'kms-key-id': idOf(KEY, 'kms_key_id', 'create'), ...NEGATABLE_PROTECTION },
  view(secret) {
    const current = currentVersion(secret);
    return { current_version: current && withoutPayload(current) };
  },
};

export const CERTIFICATE: Service = {
  words: 'certificate-manager certificate',
  longestDescription: 1024,
  noun: 'Certificate',
  idPrefix: 'fpq',
  createVerb: 'request',
  statuses: ['VALIDATING'],
  required: ['domains'],
  lacks: { request: ['chain', 'key'] },
  created({ flags }) {
    if (flags.text('challenge') === 'http' && flags.list('domains').some((domain) => domain.startsWith('*.')))
      throw invalid('A wildcard domain requires the DNS challenge');
  },
  settings: {
    domains: { type: 'list', path: 'domains', only: 'create' },
    challenge: { type: 'string', path: 'type', value: () => 'MANAGED', only: 'create' },
    chain: { type: 'string', path: 'serial', value: (path, call) => serialOf(fileAt(path, call)) },
    key: { type: 'string', path: 'status', value: (path, call) => fileAt(path, call) && 'ISSUED' },
    ...NEGATABLE_PROTECTION,
  },
};

/** Plain `create` imports a certificate. */
const IMPORTED: Service = {
  ...CERTIFICATE,
  createVerb: 'create',
  required: ['chain', 'key'],
  lacks: { create: ['domains', 'challenge'] },
  defaults: { type: 'IMPORTED' },
};

function serialOf(chain: string): string {
  try {
    return BigInt(`0x${new X509Certificate(chain).serialNumber}`).toString(16);
  } catch {
    throw invalid('The chain has no certificate');
  }
}

/** Only the console rolls a secret back, so a test writes `current_version` into the row. */
function currentVersion(secret: Stored): Row | undefined {
  const [versions, named] = [partOf(secret, 'versions'), objectAt(secret.row, 'current_version')?.['id']];
  return versions.find(({ id }) => id === named) ?? versions.at(-1);
}

/** An active version; by default the current one. */
export function versionOf(secret: Stored, id: string | undefined): Row {
  const versions = partOf(secret, 'versions');
  const found = id === undefined ? currentVersion(secret) : versions.find((one) => one['id'] === id);
  if (found === undefined) throw notFound(`Version ${id} not found`);
  if (found['status'] !== 'ACTIVE') throw precondition(`Version ${id} is not active`);
  return found;
}

function payloadOf({ flags, host }: Call): readonly JsonObject[] {
  const text = flags.text('payload') ?? '';
  try {
    const entries: unknown = JSON.parse(text === '-' ? (host.readStdin?.() ?? '') : text);
    if (isList(entries) && entries.every(isObject)) return entries;
  } catch {
    // Refused below.
  }
  throw new ClientFailure('payload must be a JSON array of entries');
}

/** The entries that the payload leaves out stay. One with only a key is removed. */
function addVersion(call: Call, secret: Stored): JsonObject {
  const versions = partOf(secret, 'versions');
  const given = payloadOf(call);
  const kept = objectsAt(currentVersion(secret) ?? {}, 'entries').filter(
    ({ key }) => !given.some((entry) => entry['key'] === key),
  );
  const version = {
    id: newId('e6q'),
    secret_id: secret.id,
    created_at: timeAfter(versions),
    description: call.flags.text('description'),
    status: 'ACTIVE',
    entries: [...kept, ...given.filter((entry) => Object.keys(entry).length > 1)],
  };
  if (version.entries.length > 32) throw invalid('A version has at most 32 entries');
  if (Buffer.byteLength(version.entries.map(({ text_value = '' }) => text_value).join('')) > 65_536)
    throw invalid('The values of a version have at most 64 KB');
  versions.push(version);
  delete secret.row['current_version'];
  return withoutPayload(version);
}

function scheduleDestruction({ flags }: Call, secret: Stored): JsonObject {
  const version = versionOf(secret, flags.text('version-id') ?? '');
  version['status'] = 'SCHEDULED_FOR_DESTRUCTION';
  return withoutPayload(version);
}

function withoutPayload({ entries, ...version }: Row): JsonObject {
  return { ...version, payload_entry_keys: objectsAt({ entries }, 'entries').map(({ key = '' }) => key) };
}

export const securityCommands: readonly Command[] = [
  ...[KEY, SECRET, CERTIFICATE].flatMap(serviceCommands),
  ...serviceCommands(IMPORTED).filter(({ words }) => words.endsWith(' create')),
  edit(KEY, 'rotate', {}, rotate),
  edit(SECRET, 'add-version', { description: 'string', payload: 'string' }, addVersion),
  edit(SECRET, 'schedule-version-destruction', { 'version-id': 'string' }, scheduleDestruction),
  {
    words: 'lockbox secret list-versions',
    flags: { ...TARGET, limit: 'int' },
    columns: ['id', 'status'],
    run: (call) => partList(call, 'versions', partOf(targetIn(SECRET, call), 'versions').map(withoutPayload).reverse()),
  },
  {
    words: 'lockbox payload get',
    flags: { ...TARGET, 'version-id': 'string' },
    run(call) {
      const { id, entries } = versionOf(targetIn(SECRET, call), call.flags.text('version-id'));
      return { output: { version_id: id, entries } };
    },
  },
];
