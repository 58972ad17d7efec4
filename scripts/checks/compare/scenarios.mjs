// The scenarios that take one playbook through its life.
import { once } from 'node:events';
import { cpSync, existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { isMap, parseDocument, visit } from 'yaml';
import { loadSource, root } from '../../build/load-source.ts';
import { inFolder, PLAYBOOK, stagesOf } from './stages.mjs';

export function fixtureScenarios() {
  const inside = (folder) => readdirSync(join(root, 'fixtures', folder)).map((name) => `${folder}/${name}`);
  const released = ['shop', 'modules/machine', 'modules/modules'].map((name) => `released/0.7.0/${name}.yaml`);
  return [...inside('playbooks'), ...inside('kinds'), ...released].map((path) => ({
    name: `fixture/${path}`,
    run: (build) => inFolder((folder) => liveFixture(build(folder), folder, join(root, 'fixtures', path))),
  }));
}

export function recordingScenarios(shared) {
  const folders = ['recorded', 'recorded-more'].filter((name) => existsSync(join(shared, name)));
  const files = folders.flatMap((folder) => readdirSync(join(shared, folder)).map((name) => `${folder}/${name}`));
  return files
    .filter((name) => name.endsWith('.json'))
    .map((name) => ({
      name,
      run: (build) => inFolder((folder) => liveRecording(build(folder), folder, join(shared, name))),
    }));
}

async function liveFixture(infra, folder, source) {
  const file = join(folder, PLAYBOOK);
  cpSync(source, source.endsWith('.yaml') ? file : folder, { recursive: true });
  if (!existsSync(file)) return await liveStacks(infra, folder);
  const playbook = parseDocument(readFileSync(file, 'utf8'));
  const { record, look, carryOut } = stagesOf(infra, ['--emulator']);
  await carryOut('create', 'apply');
  if (record.create === undefined) return record;
  await look('clean plan', 'plan');
  await look('destroy while protected', 'destroy');
  writeFileSync(file, String(edit(playbook)));
  await look('edit in full', 'plan', '-v');
  await carryOut('edit', 'apply');
  await look('drift', 'drift');
  const edited = String(playbook);
  playbook.get('workflow').items.pop();
  writeFileSync(file, String(playbook));
  await look('orphans', 'orphans');
  await carryOut('prune', 'apply', '--prune');
  // The playbook may be invalid without its last step.
  if (record.prune === undefined) writeFileSync(file, edited);
  await carryOut('destroy', 'destroy', '--include-found');
  return record;
}

/** A fixture with several stacks. Its edit lifts protection, and its prune drops the data file's last line. */
async function liveStacks(infra, folder) {
  const rewrite = (name, change) => writeFileSync(join(folder, name), change(readFileSync(join(folder, name), 'utf8')));
  const { record, look, carryOut } = stagesOf(infra, ['--emulator'], '--all');
  rewrite('data/projects.yaml', (text) => `${text}  last: { team: last, budget: 1 }\n`);
  await carryOut('create', 'apply');
  if (record.create === undefined) return record;
  await look('clean plan', 'plan');
  rewrite('infra.yaml', (text) => String(edit(parseDocument(text))));
  await carryOut('edit', 'apply');
  await look('drift', 'drift');
  rewrite('data/projects.yaml', (text) => text.replace(/.*\n$/, ''));
  await carryOut('prune', 'apply', '--prune');
  await carryOut('destroy', 'destroy');
  return record;
}

const EDITED_TEXT = /^(description|display_?name|title|team|image|release|content)$/i;
const EDITED_NUMBER = /deadline|size|count|instances/i;

/** Changes values that most kinds update in place, swaps a label in each map of labels, and lifts protection. */
function edit(playbook) {
  visit(playbook, {
    Pair: (_, { key, value }) => {
      if (String(key) === 'labels' && isMap(value)) value.items.splice(0, 1, playbook.createPair('edited', 'yes'));
      else if (typeof value?.value === 'string' && EDITED_TEXT.test(String(key))) value.value += '2';
      else if (typeof value?.value === 'number' && EDITED_NUMBER.test(String(key))) value.value += 1;
    },
  });
  playbook.setIn(['defaults', 'protect'], false);
  return playbook;
}

let conformance;

/** The cloud responds as Google did in the first sample of a kind. */
async function liveRecording(infra, folder, path) {
  conformance ??= await loadSource(`export { readKind } from './test/whole-product/conformance/support/recorded.ts';
    export { Recording, pathOf, queryOf } from './test/whole-product/conformance/support/recording.ts';
    export { REDACTED } from './src/core/values/redaction-marks.ts';`);
  const recording = firstRecording(conformance.readKind(path));
  if (recording === null) return {};
  const server = await serve(recording);
  const endpoint = `http://127.0.0.1:${server.address().port}`;
  const { record, look, carryOut } = stagesOf(infra, ['--allow-endpoint', endpoint]);
  const declare = (role) => writeFileSync(join(folder, PLAYBOOK), playbookOf(recording, role, endpoint));
  try {
    declare('create');
    await carryOut('create', 'apply');
    await look('clean plan', 'plan');
    if (recording.trace.some(({ role }) => role === 'update')) {
      declare('update');
      await carryOut('edit', 'apply', '--prune');
    }
    await carryOut('destroy', 'destroy');
  } finally {
    server.close().closeAllConnections();
  }
  // The port is part of each digest. `digested` has all that the digest covers.
  return JSON.parse(JSON.stringify(record).replace(/"(digest|sha256)":"[0-9a-f]{64}"/g, '"$1":null'));
}

/** Null for a kind that the API tables lack. */
function firstRecording({ kind, samples: [sample] }) {
  try {
    return new conformance.Recording(kind.replace(/\..*/, ''), sample);
  } catch {
    return null;
  }
}

async function serve(recording) {
  const server = createServer(async (request, response) => {
    await text(request);
    const path = new URL(request.url, 'http://127.0.0.1').pathname.slice(1);
    const project = /^v3\/(projects\/[^/:]+)$/.exec(path)?.[1];
    const service = project === undefined ? 'recorded.googleapis.com' : 'crm';
    const answer = await recording.call({ service, method: request.method, path: project ?? path });
    const status = answer.kind === 'ok' ? 200 : request.method === 'GET' ? 404 : 400;
    response.writeHead(status, { 'content-type': 'application/json' });
    response.end(JSON.stringify(answer.body ?? { error: { code: status, message: 'not recorded' } }));
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return server;
}

/** Declares the fields of the recorded create, and for `update` those of the recorded update over them. */
function playbookOf(recording, role, endpoint) {
  const { pathOf, queryOf, REDACTED } = conformance;
  const { name, collection, kind, version } = recording;
  const create = recording.first('create');
  const fieldsOf = (which) => recording.declared(recording.first(which).body, collection[which]?.wrapper);
  const id = name.replace(/.*\/(?=.)|@.*/g, '');
  const isNamed =
    collection.create?.carries && JSON.stringify([pathOf(create), queryOf(create), create.body]).includes(id);
  const parent = name.split('/').slice(0, -2).join('/');
  const input = { ...fieldsOf('create'), ...fieldsOf(role), ...(isNamed ? { name } : parent && { parent }) };
  const options = Object.fromEntries(Object.entries(queryOf(create)).filter(([, value]) => value !== id));
  const auth = { type: 'bearer', token_env: 'INFRA_COMPARE_TOKEN' };
  const playbook = {
    apiVersion: 'infra/v1',
    metadata: { name: 'recorded' },
    defaults: { stack: 'recorded', reconcile: 'enforce', protect: false, endpoint, auth },
    workflow: [{ step: 'it', action: `google.${kind}.ensure`, version, options, input }],
  };
  return JSON.stringify(playbook).replaceAll(REDACTED, '{{ env.COMPARE_SECRET }}');
}
