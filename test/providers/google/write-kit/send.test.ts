import { expect, test } from 'vitest';
import { repeatabilityOf } from '../../../../src/providers/google/write-kit/send.ts';

test.each([
  ['POST', 'folders', 'once'],
  ['POST', 'projects', 'once'],
  ['POST', 'projects/acme-shop:move', 'once'],
  ['POST', 'projects/acme-shop:setIamPolicy', 'once'],
  ['PATCH', 'projects/acme-shop', 'decided'],
  ['DELETE', 'folders/7', 'decided'],
] as const)('creates, moves and policy writes are never resent blindly: %s %s is %s', (method, path, expected) => {
  expect(repeatabilityOf({ service: 'cloudresourcemanager', method, path })).toBe(expected);
});
