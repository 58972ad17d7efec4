import { type Json, type JsonObject, nonEmpty, numberAt, objectsAt, stringAt } from '../../json.ts';
import { spreadGrants } from '../realistic/accounts.ts';
import { ApiError, invalidArgument } from '../wire/errors.ts';
import type { Binding, StoredPolicy } from '../world/state.ts';
import type { World } from '../world/world.ts';
import { acceptBindings, hideCondition } from './bindings.ts';

const VERSIONS = [0, 1, 3];
const MASK_FIELDS = new Set(['bindings', 'etag', 'auditConfigs', 'version']);

/** The policy as a reader of `requestedVersion` sees it; `resource` is the canonical name. */
export function readPolicy(world: World, resource: string, requestedVersion: number): Json {
  if (!VERSIONS.includes(requestedVersion))
    throw invalidArgument('Invalid requested policy version; valid versions are 0, 1 and 3.');
  const policy = world.state.policies[resource];
  const etag = etagOf(policy?.micros).toString('base64');
  if (policy === undefined) return { etag };
  const bindings = requestedVersion < 3 ? policy.bindings.map(hideCondition) : policy.bindings;
  const version = hasConditions(bindings) ? 3 : 1;
  return { version, etag, bindings: nonEmpty(bindings), auditConfigs: nonEmpty(policy.auditConfigs) };
}

/** setIamPolicy: returns the stored policy with its new etag. */
export function writePolicy(world: World, resource: string, sent: JsonObject, updateMask: string | undefined): Json {
  const mask = parseMask(updateMask);
  const current = world.state.policies[resource];
  const version = numberAt(sent, 'version') ?? 0;
  if (!VERSIONS.includes(version)) throw invalidArgument('Invalid policy version; valid versions are 0, 1 and 3.');
  const etag = mask.has('etag') ? stringAt(sent, 'etag') : undefined;
  if (etag !== undefined && etag !== '') {
    checkEtag(etag, current);
    // A write below version 3 may drop conditions only if it has no etag.
    if (version < 3 && mask.has('bindings') && hasConditions(current?.bindings ?? []))
      throw invalidArgument('The policy has conditional bindings: it can only be changed with policy version 3.');
  }
  const bindings = mask.has('bindings') ? newBindings(world, resource, sent, version) : (current?.bindings ?? []);
  const auditConfigs = mask.has('auditConfigs') ? objectsAt(sent, 'auditConfigs') : (current?.auditConfigs ?? []);
  if (world.knobs.rejectEmptyProjectPolicy === true && resource.startsWith('projects/') && bindings.length === 0) {
    throw invalidArgument('Policy must contain at least one binding.');
  }
  spreadGrants(world, resource, bindings);
  world.put('policies', resource, { bindings, auditConfigs, micros: world.nextMicros() });
  return readPolicy(world, resource, 3);
}

function newBindings(world: World, resource: string, sent: JsonObject, version: number): readonly Binding[] {
  const bindings = acceptBindings(sent, resource, world.knobs);
  if (version < 3 && hasConditions(bindings)) throw invalidArgument('Conditional bindings require policy version 3.');
  return bindings;
}

function hasConditions(bindings: readonly Binding[]): boolean {
  return bindings.some((binding) => binding.condition !== undefined);
}

function parseMask(updateMask: string | undefined): ReadonlySet<string> {
  if (updateMask === undefined || updateMask === '') return new Set(['bindings', 'etag']);
  const fields = updateMask
    .split(',')
    .map((field) => (field.trim() === 'audit_configs' ? 'auditConfigs' : field.trim()));
  const unknown = fields.find((field) => !MASK_FIELDS.has(field));
  if (unknown !== undefined) throw invalidArgument(`Invalid update mask path: ${unknown}`);
  return new Set(fields);
}

function checkEtag(etag: string, current: StoredPolicy | undefined): void {
  // gcloud sends the etag back in the URL-safe alphabet. Node decodes both.
  const sent = Buffer.from(etag, 'base64');
  const stored = etagOf(current?.micros);
  if (sent.equals(stored)) return;
  throw new ApiError(
    'ABORTED',
    'There were concurrent policy changes. Please retry the whole read-modify-write with exponential backoff. ' +
      `The request's ETag '${quoteEtag(sent)}' did not match the current policy's ETag '${quoteEtag(stored)}'.`,
  );
}

/** The etag of a policy that was never set: bytes 00 20 01. */
const NEVER_SET = Buffer.from([0x00, 0x20, 0x01]);

/** Eight bytes: 07, then the microseconds of the last write in big-endian order. */
function etagOf(micros: number | undefined): Buffer {
  if (micros === undefined) return NEVER_SET;
  const bytes = Buffer.alloc(8);
  bytes.writeBigUInt64BE(BigInt(micros));
  bytes[0] = 0x07;
  return bytes;
}

/** Bytes as the conflict message quotes them: C escapes, octal for unprintable ones. */
function quoteEtag(bytes: Buffer): string {
  let text = '';
  for (const byte of bytes) {
    const character = String.fromCharCode(byte);
    if (character === "'" || character === '\\') text += `\\${character}`;
    else if (byte >= 0x20 && byte < 0x7f) text += character;
    else text += `\\${byte.toString(8).padStart(3, '0')}`;
  }
  return text;
}
