import { expect, test, vi } from 'vitest';
import { checkpointName } from '../../../src/eventlog/shared/checkpoints.ts';
import type { Objects } from '../../support/scenes/old-log.ts';
import { startCloud } from '../../support/scenes/team.ts';
import { LONG_WAIT, startPostgres } from '../../support/servers/servers.ts';
import { costsByAge } from '../support/daily-jobs.ts';

test('PostgreSQL reads no more rows for a daily job after 5,000 applies than after 500', async () => {
  const [server, cloud] = [await startPostgres(), await startCloud()];
  const sql = (text: string) => server.sql(text, 'aged');
  const rowsRead = async (): Promise<number> => {
    // A session reports its counts when it ends.
    const others = "SELECT pid FROM pg_stat_activity WHERE datname = 'aged' AND pid <> pg_backend_pid()";
    await vi.waitFor(async () => expect(await sql(others)).toEqual([]), LONG_WAIT);
    return (await sql('SELECT (seq_tup_read + idx_tup_fetch)::int AS rows FROM pg_stat_user_tables'))[0].rows;
  };
  const add = (objects: Objects) => {
    const values = [...objects].map(([name, bytes]) => `('${name}', '\\x${bytes.toString('hex')}')`);
    return sql(`INSERT INTO infra_objects (name, body) VALUES ${values.join()}; ANALYZE infra_objects`);
  };
  /** A real log has an older checkpoint every few applies. Readers list them, and fetch only the newest. */
  const withOlderCheckpoints = (objects: Objects): Objects => {
    const segments = [...objects.keys()].slice(0, -10).map((name) => Number(/\d+/.exec(name)));
    const older = segments.filter((segment) => segment % 100 === 0).map(checkpointName);
    return new Map([...objects, ...older.map((name) => [name, Buffer.alloc(0)] as const)]);
  };
  const [young = {}, old = {}] = await costsByAge({
    cloudUrl: cloud.url,
    log: await server.newLog('aged'),
    objects: async () => new Map((await sql('SELECT * FROM infra_objects')).map(({ name, body }) => [name, body])),
    add: (objects) => add(withOlderCheckpoints(objects)),
    measure: async (job) => {
      const before = await rowsRead();
      await job();
      return (await rowsRead()) - before;
    },
  });
  expect(Object.keys(old)).toHaveLength(6);
  for (const [job, rows] of Object.entries(old)) {
    expect(rows, job).toBeGreaterThan(0);
    expect(rows, job).toBeLessThanOrEqual(Math.min(young[job] ?? 0, 100));
  }
});
