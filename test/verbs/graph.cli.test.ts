import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, it } from 'vitest';
import { infraInside } from '../support/program/cli-host.ts';
import { chainPlaybook, FOLDER_PLAYBOOK } from '../support/program/cli-playbooks.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { readPage } from '../views/support/parsed.ts';

/** Nothing listens at the chain's endpoint, and its token is not set. */
function workspace() {
  const cwd = temporaryFolder();
  writeFileSync(join(cwd, 'chain.yaml'), chainPlaybook('http://127.0.0.1:9', 3));
  writeFileSync(join(cwd, 'one.yaml'), FOLDER_PLAYBOOK);
  const run = (line: string) => infraInside(line.split(' '), { cwd });
  const steps = async (line: string) => JSON.parse((await run(`graph ${line} --format json`)).stdout).steps;
  return { cwd, run, steps, read: (file: string) => readFileSync(join(cwd, file), 'utf8') };
}
const addresses = (steps: readonly { address: string }[]) => steps.map(({ address }) => address);

it('prints DOT without a credential or a cloud, and writes nothing', async () => {
  const { cwd, run } = workspace();
  const { code, stdout, stderr } = await run('graph chain.yaml');
  expect([code, stderr]).toEqual([0, '']);
  expect(stdout).toMatch(/^digraph infra \{/);
  expect(stdout.match(/\w+ -> \w+/g)).toEqual(['n_f0 -> n_f1', 'n_f1 -> n_f2']);
  expect(readdirSync(cwd).sort()).toEqual(['chain.yaml', 'one.yaml']);
});

it('takes several playbooks, --set, --workload, --target and --exclude', async () => {
  const { cwd, steps } = workspace();
  writeFileSync(join(cwd, 'w.yaml'), 'name: from-file');
  expect(await steps('one.yaml --set name=from-flag')).toMatchObject([{ urn: expect.stringMatching(/from-flag$/) }]);
  expect(await steps('one.yaml --workload w.yaml')).toMatchObject([{ urn: expect.stringMatching(/from-file$/) }]);
  expect(addresses(await steps('chain.yaml --target f1'))).toEqual(['f0', 'f1']);
  expect(addresses(await steps('chain.yaml --exclude f1'))).toEqual(['f0']);
  expect(await steps('chain.yaml one.yaml')).toHaveLength(4);
});

it('expands modules, and has the dependencies that a plan has', async () => {
  const { run, steps } = workspace();
  const playbook = fileURLToPath(new URL('../../fixtures/playbooks/small-service/playbook.yaml', import.meta.url));
  const planned = JSON.parse((await run(`plan ${playbook} --offline --no-save --format json`)).stdout).steps;
  const edges = (list: { address: string; depends_on: string[] }[]) =>
    new Map(list.map(({ address, depends_on }) => [address, depends_on]));
  const drawn = edges(await steps(playbook));
  expect(drawn).toEqual(edges(planned));
  expect(drawn.get('db/user')).toContain('db/instance');
});

it('names the format by the ending of a file, unless --format or a prefix does', async () => {
  const { run, read } = workspace();
  await run('graph chain.yaml --out g.mmd --out g.gv --out g.html --out g.json --out g.txt --out mermaid=m.dot');
  const starts = ['g.mmd', 'g.gv', 'g.html', 'g.json', 'g.txt', 'm.dot'].map((file) => read(file).split(/\s/)[0]);
  expect(starts).toEqual(['flowchart', 'digraph', '<!doctype', '{', 'digraph', 'flowchart']);
  await run('graph chain.yaml --format dot --out g.mmd');
  expect(read('g.mmd')).toMatch(/^digraph/);
});

it("shows a plan's changes in each picture", async () => {
  const { run, read } = workspace();
  expect(await run('plan one.yaml --emulator --out p.dot --out p.mmd --out p.html')).toMatchObject({ code: 0 });
  expect(read('p.dot')).toContain(String.raw`+ shared\lcreate folder \"shared\"`);
  expect(read('p.mmd')).toMatch(/create folder #34;shared#34;"\):::add/);
  expect(readPage(read('p.html')).text).toMatch(/organisation 123456789012.*folder shared.*1 to create/s);
});

it.each([
  'drift one.yaml --format dot',
  'orphans one.yaml --out o.mmd',
  'exec one.yaml --format html',
  'explain BUG --format html',
  'graph one.yaml --format sarif',
  'demo --format json',
])('infra %s is a usage error that lists the formats', async (line) => {
  const { code, stderr } = await workspace().run(line);
  expect(code).toBe(3);
  expect(stderr).toMatch(/error\[USAGE\].*format/s);
});

it('puts the error into the picture, so that no older one is left in its file', async () => {
  const { run, read } = workspace();
  const { code, stderr } = await run('graph chain.yaml --target f9 --out g.dot --out g.html');
  expect(code).toBe(3);
  for (const text of [stderr, read('g.dot'), readPage(read('g.html')).text]) expect(text).toContain('UNKNOWN_STEP');
});
