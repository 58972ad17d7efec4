import { readdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { foldFacts } from '../../../src/core/log/fold.ts';
import { sha256Hex } from '../../../src/core/values/value.ts';
import { context, factOf, factRow } from '../support/facts.ts';
import { openLog, temporaryFolder } from '../support/log.ts';

/** The fields that an apply writes, which let readers skip superseded rows. */
const written = { origin: 'created', step: 'projects[a]', digest: 'd'.repeat(64), credential: 'admin' } as const;

test('a fact keeps the name of its playbook through the log and through a checkpoint', async () => {
  const folder = await temporaryFolder();
  const log = openLog(join(folder, 'log.jsonl'), {
    cache: { folder: join(folder, 'cache'), version: '1', minBytes: 1 },
  });
  await log.append(context(), [
    factRow('a', { ...written, playbook: 'old' }),
    factRow('a', { ...written, playbook: 'org "x"' }),
    factRow('b', { ...written, playbook: 'web' }),
    factRow('b', { ...written, playbook: 'org' }),
    factRow('c', written),
  ]);
  const expected = [
    { step: 'projects[a]', playbook: 'org "x"' },
    { step: 'projects[a]', playbook: 'org' },
    { step: 'projects[a]', playbook: null },
  ];
  for (const _read of ['the rows', 'the checkpoint']) {
    const { model } = await log.read('cloud');
    expect([...model.owned.values()].map(({ step, playbook }) => ({ step, playbook }))).toEqual(expected);
  }
  expect(await readdir(join(folder, 'cache'))).toHaveLength(1);
});

test('only the newest fact names the playbook; an older name is not inherited', () => {
  const { owned } = foldFacts([factOf('a', { playbook: 'org', step: 'x' }), factOf('a')]);
  expect([...owned.values()]).toMatchObject([{ playbook: null, step: null }]);
});

test('a checkpoint from before playbooks had names is folded anew', async () => {
  const folder = await temporaryFolder();
  const cache = { folder: join(folder, 'cache'), version: '1', minBytes: 1 };
  const log = openLog(join(folder, 'log.jsonl'), { cache });
  await log.append(context(), [factRow('a', { ...written, playbook: 'org' })]);
  await log.read('cloud');
  const [name = ''] = await readdir(cache.folder);
  const lines = (await readFile(join(cache.folder, name), 'utf8')).split('\n').slice(0, -2);
  const body = `${lines
    .join('\n')
    .replace(/"format":\d+/, '"format":5')
    .replace(',"projects[a]","org"', '')}\n`;
  await writeFile(join(cache.folder, name), `${body}${sha256Hex(body)}\n`);
  const { model } = await log.read('cloud');
  expect([...model.owned.values()]).toMatchObject([{ step: 'projects[a]', playbook: 'org' }]);
});
