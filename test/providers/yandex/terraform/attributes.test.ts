import { expect, it } from 'vitest';
import { inSeconds } from '../../../../src/providers/yandex/terraform/attributes.ts';

it.each([
  ['500ms', '0.5s'],
  ['1m500ms', '60.5s'],
  ['8760h0m0s', '31536000s'],
  [90, '90s'],
  ['0s', null],
  [undefined, null],
])("a state's duration %j is %j", (duration, seconds) => {
  expect(inSeconds(duration)).toBe(seconds);
});
