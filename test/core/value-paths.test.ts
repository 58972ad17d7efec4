import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { Secret } from '../../src/core/secrets/secret.ts';
import {
  anchoredPath,
  dottedPath,
  eachLeafBelow,
  elementAtEnd,
  elementAtStart,
  elementsOn,
  hasPath,
  isAtOrBelow,
  isBelow,
  isRelated,
  itemsAt,
  lastField,
  mapLeaves,
  memberAt,
  pathKeys,
  pathParts,
  placeText,
  scalarTextsIn,
  textsIn,
  topField,
  valueAt,
  valuesAt,
  withoutPositions,
  withValue,
} from '../../src/core/value-paths.ts';
import { type Json, unknownOf } from '../../src/core/values/value.ts';

const LATE = unknownOf(['projects/', { address: 'project', path: 'resource.id' }]);
const SERVICE = { containers: [{ image: 'app:1', port: 8080 }], 'a.b': true, note: '', gone: null };

it('takes fields and elements to be below a path, and no longer name', () => {
  const paths = ['disk', 'disk.size', 'disk[boot]', 'disks'];
  expect(paths.filter((path) => isAtOrBelow(path, 'disk'))).toEqual(paths.slice(0, 3));
  expect(paths.filter((path) => isBelow(path, 'disk'))).toEqual(paths.slice(1, 3));
  expect(paths.filter((path) => isRelated(path, 'disk.size'))).toEqual(paths.slice(0, 2));
});

it('leaves out the positions in an anchored path, and in the last field', () => {
  const keys = ['containers', '0', 'args', '12'];
  expect([anchoredPath(keys), lastField(keys)]).toEqual(['.containers.args', 'args']);
  expect([anchoredPath(['0']), lastField(['0'])]).toEqual(['', '']);
});

describe('a path through elements whose names have dots and brackets', () => {
  const text = fc.string({ unit: fc.constantFrom('a', '0', '.', ' ', '/', '\n'), maxLength: 3 });
  const around = (inner: fc.Arbitrary<string>) =>
    fc.tuple(text, inner, text).map(([before, inside, after]) => `${before}[${inside}]${after}`);
  const names = fc
    .array(fc.oneof(text, around(text), around(around(text))), { maxLength: 2 })
    .map((all) => all.join(''));
  const fields = fc.constantFrom('disk', 'disks', 'env');
  const routes = fc.array(fc.record({ field: fields, name: fc.option(names) }), { minLength: 1, maxLength: 4 });
  type Route = readonly { readonly field: string; readonly name: string | null }[];
  const partsOf = (route: Route) => route.map(({ field, name }) => (name === null ? [field] : [field, `[${name}]`]));
  const pathOf = (route: Route) =>
    partsOf(route)
      .map((parts) => parts.join(''))
      .join('.');

  it('is taken apart as it was built', async () => {
    await fc.assert(
      fc.property(routes, (route) => {
        const path = pathOf(route);
        const elements = route.flatMap(({ field, name }, at) => {
          const list = pathOf([...route.slice(0, at), { field, name: null }]);
          return name === null ? [] : { list, name, rest: pathOf(route.slice(at + 1)) };
        });
        expect(elementsOn(path)).toEqual(elements);
        expect(elementAtEnd(path)).toEqual(route.at(-1)?.name === null ? undefined : elements.at(-1));
        expect(elementAtStart(path.slice(topField(path).length))?.name).toBe(route[0]?.name ?? undefined);
        expect(pathParts(path)).toEqual(partsOf(route).flat());
        expect(withoutPositions(path)).toBe(route.map(({ field }) => field).join('.'));
      }),
    );
  });

  it('is at or below another only if it starts with all its parts', async () => {
    await fc.assert(
      fc.property(routes, routes, routes, (shared, one, other) => {
        const route = [...shared, ...one];
        for (const outer of [shared, route, other, [...shared, ...other]]) {
          const parts = partsOf(route).flat();
          const startsAlike = partsOf(outer)
            .flat()
            .every((part, at) => part === parts[at]);
          expect(isAtOrBelow(pathOf(route), pathOf(outer))).toBe(startsAlike);
        }
      }),
    );
  });

  it('leads, in its dotted form, to the value whose place it is', async () => {
    await fc.assert(
      fc.property(routes, (route) => {
        const root = route.reduceRight<Json>(
          (inner, { field, name }) => ({ [field]: name === null ? inner : [{ name, value: inner }] }),
          'leaf',
        );
        const keys = route.flatMap(({ field, name }) => (name === null ? [field] : [field, '0', 'value']));
        const dotted = withoutPositions(placeText(root, keys));
        expect(dotted).toBe(dottedPath(keys));
        expect(valuesAt(root, dotted.split('.'))).toMatchObject([{ value: 'leaf', keys }]);
      }),
    );
  });

  it.each([
    ['access[serviceAccount:p.svc.id.goog[ns/sa]].role', 'access.role'],
    ['rules[a [b].ports[0]', 'rules.ports'],
    ['rules[a] b].ports[0]', 'rules.ports'],
    ['labels.a[0]b', 'labels.a[0]b'],
    ['labels.a[b', 'labels.a[b'],
  ])('%s has the dotted form %s', (path, dotted) => expect(withoutPositions(path)).toBe(dotted));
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
