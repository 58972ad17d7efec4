import { expect, test } from 'vitest';
import { CRON, MEMORY, PROCESSORS, TIME_ZONE } from '../../../../../src/providers/google/generic/model/value-forms.ts';

const FORMS = { CRON, MEMORY, PROCESSORS, TIME_ZONE };

test.each<[keyof typeof FORMS, string[]]>([
  ['TIME_ZONE', ['Europe/Berlin', 'UTC', 'Etc/UTC', 'US/Pacific']],
  [
    'CRON',
    [
      '59 23 31 12 7',
      '0 0 1 1 0',
      '*/90 * * * MON',
      'CRON_TZ=Europe/Berlin 0 9 * * *',
      'every 5 minutes',
      '1 of month 09:00',
    ],
  ],
  ['MEMORY', ['512Mi', '0.5Gi', '1G', '129e6', '1073741824']],
  ['PROCESSORS', ['2', '0.5', '500m']],
])('%s accepts %j', (form, texts) => {
  expect(texts.filter((text) => FORMS[form](text) !== null)).toEqual([]);
});

test.each<[keyof typeof FORMS, string, string]>([
  ['TIME_ZONE', 'New York', 'America/New_York'],
  ['CRON', '0 9 * *', 'has 4 fields'],
  ['CRON', '60 9 * * *', '60 as its minute'],
  ['CRON', '0 9-24 * * *', '24 as its hour'],
  ['CRON', '0 9 0 * *', '0 as its day of the month'],
  ['CRON', '0 9 * 13 *', '13 as its month'],
  ['CRON', '0 9 * * 8', '8 as its day of the week'],
  ['CRON', 'TZ=Europe/Berln 0 9 * * *', 'Europe/Berlin'],
  ['MEMORY', '512', 'such as 512Mi'],
  ['MEMORY', '2 gb', 'did you mean "2Gi"?'],
  ['PROCESSORS', '2 cores', 'not a number of processors'],
])('%s refuses "%s": %s', (form, text, words) => {
  const slip = FORMS[form](text);
  expect(`${slip?.detail} ${slip?.hint}`).toContain(words);
});
