import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { Ajv } from 'ajv';
import { expect, test } from 'vitest';
import { openJsonlLog } from '../../src/eventlog/file/jsonl-file.ts';
import { EVENTS, LOG, OUTPUTS, openNeeds, published, topicNamed, writeBase } from '../support/scenes/needs.ts';

const TOPIC = 'projects/acme-dev/topics/events';

test('a needed stack publishes its outputs, also one that is known only after apply', async () => {
  const stacks = await openNeeds();
  expect((await stacks.cloud.json('plan --stack base')).output_changes).toMatchObject([
    { stack: 'base', name: 'team', change: 'publish', after: 'blue', unknown: false, needed_by: ['app', 'pr-*'] },
    { stack: 'base', name: 'topic', change: 'publish', before: null, unknown: true },
  ]);
  expect(await stacks.confirmFlat('apply --stack base')).toContain('2 outputs published');
  expect(published(stacks)).toEqual({ team: 'blue', topic: TOPIC });
  expect((await stacks.runFlat('plan --stack base --detailed-exitcode')).code).toBe(0);
  expect((await stacks.runFlat('log show --stack base')).output).toContain('stack base publishes team, topic');
});

test('an output keeps its value while its step fails, and the resumed apply publishes it', async () => {
  const stacks = await openNeeds('base');
  writeBase(stacks, { ...OUTPUTS, team: 'red' }, [topicNamed('events', 'news')]);
  const body = { error: { code: 400, status: 'INVALID_ARGUMENT', message: 'no' } };
  const action = { kind: 'respond', status: 400, body } as const;
  stacks.cloud.emulator.addFault({ method: 'PUT', path: '/v1/projects/acme-dev/topics/news', action });
  const { digest } = await stacks.cloud.json('plan --stack base');
  const report = await stacks.cloud.json(`apply --confirm ${digest}`);
  expect(report.output_changes).toMatchObject([{ outcome: 'done' }, { name: 'topic', outcome: 'kept' }]);
  expect(published(stacks)).toEqual({ team: 'red', topic: TOPIC });

  stacks.cloud.emulator.clearFaults();
  expect((await stacks.runFlat(`apply --confirm ${digest}`)).code).toBe(0);
  expect(published(stacks)).toEqual({ team: 'red', topic: 'projects/acme-dev/topics/news' });
});

test('an apply that was killed before it published is resumed by its digest', async () => {
  const stacks = await openNeeds();
  const { digest } = await stacks.cloud.json('plan --stack base');
  await stacks.runFlat(`apply --confirm ${digest}`);
  stacks.cutLastRow();
  expect(published(stacks)).toBeUndefined();
  expect((await stacks.runFlat(`apply --confirm ${digest}`)).code).toBe(0);
  expect(published(stacks)).toEqual({ team: 'blue', topic: TOPIC });
});

test('a secret output is not published, and reading it is an error', async () => {
  const stacks = await openNeeds('base');
  const secrets = {
    team: "{{ 'hunter2-of-blue' | secret }}",
    url: 'postgres://app:hunter2@db/x',
    db_password: 'hunter2',
  };
  writeBase(stacks, { ...OUTPUTS, ...secrets }, [EVENTS]);
  for (const selection of ['--stack base', '--stacks base'])
    expect(JSON.stringify(await stacks.cloud.json(`plan ${selection}`))).not.toContain('hunter2');
  expect(await stacks.confirmFlat('apply --stack base')).not.toContain('hunter2');
  expect(stacks.cloud.readText(LOG)).not.toContain('hunter2');
  expect(published(stacks)).toEqual({ topic: TOPIC });
  expect((await stacks.runFlat('plan --stack base --detailed-exitcode')).code).toBe(0);
  const { code, output } = await stacks.runFlat('plan --stack app');
  expect([code, output]).toEqual([3, expect.stringContaining('The output "team" of stack base is a secret')]);
});

test('the plan, the report, the stream and the rows fit their schemas', async () => {
  const stacks = await openNeeds();
  const { cloud } = stacks;
  const linesOf = (text: string) =>
    text
      .trim()
      .split('\n')
      .map((line) => JSON.parse(line));
  const stream = linesOf((await cloud.run('plan --stack base --format ndjson'.split(' '))).stdout);
  const plan = await stacks.cloud.json('plan --stack base');
  const report = await stacks.cloud.json(`apply --confirm ${plan.digest}`);
  await stacks.confirmFlat('apply --stack app');
  const documents = { plan: [plan, report], event: [...stream, ...linesOf(cloud.readText(LOG))] };
  for (const [name, all] of Object.entries(documents)) {
    const { stdout } = await cloud.run(['schema', name]);
    expect(stdout).toContain('output_changes');
    const validate = new Ajv({ strictTypes: false, inlineRefs: false }).compile(JSON.parse(stdout));
    expect(all.filter((one) => !validate(one))).toEqual([]);
  }
});

test('a checkpoint keeps the published values', async () => {
  const { cloud } = await openNeeds('base', 'app');
  const cache = { folder: join(cloud.folder, 'cache'), version: 'test', minBytes: 1 };
  const options = { path: join(cloud.folder, LOG), infraFolder: null, actor: { user: 'u', host: 'h' }, cache };
  const read = async () => (await openJsonlLog(options).read(cloud.emulator.url)).stackRows;
  const folded = await read();
  expect([folded.length, readdirSync(cache.folder).length]).toEqual([4, 1]);
  expect(await read()).toEqual(folded);
});
