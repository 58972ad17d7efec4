import { expect, it } from 'vitest';
import { expectExit } from '../../support/cloud/google.ts';
import { google } from '../../support/cloud/playbooks.ts';
import { PROJECT } from '../../support/cloud/resources.ts';
import { CANARY, openWatched, service } from '../../support/scenes/secrets.ts';
import { TEXT, use, writeCaller, writeModule } from './support/modules.ts';

const SECRET = { ...TEXT, secret: true };
const outputs = { word: '{{ steps.one.outputs.word | upper }}' };

it.each([
  ['a secret variable', TEXT, 'WORD', '{{ env.DB_PASSWORD }}'],
  ['a variable for a secret input', SECRET, 'WORD', '{{ env.PLAIN }}'],
  ['a variable that reaches a secret place', TEXT, 'DB_PASSWORD', '{{ env.PLAIN }}'],
])('passes %s through a module, and shows it nowhere', async (_, spec, variable, word) => {
  const { cloud, run, plan, liveVariables, leaks } = await openWatched();
  const workflow = [service({ [variable]: '{{ workload.word }}' })];
  writeModule(cloud, { inputs: { word: spec }, workflow, outputs: { word: '{{ workload.word }}' } });
  writeCaller(cloud, [use('one', { word })], { outputs: { ...outputs, direct: word } });
  expectExit(await run('apply', '--confirm', (await plan()).digest, '--format', 'json'), 0);
  expect((await liveVariables())[variable]).toContain(CANARY);
  expect((await run('output', 'playbook.yaml')).stdout).toContain('***redacted***');
  expectExit(await run('output', 'playbook.yaml', 'word'), 3);
  expect(await leaks()).toEqual([]);
  // Without the variables.
  expectExit(await cloud.run(['destroy', 'playbook.yaml']), 0);
});

it('keeps a secret input of the command line out of plans, hints and errors', async () => {
  const { cloud, run, applyWatched, liveVariables, leaks } = await openWatched();
  writeCaller(cloud, [service({ WORD: '{{ workload.word }}' })], { inputs: { word: SECRET } });
  const set = ['--set', `word=${CANARY}`];
  expectExit(await run('plan', 'playbook.yaml', ...set), 0);
  await applyWatched(...set);
  expect(await liveVariables()).toEqual({ WORD: CANARY });
  for (const wrong of [`[${CANARY}]`, `"${CANARY}`])
    expectExit(await run('plan', 'playbook.yaml', '--set', `word=${wrong}`), 3);
  expectExit(await run('destroy', 'playbook.yaml'), 0);
  expect(await leaks()).toEqual([]);
});

it('stores the text of a module that only declares a password', async () => {
  const { cloud, run, plan } = await openWatched();
  writeModule(cloud, { workflow: [service({ WORD: '{{ workload.password }}' })] });
  cloud.writeText('queue.yaml', `${cloud.readText('queue.yaml')}inputs:\n  password: { type: string, secret: true }\n`);
  writeCaller(cloud, [use('one', { password: '{{ env.PLAIN }}' })]);
  expectExit(await run('apply', '--confirm', (await plan()).digest), 0);
});

it('sends a payload only once, wherever its steps move', async () => {
  const { cloud, applyWatched, plan, liveVariables } = await openWatched();
  const name = `${PROJECT}/secrets/db`;
  const making = [
    google('secret', 'secretmanager.secrets.ensure', { name, replication: { automatic: {} } }),
    google('version', 'secretmanager.secrets.versions.ensure', { secret: name, generate: { length: 20 } }),
  ];
  writeCaller(cloud, [...making, service({ URL: 'db://{{ steps.version.value }}' })]);
  await applyWatched();
  const before = await liveVariables();
  writeModule(cloud, { workflow: making, outputs: { word: '{{ steps.version.value }}' } }, 'db.yaml');
  const write = (db: string, URL: string, suffix = '') => {
    const word = `{{ steps.${db}.outputs.word }}${suffix}`;
    writeModule(cloud, { inputs: { word: SECRET }, workflow: [service({ URL })] });
    writeCaller(cloud, [{ step: db, use: './db.yaml' }, use('one', { word })], { outputs: { word } });
  };
  const unchanged = { summary: { create: 0, update: 0, delete: 0 }, outputs: { word: '***redacted***' } };
  write('db', 'db://{{ workload.word }}');
  expect(await plan('--prune')).toMatchObject(unchanged);
  write('db', 'DB://{{ workload.word | upper }}');
  await applyWatched();
  expect((await liveVariables())['URL']).toBe(before['URL']?.toUpperCase());
  write('renamed', 'DB://{{ workload.word | upper }}');
  expect(await plan('--prune')).toMatchObject(unchanged);
  write('renamed', 'DB://{{ workload.word | upper }}', '@host');
  expect((await plan()).summary.update).toBe(1);
});
