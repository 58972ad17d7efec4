import { isIPv4 } from 'node:net';
import { hasSecretForm } from '../../../core/secrets/secret-forms.ts';
import { refusedCharacter } from '../../../core/text/characters.ts';
import { type Cidr, contains, formatAddress, parseCidr } from '../../../core/values/cidr.ts';
import type { Rule } from '../../kit/inputs.ts';

export const LABEL_LENGTH = 63;
const SLUG_CHARACTER = /[-_a-z0-9]/;

/** Quotes the start of a user's text for a message. */
export function quoted(text: string): string {
  return JSON.stringify(text.slice(0, 80));
}

/** `%s` in the detail stands for the value. `allowed` matches one character. */
export function matches(pattern: RegExp, detail: string, allowed: RegExp): Rule {
  return (value) =>
    pattern.test(value) ? null : detail.replace('%s', () => quoted(value)) + refusedCharacter(value, allowed);
}

export const slugRule = matches(
  /^[a-z]([-_a-z0-9]{0,61}[a-z0-9])?$/,
  '%s must have 1 to 63 lower-case letters, digits, "-" and "_", start with a letter and end with a letter or digit.',
  SLUG_CHARACTER,
);
export const logicalIdRule = matches(
  /^[a-z][-_a-z0-9]{0,62}$/,
  'logical_id %s must have 1 to 63 lower-case letters, digits, "-" and "_", and start with a letter.',
  SLUG_CHARACTER,
);
export const usernameRule = matches(
  /^[a-z_][-a-z0-9_]{0,31}$/,
  'The user name %s must have 1 to 32 lower-case letters, digits, "_" and "-".',
  SLUG_CHARACTER,
);
export const zoneRule = matches(
  /^[a-z]{2}[a-z0-9-]{0,40}-[a-z]$/,
  '%s is not a zone; expected one such as ru-central1-a.',
  /[-a-z0-9]/,
);

/** For a flag of the type `string`, which needs no quoting. */
export function lineRule(subject: string, most: number): Rule {
  const character = /[^\p{Cc}\p{Cf}\p{Cs}\p{Zl}\p{Zp}]/u;
  const detail = `${subject} has at most ${most} characters on one line, without control characters.`;
  return matches(new RegExp(`^${character.source}{0,${most}}$`, 'u'), detail, character);
}

export function descriptionRule(most = 256): Rule {
  return withoutSecrets('The description', 'Write it without the secret.', lineRule('A description', most));
}

export function withoutSecrets(subject: string, remedy: string, rule: Rule): Rule {
  const refusal = `${subject} looks like a secret, and would become an argument of yc. ${remedy}`;
  return (text) => (hasSecretForm(text, false) ? refusal : rule(text));
}

export const digestRule = matches(/^[0-9a-f]{64}$/, 'A SHA-256 has 64 lower-case hexadecimal digits.', /[0-9a-f]/);

export const wordRule = matches(
  /^\w[\w.-]{0,99}$/,
  '%s must have 1 to 100 letters, digits, "_", "." and "-".',
  /[\w.-]/,
);
export const versionRule = matches(/^\d+\.\d{2}$/, '%s is not a version such as "1.30". Write it in quotes.', /[\d.]/);
export const entryKeyRule = matches(
  /^[\w./\\@-]{1,256}$/,
  '%s is not a key of a secret: 1 to 256 letters, digits and "_./\\@-".',
  /[\w./\\@-]/,
);
export const variableRule = matches(/^[a-zA-Z]\w{0,255}$/, '%s is not the name of a variable.', /\w/);
export const postgresNameRule = matches(
  /^\w[\w-]{0,62}$/,
  '%s must have 1 to 63 letters, digits, "_" and "-", and not start with "-".',
  /[\w-]/,
);
export const domainRule = matches(
  /^(?=.{1,254}$)(\*\.)?[a-z0-9_][-a-z0-9_]*(\.[-a-z0-9_]+)*\.?$/,
  '%s is not a domain name such as shop.example.com.',
  /[-a-z0-9_.*]/,
);

export function bareDomain(name: string): string {
  return name.toLowerCase().replace(/\.$/, '');
}

export function ipv4Rule(text: string): string | null {
  return isIPv4(text) ? null : `${quoted(text)} is not an IPv4 address.`;
}

/** Ids are opaque, but never have a character that means something to a command line. */
export const idRule = matches(
  /^[a-z0-9]{3,50}$/,
  '%s is not an id; expected 3 to 50 lower-case letters and digits.',
  /[a-z0-9]/,
);

export function isId(value: string): boolean {
  return idRule(value) === null;
}

export function labelRule(subject: string): Rule {
  const detail = `${subject} %s does not fit a label: 1 to 63 lower-case letters, digits, "-" and "_".`;
  return matches(/^[-_0-9a-z]{1,63}$/, detail, SLUG_CHARACTER);
}

/** Parses an IPv4 range. Null if it has leading zeros or host bits. */
export function ipv4Network(text: string): Cidr | null {
  const cidr = parseCidr(text);
  return cidr?.bits === 32 && text === `${formatAddress(cidr.first, 32)}/${cidr.prefix}` ? cidr : null;
}

export function cidrRule(text: string): string | null {
  if (ipv4Network(text) !== null) return null;
  return `${quoted(text)} is not an IPv4 network such as 10.42.0.0/24; the host bits must be zero.`;
}

const PRIVATE_RANGES = ['10.0.0.0/8', '172.16.0.0/12', '192.168.0.0/16'];

export function privateCidrRule(text: string): string | null {
  const cidr = ipv4Network(text);
  if (cidr === null) return cidrRule(text);
  const isPrivate = PRIVATE_RANGES.flatMap((range) => parseCidr(range) ?? []).some((range) => contains(range, cidr));
  return isPrivate ? null : `${text} is in none of the private ranges ${PRIVATE_RANGES.join(', ')}.`;
}

export function subnetCidrRule(text: string): string | null {
  const prefix = ipv4Network(text)?.prefix;
  if (prefix === undefined) return `The ipv4_cidr ${cidrRule(text)}`;
  return prefix >= 16 && prefix <= 28
    ? privateCidrRule(text)
    : `A subnet has a prefix from /16 to /28, not /${prefix}.`;
}

const RSA_BITS = { min: 2048, max: 16384 };
const MAX_TEXT = 16_384;

/** An OpenSSH public key without its comment; null if it is invalid. */
export function bareSshKey(text: string): string | null {
  if (text.length > MAX_TEXT || /[\r\n\0]/.test(text.trim())) return null;
  const [type = '', encoded = ''] = text.trim().split(/[ \t]+/);
  const bytes = Buffer.from(encoded, 'base64');
  const [name, ...fields] = fieldsOf(bytes) ?? [];
  if (bytes.toString('base64') !== encoded || name?.toString('latin1') !== type) return null;
  const isEd25519 = type === 'ssh-ed25519' && fields.length === 1 && fields[0]?.length === 32;
  return isEd25519 || (type === 'ssh-rsa' && isRsa(fields)) ? `${type} ${encoded}` : null;
}

/** The user and key in the metadata item `ssh-keys`. Null unless it has just one key, which a step could declare. */
export function sshLoginOf(item: string): { readonly user: string; readonly key: string } | null {
  const [, user = '', line = ''] = /^([\w.-]+):(.*)$/.exec(item.trim()) ?? [];
  const key = bareSshKey(line);
  return key === null ? null : { user, key };
}

export function sshKeyRule(text: string): string | null {
  return bareSshKey(text) === null
    ? 'The SSH key is not an OpenSSH public key: ssh-ed25519, or ssh-rsa with 2048 to 16384 bits.'
    : null;
}

/** The length-prefixed fields of a key, up to its last byte. */
function fieldsOf(bytes: Buffer): readonly Buffer[] | null {
  const fields: Buffer[] = [];
  let at = 0;
  while (at < bytes.length) {
    if (at + 4 > bytes.length) return null;
    const end = at + 4 + bytes.readUInt32BE(at);
    if (end > bytes.length) return null;
    fields.push(bytes.subarray(at + 4, end));
    at = end;
  }
  return fields;
}

function isRsa(fields: readonly Buffer[]): boolean {
  const [exponent = 0n, modulus = 0n] = fields.map(positiveInteger);
  const bits = modulus.toString(2).length;
  return fields.length === 2 && bits >= RSA_BITS.min && bits <= RSA_BITS.max && exponent > 1n && exponent % 2n === 1n;
}

/** The value of an SSH mpint; 0 if it is negative or has a needless leading zero. */
function positiveInteger(bytes: Buffer): bigint {
  const [first = 0, second = 0] = bytes;
  return first > 127 || (first === 0 && second < 128) ? 0n : BigInt(`0x${bytes.toString('hex')}`);
}

/** The file itself is checked when it is read. */
export function pathRule(value: string): string | null {
  const isPlain = !/\p{Cc}/u.test(value) && value.length <= 1024 && !value.split('/').includes('..');
  return isPlain ? null : 'A path has no ".." or control characters.';
}
