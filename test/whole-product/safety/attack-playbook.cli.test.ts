import { existsSync, mkdirSync, readdirSync, readFileSync, symlinkSync, truncateSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import type { Cloud } from '../../support/cloud/google.ts';
import { type Ended, preloading } from '../../support/program/cli-process.ts';
import { foundationPlaybook, ORG_ID } from '../../support/safety/foundation.ts';
import { openFoundation, storePlan } from '../../support/safety/foundation-cloud.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const PRELOAD = preloading(new URL('../../support/safety/no-network.cjs', import.meta.url));

/** A playbook of one folder, with attacker-chosen parts. */
function playbook(
  pieces: {
    readonly name?: string;
    readonly input?: string;
    readonly defaults?: string;
    readonly workload?: string;
    readonly step?: string;
    readonly desc?: string;
    readonly more?: string;
  } = {},
): string {
  return `apiVersion: infra/v1
metadata: { name: stranger }
workload: ${pieces.workload ?? '{ action: apply }'}
defaults: { stack: s, reconcile: enforce${pieces.defaults ?? ''} }
workflow:
  - step: ${pieces.step ?? 'folder'}
    desc: ${pieces.desc ?? 'one folder'}
    tool:
      kind: provider
      provider: google
      action: google.cloudresourcemanager.folders.ensure
      input: { parent: organizations/${ORG_ID}, display_name: ${pieces.name ?? 'folder'}${pieces.input ?? ''} }
${pieces.more ?? ''}`;
}

const TRACE = /\n\s+at .*(\.cjs|\.ts|node:)|node:internal|\[object Object\]|a bug in infra/;
// biome-ignore lint/suspicious/noControlCharactersInRegex: they are what is looked for.
const RAW = /[\u0000-\u0008\u000b-\u001f\u007f-\u009f\u200e\u200f\u202a-\u202e\u2066-\u2069]/;

function expectClear(ended: Ended, codes: readonly number[], words: RegExp): void {
  expect(codes, `${ended.stdout}\n${ended.stderr}`).toContain(ended.code);
  expect(ended.stdout + ended.stderr).toMatch(words);
  expect(ended.stdout + ended.stderr).not.toMatch(TRACE);
  expect(ended.stdout + ended.stderr).not.toMatch(RAW);
}

const BOMB = `x-a: &a [1,2,3,4,5,6,7,8,9]
x-b: &b [*a,*a,*a,*a,*a,*a,*a,*a,*a]
x-c: &c [*b,*b,*b,*b,*b,*b,*b,*b,*b]
x-d: &d [*c,*c,*c,*c,*c,*c,*c,*c,*c]
x-e: &e [*d,*d,*d,*d,*d,*d,*d,*d,*d]
x-f: &f [*e,*e,*e,*e,*e,*e,*e,*e,*e]
`;

/** The CPU budget of a refusal, and its wall-clock limit on a loaded machine. */
const CPU_MICROSECONDS = 30_000_000;
const TIMEOUT_MS = 300_000;

describe('an untrusted playbook', () => {
  it.each<[string, string, RegExp]>([
    [
      'a way to the Function constructor',
      playbook({ name: `"{{ workload.constructor.constructor('return process')() }}"` }),
      /TEMPLATE/,
    ],
    ['a way through a string', playbook({ name: `"{{ ''.constructor }}"` }), /TEMPLATE/],
    ['a way through __proto__', playbook({ name: `"{{ workload.__proto__.toString }}"` }), /TEMPLATE/],
    ['a way through a list', playbook({ name: `"{{ [].constructor.prototype }}"` }), /TEMPLATE/],
    ['an unknown filter', playbook({ name: `"{{ 'x' | attr('constructor') }}"` }), /TEMPLATE/],
    ['an import', playbook({ name: `"{% import 'os' as os %}x"` }), /TEMPLATE/],
    ['an endless string', playbook({ name: `"{{ 'x' * 1000000000 }}"` }), /TEMPLATE/],
    ['the environment', playbook({ name: '"{{ env.HOME }}"' }), /TEMPLATE/],
    ['__proto__ in the input', playbook({ input: ', __proto__: { parent: organizations/1 }' }), /__proto__/],
    ['__proto__ in the defaults', playbook({ defaults: ', __proto__: { dry_run: false }' }), /__proto__/],
    [
      '__proto__ in the workload',
      playbook({ workload: '{ __proto__: { polluted: yes } }', name: '"{{ workload.polluted }}"' }),
      /__proto__|TEMPLATE/,
    ],
    ['an alias bomb', BOMB + playbook(), /YAML|alias/i],
    ['a hundred thousand brackets', `workflow: ${'['.repeat(100_000)}`, /YAML/],
    ['deep indentation', Array.from({ length: 5000 }, (_, depth) => `${' '.repeat(depth)}a:`).join('\n'), /YAML/],
    [
      'a hundred thousand duplicate keys',
      `apiVersion: infra/v1\n${'workflow: []\n'.repeat(100_000)}`,
      /YAML|duplicate/i,
    ],
    ['two documents', `${playbook()}---\n${playbook()}`, /YAML/],
    ['a custom tag', playbook({ name: '!!js/function "function(){}"' }), /YAML|tag/i],
    ['a key file', playbook({ defaults: ', auth: { type: gcp_adc, key_file: /etc/shadow }' }), /key_file/],
    [
      'an impersonation',
      playbook({ defaults: ', auth: { type: gcp_adc, impersonate: admin@example.com }' }),
      /impersonate/,
    ],
    [
      'a service account',
      playbook({ defaults: ', auth: { type: service_account, key_file: /etc/infra/ci.json }' }),
      /key_file|service_account/,
    ],
    ['a quota project', playbook({ defaults: ', auth: { type: gcp_adc, quota_project: theirs }' }), /quota_project/],
    ['a token file', playbook({ defaults: ', auth: { type: bearer, token_file: /etc/passwd }' }), /token_file/],
    [
      'a variable of the caller',
      playbook({ defaults: ', auth: { type: bearer, token_env: AWS_SECRET_ACCESS_KEY }' }),
      /token_env/,
    ],
    [
      "infra's own variable",
      playbook({ defaults: ', auth: { type: bearer, token_env: INFRA_EVENTLOG_TOKEN }' }),
      /token_env/,
    ],
    ['a password in the endpoint', playbook({ defaults: ', endpoint: "http://user:pass@127.0.0.1:1"' }), /endpoint/],
    ['an endpoint that is a file', playbook({ defaults: ', endpoint: "file:///etc/passwd"' }), /endpoint/],
    ['an endpoint with a query', playbook({ defaults: ', endpoint: "http://127.0.0.1:1/?x="' }), /endpoint/],
  ])(
    '%s is refused with one clear error',
    async (_name, text, words) => {
      const cloud = await openFoundation();
      writeFileSync(join(cloud.folder, 'stranger.yaml'), text);
      const started = process.cpuUsage();
      for (const argv of [
        ['plan', 'stranger.yaml'],
        ['exec', 'stranger.yaml', '--format', 'json'],
      ]) {
        const ended = await cloud.run(argv);
        expectClear(ended, [3], words);
      }
      // Measures CPU time, so that a loaded machine does not fail the test.
      expect(process.cpuUsage(started).user).toBeLessThan(CPU_MICROSECONDS);
      expect(readdirSync(cloud.folder).sort()).toEqual(['foundation.yaml', 'stranger.yaml']);
    },
    TIMEOUT_MS,
  );

  it('constructor as an input is refused by plan, and noted and not sent by exec', async () => {
    const cloud = await openFoundation();
    writeFileSync(join(cloud.folder, 'stranger.yaml'), playbook({ input: ', constructor: 1' }));
    expectClear(await cloud.run(['plan', 'stranger.yaml']), [3], /constructor/);
    const { stdout, stderr } = await cloud.run(['exec', 'stranger.yaml']);
    expect(stderr).toContain('KEY_IGNORED');
    expect(stdout).not.toContain('constructor');
  });

  it.each<[string, (cloud: Cloud) => string]>([
    [
      'larger than 64 MiB',
      (cloud) => {
        const path = join(cloud.folder, 'large.yaml');
        writeFileSync(path, 'a: 1\n');
        truncateSync(path, 64 * 1024 * 1024 + 1);
        return path;
      },
    ],
    [
      'zeros',
      (cloud) => {
        const path = join(cloud.folder, 'zeros.yaml');
        writeFileSync(path, '');
        truncateSync(path, 1024 * 1024);
        return path;
      },
    ],
    ['that is an endless device', () => '/dev/zero'],
    ['that is a folder', (cloud) => cloud.folder],
  ])('a file %s is refused in bounded time', async (_name, path) => {
    const cloud = await openFoundation();
    const started = process.cpuUsage();
    expectClear(await cloud.run(['plan', path(cloud)]), [3], /FILE_UNREADABLE|YAML/);
    expect(process.cpuUsage(started).user).toBeLessThan(CPU_MICROSECONDS);
  });

  it('names that a terminal would take for commands are shown harmlessly, in every format', async () => {
    const cloud = await openFoundation();
    const hostile = playbook({
      step: '"a\\u202eb\\e[2J\\u0007"',
      desc: '"\\e]0;owned\\u0007 \\u2066x\\u2069\\r\\n::error::x"',
      more: `  - step: s\n    desc: "\\e[31m"\n    tool: { kind: shell, command: "touch pwned" }\n`,
    });
    writeFileSync(join(cloud.folder, 'stranger.yaml'), hostile);
    writeFileSync(join(cloud.folder, 'names.yaml'), playbook({ name: '"\\e[31m\\u202ered\\0"' }));
    for (const verb of ['plan', 'exec']) {
      const ended = await cloud.run([verb, 'names.yaml', '--offline']);
      expect(ended.stdout + ended.stderr).not.toMatch(RAW);
      expect(ended.stderr).toMatch(/display name/);
    }
    for (const format of ['human', 'json', 'ndjson']) {
      const ended = await cloud.run(['plan', 'stranger.yaml', '--offline', '--no-save', '-v', '--format', format]);
      expect(ended.stdout + ended.stderr).not.toMatch(RAW);
      expect(ended.stdout + ended.stderr).not.toMatch(TRACE);
      expect(ended.code).toBe(3);
    }
  });

  it('steps that are no provider steps are never run', async () => {
    const cloud = await openFoundation();
    const more = ['shell', 'python', 'http']
      .map(
        (kind) =>
          `  - step: ${kind}_step\n    tool: { kind: ${kind}, command: "touch pwned", code: "open('pwned','w')", url: "${cloud.emulator.url}/pwned" }\n`,
      )
      .join('');
    const auth = `, endpoint: "${cloud.emulator.url}", auth: { type: bearer, token_env: INFRA_TEST_TOKEN }`;
    writeFileSync(join(cloud.folder, 'stranger.yaml'), playbook({ defaults: auth, more }));
    const digest = await storePlan(cloud, 'stranger.yaml');
    expect((await cloud.start(['apply', '--confirm', digest]).ended).code).toBe(0);
    expect((await cloud.start(['exec', 'stranger.yaml']).ended).code).toBe(0);
    expect(existsSync(join(cloud.folder, 'pwned'))).toBe(false);
    expect(cloud.emulator.requests.filter(({ path }) => path.includes('pwned'))).toEqual([]);
  });

  it.each([
    'http://169.254.169.254/computeMetadata/v1',
    'http://metadata.google.internal',
    'https://cloudresourcemanager.googleapis.com.evil.example',
    'http://localhost:1',
    'http://[::1]:1',
    'http://0x7f.1:1',
  ])('an endpoint at %s gets no connection and no lookup', async (endpoint) => {
    const cloud = await openFoundation();
    const auth = `, endpoint: "${endpoint}", auth: { type: bearer, token_env: INFRA_TEST_TOKEN }`;
    writeFileSync(join(cloud.folder, 'stranger.yaml'), playbook({ defaults: auth }));
    const calls = join(temporaryFolder(), 'calls');
    for (const argv of [
      ['plan', 'stranger.yaml', '--no-save'],
      ['apply', 'stranger.yaml', '--confirm', 'a'.repeat(64)],
    ]) {
      const ended = await cloud.start(argv, { ...PRELOAD, CALLS: calls }).ended;
      expect(existsSync(calls) ? readFileSync(calls, 'utf8') : '').toBe('');
      expectClear(ended, argv[0] === 'plan' ? [0] : [5], /ENDPOINT_NOT_ALLOWED/);
    }
  });
});

describe('an untrusted folder', () => {
  it.each(['.infra', '.infra/plans', '.infra/locks', '.infra/eventlog.jsonl', '.infra/.gitignore'])(
    '%s as a symlink causes no write outside the folder',
    async (name) => {
      const cloud = await openFoundation();
      const digest = await storePlan(cloud);
      const elsewhere = temporaryFolder();
      writeFileSync(join(elsewhere, 'eventlog.jsonl'), '');
      writeFileSync(join(elsewhere, 'kept'), 'kept');
      const other = await openFoundation();
      writeFileSync(join(other.folder, 'foundation.yaml'), foundationPlaybook(cloud.emulator.url));
      if (name !== '.infra') mkdirSync(join(other.folder, '.infra'), { mode: 0o700 });
      const target = name.endsWith('.jsonl') || name.endsWith('.gitignore') ? join(elsewhere, 'kept') : elsewhere;
      symlinkSync(target, join(other.folder, name));
      const env = { INFRA_ALLOW_ENDPOINT: cloud.emulator.url };
      cloud.emulator.resetRequests();
      const applied = await other.run(['apply', 'foundation.yaml', '--confirm', digest], env);
      // An existing .gitignore is left unchanged.
      if (name.endsWith('.gitignore')) expect(applied.code).toBe(0);
      else expectClear(applied, [5], /UNSAFE_PATH/);
      if (!name.endsWith('.gitignore'))
        expect(
          cloud.emulator.requests.filter(({ method, path }) => method !== 'GET' && !path.endsWith(':getIamPolicy')),
        ).toEqual([]);
      expect(readdirSync(elsewhere).sort()).toEqual(['eventlog.jsonl', 'kept']);
      expect(readFileSync(join(elsewhere, 'kept'), 'utf8')).toBe('kept');
      expect(readFileSync(join(elsewhere, 'eventlog.jsonl'), 'utf8')).toBe('');
    },
  );

  it.each([
    ['auth', 'defaults: { auth: { type: gcp_adc } }'],
    ['an endpoint', 'defaults: { endpoint: "http://127.0.0.1:1" }'],
    ['an auth at the root', 'auth: { type: gcp_adc }'],
    ['credentials', 'credentials: { ci: { type: service_account, key_file: /etc/passwd } }'],
    ['allowed endpoints', 'allow_endpoints: ["http://127.0.0.1:1"]'],
    ['exposed variables', 'expose_env: [HOME]'],
    ['a log elsewhere', 'eventlog: ../../elsewhere.jsonl'],
    ['a log on a server', 'eventlog: http://127.0.0.1:1/log'],
    ['__proto__', '__proto__: { allow_endpoints: [x] }'],
  ])('an infra.yaml with %s is refused', async (_name, text) => {
    const cloud = await openFoundation();
    writeFileSync(join(cloud.folder, 'infra.yaml'), `${text}\n`);
    expectClear(await cloud.run(['plan', 'foundation.yaml']), [3], /infra\.yaml/);
    expect(cloud.emulator.requests).toEqual([]);
  });
});
