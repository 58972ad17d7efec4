// A live value goes to the place where the declared one is written. Other places have `same`, and must keep it.
import { expect, it } from 'vitest';
import { displayObject, type Json } from '../../../src/core/values/value.ts';
import { acceptLiveValues } from '../../../src/playbook/edit/accept-live-values.ts';
import { valueAtPath } from '../../../src/playbook/edit/input-edits.ts';
import { spliced } from '../../../src/playbook/edit/splice-yaml.ts';
import type { PlanSource } from '../../../src/playbook/files/playbook-files.ts';
import { loadPlaybooks } from '../../../src/playbook/load.ts';
import { googleCatalogue } from '../../../src/providers/google/catalogue.ts';

const HEAD = 'apiVersion: infra/v1\nmetadata: { name: shop }\n';
const catalogues = new Map([['google', googleCatalogue]]);

/** `fields` are the input's. `keys` stand beside it. */
function step(fields: string, keys = ''): string {
  return `workflow:\n  - { step: b, ${keys} action: google.storage.buckets.ensure, input: { name: b, ${fields} } }\n`;
}

interface Files {
  readonly playbook: string;
  readonly module?: string;
  readonly data?: string;
}

/** Accepts a live value for the last step, and gives all texts after the edit. */
async function accept({ playbook, module = '', data = '{}' }: Files, path: string, actual: Json) {
  const texts = { 'a.yaml': `${HEAD}data: { d: d.json }\n${playbook}`, 'm.yaml': HEAD + module, 'd.json': data };
  const file = {
    path: 'a.yaml',
    fullPath: '/a.yaml',
    text: texts['a.yaml'],
    data: { 'd.json': [{ path: 'd.json', text: data }] },
    modules: { '. uses ./m.yaml': { path: 'm.yaml', home: '.', text: texts['m.yaml'] } },
  };
  const source = { files: [file], sets: [], workloads: [] };
  const [loaded] = await loadPlaybooks(source, { catalogues });
  const last = loaded?.playbook?.steps.findLast(({ skip }) => skip === null);
  if (!loaded?.playbook || last === undefined) throw new Error(JSON.stringify(loaded?.diagnostics));
  const editing = {
    playbook: loaded.playbook,
    source,
    cwd: '/',
    load: async (edited: PlanSource) => (await loadPlaybooks(edited, { catalogues }))[0]?.playbook ?? null,
    othersReading: async () => ({ loaded: [], unloaded: [] }),
  };
  const desired = valueAtPath(displayObject(last.input), path);
  const { values, files } = await acceptLiveValues(editing, [{ step: last, path, desired, actual, isPending: false }]);
  const after = { ...texts, ...Object.fromEntries(files.map((one) => [one.path, spliced(one.text, one.splices)])) };
  return { value: values[0], before: Object.values(texts).join(), after: Object.values(after).join() };
}

const WORKLOAD = `workload:
  one: old
  empty: ""
  map: { a: same, x: old, z: same }
  base: { x: same, y: same }
  pairs: [{ key: a, value: same }, { key: x, value: old }]
  deep: { labels: { x: old } }
  via: "{{ workload.map.x }}"
`;

it.each([
  ['{ x: "{{ workload.one }}" }', 'one: old'],
  ['{ x: "{{ workload.via }}" }', 'x: old, z'],
  ['{ x: "{{ workload.none | default(workload.one) }}" }', 'one: old'],
  ['{ x: "{{ workload.empty | default(workload.one, true) }}" }', 'one: old'],
  [`{ x: "{{ workload.one | default('same') }}" }`, 'one: old'],
  [`{ x: "{{ workload.none | default('old') }}" }`, "('old"],
  [`{ x: '{{ workload.none | default("old") }}' }`, '("old'],
  ['{ x: "{{ workload.empty or workload.one }}" }', 'one: old'],
  ['{ x: "{{ workload.base.x if workload.empty else workload.one }}" }', 'one: old'],
  ['{ x: "{{ workload.empty | ternary(workload.base.x, workload.one) }}" }', 'one: old'],
  [`{ x: "{{ '' ~ workload.one | string }}" }`, 'one: old'],
  ['{ x: "{{ workload.map[workload.pairs[-1].key] }}" }', 'x: old, z'],
  [`{ x: "{{ (workload.pairs | selectattr('key', 'eq', 'x') | first).value }}" }`, 'value: old'],
  [`{ x: "{{ workload.pairs | map(attribute='value') | last }}" }`, 'value: old'],
  ['"{{ workload.base | combine(workload.map) }}"', 'x: old, z'],
  [`"{{ workload.map | combine({'y': 'same'}) }}"`, 'x: old, z'],
  [`"{{ workload.base | combine({'x': 'old'}) }}"`, ": 'old"],
  [`"{{ (workload.deep | combine({'labels': {'y': 'same'}}, recursive=true)).labels }}"`, '{ x: old }'],
  [`"{{ {'x': workload.one} }}"`, 'one: old'],
  ['"{{ workload.pairs | items2dict }}"', 'value: old'],
  [`"{{ workload.map | dict2items | rejectattr('key', 'eq', 'a') | items2dict }}"`, 'x: old, z'],
])('follows the labels %s', async (labels, written) => {
  const { before, after } = await accept({ playbook: WORKLOAD + step(`labels: ${labels}`) }, 'labels.x', 'new');
  expect(after).toBe(before.replace(written, written.replace('old', 'new')));
});

const loop = (list: string) => `loop: { in: ${list}, iterator: it },`;
const use = (keys: string) => `workflow: [{ step: m, use: ./m.yaml, ${keys} }]\n`;
const CLASS = 'storageClass: "{{ iter.it.class }}"';
const OF_INPUT = step('storageClass: "{{ workload.class }}"');
const TWO = '[{ "id": "b", "class": "old" }, { "id": "a", "class": "same" }]';
const LARGE = `{ "pad": "${'x'.repeat(300_000)}", "list": ${TWO} }`;

it.each<[string, Files]>([
  ['a written loop', { playbook: step(CLASS, loop('[{ id: a, class: same }, { id: b, class: old }]')) }],
  [
    'a short loop',
    { playbook: step('storageClass: "{{ item.class }}"', 'loop: [{ id: a, class: same }, { id: b, class: old }],') },
  ],
  [
    "a short loop over a map's values",
    {
      playbook: step('storageClass: "{{ item.class }}"', 'loop: "{{ data.d | values }}",'),
      data: '{ "a": { "id": "a", "class": "same" }, "b": { "id": "b", "class": "old" } }',
    },
  ],
  ['a sorted loop', { playbook: step(CLASS, loop(`"{{ data.d | sort(attribute='id') }}"`)), data: TWO }],
  ['joined lists', { playbook: step(CLASS, loop(`"{{ data.d[1:] + data.d[:1] }}"`)), data: TWO }],
  ['a large JSON file', { playbook: step(CLASS, loop(`"{{ data.d.list | sort(attribute='id') }}"`)), data: LARGE }],
  [
    'a loop over a map',
    {
      playbook: step('storageClass: "{{ iter.it.value }}"', loop('"{{ data.d }}"')),
      data: '{ "a": "same", "b": "old" }',
    },
  ],
  [
    'nested loops',
    {
      playbook: step(
        CLASS,
        'loop: [{ in: "{{ data.d }}", iterator: team }, { in: "{{ iter.team.all }}", iterator: it }],',
      ),
      data: '[{ "id": "t", "all": [{ "id": "a", "class": "same" }] }, { "id": "u", "all": [{ "id": "a", "class": "old" }] }]',
    },
  ],
  [
    'a list that the workload builds',
    {
      playbook: `workload:
  all:
    - $loop: { in: "{{ data.d }}", iterator: one }
      $when: iter.one.id == 'b'
      $value: { id: "{{ iter.one.id }}", class: "{{ iter.one.class }}" }
${step(CLASS, loop('"{{ workload.all }}"'))}`,
      data: TWO,
    },
  ],
  [
    'a whole `with`',
    {
      playbook: use(`${loop(`"{{ data.d | sort(attribute='id') }}"`)} with: "{{ iter.it }}"`),
      module: `inputs: { id: { type: string }, class: { type: string, default: same } }\n${OF_INPUT}`,
      data: TWO,
    },
  ],
  [
    "an input's default",
    {
      playbook: use('with: { class: null }'),
      module: `inputs: { class: { type: string, default: old } }\n${OF_INPUT}`,
    },
  ],
  [
    "a property's default",
    {
      playbook: use('with: { store: {} }'),
      module: `inputs: { store: { type: object, properties: { class: { type: string, default: old } } } }
${step('storageClass: "{{ workload.store.class }}"')}`,
    },
  ],
  ["the caller's data", { playbook: use('with: { class: "{{ data.d[0].class }}" }'), module: OF_INPUT, data: TWO }],
])('follows %s', async (_, files) => {
  const { before, after } = await accept(files, 'storageClass', 'new');
  expect(after === before.replace(/\bold\b/, 'new')).toBe(true);
});

const ORIGINS = 'cors[0].origin';
const origins = (list: string) => `workload: { a: [x, y], b: [z] }\n${step(`cors: [{ origin: ${list} }]`)}`;
const FORM = '[w, { $loop: { in: "{{ workload.a }}", iterator: it }, $value: "{{ iter.it }}" }]';

it.each([
  ['"{{ workload.a + workload.b }}"', ['x', 'y', 'z', 'v'], '[x, y], b: [z, v]'],
  ['"{{ workload.a + workload.b }}"', ['y', 'z'], '[y], b: [z]'],
  ['"{{ workload.a | union(workload.b) }}"', ['x', 'y', 'z', 'v'], '[x, y], b: [z, v]'],
  ['"{{ workload.a | sort }}"', ['x', 'y', 'z'], '[x, y, z], b: [z]'],
  [FORM, ['w', 'y'], '[y], b: [z]'],
])('makes the list %s give %j', async (list, live, expected) => {
  const { before, after } = await accept({ playbook: origins(list) }, ORIGINS, live);
  expect(after).toBe(before.replace('[x, y], b: [z]', expected));
});

it('removes an optional value from its element, and keeps the type of a converted one', async () => {
  const fields = 'labels: { x: "{{ iter.it.x | default(omit) }}", n: "{{ iter.it.n | string }}" }';
  const files = { playbook: step(fields, loop('[{ id: a, x: 1, n: 1 }, { id: b, x: 2, n: 2 }]')) };
  expect((await accept(files, 'labels.x', null)).after).toContain('{ id: a, x: 1, n: 1 }, { id: b, n: 2 }');
  expect((await accept(files, 'labels.n', '3')).after).toContain('{ id: a, x: 1, n: 1 }, { id: b, x: 2, n: 3 }');
});

const SKIPPED =
  '  - { step: c, when: false, action: google.storage.buckets.ensure, input: { name: "{{ workload.one }}" } }\n';

it.each([
  ['a filter', step('labels: { x: "{{ workload.one | upper }}" }'), 'template', 5],
  ['a text', step('labels: { x: "{{ workload.base.x }}-{{ workload.one }}" }'), 'template', 5],
  ["a text's own words", step('labels: { x: "other-{{ workload.one }}" }'), 'template', 13],
  ['another field', step('labels: { x: "{{ workload.one }}", y: "{{ workload.one }}" }'), 'shared', 5],
  ['an output', `${step('labels: { x: "{{ workload.one }}" }')}outputs: { a: "{{ workload.one }}" }`, 'shared', 5],
  ['a skipped step', step('labels: { x: "{{ workload.one }}" }') + SKIPPED, 'shared', 5],
])('leaves a value alone because of %s, and names its line', async (_, steps, obstacle, line) => {
  const { value, before, after } = await accept({ playbook: WORKLOAD + steps }, 'labels.x', 'same-new');
  expect(value).toMatchObject({ obstacle, source: { file: 'a.yaml', line } });
  expect(after).toBe(before);
});

it('names the line of a map that lacks a live key', async () => {
  const { value } = await accept({ playbook: WORKLOAD + step('labels: "{{ workload.base }}"') }, 'labels.new', 'x');
  expect(value).toMatchObject({ obstacle: 'not_written', source: { file: 'a.yaml', line: 8 } });
});
