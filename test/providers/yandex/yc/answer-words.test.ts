import { expect, test } from 'vitest';
import { word } from '../../../../src/providers/yandex/yc/response-schemas.ts';

test('a zone or other word in an answer of yc may not look like a flag', () => {
  expect(['--malformed', 'ru-central1-a'].map((zone) => word.safeParse(zone).success)).toEqual([false, true]);
});
