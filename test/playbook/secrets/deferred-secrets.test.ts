import { expect, test } from 'vitest';
import { Secret } from '../../../src/core/secrets/secret.ts';
import { unknownOf } from '../../../src/core/values/value.ts';
import { closePayload, secretOfUnknown } from '../../../src/playbook/secrets/deferred-secrets.ts';

const payloadOf = (address: string) => ({ address, path: 'value', isPayload: true });
const NAME = { address: 'db', path: 'resource.name' };
const formOf = (...parts: Parameters<typeof unknownOf>[0]) => secretOfUnknown(unknownOf(parts)).form;

test('an unknown value becomes a secret only if it refers to a payload', () => {
  const closed = closePayload(unknownOf([NAME, ':', payloadOf('word')]));
  expect(closed).toBeInstanceOf(Secret);
  expect(closed).toMatchObject({ sources: ['steps.word.value'] });
  expect(closePayload(unknownOf([NAME]))).not.toBeInstanceOf(Secret);
});

test('its value waits for the results', () => {
  const secret = secretOfUnknown(unknownOf(['app:', payloadOf('word')]));
  expect([secret.reveal(), secret.reveal(() => 'made-up')]).toEqual([undefined, 'app:made-up']);
});

test("its form follows the public text around a payload, and not the step's name", () => {
  expect(formOf('app:', payloadOf('word'))).toBe(formOf('app:', payloadOf('renamed')));
  expect(formOf('app:', payloadOf('word'))).not.toBe(formOf('web:', payloadOf('word')));
  expect([formOf(payloadOf('word')), formOf('app:', NAME)]).toEqual([null, null]);
});
