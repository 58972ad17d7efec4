// Applies each playbook of docs/by-example.md, and then adds the rows of the page's table to it.
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { complaintsOf, emulatedFolder } from '../../support/cloud/emulated-life.ts';
import { yamlText } from '../../support/cloud/playbooks.ts';
import { FILES, OWN_FILES, PAGE, ROWS } from '../../support/scenes/by-example.ts';
import { SLOW } from '../../support/scenes/realistic.ts';

/** Expects no warning, and a second plan without changes. */
async function outputsAfterApplying(playbook = '') {
  const folder = emulatedFolder();
  for (const [name, text] of [...FILES, ...Object.entries(OWN_FILES)]) folder.write(text, name);
  folder.write(playbook);
  expect(complaintsOf(await folder.apply())).toEqual([]);
  return JSON.parse((await folder.run('output', '--format', 'json')).stdout).outputs;
}

const ADDRESS = expect.stringMatching(/^\d+(\.\d+){3}$/);
const OUTPUTS = {
  'shop.yaml': {
    number: expect.stringMatching(/^\d+$/),
    buckets: ['acme-shop-uploads', 'acme-shop-exports'],
    topic: 'orders',
    size: 'small',
  },
  'backend.yaml': {},
  'web.yaml': { public: ADDRESS, private: ADDRESS },
};

test('no playbook or row of the page goes untried', () => {
  expect([...FILES.keys()].sort()).toEqual([...Object.keys(OUTPUTS), 'queue.yaml'].sort());
  expect(PAGE.match(/^```yaml/gm)).toHaveLength(FILES.size);
  expect(PAGE.match(/^\| `/gm)).toHaveLength(ROWS.length);
});

test.each(Object.entries(OUTPUTS))('%s applies, and then plans no change', SLOW, async (name, outputs) => {
  expect(await outputsAfterApplying(FILES.get(name))).toEqual(outputs);
});

test.each([
  ['google', 'backend.yaml'],
  ['yandex', 'web.yaml'],
] as const)('the rows for %s apply as steps of %s', SLOW, async (cloud, name) => {
  const playbook = parse(FILES.get(name) ?? '');
  playbook.workflow.push(...ROWS.filter(({ action }) => action.startsWith(cloud)));
  expect(await outputsAfterApplying(yamlText(playbook))).toEqual(OUTPUTS[name]);
});
