import { createPrivateKey, X509Certificate } from 'node:crypto';
import * as z from 'zod/mini';
import type { InputProblem } from '../../../core/steps/action-spec.ts';
import { listAt, orNull, textAt, type ValueObject } from '../../../core/values/value.ts';
import { protects } from '../../kit/dangers.ts';
import { choiceField, problem, textField } from '../../kit/inputs.ts';
import { defineKind, descriptionUpTo, protectionObstacle } from '../define-kind.ts';
import { fileField, fileFlag, NEGATABLE_PROTECTION, setField, sorted } from '../inputs/fields.ts';
import { bareDomain, domainRule, matches } from '../inputs/formats.ts';
import { base, bool, freeText, listOf, statusOf, word } from '../yc/response-schemas.ts';

const STATUSES = ['VALIDATING', 'INVALID', 'ISSUED', 'REVOKED', 'RENEWING', 'RENEWAL_FAILED'];

const DOMAIN = textField('domains', { rule: domainRule, normalize: bareDomain });

const PEM_BYTES = 2 ** 21;
const CHAIN = fileField('chain_file', { flag: '--chain', noun: 'certificate chain', maxBytes: PEM_BYTES });
const KEY = fileField('key_file', { flag: '--key', noun: 'private key', maxBytes: PEM_BYTES, isPrivate: true });
const IMPORT_INPUTS = ['serial', 'chain_file', 'key_file'];

const serialRule = matches(/^[0-9a-f]{1,64}$/, '%s is not a serial number in hexadecimal digits.', /[0-9a-f]/);
/** The cloud prints a serial as a number, without leading zeros. */
const plainSerial = (serial: string) => serial.toLowerCase().replace(/:|^[0:]+(?=.)/g, '');

/**
 * A managed certificate, or an imported one. No step waits for a managed one to be issued, because the record that
 * proves the domain comes later.
 */
export const certificate = defineKind({
  kind: 'certificate',
  service: 'certificatemanager',
  command: ['certificate-manager', 'certificate'],
  noun: 'certificate',
  dangers: { deletion_protection: protects() },
  plural: 'certificates',
  data: 'none',
  roles: { read: 'auditor', prefixes: ['certificate-manager'] },
  fields: [
    descriptionUpTo(1024),
    { input: setField(DOMAIN, { min: 1, max: 100 }), change: 'replace', flag: '--domains' },
    {
      input: choiceField('challenge', ['dns', 'http'], { holdsUpChecks: true }),
      change: 'create only',
      flag: '--challenge',
    },
    {
      // The serial stands for both files: the cloud shows it, and it reveals nothing about the key.
      input: textField('serial', { isStatic: true, rule: serialRule, normalize: plainSerial }),
      change: 'in place',
      flag: () => [CHAIN, KEY].flatMap(fileFlag),
      refusal: (_, actual) => (actual === '' ? "can't be set for a managed certificate" : null),
    },
    CHAIN,
    KEY,
    NEGATABLE_PROTECTION,
  ],
  input: {
    hiddenNoun: 'challenge type',
    defaults: (values) => ('domains' in values ? { challenge: 'dns' } : {}),
    check: (values) => [...checkOrigin(values), ...checkChallenge(values)],
    checkFiles: checkPair,
  },
  results: { outputs: ['challenge_cname'], examples: ({ id }) => challengeOf(id) },
  requests: { replacesLabels: true },
  create: { verb: (desired) => ('serial' in desired ? 'create' : 'request') },
  row: z.object({
    ...base,
    status: z.optional(word),
    type: z.optional(word),
    domains: listOf(z.string()),
    serial: freeText,
    deletion_protection: bool,
  }),
  live: (found) => ({
    status: statusOf(found.status, STATUSES),
    deletionObstacle: protectionObstacle(found.deletion_protection),
    outputs: challengeOf(found.id),
    fields: {
      description: found.description,
      // An imported certificate's domains follow from its files, and a managed one's serial changes by itself.
      serial: found.type === 'IMPORTED' ? plainSerial(found.serial) : '',
      domains: found.type === 'IMPORTED' ? '' : sorted(found.domains),
      deletion_protection: found.deletion_protection,
    },
  }),
});

/** The target of `_acme-challenge.<domain>`. Unlike the listed challenges, it stays the same for every renewal. */
function challengeOf(certificateId: string) {
  return { challenge_cname: `${certificateId}.cm.yandexcloud.net.` };
}

function checkOrigin(values: ValueObject): readonly InputProblem[] {
  const given = IMPORT_INPUTS.filter((key) => key in values);
  const detail = 'A certificate needs either "domains", or "serial", "chain_file" and "key_file".';
  if (given.length > 0 && ('domains' in values || 'challenge' in values))
    return [problem(given.slice(0, 1), detail, 'INPUT_CONFLICT', 'Keep one of them.')];
  return 'domains' in values || given.length === IMPORT_INPUTS.length ? [] : [problem([], detail, 'MISSING_KEY')];
}

function checkChallenge(values: ValueObject): readonly InputProblem[] {
  const wildcard = listAt(values, 'domains').find((domain) => typeof domain === 'string' && domain.startsWith('*.'));
  if (wildcard === undefined || values['challenge'] !== 'http') return [];
  return [problem(['challenge'], `The wildcard ${wildcard} needs the DNS check.`, 'INPUT_CONFLICT', 'challenge: dns')];
}

function checkPair(contents: ReadonlyMap<string, Buffer>, desired: ValueObject): readonly InputProblem[] {
  const first = orNull(() => new X509Certificate(contents.get('chain_file') ?? ''));
  if (first === null) return [problem(['chain_file'], 'The chain does not start with a certificate in PEM format.')];
  const serial = plainSerial(first.serialNumber);
  if (serial !== textAt(desired, 'serial')) {
    const hint = `If it is the right one, set serial: "${serial}".`;
    return [problem(['serial'], "The chain's first certificate has another serial number.", 'INVALID_VALUE', hint)];
  }
  const key = orNull(() => createPrivateKey(contents.get('key_file') ?? ''));
  if (key === null) return [problem(['key_file'], 'The private key must be in PEM format, without a passphrase.')];
  return first.checkPrivateKey(key) ? [] : [problem(['key_file'], 'The private key is not that of the certificate.')];
}
