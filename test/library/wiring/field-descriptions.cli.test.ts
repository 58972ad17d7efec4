import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { createServer, type IncomingMessage } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { runInfra } from '../../support/program/cli-host.ts';
import { environment } from '../../support/program/cli-process.ts';
import { playGoogle } from '../../support/scenes/personal-login.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const DAY_MS = 24 * 60 * 60 * 1000;
const fields = (texts: Record<string, string>) => ({
  properties: Object.fromEntries(Object.entries(texts).map(([key, description]) => [key, { description }])),
});

/** The types are named as in Google's documents. The sentences are made up. */
const SCHEMAS = {
  Topic: fields({
    labels: 'Tags for people.',
    state: 'How it fares.',
    kmsKeyName: '::error::a \u001b[2J\u009b b\r\n::stop-commands::c',
  }),
  SchemaSettings: fields({ encoding: 'Binary or not.' }),
  GoogleCloudRunV2Service: fields({ ingress: 'Who may call.' }),
  GoogleCloudRunV1Service: fields({ ingress: 'Of another version.' }),
  Bucket: { properties: { cors: { items: fields({ origin: 'The sites that may ask.' }) } } },
  Network: fields({ mtu: 'The largest packet.' }),
  Folder: fields({ displayName: 'Its title.' }),
};

async function openDiscovery() {
  const [home, requests] = [temporaryFolder(), [] as IncomingMessage[]];
  const answer = { status: 200, body: JSON.stringify({ schemas: SCHEMAS }) };
  const server = createServer((request, response) => {
    requests.push(request);
    response.writeHead(answer.status).end(answer.body);
  }).listen(0, '127.0.0.1');
  await once(server, 'listening');
  onTestFinished(() => server.close().closeAllConnections());
  const proxy = await playGoogle(`http://127.0.0.1:${(server.address() as AddressInfo).port}`, []);
  const env = environment(home, { HTTPS_PROXY: proxy, XDG_CACHE_HOME: join(home, 'cache') });
  const run = (line: string, days = 0) =>
    runInfra(line.split(' '), { cwd: home, home, env, now: () => Date.now() + days * DAY_MS });
  return { home, requests, answer, run };
}

test.each([
  ['pubsub.topics', /labels .*\n +Tags for people\.[\s\S]*state\n +How it fares\./, '/$discovery/rest?version=v1'],
  ['pubsub.topics.schemaSettings.encoding', /Binary or not\./, '/$discovery/rest?version=v1'],
  ['run.services', /Who may call\./, '/$discovery/rest?version=v2'],
  ['storage.buckets.cors', /The sites that may ask\./, '/$discovery/rest?version=v1'],
  ['compute.networks', /The largest packet\./, '/discovery/v1/apis/compute/v1/rest'],
  ['cloudresourcemanager.folders', /display_name .*\n +Its title\./, '/$discovery/rest?version=v3'],
])('explain %s --docs describes the fields, and downloads once without a credential', async (kind, text, url) => {
  const { run, requests } = await openDiscovery();
  const first = await run(`explain google.${kind} --docs`);
  expect(first).toMatchObject({ code: 0, stdout: expect.stringMatching(text), stderr: '' });
  expect((await run(`explain google.${kind} --docs`)).stdout).toBe(first.stdout);
  expect(requests.map((one) => [one.url, one.headers.authorization])).toEqual([[url, undefined]]);
});

test.each([
  ['pubsub.topics', 'pubsub/docs/reference/rest/v1/projects.topics'],
  ['compute.backendServices', 'compute/docs/reference/rest/v1/regionBackendServices'],
  ['compute.routers.nats', 'compute/docs/reference/rest/v1/routers'],
  ['storage.buckets', 'storage/docs/json_api/v1/buckets'],
  ['cloudresourcemanager.folders', 'resource-manager/reference/rest/v3/folders'],
])('without the flag, explain %s links to its own page, and downloads nothing', async (kind, page) => {
  const { run, requests } = await openDiscovery();
  expect((await run(`explain google.${kind}`)).stdout).toContain(`https://cloud.google.com/${page}\n`);
  expect(requests).toEqual([]);
});

test('a description commands neither a terminal nor a runner', async () => {
  const { stdout } = await (await openDiscovery()).run('explain google.pubsub.topics.kmsKeyName --docs');
  expect(stdout).toContain('stop-commands');
  expect(stdout).not.toMatch(/^\s*::|[^\P{Cc}\n]/mu);
});

test.each([
  [{ status: 503 }, 'HTTP 503'],
  [{ body: '<html>Sign in to this network</html>' }, 'no discovery document'],
  [{ body: '{}' }, 'no discovery document'],
])('after %j, explain warns and prints the rest', async (fault, cause) => {
  const { run, answer } = await openDiscovery();
  Object.assign(answer, fault);
  const { stdout } = await run('explain google.pubsub.topics');
  expect(await run('explain google.pubsub.topics --docs')).toMatchObject({
    code: 0,
    stdout,
    stderr: expect.stringMatching(new RegExp(`DOCS_UNAVAILABLE.*${cause}`, 's')),
  });
});

test('a damaged or old copy is downloaded again, and the old one serves if that fails', async () => {
  const { run, answer, requests, home } = await openDiscovery();
  const line = 'explain google.pubsub.topics --docs';
  const { stdout } = await run(line);
  writeFileSync(join(home, 'cache/infra/discovery/pubsub.v1.json'), '{"sche');
  expect((await run(line)).stdout).toBe(stdout);
  answer.status = 503;
  expect(await run(line, 31)).toMatchObject({ stdout, stderr: '' });
  expect(requests).toHaveLength(3);
});

test("the editor's schema has the descriptions only with the flag", async () => {
  const { run, requests } = await openDiscovery();
  expect((await run('schema playbook')).stdout).not.toContain('Tags for people.');
  expect(requests).toEqual([]);
  const { definitions } = JSON.parse((await run('schema playbook --docs')).stdout);
  expect(definitions['google.pubsub.topics'].properties.labels.description).toMatch(/^Tags for people\. Limits: /);
  expect(definitions['pubsub.v1.SchemaSettings'].properties.encoding.description).toBe('Binary or not.');
  expect(await run('schema plan --docs')).toMatchObject({ code: 3, stdout: '' });
});
