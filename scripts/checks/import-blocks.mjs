// Has the real Terraform import the blocks that `orphans` writes, from the emulator and on loopback alone.
// README.md beside this file says how to install it.
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { parse } from 'yaml';
import { commandLine } from '../tables/inputs.mjs';
import { INFRA, withSandbox } from '../tables/terraform/sandbox.mjs';

const ORGANIZATION = 'organizations/123456789012';
const SEED = {
  organizations: [{ id: '123456789012', displayName: 'acme.example' }],
  projects: [{ projectId: 'acme-shop', number: '400000000001', parent: ORGANIZATION }],
};
const FIXTURE = new URL('../../fixtures/unmanaged/resources.yaml', import.meta.url);
const RESOURCES = parse(readFileSync(FIXTURE, 'utf8').replaceAll('$P', 'projects/acme-shop'));
const EXIT = { done: 0, findings: 2 };

const [prefix] = commandLine('npm run check:imports -- <Terraform prefix>', { least: 1 }).positionals;
await withSandbox(resolve(prefix), SEED, check, []);

async function check(sandbox) {
  const { folder, url, terraform } = sandbox;
  for (const [, request, body] of RESOURCES) await send(url, request, body);
  mkdirSync(join(folder, '.config/infra'), { recursive: true });
  const credentials = 'credentials: { reader: { type: bearer, token_env: INFRA_READER_TOKEN } }';
  writeFileSync(join(folder, '.config/infra/config.yaml'), credentials, { mode: 0o600 });
  const state = { version: 4, terraform_version: '1.11.2', serial: 1, lineage: 'check', outputs: {}, resources: [] };
  writeFileSync(join(folder, 'terraform.tfstate'), JSON.stringify(state));

  orphans(sandbox, EXIT.findings, '--out', 'imports.tf');
  const blocks = readFileSync(join(folder, 'imports.tf'), 'utf8');
  const types = [...blocks.matchAll(/^ {2}to = google_(\w+)/gm)].map(([, type]) => type);
  assert.deepEqual(types.toSorted(), ['project', ...RESOURCES.map(([type]) => type)].sort());
  await terraform('fmt', '-check', 'imports.tf');

  await generateConfiguration(sandbox);
  const applied = await terraform('apply', '-auto-approve', '-no-color');
  assert.match(applied, new RegExp(` ${types.length} imported, 0 added, 0 changed, 0 destroyed`));
  orphans(sandbox, EXIT.done);
  console.log(`Terraform imported ${types.length} resources of ${new Set(types).size} types, and orphans lists none.`);
}

async function send(url, request, body) {
  const [method, service, path] = request.split(' ');
  const headers = {
    authorization: 'Bearer made-up',
    'content-type': 'application/json',
    'x-forwarded-host': `${service}.googleapis.com`,
  };
  const response = await fetch(`${url}/${path}`, { method, headers, body: JSON.stringify(body) });
  const answer = await response.json();
  assert.ok(response.ok, `${request}: ${answer.error?.message}`);
  // Cloud SQL takes no further write until its operation ends, which in the emulator is at the first poll.
  if (service === 'sqladmin' && method !== 'GET')
    await send(url, `GET sqladmin v1/projects/acme-shop/operations/${answer.name}`);
}

function orphans({ folder, url }, expectedExit, ...more) {
  const line = `orphans --unmanaged --from ${ORGANIZATION} --from-terraform terraform.tfstate --credential reader`;
  const words = [INFRA, ...line.split(' '), '--endpoint', url, ...more];
  const env = { HOME: folder, INFRA_READER_TOKEN: 'made-up' };
  const { status, stdout, stderr } = spawnSync(process.execPath, words, { cwd: folder, env, encoding: 'utf8' });
  assert.equal(status, expectedExit, stdout + stderr);
}

/** Terraform writes empty values that its provider then refuses, so a person has to tidy the file too. */
async function generateConfiguration({ folder, terraform }) {
  const file = join(folder, 'generated.tf');
  await terraform('plan', '-no-color', '-generate-config-out=generated.tf').catch((error) => {
    if (!existsSync(file)) throw error;
  });
  const tidy = readFileSync(file, 'utf8')
    .replace(/^ +\w+ += (0|""|\[\]|\{\})\n/gm, '')
    .replace(/^resource .*\{$/gm, '$&\n  lifecycle { ignore_changes = all }');
  writeFileSync(file, tidy);
}
