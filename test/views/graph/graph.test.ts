import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { closureOf } from '../../../src/core/graph.ts';
import { renderDot } from '../../../src/views/graph/dot.ts';
import { type Drawing, drawingOf, membersOf } from '../../../src/views/graph/drawing.ts';
import { renderMermaid } from '../../../src/views/graph/mermaid.ts';
import { whyUnprintable } from '../support/hostile.ts';
import { fullView, MARKUP_NAMES, namedPlan, writtenOut } from '../support/pictures.ts';
import { planOf, planStep } from '../support/plans.ts';

const drawn = (steps: Parameters<typeof planOf>[0], fits?: (drawing: Drawing) => boolean) =>
  drawingOf(membersOf(fullView(planOf(steps))), fits);
const arrows = ({ edges }: Drawing) => edges.map(({ from, to }) => `${from.id} ${to.id}`);

describe('the arrows', () => {
  it('leave out what other arrows imply', () => {
    const needs = { a: [], b: ['a'], c: ['a', 'b'] };
    const steps = Object.entries(needs).map(([address, depends_on]) => planStep({ address, depends_on }));
    expect(arrows(drawn(steps))).toEqual(['n_a n_b', 'n_b n_c']);
  });

  it('still lead from each step to all that wait for it, even in a circle', async () => {
    const keys = ['a', 'b', 'c', 'd', 'e', 'f'];
    const anyNeeds = fc.array(fc.subarray(keys), { minLength: keys.length, maxLength: keys.length });
    const property = fc.property(anyNeeds, (needs) => {
      const given = new Map(keys.map((key, at) => [key, needs[at] ?? []]));
      const { edges } = drawn([...given].map(([address, depends_on]) => planStep({ address, depends_on })));
      const into = (key: string) => edges.filter(({ to }) => to.id === `n_${key}`).map(({ from }) => from.id.slice(2));
      const kept = new Map(keys.map((key) => [key, into(key)]));
      for (const key of keys) expect(closureOf([key], kept)).toEqual(closureOf([key], given));
    });
    await fc.assert(property, { seed: 1, numRuns: 300 });
  });
});

it('folds loops first, then kinds, and a box keeps its gravest change and danger', () => {
  const steps = [
    planStep({ address: 'projects[a]' }),
    planStep({ address: 'projects[b]', change: 'delete', present: true, losesData: true }),
    planStep({ address: 'other', depends_on: ['projects[a]'] }),
  ];
  const loops = drawn(steps, ({ nodes }) => nodes.length <= 2);
  const box = { name: 'projects', text: '1 to delete, 1 to create', tone: 'remove', danger: 'data-loss' };
  expect(loops.nodes[0]).toMatchObject(box);
  expect(arrows(loops)).toEqual(['n_projects n_other']);
  expect(drawn(steps, ({ nodes }) => nodes.length <= 1).nodes).toMatchObject([{ text: '1 to delete, 2 to create' }]);
});

it('keeps kinds of two APIs apart, though they have one name', () => {
  const step = (address: string, api: string, kind: string) =>
    planStep({ address, action: `google.${api}.${kind}.ensure`, urn: `google:${api}:${kind}:${address}` });
  const machines = [step('a', 'compute', 'instances'), step('b', 'compute', 'instances')];
  const databases = [step('c', 'sqladmin', 'instances'), step('d', 'sqladmin', 'instances')];
  const topics = [step('e', 'pubsub', 'topics'), step('f', 'pubsub', 'topics')];
  const { nodes } = drawn([...machines, ...databases, ...topics], ({ nodes }) => nodes.length <= 3);
  expect(nodes.map(({ name }) => name)).toEqual(['Compute Engine instances', 'Cloud SQL instances', 'Pub/Sub topics']);
});

it('leaves skipped steps out, and keeps unchanged and held ones', () => {
  const steps = [
    planStep({ address: 'a', change: 'skipped' }),
    planStep({ address: 'b', change: 'none' }),
    planStep({ address: 'c', held: 'dry_run' }),
  ];
  expect(drawn(steps).nodes.map(({ id }) => id)).toEqual(['n_b', 'n_c']);
});

it('gives addresses that differ only in punctuation a node each', () => {
  const { nodes } = drawn(['a[b]', 'a/b', 'a_b', 'a_b__2', '日本', '本'].map((address) => planStep({ address })));
  expect(new Set(nodes.map(({ id }) => id)).size).toBe(6);
});

it("stays within Mermaid's limits and says how, while DOT has every step", () => {
  const view = fullView(planOf(writtenOut(1000, 10)));
  const chart = renderMermaid(view);
  expect(chart.length).toBeLessThan(50_000);
  expect(chart).toContain('Resources of one kind share a box.');
  expect(renderDot(view).match(/n_\w+ \[label=/g)).toHaveLength(1000);
});

describe.each(MARKUP_NAMES.map((name) => [name.slice(0, 60), name]))('the name %j', (_, name) => {
  const view = fullView(namedPlan(name));

  it('stays inside the quotes of DOT', () => {
    const skeleton = (dot: string) => dot.replace(/"(?:[^"\\\n]|\\.)*"/g, '""').replace(/\bn(_\w+)?\b/g, 'n');
    expect(skeleton(renderDot(view))).toBe(skeleton(renderDot(fullView(namedPlan('plain')))));
    expect(whyUnprintable(renderDot(view))).toBeNull();
  });

  it("stays inside Mermaid's quotes, without a character that is active there", () => {
    const chart = renderMermaid(view);
    const labels = chart.match(/"[^"\n]*"/g) ?? [];
    expect([labels.length, chart.split('\n').length]).toEqual([3, 9]);
    expect(labels.join().replace(/<br>|#\d+;/g, '')).not.toMatch(/[<>%{}`*$@:;#&\\()]|direction\s+TB|www\./);
    expect(whyUnprintable(chart)).toBeNull();
  });
});
