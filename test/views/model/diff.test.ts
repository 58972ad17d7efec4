import { describe, expect, test } from 'vitest';
import type { Json } from '../../../src/core/values/value.ts';
import { detailTexts } from '../../../src/views/model/details.ts';
import { type DiffStyle, diffDetails } from '../../../src/views/model/diff.ts';
import { planStep } from '../support/plans.ts';
import { planBody } from '../support/render.ts';

describe('fields', () => {
  test('a map is diffed key by key, including removals', () => {
    const diff = {
      labels: { desired: { a: '1', b: '2' }, actual: { a: '1', c: '3' } },
      gone: { desired: null, actual: 'x' },
    };
    expect(planBody([planStep({ change: 'update', present: true, diff })])).toContain(
      '    labels.c: "3" → (removed)\n    labels.b: (not set) → "2"\n    gone: x → (removed)\n',
    );
  });
});

const script = (version: number) => `#!/bin/sh\ninstall ${version}\nstart\n`;
const diffOf = (actual: Json, desired: Json, style: DiffStyle = 'change') =>
  diffDetails({ diff: { field: { actual, desired } } }, style).flatMap(detailTexts);

test('a new script is shown line by line', () => {
  expect(diffOf(null, script(1))).toEqual(['field:', '  + | #!/bin/sh', '  + | install 1', '  + | start']);
});

test('a script inside a list has only its changed lines, below its keys', () => {
  const items = (version: number) => [{ key: 'boot', value: script(version) }];
  expect(diffOf(items(1), items(2))).toEqual([
    'field:',
    '    • key: boot',
    '      value:',
    '  -     | install 1',
    '  +     | install 2',
  ]);
});

test('the order of the keys in an element is no change', () => {
  const [live, declared] = [
    { port: 80, cidr: 'a' },
    { cidr: 'a', port: 80 },
  ];
  expect(diffOf([live], [{ cidr: 'b', port: 81 }, declared])).toEqual(['field:', '  + • cidr: b', '  +   port: 81']);
  const signed = diffOf([{ ...live, run: script(1) }], [{ ...declared, run: script(2) }]).filter((line) =>
    /^ +[-+]/.test(line),
  );
  expect(signed).toEqual(['  -     | install 1', '  +     | install 2']);
});

test('an adoption says which lines are the live ones', () => {
  expect(diffOf(script(1), script(2), 'compare')).toEqual([
    'field: - declared, + live',
    '  - 2 | install 2',
    '  + 2 | install 1',
  ]);
});

test('a change of the last line break alone is visible', () => {
  expect(diffOf(['a\nb'], ['a\nb\n'])).toEqual(['field:', '  - ["a\\nb"]', '  + ["a\\nb\\n"]']);
});
