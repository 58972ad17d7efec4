import { expect, test } from 'vitest';
import type { Json, JsonObject } from '../../../../../src/core/values/value.ts';
import { policies } from '../../../../../src/providers/google/services/compute/policies.ts';

const covers = (...values: Json[]) => policies.functions?.['containsFirewallPort']?.(...values);
const tcp = (...ports: string[]) => ({ IPProtocol: 'tcp', ports });

test.each<[JsonObject, string[], boolean]>([
  [tcp('20-22'), ['tcp', '22'], true],
  [tcp('22-25'), ['tcp', '22'], true],
  [tcp('21', '23-25'), ['tcp', '22'], false],
  [tcp('8080'), ['tcp', '8000-9000'], true],
  [tcp('443'), ['tcp'], true],
  [tcp(), ['tcp', '22'], true],
  [tcp('53'), ['udp', '53'], false],
  [{ ipProtocol: '17' }, ['udp', '53'], true],
  [{ ipProtocol: 'all' }, ['icmp'], true],
])('the entry %j covers %j: %s', (entry, wanted, expected) => {
  expect(covers([entry], ...wanted)).toBe(expected);
});

test('a port that is no number or range fails the condition', () => {
  expect(() => covers([tcp('22')], 'tcp', 'ssh')).toThrow('a port is written like');
});
