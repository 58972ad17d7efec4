// Opens playbooks in the real yaml-language-server, as an editor does.
import { type ChildProcess, fork } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { runInfra } from '../../../support/program/cli-host.ts';
import { temporaryFolder } from '../../../support/temporary-folder.ts';

interface Message {
  readonly id?: number;
  readonly method?: string;
  readonly params?: {
    readonly uri?: string;
    readonly items?: readonly { readonly section: string }[];
    readonly diagnostics?: readonly { readonly message: string; readonly range: { start: { line: number } } }[];
  };
  readonly result?: { readonly items: readonly { readonly label: string }[] };
}

const HEAD = `# yaml-language-server: $schema=./infra.schema.json
apiVersion: infra/v1
metadata: { name: shop }
workflow:
  - step: a
`;
const FIREWALL = '    action: google.compute.firewalls.ensure\n    input:\n';
/** The server would otherwise download catalogues of schemas. */
const OFFLINE = {
  validate: true,
  completion: true,
  schemaStore: { enable: false },
  kubernetesCRDStore: { enable: false },
};

let server: ChildProcess;
let folder = '';
let count = 0;

const send = (message: object) => server.send({ jsonrpc: '2.0', ...message });

function next(isWanted: (message: Message) => boolean): Promise<Message> {
  return new Promise((resolve) => {
    server.on('message', function listen(message: Message) {
      if (!isWanted(message)) return;
      server.off('message', listen);
      resolve(message);
    });
  });
}

function request(method: string, params: object): Promise<Message> {
  const id = ++count;
  send({ id, method, params });
  return next((message) => message.id === id && message.method === undefined);
}

function open(text: string): string {
  const uri = pathToFileURL(join(folder, `${++count}.yaml`)).href;
  send({ method: 'textDocument/didOpen', params: { textDocument: { uri, languageId: 'yaml', version: 1, text } } });
  return uri;
}

beforeAll(async () => {
  folder = temporaryFolder();
  writeFileSync(join(folder, 'infra.schema.json'), (await runInfra(['schema', 'playbook'])).stdout);
  const require = createRequire(import.meta.url);
  const program = require.resolve('yaml-language-server/bin/yaml-language-server');
  server = fork(program, ['--node-ipc'], { execArgv: [] });
  server.on('message', ({ id, method, params }: Message) => {
    if (id === undefined || method === undefined) return;
    send({ id, result: params?.items?.map(({ section }) => (section === 'yaml' ? OFFLINE : {})) ?? null });
  });
  await request('initialize', {
    rootUri: pathToFileURL(folder).href,
    capabilities: { workspace: { configuration: true } },
  });
  send({ method: 'initialized', params: {} });
  await next(({ method }) => method === 'workspace/configuration');
});
afterAll(() => server.kill());

it.each([
  ['    ', ['action', 'use', 'depends_on']],
  ['    action: ', ['google.run.services.ensure', 'yandex.compute.disk.ensure']],
  ['    use: infra/network\n    with:\n      ', ['project']],
  [`${FIREWALL}      logConfig:\n        `, ['enable']],
  ['    auth:\n      type: ', ['gcp_adc']],
  ['    reconcile: ', ['enforce']],
  [`${FIREWALL}      `, ['direction', 'sourceRanges']],
  [`${FIREWALL}      direction: `, ['INGRESS', 'EGRESS']],
  [`${FIREWALL}      allowed:\n        - `, ['IPProtocol', '$loop']],
  [`${FIREWALL}      allowed:\n        - IPProtocol: tcp\n          `, ['ports']],
  [`${FIREWALL}      logConfig:\n        metadata: `, ['INCLUDE_ALL_METADATA']],
  [
    '    action: google.run.services.ensure\n    input:\n      template:\n        containers:\n          - im',
    ['image'],
  ],
  ['    action: yandex.compute.disk.ensure\n    input:\n      type: ', ['network-ssd']],
  ['    tool:\n      kind: provider\n      action: ', ['google.run.services.ensure']],
  [
    '    tool:\n      kind: provider\n      action: google.cloudresourcemanager.projects.ensure\n      input:\n        ',
    ['project_id'],
  ],
])('completes %j', async (text, expected) => {
  const lines = (HEAD + text).split('\n');
  const position = { line: lines.length - 1, character: lines.at(-1)?.length };
  const { result } = await request('textDocument/completion', { textDocument: { uri: open(HEAD + text) }, position });
  const labels = result?.items.map(({ label }) => label);
  expect(labels).toEqual(expect.arrayContaining(expected));
  expect(labels).not.toContain('storageClass');
});

it.each([
  ['direction: "{{ workload.direction }}"', []],
  ['directon: INGRESS', ['Property directon is not allowed']],
  ['direction: SIDEWAYS', ['"INGRESS"']],
  ['allowed: [{ prots: [80] }]', ['Property prots is not allowed']],
  ['priority: high', ['integer']],
  ['sourceRanges: 10.0.0.0/8', ['array']],
])('judges %s', async (line, expected) => {
  const uri = open(`${HEAD}${FIREWALL}      ${line}\n`);
  const { params } = await next((message) => message.params?.uri === uri);
  expect(params?.diagnostics).toMatchObject(
    expected.map((text) => ({ message: expect.stringContaining(text), range: { start: { line: 7 } } })),
  );
});
