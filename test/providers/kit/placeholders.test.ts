import { expect, test } from 'vitest';
import { PLACEHOLDERS } from '../../../src/providers/kit/placeholders.ts';

test("the placeholders keep their words, because the releases' digests cover them", () => {
  const words = Object.values(PLACEHOLDERS).filter((one) => typeof one === 'string');
  expect(words).toEqual([
    '<nonce>',
    '<resolved id>',
    'folders/<resolved>',
    '<cloud of the folder>',
    '<digest of the spec>',
    '<private copy of the user data>',
    '<private copy of the Compose file>',
    '<private file>',
    '<its key>',
    '<any that a removal has left with this entry>',
  ]);
  const { inputFile, publicAddress, domainId, bytes, ruleId } = PLACEHOLDERS;
  expect([inputFile, publicAddress, domainId, bytes].map((of) => of('x'))).toEqual([
    '<x>',
    '<public address of x>',
    '<id of x>',
    '<bytes of x GiB>',
  ]);
  const rule = { direction: 'ingress', protocol: 'tcp', cidrs: ['10.0.0.0/8', '::/0'] };
  expect(ruleId(rule)).toBe('<id of ingress tcp 10.0.0.0/8 and ::/0>');
  expect(ruleId({ ...rule, from_port: 22, to_port: 23 })).toBe('<id of ingress tcp 22-23 10.0.0.0/8 and ::/0>');
});
