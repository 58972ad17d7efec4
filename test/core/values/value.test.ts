import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import {
  DeferredTemplate,
  deferred,
  display,
  displayObject,
  isKnown,
  isUnknown,
  type Json,
  knownAfterApply,
  once,
  type Reference,
  referencesIn,
  resolveValue,
  scalarText,
  unknownOf,
  type Value,
} from '../../../src/core/values/value.ts';

const folder: Reference = { address: 'folder', path: 'resource.name' };
const project: Reference = { address: 'project', path: '' };
const never = (): undefined => undefined;
const lookupOf = (known: Readonly<Record<string, Json>>) => (ref: Reference) => known[ref.address];

function templateOf(text: string): DeferredTemplate {
  return new DeferredTemplate({ text, fingerprint: '0123456789', required: [] }, never);
}

test('plain JSON is known, displays as itself and resolves to itself', async () => {
  await fc.assert(
    fc.property(fc.jsonValue(), (json) => {
      const value = JSON.parse(JSON.stringify(json)) as Value;
      expect(isKnown(value)).toBe(true);
      expect(referencesIn(value)).toEqual([]);
      expect(display(value)).toEqual(value);
      expect(resolveValue(value, never, never)).toEqual(value);
    }),
  );
});

test('no text or map of a playbook is taken for an unknown value', () => {
  expect(isUnknown('(known after apply: folder.resource.name)')).toBe(false);
  expect(isUnknown({ refs: [], parts: [], template: null })).toBe(false);
  expect(isUnknown(undefined)).toBe(false);
});

test('references are found wherever they stand, in order', () => {
  const value: Value = {
    a: unknownOf([folder]),
    b: [1, { c: unknownOf(['x', project, folder]) }],
    d: deferred(templateOf('{{ x }}'), [project]),
  };
  expect(referencesIn(value)).toEqual([folder, project, folder, project]);
  expect(isKnown(value)).toBe(false);
});

test('an unknown value is shown as its reference', () => {
  expect(knownAfterApply(folder)).toBe('(known after apply: folder.resource.name)');
  expect(display({ a: unknownOf(['x-', project]), b: [unknownOf([folder])] })).toEqual({
    a: 'x-(known after apply: project)',
    b: ['(known after apply: folder.resource.name)'],
  });
  expect(displayObject({ a: deferred(templateOf('t'), [project, folder]) })).toEqual({
    a: '(known after apply: project, folder.resource.name, expression 01234567)',
  });
});

test('a lone reference becomes the value itself, of whatever type', () => {
  for (const known of ['text', 0, false, null, [1], { a: 1 }] as const) {
    expect(resolveValue([unknownOf([folder])], lookupOf({ folder: known }), never)).toEqual([known]);
  }
});

test('references inside a string are interpolated; unknown ones remain', () => {
  const text = unknownOf(['f=', folder, ' p=', project]);
  expect(resolveValue(text, lookupOf({ folder: 'folders/1', project: 7 }), never)).toBe('f=folders/1 p=7');
  const half = resolveValue(text, lookupOf({ folder: 'folders/1' }), never);
  expect(display(half)).toBe('f=folders/1 p=(known after apply: project)');
  expect(referencesIn(half)).toEqual([project]);
  expect(resolveValue(half, lookupOf({ project: null }), never)).toBe('f=folders/1 p=null');
});

test('a result that looks like a reference is still a result', () => {
  const hostile = { address: 'project', path: 'x' };
  expect(resolveValue(unknownOf(['x', folder]), lookupOf({ folder: hostile }), never)).toBe(
    `x${JSON.stringify(hostile)}`,
  );
});

test('a template that branches on a result is evaluated once the result is known', () => {
  const template = templateOf('{{ steps.folder.x > 1 }}');
  const value = deferred(template, [folder]);
  expect(resolveValue({ a: value }, never, never)).toEqual({ a: value });
  expect(resolveValue({ a: value }, never, (given) => (given === template ? false : undefined))).toEqual({ a: false });
});

test('a scalar is interpolated as text, anything else as JSON', () => {
  expect(['a', 1, true, null, ['b'], { c: 1 }].map((value) => scalarText(value))).toEqual([
    'a',
    '1',
    'true',
    'null',
    '["b"]',
    '{"c":1}',
  ]);
});

test.each([null, undefined])('once remembers a result of %s', (result) => {
  const asked: string[] = [];
  const find = once((key) => {
    asked.push(key);
    return result;
  });
  expect([find('a'), find('a')]).toEqual([result, result]);
  expect(asked).toEqual(['a']);
});
