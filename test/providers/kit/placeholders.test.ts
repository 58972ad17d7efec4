import { expect, test } from 'vitest';
import { PLACEHOLDERS } from '../../../src/providers/kit/placeholders.ts';

test("a rule's placeholder tells it from the other rules of its group", () => {
  const { ruleId } = PLACEHOLDERS;
  const rule = { direction: 'ingress', protocol: 'tcp', cidrs: ['10.0.0.0/8', '::/0'] };
  expect(ruleId(rule)).toBe('<id of ingress tcp 10.0.0.0/8 and ::/0>');
  expect(ruleId({ ...rule, from_port: 22, to_port: 23 })).toBe('<id of ingress tcp 22-23 10.0.0.0/8 and ::/0>');
});
