import { describe, expect, it } from 'vitest';
import { Secret } from '../../src/core/secrets/secret.ts';
import {
  eachLeafBelow,
  hasPath,
  isAtOrBelow,
  isBelow,
  isRelated,
  itemsAt,
  mapLeaves,
  memberAt,
  pathKeys,
  placeText,
  scalarTextsIn,
  textsIn,
  valueAt,
  valuesAt,
  withoutPositions,
  withValue,
} from '../../src/core/value-paths.ts';
import { unknownOf } from '../../src/core/values/value.ts';

const LATE = unknownOf(['projects/', { address: 'project', path: 'resource.id' }]);
const SERVICE = { containers: [{ image: 'app:1', port: 8080 }], 'a.b': true, note: '', gone: null };

it('takes fields and elements to be below a path, and no longer name', () => {
  const paths = ['disk', 'disk.size', 'disk[boot]', 'disks'];
  expect(paths.filter((path) => isAtOrBelow(path, 'disk'))).toEqual(paths.slice(0, 3));
  expect(paths.filter((path) => isBelow(path, 'disk'))).toEqual(paths.slice(1, 3));
  expect(paths.filter((path) => isRelated(path, 'disk.size'))).toEqual(paths.slice(0, 2));
});

describe('a walk through lists', () => {
  const disks = [{ tags: ['a', 'b'] }, { tags: null }, { size: 1 }];

  it('takes a list at the end, and null, for one value each', () => {
    expect(valuesAt({ disks }, ['disks', 'tags'])).toEqual([
      { value: ['a', 'b'], keys: ['disks', '0', 'tags'], holders: [{ disks }, disks[0]] },
      { value: null, keys: ['disks', '1', 'tags'], holders: [{ disks }, disks[1]] },
    ]);
  });

  it('gives the items of a list at the end, and none for null', () => {
    const found = itemsAt({ disks }, ['disks', 'tags']).map(({ keys, value }) => `${keys.join('.')}=${value}`);
    expect(found).toEqual(['disks.0.tags.0=a', 'disks.0.tags.1=b']);
  });

  it('does not enter an unknown value', () => {
    expect(valuesAt({ name: LATE }, ['name', 'parts'])).toEqual([]);
  });
});

describe('a read', () => {
  it('follows keys and list positions, and tells null from a missing member', () => {
    expect(valueAt(SERVICE, 'containers.0.image')).toBe('app:1');
    expect(memberAt(SERVICE, ['a.b'])).toBe(true);
    expect(valueAt(SERVICE, 'gone')).toBeNull();
    expect(valueAt(SERVICE, 'gone.deeper')).toBeUndefined();
  });

  it.each(['constructor', '__proto__', 'containers.length', 'containers.image', 'note.length'])(
    'finds nothing at %s',
    (path) => expect(valueAt(SERVICE, path)).toBeUndefined(),
  );

  it('does not enter a secret or an unknown value', () => {
    expect(memberAt({ password: Secret.of('x', 'env.PASSWORD') }, ['password', 'sources'])).toBeUndefined();
    expect(memberAt({ name: LATE }, ['name', 'parts'])).toBeUndefined();
  });
});

describe('a replacement', () => {
  it('changes one element of a list, in a copy', () => {
    expect(withValue(SERVICE, ['containers', '0', 'port'], 80)['containers']).toEqual([{ image: 'app:1', port: 80 }]);
    expect(SERVICE.containers[0]?.port).toBe(8080);
  });

  it('makes missing maps, and no element of a list', () => {
    expect(withValue({ gone: null }, ['gone', 'a', 'b'], 1)).toEqual({ gone: { a: { b: 1 } } });
    expect(withValue(SERVICE, ['containers', '1', 'port'], 80)).toEqual(SERVICE);
  });

  it('treats __proto__ as an ordinary key', () => {
    expect(JSON.stringify(withValue({}, ['__proto__', 'isAdmin'], true))).toBe('{"__proto__":{"isAdmin":true}}');
    expect('isAdmin' in {}).toBe(false);
  });
});

it('lists the strings of a value, without the parts of an unknown value', () => {
  expect(textsIn({ ...SERVICE, name: LATE })).toEqual(['app:1', '']);
});

it('lists numbers and booleans too where scalars are asked for', () => {
  expect(scalarTextsIn(SERVICE)).toEqual(['app:1', '8080', 'true', '']);
});

it('finds a path without positions in any element of a list', () => {
  const value = { disks: [{ size: 1 }, { boot: null }] };
  expect(['disks.boot', 'disks.type', 'constructor'].filter((path) => hasPath(value, path))).toEqual(['disks.boot']);
});

it('maps each leaf with its keys, and takes an unknown value as one leaf', () => {
  expect(mapLeaves({ a: [1, LATE] }, (_, keys) => keys.join('/'))).toEqual({ a: ['a/0', 'a/1'] });
});

it('visits only the leaves below a wanted key', () => {
  const visited: string[] = [];
  const value = { name: 'a', spec: { env: { one: 1, list: [2] }, port: 3 } };
  eachLeafBelow(
    value,
    (key) => key === 'env',
    (_, keys) => visited.push(keys.join('.')),
  );
  expect(visited).toEqual(['spec.env.one', 'spec.env.list.0']);
});

it("writes a place with its elements' names or keys, or else their positions", () => {
  const root = { apps: [{ name: 'web', env: [{ key: 'HOST', values: ['a'] }] }] };
  const place = placeText(root, ['apps', '0', 'env', '0', 'values', '0']);
  expect([place, withoutPositions(place)]).toEqual(['apps[web].env[HOST].values[0]', 'apps.env.values']);
});

it("splits a reference's path at dots and brackets, but not inside quotes", () => {
  expect(pathKeys(`items[0]['a.b']["c"].name`)).toEqual(['items', '0', 'a.b', 'c', 'name']);
});
