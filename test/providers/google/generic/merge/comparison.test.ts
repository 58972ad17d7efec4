import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import type { Json, JsonObject } from '../../../../../src/core/values/value.ts';
import { mergeBehind } from '../../../../../src/providers/google/generic/merge/comparison.ts';
import { applied, merging } from '../../support/merging.ts';

const PAGE = readFileSync(new URL('../../../../../docs/maintainers/engine.md', import.meta.url), 'utf8');
const [HEADS = [], , ...ROWS] = (/^\| field \| applied .*?\n\n/ms.exec(PAGE)?.[0] ?? '')
  .trim()
  .split('\n')
  .map((line) => line.replaceAll('`', '').slice(2, -2).split(' | '));

/** The resource that a column of the page's table describes. */
function column(head: string): JsonObject {
  const resource = {};
  for (const row of ROWS) {
    const [path = '', cell = ''] = [row[0], row[HEADS.indexOf(head)]];
    if (cell !== '-') put(resource, path.match(/\w+/g) ?? [], JSON.parse(cell));
  }
  return resource;
}

function put(holder: Record<string, unknown>, [key = '', ...rest]: readonly string[], value: Json): void {
  holder[key] ??= rest.length === 0 ? value : rest[0] === '0' ? [] : {};
  if (rest.length > 0) put(holder[key] as Record<string, unknown>, rest, value);
}

test("the merge gives the values of the maintainers' worked example", async () => {
  const result = await merging('run.services', column('declared'), column('live'), applied(column('applied')));
  const { merged } = mergeBehind(result.seen);
  for (const side of ['next', 'managed', 'seen', 'normalized'] as const)
    expect(merged[side], side).toEqual(column(side));
  expect(Object.keys(result.changes)).toEqual(['scaling.maxInstanceCount', 'description']);
  expect(result.sent.map(({ query }) => query)).toEqual([{ updateMask: 'scaling,description' }]);
  expect(result.dropped.map(({ path }) => path)).toEqual(['template.timeout']);
});
