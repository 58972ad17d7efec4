import { isUtf8 } from 'node:buffer';
import { type Document, isMap, isScalar, isSeq, parseDocument } from 'yaml';
import type { Code } from '../../../core/diagnostics.ts';
import type { InputProblem } from '../../../core/steps/action-spec.ts';
import {
  display,
  isJsonObject,
  type JsonObject,
  listAt,
  textAt,
  type ValueObject,
} from '../../../core/values/value.ts';
import { problem } from '../../kit/inputs.ts';
import { FileError } from '../local-files.ts';

export interface UserData {
  readonly content: string;
  readonly warnings: readonly InputProblem[];
}

export class UserDataError extends FileError {
  constructor(code: Code, detail: string, hint?: string, input = 'user_data_file') {
    super(problem([input], detail, code, hint));
  }
}

/** The cloud's limit for one value of metadata. */
export const MAX_BYTES = 256 * 1024;

/** cloud-init ignores user data without this first line. */
const HEADER = '#cloud-config';

/** The entry of `users` that stands for the image's own user. */
const DEFAULT_USER = 'default';

const LOGIN_FIELDS = ['ssh_pwauth', 'disable_root', 'users'];
const FIELDS = [
  ...LOGIN_FIELDS,
  'package_update',
  'package_upgrade',
  'packages',
  'write_files',
  'runcmd',
  'final_message',
];

export function tooLarge(subject: string): UserDataError {
  const detail = `${subject} has more than ${MAX_BYTES / 1024} KiB, counting the line ${HEADER} and ssh_public_keys.`;
  return new UserDataError('INVALID_VALUE', detail);
}

/** Checks a cloud-init configuration, and adds its header and the machine's `ssh_public_keys`. */
export function cloudConfig(bytes: Buffer, subject: string, desired: ValueObject): UserData {
  const invalid = (detail: string, hint?: string) => new UserDataError('INVALID_VALUE', `${subject} ${detail}`, hint);
  if (!isUtf8(bytes)) throw invalid('is not UTF-8 text.', 'Save it as UTF-8.');
  // The decoder drops a byte order mark, which would hide the header.
  const text = new TextDecoder().decode(bytes).replaceAll('\r\n', '\n');
  if (/^(#!|#include|#ps1|#cloud-boothook|## ?template:)/.test(text))
    throw invalid('is a script or a template, not a cloud-config.', 'Put commands under runcmd.');
  const body = text.replace(/^#cloud-config[ \t]*\n/, '');
  // Every scalar stays text, so that `0644` and `yes` reach cloud-init as they were written.
  const document = parseDocument(body, { schema: 'failsafe', logLevel: 'error' });
  const config = contentOf(document);
  if (config === null) {
    const line = document.errors[0]?.linePos?.[0].line;
    const hint = line === undefined ? undefined : `See its line ${line + (body === text ? 0 : 1)}.`;
    throw invalid('must be one YAML map or JSON object, with no key twice.', hint);
  }
  const others = Object.keys(config).filter((key) => !FIELDS.includes(key));
  if (others.length > 0) {
    // Messages never quote user data, so they give the field's line number.
    const line = text.slice(0, text.length - body.length + offsetOfUnknownField(document)).split('\n').length;
    const detail = `has fields that are not accepted (${others.length}), the first in line ${line}.`;
    throw invalid(detail, `Accepted: ${FIELDS.join(', ')}.`);
  }
  const hasKeys = 'ssh_public_keys' in desired;
  if (hasKeys && 'users' in config && !isSeq(document.get('users')))
    throw invalid('must have "users" as a list, so that ssh_public_keys can be added.');
  if (hasKeys && hasUser(config, textAt(desired, 'ssh_username')))
    throw invalid(
      'defines the same user as ssh_username.',
      'Define the user in one place: in the file, or by ssh_username and ssh_public_keys.',
    );
  const content = `${HEADER}\n${hasKeys ? withKeys(document, config, desired) : body}`;
  // Adding the keys turns an escape such as `\x24` into a dollar, and yc's environment may have a job's token.
  if (content.replaceAll('$$', '').includes('$'))
    throw invalid(
      'has a "$", which yc would replace by a variable of its own environment.',
      'Write "$$" for each "$".',
    );
  if (Buffer.byteLength(content) > MAX_BYTES) throw tooLarge(subject);
  return { content, warnings: lockedOut(config, subject, textAt(desired, 'ssh_public_key')) };
}

function contentOf(document: Document): JsonObject | null {
  try {
    // Throws on aliases that are missing, circular or too many.
    const value: unknown = JSON.parse(JSON.stringify(document.toJS()));
    return document.errors.length === 0 && isJsonObject(value) ? value : null;
  } catch {
    return null;
  }
}

function offsetOfUnknownField({ contents }: Document): number {
  const keys = isMap(contents) ? contents.items.map(({ key }) => key).filter(isScalar) : [];
  return keys.find(({ value }) => !FIELDS.includes(String(value)))?.range?.[0] ?? 0;
}

function hasUser(config: JsonObject, name: string): boolean {
  return listAt(config, 'users').some((user) => (isJsonObject(user) ? user['name'] : user) === name);
}

/** Gives the keys to a new user `ssh_username`, or else to the image's default user. */
function withKeys(document: Document, config: JsonObject, desired: ValueObject): string {
  const [name, keys] = [textAt(desired, 'ssh_username'), display(listAt(desired, 'ssh_public_keys'))];
  if (!('users' in config)) document.set('users', document.createNode([DEFAULT_USER]));
  else if (name === '' && !hasUser(config, DEFAULT_USER)) document.addIn(['users'], DEFAULT_USER);
  if (name === '') document.set('ssh_authorized_keys', keys);
  else
    document.addIn(['users'], { name, shell: '/bin/bash', sudo: 'ALL=(ALL) NOPASSWD:ALL', ssh_authorized_keys: keys });
  return document.toString({ lineWidth: 0, defaultStringType: 'QUOTE_DOUBLE', doubleQuotedAsJSON: true });
}

function lockedOut(config: JsonObject, subject: string, key: string): readonly InputProblem[] {
  if (key === '' || !('users' in config) || hasUser(config, DEFAULT_USER)) return [];
  if (JSON.stringify(config['users']).includes(key)) return [];
  const detail = `${subject} has "users", which replaces the image's default user, so nobody can log in with ssh_public_key.`;
  const hint = 'Add "default" to users, or write the key as a list: ssh_public_keys: [<key>].';
  return [problem(['user_data_file'], detail, 'SSH_LOGIN', hint)];
}
