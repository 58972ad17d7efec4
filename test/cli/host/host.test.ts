import { expect, it } from 'vitest';
import { styleOf } from '../../../src/cli/host/host.ts';

it('narrow terminals still get lines', () => {
  const style = (columns: number) => styleOf({ isTTY: true, columns }, {}, { color: true });
  expect(style(10)).toEqual({ color: true, width: 40, hasWindow: true });
  expect(style(200)).toEqual({ color: true, width: 200, hasWindow: true });
});
