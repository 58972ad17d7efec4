import { expect, test } from 'vitest';
import {
  argumentAt,
  asTemplate,
  parseArguments,
  pathsOf,
  sampleOf,
} from '../../../../src/providers/kit/terraform/arguments.ts';

const ALL = parseArguments('name disk(size# source(ids*)) nat? labels=');

test('a block comes before its members, and ends at its bracket', () => {
  const paths = pathsOf(ALL).map((path) => `${path.join('.')} ${argumentAt(ALL, path)?.type}`);
  expect(paths).toEqual([
    'name text',
    'disk block',
    'disk.size number',
    'disk.source block',
    'disk.source.ids list',
    'nat boolean',
    'labels map',
  ]);
  expect(argumentAt(ALL, ['name', 'size'])).toBeUndefined();
});

test('a sample has each block as a list, and markers that lead back to their arguments', () => {
  expect(sampleOf(ALL)).toEqual({
    name: '__name__',
    disk: [{ size: 2, source: [{ ids: ['__ids__'] }] }],
    nat: true,
    labels: { key: '__labels__' },
  });
  expect(asTemplate('projects/__project__/keys/__key_ring__')).toBe('projects/{project}/keys/{key_ring}');
});
