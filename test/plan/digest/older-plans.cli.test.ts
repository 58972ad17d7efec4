// The digests here are those that release 0.16.0 gave for the same playbooks.
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { yamlText } from '../../support/cloud/playbooks.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { json } from '../../whole-product/released/left-folder.ts';

const ID = '{{ steps.dataset.resource.datasetReference.datasetId }}';
const ensure = (step: string, kind: string, input: object) => ({ step, action: `google.${kind}.ensure`, input });
const dataset = (description: string) =>
  ensure('dataset', 'bigquery.datasets', { name: 'events', location: 'EU', description });
const topic = (name: string, of: string) => ensure(name, 'pubsub.topics', { name, labels: { of } });

function open() {
  const cwd = temporaryFolder();
  const stacks = { base: { playbooks: ['base.yaml'] }, app: { playbooks: ['app.yaml'], needs: { base: 'base' } } };
  writeFileSync(join(cwd, 'infra.yaml'), yamlText({ stacks }));
  const defaults = { project: 'acme-shop', reconcile: 'enforce', auth: { type: 'gcp_adc' } };
  const declare = (name: string, workflow: readonly object[], outputs = {}) =>
    writeFileSync(
      join(cwd, `${name}.yaml`),
      yamlText({ apiVersion: 'infra/v1', metadata: { name }, defaults, workflow, outputs }),
    );
  const edit = (file: string, change: (text: string) => string) => {
    const path = join(cwd, '.infra/emulator', file);
    writeFileSync(path, change(readFileSync(path, 'utf8')));
  };
  const digest = async (): Promise<string> => (await json(cwd, 'plan', '--all', '--emulator')).document.digest;
  const apply = async (confirm: string, ...flags: readonly string[]) => {
    const { code, document } = await json(cwd, 'apply', '--all', '--emulator', '--confirm', confirm, ...flags);
    expect(code, JSON.stringify(document.diagnostics)).toBe(document.deferred?.length ? 2 : 0);
    const steps: { address: string; outcome: string }[] = document.steps;
    return steps.flatMap(({ address, outcome }) => (outcome === 'changed' ? address : []));
  };
  return { declare, edit, digest, apply };
}

test.each([
  [
    'waits for an output',
    topic('news', '{{ needs.base.outputs.id }}'),
    '48043e16c92e540cbaccd43d7084f513d5ddcd0c6134be6a817eba581f544c4b',
  ],
  [
    'defers the reader of an output',
    ensure('news', 'pubsub.topics', { name: 'of-{{ needs.base.outputs.id }}' }),
    'aa2c81a486d942e361f67ea4878639247bc0bceba9dc6d6f7da81cbc5b4aeabb',
  ],
])('a plan that %s of an updated resource applies by its digest alone', async (_, reader, released) => {
  const { declare, digest, apply } = open();
  declare('base', [dataset('first')], { id: ID });
  declare('app', [reader]);
  for (let left = 2; left > 0; left -= 1) await apply(await digest());
  declare('base', [dataset('second')], { id: ID });
  expect(await digest()).not.toBe(released);
  expect(await apply(released)).toEqual(['base:dataset']);
});

test('such a plan resumes if it was interrupted before the update', async () => {
  const released = '444a4c5441c7729d51c76d8143d77dddea0762927c6d288792268a18538463a9';
  const { declare, edit, digest, apply } = open();
  declare('base', [dataset('first'), topic('news', ID)]);
  declare('app', [topic('early', 'x')]);
  await apply(await digest());
  declare('base', [topic('before', 'x'), dataset('second'), topic('news', ID)]);
  expect(await digest()).not.toBe(released);
  expect(await apply(released, '--parallelism', '1')).toEqual(['base:before', 'base:dataset']);

  edit('google.json', (text) => text.replace('"second"', '"first"'));
  edit('eventlog.jsonl', (text) => text.slice(0, text.lastIndexOf('\n', text.indexOf('"operation":"update"')) + 1));
  expect(await apply(released)).toEqual(['base:dataset']);
});
