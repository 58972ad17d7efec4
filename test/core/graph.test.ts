import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { closureOf, compareText, type Edges, junctionsIn, topologicalOrder } from '../../src/core/graph.ts';

const edgesOf = (entries: Readonly<Record<string, readonly string[]>>): Edges => new Map(Object.entries(entries));

/** Acyclic graphs: each node depends only on earlier nodes. */
const acyclic: fc.Arbitrary<Edges> = fc
  .array(fc.array(fc.nat(), { maxLength: 4 }), { minLength: 1, maxLength: 25 })
  .map(
    (needs) =>
      new Map(needs.map((list, index) => [`n${index}`, index === 0 ? [] : list.map((need) => `n${need % index}`)])),
  );

test('every node comes once, after its dependencies', async () => {
  await fc.assert(
    fc.property(acyclic, (edges) => {
      const result = topologicalOrder(edges);
      const order = result.kind === 'ordered' ? result.order : [];
      expect([...order].sort()).toEqual([...edges.keys()].sort());
      for (const [node, needs] of edges)
        for (const need of needs) expect(order.indexOf(need)).toBeLessThan(order.indexOf(node));
    }),
  );
});

test('the order does not depend on the order in which the graph was written', async () => {
  await fc.assert(
    fc.property(acyclic, (edges) => {
      const turned = new Map([...edges].reverse().map(([node, needs]) => [node, [...needs].reverse()]));
      expect(topologicalOrder(turned)).toEqual(topologicalOrder(edges));
    }),
  );
});

test('a junction gives the same order as the edges that it stands for', async () => {
  await fc.assert(
    fc.property(acyclic, (edges) => {
      const joined = new Map<string, string[]>([...edges.keys()].map((node) => [node, []]));
      const junctionOf = junctionsIn(joined);
      for (const [node, needs] of edges) joined.get(node)?.push(...junctionOf(needs));
      expect(topologicalOrder(joined)).toEqual(topologicalOrder(edges));
    }),
  );
});

test('ties go by address', () => {
  expect(topologicalOrder(edgesOf({ b: [], a: ['c'], c: [], 'b[1]': [] }))).toEqual({
    kind: 'ordered',
    order: ['b', 'b[1]', 'c', 'a'],
  });
});

test('a cycle is printed with its first node repeated at the end', () => {
  expect(topologicalOrder(edgesOf({ a: ['b'], b: ['c'], c: ['b'], d: [] }))).toEqual({
    kind: 'cycles',
    cycles: [['b', 'c', 'b']],
  });
  expect(topologicalOrder(edgesOf({ a: ['a'] }))).toEqual({ kind: 'cycles', cycles: [['a', 'a']] });
});

test('reports each separate cycle, without the nodes that only depend on one', () => {
  const edges = edgesOf({ a: ['b'], b: ['a'], c: ['a'], d: ['e', 'c'], e: ['d'], f: [], g: ['g', 'f'] });
  expect(topologicalOrder(edges)).toEqual({
    kind: 'cycles',
    cycles: [
      ['a', 'b', 'a'],
      ['d', 'e', 'd'],
      ['g', 'g'],
    ],
  });
});

test('limits the number of reported cycles', () => {
  const many = Object.fromEntries(Array.from({ length: 5000 }, (_, index) => [`n${index}`, [`n${index}`]]));
  const result = topologicalOrder(edgesOf(many));
  expect(result.kind === 'cycles' ? result.cycles.length : 0).toBe(20);
});

test('finds any cycle, and each of its edges is a real dependency', async () => {
  await fc.assert(
    fc.property(acyclic, fc.nat(), fc.nat(), (edges, one, other) => {
      const [low = 0, high = 0] = [one % edges.size, other % edges.size].sort((a, b) => a - b);
      const closed = new Map(edges);
      closed.set(`n${low}`, [...(edges.get(`n${low}`) ?? []), `n${high}`]);
      closed.set(`n${high}`, [...(closed.get(`n${high}`) ?? []), `n${low}`]);
      const result = topologicalOrder(closed);
      const [cycle = []] = result.kind === 'cycles' ? result.cycles : [];
      expect(cycle.length).toBeGreaterThan(1);
      expect(cycle.at(-1)).toBe(cycle[0]);
      for (const [index, node] of cycle.slice(0, -1).entries()) expect(closed.get(node)).toContain(cycle[index + 1]);
    }),
  );
});

test('a closure has exactly the transitive dependencies', () => {
  const edges = edgesOf({ a: ['b'], b: ['c', 'a'], c: [], d: ['a'] });
  expect([...closureOf(['a'], edges)].sort()).toEqual(['a', 'b', 'c']);
  expect([...closureOf([], edges)]).toEqual([]);
});

test('texts compare by UTF-16 code units', () => {
  expect(['b', 'ä', 'a', 'B', 'a'].sort(compareText)).toEqual(['B', 'a', 'a', 'b', 'ä']);
});
