// Runs tests that try other hosts. Beneath the guard lie stubs, so nothing is opened even if the guard is broken.
import { readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { beforeAll, expect, test } from 'vitest';
import { ROOT } from '../support/program/cli-process.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';

const STUBS = `
const dns = require('node:dns');
const note = (args) => require('node:fs').appendFileSync(__dirname + '/stubs.log', JSON.stringify(args) + '\\n');
require('node:net').Socket.prototype.connect = function (...args) {
  const [first, second] = args.flat();
  note([first.host, first.path, typeof first === 'object' ? null : first, second]);
  this.connecting = true;
  setImmediate(() => this.destroy(new Error('stubbed')));
  return this;
};
dns.lookup = (name, answer) => { note(name); answer(new Error('stubbed')); };
dns.promises.lookup = async (name) => { note(name); throw new Error('stubbed'); };
`;

const PRELUDE = `
import { execFile, execFileSync, execSync, spawnSync } from 'node:child_process';
import dns from 'node:dns';
import https from 'node:https';
import net from 'node:net';
import tls from 'node:tls';
import { promisify } from 'node:util';
import { afterAll, expect, test } from 'vitest';

const failure = (emitter) => new Promise((resolve) => emitter.on('error', resolve));
const node = process.execPath;
const env = { NODE_OPTIONS: '--require ./stubs.cjs' };
const connects = (host) => "require('net').connect(443, '" + host + "').on('error', () => {})";
const starts = (code) => "require('child_process').spawnSync(process.execPath, " + JSON.stringify(['-e', code]) + ')';
`;

/** By the host that the failure must name. Each of these expects an error, or ignores it. */
const REFUSED = {
  '192.0.2.1:443': "failure(net.connect(443, '192.0.2.1'))",
  '192.0.2.2:80': "failure(new net.Socket().connect(80, '192.0.2.2'))",
  '2001:db8::1:443': "failure(net.connect({ host: '2001:db8::1', port: 443 }))",
  '127.0.0.1.invalid:443': "failure(net.connect(443, '127.0.0.1.invalid'))",
  'tls.invalid:443': "failure(tls.connect(443, 'tls.invalid'))",
  'https.invalid:443': "failure(https.get('https://https.invalid'))",
  'fetch.invalid:443': "expect(fetch('https://fetch.invalid')).rejects.toThrow()",
  'name.invalid': "expect(promisify(dns.lookup)('name.invalid')).rejects.toThrow()",
  'promise.invalid': "expect(dns.promises.lookup('promise.invalid')).rejects.toThrow()",
  'child.invalid:443': "promisify(execFile)(node, ['-e', connects('child.invalid')], { env })",
  'sync.invalid:443': "spawnSync(node, ['-e', connects('sync.invalid')], { env })",
  'file.invalid:443': "execFileSync(node, ['-e', connects('file.invalid')], { env })",
  'shell.invalid:443': "execSync(JSON.stringify(node) + ' -e ' + JSON.stringify(connects('shell.invalid')), { env })",
  'grandchild.invalid:443': "spawnSync(node, ['-e', starts(connects('grandchild.invalid'))], { env })",
};

/** By the address that must reach the stub. */
const ALLOWED = {
  '127.0.0.1': "failure(net.connect(1, '127.0.0.1'))",
  '127.0.0.2': "failure(new net.Socket().connect(1, '127.0.0.2'))",
  '::1': "failure(net.connect(1, '::1'))",
  localhost: "failure(net.connect(1, 'localhost'))",
  'local.sock': "failure(net.connect('local.sock'))",
  '127.0.0.3': "spawnSync(node, ['-e', connects('127.0.0.3')], { env })",
};

const SAME_VARIABLES = `
test('variables', () => {
  const printed = (given) => execFileSync(node, ['-p', 'process.env.NODE_OPTIONS'], { env: given, encoding: 'utf8' });
  expect([printed({}), printed(env)]).toEqual(['undefined\\n', '--require ./stubs.cjs\\n']);
});`;

const IN_HOOK = "test('harmless', () => {});\nafterAll(() => failure(net.connect(443, 'hook.invalid')));";
const EXPECTED = "test.fails('expected', () => fetch('https://expected.invalid'));";

const cwd = temporaryFolder();
const outcomes = new Map();
let exitCode: number | undefined;

beforeAll(async () => {
  const tests = Object.entries({ ...REFUSED, ...ALLOWED }).map(([name, code]) => `test('${name}', () => ${code});`);
  const setupFiles = ['./stubs.cjs', join(ROOT, 'test/support/runner/each-file.ts')];
  const files = {
    'stubs.cjs': STUBS,
    'hosts.test.mjs': [PRELUDE, ...tests, SAME_VARIABLES].join('\n'),
    'hook.test.mjs': PRELUDE + IN_HOOK,
    'expected.test.mjs': PRELUDE + EXPECTED,
    'vitest.config.mjs': `export default ${JSON.stringify({ cacheDir: 'cache', test: { setupFiles, maxWorkers: 1 } })};`,
  };
  for (const [name, text] of Object.entries(files)) writeFileSync(join(cwd, name), text);
  symlinkSync(join(ROOT, 'node_modules'), join(cwd, 'node_modules'), 'junction');
  const argv = ['node_modules/vitest/vitest.mjs', 'run', '--reporter=json', '--outputFile=report.json'];
  const run = await execa(process.execPath, argv, { cwd, reject: false });
  exitCode = run.exitCode;
  const { testResults } = JSON.parse(readFileSync(join(cwd, 'report.json'), 'utf8'));
  for (const { name, status, message, assertionResults } of testResults) {
    outcomes.set(name.split('/').at(-1), { status, message });
    for (const one of assertionResults) outcomes.set(one.title, { ...one, message: one.failureMessages.join() });
  }
}, 120_000);

const stubbed = () => readFileSync(join(cwd, 'stubs.log'), 'utf8');
const failureNaming = (host: string) => ({
  status: 'failed',
  message: expect.stringContaining(`tried to reach ${host}. `),
});

test.each(Object.keys(REFUSED))('%s is refused before it is opened, and fails its test by name', (target) => {
  expect(outcomes.get(target)).toMatchObject(failureNaming(target));
  expect(stubbed()).not.toContain(target.replace(/:\d+$/, ''));
});

test.each(Object.keys(ALLOWED))('%s is reached', (address) => {
  expect(outcomes.get(address)).toMatchObject({ status: 'passed' });
  expect(stubbed()).toContain(JSON.stringify(address));
});

test("a refusal in a file's own hook fails that file, and the run", () => {
  expect(outcomes.get('hook.test.mjs')).toMatchObject(failureNaming('hook.invalid:443'));
  expect(exitCode).toBe(1);
});

test('a test that expects to fail still fails its file', () => {
  expect(outcomes.get('expected.test.mjs')).toMatchObject(failureNaming('expected.invalid:443'));
});

test('a Node process sees only the NODE_OPTIONS that it was given', () => {
  expect(outcomes.get('variables')).toMatchObject({ status: 'passed' });
});
