// Runs the examples of the commands' pages, in this process, on the emulator and with a clock that stands still.
import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { fileURLToPath } from 'node:url';

export const SCENE_EXPORTS = `
export { runCli } from './src/cli/program.ts';
export { processHost } from './src/cli/host/process-host.ts';
export { FakeForge, FORGE_TOKEN } from './test/support/ci/forge.ts';
export { temporaryFolder } from './test/support/temporary-folder.ts';
`;

export const SHOP = fileURLToPath(new URL('shop', import.meta.url));
const LOG = '.infra/emulator/eventlog.jsonl';
const [MONDAY, TUESDAY, WEDNESDAY] = ['02T09:30', '03T14:05', '04T11:00'].map((day) => Date.parse(`2026-03-${day}Z`));

const PROGRESS = /^(planning |.*still running after ).*\n/gm;

const GRANT = `  - step: support
    action: google.iam.bindings.ensure
    input: { resource: projects/acme-shop, role: roles/pubsub.viewer, member: "group:support@acme.example" }
`;

/** The states of the example's folder. Each is made from another. */
const SCENES = {
  empty: { make: () => {} },
  written: { make: (shell) => cpSync(SHOP, shell.cwd, { recursive: true }) },
  applied: { from: 'written', make: (shell) => shell.apply('', { now: () => MONDAY }) },
  released: { from: 'applied', make: (shell) => shell.apply('--set release=v2', { now: () => TUESDAY }) },
  renamed: { from: 'applied', make: (shell) => shell.edit('name: orders', 'name: purchases') },
  drifted: {
    from: 'applied',
    make: (shell) => shell.edit('"team":"shop"', '"team":"ops"', '.infra/emulator/google.json'),
  },
  terraformed: { from: 'drifted', make: writeState },
  unowned: { from: 'applied', make: (shell) => writeFileSync(join(shell.cwd, LOG), '') },
  granted: { from: 'applied', make: grantRole },
  killed: { from: 'applied', make: killApply },
};

function writeState(shell) {
  const attributes = { id: 'projects/acme-shop/topics/orders', name: 'orders', labels: { team: 'shop' } };
  const resources = [{ mode: 'managed', type: 'google_pubsub_topic', name: 'orders', instances: [{ attributes }] }];
  writeFileSync(join(shell.cwd, 'terraform.tfstate'), JSON.stringify({ version: 4, serial: 1, resources }));
}

function grantRole(shell) {
  shell.edit('outputs:', `${GRANT}outputs:`);
  return shell.apply('');
}

/** Leaves the log and the lock as they were while the request of another machine's apply was under way. */
async function killApply(shell) {
  const saved = shell.code.temporaryFolder();
  // The lock of the log's file is held only during an append.
  const isLasting = (path) => !basename(path).startsWith('append');
  const now = () => {
    const lastRow = readFileSync(join(shell.cwd, LOG), 'utf8').trimEnd().split('\n').at(-1);
    if (lastRow.includes('"provider.intent"'))
      for (const path of [LOG, '.infra/emulator/locks'])
        cpSync(join(shell.cwd, path), join(saved, path), { recursive: true, filter: isLasting });
    return TUESDAY;
  };
  await shell.apply('--set release=v2', { now, hostname: 'ci-runner' });
  cpSync(saved, shell.cwd, { recursive: true });
}

/** A folder in which command lines are typed. */
class Shell {
  /** The values of `<digest>` and `<id>`. */
  #printed = {};

  constructor(code, from) {
    this.code = code;
    this.cwd = code.temporaryFolder();
    if (from !== undefined) cpSync(from.cwd, this.cwd, { recursive: true });
  }

  edit(before, after, file = 'shop.yaml') {
    const text = readFileSync(join(this.cwd, file), 'utf8');
    if (!text.includes(before)) throw new Error(`${file} lacks ${before}`);
    writeFileSync(join(this.cwd, file), text.replaceAll(before, after));
  }

  async apply(flags, host) {
    requireExit(await this.type(`plan --emulator ${flags}`, host), 0);
    requireExit(await this.type('apply --emulator --confirm <digest>', host), 0);
  }

  /** Progress depends on the machine's speed, so stderr is shown only for a command without a result on stdout. */
  async type(written, host = {}) {
    const { cwd, code } = this;
    const line = written.replace(/<(digest|id)>/, (_, name) => this.#printed[name]);
    const words = line.match(/'[^']*'|\S+/g).map((word) => word.replaceAll("'", ''));
    const [stdout, stderr] = [collector(), collector()];
    const machine = { cwd, home: cwd, env: {}, user: 'you', hostname: 'laptop', now: () => WEDNESDAY };
    const streams = { stdout, stderr, stdinIsTTY: false, areStreamsMerged: false };
    const exit = await code.runCli(words, { ...code.processHost(), ...machine, ...streams, ...host });
    const output = (stdout.text() || stderr.text()).replaceAll(cwd, '/shop').replace(PROGRESS, '');
    this.#printed.digest = /--confirm ([0-9a-f]{64})/.exec(output)?.[1] ?? this.#printed.digest;
    this.#printed.id = /\b[0-9a-f]{12}\b/.exec(output)?.[0] ?? this.#printed.id;
    return { line, exit, output };
  }
}

function collector() {
  const parts = [];
  return { isTTY: false, columns: null, write: (text) => parts.push(text), text: () => parts.join('') };
}

function requireExit({ line, exit, output }, expected) {
  if (exit !== expected) throw new Error(`infra ${line} ended with ${exit}, not ${expected}:\n${output}`);
}

/** Returns a function that runs an example of pages.yaml, and gives each of its lines with the output. */
export function examplePlayer(code) {
  const made = new Map();
  const sceneNamed = async (name) => {
    if (made.has(name)) return made.get(name);
    const { from, make } = SCENES[name];
    const shell = new Shell(code, from && (await sceneNamed(from)));
    await make(shell);
    made.set(name, shell);
    return shell;
  };
  return async ({ in: scene = 'applied', edit, job, after = [], run, exit = 0 }) => {
    const shell = new Shell(code, await sceneNamed(scene));
    if (edit !== undefined) shell.edit(...edit);
    const host = job === undefined ? {} : { env: await jobVariables(code, job) };
    for (const line of after) await shell.type(line);
    const typed = [];
    for (const line of run) typed.push(await shell.type(line, host));
    for (const one of typed) requireExit(one, one === typed.at(-1) ? exit : 0);
    return typed;
  };
}

/** A job of GitHub Actions, with a fake GitHub on loopback. */
async function jobVariables({ FakeForge, FORGE_TOKEN }, name) {
  const forge = await new FakeForge('github').start();
  return { ...forge.variables({ name, pull: forge.open() }), GITHUB_TOKEN: FORGE_TOKEN };
}
