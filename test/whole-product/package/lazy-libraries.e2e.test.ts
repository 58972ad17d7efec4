import { readFileSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { expect, test } from 'vitest';
import { ensureBuilt, infra } from '../../support/program/cli-process.ts';
import { machine, startCloud, type Variables } from '../../support/scenes/team.ts';
import { topic } from '../../support/scenes/team-project.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

/** A text that only that library's code has. */
const MARKS = {
  pg: 'SCRAM-SHA-256',
  aws4: 'doNotModifyHeaders',
  chain: 'Could not load credentials from any providers',
  dagre: 'network-simplex',
};
const LIST_FILES =
  "process.on('exit', () => require('fs').writeFileSync('loaded', Object.keys(require.cache).join('\\n')))";

await ensureBuilt();

test('an apply loads only the libraries that its log and its formats need', async () => {
  const cloud = await startCloud();
  const digest = await machine(cloud, {}, [topic('one')]).plan();
  const applyWith = async (variables: Variables, ...flags: readonly string[]) => {
    const { cwd, start } = machine(cloud, { ...variables, NODE_OPTIONS: '--require ./list.cjs' }, [topic('one')]);
    writeFileSync(join(cwd, 'list.cjs'), LIST_FILES);
    const { code } = await start('apply', 'p.yaml', '--confirm', digest, ...flags).ended;
    const files = readFileSync(join(cwd, 'loaded'), 'utf8').split('\n');
    const loaded = files.map((file) => readFileSync(file, 'latin1')).join('');
    return [code, ...Object.entries(MARKS).flatMap(([name, mark]) => (loaded.includes(mark) ? name : []))];
  };
  const s3 = { INFRA_EVENTLOG: 's3://missing', AWS_ENDPOINT_URL: cloud.url };
  const postgres = `postgres://me@${new URL(cloud.url).host}/db?sslmode=require`;
  expect(await applyWith({})).toEqual([0]);
  expect(await applyWith({ ...s3, AWS_ACCESS_KEY_ID: 'id', AWS_SECRET_ACCESS_KEY: 'key' }, '--out', 'html=r')).toEqual([
    6,
    'aws4',
    'dagre',
  ]);
  expect(await applyWith({ ...s3, AWS_ACCESS_KEY_ID: 'id', AWS_SECRET_ACCESS_KEY: 'key' })).toEqual([6, 'aws4']);
  expect(await applyWith(s3)).toEqual([4, 'aws4', 'chain']);
  expect(await applyWith({ INFRA_EVENTLOG: postgres })).toEqual([6, 'pg']);
});

test('an offline plan loads two chunks, its checks and pricing but no table of prices', async () => {
  const chunksFor = async (projectId: string) => {
    const cwd = temporaryFolder();
    const input = `{ project_id: ${projectId}, service_name: dns.googleapis.com }`;
    const step = `  - step: api\n    action: google.serviceusage.services.enable\n    input: ${input}\n`;
    writeFileSync(join(cwd, 'p.yaml'), `apiVersion: infra/v1\nmetadata: { name: p }\nworkflow:\n${step}`);
    writeFileSync(join(cwd, 'list.cjs'), LIST_FILES);
    const { stdout } = await infra(['plan', 'p.yaml', '--offline'], { cwd, env: { NODE_OPTIONS: '-r ./list.cjs' } });
    expect(stdout).toContain('acme-web');
    const files = readFileSync(join(cwd, 'loaded'), 'utf8').split('\n');
    return files
      .map((file) => basename(file, '.cjs'))
      .filter((name) => !/^(list|loopback-only|infra|entry|rolldown)/.test(name));
  };
  expect(await chunksFor('acme-web')).toEqual(['main', 'workflow', 'name-checks', 'new-values', 'prices']);
  expect(await chunksFor(`"{{ 'acme_web' | replace('_', '-') }}"`)).not.toContain('re2js');
  expect(await chunksFor(`"{{ 'acme_web' | regex_replace('_', '-') }}"`)).toContain('re2js');
});

test('a run without policies loads no CEL', async () => {
  const cwd = temporaryFolder();
  const step = '  - { step: news, action: google.pubsub.topics.ensure, input: { project: acme-web, name: news } }\n';
  writeFileSync(join(cwd, 'p.yaml'), `apiVersion: infra/v1\nmetadata: { name: p }\nworkflow:\n${step}`);
  writeFileSync(join(cwd, 'infra.yaml'), 'policies: []\n');
  writeFileSync(join(cwd, 'list.cjs'), LIST_FILES);
  const chunksWith = async (...flags: readonly string[]) => {
    const { code } = await infra(['plan', 'p.yaml', '--offline', ...flags], {
      cwd,
      env: { NODE_OPTIONS: '-r ./list.cjs' },
    });
    expect(code).toBe(0);
    const files = readFileSync(join(cwd, 'loaded'), 'utf8').split('\n');
    const ofCel = files.filter((file) => /@bufbuild\/cel|cel\.expr/.test(readFileSync(file, 'latin1')));
    return ofCel.map((file) => basename(file, '.cjs'));
  };
  expect(await chunksWith()).toEqual([]);
  expect(await chunksWith('--policy', 'infra/baseline')).toContain('policy');
});

test.each([
  ['plan p.yaml --offline --prune --stack web', 0],
  ['drift p.yaml --emulator --stack web', 2],
])('%s loads no kinds of a cloud that neither its playbook nor the log has', async (line, exit) => {
  const cwd = temporaryFolder();
  const step = '  - { step: news, action: google.pubsub.topics.ensure, input: { project: acme-web, name: news } }\n';
  writeFileSync(join(cwd, 'p.yaml'), `apiVersion: infra/v1\nmetadata: { name: p }\nworkflow:\n${step}`);
  writeFileSync(join(cwd, 'list.cjs'), LIST_FILES);
  expect((await infra(line.split(' '), { cwd, env: { NODE_OPTIONS: '-r ./list.cjs' } })).code).toBe(exit);
  expect(readFileSync(join(cwd, 'loaded'), 'utf8')).not.toMatch(/\bcatalogue\.cjs/);
});
