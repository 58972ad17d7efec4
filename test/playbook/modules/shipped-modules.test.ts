import { expect, test } from 'vitest';
import { shippedNames, shippedText } from '../../../src/playbook/modules/shipped-modules.ts';

test('a shipped module is found by its name, and by no path', () => {
  expect(shippedNames()).toContain('network');
  expect(shippedText('network')).toContain('workflow:');
  expect(['network.yaml', '../shipped/network', 'none'].map(shippedText)).toEqual([null, null, null]);
});
