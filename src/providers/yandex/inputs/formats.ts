import { Buffer } from 'node:buffer';
import type { Rule } from '../../kit/inputs.ts';

const NAME = /^[a-z]([-a-z0-9]{0,61}[a-z0-9])?$/;
const ID = /^[a-z0-9]{3,50}$/;
const ZONE = /^[a-z]{2}[a-z0-9-]{0,40}-[a-z]$/;
const LABEL_VALUE = /^[-_0-9a-z]{1,63}$/;
const USERNAME = /^[a-z_][-a-z0-9_]{0,31}$/;
const PLAIN = /^[^\p{Cc}\p{Cf}\p{Cs}\p{Zl}\p{Zp}]{0,256}$/u;
const PROPERTY = /^[^,[\]{}"']*$/;

function matches(pattern: RegExp, detail: (value: string) => string): Rule {
  return (value) => (pattern.test(value) ? null : detail(JSON.stringify(value.slice(0, 80))));
}

/** Valid for every kind: compute is stricter than vpc. */
export const nameRule = matches(
  NAME,
  (value) =>
    `The name ${value} must have 1 to 63 lower-case letters, digits and hyphens, start with a letter and not end with a hyphen.`,
);

/** Ids are opaque, but never have a character that means something to a command line. */
export const idRule = matches(ID, (value) => `${value} is not an id; expected 3 to 50 lower-case letters and digits.`);

export function isId(value: string): boolean {
  return ID.test(value);
}

export const zoneRule = matches(ZONE, (value) => `${value} is not a zone; expected one such as ru-central1-a.`);

export const descriptionRule = matches(
  PLAIN,
  () => 'A description has at most 256 characters on one line, without control characters.',
);

/** A rule is passed as one argument, in which these characters separate the properties. */
export const ruleDescriptionRule: Rule = (value) => {
  if (!PROPERTY.test(value)) return "A rule's description can't hold commas, brackets, braces and quotes.";
  return descriptionRule(value);
};

export const usernameRule = matches(
  USERNAME,
  (value) => `The user name ${value} must have 1 to 32 lower-case letters, digits, "_" and "-".`,
);

export const digestRule = matches(/^[0-9a-f]{64}$/, () => 'A SHA-256 has 64 lower-case hexadecimal digits.');

export function labelValueProblem(what: string, value: string): string | null {
  if (LABEL_VALUE.test(value)) return null;
  return `${what} ${JSON.stringify(value.slice(0, 80))} does not fit a label: 1 to 63 lower-case letters, digits, "-" and "_".`;
}

/** An IPv4 network: the first address as a number, and the length of its prefix. */
export interface Cidr {
  readonly first: number;
  readonly prefix: number;
}

const CIDR = /^(\d{1,3})\.(\d{1,3})\.(\d{1,3})\.(\d{1,3})\/(\d{1,2})$/;

/** Strict: no leading zeros, no host bits. */
export function parseCidr(text: string): Cidr | null {
  const match = CIDR.exec(text);
  if (match === null) return null;
  const parts = match.slice(1);
  if (parts.some((part) => part.length > 1 && part.startsWith('0'))) return null;
  const [a = 0, b = 0, c = 0, d = 0, prefix = 0] = parts.map(Number);
  if ([a, b, c, d].some((octet) => octet > 255) || prefix > 32) return null;
  const first = ((a * 256 + b) * 256 + c) * 256 + d;
  return first % sizeOf(prefix) === 0 ? { first, prefix } : null;
}

function sizeOf(prefix: number): number {
  return 2 ** (32 - prefix);
}

export function overlaps(one: Cidr, other: Cidr): boolean {
  return one.first < other.first + sizeOf(other.prefix) && other.first < one.first + sizeOf(one.prefix);
}

function notStrict(text: string): string {
  return `${JSON.stringify(text.slice(0, 80))} is not an IPv4 network such as 10.42.0.0/24; the host bits must be zero.`;
}

export const cidrRule: Rule = (text) => (parseCidr(text) === null ? notStrict(text) : null);

export const subnetCidrRule: Rule = (text) => {
  const cidr = parseCidr(text);
  if (cidr === null) return notStrict(text);
  return cidr.prefix >= 16 && cidr.prefix <= 28 ? null : `A subnet has a prefix from /16 to /28, not /${cidr.prefix}.`;
};

const RSA_BITS = { min: 2048, max: 16384 };
const MAX_TEXT = 16_384;
const BASE64 = /^[A-Za-z0-9+/]+={0,2}$/;

/** An OpenSSH public key without its comment; null if it is invalid. */
export function bareSshKey(text: string): string | null {
  if (text.length > MAX_TEXT || /[\r\n\0]/.test(text.trim())) return null;
  const [type = '', encoded = ''] = text.trim().split(/[ \t]+/);
  if (!BASE64.test(encoded) || Buffer.from(encoded, 'base64').toString('base64') !== encoded) return null;
  const fields = fieldsOf(Buffer.from(encoded, 'base64'));
  if (fields?.[0]?.toString('latin1') !== type) return null;
  const valid = type === 'ssh-ed25519' ? isEd25519(fields) : type === 'ssh-rsa' && isRsa(fields);
  return valid ? `${type} ${encoded}` : null;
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

function isEd25519(fields: readonly Buffer[]): boolean {
  return fields.length === 2 && fields[1]?.length === 32;
}

function isRsa(fields: readonly Buffer[]): boolean {
  const [, exponent, modulus] = fields;
  if (fields.length !== 3 || exponent === undefined || modulus === undefined) return false;
  const bits = bitsOf(modulus);
  const isOdd = ((exponent.at(-1) ?? 0) & 1) === 1;
  return bits !== null && bits >= RSA_BITS.min && bits <= RSA_BITS.max && isOdd && (bitsOf(exponent) ?? 0) > 1;
}

/** The bit length of an SSH mpint; null if it is negative or has a needless leading zero. */
function bitsOf(bytes: Buffer): number | null {
  const [first, second] = bytes;
  if (first === undefined || first > 127 || (first === 0 && (second ?? 0) < 128)) return null;
  const digits = bytes.toString('hex').replace(/^0+/, '');
  return digits === '' ? null : (digits.length - 1) * 4 + Number.parseInt(digits.charAt(0), 16).toString(2).length;
}

/** The file itself is checked when it is read. */
export function pathRule(value: string): string | null {
  const isPlain = !/[\p{Cc},]/u.test(value) && value.length <= 1024 && !value.split('/').includes('..');
  return isPlain ? null : 'user_data_file is a path without "..", commas and control characters.';
}

export const slugRule = matches(
  /^[a-z]([-_a-z0-9]{0,61}[a-z0-9])?$/,
  (value) =>
    `${value} must have 1 to 63 lower-case letters, digits, "-" and "_", start with a letter and end with a letter or digit.`,
);
