// Counts the source files that one value crosses in a real run: npm run paths [-- --json] [<another checkout>]
// A file counts if an argument, variable, field or result in it contains the value's text, or has a field that does.
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, relative, resolve } from 'node:path';
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { rolldown } from 'rolldown';
import { viteImportGlobPlugin } from 'rolldown/experimental';
import { parseAst } from 'rolldown/parseAst';
import { root } from '../load-source.mjs';

const [ORG, FOLDER, PROJECT] = ['123456789012', '777777777777', 'traced-project'];
const PROBE = fileURLToPath(new URL('probe.cjs', import.meta.url));
const PROBED = /^(Identifier|TemplateLiteral|(Await|Call|Chain|Conditional|Logical|Member)Expression)$/;

const { values, positionals } = parseArgs({ options: { json: { type: 'boolean' } }, allowPositionals: true });
const checkout = resolve(positionals[0] ?? root);
const folder = mkdtempSync(join(tmpdir(), 'infra-paths-'));
const write = (name, value) => writeFileSync(join(folder, name), JSON.stringify(value, null, 2));
const program = ['--require', PROBE, join(folder, 'dist/entry.cjs')];

try {
  await buildWithProbes();
  const paths = await withEmulator(traceBoth);
  console.log(values.json ? JSON.stringify(paths) : Object.entries(paths).map(describe).join('\n\n'));
} finally {
  rmSync(folder, { recursive: true, force: true });
}

function describe([name, crossed]) {
  const files = Object.entries(crossed).map(([file, lines]) => `  ${file}:${lines.sort((a, b) => a - b)}`);
  return [`${name}: ${files.length} files`, ...files].join('\n');
}

/** Follows a project's `parent` from the YAML to the fact, then the project's id from that fact to its drift verdict. */
function traceBoth(endpoint) {
  const tool = {
    kind: 'provider',
    provider: 'google',
    action: 'google.cloudresourcemanager.projects.ensure',
    stack: 'paths',
    reconcile: 'enforce',
    endpoint,
    dry_run: false,
    auth: { type: 'bearer', token_env: 'INFRA_TOKEN' },
    input: { project_id: PROJECT, parent: `folders/${FOLDER}` },
  };
  const workflow = [{ step: 'project', tool }];
  write('playbook.yaml', { apiVersion: 'noetl.io/v2', kind: 'Playbook', metadata: { name: 'paths' }, workflow });
  mkdirSync(join(folder, 'config/infra'), { recursive: true });
  write('config/infra/config.yaml', { credentials: { admin: { type: 'bearer', token_env: 'INFRA_TOKEN' } } });
  const playbook = ['playbook.yaml', '--allow-endpoint', endpoint];
  const { digest } = infra(['plan', ...playbook, '--no-save']);
  return {
    parent: trace({ text: FOLDER, until: 'fact' }, ['apply', ...playbook, '--confirm', digest]),
    drift: trace({ text: PROJECT, until: 'verdict' }, ['drift', '--endpoint', endpoint, '--credential', 'admin']),
  };
}

function trace(trip, args) {
  write('trace.json', trip);
  infra(args);
  return JSON.parse(readFileSync(join(folder, 'crossed.json'), 'utf8'));
}

function infra(args) {
  const env = { HOME: folder, XDG_CONFIG_HOME: join(folder, 'config'), INFRA_TOKEN: 'emulated-token' };
  const options = { cwd: folder, env, encoding: 'utf8', timeout: 60_000 };
  const { status, stdout, stderr } = spawnSync(process.execPath, [...program, ...args, '--format', 'json'], options);
  if (status !== 0) throw new Error(`infra ${args[0]} ended with ${status}:\n${stderr}`);
  return JSON.parse(stdout);
}

async function withEmulator(work) {
  write('trace.json', { text: FOLDER, until: 'fact' });
  write('seed.json', {
    organizations: [{ id: ORG, displayName: 'paths.example' }],
    folders: [{ id: FOLDER, displayName: 'paths', parent: `organizations/${ORG}` }],
  });
  const args = [...program, 'emulator', 'google', '--seed', 'seed.json'];
  const emulator = spawn(process.execPath, args, { cwd: folder, stdio: ['ignore', 'pipe', 'ignore'] });
  const closed = once(emulator, 'close');
  try {
    for await (const endpoint of createInterface(emulator.stdout)) return work(endpoint);
    throw new Error('The emulator ended before it printed its address.');
  } finally {
    emulator.kill();
    await closed;
  }
}

async function buildWithProbes() {
  const build = await rolldown({
    cwd: checkout,
    input: { entry: 'src/cli/entry.ts' },
    platform: 'node',
    logLevel: 'silent',
    plugins: [{ name: 'probes', transform: withProbes }, viteImportGlobPlugin({ root: checkout })],
    transform: { define: { INFRA_VERSION: '"0.0.0"' } },
  });
  const names = { entryFileNames: '[name].cjs', chunkFileNames: '[name].cjs' };
  await build.write({ dir: join(folder, 'dist'), format: 'cjs', dynamicImportInCjs: false, ...names });
  await build.close();
  symlinkSync(join(root, 'src/providers/google/generic/api-tables'), join(folder, 'dist/api-tables'), 'junction');
}

function withProbes(code, id) {
  const file = relative(join(checkout, 'src'), id);
  if (!id.endsWith('.ts') || /^(\.\.|emulator)/.test(file)) return null;
  const insertions = probedIn(parseAst(code, { lang: 'ts' })).flatMap(({ start, end }) => [
    { at: start, text: `globalThis.probe(${JSON.stringify(file)}, ${code.slice(0, start).split('\n').length}, ` },
    { at: end, text: ')' },
  ]);
  insertions.sort((a, b) => b.at - a.at);
  return insertions.reduce((result, { at, text }) => result.slice(0, at) + text + result.slice(at), code);
}

function probedIn(node, found = []) {
  if (node === null || typeof node !== 'object') return found;
  found.push(...valuesOf(node).filter((value) => PROBED.test(value?.type)));
  for (const child of Object.values(node)) probedIn(child, found);
  return found;
}

function valuesOf(node) {
  if (node.type === 'CallExpression') return node.arguments;
  if (node.type === 'ReturnStatement') return [node.argument];
  if (node.type === 'ArrowFunctionExpression') return [node.body];
  if (node.type === 'VariableDeclarator') return [node.init];
  if (node.type === 'ObjectExpression') return node.properties.map((field) => (field.shorthand ? null : field.value));
  return [];
}
