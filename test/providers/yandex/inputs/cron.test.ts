import { expect, test } from 'vitest';
import { cronRule } from '../../../../src/providers/yandex/inputs/cron.ts';

test.each([
  '0 3 ? * *',
  '59 23 31 12 ? 2099',
  '*/15 9-17 ? jan,JUL MON-FRI',
  '0 0 L * ?',
  '0 0 15W * ?',
  '0 0 ? * FRI#3',
  '0 0 ? * 6L',
])('%s is a schedule', (text) => {
  expect(cronRule(text)).toBeNull();
});

test.each([
  ['0 3 ? *', 'is not a cron expression'],
  ['60 3 ? * *', 'for the minutes'],
  ['*/0 3 ? * *', 'for the minutes'],
  ['0 24 ? * *', 'for the hours'],
  ['0 3 32W * ?', 'for the day of month'],
  ['0 3 ? 13 *', 'for the month'],
  ['0 3 ? * 0', 'for the day of week'],
  ['0 3 ? * FRI#6', 'for the day of week'],
  ['0 3 ? * * 2100', 'for the year'],
  ['0 3 * * *', 'must be "?"'],
  ['0 3 ? * ?', 'must be "?"'],
])('%s is refused: %s', (text, says) => {
  expect(cronRule(text)).toContain(says);
});
