import { type Document, isMap, isNode, isScalar, isSeq, visit } from 'yaml';
import { nearest } from '../../../core/text/did-you-mean.ts';
import {
  display,
  isJsonObject,
  type Json,
  type JsonObject,
  listAt,
  textAt,
  type ValueObject,
} from '../../../core/values/value.ts';
import { CHECKED_AT_CREATE, CLOUD_INIT_KEYS, holdsSecret } from './cloud-init-keys.ts';
import { type CheckedText, type Flaw, inLines, linesWith, parseMap } from './file-checks.ts';

/** cloud-init ignores user data without this first line. */
const HEADER = '#cloud-config';

/** The entry of `users` that stands for the image's own user. */
const DEFAULT_USER = 'default';

const AUTHORIZED_KEYS = 'ssh_authorized_keys';

/** Checks a cloud-init configuration whose variables are filled, and adds its header and the machine's `ssh_public_keys`. */
export function cloudConfig(written: string, desired: ValueObject): CheckedText {
  // A byte order mark would hide the header.
  const text = written.replace(/^\uFEFF/, '').replaceAll('\r\n', '\n');
  const refused = (...flaws: readonly Flaw[]) => ({ content: '', flaws: [...flaws, ...loneDollars(text, text)] });
  if (/^(#!|#include|#ps1|#cloud-boothook|## ?template:)/.test(text))
    return refused({ detail: 'is a script or a template, not a cloud-config.', hint: 'Put commands under runcmd.' });
  const body = text.replace(/^#cloud-config[ \t]*\n/, '');
  // An undeclared placeholder has its own error, and its braces must not cause a second one.
  const parsed = parseMap(text.replace(/\$\$|\$\{(\w+)\}/g, (whole, name) => (name ? `$(${name})` : whole)));
  if ('detail' in parsed) return refused(parsed);
  const { document, config } = parsed;
  const hasKeys = 'ssh_public_keys' in desired;
  const errors = [...keyFlaws(text, document, config), ...(hasKeys ? userFlaws(document, config, desired) : [])];
  const editable = parseMap(body);
  if (errors.some(({ isOfCreate }) => !isOfCreate)) return refused(...errors);
  if ('detail' in editable) return loneDollars(text, text).length > 0 ? refused() : refused(editable);
  const content = `${HEADER}\n${hasKeys ? withKeys(editable.document, editable.config, desired) : body}`;
  // Adding the keys turns an escape such as `\x24` into a dollar, and yc's environment may have a job's token.
  const flaws = [...errors, ...loneDollars(content, text), ...lockedOut(config, textAt(desired, 'ssh_public_key'))];
  return { content, flaws };
}

function loneDollars(content: string, source: string): readonly Flaw[] {
  if (!content.replaceAll('$$', '').includes('$')) return [];
  const lines = inLines(linesWith(source.replaceAll('$$', ''), /\$/));
  const detail = `has a "$"${lines}, which yc would replace by a variable of its own environment.`;
  return [{ detail, hint: `Write "$$" for each "$". To fill a \${NAME}, declare it in file_variables.` }];
}

function keyFlaws(text: string, { contents }: Document, config: JsonObject): readonly Flaw[] {
  const nodes = isMap(contents) ? contents.items.map(({ key }) => key).filter(isScalar) : [];
  const lines = (keys: readonly string[]) =>
    inLines(
      nodes
        .filter(({ value }) => keys.includes(String(value)))
        .map(({ range }) => text.slice(0, range?.[0]).split('\n').length),
    );
  const unknown = Object.keys(config).filter((key) => !CLOUD_INIT_KEYS.includes(key));
  const secret = Object.keys(config).filter((key) => holdsSecret(key, config[key] ?? null));
  const flaws: Flaw[] = [];
  if (unknown.length > 0) {
    const close = nearest(unknown[0] ?? '', CLOUD_INIT_KEYS);
    flaws.push({
      detail: `has a top-level key${lines(unknown)} that is not accepted, because cloud-init does not document it.`,
      hint: close === null ? 'Correct its name or its indent, or remove it.' : `Did you mean "${close}"?`,
    });
  }
  if (secret.length > 0)
    flaws.push({
      detail: `has a password, a token or a private key under the key${lines(secret)}, and metadata is not encrypted.`,
      hint: "Keep it in Lockbox, pass the secret's id in file_variables, and let the machine read it.",
      isOfCreate: secret.every((key) => CHECKED_AT_CREATE.includes(key)),
    });
  return flaws;
}

function userFlaws(document: Document, config: JsonObject, desired: ValueObject): readonly Flaw[] {
  if ('users' in config && !isSeq(document.get('users')))
    return [
      {
        detail: 'must have "users" as a list, so that ssh_public_keys can be added.',
        hint: 'Start each user with "- ".',
      },
    ];
  if (!hasUser(config, textAt(desired, 'ssh_username'))) return [];
  const hint = 'Define the user in one place: in the file, or by ssh_username and ssh_public_keys.';
  return [{ detail: 'defines the same user as ssh_username.', hint }];
}

function hasUser(config: JsonObject, name: string): boolean {
  return listAt(config, 'users').some((user) => (isJsonObject(user) ? user['name'] : user) === name);
}

/** Gives the keys to a new user `ssh_username`, or else to the image's default user. */
function withKeys(document: Document, config: JsonObject, desired: ValueObject): string {
  const [name, keys] = [textAt(desired, 'ssh_username'), listAt(desired, 'ssh_public_keys').map(display)];
  if (!('users' in config)) document.set('users', document.createNode([DEFAULT_USER]));
  else if (name === '' && !hasUser(config, DEFAULT_USER)) document.addIn(['users'], DEFAULT_USER);
  if (name === '') mergeKeys(document, config, keys);
  else
    document.addIn(['users'], { name, shell: '/bin/bash', sudo: 'ALL=(ALL) NOPASSWD:ALL', ssh_authorized_keys: keys });
  return document.toString({ lineWidth: 0, defaultStringType: 'QUOTE_DOUBLE', doubleQuotedAsJSON: true });
}

function mergeKeys(document: Document, config: JsonObject, keys: readonly Json[]): void {
  const list = document.get(AUTHORIZED_KEYS, true);
  const replaced = [list, ...(isSeq(list) ? list.items : [])].filter(isNode);
  // Other users may name the file's keys by an alias, and must not gain the step's.
  visit(document, {
    Alias: (_, alias) => {
      const source = alias.resolve(document);
      return source && replaced.includes(source) ? document.createNode(source.toJS(document)) : undefined;
    },
  });
  const own = [config[AUTHORIZED_KEYS] || []].flat();
  document.set(AUTHORIZED_KEYS, document.createNode([...own, ...keys.filter((key) => !own.includes(key))]));
}

function lockedOut(config: JsonObject, key: string): readonly Flaw[] {
  if (key === '' || !('users' in config) || hasUser(config, DEFAULT_USER)) return [];
  if (JSON.stringify(config['users']).includes(key)) return [];
  const detail = `has "users", which replaces the image's default user, so nobody can log in with ssh_public_key.`;
  const hint = 'Add "default" to users, or write the key as a list: ssh_public_keys: [<key>].';
  return [{ detail, hint, code: 'SSH_LOGIN' }];
}
