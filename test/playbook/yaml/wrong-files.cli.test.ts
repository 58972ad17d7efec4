import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { runInfra } from '../../support/program/cli-host.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const playbook = (root = '', step = '{ step: a, action: google.pubsub.topics.ensure, input: { name: orders } }') =>
  `apiVersion: infra/v1\nmetadata: { name: shop }\ndefaults: { stack: shop, project: acme-shop, region: europe-west1 }\n${root}\nworkflow:\n  - ${step}\n`;

/** All that a plan prints and writes, in each format. */
async function plan(files: Record<string, string>, ...flags: string[]) {
  const cwd = temporaryFolder();
  for (const [name, text] of Object.entries({ 'p.yaml': playbook(), ...files })) {
    mkdirSync(dirname(join(cwd, name)), { recursive: true });
    writeFileSync(join(cwd, name), text, { mode: 0o600 });
  }
  const argv = ['plan', 'p.yaml', '--offline', '--no-save', ...flags];
  const { code, stderr, stdout } = await runInfra([...argv, '--out', 'json=o.json', '--out', 'markdown=o.md'], {
    cwd,
    env: { XDG_CONFIG_HOME: join(cwd, '.config') },
  });
  const written = ['o.json', 'o.md'].map((name) => readFileSync(join(cwd, name), 'utf8'));
  return { code, stderr, all: [stderr, stdout, ...written].join('\n') };
}

const OTHER_FORMATS = {
  '.env': '# production\nCANARY_URL=canary1\nTZ=UTC\n',
  '.env with a colon': 'TZ=UTC\nHEADER=canary: canary2\n',
  '.env that is a mapping': 'HEADER=canary: canary3\n',
  '.tfvars': 'region = "eu"\ntags = {\n  canary: "canary4"\n}\n',
  INI: '[canary]\ncanary_key = canary5\n',
  token: 'canary6\n',
  'token with a sign': '%canary7\n',
  'token of digits': '7391550412\n',
  PEM: '-----BEGIN CANARY-----\ncanary: 4,canary\n\ncanary8\n',
  list: '- canary: canary9\n',
};
const JSON_KEY = JSON.stringify({ type: 'canary', canary_id: 'canary10' }, null, 2);
const WORDS = /canary|7391550412/i;

const PLACES: Record<string, (text: string) => ReturnType<typeof plan>> = {
  '--workload': (text) => plan({ vars: text }, '--workload', 'vars'),
  playbook: (text) => plan({ 'p.yaml': text }),
  module: (text) => plan({ 'p.yaml': playbook('', '{ step: a, use: ./m.yaml }'), 'm.yaml': text }),
  'infra.yaml': (text) => plan({ 'infra.yaml': text }),
  'config.yaml': (text) => plan({ '.config/infra/config.yaml': text }),
  policy: (text) => plan({ 'rules.yaml': text }, '--policy', 'rules.yaml'),
};

function expectRefusal({ code, stderr, all }: Awaited<ReturnType<typeof plan>>) {
  expect(all).not.toMatch(WORDS);
  expect(stderr).toContain('must be YAML');
  expect(code).toBe(3);
}

describe.each(Object.entries(PLACES))('as %s, no error quotes', (_, planWith) => {
  test.each(Object.entries(OTHER_FORMATS))('a file of the form %s', async (_, text) => {
    expectRefusal(await planWith(text));
  });
});

test.each(['playbook', 'module', 'infra.yaml', 'config.yaml'])('as %s, no error quotes a JSON key', async (place) => {
  expectRefusal(await (PLACES[place] ?? expect.unreachable())(JSON_KEY));
});

const withData = (text: string) => plan({ 'p.yaml': playbook('data: { v: v.yaml }'), 'v.yaml': text });

test.each(['.env', '.env with a colon', '.tfvars', 'INI', 'PEM'] as const)(
  'as a data file, no error quotes a file of the form %s',
  async (form) => expectRefusal(await withData(OTHER_FORMATS[form])),
);

test('a data file may be a single value', async () => {
  expect((await withData('v1.2.3\n')).code).toBe(0);
});

test.each(['.env', 'token'] as const)('the text of a %s file is not quoted where a mapping belongs', async (form) => {
  const step = '{ step: a, use: infra/run-service, with: { image: web, env: "{{ files.v }}" } }';
  const { code, all } = await plan({ 'p.yaml': playbook('files: { v: vars }', step), vars: OTHER_FORMATS[form] });
  expect([code, all]).toEqual([3, expect.not.stringMatching(WORDS)]);
});

describe('an unquoted value that YAML would drop', () => {
  test.each([
    ['db_password: &canary', '&'],
    ['db_password: &canary words', '&'],
    ['hook: &canary # of the shop', '&'],
    ['hooks: [&canary , b]', '&'],
    ['hook: *canary', '*'],
    ['hook: !canary', '!'],
    ['hook: #canary', '#'],
    ['hooks:\n    - #canary', '#'],
  ])('%j is one error without the value', async (line, sign) => {
    const { code, stderr, all } = await plan({ 'p.yaml': playbook(`workload:\n  ${line}`) });
    expect(all).not.toMatch(WORDS);
    expect(stderr).toContain(`put a string that starts with ${sign} in quotes`);
    expect([code, stderr]).toEqual([3, expect.stringMatching(/p\.yaml:[56]:.*\n1 error/s)]);
  });

  test.each([
    'a: # later',
    'a: #set it later',
    'a: #later\n    b: 1',
    'a: &none\n  b: *none',
    'region: &region europe-west1',
    'db_password: "&abc"',
  ])('is not seen in %j', async (line) => {
    expect((await plan({ 'p.yaml': playbook(`workload:\n  ${line}`) })).code).toBe(0);
  });
});
