// The library as a user gets it: from the packed tarball, in a strict TypeScript project.
import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { beforeAll, expect, it } from 'vitest';
import { environment, ROOT } from '../../support/program/cli-process.ts';
import { npmPack } from '../../support/program/npm-pack.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const GUIDE = readFileSync(join(ROOT, 'docs/guides/library.md'), 'utf8');
const blockOf = (language: string) => new RegExp(`\`\`\`${language}\n(.*?)\`\`\``, 's').exec(GUIDE)?.[1] ?? '';

let [project, source, installed] = ['', '', ''];

function run(command: string, argv: readonly string[], { cwd = project, env = {} } = {}) {
  const { status, stdout, stderr } = spawnSync(command, argv, {
    cwd,
    env: environment(project, env),
    encoding: 'utf8',
  });
  return { status, stdout, stderr };
}

beforeAll(async () => {
  project = temporaryFolder();
  const tarball = await npmPack();
  [source, installed] = [dirname(tarball), join(project, 'node_modules/@stateless-infra/infra')];
  mkdirSync(installed, { recursive: true });
  expect(run('tar', ['-xzf', tarball, '-C', installed, '--strip-components=1']).status).toBe(0);
  writeFileSync(join(project, 'package.json'), '{ "type": "module" }');
  mkdirSync(join(project, 'deploy'));
});

it('has no dependencies to install, and packing leaves package.json as it was', () => {
  const manifestIn = (folder: string) => readFileSync(join(folder, 'package.json'), 'utf8');
  expect(JSON.parse(manifestIn(installed)).dependencies).toBeUndefined();
  expect(manifestIn(source)).toBe(manifestIn(ROOT));
});

it('has no script that an install would run, and no cache that only fits the folder of its build', () => {
  expect.soft(JSON.parse(readFileSync(join(installed, 'package.json'), 'utf8')).scripts).not.toHaveProperty('prepare');
  expect(existsSync(join(installed, 'dist/cache/plan/main.cjs.v8'))).toBe(false);
});

const MISTAKES = `
import { openInfra } from '@stateless-infra/infra';
// @ts-expect-error
import type { CallOptions } from '@stateless-infra/infra';
const infra = await openInfra();
// @ts-expect-error
await infra.plan({ targets: ['x'] });
// @ts-expect-error
await infra.apply({ playbooks: ['org.yaml'] });
// @ts-expect-error
(await infra.destroy({ playbooks: ['org.yaml'] })).steps[0]?.outcome;
(await infra.destroy({ confirm: '', signal: AbortSignal.timeout(1) })).steps[0]?.outcome;
`;

const BLOCKED = `
import { openInfra } from '@stateless-infra/infra';
import { errorsOf } from './errors.js';
const infra = await openInfra({ emulator: true });
const defaults = { stack: 'blocked', project: 'acme-shop', auth: { type: 'gcp_adc' } };
const step = { step: 'missing', action: 'google.pubsub.topics.ensure', reconcile: 'adopt', input: { name: 'nowhere' } };
const playbook = { apiVersion: 'infra/v1', metadata: { name: 'blocked' }, defaults, workflow: [step] };
console.log(errorsOf(await infra.plan({ playbooks: [playbook] })).join('\\n'));
await infra.close();
`;

it("compiles the guide's examples, which print what the guide says and nothing else", () => {
  writeFileSync(join(project, 'example.ts'), blockOf('ts'));
  writeFileSync(join(project, 'errors.ts'), /## Handle failures.*?```ts\n(.*?)```/s.exec(GUIDE)?.[1] ?? '');
  writeFileSync(join(project, 'blocked.mjs'), BLOCKED);
  writeFileSync(join(project, 'mistakes.ts'), MISTAKES);
  writeFileSync(join(project, 'common.cts'), "export { openInfra } from '@stateless-infra/infra';");
  const strict = {
    strict: true,
    exactOptionalPropertyTypes: true,
    noUncheckedIndexedAccess: true,
    skipLibCheck: false,
  };
  const node = { module: 'node16', lib: ['ES2023'], types: ['node'], typeRoots: [join(ROOT, 'node_modules/@types')] };
  writeFileSync(join(project, 'tsconfig.json'), JSON.stringify({ compilerOptions: { ...strict, ...node } }));
  expect(run(join(ROOT, 'node_modules/.bin/tsc'), ['-p', '.'])).toEqual({ status: 0, stdout: '', stderr: '' });
  expect(run(process.execPath, ['example.js'])).toEqual({ status: 0, stdout: blockOf('text'), stderr: '' });
  expect(run(process.execPath, ['blocked.mjs']).stdout).toMatch(/^missing: ADOPT_ABSENT: it does not exist/);
});

it('passes the tests of the guide on testing a module', () => {
  const guide = readFileSync(join(ROOT, 'docs/guides/modules.md'), 'utf8');
  mkdirSync(join(project, 'modules'));
  for (const [, name = '', text = ''] of guide.matchAll(/^```\w+\n(?:#|\/\/) (\S+)\n(.*?)^```/gms))
    writeFileSync(join(project, name), text);
  const { status, stdout } = run(process.execPath, ['--test', 'queue.test.mjs']);
  expect(status, stdout).toBe(0);
  expect(stdout).toContain('pass 2');
});

const PROGRAM = `
import assert from 'node:assert/strict';
import { createRequire } from 'node:module';
const traits = () => [process.cwd(), { ...process.env }, process.eventNames(), process.exitCode];
const before = traits();
const library = await import('@stateless-infra/infra');
const require = createRequire(import.meta.url);
const promised = ['InfraError', 'extractFactsFromEventlog', 'extractFactsFromTierRecords', 'foldTierRecords', 'openInfra'];
assert.deepEqual(Object.keys(library), promised);
assert.deepEqual(Object.keys(require('@stateless-infra/infra')).sort(), promised);
assert.equal(require('@stateless-infra/infra').InfraError, library.InfraError);
assert.equal(require('@stateless-infra/infra/package.json').name, '@stateless-infra/infra');
require.resolve('@stateless-infra/infra/bin/infra.js');
assert.throws(() => require('@stateless-infra/infra/dist/main.cjs'), { code: 'ERR_PACKAGE_PATH_NOT_EXPORTED' });

const infra = await library.openInfra({ cwd: 'deploy', emulator: true });
const onEvent = () => assert.deepEqual(traits(), before);
const plan = await infra.plan({ playbooks: [process.argv[2]], set: 'action=apply', target: 'network', onEvent });
const report = await infra.apply({ confirm: plan.digest, onEvent });
assert.equal(report.summary.changed, 1);
await assert.rejects(infra.plan({ playbooks: ['missing.yaml'] }), library.InfraError);
await infra.close();
assert.deepEqual(traits(), before);
`;

it('exports only what it promises, and leaves the process as it was', () => {
  writeFileSync(join(project, 'program.js'), PROGRAM);
  const gateway = 'gateway.yaml';
  mkdirSync(join(project, 'deploy'), { recursive: true });
  writeFileSync(
    join(project, 'deploy', gateway),
    readFileSync(join(ROOT, 'fixtures/playbooks/yandex-gateway/playbook.yaml'), 'utf8'),
  );
  const ended = run(process.execPath, ['program.js', gateway], { env: { DEBUG: '*' } });
  expect(ended).toEqual({ status: 0, stdout: '', stderr: '' });
});

const FAILING_PROGRAM = `
import crypto from 'node:crypto';
import { openInfra } from '@stateless-infra/infra';
const infra = await openInfra({ cwd: 'deploy' });
const refusal = await infra.plan({ playbooks: ['missing.yaml'] }).catch((error) => error);
crypto.hash = crypto.createHash = () => { throw new TypeError('sabotaged'); };
const bug = await infra.plan({ playbooks: [process.argv[2]], offline: true }).catch((error) => error);
console.log(JSON.stringify({ refusal: refusal.stack, bug: bug.cause.stack }));
`;

/** The line of the repository that the first frame below the package's `src` names. */
function firstSourceLine(stack: string): string | undefined {
  const [, file = '', line] = /node_modules\/@stateless-infra\/infra\/(src\/\S+\.ts):(\d+):\d+/.exec(stack) ?? [];
  return readFileSync(join(ROOT, file), 'utf8').split('\n')[Number(line) - 1];
}

it.each([
  ['by default', [], 'sha256Hex'],
  // Node then names the frames itself, and leaves a function of another chunk minified.
  ['under --enable-source-maps', ['--enable-source-maps'], 'parseFile'],
])("names the source's files and lines in stack traces, %s", (_, flags, name) => {
  writeFileSync(join(project, 'failing.js'), FAILING_PROGRAM);
  const playbook = join(ROOT, 'fixtures/playbooks/org-foundation/playbook.yaml');
  const { stdout, stderr } = run(process.execPath, [...flags, 'failing.js', playbook]);
  expect(stderr).toBe('');
  expect(stdout).not.toContain('.cjs:');
  const { refusal, bug } = JSON.parse(stdout);
  expect(firstSourceLine(refusal)).toContain('new InfraError');
  expect(firstSourceLine(bug)).toContain("hash('sha256'");
  expect(bug).toContain(`at ${name} (`);
});

it('ships its bill of materials and the licences of the bundled packages', () => {
  const dist = join(project, 'node_modules/@stateless-infra/infra/dist');
  expect(['sbom.cdx.json', 'THIRD-PARTY-LICENCES.txt'].filter((name) => !existsSync(join(dist, name)))).toEqual([]);
});
