import { expect, test } from 'vitest';
import { hclComments, hclString } from '../../../src/views/terraform/hcl.ts';

test.each([
  ['a"b\\c', '"a\\"b\\\\c"'],
  [`\${file("x")} %{if} $5 100%`, `"$\${file(\\"x\\")} %%{if} $5 100%"`],
  ['a\n}\u202e\u{e0001}é', '"a\\u000a}\\u202e\\U000e0001é"'],
  ['##[error]', '"#\\u0023[error]"'],
])('%j stays text', (text, written) => {
  expect(hclString(text)).toBe(written);
});

test('a line break does not end a comment', () => {
  expect(hclComments(['a\r\nimport {'])).toMatch(/^# a.+import \{\n$/);
});
