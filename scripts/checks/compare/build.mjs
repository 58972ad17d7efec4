// Runs a checkout's command line inside this process, with a fixed clock and seeded ids, so that two runs agree.
import crypto from 'node:crypto';
import { subscribe } from 'node:diagnostics_channel';
import { existsSync, readFileSync, rmSync } from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { dirname, join } from 'node:path';
import { Readable } from 'node:stream';
import { loadSource } from '../../build/load-source.ts';
import { edgesOf, keepingPlans } from './edges.mjs';

const NOW = Date.parse('2026-01-01T00:00:00Z');
const ENVIRONMENT = { INFRA_COMPARE_TOKEN: 'a-token', COMPARE_SECRET: 'a-secret-of-the-comparison' };
const VARYING_KEYS = new Set(['execution_id', 'head', 'duration_ms']);
const PRINTED_FORMATS = ['human', 'markdown'];

/** The requests of the running command. */
let requests = [];
/** Counted by size, so that a new use of random bytes shifts few of the others. */
const draws = new Map();
let losesResponse = false;

/** The cloud carries out the next write over HTTP, and the connection breaks before its response. */
export function loseNextResponse() {
  losesResponse = true;
}

export async function loadBuild(checkout) {
  const source = `export { runCli } from './src/cli/program.ts';
    export { finishedPlans } from './src/plan/plan-run.ts';
    export { createYcInside } from './test/support/yc-inside.ts';`;
  const build = await loadSource(source, checkout, { 'fake-yc.cjs': '' }, {}, [keepingPlans(checkout)]);
  return (folder) => {
    draws.clear();
    losesResponse = false;
    return (...argv) => runCommand(build, folder, argv);
  };
}

async function runCommand(build, folder, argv) {
  const [stdout, stderr] = [[], []];
  requests = [];
  const files = PRINTED_FORMATS.flatMap((format) => ['--out', `${format}=report.${format}`]);
  const exit = await build.runCli(
    [...argv, '--format', 'json', ...files, '-q', '--parallelism', '1'],
    hostOf(build, folder, stdout, stderr),
  );
  const text = steady(stdout.join('').replaceAll(folder, '.'));
  const output = text === '' ? {} : JSON.parse(text, (key, value) => (VARYING_KEYS.has(key) ? null : value));
  const sent = requests.map(({ line, body }) => steady(`${line} ${Buffer.concat(body)}`.trim()));
  return {
    exit,
    output,
    printed: {
      ...Object.fromEntries(
        PRINTED_FORMATS.map((format) => [format, steadyReport(takeReport(folder, format), folder)]),
      ),
      stderr: steadyReport(stderr.join(''), folder),
    },
    digested: digestInputOf(folder, output.digest),
    edges: build.finishedPlans.splice(0).map(edgesOf),
    reads: sent.filter(isRead),
    writes: sent.filter((line) => !isRead(line)),
  };
}

function isRead(line) {
  return /^GET |^POST \S+:(getIamPolicy|testIamPermissions|search)|^POST \S+\/list[A-Z]|^yc .*\b(get|list)\b/.test(
    line,
  );
}

/** Removes the file, so that a command which writes none can't pass with the report of the one before. */
function takeReport(folder, format) {
  const file = join(folder, `report.${format}`);
  if (!existsSync(file)) return '';
  const text = readFileSync(file, 'utf8');
  rmSync(file);
  return text;
}

/** The JSON has the digests, so one that differs is told once. */
export function steadyReport(text, folder) {
  return steady(text.replaceAll(folder, '.')).replace(/\b[0-9a-f]{64}\b/g, '(hash)');
}

/** The stored plan says why a digest differs. */
function digestInputOf(folder, digest) {
  const stored = ['plans', 'emulator/plans'].map((plans) => join(folder, '.infra', plans, `${digest}.json`));
  const file = stored.find(existsSync);
  if (file === undefined) return null;
  const { digest_input: input } = JSON.parse(steady(readFileSync(file, 'utf8')));
  // Two missing inputs would be equal, and a recording's digests are compared by nothing else.
  if (input === undefined) throw new Error(`${file} has no digest_input.`);
  return input;
}

/** Without ports, times, nonces and temporary files. */
function steady(text) {
  return text
    .replace(/127\.0\.0\.1:\d+/g, '127.0.0.1')
    .replace(/\d{4}-\d\d-\d\dT[\d:.]+Z/g, '(time)')
    .replace(/\b[0-9a-f]{8}(-?[0-9a-f]{4}){3}-?[0-9a-f]{12}\b/g, '(nonce)')
    .replace(/\/infra-[\w-]+-\w{6}\//g, '/(temporary)/');
}

function hostOf({ createYcInside }, folder, stdout, stderr) {
  const stream = (write) => ({ isTTY: false, columns: null, write });
  let elapsed = 0;
  const sleep = async (ms) => {
    elapsed += ms;
  };
  return {
    cwd: folder,
    home: folder,
    env: { ...ENVIRONMENT, HOME: folder },
    user: 'maintainer',
    uid: process.getuid?.() ?? null,
    hostname: 'comparison',
    stdinIsTTY: false,
    openStdin: () => Readable.from([]),
    stdout: stream((text) => stdout.push(text)),
    stderr: stream((text) => stderr.push(text)),
    ask: async () => null,
    runnerOf: (program) => {
      const yc = createYcInside({ ...program, stateFile: join(dirname(program.executable), '../yc.json') });
      return {
        run: (command, ...rest) => {
          requests.push({ line: `yc ${command.join(' ')}`, body: [] });
          return yc.run(command, ...rest);
        },
      };
    },
    onSignal: () => () => undefined,
    quit: () => undefined,
    now: () => NOW + elapsed,
    timing: { now: () => NOW + elapsed, sleep, random: () => 0.5 },
  };
}

// Every server of this process is a stand-in for the cloud. Listening for `data` would take the body from it.
subscribe('http.server.request.start', ({ request, response }) => {
  const body = [];
  const push = request.push.bind(request);
  request.push = (chunk) => {
    if (chunk !== null) body.push(chunk);
    return push(chunk);
  };
  const line = `${request.method} ${request.url}`;
  requests.push({ line, body });
  if (!losesResponse || isRead(line)) return;
  losesResponse = false;
  response.end = () => response.destroy();
});

Date.now = () => NOW;
crypto.randomBytes = (size) => {
  draws.set(size, (draws.get(size) ?? 0) + 1);
  return crypto
    .createHash('shake256', { outputLength: size })
    .update(`${size} ${draws.get(size)}`)
    .digest();
};
// Nothing else draws five bytes, so that passwords stay equal between two builds.
crypto.randomInt = (below) => crypto.randomBytes(5).readUIntBE(0, 5) % below;
syncBuiltinESMExports();
