import { expect, it } from 'vitest';
import { verdictOn } from '../support/verdicts.ts';

it.each([
  ['allowed', 'denied'],
  ['denied', 'allowed'],
])("can't turn a firewall rule's %s into %s", async (before, after) => {
  const rule = (action: string) => ({ [action]: [{ IPProtocol: 'tcp' }] });
  expect(await verdictOn('compute.firewalls', rule(after), rule(before))).toBe('fixed');
});
