import { expect, test } from 'vitest';
import {
  countMarks,
  hiddenOption,
  holdsHidden,
  holdsHiddenSetting,
  isHidden,
  isNamedMark,
  namedMark,
  OTHER_SECRET,
  REDACTED,
} from '../../../src/core/values/redaction-marks.ts';

test.each([
  [REDACTED, [isHidden, holdsHidden, holdsHiddenSetting]],
  [{ env: [REDACTED] }, [holdsHidden, holdsHiddenSetting]],
  [OTHER_SECRET, [holdsHidden, holdsHiddenSetting, isNamedMark]],
  [namedMark('env.KEY'), [isNamedMark]],
  [[hiddenOption('--port')], [holdsHiddenSetting]],
  [`a ${REDACTED}`, []],
  [null, []],
])('a mark counts only as a whole value: %j', (value, passing) => {
  expect([isHidden, holdsHidden, holdsHiddenSetting, isNamedMark].filter((passes) => passes(value))).toEqual(passing);
});

test('in a joined text, the marks are counted', () => {
  expect(['a', `${REDACTED}/${REDACTED}`].map(countMarks)).toEqual([0, 2]);
});
