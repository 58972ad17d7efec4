import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { openJsonlLog } from '../../src/eventlog/file/jsonl-file.ts';
import { ACTOR, context, factRow } from './support/facts.ts';
import { ended, LOG, team } from './support/team.ts';

const LOCAL = '.infra/eventlog.jsonl';

test('log copy moves a log to a bucket and back, byte for byte, and only onto its beginning', async () => {
  const { fresh } = await team();
  const laptop = fresh({ INFRA_EVENTLOG: '' });
  const read = (name: string) => readFileSync(join(laptop.cwd, name), 'utf8');
  expect((await laptop.run('log', 'copy', LOCAL, LOG)).code).toBe(3);
  await laptop.apply();
  writeFileSync(join(laptop.cwd, 'edited'), read(LOCAL).replace('prod', 'test'));
  expect(await laptop.run('log', 'copy', 'edited', LOG)).toMatchObject(ended(5, 'CHAIN_BROKEN'));
  writeFileSync(join(laptop.cwd, 'start'), read(LOCAL).split('\n', 2).join('\n'));
  expect((await laptop.run('log', 'copy', 'start', LOG)).json).toMatchObject({ copied: 2, diagnostics: [] });
  expect((await laptop.run('log', 'copy', LOCAL, LOG)).json).toMatchObject({ rows: 7, copied: 5 });
  expect((await laptop.run('log', 'copy', LOG, 'backup')).code).toBe(0);
  expect(read('backup')).toBe(read(LOCAL));
  writeFileSync(join(laptop.cwd, 'infra.yaml'), `eventlog: ${LOG}`);
  expect((await laptop.apply()).code).toBe(0);
  expect(await laptop.run('log', 'copy', LOCAL, LOG)).toMatchObject(ended(5, 'LOG_DIVERGED'));
});

test('log copy warns of older rows that hold secrets, and shows none', async () => {
  const laptop = (await team()).fresh();
  const old = openJsonlLog({ path: join(laptop.cwd, 'old'), infraFolder: null, actor: ACTOR });
  const desired = { env: [{ name: 'DB_PASSWORD', value: 'hunter2-hunter2' }] };
  await old.append(context(), [factRow('a'), factRow('b', { resource_type: 'run.services', desired })]);
  const { json, text } = await laptop.run('log', 'copy', 'old', LOG);
  expect(json.diagnostics).toMatchObject([{ code: 'LOG_HAS_SECRETS', detail: expect.stringContaining('line 2.') }]);
  expect(text).not.toContain('hunter2');
});
