import { expect, test } from 'vitest';
import { advice, harmless } from '../../../../src/core/command-hints.ts';
import { diagnostic } from '../../../../src/core/diagnostics.ts';
import { Secret } from '../../../../src/core/secrets/secret.ts';
import { SOURCES } from '../../../../src/core/secrets/secret-sources.ts';
import type { WriteChange } from '../../../../src/core/steps/action-spec.ts';
import { REDACTED } from '../../../../src/core/values/redaction-marks.ts';
import {
  OpenSecrets,
  openSecrets,
  withOpenSecrets,
} from '../../../../src/providers/google/write-kit/unwrap-secrets.ts';
import { ok, refusal, scriptedWriting, topicDeclaration, topicWrite } from '../support/scripted.ts';

const PASSWORD = 'correct/horse "battery"';
const VERSION = 'projects/acme-logs/secrets/key/versions/3';
const REF = { address: 'key', path: 'value', isPayload: true };
const OF_PAYLOAD = new Secret({ sources: ['steps.key.value'], refs: [REF] }, (result) => result(REF));
const whyMissing = diagnostic('PAYLOAD_MISSING', 'It is missing.');
const MISSING = new Secret({ sources: ['env.VENDOR'], whyMissing }, () => 'stand-in');
const payload = (bytes: Buffer) => ok({ payload: { data: bytes.toString('base64') } });

const writeWith = (secret: Secret, change: WriteChange = 'create') =>
  topicWrite(change, {
    declaration: { ...topicDeclaration(), secrets: new Map([['login.password', secret]]) },
    desired: { [SOURCES]: [{ from: [VERSION] }] },
  });

test("a version's payload is read, and put in its own place alone", async () => {
  const { writing, calls } = scriptedWriting([payload(Buffer.from(PASSWORD))]);
  const opened = await openSecrets(writeWith(OF_PAYLOAD), writing);
  const filled = opened.kind === 'ok' && opened.value.fill({ login: { password: REDACTED }, password: REDACTED });
  expect(filled).toEqual({ login: { password: PASSWORD }, password: REDACTED });
  expect(calls).toMatchObject([{ method: 'GET', path: `v1/${VERSION}:access` }]);
});

test('a delete reads no payload', async () => {
  const { writing, calls } = scriptedWriting([refusal(403)]);
  expect([(await openSecrets(writeWith(OF_PAYLOAD, 'delete'), writing)).kind, calls]).toEqual(['ok', []]);
});

test.each([
  ['is a secret, and it is empty', Secret.of(''), []],
  ['is missing', MISSING, []],
  ['is empty', OF_PAYLOAD, [payload(Buffer.from(''))]],
  ['is not UTF-8 text', OF_PAYLOAD, [payload(Buffer.from([0xff]))]],
  ['could not be read', OF_PAYLOAD, [refusal(403)]],
])('nothing is written with a value that %s', async (words, secret, script) => {
  const write = () => Promise.reject(new Error('written'));
  expect(await withOpenSecrets(writeWith(secret), scriptedWriting(script).writing, write)).toMatchObject({
    kind: 'failed',
    why: { detail: expect.stringContaining(words) },
  });
});

test.each([
  PASSWORD,
  JSON.stringify(PASSWORD).slice(1, -1),
  Buffer.from(PASSWORD).toString('base64'),
  encodeURIComponent(PASSWORD),
  'correct/horse',
])('a failure that quotes the secret as %s is redacted', async (quoted) => {
  const why = diagnostic('INVALID_VALUE', `Bad: ${quoted}`, { hint: `Fix ${quoted}` });
  const write = async () => ({ kind: 'failed', why }) as const;
  expect(await withOpenSecrets(writeWith(Secret.of(PASSWORD)), scriptedWriting([]).writing, write)).toMatchObject({
    why: { detail: `Bad: ${REDACTED}`, hint: `Fix ${REDACTED}` },
  });
});

test('a secret that spans two parts of a detail or a hint is redacted', () => {
  const split = advice`Bad: long-${harmless('password')}`;
  const secrets = new OpenSecrets(new Map([['password', 'long-password']]), []);
  expect(secrets.scrub(diagnostic('INVALID_VALUE', split, { hint: split }))).toMatchObject({
    detail: `Bad: ${REDACTED}`,
    hint: `Bad: ${REDACTED}`,
  });
});

test('a live value that the request carried is redacted too, and so is the password of a URL', () => {
  const why = diagnostic('INVALID_VALUE', 'Bad: long-password');
  const carried = [{ url: 'postgres://app:long-password@db/main' }];
  expect(new OpenSecrets(new Map(), []).scrub(why, carried).detail).toBe(`Bad: ${REDACTED}`);
});
