// Moves a module out of the real Terraform and back, by the commands of the guide and of the playbook's last comment.
// The cloud is the emulator, and the state is in a remote backend on loopback. See README.md beside this file.
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { join, resolve } from 'node:path';
import { text } from 'node:stream/consumers';
import { commandLine } from '../tables/inputs.mjs';
import { INFRA, withSandbox } from '../tables/terraform/sandbox.mjs';

const GUIDE = readFileSync(new URL('../../docs/guides/from-terraform.md', import.meta.url), 'utf8');
const CODE = new URL('../../fixtures/round-trip/', import.meta.url);
const services = ['pubsub', 'secretmanager', 'storage'].map((name) => `${name}.googleapis.com`);
const SEED = { projects: ['acme-prod', 'acme-stage'].map((projectId) => ({ projectId, services })) };

const prefix = resolve(commandLine('npm run check:round-trip -- <Terraform prefix>', { least: 1 }).positionals[0]);
const backend = await startBackend();
try {
  await withSandbox(prefix, SEED, roundTrip, []);
} finally {
  backend.server.close();
}

async function roundTrip(sandbox) {
  const team = openTeam(sandbox);
  cpSync(CODE, sandbox.folder, { recursive: true });
  const http = { address: backend.url, lock_address: backend.url, unlock_address: backend.url };
  team.write('backend.tf.json', JSON.stringify({ terraform: { backend: { http } } }));
  await team.run('terraform init && terraform apply -auto-approve');
  const [before, code] = [backend.resources(), team.read('main.tf')];

  await moveOut(team);
  const staying = backend.resources();
  assert.deepEqual(
    staying,
    before.filter(({ module }) => module === undefined),
  );
  await makeSecondEnvironment(team);

  // Both tools go on working, so the saved state is out of date by the time that the module returns.
  team.write('later.tf', 'resource "random_id" "later" { byte_length = 4 }\n');
  await team.run('terraform apply -auto-approve');
  await team.run('infra plan queue.yaml --prune --detailed-exitcode');
  await team.run('infra apply --confirm "$(infra plan queue.yaml --prune --format json | jq -r .digest)"');
  await team.run('terraform plan -detailed-exitcode');
  const added = backend.resources().filter(({ name }) => name === 'later');

  await goBack(team, code);
  assert.deepEqual(new Set(backend.resources()), new Set([...before, ...added]));
  assert.deepEqual([await team.ownsAnything('prod'), await team.ownsAnything('stage')], [false, true]);
  const moved = before.filter(({ module }) => module !== undefined).flatMap(({ instances }) => instances);
  console.log(`${moved.length} resources left Terraform and came back unchanged. Its plan was empty after each move.`);
}

async function moveOut(team) {
  const [imports, adopts, savesOutputs, letsGo] = commandsOf('Move one module');
  await team.runAll([...imports, ...adopts]);
  const passwords = backend.resources().filter(({ type }) => type === 'random_password');
  for (const { instances } of passwords) assert.ok(!team.read('queue.yaml').includes(instances[0].secret));

  const saves = team.comment(/^# +(\(set -C.*)/gm);
  assert.equal(saves.length, 2);
  await team.runAll([...savesOutputs, ...saves]);
  const outputs = /`(locals \{.*?\})`/.exec(GUIDE)[1];
  team.write('main.tf', `${team.read('main.tf').replaceAll('module.queue', 'local.queue')}\n${outputs}\n`);
  team.remove('queue.tf');
  await team.runAll(letsGo);
  team.remove('leave.plan');

  const saved = team.read(team.find(/^before-/));
  for (const again of saves) await team.run(again, { exit: 1 });
  assert.equal(team.read(team.find(/^before-/)), saved);
}

async function makeSecondEnvironment(team) {
  const [[plans]] = commandsOf('Make a second environment');
  const secrets = [...new Set(team.comment(/\benv\.(\w+)/g))];
  assert.equal(secrets.length, 2);
  team.expose(secrets);
  const applies = `${plans.replace('plan', 'apply')} --confirm <digest>`;
  await team.run(plans);
  assert.match(await team.run(applies, { exit: 3 }), new RegExp(secrets[0]));
  assert.equal(await team.ownsAnything('stage'), false);
  const env = Object.fromEntries(secrets.map((name) => [name, `a-value-of-${name}`]));
  assert.doesNotMatch(await team.run(plans, { env }), /prod/);
  await team.run(applies, { env });
  await team.run(`${plans} --detailed-exitcode`, { env });
}

async function goBack(team, code) {
  const [checks, forgets] = commandsOf('Going back');
  const files = team.files();
  await team.run(team.comment(/^# {3,}((?!\(set -C).*terraform state .*)/gm).join('\n'));
  assert.deepEqual(team.files(), files, 'The move left a copy of a state.');
  team.remove(team.find(/^removed-/));
  team.write('main.tf', code);
  team.write('queue.tf', readFileSync(new URL('queue.tf', CODE)));
  team.remove('queue.json');
  await team.runAll([...checks, ...forgets, checks.at(-1)]);
}

/** The commands of each `sh` block in a section of the guide, with the sandbox's credential for a gcloud login. */
function commandsOf(heading) {
  const section = GUIDE.split(/^## /m).find((one) => one.startsWith(`${heading}\n`));
  const typed = section.replaceAll(/\\\n */g, '').replaceAll('--credential gcp_adc', '--credential reader');
  return [...typed.matchAll(/```sh\n(.*?)```/gs)].map(([, block]) => block.trim().split(/\n */));
}

/** A shell in Terraform's folder, in which `infra` reads the emulator. */
function openTeam({ folder, url, env: loopbackOnly }) {
  const read = (name) => readFileSync(join(folder, name), 'utf8');
  const write = (name, contents) => writeFileSync(join(folder, name), contents, { mode: 0o600 });
  const expose = (names) => {
    const credentials = { reader: { type: 'bearer', token_env: 'INFRA_READER_TOKEN' } };
    write('.config/infra/config.yaml', JSON.stringify({ credentials, allow_endpoints: [url], expose_env: names }));
  };
  for (const name of ['.config/infra', 'tmp']) mkdirSync(join(folder, name), { recursive: true });
  expose([]);
  const shell = `set -eo pipefail
    export TF_CLI_ARGS_init='-plugin-dir=${prefix}/plugins'
    infra() { [ "$1" != import ] || set -- "$@" --endpoint '${url}'; '${process.execPath}' '${INFRA}' "$@"; }`;
  const PATH = `${prefix}/bin:${process.env.PATH}`;
  const always = { ...loopbackOnly, PATH, TMPDIR: join(folder, 'tmp'), TF_INPUT: '0', INFRA_READER_TOKEN: 'made-up' };
  let digest = '';

  async function run(command, { exit = 0, env = {} } = {}) {
    const line = command.replace('<digest>', digest).replace('<this file>', 'queue.yaml');
    const options = { cwd: folder, env: { ...always, ...env }, timeout: 300_000 };
    const [error, stdout, stderr] = await new Promise((done) => {
      execFile('bash', ['-c', `${shell}\n${line}`], options, (...result) => done(result));
    });
    assert.equal(error === null ? 0 : error.code, exit, `$ ${line}\n${stdout}${stderr}`);
    digest = /^Digest: (\w+)/m.exec(stdout)?.[1] ?? digest;
    return stdout + stderr;
  }

  const files = () => [...readdirSync(folder), ...readdirSync(join(folder, 'tmp'))];
  return {
    read,
    write,
    expose,
    files,
    run,
    runAll: async (commands) => {
      for (const command of commands) await run(command);
    },
    ownsAnything: async (stack) => (await run(`infra log owned --stack ${stack} --format json`)).includes('google:'),
    find: (pattern) => files().find((name) => pattern.test(name)),
    remove: (name) => rmSync(join(folder, name)),
    comment: (pattern) => [...read('queue.yaml').matchAll(pattern)].map(([, found]) => found),
  };
}

/** Terraform's `http` backend, with its lock. */
async function startBackend() {
  let [state, lock] = [null, null];
  const server = createServer(async (request, response) => {
    const body = await text(request);
    if (request.method === 'GET') return response.writeHead(state === null ? 404 : 200).end(state);
    if (request.method === 'LOCK' && lock !== null) return response.writeHead(423).end(lock);
    if (request.method === 'POST') state = body;
    else lock = request.method === 'LOCK' ? body : null;
    response.end();
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  // Ids and secrets only, because a refresh fills in empty lists. Terraform's plan judges the rest.
  const resources = () =>
    JSON.parse(state).resources.map(({ module, type, name, instances }) => ({
      module,
      type,
      name,
      instances: instances.map(({ attributes }) => ({
        id: attributes.id,
        secret: attributes.result ?? attributes.secret_data,
      })),
    }));
  return { server, resources, url: `http://127.0.0.1:${server.address().port}/state` };
}
