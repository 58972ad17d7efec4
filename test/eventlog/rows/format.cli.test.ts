import { appendFileSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { startGoogleEmulator } from '../../../src/emulator/google/server.ts';
import { segmentName } from '../../../src/eventlog/shared/segments.ts';
import { closeAfterwards } from '../../support/opened.ts';
import { machine, topicWrites } from '../../support/scenes/team.ts';
import { BUCKET, SEED } from '../../support/scenes/team-project.ts';
import { heldClock, until } from '../../support/time-limits.ts';
import { newerRow } from '../support/rows.ts';
import { LOG, STEPS, team } from '../support/team.ts';

const COMMANDS = [
  'plan p.yaml',
  'plan p.yaml --skip-invalid',
  `apply p.yaml --confirm ${'a'.repeat(64)}`,
  'destroy p.yaml',
  'drift p.yaml',
  'orphans p.yaml',
  'recover',
  'show',
  'history',
  'history --limit 1',
  'why one',
  'log owned',
  'log show',
  'log show --limit 1',
  'log verify',
  `unlock --force ${'0'.repeat(12)}`,
];

async function expectRefusals(user: ReturnType<typeof machine>, log: string) {
  for (const line of [...COMMANDS, `log copy ${log} copy`, `log copy empty ${log}`]) {
    writeFileSync(join(user.cwd, 'empty'), '');
    const { code, json } = await user.run(...line.split(' '));
    expect({ code, found: json.diagnostics }, line).toMatchObject({
      code: 5,
      found: [{ code: 'LOG_TOO_NEW', hint: 'upgrade infra to 1.4.0 or later' }],
    });
  }
  const { text } = await user.run('doctor', '--provider', 'google');
  expect(text).toContain('LOG_TOO_NEW');
  expect(text).not.toMatch(/log chain|CHAIN_BROKEN/);
}

test('each command refuses a file of a higher format, and sends and writes nothing', async () => {
  const { cloud, fresh } = await team();
  const laptop = fresh({ INFRA_EVENTLOG: '' });
  await laptop.apply();
  const path = join(laptop.cwd, '.infra/eventlog.jsonl');
  appendFileSync(path, newerRow(readFileSync(path, 'utf8'), {}));
  const before = readFileSync(path, 'utf8');
  await expectRefusals(laptop, path);
  expect(await fresh().run('plan', 'p.yaml', '--read-eventlog', path)).toMatchObject({ code: 5 });
  expect(readFileSync(path, 'utf8')).toBe(before);
  expect(topicWrites(cloud)).toEqual(['one', 'two']);
});

test('and so a bucket', async () => {
  const { cloud, store, fresh, created, object } = await team();
  await fresh().apply();
  const segments = created().filter((name) => name.includes('/log/'));
  const name = encodeURIComponent(`team/${segmentName(segments.length + 1)}`);
  const body = newerRow(await (await object(segments.at(-1))).text(), {});
  await fetch(`${store.url}/upload/storage/v1/b/${BUCKET}/o?uploadType=media&name=${name}`, { method: 'POST', body });
  store.resetRequests();
  await expectRefusals(fresh(), LOG);
  expect(created()).toEqual([]);
  expect(topicWrites(cloud)).toEqual(['one', 'two']);
});

test('an apply starts no further request once another job has appended such a row', async () => {
  const clock = heldClock();
  const cloud = closeAfterwards(await startGoogleEmulator({ seed: SEED, clock }));
  const laptop = machine(cloud, {}, STEPS);
  const path = join(laptop.cwd, '.infra/eventlog.jsonl');
  cloud.addFault({ method: 'PUT', action: { kind: 'delay', delayMs: 1 } });
  const applying = laptop.apply();
  await until(() => topicWrites(cloud).length > 0, 'the first write arrives');
  appendFileSync(path, newerRow(readFileSync(path, 'utf8'), {}));
  const before = readFileSync(path, 'utf8');
  clock.release();
  const { code, json } = await applying;
  expect(code).toBe(7);
  expect(JSON.stringify(json)).toContain('upgrade infra to 1.4.0 or later');
  expect(topicWrites(cloud)).toEqual(['one']);
  expect(readFileSync(path, 'utf8')).toBe(before);
});
