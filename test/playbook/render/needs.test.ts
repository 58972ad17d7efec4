import { expect, test } from 'vitest';
import type { NeededOutput, NeededStack } from '../../../src/core/steps/needed-outputs.ts';
import { isUnknown, type Value } from '../../../src/core/values/value.ts';
import { Needs } from '../../../src/playbook/render/needs.ts';
import { Missing } from '../../../src/playbook/template/path-lookup.ts';

const OUTPUTS: Readonly<Record<string, NeededOutput>> = {
  team: { kind: 'value', value: 'blue' },
  net: { kind: 'value', value: { zones: ['a', 'b'] } },
  password: { kind: 'secret' },
  added: { kind: 'unpublished' },
  optional: { kind: 'skipped' },
};
const stackOf = (outputs: typeof OUTPUTS): NeededStack => ({ outputs: new Map(Object.entries(outputs)) });

/** Templates call the stack `base` by the name `shared`. */
function needsOf(stack: NeededStack | null = stackOf(OUTPUTS)) {
  const needs = new Needs(new Map([['shared', 'base']]), new Map(stack === null ? [] : [['base', stack]]));
  return { needs, read: (path: string) => needs.lookup(path.split('.'), ({ value }) => value) };
}

test('a template reads an output or a member of it, and the read is noted once, by its stack', () => {
  const { needs, read } = needsOf();
  expect(read('shared.outputs.team')).toBe('blue');
  expect(read('shared.outputs.net.zones')).toEqual(['a', 'b']);
  read('shared.outputs.team');
  expect(needs.outputsRead).toEqual([
    { stack: 'base', name: 'team' },
    { stack: 'base', name: 'net' },
  ]);
});

test.each([
  ['shared.outputs.teem', 'TEMPLATE_UNDEFINED'],
  ['shared.team', 'TEMPLATE_UNDEFINED'],
  ['shared.outputs.password', 'SECRET_MISPLACED'],
  ['shared.outputs.added', 'OUTPUT_NOT_PUBLISHED'],
  ['shared.outputs.optional', 'OUTPUT_NOT_PUBLISHED'],
])('%s throws %s, so that no default hides it', (path, code) => {
  expect(() => needsOf().read(path)).toThrow(expect.objectContaining({ code }));
});

test('a need that the stack lacks is undefined, and so is an output that a preview has not got', () => {
  expect(needsOf().read('base.outputs.team')).toBeInstanceOf(Missing);
  const preview = needsOf({ outputs: new Map(), unlisted: { kind: 'elsewhere' } });
  expect(preview.read('shared.outputs.team')).toBeInstanceOf(Missing);
});

test('the map of all outputs has only those with a value', () => {
  const outputs = { team: 'blue', net: { zones: ['a', 'b'] } };
  expect(needsOf().read('shared.outputs')).toEqual(outputs);
  expect(needsOf().read('shared')).toEqual({ outputs });
});

test('a stack that has published nothing is defined, but its outputs are an error', () => {
  for (const stack of [null, stackOf({ added: { kind: 'unpublished' } })]) {
    const { read } = needsOf(stack);
    expect(read('shared')).toEqual({ outputs: {} });
    expect(() => read('shared.outputs')).toThrow('Stack base has not published');
  }
});

test('an output that the run could not read is unknown, and its stack is noted', () => {
  const { needs, read } = needsOf(stackOf({ team: { kind: 'unread' } }));
  expect(isUnknown(read('shared.outputs.team') as Value)).toBe(true);
  expect([...needs.unread]).toEqual(['base']);
});
